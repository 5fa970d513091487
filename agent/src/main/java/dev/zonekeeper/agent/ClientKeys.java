package dev.zonekeeper.agent;

import dev.zonekeeper.agent.named.NamedConf;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.Grant;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.DeepKeyNames;
import dev.zonekeeper.cluster.config.UpdateRule;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.KeyRing;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * The clients' keys of the moment; read again when the cluster file, or one of them, has changed.
 * Each is its client's matter alone: one whose file is gone or damaged stays what it was, or is
 * left out if it never was anything, and all else works.
 */
final class ClientKeys {
  private static final Logger LOG = LoggerFactory.getLogger(ClientKeys.class);

  static final Name OF_THE_AGENT = Name.fromConstantString(NamedConf.AGENT_KEY + ".");

  /** Among a member's facts: how many it has. */
  static final String HELD = "client-keys";

  private final Supplier<ClusterFile> cluster;
  private final Supplier<ClusterKeys> members;
  private final Predicate<String> algorithms;
  private volatile Catalog served = Catalog.EMPTY;
  private final Set<Name> rolledBack = new HashSet<>();
  private final Revisions revisions = new Revisions();
  private final AtomicBoolean isBeingRead = new AtomicBoolean();
  private volatile ClusterFile readFrom;
  private volatile ClusterKeys readBeside;
  private Map<Name, TsigKey> keys = Map.of();
  private Map<Name, String> complaints = Map.of();
  private Set<Name> withIdleRules = Set.of();
  private volatile KeyRing ring = KeyRing.of(List.of());
  private volatile int held;
  private volatile boolean areMostMissing;

  /**
   * Reads nothing yet.
   *
   * @param members what members sign with: no client can have a key of such a name
   * @param algorithms those that named takes
   */
  ClientKeys(
      Supplier<ClusterFile> cluster, Supplier<ClusterKeys> members, Predicate<String> algorithms) {
    this.cluster = cluster;
    this.members = members;
    this.algorithms = algorithms;
  }

  /**
   * These zones are served: who may change one that a rollback has taken out of the file keeps its
   * key. Any other key that the file names no more is revoked.
   */
  void areFor(Catalog zones) {
    served = zones;
  }

  /** All of them, each with a name of its own. */
  synchronized List<TsigKey> all() {
    look();
    return List.copyOf(keys.values());
  }

  /**
   * The same to look up, as they were read last: no message waits for anybody's file. So a key is
   * known here, or revoked, no later than {@link #all} tells named so.
   */
  KeyRing ring() {
    if (isNews(cluster.get(), members.get()) && isBeingRead.compareAndSet(false, true)) {
      Thread.ofPlatform().name("client-keys").daemon().start(this::lookAside);
    }
    return ring;
  }

  /** How many there were when they were read last. */
  int held() {
    return held;
  }

  /** Whether those were fewer than half of what the cluster file names. */
  boolean areMostMissing() {
    return areMostMissing;
  }

  private synchronized void lookAside() {
    try {
      look();
    } finally {
      isBeingRead.set(false);
    }
  }

  /** The sources hand out another object when a key file has changed, and nothing else. */
  @SuppressWarnings("ReferenceEquality")
  private boolean isNews(ClusterFile file, ClusterKeys ofMembers) {
    return file != readFrom || ofMembers != readBeside;
  }

  private void look() {
    ClusterFile now = cluster.get();
    ClusterKeys ofMembers = members.get();
    if (!isNews(now, ofMembers)) {
      return;
    }
    readFrom = now;
    readBeside = ofMembers;
    if (now.zones().isEmpty() && now.keys().isEmpty()) {
      return; // nobody can mean that: see Wishes
    }
    Map<Name, TsigKey> next = new LinkedHashMap<>();
    Map<Name, String> wrong = new LinkedHashMap<>();
    KeyFiles files = new KeyFiles();
    DeepKeyNames deep = new DeepKeyNames();
    for (ClusterFile.Key key : now.keys()) {
      if (next.size() == ClusterFile.MOST_KEYS) {
        wrong.put(key.name(), "there are %d before it; so are all after it".formatted(next.size()));
        break;
      }
      try {
        if (isTaken(key.name())) {
          wrong.put(key.name(), "the cluster has a key of that name for itself");
        } else if (!deep.take(key.name())) {
          wrong.put(key.name(), DeepKeyNames.NO_ROOM);
        } else {
          TsigKey found = files.find(key);
          requireKnown(found.algorithm(), algorithms);
          next.put(key.name(), found);
        }
      } catch (IOException e) {
        wrong.put(key.name(), e.toString());
        Optional.ofNullable(keys.get(key.name())).ifPresent(last -> next.put(key.name(), last));
      }
    }
    if (revisions.isBroughtBack(now.revision())) {
      rolledBack.addAll(keys.keySet());
    }
    now.keys().forEach(key -> rolledBack.remove(key.name()));
    for (ZoneSpec zone : served.specs()) {
      if (now.zone(zone.zone()).isEmpty()) {
        for (Grant grant : zone.grants()) {
          TsigKey last = keys.get(grant.key());
          if (last != null && rolledBack.contains(grant.key()) && !isTaken(grant.key())) {
            next.putIfAbsent(grant.key(), last);
          }
        }
      }
    }
    wrong.forEach((name, why) -> {
      if (!why.equals(complaints.get(name))) {
        LOG.error(
            "key {} {}: {}", name, next.containsKey(name) ? "stays as it was" : "is left out", why);
      }
    });
    keys = next;
    complaints = wrong;
    ring = KeyRing.of(next.values());
    held = next.size();
    areMostMissing = now.keys().size() > 2 * next.size();
    tellOfIdleRules(now);
  }

  private void tellOfIdleRules(ClusterFile file) {
    Set<Name> before = withIdleRules;
    withIdleRules =
        file.keys().stream()
            .filter(
                key -> key.grants().stream().anyMatch(it -> UpdateRule.ignoresTheKey(it.rule())))
            .map(ClusterFile.Key::name)
            .collect(Collectors.toSet());
    for (Name key : withIdleRules) {
      if (!before.contains(key)) {
        LOG.error(
            "key {} has a rule that needs no key, such as tcp-self: that grants nothing", key);
      }
    }
  }

  private boolean isTaken(Name name) {
    return name.equals(OF_THE_AGENT) || readBeside.find(name).isPresent();
  }

  /** Each is read once: thousands of keys may be in one. */
  private static final class KeyFiles {
    private final Map<Path, Map<Name, TsigKey>> read = new HashMap<>();
    private final Map<Path, IOException> unusable = new HashMap<>();

    TsigKey find(ClusterFile.Key key) throws IOException {
      TsigKey found = read.computeIfAbsent(key.file(), this::keysIn).get(key.name());
      if (found == null) {
        throw unusable.getOrDefault(
            key.file(), new IOException(key.file() + " has no key of that name"));
      }
      return found;
    }

    private Map<Name, TsigKey> keysIn(Path file) {
      Map<Name, TsigKey> all = new HashMap<>();
      try {
        TsigKey.read(
                file,
                why -> unusable.computeIfAbsent(file, _ -> new IOException(file + ": " + why)))
            .forEach(key -> all.putIfAbsent(key.name(), key));
      } catch (IOException e) {
        unusable.put(file, e);
      }
      return all;
    }
  }

  /** For one key of an algorithm that it lacks named refuses all of its configuration. */
  static void requireKnown(String algorithm, Predicate<String> algorithms) throws IOException {
    if (!algorithms.test(algorithm)) {
      throw new IOException(
          "BIND has no %s on this machine, as in FIPS mode; make a new key".formatted(algorithm));
    }
  }
}
