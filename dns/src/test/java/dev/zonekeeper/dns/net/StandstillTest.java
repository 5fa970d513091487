package dev.zonekeeper.dns.net;

import static dev.zonekeeper.dns.net.Messages.LOOPBACK;
import static dev.zonekeeper.dns.net.Messages.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.net.DnsServer.Transport;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a {@link DnsServer} says of messages that it gets to long after it stood still. */
@Timeout(60)
class StandstillTest {
  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger sweeps = new AtomicInteger();
  private final BlockingQueue<Exchange> handled = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> over = new CompletableFuture<>();

  /** The name of the threads that get no further until it is over. */
  private volatile String behind = "none";

  private final DnsServer server;

  StandstillTest() throws IOException {
    Duration minute = Duration.ofMinutes(1);
    server =
        DnsServer.start(
            List.of(LOOPBACK),
            Set.of(Transport.UDP, Transport.TCP),
            ServerLimits.DEFAULT.withTimes(minute, minute, Duration.ofMillis(100)),
            (_, exchange) -> handled.add(exchange),
            this::nanoTime);
  }

  @AfterEach
  void close() {
    over.complete(null);
    server.close();
  }

  @Test
  void datagramsThatWaitedAreOldAndLaterOnesAreNot() throws Exception {
    try (var client = new DatagramSocket(LOOPBACK)) {
      var packet = new DatagramPacket(query(1), query(1).length, server.address());
      behind = "dns-udp";
      for (int i = 0; i < 3; i++) {
        client.send(packet);
      }

      standStill();

      assertThat(List.of(handled.take(), handled.take(), handled.take()))
          .allMatch(Exchange::mayBeOld);
      await()
          .until(() -> {
            client.send(packet);
            return !handled.take().mayBeOld();
          });
    }
  }

  @Test
  void soOnAConnectionThatWasOpenBefore() throws Exception {
    try (Socket client = inUse()) {
      behind = "dns-tcp";
      for (int i = 0; i < 3; i++) {
        send(client);
      }

      standStill();

      assertThat(List.of(handled.take(), handled.take(), handled.take()))
          .allMatch(Exchange::mayBeOld);
      send(client);
      assertThat(handled.take().mayBeOld()).isFalse();
    }
  }

  @Test
  void soOnConnectionsThatWaitedToBeAccepted() throws Exception {
    behind = "dns-accept";
    try (Socket first = connection();
        Socket second = connection()) {
      send(first);
      send(second);

      standStill();

      assertThat(List.of(handled.take(), handled.take())).allMatch(Exchange::mayBeOld);
      send(second);
      assertThat(handled.take().mayBeOld()).isFalse();
    }
  }

  @Test
  void aConnectionOnWhichNothingCameMeanwhileHasNothingOld() throws Exception {
    try (Socket client = inUse()) {
      standStill();

      send(client);
      assertThat(handled.take().mayBeOld()).isFalse();
    }
  }

  @Test
  void whatWasReadBeforeIsOldAfterwards() throws Exception {
    try (Socket client = inUse()) {
      send(client);
      Exchange read = handled.take();

      standStill();

      assertThat(read.mayBeOld()).isTrue();
    }
  }

  /** For 6 s, which ended 2 s ago. */
  private void standStill() {
    for (int seconds : List.of(6, 2)) {
      now.addAndGet(Duration.ofSeconds(seconds).toNanos());
      int before = sweeps.get();
      await().until(() -> sweeps.get() >= before + 2);
    }
    over.complete(null);
  }

  private long nanoTime() {
    String thread = Thread.currentThread().getName();
    if (thread.equals(behind)) {
      over.join();
    } else if (thread.equals("dns-sweeper")) {
      sweeps.incrementAndGet();
    }
    return now.get();
  }

  private Socket connection() throws IOException {
    var client = new Socket(server.address().getAddress(), server.address().getPort());
    client.setTcpNoDelay(true);
    return client;
  }

  private Socket inUse() throws IOException, InterruptedException {
    Socket client = connection();
    send(client);
    assertThat(handled.take().mayBeOld()).isFalse();
    return client;
  }

  private static void send(Socket client) throws IOException {
    TcpFrames.write(client.getOutputStream(), query(1));
  }
}
