package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.e2e.LocalCluster.Signal;
import dev.zonekeeper.e2e.LocalCluster.What;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** One client takes too much, or has a broken key, and the others go on. */
final class TenantsTest {
  private static final List<String> ZONES =
      IntStream.range(0, 30).mapToObj(i -> "z" + i + ".example").toList();
  private static final int LARGE = 60_000;
  private static final int AT_ONCE = 3;

  @RegisterExtension
  static final ClusterExtension EXTENSION =
      ClusterExtension.patient(
          Stream.concat(
                  Stream.of("--primaries=2", "--secondaries=0", "--zone=" + LocalCluster.ZONE),
                  ZONES.stream().map(zone -> "--zone=" + zone))
              .toArray(String[]::new));

  private final AtomicInteger texts = new AtomicInteger();
  private LocalCluster cluster;

  @BeforeEach
  void a_cluster_that_is_whole() {
    cluster = EXTENSION.cluster();
  }

  /**
   * All of these changes together are more than an agent's heap, and those of each zone are few.
   */
  @Test
  @Tag("slow")
  void large_changes_in_many_zones_end_no_agent() {
    ClusterStatus before = cluster.status();
    UpdateKey key = UpdateKey.read(Path.of(before.keyFile()));

    atOnce(
        ZONES, zone -> IntStream.range(0, 30).forEach(_ -> putLarge(before, key, "large", zone)));

    assertThat(cluster.awaitWhole().members())
        .extracting(ClusterStatus.Member::agentPid)
        .isEqualTo(before.members().stream().map(ClusterStatus.Member::agentPid).toList());
  }

  /** Some dozens of such heads, never finished, would be more than an agent's heap. */
  @Test
  void a_request_over_http_with_a_large_head_is_not_read() throws IOException {
    String address = cluster.status().leading().orElseThrow().http();
    URLConnection probe = URI.create("http://" + address + "/livez").toURL().openConnection();
    probe.setRequestProperty("X", "x".repeat(20_000));

    // No answer at all: the connection ends while the request is written, or after that.
    assertThatThrownBy(((HttpURLConnection) probe)::getResponseCode)
        .isInstanceOf(IOException.class)
        .isNotInstanceOf(ConnectException.class);
  }

  @Test
  void transfers_that_nobody_reads_leave_places_for_another_key() {
    ClusterStatus status = cluster.awaitLeader();
    ClusterStatus.Member leader = status.member(status.leader());
    UpdateKey modest = UpdateKey.read(Path.of(status.keyFile()));
    UpdateKey greedy = UpdateKey.read(newKey("greedy", "--transfer"));
    fillBeyondAConnection(status, modest, ZONES.getFirst());
    List<Wire.Tcp> unread = new ArrayList<>();
    try {
      for (int i = 0; i < 400; i++) {
        unread.add(new Wire.Tcp(leader.dnsAddress()));
        unread.getLast().send(Updates.transfer(greedy, ZONES.getFirst()));
      }
      await("the greedy one is named")
          .atMost(LocalCluster.HEALING)
          .until(() ->
              Metrics.of(leader).sum("zonekeeper_held_back", "\"transfers\",who=\"key greedy.\"")
                  == 1);

      assertThat(
              Updates.sendOverTcp(leader.dnsAddress(), Updates.transfer(modest, LocalCluster.ZONE)))
          .isEqualTo("NOERROR");
    } finally {
      unread.forEach(Wire.Tcp::close);
    }
  }

  /** named keeps those names for the transfer, and passes them all to look up one before them. */
  @Test
  void a_transfer_that_nobody_reads_is_ended_when_its_zone_has_lost_many_names() {
    ClusterStatus status = cluster.awaitLeader();
    ClusterStatus.Member leader = status.member(status.leader());
    UpdateKey writer = UpdateKey.read(Path.of(status.keyFile()));
    UpdateKey slow = UpdateKey.read(newKey("slow", "--transfer"));
    // So deep that each counts 25 times: they are gone long before the connection's own time is.
    List<List<String>> names =
        IntStream.range(0, 450)
            .mapToObj(i -> "n" + i + "." + "x.".repeat(32) + LocalCluster.ZONE)
            .gather(Gatherers.windowFixed(225))
            .toList();
    Consumer<byte[]> write =
        update -> assertThat(Updates.sendOverTcp(leader.dnsAddress(), update)).isEqualTo("NOERROR");
    fillBeyondAConnection(status, writer, LocalCluster.ZONE);
    names.forEach(some -> write.accept(Updates.addMany(writer, some, 1)));

    try (var unread = new Wire.Tcp(leader.dnsAddress())) {
      unread.send(Updates.transfer(slow, LocalCluster.ZONE));
      assertThat(unread.receive(LocalCluster.HEALING)).isPresent();
      names.forEach(some -> write.accept(Updates.delete(writer, some.toArray(String[]::new))));

      await("it is ended")
          .atMost(LocalCluster.HEALING)
          .until(() ->
              Metrics.of(leader).sum("zonekeeper_held_back", "\"old_versions\",who=\"key slow.\"")
                  == 1);
    }
  }

  /** named passes them all for each change of an update that it takes back. */
  @ParameterizedTest
  @ValueSource(ints = {Type.AXFR, Type.A})
  void versions_that_a_transfer_or_a_referral_keeps_go_before_they_are_too_many(int asked) {
    ClusterStatus status = cluster.awaitLeader();
    var leader = status.member(status.leader()).dnsAddress();
    UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
    String zone = ZONES.get(asked == Type.A ? 1 : 2);
    Name name = Names.absolute("x." + zone);
    Record address = new ARecord(name, DClass.IN, 60, InetAddress.getLoopbackAddress());
    Update before = new Update(Names.absolute(zone));
    before.add(address);
    if (asked == Type.A) {
      before.add(new NSRecord(name, DClass.IN, 60, name));
    } else {
      fillBeyondAConnection(status, key, zone);
    }
    assertThat(Updates.sendOverTcp(leader, Updates.signed(before, key))).isEqualTo("NOERROR");
    Update inVain = new Update(Names.absolute(zone));
    for (int i = 0; i < 390; i++) {
      inVain.delete(address);
      inVain.add(address);
    }
    byte[] question =
        asked == Type.A
            ? Message.newQuery(Record.newRecord(name, Type.A, DClass.IN)).toWire()
            : Updates.transfer(key, zone);

    BooleanSupplier isLoaded =
        () -> cluster.logs().sinceMark(1000).contains(zone + ".: loaded anew");
    await("it is loaded anew")
        .atMost(LocalCluster.HEALING)
        .until(() -> {
          try (var unread = new Wire.Tcp(leader)) {
            unread.send(question);
            assertThat(unread.receive(LocalCluster.HEALING)).isPresent();
            for (int i = 0; i < 100 && !isLoaded.getAsBoolean(); i++) {
              inVain.getHeader().setID(i); // or it is taken for a retransmission
              Updates.sendOverTcp(leader, Updates.signed(inVain, key));
            }
          }
          return isLoaded.getAsBoolean();
        });

    Update after = new Update(Names.absolute(zone));
    after.present(name, Type.A);
    after.add(new TXTRecord(Names.absolute("after." + zone), DClass.IN, 60, "x"));
    assertThat(Updates.sendOverTcp(leader, Updates.signed(after, key))).isEqualTo("NOERROR");
  }

  @Test
  void members_start_without_a_key_that_is_missing_or_no_key_and_say_so() throws IOException {
    Path missing = newKey("missing", "--zone", LocalCluster.ZONE);
    Path garbled = newKey("garbled", "--zone", LocalCluster.ZONE);
    cluster.down();
    Files.delete(missing);
    Files.writeString(garbled, "secret: not in BIND's syntax");

    cluster.upAgain();

    ClusterStatus status = cluster.awaitWhole();
    putLarge(status, UpdateKey.read(Path.of(status.keyFile())), "goes-on", LocalCluster.ZONE);
    assertThat(cluster.logs().sinceMark(1000))
        .contains("key missing. is left out", "key garbled. is left out");
  }

  @Test
  void who_lacks_the_keys_that_another_has_is_not_ready_and_gives_it_the_lead() throws Exception {
    ClusterStatus before = cluster.awaitWhole();
    ClusterStatus.Member keyless = before.member(before.standbys().getFirst());
    Path keys = cluster.dir().resolve("keys");
    List<Path> files =
        ClusterFile.load(cluster.dir().resolve("cluster.json")).keys().stream()
            .map(ClusterFile.Key::file)
            .filter(Files::exists)
            .toList();
    cluster.kill(keyless.name(), What.BOTH, Signal.KILL);
    for (Path file : files) {
      Files.move(file, keys.resolve(file.getFileName() + ".away"));
    }
    try {
      cluster.start(keyless.name());
      cluster.awaitWhole();
      await()
          .atMost(LocalCluster.HEALING)
          .until(() -> Probe.of(keyless, "/readyz").text().contains("it has 0 of the clients'"));

      cluster.zonekeeper("switchover", "--to", keyless.name()); // it may not see that it was done

      cluster.awaitStatus(
          "the lead is back",
          now -> now.epoch() >= before.epoch() + 2 && before.leader().equals(now.leader()));
    } finally {
      for (Path file : files) {
        Files.move(keys.resolve(file.getFileName() + ".away"), file);
      }
    }
    await().atMost(LocalCluster.HEALING).until(() -> Probe.of(keyless, "/readyz").isOk());
  }

  @Test
  void members_tell_of_a_rule_that_needs_no_key() {
    newKey("by-address", "--zone", LocalCluster.ZONE);

    LocalCluster.edit(
        cluster.dir().resolve("cluster.json"),
        json ->
            json.withArrayProperty("keys")
                .valueStream()
                .filter(key -> key.get("name").asText().startsWith("by-address"))
                .forEach(key -> key.withObject("/grants/0").put("rule", "tcp-self . PTR")));

    await()
        .atMost(LocalCluster.HEALING)
        .until(() -> cluster.logs().sinceMark(1000).contains("key by-address. has a rule that"));
  }

  private static <T> void atOnce(List<T> all, Consumer<T> action) {
    all.stream()
        .gather(
            Gatherers.mapConcurrent(
                AT_ONCE,
                one -> {
                  action.accept(one);
                  return one;
                }))
        .forEach(_ -> {});
  }

  private Path newKey(String... arguments) {
    return Path.of(cluster.zonekeeper("key add", arguments).expect(0).out().strip());
  }

  /** With more than the kernel holds for a connection. */
  private void fillBeyondAConnection(ClusterStatus status, UpdateKey key, String zone) {
    atOnce(
        IntStream.range(0, 100).boxed().toList(), i -> putLarge(status, key, "large-" + i, zone));
  }

  private void putLarge(ClusterStatus status, UpdateKey key, String label, String zone) {
    // In one record it would take each named a tenth of a second.
    List<String> text = Collections.nCopies(8, "%0250d".formatted(texts.incrementAndGet()));
    Update update = new Update(Names.absolute(zone));
    for (int i = 0; i < LARGE / (250 * text.size()); i++) {
      update.replace(
          new TXTRecord(Names.absolute(label + "-" + i + "." + zone), DClass.IN, 60, text));
    }
    assertThat(
            Updates.sendOverTcp(
                status.member(status.leader()).dnsAddress(), Updates.signed(update, key)))
        .isEqualTo("NOERROR");
  }
}
