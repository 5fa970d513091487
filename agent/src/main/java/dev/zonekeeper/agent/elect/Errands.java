package dev.zonekeeper.agent.elect;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.cluster.lease.LeaseJson;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.cluster.lease.LeaseStore.Applied;
import dev.zonekeeper.cluster.lease.LeaseStore.CasResult;
import dev.zonekeeper.cluster.lease.LeaseStore.Conflict;
import dev.zonekeeper.cluster.lease.LeaseStore.Versioned;
import dev.zonekeeper.core.Lease;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** An access to the lease store that one member makes for another, as facts of a heartbeat. */
public final class Errands {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ERRAND = "errand";
  private static final String LEASE = "errand-lease";
  private static final String VERSION = "errand-version";
  private static final String READ = "read";
  private static final String WRITE = "write";
  private static final String APPLIED = "applied";
  private static final String FOUND = "found";
  private static final String REFUSED = "refused";

  private Errands() {}

  static Map<String, String> read() {
    return Map.of(ERRAND, READ);
  }

  static Map<String, String> write(Optional<String> expectedVersion, Lease next) {
    Map<String, String> errand = new HashMap<>(Map.of(ERRAND, WRITE, LEASE, text(next)));
    expectedVersion.ifPresent(version -> errand.put(VERSION, version));
    return errand;
  }

  /** Whether these facts ask for one, or answer it. */
  public static boolean isOne(Map<String, String> facts) {
    return facts.containsKey(ERRAND);
  }

  /** Does it, and returns the answer. */
  static Map<String, String> run(Map<String, String> errand, LeaseStore store) throws IOException {
    try {
      return access(errand, store);
    } catch (LeaseStore.UnknownCaller either) {
      return Map.of(ERRAND, REFUSED);
    }
  }

  /** Whether the answer is that the store does not know that member either. */
  static boolean isRefused(Map<String, String> answer) {
    return REFUSED.equals(answer.get(ERRAND));
  }

  private static Map<String, String> access(Map<String, String> errand, LeaseStore store)
      throws IOException {
    if (!WRITE.equals(errand.get(ERRAND))) {
      return answer(FOUND, store.read());
    }
    return switch (store.compareAndSet(Optional.ofNullable(errand.get(VERSION)), lease(errand))) {
      case Applied applied -> answer(APPLIED, Optional.of(applied.now()));
      case Conflict conflict -> answer(FOUND, conflict.now());
    };
  }

  private static Map<String, String> answer(String outcome, Optional<Versioned> now) {
    return now.map(it -> Map.of(ERRAND, outcome, VERSION, it.version(), LEASE, text(it.lease())))
        .orElse(Map.of(ERRAND, outcome));
  }

  /** What the store has, by an answer. */
  static Optional<Versioned> found(Map<String, String> answer) throws IOException {
    if (!isOne(answer) || isRefused(answer)) {
      throw new IOException("another member was to do it, and does not say what came of it");
    }
    return answer.containsKey(VERSION)
        ? Optional.of(new Versioned(lease(answer), answer.get(VERSION)))
        : Optional.empty();
  }

  /** What came of a write, by an answer. */
  static CasResult outcome(Map<String, String> answer) throws IOException {
    Optional<Versioned> now = found(answer);
    return now.isPresent() && APPLIED.equals(answer.get(ERRAND))
        ? new Applied(now.get())
        : new Conflict(now);
  }

  private static String text(Lease lease) {
    return LeaseJson.toJson(lease).toString();
  }

  private static Lease lease(Map<String, String> facts) throws IOException {
    return LeaseJson.fromJson(JSON.readTree(facts.getOrDefault(LEASE, "{}")));
  }
}
