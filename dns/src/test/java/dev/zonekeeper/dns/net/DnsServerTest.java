package dev.zonekeeper.dns.net;

import static dev.zonekeeper.dns.net.Messages.LOOPBACK;
import static dev.zonekeeper.dns.net.Messages.answer;
import static dev.zonekeeper.dns.net.Messages.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.zonekeeper.dns.net.DnsServer.Transport;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class DnsServerTest {

  private static final Set<Transport> BOTH = Set.of(Transport.UDP, Transport.TCP);
  private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(100);
  private static final Handler ECHO = (message, exchange) -> exchange.answer(answer(message));

  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  @Test
  void udpAndTcpAreAnsweredOnOnePort() throws Exception {
    DnsServer server = server(ServerLimits.DEFAULT, ECHO);

    DatagramSocket udp = udp(server);
    send(udp, query(1));
    Socket tcp = tcp(server);
    send(tcp, query(2));

    assertThat(receive(udp)).isEqualTo(answer(query(1)));
    assertThat(receive(tcp)).isEqualTo(answer(query(2)));
    assertThat(server.count(ServerEvent.UDP_MESSAGE)).isEqualTo(1);
    assertThat(server.count(ServerEvent.TCP_MESSAGE)).isEqualTo(1);
  }

  @Test
  void eachAddressAnswersForItselfAtTheOnePort() throws Exception {
    assumeTrue(NetworkInterface.getByInetAddress(IPV6) != null, "this machine has no ::1");
    DnsServer server =
        DnsServer.start(
            Addresses.at(List.of(LOOPBACK.getAddress(), IPV6), 0),
            BOTH,
            ServerLimits.DEFAULT,
            ECHO);
    open.add(server);

    for (InetAddress address : List.of(LOOPBACK.getAddress(), IPV6)) {
      InetSocketAddress at = new InetSocketAddress(address, server.address().getPort());
      DatagramSocket udp = new DatagramSocket(new InetSocketAddress(address, 0));
      open.add(udp);
      udp.setSoTimeout(Math.toIntExact(LONG.toMillis()));
      udp.send(new DatagramPacket(query(1), query(1).length, at));
      DatagramPacket answer = new DatagramPacket(new byte[512], 512);
      udp.receive(answer);
      assertThat(answer.getSocketAddress()).isEqualTo(at);
      try (Socket tcp = new Socket(address, at.getPort())) {
        assertThat(exchange(tcp, query(2))).isEqualTo(answer(query(2)));
      }
    }
  }

  @Test
  void aClientIsTheSameAtASocketForBothKindsOfAddress() throws Exception {
    BlockingQueue<ClientAddress> clients = new LinkedBlockingQueue<>();
    DnsServer server =
        server(
            new InetSocketAddress(InetAddress.ofLiteral("::"), 0),
            ServerLimits.DEFAULT,
            (message, exchange) -> clients.add(exchange.client()));

    DatagramSocket udp = new DatagramSocket(LOOPBACK);
    open.add(udp);
    udp.send(
        new DatagramPacket(
            query(1),
            query(1).length,
            new InetSocketAddress(LOOPBACK.getAddress(), server.address().getPort())));
    assertThat(clients.take()).hasToString("127.0.0.1#" + udp.getLocalPort());

    try (Socket tcp = new Socket(LOOPBACK.getAddress(), server.address().getPort())) {
      send(tcp, query(2));
      assertThat(clients.take()).hasToString("127.0.0.1#" + tcp.getLocalPort());
    }
  }

  @Test
  void ofAConnectionThatIsToLeaveNothingTheClientsPortIsFreeAtOnce() throws Exception {
    DnsServer server =
        server(
            ServerLimits.DEFAULT,
            (message, exchange) -> {
              exchange.leavesNothing();
              exchange.answer(answer(message));
            });
    int port;
    // Bound first: a port that is chosen when it connects may be that of other connections, too.
    try (Socket tcp = tcpFrom("127.0.0.1", server)) {
      port = tcp.getLocalPort();
      assertThat(exchange(tcp, query(1))).isEqualTo(answer(query(1)));
    }

    await()
        .atMost(LONG)
        .until(() -> {
          try (ServerSocket same = new ServerSocket()) {
            same.setReuseAddress(false);
            same.bind(new InetSocketAddress(LOOPBACK.getAddress(), port));
            return true;
          } catch (BindException taken) {
            return false;
          }
        });
  }

  @Test
  void answersOfOneConnectionGoOutAsTheyFinish() throws Exception {
    CountDownLatch secondIsRead = new CountDownLatch(1);
    DnsServer server =
        server(
            ServerLimits.DEFAULT,
            (message, exchange) -> {
              if (DnsHeader.id(message) == 1) {
                secondIsRead.await();
              }
              exchange.answer(answer(message));
            });
    Socket tcp = tcp(server);

    send(tcp, query(1));
    send(tcp, query(2));

    assertThat(receive(tcp)).isEqualTo(answer(query(2)));
    secondIsRead.countDown();
    assertThat(receive(tcp)).isEqualTo(answer(query(1)));
  }

  @Test
  void messagesOfEverySizeUpToTheLargestComeThroughOverTcp() throws Exception {
    DnsServer server = server(ServerLimits.DEFAULT, ECHO);
    Socket tcp = tcp(server);

    for (int length : new int[] {13, 2047, 2048, 2049, 8192, 8193, 40_000, 65_535}) {
      send(tcp, query(length, length));
      assertThat(receive(tcp)).isEqualTo(answer(query(length, length)));
    }
  }

  @Test
  void aClientThatHasSentAllAndClosedItsHalfStillGetsItsAnswers() throws Exception {
    DnsServer server = server(ServerLimits.DEFAULT, ECHO);
    Socket tcp = tcp(server);

    for (int id = 0; id < 50; id++) {
      send(tcp, query(id));
    }
    tcp.shutdownOutput();

    for (int id = 0; id < 50; id++) {
      receive(tcp);
    }
    assertThat(tcp.getInputStream().read()).isEqualTo(-1);
  }

  @Test
  void theEndOfAConnectionIsSeenWhoeverEndsIt() throws Exception {
    BlockingQueue<Exchange.End> ended = new LinkedBlockingQueue<>();
    DnsServer server =
        server(
            ServerLimits.DEFAULT,
            (message, exchange) -> {
              exchange.answer(answer(message));
              ended.add(exchange.awaitEnd(LONG));
            });
    Socket tcp = tcp(server);
    exchange(tcp, query(1));
    assertThat(ended).isEmpty();

    tcp.close();
    assertThat(ended.take()).isEqualTo(Exchange.End.BY_CLIENT);

    exchange(tcp(server), query(2));
    server.close();
    assertThat(ended.take()).isEqualTo(Exchange.End.BY_SERVER);
  }

  @Test
  void aConnectionThatGoesOnHasNotEnded() throws Exception {
    BlockingQueue<Exchange.End> ended = new LinkedBlockingQueue<>();
    DnsServer server =
        server(
            ServerLimits.DEFAULT,
            (message, exchange) -> {
              ended.add(exchange.awaitEnd(Duration.ofMillis(1)));
              exchange.answer(answer(message));
            });

    exchange(tcp(server), query(1));

    assertThat(ended.take()).isEqualTo(Exchange.End.NOT_YET);
  }

  @Test
  void aClientThatDoesNotReadItsAnswersHasEndedItsConnection() throws Exception {
    BlockingQueue<Exchange.End> ended = new LinkedBlockingQueue<>();
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withTimes(LONG, LONG, SHORT),
            (message, exchange) -> {
              try {
                for (int i = 0; i < 1_000; i++) {
                  exchange.answer(new byte[60_000]);
                }
              } finally {
                ended.add(exchange.awaitEnd(LONG));
              }
            });

    send(tcp(server), query(1));

    assertThat(ended.take()).isEqualTo(Exchange.End.BY_CLIENT);
  }

  @Test
  void oneConnectionTooManyIsClosedAndCounted() throws Exception {
    DnsServer server = server(ServerLimits.DEFAULT.withCounts(2, 100, 10), ECHO);
    exchange(tcp(server), query(1));
    Socket second = tcp(server);
    exchange(second, query(2));

    assertClosed(tcp(server));
    assertThat(server.count(ServerEvent.CONNECTION_REFUSED)).isEqualTo(1);

    second.close();
    await().until(() -> server.openConnections() == 1);
    exchange(tcp(server), query(3));
  }

  @Test
  void aConnectionWithANoteOutlastsThoseWithout() throws Exception {
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withCounts(2, 100, 10),
            (message, exchange) -> {
              if (DnsHeader.id(message) == 1) {
                exchange.note("a member");
              }
              exchange.answer(answer(message));
            });
    Socket member = tcp(server);
    exchange(member, query(1));
    Socket stranger = tcpFrom("127.0.0.2", server);
    exchange(stranger, query(2));
    await().until(() -> server.messagesInFlight() == 0);

    exchange(tcpFrom("127.0.0.3", server), query(3));

    assertClosed(stranger);
    exchange(member, query(4));
  }

  /** Its reader waits for the handlers of each row to begin, and these have none. */
  @Test
  void aConnectionIsReadOnAfterHundredsOfMessagesThatAreNotHandled() throws Exception {
    Socket tcp = tcp(server(ServerLimits.DEFAULT, ECHO));
    for (int i = 0; i < 300; i++) {
      send(tcp, new byte[1]);
    }

    assertThat(exchange(tcp, query(1))).isEqualTo(answer(query(1)));
  }

  @Test
  void whoTakesAllConnectionsLosesOneToTheNextClient() throws Exception {
    DnsServer server = server(ServerLimits.DEFAULT.withCounts(3, 100, 10), ECHO);
    for (int id = 1; id <= 3; id++) {
      exchange(tcp(server), query(id));
    }
    await().until(() -> server.messagesInFlight() == 0);

    exchange(tcpFrom("127.0.0.2", server), query(4));

    assertThat(server.openConnections()).isEqualTo(3);
    assertThat(server.count(ServerEvent.CONNECTION_DISPLACED)).isEqualTo(1);
    assertThat(server.count(ServerEvent.CONNECTION_REFUSED)).isZero();
  }

  @Test
  void aClientThatDribblesItsMessageIsClosedAndDisturbsNobody() throws Exception {
    DnsServer server = server(ServerLimits.DEFAULT.withTimes(LONG, SHORT, LONG), ECHO);
    Socket slow = tcp(server);

    slow.getOutputStream().write(new byte[] {0, 30, 1, 2, 3});

    exchange(tcp(server), query(1));
    assertClosed(slow);
    assertThat(server.count(ServerEvent.READ_TIMED_OUT)).isEqualTo(1);
    await().until(() -> server.openConnections() == 1);
  }

  @Test
  void aSilentConnectionIsClosedButNotWhileItsAnswerIsBeingMade() throws Exception {
    CountDownLatch otherClosed = new CountDownLatch(1);
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withTimes(SHORT, LONG, LONG),
            (message, exchange) -> {
              otherClosed.await();
              exchange.answer(answer(message));
            });
    Socket busy = tcp(server);
    send(busy, query(1));
    await().until(() -> server.messagesInFlight() == 1);

    assertClosed(tcp(server));
    assertThat(server.count(ServerEvent.IDLE_CLOSED)).isEqualTo(1);
    otherClosed.countDown();

    assertThat(receive(busy)).isEqualTo(answer(query(1)));
  }

  @Test
  void aClientThatDoesNotReadItsAnswersIsClosedAndDisturbsNobody() throws Exception {
    DnsServer server =
        server(
            ServerLimits.DEFAULT
                .withTimes(LONG, LONG, Duration.ofSeconds(1))
                .withBytes(64 << 20, 1000, 65535),
            (message, exchange) -> exchange.answer(new byte[60_000]));
    Socket deaf = tcp(server);
    for (int id = 0; id < 400; id++) {
      send(deaf, query(id));
    }

    Socket other = tcp(server);
    send(other, query(1));

    assertThat(receive(other)).hasSize(60_000);
    await().atMost(LONG).until(() -> server.count(ServerEvent.WRITE_TIMED_OUT) == 1);
    await().until(() -> server.messagesInFlight() == 0);
  }

  @Test
  void clientsThatReadNothingTakeNeitherPlacesNorMemoryFromOthers() throws Exception {
    DnsServer server =
        server(
            ServerLimits.DEFAULT
                .withTimes(LONG, LONG, LONG)
                .withCounts(100, 50, 50)
                .withBytes(1 << 20, 64 << 10, 65535),
            (message, exchange) -> exchange.answer(new byte[60_000]));
    List<Socket> deaf = new ArrayList<>();
    for (int i = 0; i < 20; i++) { // each may leave 64 KiB unread, all together 1 MiB
      deaf.add(tcp(server));
    }

    // The kernel takes megabytes first, and a query too many gets a short answer.
    await()
        .atMost(LONG)
        .until(() -> {
          for (Socket one : deaf) {
            try {
              for (int id = 0; id < 100; id++) {
                send(one, query(id));
              }
            } catch (SocketException e) {
              // it has been closed
            }
          }
          return server.count(ServerEvent.UNREAD_CLOSED) > 0;
        });
    // Until it reads no more of what they have sent: that takes places for a moment.
    AtomicLong read = new AtomicLong();
    await()
        .atMost(LONG)
        .during(SHORT.multipliedBy(5))
        .until(() -> {
          long now = server.count(ServerEvent.TCP_MESSAGE);
          return read.getAndSet(now) == now && server.messagesInFlight() == 0;
        });
    assertThat(exchange(tcp(server), query(1))).hasSize(60_000);
  }

  @Test
  void aMessageThatIsTooLargeClosesTheConnection() throws Exception {
    DnsServer server = server(ServerLimits.DEFAULT.withBytes(64 << 20, 1 << 20, 1000), ECHO);
    Socket tcp = tcp(server);
    exchange(tcp, query(1, 1000));

    send(tcp, query(2, 1001));

    assertClosed(tcp);
    assertThat(server.count(ServerEvent.OVERSIZED)).isEqualTo(1);
  }

  @Test
  void aMessageTooManyIsAnsweredServfail() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withCounts(10, 3, 10),
            (message, exchange) -> {
              release.await();
              exchange.answer(answer(message));
            });
    DatagramSocket udp = udp(server);
    Socket tcp = tcp(server);
    send(udp, query(1));
    send(udp, query(2));
    await().until(() -> server.messagesInFlight() == 2);

    byte[] request = query(0x0103);
    request[2] = 0x29; // UPDATE, RD

    send(udp, request);
    byte[] refused = {1, 3, (byte) 0xa9, 2, 0, 0, 0, 0, 0, 0, 0, 0};
    assertThat(receive(udp)).isEqualTo(refused);
    assertThat(exchange(tcp, request)).isEqualTo(refused);
    assertThat(server.count(ServerEvent.OVERLOADED)).isEqualTo(2);
    release.countDown();
    receive(udp);
    receive(udp);
    await().until(() -> server.messagesInFlight() == 0);
    assertThat(exchange(tcp, query(4))).isEqualTo(answer(query(4)));
  }

  @Test
  void memoryForUnfinishedMessagesIsBoundedWhoeverHoldsIt() throws Exception {
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withBytes(300_000, 1 << 20, 65535).withTimes(LONG, LONG, LONG),
            ECHO);
    List<Socket> hoarders = List.of(tcp(server), tcp(server), tcp(server));

    for (Socket hoarder : hoarders) {
      sendUnfinished(hoarder, 60_000); // only one fits
    }

    await().until(() -> server.count(ServerEvent.UNFINISHED_CLOSED) == 2);
    await().until(() -> server.openConnections() == 1);
    for (Socket hoarder : hoarders) {
      hoarder.close();
    }
    await().until(() -> server.openConnections() == 0);
    assertThat(exchange(tcp(server), query(1, 65_000))).hasSize(65_000);
    assertThat(server.count(ServerEvent.UNFINISHED_CLOSED)).isEqualTo(2);
  }

  @Test
  void whoFillsTheMemoryWithUnfinishedMessagesLosesThemToOthers() throws Exception {
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withBytes(600_000, 1 << 20, 65535).withTimes(LONG, LONG, LONG),
            ECHO);
    for (int i = 0; i < 101; i++) {
      sendUnfinished(tcpFrom("127.0.0.2", server), 2_000);
    }
    await().until(() -> server.count(ServerEvent.UNFINISHED_CLOSED) == 1);

    assertThat(exchange(tcp(server), query(1, 65_000))).hasSize(65_000);
  }

  @ParameterizedTest
  @CsvSource({"100, 30", "10000, 6"})
  void oneAddressLeavesAQuarterOfTheMessagesAndOfTheirBytes(int length, int share)
      throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withCounts(10, 40, 100).withBytes(80_000, 1 << 20, 65535),
            (message, exchange) -> {
              if (exchange.client().address().equals(InetAddress.ofLiteral("127.0.0.2"))) {
                release.await();
              }
              exchange.answer(answer(message));
            });
    Socket greedy = tcpFrom("127.0.0.2", server);
    for (int id = 0; id < 50; id++) {
      send(greedy, query(id, length));
    }
    await().until(() -> server.count(ServerEvent.OVERLOADED) == 50 - share);

    assertThat(exchange(tcp(server), query(1, length))).isEqualTo(answer(query(1, length)));
    release.countDown();
  }

  @Test
  void longMessagesThatHaveTakenAllMemoryKeepNoShortOneOut() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withBytes(6_667, 1 << 20, 65535),
            (message, exchange) -> {
              if (message.length == 5_000) {
                release.await();
              }
              exchange.answer(answer(message));
            });
    send(udp(server), query(1, 5_000));
    await().until(() -> server.messagesInFlight() == 1);

    assertThat(exchange(tcp(server), query(2, 512))).hasSize(512);
    release.countDown();
  }

  @Test
  void oneConnectionCannotTakeAllTheMessagesInFlight() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    AtomicInteger atWork = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    DnsServer server =
        server(
            ServerLimits.DEFAULT.withCounts(10, 100, 5),
            (message, exchange) -> {
              if (exchange.tcp()) {
                most.accumulateAndGet(atWork.incrementAndGet(), Math::max);
                release.await();
                atWork.decrementAndGet();
              }
              exchange.answer(answer(message));
            });
    Socket greedy = tcp(server);
    for (int id = 0; id < 50; id++) {
      send(greedy, query(id));
    }
    await().until(() -> atWork.get() == 5);

    DatagramSocket udp = udp(server);
    send(udp, query(1));
    assertThat(receive(udp)).isEqualTo(answer(query(1)));
    release.countDown();

    for (int id = 0; id < 50; id++) {
      receive(greedy);
    }
    assertThat(most).hasValue(5);
  }

  @Test
  void whatIsShorterThanAHeaderIsDroppedAndCounted() throws Exception {
    DnsServer server = server(ServerLimits.DEFAULT, ECHO);
    DatagramSocket udp = udp(server);
    Socket tcp = tcp(server);

    send(udp, new byte[11]);
    send(udp, new byte[1]);
    send(tcp, new byte[3]);

    assertThat(exchange(tcp, query(1))).isEqualTo(answer(query(1)));
    await().untilAsserted(() -> assertThat(server.count(ServerEvent.TOO_SHORT)).isEqualTo(3));
  }

  @Test
  void aMessageThatGoesOnLaterIsInFlightWithoutAThread() throws Exception {
    List<Thread> handlers = new CopyOnWriteArrayList<>();
    var first = new CompletableFuture<Void>();
    var failed = CompletableFuture.failedStage(new IOException());
    DnsServer server =
        server(
            ServerLimits.DEFAULT,
            (message, exchange) -> {
              handlers.add(Thread.currentThread());
              exchange.goOnAfter(
                  first, () -> exchange.goOnAfter(failed, () -> ECHO.handle(message, exchange)));
            });
    DatagramSocket udp = udp(server);
    Socket tcp = tcp(server);
    send(udp, query(1));
    send(tcp, query(2));
    send(tcp, query(3));
    tcp.shutdownOutput();

    await().until(() -> handlers.size() == 3 && handlers.stream().noneMatch(Thread::isAlive));
    assertThat(server.messagesInFlight()).isEqualTo(3);
    first.complete(null);

    assertThat(receive(udp)).isEqualTo(answer(query(1)));
    assertThat(List.of(receive(tcp), receive(tcp)))
        .containsExactlyInAnyOrder(answer(query(2)), answer(query(3)));
    await().until(() -> server.messagesInFlight() == 0);
  }

  @Test
  void aHandlerThatFailsIsCountedAndTheNextMessageIsServed() throws Exception {
    DnsServer server =
        server(
            ServerLimits.DEFAULT,
            (message, exchange) -> {
              if (DnsHeader.id(message) == 1) {
                throw new IllegalStateException("for the test");
              }
              exchange.answer(answer(message));
            });
    Socket tcp = tcp(server);

    send(tcp, query(1));

    assertThat(exchange(tcp, query(2))).isEqualTo(answer(query(2)));
    await().until(() -> server.count(ServerEvent.HANDLER_FAILED) == 1);
    await().until(() -> server.messagesInFlight() == 0);
  }

  @Test
  void stoppingTakesNothingNewAndAnswersWhatIsInFlight() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    DnsServer server =
        server(
            ServerLimits.DEFAULT,
            (message, exchange) -> {
              release.await();
              exchange.answer(answer(message));
            });
    DatagramSocket udp = udp(server);
    Socket tcp = tcp(server);
    send(udp, query(1));
    send(tcp, query(2));
    await().until(() -> server.messagesInFlight() == 2);

    Thread stopping = Thread.startVirtualThread(() -> stop(server));
    await().until(() -> refused(server));
    release.countDown();

    assertThat(receive(udp)).isEqualTo(answer(query(1)));
    assertThat(receive(tcp)).isEqualTo(answer(query(2)));
    assertThat(tcp.getInputStream().read()).isEqualTo(-1);
    stopping.join();
    server(server.address(), ServerLimits.DEFAULT, ECHO);
  }

  @Test
  void anAddressThatIsTakenIsRefusedByName() throws Exception {
    DnsServer first = server(ServerLimits.DEFAULT, ECHO);

    assertThatThrownBy(() -> DnsServer.start(first.address(), BOTH, ServerLimits.DEFAULT, ECHO))
        .isInstanceOf(BindException.class)
        .hasMessageContaining(String.valueOf(first.address().getPort()));
    assertThatThrownBy(() ->
            DnsServer.start(first.address(), Set.of(Transport.UDP), ServerLimits.DEFAULT, ECHO))
        .isInstanceOf(BindException.class);
  }

  /** Each such program has copies of all sockets until it begins. */
  @Test
  void itStartsWhileOtherThreadsStartPrograms() throws Exception {
    List<InetSocketAddress> free = new ArrayList<>();
    // Not ports that the system hands out: any client of this machine might get one in between.
    for (int port = 9_000; port < 9_300; port++) {
      var at = new InetSocketAddress(LOOPBACK.getAddress(), port);
      try {
        free.add(server(at, ServerLimits.DEFAULT, ECHO).address());
      } catch (BindException _) {
        // somebody else's
      }
    }
    assertThat(free).isNotEmpty();
    closeAll();
    open.clear();
    AtomicBoolean enough = new AtomicBoolean();
    Thread starting =
        Thread.ofPlatform()
            .start(() -> {
              while (!enough.get()) {
                try {
                  new ProcessBuilder("true").start().waitFor();
                } catch (IOException | InterruptedException e) {
                  throw new IllegalStateException(e);
                }
              }
            });
    try {
      for (InetSocketAddress at : free) {
        server(at, ServerLimits.DEFAULT, ECHO);
      }
    } finally {
      enough.set(true);
      starting.join();
    }
  }

  private static void stop(DnsServer server) {
    try {
      server.stop(LONG);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean refused(DnsServer server) {
    try (Socket _ = new Socket(server.address().getAddress(), server.address().getPort())) {
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  private DnsServer server(ServerLimits limits, Handler handler) throws IOException {
    return server(LOOPBACK, limits, handler);
  }

  private DnsServer server(InetSocketAddress at, ServerLimits limits, Handler handler)
      throws IOException {
    DnsServer server = DnsServer.start(at, BOTH, limits, handler);
    open.add(server);
    return server;
  }

  private Socket tcp(DnsServer server) throws IOException {
    Socket socket = new Socket(server.address().getAddress(), server.address().getPort());
    socket.setSoTimeout(Math.toIntExact(LONG.toMillis()));
    open.add(socket);
    return socket;
  }

  private Socket tcpFrom(String address, DnsServer server) throws IOException {
    Socket socket = new Socket();
    open.add(socket);
    socket.setSoTimeout(Math.toIntExact(LONG.toMillis()));
    socket.bind(new InetSocketAddress(address, 0));
    socket.connect(server.address());
    return socket;
  }

  /** All of a message but for its last byte. */
  private static void sendUnfinished(Socket socket, int length) throws IOException {
    socket
        .getOutputStream()
        .write(ByteBuffer.allocate(length + 1).putShort((short) length).array());
  }

  private DatagramSocket udp(DnsServer server) throws IOException {
    DatagramSocket socket = new DatagramSocket(LOOPBACK);
    socket.connect(server.address());
    socket.setSoTimeout(Math.toIntExact(LONG.toMillis()));
    open.add(socket);
    return socket;
  }

  private static void send(DatagramSocket socket, byte[] message) throws IOException {
    socket.send(new DatagramPacket(message, message.length));
  }

  private static void send(Socket socket, byte[] message) throws IOException {
    TcpFrames.write(socket.getOutputStream(), message);
  }

  private static byte[] receive(DatagramSocket socket) throws IOException {
    DatagramPacket packet = new DatagramPacket(new byte[65535], 65535);
    socket.receive(packet);
    return Arrays.copyOf(packet.getData(), packet.getLength());
  }

  private static byte[] receive(Socket socket) throws IOException {
    return TcpFrames.read(socket.getInputStream()).orElseThrow();
  }

  private static byte[] exchange(Socket socket, byte[] message) throws IOException {
    send(socket, message);
    return receive(socket);
  }

  private static void assertClosed(Socket socket) throws IOException {
    try {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    } catch (SocketException e) {
      assertThat(e).hasMessageContaining("reset");
    }
  }
}
