package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the leaders of deploy/elect/bind/bind.yaml do to their volume, with terms given by hand. */
final class ColdStandbyTest {
  private static final String ADDRESS = "192.0.2.1";
  private static final String WITHOUT_PRIVILEGE =
      """
      [ $EUID != 0 ] || exec setpriv --bounding-set=-dac_override --inh-caps=-all bash "$0"
      exec bash "$0"
      """;

  @TempDir private Path folder;
  private final int trialPort = FreePorts.block(1);
  private Path volume;
  private Path key;
  private ObjectNode files;

  @BeforeEach
  void aVolume() throws IOException {
    volume = Files.createDirectory(folder.resolve("volume"));
    key = folder.resolve("update.key");
    TsigKey.generate("update", new SecureRandom()).write(key);
    String manifest = Files.readString(Repository.root().resolve("deploy/elect/bind/bind.yaml"));
    for (String one : manifest.split("\n---\n", -1)) {
      if (one.contains("kind: ConfigMap")) {
        files = new YAMLMapper().readTree(one).withObjectProperty("data");
      }
    }
  }

  @Test
  void a_named_that_wakes_up_late_harms_nothing_of_the_next_one() throws IOException {
    try (Leader frozen = new Leader(1).serving()) {
      frozen.add("first.example.com A " + ADDRESS).expect(0);
      try (Leader next = new Leader(2).serving()) {
        next.add("second.example.com A " + ADDRESS).expect(0);
        frozen.add("late.example.com A " + ADDRESS).expect(0);
        next.add("third.example.com A " + ADDRESS).expect(0);
      }
    }

    try (Leader last = new Leader(3).serving()) {
      for (String name : List.of("first", "second", "third")) {
        assertThat(Answers.at(last.address, name + ".example.com", "A")).containsExactly(ADDRESS);
      }
    }
    assertThat(volume.toFile().list()).containsExactlyInAnyOrder("term-2", "term-3");
  }

  @ParameterizedTest
  @ValueSource(ints = {9, 10})
  void a_term_that_is_not_the_latest_is_refused(int term) throws IOException {
    new Leader(10).serving().close();

    try (Leader late = new Leader(term)) {
      late.awaitLine("patch lease cold --type=merge -p '{\"spec\": {\"leaseTransitions\": 10}}'");
    }
  }

  /** After a Lease was made anew. Finished later, it would pass for the newest. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void so_is_one_that_is_not_after_a_copy_that_was_begun(int term) throws IOException {
    new Leader(1).serving().close();
    Path begun = Files.createFile(Files.createDirectory(volume.resolve("new-3.7")).resolve("part"));

    try (Leader early = new Leader(term)) {
      early.awaitLine("{\"leaseTransitions\": 3}}'");
    }

    assertThat(begun).exists();
    assertThat(volume.toFile().list()).containsExactlyInAnyOrder("term-1", "new-3.7");
  }

  @Test
  void who_stood_still_before_its_copy_was_done_finishes_no_other_of_that_number()
      throws IOException {
    try (Leader first = new Leader(1).serving()) {
      first.add("first.example.com A " + ADDRESS).expect(0);
    }
    Path thawed = folder.resolve("thawed");
    try (Leader frozen = standingStill(2, "mv -T \"$new\" \"term", thawed)) {
      standingStill(3, "check #", folder.resolve("never")).close();
      try (Leader ofANewLease = new Leader(2)) {
        ofANewLease.awaitLine("{\"leaseTransitions\": 3}}'");
      }
      Files.createFile(thawed);
      frozen.awaitLine("has ended");
    }

    try (Leader next = new Leader(4).serving()) {
      assertThat(Answers.at(next.address, "first.example.com", "A")).containsExactly(ADDRESS);
    }
  }

  /** The program cp of this test does after its run what that named would do. */
  @Test
  void a_copy_does_not_count_if_the_last_named_has_written_meanwhile() throws IOException {
    try (Leader frozen = new Leader(1).serving()) {
      frozen.add("first.example.com A " + ADDRESS).expect(0);
      Path cp = Files.createDirectory(folder.resolve("bin")).resolve("cp");
      Files.writeString(
          cp,
          """
          #!/bin/sh -e
          /bin/cp "$@"
          cd %s
          [ -e example.com.jnl ] || exit 0
          named-compilezone -q -j -o example.com example.com example.com
          rm example.com.jnl
          """
              .formatted(volume.resolve("term-1")));
      assertThat(cp.toFile().setExecutable(true)).isTrue();
      files.put("start", "PATH=" + cp.getParent() + ":$PATH\n" + files.get("start").asText());

      try (Leader torn = new Leader(2)) {
        torn.awaitLine("while it was copied; another replica will try");
      }

      try (Leader next = new Leader(3).serving()) {
        assertThat(Answers.at(next.address, "first.example.com", "A")).containsExactly(ADDRESS);
      }
    }
  }

  /** Before the line of its script that begins so, until that file exists. */
  private Leader standingStill(int term, String line, Path thawed) throws IOException {
    String start = files.get("start").asText();
    String pause =
        "trap 'echo has ended' EXIT; echo stands still; until [ -e %s ]; do sleep 0.05; done\n"
            .formatted(thawed);
    files.put("start", start.replace(line, pause + line));
    Leader leader = new Leader(term);
    files.put("start", start);
    leader.awaitLine("stands still");
    return leader;
  }

  @Test
  void so_is_an_update_after_which_the_zone_could_not_be_loaded() throws IOException {
    try (Leader leader = new Leader(1).serving()) {
      assertThat(
              leader.add("example.com SOA ns.example.com. a.example.com. 2147483648 1 1 1 1").err())
          .contains("REFUSED");
    }
  }

  @Test
  void a_ttl_with_which_it_could_not_be_loaded_is_lowered() throws IOException {
    try (Leader leader = new Leader(1).serving()) {
      String port = "" + leader.address.getPort();
      String client =
          """
          import sys, dns.query, dns.tsig, dns.update
          secret = open(sys.argv[1]).read().split('"')[-2]
          update = dns.update.Update("example.com", keyring=dns.tsig.Key("update", secret))
          update.add("long", 2**31 + 5, "A", "192.0.2.1")
          sys.exit(dns.query.tcp(update, "127.0.0.1", port=int(sys.argv[2])).rcode())
          """;

      Program.of("/usr/bin/python3", "-c", client, key.toString(), port).run().expect(0);

      assertThat(Program.of("dig", "@127.0.0.1", "-p", port, "long.example.com").run().out())
          .contains("2147483647");
    }
  }

  @Test
  void half_a_copy_counts_for_nothing() throws IOException {
    Files.createFile(Files.createDirectory(volume.resolve("new-1")).resolve("example.com"));

    new Leader(2).serving().close();

    assertThat(volume.toFile().list()).containsExactly("term-2");
  }

  @Test
  void nor_are_files_carried_along_that_named_had_half_written() throws IOException {
    new Leader(1).serving().close();
    Files.createFile(volume.resolve("term-1/tmp-EIqjlGxb7b"));
    Files.createFile(volume.resolve("term-1/example.com.jnw"));
    Files.createFile(volume.resolve("term-1/example.com.jbk"));

    new Leader(2).serving().close();

    assertThat(volume.resolve("term-2")).isDirectoryNotContaining("glob:**/{tmp-*,*.jnw,*.jbk}");
  }

  @Test
  void what_else_is_on_the_volume_stays_and_counts_for_nothing() throws IOException {
    try (Leader first = new Leader(1).serving()) {
      first.add("first.example.com A " + ADDRESS).expect(0);
    }
    Files.createDirectory(volume.resolve("term-1.bak"));

    try (Leader next = new Leader(2).serving()) {
      assertThat(Answers.at(next.address, "first.example.com", "A")).containsExactly(ADDRESS);
    }
    assertThat(volume.resolve("term-1.bak")).exists();
  }

  @Test
  void a_second_zone_comes_with_the_next_term_and_keeps_its_updates() throws IOException {
    new Leader(1).serving().close();
    configure(
        "zone tmp-ab.example { type primary; file \"tmp-ab.example\"; allow-update { key update; }; };");
    files.set("tmp-ab.example", files.get("example.com"));
    trial().expect(0);

    try (Leader next = new Leader(2).serving()) {
      next.add("tmp-ab.example", "a.tmp-ab.example A " + ADDRESS).expect(0);
    }

    try (Leader last = new Leader(3).serving()) {
      assertThat(Answers.at(last.address, "a.tmp-ab.example", "A")).containsExactly(ADDRESS);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a mistake",
        "zone example.org { type primary; file \"example.org\"; };",
        "logging { channel it { file \"/no/where\"; }; };"
      })
  void no_pod_begins_with_what_named_would_not_start_with(String lines) throws IOException {
    configure(lines);

    trial().expect(1);
  }

  @Test
  void the_trial_does_not_listen_where_the_service_sends_updates() throws IOException {
    String alsoByTls = "listen-on tls ephemeral { any; }; recursion no;";
    files.put("named.conf", files.get("named.conf").asText().replace("recursion no;", alsoByTls));

    assertThat(trial().expect(0).out()).contains(" running").doesNotContain("listening on IP");
  }

  @Test
  void no_pod_begins_with_a_journal_that_the_other_pods_do_not_know() throws IOException {
    files.put(
        "named.conf",
        files
            .get("named.conf")
            .asText()
            .replace("type primary;", "type primary; journal \"other\";"));

    assertThat(trial().expect(1).out()).contains("journal");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wanted", "kept"})
  void nor_with_a_file_that_only_the_trial_can_read(String mount) throws IOException {
    files.put("more.conf", "");
    configure("include \"/mnt/" + mount + "/more.conf\";");

    assertThat(trial().expect(1).err()).contains("only this trial");
  }

  /** The next leader would delete it. */
  @ParameterizedTest
  @ValueSource(strings = {"home.jnw", "tmp-playground"})
  void nor_with_a_zone_whose_file_would_pass_for_a_half_written_one(String zone)
      throws IOException {
    configure("zone %1$s { type primary; file \"%1$s\"; };".formatted(zone));
    files.set(zone, files.get("example.com"));

    assertThat(trial().expect(1).out()).contains("file " + zone);
  }

  /** With another serial in it, the next leader would skip updates of the journal. */
  @ParameterizedTest
  @ValueSource(strings = {"$INCLUDE", "$include"})
  void nor_with_a_zone_file_that_includes_another(String directive) throws IOException {
    files.set("head", files.get("example.com"));
    files.put("example.com", directive + " /etc/cold/head\n");

    assertThat(trial().expect(1).err()).contains("a zone begins with one file");
  }

  /** named takes such names from there, and not from the file that it writes later. */
  @Test
  void nor_with_generated_names_that_are_no_host_names() throws IOException {
    String zone = files.get("example.com").asText();
    files.put("example.com", zone + "$GENERATE 1-3 dhcp_$ A 192.0.2.$\n");

    assertThat(trial().expect(1).out()).contains("dhcp_1.example.com", "check-names");
  }

  @Test
  void nor_with_a_zone_that_named_would_sign() throws IOException {
    String conf = files.get("named.conf").asText();
    files.put("named.conf", conf.replace("max-zone-ttl 2147483647;", "dnssec-policy default;"));

    assertThat(trial().expect(1).err()).contains("signs no zones");
  }

  @Test
  void nor_with_a_zone_whose_file_is_not_that_of_the_term() throws IOException {
    Path file = Files.writeString(volume.resolve("example.org"), files.get("example.com").asText());
    configure("zone example.org { type primary; file \"" + file + "\"; };");

    assertThat(trial().expect(1).out()).contains("file " + file);
  }

  @Test
  void nor_with_a_type_of_zone_for_which_named_would_throw_its_files_away() throws IOException {
    String secondary = "type secondary; file \"example.com\"; primaries { 127.0.0.1 port 9; }; };";
    String conf = files.get("named.conf").asText().replace("masterfile-style full;", "");
    files.put("named.conf", conf.replaceAll("(?s)type primary.*", secondary));

    assertThat(trial().expect(1).out()).contains("renaming file");
  }

  /** named does not notice when the disk is full within one. */
  @Test
  void a_zone_is_written_without_directives() throws IOException {
    try (Leader leader = new Leader(1).serving()) {
      leader.add("first.example.com A " + ADDRESS).expect(0);
      leader.start.process().destroy();
      leader.awaitLine(" exiting");
    }

    assertThat(volume.resolve("term-1/example.com"))
        .content()
        .contains("first")
        .doesNotContain("$");
  }

  @Test
  void a_named_whose_journal_may_be_ahead_of_it_is_ended() throws IOException {
    try (Leader leader = new Leader(1).serving()) {
      ProcessHandle named = leader.start.process();
      leader.add("text.example.com TXT \"1 2 example.com.jnl: fsync: I/O error\"").expect(0);
      leader.add("first.example.com A " + ADDRESS).expect(0);

      try (Daemon _ = Daemon.failingSyncs(folder, named.pid())) {
        await()
            .atMost(LocalCluster.HEALING)
            .until(() -> leader.add("n" + System.nanoTime() + ".example.com TXT t").exit() != 0);
      }
      await().atMost(LocalCluster.HEALING).until(() -> !named.isAlive());
    }

    try (Leader next = new Leader(2).serving()) {
      next.add("second.example.com A " + ADDRESS).expect(0);
      assertThat(Answers.at(next.address, "first.example.com", "A")).containsExactly(ADDRESS);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void so_is_one_whose_volume_has_become_read_only(boolean hasAJournal) throws IOException {
    try (Leader leader = new Leader(1).serving()) {
      if (hasAJournal) {
        leader.add("first.example.com A " + ADDRESS).expect(0);
      }
      Path written = volume.resolve(hasAJournal ? "term-1/example.com.jnl" : "term-1");
      assertThat(written.toFile().setReadOnly()).isTrue();

      assertThat(leader.add("second.example.com A " + ADDRESS).exit()).isNotZero();

      await().atMost(LocalCluster.HEALING).until(() -> !leader.start.process().isAlive());
      assertThat(written.toFile().setWritable(true)).isTrue();
    }
  }

  /** As in a rollout that raises the limit. Only named itself applies that one. */
  @Test
  void so_is_one_that_cannot_load_a_zone() throws IOException {
    String conf = files.get("named.conf").asText();
    try (Leader leader = new Leader(1).serving()) {
      leader.add("two.example.com A 192.0.2.1").expect(0);
      leader.add("two.example.com A 192.0.2.2").expect(0);
    }

    files.put("named.conf", conf.replace("recursion no;", "recursion no; max-records-per-type 1;"));
    try (Leader strict = new Leader(2)) {
      strict.awaitLine("not loaded due to errors.");
      await().atMost(LocalCluster.HEALING).until(() -> !strict.start.process().isAlive());
    }

    files.put("named.conf", conf);
    try (Leader next = new Leader(3).serving()) {
      assertThat(Answers.at(next.address, "two.example.com", "A")).hasSize(2);
    }
  }

  @Test
  void what_cannot_be_deleted_of_an_old_term_is_put_aside() throws IOException {
    Path backup = Files.createDirectories(volume.resolve("term-1/backup"));
    Files.createFile(backup.resolve("example.com"));
    assertThat(backup.toFile().setReadOnly()).isTrue();
    assertThat(Files.createDirectory(volume.resolve("term-0")).toFile().setReadOnly()).isTrue();
    Files.createDirectory(volume.resolve("term-2"));

    new Leader(3).serving().close();

    assertThat(volume.toFile().list())
        .containsExactlyInAnyOrder("term-2", "term-3", "left-3", "left-3-term-0");
  }

  @Test
  void nor_with_a_limit_that_a_record_in_the_journal_is_beyond() throws IOException {
    try (Leader leader = new Leader(1).serving()) {
      leader.add("day.example.com 86400 A " + ADDRESS).expect(0);
      trial().expect(0);

      files.put("named.conf", files.get("named.conf").asText().replace("2147483647", "3600"));

      assertThat(trial().expect(1).out()).contains("max-zone-ttl");
    }
  }

  private void configure(String more) {
    files.put("named.conf", files.get("named.conf").asText() + more);
  }

  private Program.Outcome trial() throws IOException {
    Path pod = Files.createTempDirectory(folder, "pod");
    Files.createDirectory(pod.resolve("trial"));
    Path kept = Files.createDirectory(pod.resolve("kept"));
    Path etc = Files.createSymbolicLink(pod.resolve("etc"), kept);
    mount(pod.resolve("wanted"), etc, FreePorts.block(1));
    return Program.of("bash", pod.resolve("wanted/try").toString()).run();
  }

  /** Writes the files of the ConfigMap, with the folders and the port of this test. */
  private void mount(Path at, Path etc, int port) throws IOException {
    Files.createDirectory(at);
    for (Map.Entry<String, JsonNode> file : files.properties()) {
      Files.writeString(
          at.resolve(file.getKey()),
          file.getValue()
              .asText()
              .replace("10053", "" + port)
              .replace("10054", "" + trialPort)
              .replace("/mnt", at.getParent().toString())
              .replace("/etc/cold/update.key", key.toString())
              .replace("/etc/cold", etc.toString())
              .replace("/var/lib/named", volume.toString()));
    }
  }

  private final class Leader implements AutoCloseable {
    private final InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.block(1));
    private final Daemon start;

    Leader(int term) throws IOException {
      Path etc = Files.createTempDirectory(folder, "term").resolve("etc");
      mount(etc, etc, address.getPort());
      start =
          Daemon.start(
              etc,
              Map.of("ZONEKEEPER_TERM", "" + term),
              List.of("bash", "-c", WITHOUT_PRIVILEGE, etc.resolve("start").toString()));
    }

    Leader serving() {
      awaitLine(" running");
      return this;
    }

    void awaitLine(String end) {
      await()
          .atMost(LocalCluster.HEALING)
          .untilAsserted(() -> assertThat(start.log()).anyMatch(line -> line.endsWith(end)));
    }

    Program.Outcome add(String record) {
      return add("example.com", record);
    }

    Program.Outcome add(String zone, String record) {
      String script =
          "server 127.0.0.1 %d\nzone %s\nttl 60\nupdate add %s\nsend\n"
              .formatted(address.getPort(), zone, record);
      return Program.of("nsupdate", "-k", key.toString()).reading(script).run();
    }

    @Override
    public void close() {
      start.close();
    }
  }
}
