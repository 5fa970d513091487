package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.config.DeepKeyNames;
import dev.zonekeeper.cluster.config.UpdateRule;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Name;

/** Makes a TSIG key for clients and says what it may change. */
public final class KeyAddition {
  private static final Duration KNOWN = Duration.ofSeconds(30);
  private static final String OWN = "zonekeeper-";

  private final Place place;
  private final Waiting waiting;

  /** Tells {@code progress} what it waits for. */
  public KeyAddition(Place place, Progress progress, InstantSource clock) {
    this.place = place;
    this.waiting = new Waiting(progress, clock);
  }

  /**
   * Makes the key and returns when all primary members that are up know it.
   *
   * @param zones those that it may change
   * @param rule what it may change there, as in BIND's update-policy; empty for everything
   * @param transfer whether it may transfer its zones, or all zones when none is named
   * @return the file that holds the key
   * @throws OperationFailed refused: there is no such key then; or not known everywhere in time
   */
  public Path add(Name name, List<Name> zones, Optional<String> rule, boolean transfer)
      throws IOException, OperationFailed {
    ClusterFile now = place.cluster();
    List<ClusterFile.Grant> grants = grants(now, zones, rule.orElse(Keys.ALL));
    if (grants.isEmpty() && !transfer) {
      throw OperationFailed.refused("a key needs --zone, or --transfer, or both");
    }
    checkNew(now, name);
    TsigKey key = TsigKey.generate(name.toString(true), new SecureRandom());
    Path file = place.keepKey(key);
    new FileChange(waiting, place)
        .make(
            cluster -> with(cluster, new ClusterFile.Key(name, file, grants, transfer)),
            cluster -> KeyRemoval.without(cluster, name),
            grants.stream().map(grant -> grant.zone().toString(true)).toList(),
            file);
    awaitKnown(key, grants);
    waiting.until(
        () -> Files.exists(file) ? Optional.empty() : Optional.of(file + " is not there yet"),
        KNOWN);
    return file;
  }

  private static ClusterFile with(ClusterFile cluster, ClusterFile.Key key) throws ConfigException {
    if (has(cluster, key.name())) {
      throw new ConfigException("key " + key.name().toString(true) + " is there already");
    }
    List<ClusterFile.Key> keys = new ArrayList<>(cluster.keys());
    keys.add(key);
    return cluster.withKeys(keys);
  }

  private void awaitKnown(TsigKey key, List<ClusterFile.Grant> grants)
      throws IOException, OperationFailed {
    StatusReader reader = new StatusReader(place);
    Name zone =
        grants.isEmpty()
            ? place.cluster().zones().stream()
                .findFirst()
                .map(ClusterFile.Zone::name)
                .orElse(Name.root)
            : grants.getFirst().zone();
    waiting.until(() -> Keys.missing(reader.read(), key, zone, true), KNOWN);
  }

  private static List<ClusterFile.Grant> grants(ClusterFile cluster, List<Name> zones, String rule)
      throws IOException, OperationFailed {
    List<ClusterFile.Grant> grants = new ArrayList<>();
    for (Name zone : zones) {
      if (cluster.zone(zone).isEmpty()) {
        String text = zone.toString(true);
        throw OperationFailed.refused("no zone " + text + "; add it with: zone add " + text);
      }
      try {
        grants.add(new ClusterFile.Grant(zone, rule));
      } catch (IllegalArgumentException wrong) {
        throw OperationFailed.refused("--" + wrong.getMessage(), wrong);
      }
    }
    if (UpdateRule.ignoresTheKey(rule)) {
      throw OperationFailed.refused(
          "rule: rights are granted by key alone, not by address, Kerberos or another program");
    }
    if (!grants.isEmpty()) {
      Keys.checkRule(grants.getFirst());
    }
    return grants;
  }

  private static void checkNew(ClusterFile cluster, Name name) throws OperationFailed {
    if (name.isWild()) {
      throw OperationFailed.refused("a key's name cannot begin with *: to BIND it means all keys");
    }
    if (name.toString().contains("\"")) {
      throw OperationFailed.refused("a key's name cannot have a quotation mark");
    }
    if (name.equals(Name.root)) {
      throw OperationFailed.refused(
          "a key cannot have the root's name: BIND's rules for all keys pass it by");
    }
    if (name.canonicalize().toString().startsWith(OWN)) {
      throw OperationFailed.refused(
          "names that begin with " + OWN + " are for the cluster's own keys; take another");
    }
    if (has(cluster, name)) {
      throw OperationFailed.refused("key " + name.toString(true) + " is there already");
    }
    if (cluster.keys().size() >= ClusterFile.MOST_KEYS) {
      throw OperationFailed.refused(
          "a cluster has %d keys at most; make room with: key remove NAME"
              .formatted(ClusterFile.MOST_KEYS));
    }
    DeepKeyNames deep = new DeepKeyNames();
    cluster.keys().forEach(key -> deep.take(key.name()));
    if (!deep.take(name)) {
      throw OperationFailed.refused(DeepKeyNames.NO_ROOM + "; take a shorter name");
    }
  }

  private static boolean has(ClusterFile cluster, Name name) {
    return cluster.keys().stream().anyMatch(key -> key.name().equals(name));
  }
}
