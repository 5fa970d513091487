package dev.zonekeeper.agent.peer;

import static java.util.stream.Collectors.toSet;

import dev.zonekeeper.core.Claim;
import dev.zonekeeper.core.Founders;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.Lineage;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.dns.Sender;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a member says of itself in a heartbeat or its answer, as {@code key=value} strings that
 * {@code dig} shows: {@code epoch}, {@code role}, {@code leading}, {@code ready}, {@code hears} (it
 * hears the leader of that epoch), and for the case that the lease is gone {@code fresh}, {@code
 * contending}, {@code healthy}, {@code progress} (unless it is not known), {@code lease-epoch},
 * {@code lease-revision}, {@code lease-in-sync}, {@code lease-primaries}, {@code lease-founders},
 * {@code lease-lineage}, and {@code wanted-primaries}, the primary set that its cluster file asks
 * for. {@code kept-epoch} and {@code kept-revision} say which edition of the lease is on its disk.
 * {@code damaged} says that its named could not load all that it had, {@code leaving} that it ends.
 * {@code inventory} is the number of the last one on its disk, {@code client-keys} that of the
 * clients' keys that it has. {@code errand} asks for an access to the lease store, or answers it.
 */
public record Facts(Map<String, String> values) {
  /** The role of a member that only answers queries. */
  public static final String SECONDARY = "Secondary";

  public Facts {
    values = Map.copyOf(values);
  }

  /** What makes up the facts of a member of the primary set. */
  public static Facts of(
      Claim claim, Lease.Edition kept, String role, boolean leadingWell, boolean hearsLeader) {
    Map<String, String> values = new HashMap<>();
    values.put("member", claim.id().name());
    values.put("incarnation", claim.id().incarnation());
    values.put("role", role);
    values.put("epoch", Long.toString(claim.knownEpoch()));
    values.put("leading", word(leadingWell));
    values.put("holds-lease", word(claim.leading()));
    values.put("contending", word(claim.contending()));
    values.put("healthy", word(claim.healthy()));
    values.put("ready", word(claim.ready()));
    values.put("fresh", word(claim.fresh()));
    values.put("hears", word(hearsLeader));
    values.put("kept-epoch", Long.toString(kept.epoch()));
    values.put("kept-revision", Long.toString(kept.revision()));
    values.put("wanted-primaries", text(claim.wantedPrimaries()));
    claim.progress().ifPresent(sum -> values.put("progress", Long.toString(sum)));
    claim
        .lastLease()
        .ifPresent(lease -> {
          values.put("lease-epoch", Long.toString(lease.epoch()));
          values.put("lease-revision", Long.toString(lease.revision()));
          values.put("lease-founders", lease.founders().toString());
          values.put("lease-lineage", lease.lineage().toString());
          values.put("lease-primaries", text(lease.primaries()));
          values.put(
              "lease-in-sync",
              String.join(",", lease.inSync().stream().map(MemberId::toString).sorted().toList()));
        });
    return new Facts(values);
  }

  /** The same with one more. */
  public Facts with(String key, String value) {
    return with(Map.of(key, value));
  }

  /** The same with these, too. */
  public Facts with(Map<String, String> more) {
    if (more.isEmpty()) {
      return this;
    }
    Map<String, String> all = new HashMap<>(values);
    all.putAll(more);
    return new Facts(all);
  }

  public boolean is(String key) {
    return "yes".equals(values.get(key));
  }

  /**
   * Whether who says this runs as a secondary, whatever its cluster file calls it by now: it never
   * leads until it is started anew.
   */
  public boolean isOfSecondary() {
    return SECONDARY.equals(values.get("role"));
  }

  /** Whether who says this leads, and is not only about to. */
  public boolean takesWrites() {
    return values.getOrDefault("role", "").startsWith("leading");
  }

  /** A number; 0 when it is missing or none. */
  public long number(String key) {
    try {
      return Long.parseLong(values.getOrDefault(key, "0"));
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** The claim that {@link #of} was made from, as far as a claim is judged by it. */
  public Claim claim() {
    return new Claim(
        new MemberId(values.getOrDefault("member", ""), values.getOrDefault("incarnation", "")),
        is("fresh"),
        is("healthy"),
        is("ready"),
        is("holds-lease"),
        is("contending"),
        lastLease(),
        number("epoch"),
        names(values.getOrDefault("wanted-primaries", "")),
        values.containsKey("progress") ? Optional.of(number("progress")) : Optional.empty());
  }

  /**
   * Which edition of the lease is on the disk of who says this. An earlier version does not say it:
   * it is taken to have kept all, as that version's leader would.
   */
  public Lease.Edition kept() {
    return values.containsKey("kept-epoch")
        ? new Lease.Edition(number("kept-epoch"), number("kept-revision"))
        : new Lease.Edition(Long.MAX_VALUE, 0);
  }

  /** The newest edition of the lease that whoever says this has seen. */
  public Lease.Edition newest() {
    return new Lease.Edition(number("lease-epoch"), number("lease-revision"));
  }

  /** The lease of whoever says that it leads. */
  public Optional<Lease> ownLease() {
    return is("holds-lease")
        ? lastLease().map(lease -> lease.withHolder(Optional.of(sender().member())))
        : Optional.empty();
  }

  /** Which cluster the disk of who says this is of. */
  Founders founders() {
    return Founders.parse(values.getOrDefault("lease-founders", ""));
  }

  /** Who says this. */
  public Sender sender() {
    return new Sender(values.getOrDefault("member", ""), values.getOrDefault("incarnation", ""));
  }

  private Optional<Lease> lastLease() {
    if (number("lease-epoch") < 1) {
      return Optional.empty();
    }
    Set<MemberId> inSync = new HashSet<>();
    for (String text : values.getOrDefault("lease-in-sync", "").split(",", -1)) {
      int slash = text.indexOf('/');
      if (slash > 0) {
        inSync.add(new MemberId(text.substring(0, slash), text.substring(slash + 1)));
      }
    }
    return Optional.of(
        new Lease(
            Optional.empty(),
            number("lease-epoch"),
            number("lease-revision"),
            Instant.EPOCH,
            Duration.ofSeconds(1),
            inSync,
            names(values.getOrDefault("lease-primaries", "")),
            Optional.empty(),
            Map.of(),
            founders(),
            Lineage.parse(values.getOrDefault("lease-lineage", ""))));
  }

  private static String text(Set<String> names) {
    return String.join(",", names.stream().sorted().toList());
  }

  private static Set<String> names(String text) {
    return Stream.of(text.split(",", -1)).filter(name -> !name.isEmpty()).collect(toSet());
  }

  private static String word(boolean value) {
    return value ? "yes" : "no";
  }
}
