package dev.zonekeeper.agent.local;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.agent.named.NamedSettings;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.TcpFrames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

/** Changes that take several messages, from a server that holds the last one back. */
class LongReadsTest {
  private static final Name SMALL = Name.fromConstantString("small.example.");

  @TempDir Path folder;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<Name> asked = ConcurrentHashMap.newKeySet();
  private final Set<Name> askedForAll = ConcurrentHashMap.newKeySet();
  private final CountDownLatch goesOn = new CountDownLatch(1);
  private ServerSocket listener;
  private NamedFixture fixture;
  private LocalNamed local;

  @BeforeEach
  void aServer() throws Exception {
    listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    var _ = threads.submit(this::listen);
    fixture = new NamedFixture(folder);
    NamedSettings settings = fixture.settings("primary-0");
    InetSocketAddress address = (InetSocketAddress) listener.getLocalSocketAddress();
    local =
        new LocalNamed(
            fixture.server(settings),
            NamedFixture.files(settings),
            new DnsPool(address, DnsPool.Limits.NAMED, Optional.empty()));
  }

  @AfterEach
  void close() throws IOException {
    goesOn.countDown();
    local.close();
    fixture.close();
    listener.close();
    threads.shutdownNow();
  }

  @Test
  void threeAreReadAtATimeAndShortOnesDoNotWaitForThem() throws Exception {
    List<Future<Long>> reads = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      Name zone = Name.fromString("large" + i + ".example.");
      reads.add(threads.submit(() -> serialAfterChanges(zone)));
    }
    await().atMost(LIMIT).until(() -> asked.size() == 12 && askedForAll.size() >= 3);

    assertThat(serialAfterChanges(SMALL)).isEqualTo(2);
    assertThat(askedForAll).hasSize(3);

    goesOn.countDown();
    assertThat(reads).allSatisfy(read -> assertThat(read).succeedsWithin(LIMIT).isEqualTo(2L));
  }

  @Test
  void namedKeepsVersionsForOneUntilItIsOver() throws Exception {
    Name zone = Name.fromString("large.example.");
    Future<Long> read = threads.submit(() -> serialAfterChanges(zone));
    await().atMost(LIMIT).until(() -> !askedForAll.isEmpty() && local.isBeingRead(zone));

    goesOn.countDown();

    assertThat(read).succeedsWithin(LIMIT);
    assertThat(local.isBeingRead(zone)).isFalse();
  }

  private long serialAfterChanges(Name zone) throws IOException, InterruptedException {
    return local.read(zone, Optional.of(soa(zone, 1))).head().getSerial();
  }

  private Void listen() throws IOException {
    while (true) {
      Socket client = listener.accept();
      var _ = threads.submit(() -> serve(client));
    }
  }

  private Void serve(Socket client) throws IOException, InterruptedException {
    try (client) {
      while (true) {
        Message query = new Message(TcpFrames.read(client.getInputStream()).orElseThrow());
        Name zone = query.getQuestion().getName();
        if (zone.equals(SMALL)) {
          answer(client, query, 2, 1, 2, 2);
          continue;
        }
        boolean isAgain = !asked.add(zone);
        answer(client, query, 2, 1);
        if (isAgain) {
          askedForAll.add(zone);
          goesOn.await();
          answer(client, query, 2, 2);
        }
      }
    }
  }

  /** One message of nothing but SOA records (RFC 1995 section 4). */
  private static void answer(Socket client, Message query, long... serials) throws IOException {
    Message answer = new Message(query.getHeader().getID());
    answer.getHeader().setFlag(Flags.QR);
    answer.addRecord(query.getQuestion(), Section.QUESTION);
    for (long serial : serials) {
      answer.addRecord(soa(query.getQuestion().getName(), serial), Section.ANSWER);
    }
    TcpFrames.write(client.getOutputStream(), answer.toWire());
  }

  private static SOARecord soa(Name zone, long serial) {
    return new SOARecord(zone, DClass.IN, 60, zone, zone, serial, 1, 1, 1, 1);
  }
}
