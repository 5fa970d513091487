package dev.zonekeeper.cluster.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/**
 * What a cluster shall be whose file is the chart's, and to which commands have added something.
 */
class AdditionsTest {
  private static final String ALL = "zonesub ANY";

  @TempDir Path root;
  private Path file;
  private ClusterOutline chart;

  @BeforeEach
  void aChartWithAZoneAndTwoKeys() throws Exception {
    file = root.resolve("added/additions.json");
    chart =
        chart(
            "{\"name\": \"example.com\"}",
            """
            {"name": "demo-update", "file": "/k/demo-update.key",
             "grants": [{"zone": "example.com", "rule": "zonesub ANY"}]},
            {"name": "copy", "file": "/k/copy.key", "transfer": true}
            """);
  }

  @Test
  void whatIsTooMuchTogetherIsRefusedAsAFileIs() throws Exception {
    ClusterOutline copied =
        chart(
            "",
            IntStream.range(0, 1_000)
                .mapToObj("{\"name\": \"k%d\", \"file\": \"/k\", \"transfer\": true}"::formatted)
                .collect(Collectors.joining(",")));
    var zones = IntStream.rangeClosed(0, 1_000).mapToObj(i -> zone("z" + i, "a")).toList();

    assertThatThrownBy(() -> new Additions(zones, List.of()).to(copied))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("at most 999 that may transfer all 1001 zones");
  }

  @Test
  void ownersAreBesideTheListWhichEarlierVersionsReadAndAgreeOn() throws Exception {
    var plain = new Additions(List.of(zone("a\\032b", "1"), zone("c", "2")), List.of());
    var owned =
        new Additions(
            plain.zones().stream().map(zone -> zone.ownedBy(Optional.of("shop"))).toList(),
            List.of());
    Files.createDirectories(file.getParent());

    Files.write(file, owned.toBytes(file));
    Files.writeString(file.resolveSibling(Additions.OWNERS), owned.owners() + "\nNO! c.\n\n");

    assertThat(Additions.load(file)).isEqualTo(owned);
    assertThat(file).hasBinaryContent(plain.toBytes(file));
    assertThat(at(owned.to(chart)).digest()).isEqualTo(at(plain.to(chart)).digest());
  }

  private ClusterOutline chart(String zones, String keys) throws Exception {
    String text =
        """
        {"version": 1, "name": "demo", "minInSync": 1, "primaries": 1, "secondaries": 0,
         "zones": [%s], "keys": [%s]}
        """
            .formatted(zones, keys);
    return ClusterOutline.load(Files.writeString(root.resolve("cluster.json"), text));
  }

  private static ClusterFile at(ClusterOutline outline) {
    return outline.at(member -> List.of(), new ClusterOutline.Ports(1, 2, 3));
  }

  private static Name name(String text) {
    return ClusterFile.domain(text);
  }

  private ClusterFile.Zone zone(String name, String id) {
    return new ClusterFile.Zone(
        Optional.of(id), name(name), Optional.of(file.resolveSibling(name)), List.of());
  }

  private static ClusterFile.Grant all(String zone) {
    return new ClusterFile.Grant(name(zone), ALL);
  }

  /** example.org, which demo-update and a key of its own may change. */
  private Additions additions() {
    return new Additions(
        List.of(zone("example.org", "a1")),
        List.of(
            new Additions.Key(
                name("demo-update"), Optional.empty(), List.of(all("example.org")), false),
            new Additions.Key(
                name("certbot"),
                Optional.of(root.resolve("added-keys/certbot.key")),
                List.of(all("example.org"), all("example.com")),
                true)));
  }

  /** Each key with the zones that it may change, and a star when it may transfer. */
  private static String rights(ClusterOutline outline) {
    return outline.keys().stream()
        .map(key ->
            key.name().toString(true)
                + (key.transfer() ? "*" : "")
                + key.grants().stream().map(grant -> grant.zone().toString(true)).toList())
        .collect(Collectors.joining(" "));
  }

  @Test
  void bothTogetherAreWhatTheClusterShallBe() throws Exception {
    ClusterOutline both = additions().to(chart);

    assertThat(both.zones())
        .extracting(ClusterFile.Zone::name)
        .containsExactly(name("example.com"), name("example.org"));
    assertThat(rights(both))
        .isEqualTo(
            "demo-update[example.com, example.org] copy*[] certbot*[example.org, example.com]");
  }

  @Test
  void whatTheFileHasIsReadAsItWasWritten() throws Exception {
    byte[] written = additions().toBytes(file);

    assertThat(Additions.of(file, written)).isEqualTo(additions());
    assertThat(new String(written, UTF_8)).contains("\"../added-keys/certbot.key\"");
    assertThat(Additions.load(file)).isEqualTo(Additions.NONE);
  }

  @Test
  void aChangeOfTheWholeIsAChangeOfWhatWasAddedAlone() throws Exception {
    ClusterFile wanted = at(additions().to(chart));

    assertThat(Additions.NONE.become(chart, wanted)).isEqualTo(additions());
    assertThat(additions().become(chart, wanted)).isEqualTo(additions());
    assertThat(additions().become(chart, at(chart))).isEqualTo(Additions.NONE);
  }

  @Test
  void whatIsTheChartsNoCommandTakesAway() throws Exception {
    ClusterFile both = at(additions().to(chart));

    assertThatThrownBy(() ->
            additions()
                .become(chart, both.withKeys(List.of()).withZones(both.zones().subList(1, 2))))
        .hasMessage(
            "zone example.com comes from the chart's values: change it there, then: helm upgrade");
    assertThatThrownBy(() -> additions().become(chart, both.withKeys(both.keys().subList(1, 3))))
        .hasMessageStartingWith("key demo-update comes from the chart's values");
  }

  @Test
  void aZoneThatTheChartHasLaterGoesOnAndSoItDoesWhenTheChartDropsIt() throws Exception {
    ClusterOutline later =
        chart(
            "{\"name\": \"example.com\"}, {\"name\": \"example.org\"}",
            """
            {"name": "certbot", "file": "/k/certbot.key",
             "grants": [{"zone": "example.org", "rule": "name x. TXT"}]}
            """);

    ClusterOutline both = additions().to(later);
    assertThat(both.zones())
        .containsExactly(
            later.zones().getFirst(), later.zones().getLast().madeAs(Optional.of("a1")));
    assertThat(both.keys())
        .hasSize(1)
        .first()
        .satisfies(key -> {
          assertThat(key.file()).isEqualTo(Path.of("/k/certbot.key"));
          assertThat(key.grants())
              .extracting(ClusterFile.Grant::rule)
              .containsExactly("name x. TXT", ALL, ALL);
        });

    Additions edited = additions().become(later, at(both));
    assertThat(edited.to(chart).zones()).contains(zone("example.org", "a1"));
    assertThat(rights(edited.to(chart))).contains("certbot*[example.org, example.com]");
  }

  @Test
  void anAddedKeyGoesOnChangingItsZonesWhenTheChartLetsItTransferAll() throws Exception {
    ClusterOutline later =
        chart("", "{\"name\": \"certbot\", \"file\": \"/k/certbot.key\", \"transfer\": true}");

    assertThat(rights(additions().to(later))).isEqualTo("certbot*[example.org]");
  }

  @Test
  void oneThatLosesItsLastZoneWhileTheChartHasItMayNotTransferAllAfterThat() throws Exception {
    ClusterOutline later = chart("", "{\"name\": \"certbot\", \"file\": \"/k/certbot.key\"}");

    Additions withoutZones =
        additions().become(later, at(later.with(List.of(zone("example.com", "b2")), later.keys())));

    assertThat(rights(withoutZones.to(chart("", "")))).isEqualTo("certbot[]");
  }

  @Test
  void rightsInAZoneThatARollbackHasTakenOutOutliveACommandButNotOneThatAddsAZoneOfThatName()
      throws Exception {
    ClusterOutline rolledBack = chart("", "");
    ClusterFile now = at(additions().to(rolledBack));
    var anew = List.of(zone("example.org", "a1"), zone("example.com", "b2"));

    assertThat(rights(additions().become(rolledBack, now).to(chart)))
        .endsWith("certbot*[example.org, example.com]");
    assertThat(rights(additions().become(rolledBack, now.withZones(anew)).to(chart)))
        .endsWith("certbot*[example.org]");
  }

  @Test
  void aKeyThatLosesItsLastZoneWithTheChartMayNotTransferAllOfThem() throws Exception {
    Additions key =
        new Additions(
            List.of(),
            List.of(
                new Additions.Key(
                    name("certbot"), Optional.of(file), List.of(all("example.com")), true)));

    assertThat(rights(key.to(chart("", "")))).isEqualTo("certbot[]");
  }
}
