package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.cluster.catalog.Grant;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** As when a catalog was made with one version of BIND and is to be served with another. */
class DraftTest {
  private static final Name ONE = Name.fromConstantString("one.example.");
  private static final Name OTHER = Name.fromConstantString("other.example.");

  @TempDir Path folder;
  private NamedFixture fixture;
  private NamedSettings settings;

  @BeforeEach
  void open() {
    fixture = new NamedFixture(folder);
    settings = fixture.settings("primary-0");
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void aRuleThatNamedDoesNotKnowIsLeftOutAndTheOthersHold() throws Exception {
    Serving serving =
        new Serving(
            fixture.members,
            List.of(
                zone(ONE, "zonesub NOSUCHTYPE", "name a.one.example. A"),
                zone(OTHER, "nosuchrule ANY", "zonesub TXT")),
            List.of());

    Refused refused = fixture.server(settings).prepare(ZoneRole.PRIMARY, serving);

    assertThat(refused.rules())
        .containsOnlyKeys(ONE, OTHER)
        .containsEntry(ONE, "'NOSUCHTYPE' is not a valid type");
    assertThat(refused.zones()).isEmpty();
    assertThat(settings.workDir().resolve("named.conf.primary"))
        .content()
        .contains("\n    grant \"client\" name a.one.example. A;\n")
        .contains("\n    grant \"client\" zonesub TXT;\n");
  }

  @Test
  void theSearchForThousandsOfMistakesGivesWayToAChangeOfRole() throws Exception {
    String[] rules =
        IntStream.range(0, 5_000)
            .mapToObj(i -> "name " + i + ".0/25.one.example. PTR")
            .toArray(String[]::new);
    Serving wished = new Serving(fixture.members, List.of(zone(ONE, rules)), List.of());
    NameServer server = fixture.server(settings);
    var search = new FutureTask<>(() -> server.prepare(ZoneRole.PRIMARY, wished));
    Thread.ofVirtual().start(search);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Files.exists(settings.workDir().resolve("named.conf.primary")));

    server.apply(ZoneRole.SECONDARY, new Serving(fixture.members, List.of(zone(ONE)), List.of()));

    assertThatThrownBy(search::get).hasMessageContaining("has other work first");
  }

  @Test
  void aMisspeltWordIsAskedAboutOnceHoweverManyRulesHaveIt() throws Exception {
    Draft draft =
        new Draft(text(zone(ONE, "nam a. A", "name b. A"), zone(OTHER, "nam c. A")), Map.of());
    String complaint =
        complaint(draft.text(), "nam a.").get(1).replace(": no", ": 'nam' unexpected");

    assertThat(draft.leaveOut(Path.of("/c"), List.of(complaint))).isTrue();

    assertThat(draft.refused().rules()).containsOnlyKeys(ONE, OTHER);
    assertThat(draft.text()).contains("\n    grant \"client\" name b. A;\n");
  }

  @Test
  void soAreRulesThatBeginWithADomainNameInThePlaceOfTheirType() throws Exception {
    Draft draft =
        new Draft(text(zone(ONE, "a.one. A", "name b. A"), zone(OTHER, "c.other. A")), Map.of());
    String complaint =
        complaint(draft.text(), "a.one. A").get(1).replace(": no", ": 'a.one.' unexpected");

    assertThat(draft.leaveOut(Path.of("/c"), List.of(complaint))).isTrue();

    assertThat(draft.refused().rules())
        .isEqualTo(Map.of(ONE, "'a.one.' unexpected", OTHER, "'c.other.' unexpected"));
    assertThat(draft.text()).contains("\n    grant \"client\" name b. A;\n");
  }

  @Test
  void aZoneThatNamedRefusesForAnotherReasonIsLeftOutAndTheOthersAreServed() {
    Draft draft = new Draft(text(zone(ONE), zone(OTHER)), Map.of());
    String before = draft.text();

    assertThat(draft.leaveOut(Path.of("/c"), complaint(before, "file \"dyn/one"))).isTrue();

    assertThat(draft.refused())
        .isEqualTo(new Refused(Map.of(), Map.of(), Map.of(ONE, "no"), Map.of()));
    assertThat(draft.text().lines().filter(line -> !line.startsWith("//")))
        .containsExactlyElementsOf(text(zone(OTHER)).lines().skip(1).toList());
  }

  /** Without it the member would serve nothing, and not know that. */
  @Test
  void theCatalogIsNotLeftOutNorIsWhatConcernsAllZones() {
    Draft draft = new Draft(text(zone(ZoneSpec.CATALOG), zone(ONE)), Map.of());
    String before = draft.text();

    for (String line : List.of("catalog.zonekeeper", "options {")) {
      assertThat(draft.leaveOut(Path.of("/c"), complaint(before, line))).isFalse();
    }

    assertThat(draft.text()).isEqualTo(before);
  }

  @Test
  void anOptionThatAnEarlierNamedDoesNotKnowIsLeftOutAndNoZoneIs() {
    Draft draft = new Draft(text(zone(ONE)), Map.of());

    assertThat(draft.leaveOut(Path.of("/c"), complaint(draft.text(), "max-types-per-name")))
        .isTrue();

    assertThat(draft.refused()).isEqualTo(Refused.NOTHING);
    assertThat(draft.text()).contains("//   max-types-per-name").contains("zone \"one");
  }

  private String text(ZoneSpec... zones) {
    return NamedConf.render(
        settings, ZoneRole.PRIMARY, new Serving(fixture.members, List.of(zones), List.of()));
  }

  private static List<String> complaint(String text, String place) {
    long before = text.substring(0, text.indexOf(place)).lines().count();
    return List.of("a warning", "/c:" + before + ": no", "/keys:1: not of this file");
  }

  private static ZoneSpec zone(Name name, String... rules) {
    Name client = Name.fromConstantString("client.");
    return new ZoneSpec(
        name, List.of(rules).stream().map(rule -> new Grant(client, rule)).toList(), List.of());
  }
}
