package dev.zonekeeper.elect.kubernetes;

import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.elect.Candidate;
import dev.zonekeeper.elect.Json;
import dev.zonekeeper.elect.Log;
import dev.zonekeeper.elect.Timing;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A {@code coordination.k8s.io/v1} Lease, with the fields as client-go has them: what reads or
 * holds such leases understands this one. The term is {@code leaseTransitions}, and an annotation
 * where that field has no room for it: somebody may have written any number there.
 */
public final class ApiLease implements LeaseStore {
  /** The API server takes six digits and no other number. */
  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  private static final String TERM = "zonekeeper.dev/term";

  /** An annotation that the lease of a DNS cluster has. */
  private static final String OF_DNS = "zonekeeper.dev/in-sync";

  /** Who hears nothing of the lease tries to take it, and learns by that what it has missed. */
  private static final Duration WATCH = Duration.ofMinutes(1);

  private final Api api;
  private final String collection;
  private final String name;
  private final Timing timing;
  private final Watched watched;
  private final Object changed = new Object();
  private boolean news;

  /** The lease of that name; it is watched until this is closed. */
  public ApiLease(Api api, String namespace, String name, Timing timing, Log log) {
    this.api = api;
    this.collection = "/apis/coordination.k8s.io/v1/namespaces/" + namespace + "/leases";
    this.name = name;
    this.timing = timing;
    this.watched = new Watched(api, collection, name, WATCH, timing.retry(), this::changed, log);
    watched.start();
  }

  /**
   * What was heard last: a candidate learns by its compare-and-swap if there is something newer.
   *
   * @throws IOException at once, too, while the API server is known to be away
   */
  @Override
  public Optional<Versioned> read() throws IOException {
    watched.tend();
    Optional<IOException> outage = watched.outage();
    if (outage.isPresent()) {
      throw outage.get();
    }
    return versioned(watched.isKnown() ? watched.latest() : fetch());
  }

  /** This lease, for the replica whose {@code holderIdentity} that is. */
  public PodRoles.OwnLease of(String identity) {
    return new PodRoles.OwnLease() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public boolean isHeld() throws IOException {
        return api.get(collection + "/" + name)
            .flatMap(ApiLease::holder)
            .equals(Optional.of(identity));
      }
    };
  }

  private Optional<Json> fetch() throws IOException {
    Optional<Json> now = api.get(collection + "/" + name);
    watched.learn(now);
    return now;
  }

  @Override
  public CasResult compareAndSet(Optional<String> expectedVersion, Lease next) throws IOException {
    try {
      Json written;
      if (expectedVersion.isPresent()) {
        written =
            api.patch(
                collection + "/" + name,
                toObject(next, Map.of("resourceVersion", expectedVersion.get())));
      } else {
        written = api.create(collection, toObject(next, Map.of("name", name)));
      }
      watched.learn(Optional.of(written));
      return new Applied(versioned(Optional.of(written)).orElseThrow());
    } catch (Refused refused) {
      if (refused.isConflict() || (expectedVersion.isPresent() && refused.isNotFound())) {
        return new Conflict(versioned(fetch()));
      }
      throw refused;
    }
  }

  private static Map<String, ?> toObject(Lease lease, Map<String, ?> which) {
    Map<String, Object> metadata = new HashMap<>(which);
    if (lease.epoch() > Integer.MAX_VALUE) {
      metadata.put("annotations", Map.of(TERM, Long.toString(lease.epoch())));
    }
    Map<String, Object> spec = new HashMap<>();
    spec.put("holderIdentity", lease.holder().orElse(""));
    spec.put("leaseDurationSeconds", Math.max(1, (lease.duration().toMillis() + 999) / 1000));
    spec.put("leaseTransitions", Math.min(lease.epoch(), Integer.MAX_VALUE));
    spec.put("renewTime", MICROS.format(lease.renewedAt()));
    if (Candidate.isGivenBack(lease)) {
      spec.put("acquireTime", MICROS.format(lease.renewedAt()));
    } else if (lease.holder().isEmpty() || lease.revision() == 1) {
      // Both times are the same in a lease that was given back, and in no other.
      spec.put("acquireTime", MICROS.format(lease.renewedAt().minus(1, ChronoUnit.MICROS)));
    }
    return Map.of(
        "apiVersion",
        "coordination.k8s.io/v1",
        "kind",
        "Lease",
        "metadata",
        metadata,
        "spec",
        spec);
  }

  private Optional<Versioned> versioned(Optional<Json> object) throws IOException {
    if (object.isEmpty()) {
      return Optional.empty();
    }
    Json metadata = object.get().get("metadata");
    if (metadata.get("annotations").has(OF_DNS)) {
      throw new IOException("lease " + name + " is that of a DNS cluster; choose another name");
    }
    Json spec = object.get().get("spec");
    Optional<Instant> renewed = time(spec.get("renewTime"));
    Optional<String> holder = holder(object.get());
    // Who gives it back, client-go too, says that it was acquired then. Where that is not so
    // somebody has edited or replaced it, and its holder may not know yet.
    boolean isAsLeft =
        renewed.isPresent()
            && (holder.isPresent() || renewed.equals(time(spec.get("acquireTime"))));
    Duration written = Duration.ofSeconds(Math.max(1, spec.get("leaseDurationSeconds").number()));
    Lease lease =
        new Lease(
            holder,
            Math.max(
                Math.max(1, spec.get("leaseTransitions").number()),
                Candidate.term(metadata.get("annotations").get(TERM).number())),
            2, // which change of its term it is, is not kept; only the first matters
            renewed.orElse(Instant.EPOCH),
            isAsLeft || written.compareTo(timing.lease()) > 0 ? written : timing.lease(),
            Set.of(),
            Optional.empty());
    return Optional.of(new Versioned(lease, metadata.get("resourceVersion").text()));
  }

  private static Optional<String> holder(Json object) {
    return Optional.of(object.get("spec").get("holderIdentity").text())
        .filter(name -> !name.isEmpty());
  }

  private static Optional<Instant> time(Json field) {
    try {
      return Optional.of(Instant.parse(field.text()));
    } catch (DateTimeException none) {
      return Optional.empty();
    }
  }

  private void changed() {
    synchronized (changed) {
      news = true;
      changed.notifyAll();
    }
  }

  @Override
  public void awaitChange(Duration atMost) throws InterruptedException {
    if (watched.latest().flatMap(ApiLease::holder).isPresent()) {
      watched.checkIfSilentFor(timing.retry().multipliedBy(2)); // here no renewal waits for it
    }
    long until = System.nanoTime() + atMost.toNanos();
    synchronized (changed) {
      for (long left = atMost.toMillis();
          !news && left > 0;
          left = (until - System.nanoTime()) / 1_000_000) {
        changed.wait(left);
      }
      news = false;
    }
  }

  @Override
  public void close() {
    watched.close();
  }
}
