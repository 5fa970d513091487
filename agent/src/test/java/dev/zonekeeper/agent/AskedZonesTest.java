package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.AnswerOptions;
import dev.zonekeeper.cluster.config.ClusterFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** Each letter is a zone; a capital one is another zone of that name. */
final class AskedZonesTest {
  private static final Catalog FIVE =
      Catalog.of(
          zones("abcde").stream()
              .map(zone ->
                  new CatalogZone(
                      new ZoneSpec(zone, List.of(), List.of()), CatalogZone.Stage.SERVED))
              .toList());

  private Wish wish;
  private final AskedZones asked = new AskedZones(() -> wish);

  @TempDir private Path folder;
  private Path seed;

  @BeforeEach
  void allWereAskedFor() throws IOException {
    seed = Files.createFile(folder.resolve("seed"));
    after("abcde", 2, FIVE);
    asked.add(FIVE.specs());
  }

  private static InetSocketAddress at(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static Set<Name> zones(String letters) {
    return letters
        .chars()
        .mapToObj(c -> Name.fromConstantString((char) c + "."))
        .collect(Collectors.toSet());
  }

  private AskedZones.Verdict after(String letters, int revision, Catalog now) {
    List<ClusterFile.Zone> zones =
        letters
            .chars()
            .mapToObj(c ->
                new ClusterFile.Zone(
                    Optional.of("other").filter(_ -> Character.isUpperCase(c)),
                    Name.fromConstantString(Character.toString(Character.toLowerCase(c)) + "."),
                    Optional.of(seed),
                    List.of()))
            .toList();
    var member =
        new ClusterFile.Member(
            "primary-0", ClusterFile.Kind.PRIMARY, at(1), at(2), at(3), List.of());
    wish =
        Wish.of(
            new ClusterFile(
                "demo",
                1,
                List.of(member),
                zones,
                List.of(),
                Optional.empty(),
                AnswerOptions.NONE,
                revision));
    return asked.judge(now);
  }

  @Test
  void a_few_go_and_one_is_replaced() {
    assertThat(after("abC", 2, FIVE).gone()).isEqualTo(zones("cde"));
  }

  @Test
  void those_stay_that_the_catalog_keeps_though_this_member_has_missed_why() {
    assertThat(after("abc", 2, FIVE.keeping(zones("ce"))).kept()).isEqualTo(zones("e"));
  }

  @Test
  void one_that_is_kept_is_not_replaced() {
    after("a", 2, FIVE);

    assertThat(after("aB", 2, FIVE).gone()).isEmpty();
  }

  @Test
  void those_are_kept_that_an_empty_file_has_lacked() {
    after("", 2, FIVE);

    assertThat(after("abc", 2, FIVE).kept()).isEqualTo(zones("de"));
  }

  @Test
  void and_those_that_an_older_one_has() {
    after("abcd", 1, FIVE);

    assertThat(after("abcd", 3, FIVE).kept()).isEqualTo(zones("e"));
  }
}
