package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.cluster.catalog.Grant;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** Who may change and who may transfer which zone. */
class ZonePlanTest {
  private static final Name COM = Name.fromConstantString("example.com.");
  private static final Name ORG = Name.fromConstantString("example.org.");

  @TempDir Path folder;

  @Test
  void aZoneHasTheGrantsThatNameIt() throws Exception {
    ClusterFile.Key ops = key("ops.", false, grant(COM, "zonesub ANY"), grant(ORG, "zonesub ANY"));
    ClusterFile.Key acme = key("acme.", false, grant(ORG, "name a.example.org. TXT"));

    Map<Name, ZoneSpec> plan = plan(ops, acme);

    assertThat(plan.keySet()).containsExactlyInAnyOrder(COM, ORG);
    assertThat(zone(plan, COM).grants())
        .containsExactly(new Grant(Name.fromString("ops."), "zonesub ANY"));
    assertThat(zone(plan, ORG).grants())
        .containsExactlyInAnyOrder(
            new Grant(Name.fromString("ops."), "zonesub ANY"),
            new Grant(Name.fromString("acme."), "name a.example.org. TXT"));
  }

  @Test
  void aTransferKeyMayTransferItsZonesAndAllIfItNamesNone() throws Exception {
    ClusterFile.Key some =
        key(
            "some.",
            true,
            grant(COM, "name a.example.com. A"),
            grant(COM, "name b.example.com. A"));
    ClusterFile.Key all = key("all.", true);
    ClusterFile.Key none = key("none.", false, grant(ORG, "zonesub ANY"));

    Map<Name, ZoneSpec> plan = plan(some, all, none);

    assertThat(zone(plan, COM).transferKeys())
        .containsExactlyInAnyOrder(Name.fromString("some."), Name.fromString("all."));
    assertThat(zone(plan, ORG).transferKeys()).containsExactly(Name.fromString("all."));
  }

  /** Else named would read its configuration again, and answer nothing meanwhile. */
  @Test
  void theSameZonesMakeTheSamePlanHoweverTheCatalogCameAbout() {
    List<CatalogZone> zones =
        IntStream.range(0, 1_000)
            .mapToObj(i -> Name.fromConstantString("z" + i + ".example.com."))
            .map(name -> new CatalogZone(new ZoneSpec(name, List.of(), List.of()), Stage.SERVED))
            .toList();
    var members = new ClusterKeys(List.of(TsigKey.generate("members", new SecureRandom())));

    ZonePlan one = ZonePlan.of(Catalog.of(zones), file(), members, List.of());
    ZonePlan other = ZonePlan.of(Catalog.of(zones.reversed()), file(), members, List.of());

    assertThat(one).isEqualTo(other);
  }

  @Test
  void itsOwnRulesCountMoreForAKeyThanThoseOfOthers() {
    Name owner = Name.fromConstantString("owner.");
    List<Grant> grants =
        IntStream.range(10, 20)
            .mapToObj(i -> new Grant(owner, "subdomain h" + i + ".example.com. ANY"))
            .toList();
    var zone = new CatalogZone(new ZoneSpec(COM, grants, List.of()), Stage.SERVED);
    var members = new ClusterKeys(List.of(TsigKey.generate("members", new SecureRandom())));

    var rights =
        ZonePlan.rightsOf(() -> ZonePlan.of(Catalog.of(List.of(zone)), file(), members, List.of()));

    assertThat(rights.rules(Name.fromConstantString("other."), COM)).isEqualTo(10);
    assertThat(rights.rules(owner, COM)).isEqualTo(110);
    assertThat(rights.rules(owner, ORG)).isZero();
  }

  private static Map<Name, ZoneSpec> plan(ClusterFile.Key... keys) {
    return ZonePlan.wished(file(keys));
  }

  private static ClusterFile file(ClusterFile.Key... keys) {
    List<ClusterFile.Zone> zones =
        List.of(
            new ClusterFile.Zone(COM, Optional.empty(), List.of()),
            new ClusterFile.Zone(ORG, Optional.empty(), List.of()));
    ClusterFile.Member member =
        new ClusterFile.Member(
            "primary-0", ClusterFile.Kind.PRIMARY, at(1), at(2), at(3), List.of());
    return new ClusterFile("demo", 1, List.of(member), zones, List.of(keys));
  }

  private static InetSocketAddress at(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static ZoneSpec zone(Map<Name, ZoneSpec> plan, Name name) {
    return plan.get(name);
  }

  private ClusterFile.Key key(String name, boolean transfer, ClusterFile.Grant... grants)
      throws IOException {
    Path file = folder.resolve(name + "key");
    TsigKey.generate(name, new SecureRandom()).write(file);
    return new ClusterFile.Key(Name.fromConstantString(name), file, List.of(grants), transfer);
  }

  private static ClusterFile.Grant grant(Name zone, String rule) {
    return new ClusterFile.Grant(zone, rule);
  }
}
