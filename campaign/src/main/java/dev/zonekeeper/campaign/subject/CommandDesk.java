package dev.zonekeeper.campaign.subject;

import dev.zonekeeper.campaign.load.Branch;
import dev.zonekeeper.campaign.load.Desk;
import dev.zonekeeper.cluster.status.MemberStatus;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.xbill.DNS.Name;

/**
 * Zones and keys by the commands that everybody uses. Of a cluster that is down these change the
 * file alone, so a thing is known to be done only when a leader says so.
 */
final class CommandDesk implements Desk {
  /** The name of the key that comes and goes. */
  static final String KEY = "passing";

  /** The zone that does. */
  static final Name ZONE = Name.fromConstantString("passing.test.");

  private static final String ZONE_NAME = ZONE.toString(true);

  private static final int LOOKS = 20;
  private static final Duration LOOK_AGAIN = Duration.ofMillis(200);

  private final Cluster cluster;
  private final Path seed;
  private final Path keyFile;
  private volatile boolean isThere;

  CommandDesk(Cluster cluster) {
    this.cluster = cluster;
    this.seed = cluster.folder().resolveSibling("passing.zone");
    this.keyFile = cluster.folder().resolve("keys").resolve(KEY + ".key");
  }

  @Override
  public Name zone() {
    return ZONE;
  }

  /** Whether the zone is known to be there. */
  boolean isThere() {
    return isThere;
  }

  @Override
  public boolean addZone(Map<Name, String> texts) throws InterruptedException {
    StringBuilder file =
        new StringBuilder(
            "$TTL 60\n@ SOA ns.example. mail.example. 1 3600 600 1209600 60\n@ NS ns.example.\n");
    texts.forEach((name, text) -> file.append("%s TXT %s\n".formatted(name, text)));
    try {
      Files.writeString(seed, file);
      cluster.run(List.of("zone", "add", ZONE_NAME, "--file", seed.toString()));
      isThere =
          leaderWhenDone()
              .filter(leader -> leader.serials().containsKey(ZONE_NAME))
              .filter(leader -> !leader.clusterFile().refused().containsKey(ZONE_NAME))
              .isPresent();
    } catch (IOException notNow) {
      isThere = false;
    }
    return isThere;
  }

  @Override
  public boolean removeZone() throws InterruptedException {
    isThere = false;
    try {
      if (!isZoneGone()) {
        cluster.run(List.of("zone", "remove", ZONE_NAME));
      }
      return isZoneGone();
    } catch (IOException notNow) {
      return false;
    }
  }

  private boolean isZoneGone() throws IOException, InterruptedException {
    return cluster.file().zone(ZONE).isEmpty()
        && leaderWhenDone()
            .filter(leader -> !leader.serials().containsKey(ZONE_NAME))
            .filter(leader -> !leader.notServed().containsKey(ZONE_NAME))
            .isPresent();
  }

  @Override
  public Optional<TsigKey> addKey(Branch rights) throws InterruptedException {
    try {
      cluster.run(
          List.of(
              "key",
              "add",
              KEY,
              "--zone",
              rights.zone().toString(true),
              "--rule",
              "subdomain %s TXT".formatted(rights.top())));
      TsigKey key = TsigKey.read(keyFile).getFirst();
      return leaderWhenDone().map(_ -> key);
    } catch (IOException notNow) {
      return Optional.empty();
    }
  }

  @Override
  public boolean removeKey() throws InterruptedException {
    try {
      if (cluster.file().keys().stream().anyMatch(key -> key.file().equals(keyFile))) {
        cluster.run(List.of("key", "remove", KEY));
      }
      Files.deleteIfExists(keyFile); // left by a command that was not done in time
      return leaderWhenDone().isPresent();
    } catch (IOException notNow) {
      return false;
    }
  }

  /** What the leader says when it has done all that the file asks for; empty if none does soon. */
  private Optional<MemberStatus> leaderWhenDone() throws IOException, InterruptedException {
    for (int look = 0; look < LOOKS; look++) {
      String digest = cluster.file().digest();
      Optional<MemberStatus> done =
          cluster.primaries().stream()
              .filter(Member::leads)
              .flatMap(member -> member.status().stream())
              .filter(status -> status.leads() && status.clusterFile().carriedOut().equals(digest))
              .findFirst();
      if (done.isPresent()) {
        return done;
      }
      Thread.sleep(LOOK_AGAIN);
    }
    return Optional.empty();
  }
}
