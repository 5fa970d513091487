package dev.zonekeeper.agent.follow;

import static dev.zonekeeper.agent.follow.FakeZones.soaOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.changes.ChangeLog;
import dev.zonekeeper.agent.elect.LeaderView;
import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.agent.named.Standstills;
import dev.zonekeeper.core.Standing.MayConfirm;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.Sender;
import dev.zonekeeper.dns.TransferAnswer;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.DnsServer;
import dev.zonekeeper.dns.net.Exchange;
import dev.zonekeeper.dns.net.Handler;
import dev.zonekeeper.dns.net.ServerLimits;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * The test is the local named, BIND 9.20: it keeps the connection of a transfer open when it has
 * taken it over.
 */
class UpstreamTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");
  private static final TsigKey CLUSTER =
      new TsigKey(Name.fromConstantString("k."), "hmac-sha256", new byte[32]);
  private static final TSIG KEY = CLUSTER.tsig();
  private static final long OLD = 1;
  private static final long NEW = 9;

  @TempDir private Path folder;
  private final FakeZones named = new FakeZones();
  private final List<AutoCloseable> opened = new ArrayList<>();
  private Resync resync;
  private DnsPool pool;
  private Upstream upstream;
  private Socket connection;
  private volatile boolean isInSync;

  /** What the leader answers to a transfer query. */
  private List<Record> transfer = List.of();

  /** Transfers ask nothing of it but whether the member is in sync. */
  private final class OwnState implements LeaderView {
    @Override
    public boolean isInSync() {
      return isInSync;
    }

    @Override
    public Optional<Leader> leader() {
      return Optional.empty();
    }

    @Override
    public long knownEpoch() {
      return 0;
    }

    @Override
    public MayConfirm mayConfirm(String leader, long epoch) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void learn(long epoch, Duration atMost) {}
  }

  @BeforeEach
  void open() throws IOException {
    MemberHome home = MemberHome.open("primary-0", folder, new SecureRandom());
    opened.add(home);
    named.hasData = true;
    named.serial = OptionalLong.of(OLD);
    resync = new Resync(home.markers(), named, () -> {}, zone -> {});
    DnsServer leader = server(this::leads);
    pool = new DnsPool(leader.address(), DnsPool.Limits.PEER, Optional.empty());
    opened.add(pool);
    followWith(Optional.empty());
  }

  private void beAStandby() throws IOException {
    ChangeLog log = ChangeLog.open(folder.resolve("changes"), folder.resolve("journals"));
    opened.add(log);
    followWith(Optional.of(log));
  }

  private void followWith(Optional<ChangeLog> log) throws IOException {
    Follower follower =
        new Follower(
            new OwnState(),
            named,
            resync,
            () -> new Sender("primary-0", "1"),
            Duration.ofSeconds(1),
            log,
            z -> false);
    upstream =
        new Upstream(
            follower,
            named,
            resync,
            new Standstills(),
            () -> pool,
            () -> new ClusterKeys(List.of(CLUSTER)));
    connection = new Socket(InetAddress.getLoopbackAddress(), server(upstream).address().getPort());
    opened.add(connection);
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  private DnsServer server(Handler handler) throws IOException {
    DnsServer server =
        DnsServer.start(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            EnumSet.of(DnsServer.Transport.TCP),
            ServerLimits.DEFAULT,
            handler);
    opened.add(server);
    return server;
  }

  private void leads(byte[] bytes, Exchange exchange) throws IOException {
    for (byte[] message : TransferAnswer.of(new Message(bytes), CLUSTER, transfer)) {
      exchange.answer(message);
    }
  }

  private static Message axfr() {
    return Message.newQuery(Record.newRecord(ZONE, Type.AXFR, DClass.IN));
  }

  private static Message ixfr() {
    Message query = Message.newQuery(Record.newRecord(ZONE, Type.IXFR, DClass.IN));
    query.addRecord(soaOf(ZONE, OLD), Section.AUTHORITY);
    return query;
  }

  private void send(Message query) throws IOException {
    send(query, KEY);
  }

  private void send(Message query, TSIG key) throws IOException {
    query.setTSIG(key);
    byte[] bytes = query.toWire(65_535);
    DataOutputStream out = new DataOutputStream(connection.getOutputStream());
    out.writeShort(bytes.length);
    out.write(bytes);
    out.flush();
  }

  private Message nextMessage() throws IOException {
    DataInputStream in = new DataInputStream(connection.getInputStream());
    return new Message(in.readNBytes(in.readUnsignedShort()));
  }

  /** Asks for the zone and reads the answer, but leaves the connection open. */
  private void receive(Message query) throws IOException {
    send(query);
    int records = 0;
    do {
      Message answer = nextMessage();
      assertThat(answer.getRcode()).isEqualTo(Rcode.NOERROR);
      records += answer.getSection(Section.ANSWER).size();
    } while (records < transfer.size());
  }

  @Test
  void aNamedThatStillSignsWithAKeyThatHasGoneIsNotLeftWaiting() throws IOException {
    connection.setSoTimeout(20_000);

    send(ixfr(), new TsigKey(Name.fromConstantString("gone."), "hmac-sha256", new byte[32]).tsig());

    assertThatThrownBy(this::nextMessage)
        .isInstanceOfAny(EOFException.class, SocketException.class);
  }

  /** Each adds so many records of some 230 octets. */
  private static List<Record> changes(int count, int each) {
    SOARecord head = soaOf(ZONE, OLD + count);
    List<Record> records = new ArrayList<>(List.of(head));
    for (int i = 0; i < count; i++) {
      records.addAll(List.of(soaOf(ZONE, OLD + i), soaOf(ZONE, OLD + i + 1)));
      for (int j = 0; j < each; j++) {
        records.add(text(i * each + j));
      }
    }
    records.add(head);
    return records;
  }

  private static List<Record> wholeZone() {
    return List.of(soaOf(ZONE, NEW), text(0), soaOf(ZONE, NEW));
  }

  /** Changes of some hundred kilobytes. */
  private static List<Record> manyChanges() {
    List<Record> records = new ArrayList<>();
    SOARecord head = soaOf(ZONE, NEW);
    records.add(head);
    records.add(soaOf(ZONE, OLD));
    records.add(head);
    for (int i = 0; i < 2000; i++) {
      records.add(text(i));
    }
    records.add(head);
    return records;
  }

  private static Record text(int number) {
    Name name = Name.fromConstantString("t" + number + ".example.com.");
    return new TXTRecord(name, DClass.IN, 300, "x".repeat(200));
  }

  @Test
  void aFullTransferIsOverWhenNamedServesItsSerial() throws IOException {
    transfer = wholeZone();
    receive(axfr());
    assertThat(resync.isUnderWay(ZONE)).isTrue();
    assertThat(named.saves).hasValue(0);

    named.serial = OptionalLong.of(NEW);

    await().until(() -> !resync.isUnderWay(ZONE));
    assertThat(connection.getInputStream().available()).isZero();
  }

  /** Then its serial does not tell whether named has taken the zone over yet. */
  @Test
  void aFullTransferOfTheSerialThatNamedHasIsOverWhenNamedHasClosedTheConnection()
      throws IOException {
    named.serial = OptionalLong.of(NEW);
    transfer = wholeZone();
    receive(axfr());
    int asked = named.questions.get();
    await().during(Duration.ofMillis(100)).until(() -> named.questions.get() == asked);
    assertThat(resync.isUnderWay(ZONE)).isTrue();
    assertThat(named.saves).hasValue(0);

    connection.close();

    await().until(() -> !resync.isUnderWay(ZONE));
  }

  @Test
  void aFullTransferThatNamedGivesUpIsOverWhenNamedHasClosedTheConnection() throws IOException {
    transfer = wholeZone();
    receive(axfr());
    assertThat(resync.isUnderWay(ZONE)).isTrue();

    connection.close();

    await().until(() -> !resync.isUnderWay(ZONE));
  }

  @ParameterizedTest
  @CsvSource({"1001, 0", "10, 500"})
  void aStandbyThatHasMissedMuchOfASmallZoneIsToAskForAllOfIt(int changes, int recordsOfEach)
      throws IOException {
    beAStandby();
    transfer = changes(changes, recordsOfEach);

    send(ixfr());

    assertThat(nextMessage().getRcode()).isEqualTo(Rcode.NOTIMP);
    assertThat(resync.isUnderWay(ZONE)).isFalse();
  }

  @Test
  void ofALargerZoneItGetsTheChanges() throws IOException {
    beAStandby();
    named.fileSize = 1 << 20;
    transfer = changes(1001, 1);

    receive(ixfr());
  }

  /** During a full transfer it could neither confirm nor take over. */
  @Test
  void aStandbyInSyncGetsAnyNumberOfChanges() throws IOException {
    beAStandby();
    isInSync = true;
    transfer = changes(1001, 1);

    receive(ixfr());
  }

  @Test
  void aSecondaryGetsAnyNumberOfChanges() throws IOException {
    transfer = changes(1001, 1);

    receive(ixfr());
  }

  @Test
  void namedIsBusyUntilItServesTheSerialOfALongTransfer() throws IOException {
    transfer = manyChanges();
    receive(ixfr());
    assertThat(upstream.holdsUpWriting(Duration.ofHours(1))).isTrue();
    assertThat(resync.isUnderWay(ZONE)).isFalse();

    named.serial = OptionalLong.of(NEW);

    await().until(() -> !upstream.holdsUpWriting(Duration.ZERO));
  }

  @Test
  void atAStandbyInSyncLongTransfersHoldUpAWritingForTwoSeconds() throws IOException {
    beAStandby();
    isInSync = true;
    transfer = manyChanges();
    receive(ixfr());

    assertThat(upstream.holdsUpWriting(Duration.ofMillis(1999))).isTrue();
    assertThat(upstream.holdsUpWriting(Duration.ofSeconds(2))).isFalse();

    isInSync = false;

    assertThat(upstream.holdsUpWriting(Duration.ofHours(1))).as("catching up").isTrue();
  }

  /** That of a new zone may take named a long time, in which all zones would stand still. */
  @Test
  void aFullTransferHoldsUpAWritingToItsEndAlsoAtAStandbyInSync() throws IOException {
    beAStandby();
    isInSync = true;
    transfer = new ArrayList<>(manyChanges());
    transfer.subList(1, 3).clear();
    receive(axfr());

    assertThat(upstream.holdsUpWriting(Duration.ofHours(1))).isTrue();
  }
}
