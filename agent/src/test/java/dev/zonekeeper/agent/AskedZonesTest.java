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
  private static final Catalog FIVE = served("abcde");

  private Wish wish;
  private final AskedZones asked = new AskedZones(() -> wish, Set::of);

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

  private static Catalog served(String letters) {
    return Catalog.of(
        zones(letters).stream()
            .map(zone ->
                new CatalogZone(new ZoneSpec(zone, List.of(), List.of()), CatalogZone.Stage.SERVED))
            .toList());
  }

  private static Catalog keeping(String letters, int revision) {
    return FIVE.keeping(zones(letters).stream().collect(Collectors.toMap(z -> z, _ -> revision)));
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
    assertThat(after("abcD", 2, FIVE).gone()).isEqualTo(zones("de"));
  }

  @Test
  void one_that_is_replaced_counts_among_those_that_are_taken_away() {
    assertThat(after("abC", 2, FIVE).kept()).isEqualTo(zones("cde"));
  }

  /** As in an old copy of the file: {@code zone remove} has deleted the seed since. */
  @Test
  void also_if_the_seed_of_the_other_one_is_gone() throws IOException {
    Files.delete(seed);

    assertThat(after("abC", 2, FIVE).gone()).isEmpty();
  }

  @Test
  void those_stay_that_the_catalog_keeps_though_this_member_has_missed_why() {
    assertThat(after("abc", 2, keeping("ce", 2)).kept()).isEqualTo(zones("e"));
  }

  /** The file that took them away has reached another leader, and not yet this one. */
  @Test
  void a_file_from_before_does_not_name_them_again() {
    Catalog now = FIVE.keeping(after("abcde", 2, keeping("bcde", 3)).marks());

    assertThat(after("abc", 4, now).gone()).isEmpty();
  }

  @Test
  void a_later_one_does() {
    assertThat(after("abcde", 4, keeping("bcde", 3)).marks()).isEmpty();
  }

  @Test
  void a_rollback_of_a_rollback_takes_no_zone_away() {
    after("abcde", 3, FIVE);
    after("abcd", 2, FIVE);
    after("abcd", 5, keeping("e", 3));
    after("abcde", 3, keeping("e", 3));

    assertThat(after("abcd", 5, FIVE).gone()).isEmpty();
    after("abcde", 8, keeping("e", 5));
    assertThat(after("abcd", 9, FIVE).gone()).isEqualTo(zones("e"));
  }

  @Test
  void a_mark_goes_with_a_file_that_a_rollback_has_brought_back() {
    Catalog now = FIVE.keeping(after("a", 3, FIVE).marks());
    assertThat(now).isEqualTo(keeping("bcde", 3));

    assertThat(after("abcde", 2, now).marks()).isEmpty();
  }

  @Test
  void most_zones_are_most_of_those_that_are_not_kept_already() {
    Catalog many = served("abcdefghij");
    after("abcdefghij", 2, many);
    asked.add(many.specs());
    after("abcd", 2, many);

    assertThat(after("a", 2, many).gone()).isEmpty();
  }

  /** Clients go on writing to it, and another member may have seen it in a file. */
  @Test
  void one_that_this_member_does_not_replace_is_kept_from_the_next_leader() {
    Catalog six = served("abcdef");

    assertThat(after("abcdeF", 2, six).marks()).containsOnlyKeys(zones("f"));
  }

  @Test
  void so_is_one_that_goes_on_because_the_seed_of_the_other_one_is_late() throws IOException {
    Files.delete(seed);
    Catalog now = FIVE.keeping(after("abcdE", 2, FIVE).marks());

    Files.createFile(seed);

    assertThat(after("abcdE", 2, now).gone()).isEmpty();
  }

  @Test
  void and_one_that_the_file_lost_before_this_member_began() {
    after("abcd", 0, FIVE);

    assertThat(new AskedZones(() -> wish, Set::of).judge(FIVE).marks())
        .containsOnlyKeys(zones("e"));
  }

  /** As somebody would read it in the names of the zone's files. */
  @Test
  void the_whole_id_that_a_zone_has_is_not_another() {
    Catalog now =
        FIVE.with(
            FIVE.zones().values().stream().map(z -> z.with(z.spec().withId("other"))).toList());
    asked.add(now.specs());

    AskedZones.Verdict verdict = after("abcdE", 2, now);

    assertThat(verdict.gone()).isEmpty();
    assertThat(verdict.kept()).isEmpty();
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
