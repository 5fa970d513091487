package dev.zonekeeper.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the API server whether a new pod has the rights that only a leader needs. Without them it
 * would be a good standby, and a rollout would go on until nobody is left who can lead.
 *
 * <p>It asks until it has heard yes, and never again: pods that run must not all leave the Service
 * at once. An API server that does not answer has not said no.
 */
final class RightsToLead implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RightsToLead.class);
  private static final String REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
  private static final Duration ASK_AGAIN = Duration.ofSeconds(1);
  private static final Duration ASK_AGAIN_AT_MOST = Duration.ofSeconds(5);

  /** The {@code resourceAttributes} of a SelfSubjectAccessReview. */
  record Right(String verb, String group, String resource, String namespace, String name) {}

  private final Api api;
  private final List<Right> needed;
  private final Thread asking = Thread.ofVirtual().name("rights").unstarted(this::askUntilGiven);
  private volatile Optional<String> missing = Optional.empty();

  RightsToLead(Api api, PodEnvironment environment, String lease) {
    this.api = api;
    String leases = environment.leaseNamespace();
    this.needed =
        List.of(
            new Right("get", "coordination.k8s.io", "leases", leases, lease),
            new Right("update", "coordination.k8s.io", "leases", leases, lease),
            new Right("patch", "", "pods", environment.namespace(), environment.pod()));
  }

  void start() {
    asking.start();
  }

  /** One that was denied, as a sentence. */
  Optional<String> missing() {
    return missing;
  }

  private void askUntilGiven() {
    Pause pause = new Pause(ASK_AGAIN, ASK_AGAIN_AT_MOST);
    try {
      for (Right right : needed) {
        while (!isGiven(right)) {
          pause.take();
        }
      }
      missing.ifPresent(_ -> LOG.info("its service account has the rights to lead now"));
      missing = Optional.empty();
    } catch (InterruptedException | InterruptedIOException e) {
      LOG.debug("rights are not asked about any more");
    }
  }

  private boolean isGiven(Right right) throws InterruptedIOException {
    String what = "%s %s/%s".formatted(right.verb(), right.resource(), right.name());
    try {
      if (api.call("ask whether it may " + what, () -> isAllowed(right))) {
        return true;
      }
      Optional<String> why = Optional.of("its service account may not " + what);
      if (!why.equals(missing)) {
        LOG.warn("{}; as a standby this pod is not ready until it may", why.get());
      }
      missing = why;
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      LOG.debug("its rights are not known", e);
    }
    return false;
  }

  private boolean isAllowed(Right right) {
    var json = api.client().getKubernetesSerialization();
    String question = json.asJson(Map.of("spec", Map.of("resourceAttributes", right)));
    String answer = api.client().raw(REVIEWS, "POST", question);
    return json.unmarshal(answer, JsonNode.class).at("/status/allowed").asBoolean();
  }

  @Override
  public void close() {
    asking.interrupt();
  }
}
