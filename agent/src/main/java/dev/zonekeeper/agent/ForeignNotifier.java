package dev.zonekeeper.agent;

import dev.zonekeeper.agent.NotifyLine.Errand;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.net.Addresses;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Tells secondaries that are no members of what has been committed: NOTIFY over UDP (RFC 1996),
 * repeated until it is answered.
 */
final class ForeignNotifier {
  private static final Logger LOG = LoggerFactory.getLogger(ForeignNotifier.class);
  private static final int TRIES = 4;
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);

  /** After each: it takes a socket and a thread, and the processors are those of all zones. */
  private static final Duration PAUSE = Duration.ofMillis(2);

  /**
   * The zones of a file that have such secondaries: it may have thousands, and each commit asks.
   */
  record Targets(ClusterFile file, Map<Name, List<InetSocketAddress>> byZone) {
    static Targets of(ClusterFile file) {
      return new Targets(
          file,
          file.zones().stream()
              .filter(zone -> !zone.notifyTargets().isEmpty())
              .collect(Collectors.toMap(ClusterFile.Zone::name, Targets::told)));
    }

    private static List<InetSocketAddress> told(ClusterFile.Zone zone) {
      List<InetSocketAddress> all = zone.notifyTargets();
      if (all.size() <= ClusterFile.Zone.MOST_NOTIFIED) {
        return all;
      }
      LOG.warn(
          "zone {}: of its {} secondaries only the first {} are notified",
          zone.name(),
          all.size(),
          ClusterFile.Zone.MOST_NOTIFIED);
      return all.subList(0, ClusterFile.Zone.MOST_NOTIFIED);
    }
  }

  private final Supplier<ClusterFile> cluster;
  private final NotifyLine line = new NotifyLine();

  /** Those of which that has been logged. */
  private final Set<Errand> failing = ConcurrentHashMap.newKeySet();

  private volatile Targets last;

  ForeignNotifier(Supplier<ClusterFile> cluster) {
    this.cluster = cluster;
  }

  /** The zone has a new committed serial. Does not block. */
  void committed(Name zone) {
    targets()
        .byZone
        .getOrDefault(zone, List.of())
        .forEach(target -> line.add(new Errand(zone, target)));
  }

  @SuppressWarnings("ReferenceEquality") // another object whenever it changes
  private Targets targets() {
    ClusterFile file = cluster.get();
    Targets known = last;
    if (known == null || known.file != file) {
      known = Targets.of(file);
      last = known;
      failing.clear();
    }
    return known;
  }

  /** Sends them, until interrupted. */
  void run() throws InterruptedException {
    while (!Thread.interrupted()) {
      Errand errand = line.next();
      Thread.ofVirtual().name("notify-" + errand.target()).start(() -> tell(errand));
      Thread.sleep(PAUSE);
    }
  }

  private void tell(Errand errand) {
    try {
      send(errand);
      failing.remove(errand);
    } catch (IOException e) {
      if (failing.add(errand)) {
        LOG.info(
            "{} is not told of {}: {}",
            Addresses.format(errand.target()),
            errand.zone(),
            e.toString());
      }
    } finally {
      line.done(errand);
    }
  }

  private static void send(Errand errand) throws IOException {
    Message notify = new Message();
    notify.getHeader().setOpcode(Opcode.NOTIFY);
    notify.getHeader().setFlag(Flags.AA);
    notify.addRecord(Record.newRecord(errand.zone(), Type.SOA, DClass.IN), Section.QUESTION);
    byte[] bytes = notify.toWire();
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.connect(errand.target());
      Duration patience = ANSWER_LIMIT;
      for (int i = 0; i < TRIES; i++) {
        socket.send(new DatagramPacket(bytes, bytes.length));
        socket.setSoTimeout((int) patience.toMillis());
        try {
          socket.receive(new DatagramPacket(new byte[512], 512));
          return;
        } catch (SocketTimeoutException e) {
          patience = patience.multipliedBy(2);
        }
      }
    }
    throw new IOException("no answer");
  }
}
