package dev.zonekeeper.elect.kubernetes;

import dev.zonekeeper.elect.Json;
import dev.zonekeeper.elect.Log;
import dev.zonekeeper.elect.Nomination;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pod that this replica runs in. If no Service would find it, it would lead for nobody. */
public final class OwnPod implements Nomination {
  private static final String NOT_READY = "its pod is not ready";
  private static final String GONE = "its pod was deleted";
  private static final String LEADS = ".zonekeeper.dev/leads";

  /**
   * What counts about the pod.
   *
   * @param onlyWith {@code KEY=VALUE} of a label without which it must not lead
   * @param unreadyFor how long it may go on leading while it is not ready; empty: that makes no
   *     difference
   * @param hasCondition whether its status shall say if it leads, and why
   */
  public record Rules(
      Optional<String> onlyWith, Optional<Duration> unreadyFor, boolean hasCondition) {
    /** Nothing does. */
    public static final Rules NONE = new Rules(Optional.empty(), Optional.empty(), false);
  }

  private final Api api;
  private final String path;
  private final String leads;
  private final Rules rules;
  private final Log log;
  private Optional<Long> unreadySince = Optional.empty();
  private volatile Optional<String> uid = Optional.empty();
  private volatile Optional<String> objection = Optional.empty();

  OwnPod(Api api, String path, String lease, Rules rules, Log log) {
    this.api = api;
    this.path = path;
    this.leads = lease + LEADS;
    this.rules = rules;
    this.log = log;
  }

  /** Reads it anew. One thread at a time does. */
  Json look() throws IOException {
    Json pod;
    try {
      pod = read();
    } catch (Refused refused) {
      if (refused.isNotFound() && uid.isPresent()) {
        objection = Optional.of(GONE); // a token that is not bound to the pod is still taken
      }
      throw refused;
    }
    Json metadata = pod.get("metadata");
    uid = uid.or(() -> Optional.of(metadata.get("uid").text()));
    if (!is(metadata)) {
      objection = Optional.of(GONE);
      return pod;
    }
    long now = System.nanoTime();
    unreadySince = isUnready(pod) ? unreadySince.or(() -> Optional.of(now)) : Optional.empty();
    Optional<String> tooLong =
        unreadySince
            .filter(since -> now - since >= rules.unreadyFor().orElseThrow().toNanos())
            .map(since -> NOT_READY);
    objection = lackedLabel(pod).or(() -> tooLong);
    return pod;
  }

  /** Whether a pod, by its metadata, is this one, and not another that has its name now. */
  boolean is(Json pod) {
    return uid.equals(Optional.of(pod.get("uid").text()));
  }

  /** Whether it was not ready at the last look, and that counts. */
  boolean wasUnready() {
    return unreadySince.isPresent();
  }

  private Json read() throws IOException {
    return rules.unreadyFor().isPresent() || rules.hasCondition()
        ? api.read(path)
        : new Json(Map.of("metadata", api.metadata(path).value()));
  }

  @Override
  public Optional<String> objection() {
    return objection;
  }

  @Override
  public Optional<String> objectionAfterAsking() {
    if (rules.unreadyFor().isEmpty() && rules.onlyWith().isEmpty()) {
      return Optional.empty();
    }
    try {
      Json pod = read();
      return lackedLabel(pod).or(() -> Optional.of(NOT_READY).filter(it -> isUnready(pod)));
    } catch (IOException e) {
      return Optional.of("its pod cannot be read: " + e.getMessage());
    }
  }

  private Optional<String> lackedLabel(Json pod) {
    return rules
        .onlyWith()
        .filter(_ -> !isOfItsService(pod.get("metadata")))
        .map(wanted -> "its pod lacks the label " + wanted);
  }

  /**
   * Whether a pod, by its metadata, is known to be one of those among which the Service chooses.
   */
  boolean isOfItsService(Json pod) {
    return rules
        .onlyWith()
        .map(wanted -> wanted.split("=", 2))
        .filter(parts -> parts[1].equals(pod.get("labels").get(parts[0]).text()))
        .isPresent();
  }

  /** As an EndpointSlice has it: one that is being deleted is not ready either. */
  private boolean isUnready(Json pod) {
    return rules.unreadyFor().isPresent()
        && (pod.get("metadata").has("deletionTimestamp")
            || !condition(pod, "Ready").get("status").text().equals("True"));
  }

  private static Json condition(Json pod, String type) {
    return pod.get("status").get("conditions").items().stream()
        .filter(one -> one.get("type").text().equals(type))
        .findFirst()
        .orElse(Json.NOTHING);
  }

  /** Puts it into the status, if that shall say it. It is for people: a failure stops nothing. */
  void tell(Json pod, boolean isLeader, String why) {
    if (!condition(pod, leads).get("message").text().equals(why)) {
      tellFor(path, isLeader, why);
    }
  }

  /** The same for the pod at that path, whose replica may be cut off. */
  void tellFor(String pod, boolean isLeader, String why) {
    if (!rules.hasCondition()) {
      return;
    }
    Map<String, String> condition =
        Map.of("type", leads, "status", isLeader ? "True" : "False", "message", why);
    try {
      api.patchStatus(pod, Map.of("conditions", List.of(condition)));
      log.works();
    } catch (IOException e) {
      log.fails("the status of the pod does not say who leads: " + e.getMessage());
    }
  }
}
