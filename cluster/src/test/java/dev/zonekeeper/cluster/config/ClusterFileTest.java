package dev.zonekeeper.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.dns.net.Addresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Name;

class ClusterFileTest {
  private static final String GOOD =
      """
      {"version":1,"name":"demo","minInSync":2,
       "members":[
        {"name":"primary-0","kind":"primary","dns":"127.0.0.1:5301","peer":"127.0.0.1:5302","http":"127.0.0.1:5303"},
        {"name":"primary-1","kind":"primary","dns":"127.0.0.1:5311","peer":"127.0.0.1:5312","http":"127.0.0.1:5313"},
        {"name":"secondary-0","kind":"secondary","dns":"[::1]:5321","peer":"127.0.0.1:5322","http":"127.0.0.1:5323"}],
       "zones":[{"name":"Example.com","seed":"seeds/example.com.zone","notify":["127.0.0.1:5555"]}],
       "keys":[{"name":"demo-update","file":"keys/demo-update.key",
                "grants":[{"zone":"example.com.","rule":"zonesub ANY"}],"transfer":true}]}
      """;

  @TempDir Path folder;
  private Path file;

  @BeforeEach
  void aFile() {
    file = folder.resolve("cluster.json");
  }

  @Test
  void pathsAreRelativeToTheFileAndNamesAreAbsoluteAndLowerCase() throws Exception {
    Files.writeString(file, GOOD);

    ClusterFile cluster = ClusterFile.load(file);

    ClusterFile.Zone zone = cluster.zones().getFirst();
    assertThat(zone.name()).isEqualTo(Name.fromConstantString("example.com."));
    assertThat(zone.name()).hasToString("example.com.");
    assertThat(zone.seed()).contains(folder.resolve("seeds/example.com.zone"));
    assertThat(cluster.keys().getFirst().file()).isEqualTo(folder.resolve("keys/demo-update.key"));
    assertThat(cluster.primaries()).extracting("name").containsExactly("primary-0", "primary-1");
    assertThat(cluster.secondaries()).extracting("name").containsExactly("secondary-0");
  }

  @Test
  void whatIsWrittenIsReadBackAlsoFromAFolderThatWasMoved() throws Exception {
    Files.writeString(file, GOOD);
    ClusterFile before = ClusterFile.load(file);
    before.write(file);
    assertThat(ClusterFile.load(file)).isEqualTo(before);

    Path elsewhere = Files.createDirectory(folder.resolve("elsewhere")).resolve("cluster.json");
    Files.move(file, elsewhere);

    assertThat(ClusterFile.load(elsewhere).zones().getFirst().seed())
        .contains(folder.resolve("elsewhere/seeds/example.com.zone"));
  }

  @Test
  void soIsAPathThatIsTheFolderItself() throws Exception {
    Files.writeString(file, GOOD.replace("seeds/example.com.zone", "."));
    ClusterFile before = ClusterFile.load(file);

    before.write(file);

    assertThat(ClusterFile.load(file)).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"primary, 2, 100", "secondary, 1, 1000"})
  void thereAreOnlySoManyMembers(String kind, int there, int most) throws Exception {
    String member =
        """
        {"name":"m%d","kind":"KIND","dns":"127.0.1.1:%<d","peer":"127.0.1.2:%<d","http":"127.0.1.3:%<d"},
        """
            .replace("KIND", kind);
    Files.writeString(file, withMore(GOOD, "members", most - there, member));
    assertThat(ClusterFile.load(file).members()).hasSizeGreaterThan(most);

    Files.writeString(file, withMore(GOOD, "members", most - there + 1, member));

    assertThatThrownBy(() -> ClusterFile.load(file))
        .isInstanceOf(ConfigException.class)
        .hasMessageEndingWith(
            "members: expected at most %d of kind %s, found %d", most, kind, most + 1);
  }

  @Test
  void theMoreZonesThereAreTheFewerKeysMayTransferThemAll() throws Exception {
    String zones = withMore(GOOD, "zones", 1_999, "{\"name\":\"z%d.test\"},");
    String key = "{\"name\":\"k%d\",\"file\":\"k.key\",\"transfer\":true},";
    Files.writeString(file, withMore(zones, "keys", 500, key));
    assertThat(ClusterFile.load(file).keys()).hasSize(501);

    Files.writeString(file, withMore(zones, "keys", 501, key));

    assertThatThrownBy(() -> ClusterFile.load(file))
        .isInstanceOf(ConfigException.class)
        .hasMessageEndingWith(
            "keys: expected at most 500 that may transfer all 2000 zones, found 501");
  }

  /** With so many entries at the beginning of a list, numbered from 1. */
  private static String withMore(String json, String list, int count, String entry) {
    StringBuilder more = new StringBuilder("\"" + list + "\":[");
    String begin = more.toString();
    for (int i = 1; i <= count; i++) {
      more.append(entry.formatted(i));
    }
    return json.replace(begin, more);
  }

  @Test
  void aMemberMayHaveMoreAddressesThanOne() throws Exception {
    Files.writeString(
        file, GOOD.replace("\"127.0.0.1:5303\"", "\"127.0.0.1:5303\",\"alsoAt\":[\"::1\"]"));
    ClusterFile.load(file).write(file);

    ClusterFile.Member member = ClusterFile.load(file).members().getFirst();

    assertThat(member.everywhere(ClusterFile.Member::dns))
        .extracting(Addresses::format)
        .containsExactly("127.0.0.1:5301", "[::1]:5301");
    assertThat(Files.readString(file)).containsOnlyOnce("alsoAt").contains("\"::1\"");
  }

  @Test
  void queriesAreLoggedOnlyWhereThatIsAskedFor() throws Exception {
    Files.writeString(file, GOOD);
    assertThat(ClusterFile.load(file).queryLog()).isEmpty();

    Files.writeString(
        file,
        GOOD.replace(
            "{\"version\":1", "{\"queryLog\":{\"versions\":5,\"sizeMiB\":20},\"version\":1"));
    ClusterFile wanted = ClusterFile.load(file).withKeys(List.of()).withZones(List.of());
    wanted.write(file);

    assertThat(wanted.queryLog()).contains(new QueryLog(5, 20));
    assertThat(ClusterFile.load(file)).isEqualTo(wanted);
  }

  @Test
  void optionsForAnswersAreKept() throws Exception {
    Files.writeString(
        file,
        GOOD.replace(
            "{\"version\":1",
            "{\"options\":{\"version\":\"\\\"a; b\\\"\",\"rate-limit\":\"{ responses-per-second 15; }\"},\"version\":1"));
    ClusterFile wanted = ClusterFile.load(file).withKeys(List.of()).withZones(List.of());
    wanted.write(file);

    assertThat(wanted.options().values())
        .containsEntry("version", "\"a; b\"")
        .containsEntry("rate-limit", "{ responses-per-second 15; }");
    assertThat(ClusterFile.load(file)).isEqualTo(wanted);
  }

  @Test
  void aPathOutsideTheFolderStaysAbsolute() throws Exception {
    Files.writeString(file, GOOD.replace("seeds/example.com.zone", "/srv/zones/example.com"));
    ClusterFile.load(file).write(file);
    assertThat(Files.readString(file)).contains("\"/srv/zones/example.com\"");
  }

  @ParameterizedTest(name = "{0} -> {1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "version":1               | "version":2              | version: expected 1, found 2: another version of Zonekeeper wrote it
          "version":1,              |                          | version: is missing
          "minInSync":2             | "minInSync":3            | minInSync: expected 1 to 2, the number of primaries, found 3
          "minInSync":2             | "minInSync":"2"          | minInSync: expected a whole number from 1 to 2147483647, found "2"
          "minInSync":2             | "minInSync":2,"colour":1 | colour: no such field; there are keys, members, minInSync, name, options, queryLog, version, zones
          127.0.0.1:5301            | 127.0.0.1:65536          | members[0].dns: expected an IP address and a port such as 127.0.0.1:5301 or [::1]:5301, found "127.0.0.1:65536"
          127.0.0.1:5301            | localhost:5301           | members[0].dns: expected an IP address and a port such as 127.0.0.1:5301 or [::1]:5301, found "localhost:5301"
          [::1]:5321                | ::1:5321                 | members[2].dns: expected an IP address and a port such as 127.0.0.1:5301 or [::1]:5301, found "::1:5321"
          127.0.0.1:5312            | 127.0.0.1:5302           | peer address 127.0.0.1:5302 is there twice
          "127.0.0.1:5303"          | "127.0.0.1:5321","alsoAt":["::1","::1"] | dns address [::1]:5301 is there twice
          "127.0.0.1:5303"          | "127.0.0.1:5303","alsoAt":["localhost"] | members[0].alsoAt[0]: Invalid IP address literal: localhost
          "name":"primary-1"        | "name":"primary-0"       | member primary-0 is there twice
          "name":"primary-1"        | "name":"Primary/1"       | members[1]: expected a name of lower-case letters, digits and hyphens, found "Primary/1"
          "kind":"secondary"        | "kind":"slave"           | members[2].kind: expected primary or secondary, found "slave"
          "name":"Example.com"      | "name":"example..com"    | zones[0].name: expected a domain name, found "example..com"
          "zone":"example.com."     | "zone":"example.org"     | keys: demo-update is granted zone example.org, which is not among the zones
          zonesub ANY               | zonesub ANY; }; evil {   | keys[0].grants[0]: rule: expected an update-policy rule
          "transfer":true           | "transfer":"yes"         | keys[0].transfer: expected true or false, found "yes"
          "notify":["127.0.0.1:5555"] | "notify":"127.0.0.1:5555" | zones[0].notify: expected a list, found "127.0.0.1:5555"
          "minInSync":2             | "minInSync":2,"queryLog":{"versions":5} | queryLog.sizeMiB: is missing
          "minInSync":2             | "minInSync":2,"queryLog":{"versions":0,"sizeMiB":20} | queryLog.versions: expected a whole number from 1 to 1000, found 0
          "version":1               | "version":1,"version":1  | line 1: Duplicate field 'version'
          """)
  void anErrorNamesTheFileTheFieldWhatWasExpectedAndWhatWasFound(
      String part, String replacement, String error) throws IOException {
    Files.writeString(file, GOOD.replace(part, replacement == null ? "" : replacement));
    assertThatThrownBy(() -> ClusterFile.load(file))
        .isInstanceOf(ConfigException.class)
        .message()
        .startsWith(file + ": " + error)
        .hasLineCount(1);
  }

  @Test
  void aMissingFileIsSaidInWords() {
    assertThatThrownBy(() -> ClusterFile.load(file)).hasMessage(file + ": no such file");
  }

  @Test
  void anEditThatFailsChangesNothing() throws Exception {
    Files.writeString(file, GOOD);

    assertThatThrownBy(() ->
            ClusterFile.edit(
                file,
                now -> {
                  throw new ConfigException("no");
                }))
        .hasMessage("no");

    assertThat(Files.readString(file)).isEqualTo(GOOD);
    assertThat(folder).isDirectoryNotContaining("glob:**.tmp");
  }

  @Test
  void editsAtTheSameTimeAllTakeEffect() throws Exception {
    Files.writeString(file, GOOD);
    List<Future<ClusterFile>> edits = new ArrayList<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 20; i++) {
        Name zone = Name.fromString("z" + i + ".example.");
        edits.add(
            threads.submit(() ->
                ClusterFile.edit(
                    file,
                    now -> {
                      List<ClusterFile.Zone> zones = new ArrayList<>(now.zones());
                      zones.add(new ClusterFile.Zone(zone, Optional.empty(), List.of()));
                      return now.withZones(zones);
                    })));
      }
    }
    for (var edit : edits) {
      edit.get();
    }
    assertThat(ClusterFile.load(file).zones()).hasSize(21);
  }
}
