package dev.zonekeeper.agent.batch;

import static dev.zonekeeper.agent.batch.RandomUpdates.ALL;
import static dev.zonekeeper.agent.batch.RandomUpdates.KEYS;
import static dev.zonekeeper.agent.batch.Updates.UNSEEN;
import static dev.zonekeeper.agent.batch.Updates.WAITS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.gateway.FakeCommits;
import dev.zonekeeper.agent.named.NameServer;
import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.agent.named.NamedSettings;
import dev.zonekeeper.agent.named.Serving;
import dev.zonekeeper.agent.named.Standstills;
import dev.zonekeeper.agent.named.ZoneRole;
import dev.zonekeeper.cluster.catalog.Grant;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.KeyRing;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.LoopbackUdp;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferIn;

/**
 * Two real {@code named} with the same zone: one gets updates at once, through {@link Batches}, the
 * other gets them one by one, in the order in which the first has judged them.
 */
final class Comparison implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final KeyRing RING = KeyRing.of(KEYS.keySet());

  private final NamedFixture fixture;
  private final List<Runnable> ends = new ArrayList<>();
  private final NameServer batched;
  private final NameServer bare;
  private final Gate gate;
  private final Exchanger oneByOne;
  private final Map<String, Integer> seen = new TreeMap<>();

  /** What the first has judged as one, in its order. */
  private final List<List<ClientUpdate>> judged = new CopyOnWriteArrayList<>();

  Comparison(Path folder) throws Exception {
    fixture = new NamedFixture(folder);
    batched = server("batched");
    bare = server("bare");
    gate = new Gate(wayTo(batched));
    oneByOne = wayTo(bare);
  }

  private NameServer server(String name) throws Exception {
    NamedSettings settings = fixture.settings(name);
    NameServer server = fixture.server(settings);
    fixture.seed(settings, NamedFixture.ZONE, 1);
    List<Grant> grants = new ArrayList<>();
    KEYS.forEach((key, rule) -> rule.ifPresent(r -> grants.add(new Grant(key.name(), r))));
    ZoneSpec zone = new ZoneSpec(NamedFixture.ZONE, grants, List.of(ALL.name()));
    server.apply(
        ZoneRole.PRIMARY, new Serving(fixture.members, List.of(zone), List.copyOf(KEYS.keySet())));
    server.start();
    assertThat(server.zonesReady(ZoneRole.PRIMARY, List.of(NamedFixture.ZONE), NamedFixture.LIMIT))
        .isEmpty();
    return server;
  }

  private Exchanger wayTo(NameServer server) {
    DnsPool pool = new DnsPool(server.address(), DnsPool.Limits.NAMED, Optional.empty());
    LoopbackUdp way = new LoopbackUdp(server.address(), 4, pool);
    ends.add(way::close);
    ends.add(pool::close);
    return way;
  }

  /**
   * Sends updates both ways, and fails unless the answers are the same, and the zones after them.
   *
   * @param messages their IDs are their places. The first waits until all others are there
   */
  void of(List<byte[]> messages) throws Exception {
    judged.clear();
    List<byte[]> answers = atOnce(messages);

    List<Integer> inOrder = new ArrayList<>();
    judged.forEach(batch -> batch.forEach(update -> inOrder.add(id(update.message()))));
    IntStream.range(0, messages.size()).filter(id -> !inOrder.contains(id)).forEach(inOrder::add);
    for (int id : inOrder) {
      byte[] expected = oneByOne.exchange(messages.get(id), TIMEOUT);
      count(Rcode.string(new Message(expected).getRcode()));
      assertThat(Told.to(messages.get(id), answers.get(id)))
          .as(() -> "%s%nwith %s".formatted(Told.of(messages.get(id)), togetherWith(id)))
          .isEqualTo(Told.to(messages.get(id), expected));
    }
    judged.stream()
        .filter(batch -> batch.size() > 1)
        .forEach(batch -> count("together " + Integer.highestOneBit(batch.size())));
    assertThat(zone(batched))
        .as(() -> "after %s".formatted(judged.stream().map(Comparison::text).toList()))
        .isEqualTo(zone(bare));
  }

  /** How often which answer came, and how many updates were one. */
  Map<String, Integer> seen() {
    return seen;
  }

  private List<byte[]> atOnce(List<byte[]> messages) throws Exception {
    Batches batches =
        new Batches(
            gate,
            gate,
            Soa.NONE,
            new FakeCommits(),
            new Rewrites(_ -> 0, _ -> 0, _ -> {}, System::nanoTime),
            new Standstills(),
            (key, zone) -> true,
            () -> RING,
            Clock.systemUTC(),
            judged::add,
            zone -> {});
    gate.hold(messages.getFirst());
    List<FutureTask<byte[]>> asked = new ArrayList<>();
    for (byte[] message : messages) {
      FutureTask<byte[]> task =
          new FutureTask<>(() -> batches.commit(new Request(message), TIMEOUT, UNSEEN));
      Thread client = Thread.ofVirtual().start(task);
      asked.add(task);
      while (!WAITS.contains(client.getState()) && !task.isDone()) {
        Thread.onSpinWait();
      }
    }
    gate.open();
    List<byte[]> answers = new ArrayList<>();
    for (FutureTask<byte[]> each : asked) {
      answers.add(each.get());
    }
    return answers;
  }

  private static int id(byte[] message) {
    return ByteBuffer.wrap(message).getShort();
  }

  private void count(String what) {
    seen.merge(what, 1, Integer::sum);
  }

  private static List<String> zone(NameServer server) throws Exception {
    ZoneTransferIn transfer =
        ZoneTransferIn.newAXFR(NamedFixture.ZONE, server.address(), ALL.tsig());
    transfer.run();
    return transfer.getAXFR().stream()
        .filter(record -> record.getType() != Type.SOA)
        .map(Record::toString)
        .sorted()
        .toList();
  }

  private String togetherWith(int id) {
    return judged.stream()
        .filter(batch -> batch.stream().anyMatch(update -> id(update.message()) == id))
        .findFirst()
        .map(Comparison::text)
        .orElse("nobody");
  }

  private static String text(List<ClientUpdate> batch) {
    return batch.stream().map(update -> Told.of(update.message())).toList().toString();
  }

  @Override
  public void close() {
    ends.forEach(Runnable::run);
    fixture.close();
  }
}
