package dev.zonekeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.kubernetes.ClusterObjects.Held;
import dev.zonekeeper.kubernetes.ClusterObjects.Told;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of two contents holds, told by the number of primaries that it asks for. */
class ClusterVolumesTest {
  private static final Optional<Told> SILENCE = Optional.empty();
  private static final TsigKey KEY = TsigKey.generate("demo-update", new SecureRandom());

  @TempDir Path root;
  private PodEnvironment.Layout layout;
  private long nanoTime = -5;
  private int generations;

  @BeforeEach
  void volumesWithTwoPrimaries() throws IOException {
    layout = PodEnvironment.Layout.under(root);
    mount(2);
  }

  private static String cluster(int primaries) {
    return """
    {"version": 1, "name": "demo", "minInSync": 1, "primaries": %d, "secondaries": 0, "zones": [],
     "keys": [{"name": "demo-update", "file": "../keys/demo-update.key", "transfer": true}]}
    """
        .formatted(primaries);
  }

  private void mount(int primaries) throws IOException {
    generations++;
    swap(layout.volumes().resolve("cluster"), "cluster.json", cluster(primaries));
    swap(layout.volumes().resolve("keys"), "demo-update.key", KEY.statement());
  }

  /** As the kubelet does it. */
  private void swap(Path volume, String name, String content) throws IOException {
    Path folder = Files.createDirectories(volume.resolve("..generation-" + generations));
    Files.writeString(folder.resolve(name), content);
    if (!Files.isSymbolicLink(volume.resolve(name))) {
      Files.createSymbolicLink(volume.resolve(name), Path.of("..data", name));
    }
    Path next = Files.createSymbolicLink(volume.resolve("..data_tmp"), folder.getFileName());
    Files.move(next, volume.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static Optional<Told> told(int primaries) {
    return told(primaries, Map.of("demo-update.key", KEY));
  }

  private static Optional<Told> told(int primaries, Map<String, TsigKey> keys) {
    Map<String, String> secrets =
        keys.entrySet().stream()
            .collect(
                java.util.stream.Collectors.toMap(
                    Map.Entry::getKey, entry -> inBase64(entry.getValue().statement())));
    return Optional.of(
        new Told(
            new Held("uid-1", Map.of("cluster.json", cluster(primaries))),
            new Held("uid-2", secrets)));
  }

  private static String inBase64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private ClusterVolumes volumes() throws Exception {
    return new ClusterVolumes(layout, () -> nanoTime);
  }

  private void pass(Duration time) {
    nanoTime += time.toNanos() + 1;
  }

  @Test
  void untilTheApiServerSaysSomethingTheVolumesHold() throws Exception {
    ClusterVolumes volumes = volumes();
    assertThat(volumes.current().primaries()).isEqualTo(2);

    mount(3);

    assertThat(volumes.look(SILENCE, SILENCE)).isTrue();
    assertThat(volumes.current().primaries()).isEqualTo(3);
  }

  @Test
  void whatTheApiServerSaysHoldsHoweverLateTheKubeletIs() throws Exception {
    ClusterVolumes volumes = volumes();

    assertThat(volumes.look(told(5), SILENCE)).isTrue();
    mount(3);
    pass(ClusterVolumes.KUBELET_LATE);
    assertThat(volumes.look(told(5), SILENCE)).isFalse();
    assertThat(volumes.look(SILENCE, SILENCE)).isFalse();
    pass(ClusterVolumes.KUBELET_LATE);
    assertThat(volumes.look(SILENCE, SILENCE)).isFalse();

    assertThat(volumes.current().primaries()).isEqualTo(5);
  }

  @Test
  void volumesThatChangeLongAfterTheApiServerWasHeardHoldUntilItIsHeardAgain() throws Exception {
    ClusterVolumes volumes = volumes();
    volumes.look(told(5), SILENCE);

    mount(3);
    assertThat(volumes.look(SILENCE, SILENCE)).isFalse();
    pass(ClusterVolumes.KUBELET_LATE);
    assertThat(volumes.look(SILENCE, SILENCE)).isTrue();
    assertThat(volumes.current().primaries()).isEqualTo(3);

    assertThat(volumes.look(told(5), SILENCE)).isTrue();
    assertThat(volumes.current().primaries()).isEqualTo(5);
  }

  /** The kubelet has them from before the zone was there. */
  @Test
  void volumesThatLackAZoneDoNotHoldHoweverLongTheApiServerIsSilent() throws Exception {
    ClusterVolumes volumes = volumes();
    volumes.look(told(5), zoneAndKey());

    swap(layout.volumes().resolve("added"), "additions.json", "{\"version\": 1}");
    mount(3);
    pass(ClusterVolumes.KUBELET_LATE);
    volumes.look(SILENCE, SILENCE);

    assertThat(names(volumes)).contains("example.org");
    assertThat(volumes.current().primaries()).isEqualTo(5);
  }

  @Test
  void theSameContentFromTheOtherSideIsNothingNew() throws Exception {
    ClusterVolumes volumes = volumes();

    assertThat(volumes.look(told(2), SILENCE)).isFalse();
  }

  @Test
  void aKeyThatIsTakenOutOfTheSecretFirstIsNoComplaintWhenTheConfigMapFollows() throws Exception {
    ClusterVolumes volumes = volumes();
    volumes.look(told(3), SILENCE);

    assertThat(volumes.look(told(3, Map.of()), SILENCE)).isFalse();
    assertThat(TsigKey.read(volumes.current().keys().getFirst().file())).containsExactly(KEY);
    assertThat(volumes.look(told(4), SILENCE)).isTrue();
    pass(ClusterVolumes.SETTLED);
    assertThat(volumes.look(told(4), SILENCE)).isFalse();
  }

  @Test
  void aKeyThatStaysAwayIsComplainedAboutOnceAndStaysWhatItWasAndTheRestHolds() throws Exception {
    ClusterVolumes volumes = volumes();
    volumes.look(told(3), SILENCE);
    Optional<Told> without = told(4, Map.of());
    volumes.look(without, SILENCE);

    pass(ClusterVolumes.SETTLED);

    assertThatThrownBy(() -> volumes.look(without, SILENCE))
        .isInstanceOf(ConfigException.class)
        .hasMessage("keys/demo-update.key: no such file; that key stays as it was, or is left out");
    assertThat(volumes.look(without, SILENCE)).isTrue();
    assertThat(volumes.look(without, SILENCE)).isFalse();
    assertThat(volumes.current().primaries()).isEqualTo(4);
    assertThat(TsigKey.read(volumes.current().keys().getFirst().file())).containsExactly(KEY);
  }

  @Test
  void onlyTheMemberReadsTheCopyAndThereIsOneAlone() throws Exception {
    ClusterVolumes volumes = volumes();
    for (int primaries = 3; primaries < 6; primaries++) {
      volumes.look(told(primaries), SILENCE);
      volumes.look(told(primaries, Map.of()), SILENCE);
    }

    Path key = volumes.current().keys().getFirst().file().toRealPath();
    assertThat(Files.getPosixFilePermissions(key))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    try (Stream<Path> all = Files.walk(layout.data())) {
      assertThat(all.filter(Files::isRegularFile).map(Path::getFileName).map(Path::toString))
          .containsExactlyInAnyOrder("cluster.json", "demo-update.key");
    }
    assertThat(told(3).toString()).doesNotContain(inBase64(KEY.statement()));
  }

  /** The next pod of a member may find volumes that nobody could use. */
  @Test
  void whoStartsWithVolumesThatCannotBeUsedGoesByWhatItHadBefore() throws Exception {
    volumes().look(told(3), SILENCE);
    generations++;
    swap(
        layout.volumes().resolve("cluster"),
        "cluster.json",
        "{\"version\": 1, \"nmae\": \"demo\"}");

    ClusterVolumes next = volumes();
    assertThat(next.current().primaries()).isEqualTo(3);
    assertThat(next.look(told(5), SILENCE)).isTrue();
    assertThat(next.current().primaries()).isEqualTo(5);
  }

  @Test
  void aCommandInThePodSeesWhatItsAgentGoesBy() throws Exception {
    assertThat(ClusterVolumes.inForce(layout)).isEqualTo(layout.volumes());
    volumes().look(told(5), SILENCE);
    assertThat(ClusterVolumes.clusterFile(ClusterVolumes.inForce(layout)))
        .content()
        .contains("\"primaries\": 5");
  }

  // What was added by command.

  private static Optional<Told> added(String additions, Map<String, String> keys) {
    return Optional.of(
        new Told(
            new Held(
                "uid-3",
                additions.isEmpty()
                    ? Map.of()
                    : Map.of(
                        "additions.json",
                        additions,
                        "example.org.1.zone",
                        "the seed",
                        "owners",
                        "shop example.org.")),
            new Held("uid-4", keys)));
  }

  private static final String ZONE_AND_KEY =
      """
      {"version": 1, "zones": [{"name": "example.org", "id": "1", "seed": "example.org.1.zone"}],
       "keys": [{"name": "certbot", "file": "../added-keys/certbot.2.key",
                 "grants": [{"zone": "example.org", "rule": "zonesub ANY"}]}]}
      """;

  private static Optional<Told> zoneAndKey() {
    String key = TsigKey.generate("certbot", new SecureRandom()).statement();
    return added(ZONE_AND_KEY, Map.of("certbot.2.key", inBase64(key)));
  }

  private static List<String> names(ClusterVolumes volumes) {
    return Stream.concat(
            volumes.current().zones().stream().map(ClusterFile.Zone::name),
            volumes.current().keys().stream().map(ClusterFile.Key::name))
        .map(name -> name.toString(true))
        .toList();
  }

  @Test
  void whatWasAddedHoldsUntilThereIsAnotherListOfIt() throws Exception {
    ClusterVolumes volumes = volumes();
    volumes.look(told(3), zoneAndKey());
    assertThat(names(volumes)).containsExactly("example.org", "demo-update", "certbot");
    assertThat(volumes.current().zones().getFirst().seed().orElseThrow()).hasContent("the seed");
    assertThat(volumes.current().zones().getFirst().owner()).contains("shop");

    volumes.look(told(4), SILENCE);
    volumes.look(told(5), added("", Map.of())); // deleted, and made anew by the chart
    pass(ClusterVolumes.KUBELET_LATE);
    mount(2); // where it was never mounted, or is no more
    volumes.look(SILENCE, SILENCE);

    assertThat(volumes.current().primaries()).isEqualTo(5);
    assertThat(names(volumes)).containsExactly("example.org", "demo-update", "certbot");
    volumes.look(told(5), added("{\"version\": 1}", Map.of()));
    assertThat(names(volumes)).containsExactly("demo-update");
  }

  @Test
  void anAddedKeyThatHasComeIntoTheValuesWithoutAFileHasItsSecretAlsoAtANewMember()
      throws Exception {
    TsigKey added = TsigKey.generate("demo-update", new SecureRandom());
    Optional<Told> list =
        added(
            """
            {"version": 1, "keys": [{"name": "demo-update", "file": "../added-keys/it.key"}]}
            """,
            Map.of("it.key", inBase64(added.statement())));
    Files.delete(layout.volumes().resolve("keys/demo-update.key"));
    ClusterVolumes volumes = volumes();
    volumes.look(told(3, Map.of()), list);

    pass(ClusterVolumes.SETTLED);

    assertThatThrownBy(() -> volumes.look(told(3, Map.of()), list))
        .hasMessageContaining("keys/demo-update.key: no such file");
    assertThat(volumes.look(told(3, Map.of()), list)).isTrue();
    assertThat(TsigKey.read(volumes.current().keys().getFirst().file())).containsExactly(added);
  }

  /** As in a copy of the pod, by kubectl debug. */
  @Test
  void aSecondAgentOnTheDiskChangesNothingThatTheFirstGoesBy() throws Exception {
    ClusterVolumes volumes = volumes();
    try (var _ = MemberHome.open("demo-primary-0", layout.data(), new SecureRandom())) {
      Optional<Told> added = zoneAndKey();
      volumes.look(told(5), added);

      assertThatThrownBy(this::volumes).hasMessageContaining("another agent runs on");

      assertThat(volumes.look(told(5), added)).isFalse();
      assertThat(volumes.current().primaries()).isEqualTo(5);
    }
  }

  @Test
  void anAddedKeyWithoutItsSecretKeepsNothingElseFromHolding() throws Exception {
    ClusterVolumes volumes = volumes();

    volumes.look(told(3), added(ZONE_AND_KEY, Map.of()));

    assertThat(volumes.current().primaries()).isEqualTo(3);
    assertThat(names(volumes)).containsExactly("example.org", "demo-update");
  }

  @Test
  void whoHasNoneOfTheAddedKeysKnowsThat() throws Exception {
    ClusterVolumes volumes = volumes();
    assertThat(volumes.lacksAddedKeys()).isFalse();

    volumes.look(told(3), added(ZONE_AND_KEY, Map.of()));

    assertThat(volumes.lacksAddedKeys()).isTrue();
  }

  @Test
  void aMemberThatStartsWithoutTheApiServerHasWhatWasAddedAndMounted() throws Exception {
    swap(layout.volumes().resolve("added"), "additions.json", ZONE_AND_KEY);
    ClusterVolumes volumes = volumes();
    assertThat(names(volumes)).containsExactly("example.org", "demo-update");

    generations++;
    String key = TsigKey.generate("certbot", new SecureRandom()).statement();
    swap(layout.volumes().resolve("added-keys"), "certbot.2.key", key);

    assertThat(volumes.look(SILENCE, SILENCE)).isTrue();
    assertThat(names(volumes)).containsExactly("example.org", "demo-update", "certbot");
  }
}
