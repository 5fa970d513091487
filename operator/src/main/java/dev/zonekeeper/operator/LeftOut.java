package dev.zonekeeper.operator;

import dev.zonekeeper.operator.resource.DnsZone;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watched namespaces in which the operator had no rights at its start: those go with a
 * namespace that is deleted. It begins without them, or it could not look after any other.
 */
final class LeftOut {
  private static final Logger LOG = LoggerFactory.getLogger(LeftOut.class);

  private final KubernetesClient client;
  private final Set<String> namespaces;

  /** Asks the API server. Unless another one remains, none is left out. */
  LeftOut(Set<String> watched, KubernetesClient client) {
    this.client = client;
    Set<String> forbidden = watched.size() > 1 ? forbidden(watched, Set.of()) : Set.of();
    this.namespaces = forbidden.equals(watched) ? Set.of() : forbidden;
    for (String namespace : namespaces) {
      LOG.error(
          "namespace {} is left out: the operator has no rights in it. Take it out of watchNamespaces, or make it and upgrade the release",
          namespace);
    }
  }

  Set<String> namespaces() {
    return namespaces;
  }

  /** Asks whether the operator has got its rights in one of them, and so has to begin anew. */
  boolean isOneBack() {
    return !forbidden(namespaces, namespaces).equals(namespaces);
  }

  private Set<String> forbidden(Set<String> those, Set<String> ifUnknown) {
    try {
      return those.stream().filter(this::isForbidden).collect(Collectors.toUnmodifiableSet());
    } catch (KubernetesClientException e) {
      LOG.debug("it is not known where the operator has rights", e);
      return ifUnknown;
    }
  }

  private boolean isForbidden(String namespace) {
    try {
      var _ =
          client
              .resources(DnsZone.class)
              .inNamespace(namespace)
              .list(new ListOptionsBuilder().withLimit(1L).build());
      return false;
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return true;
    }
  }
}
