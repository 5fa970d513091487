package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.catalog.Grant;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** Real named processes below one folder, on free ports; all ended at the end of the test. */
public final class NamedFixture implements AutoCloseable {
  public static final Name ZONE = Name.fromConstantString("example.com.");
  public static final Duration LIMIT = Duration.ofSeconds(20);
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Below those of clients, one of which might take a port while its named does not run. */
  private static final int LOWEST_PORT = 20_000;

  private static final int PORTS = 5_000;
  private static final AtomicInteger NEXT_PORT = new AtomicInteger(RANDOM.nextInt(PORTS));

  final TsigKey clusterKey = TsigKey.generate("cluster", RANDOM);
  public final ClusterKeys members = new ClusterKeys(List.of(clusterKey));
  final TsigKey userKey = TsigKey.generate("user", RANDOM);
  private final Path folder;
  private final List<NameServer> servers = new ArrayList<>();

  public NamedFixture(Path folder) {
    this.folder = folder;
  }

  /** The named to test with: what is installed, or what ZONEKEEPER_NAMED names. */
  static Path named() {
    Optional<Path> named = NamedTools.findNamed();
    Assumptions.assumeTrue(named.isPresent(), "BIND is not installed");
    return named.get();
  }

  /** Settings with free ports; follows the one at the upstream port. */
  NamedSettings settings(String member, int upstreamPort) {
    return settings(member, freePort(), upstreamPort);
  }

  NamedSettings settings(String member, int namedPort, int upstreamPort) {
    return new NamedSettings(
        folder.resolve(member),
        folder.resolve(member + "-run"),
        member,
        namedPort,
        upstreamPort,
        freePort(),
        freePort(),
        List.of(),
        named());
  }

  /** Settings with free ports. */
  public NamedSettings settings(String member) {
    return settings(member, freePort());
  }

  /** Settings of one that clients reach, with free ports. */
  NamedSettings answering(String member) {
    return answering(settings(member), "127.0.0.1");
  }

  /** The same member, which clients reach at that address. */
  static NamedSettings answering(NamedSettings hidden, String address) {
    return new NamedSettings(
        hidden.workDir(),
        hidden.runDir(),
        hidden.member(),
        hidden.namedPort(),
        hidden.upstreamPort(),
        hidden.notifyPort(),
        hidden.rndcPort(),
        List.of(new InetSocketAddress(InetAddress.ofLiteral(address), freePort())),
        hidden.named());
  }

  /** A server that has not been started. */
  public NameServer server(NamedSettings settings) throws IOException, NamedFailure {
    NameServer server = NameServer.of(settings, Clock.systemUTC(), RANDOM);
    servers.add(server);
    return server;
  }

  /** A started primary of the zone, seeded. */
  public NameServer primary(NamedSettings settings) throws Exception {
    NameServer server = server(settings);
    seed(settings, ZONE, 1);
    server.apply(ZoneRole.PRIMARY, serving(spec(ZONE)));
    server.start();
    assertThat(server.zonesReady(ZoneRole.PRIMARY, List.of(ZONE), LIMIT)).isEmpty();
    return server;
  }

  /** A started secondary of the zone. */
  NameServer secondary(NamedSettings settings) throws Exception {
    NameServer server = server(settings);
    server.apply(ZoneRole.SECONDARY, serving(spec(ZONE)));
    server.start();
    return server;
  }

  /** These zones, the key of the members and that of the user. */
  Serving serving(ZoneSpec... zones) {
    return new Serving(members, List.of(zones), List.of(userKey));
  }

  ZoneSpec spec(Name zone) {
    return new ZoneSpec(
        zone, List.of(new Grant(userKey.name(), "zonesub ANY")), List.of(userKey.name()));
  }

  public static ZoneFiles files(NamedSettings settings) {
    return new ZoneFiles(settings.workDir(), Clock.systemUTC());
  }

  /** Puts a zone with one name server on the disk. */
  public void seed(NamedSettings settings, Name zone, long serial) throws IOException {
    Path seed = Files.createTempFile(folder, "seed", ".zone");
    Files.writeString(
        seed,
        """
        $TTL 60
        @ IN SOA ns hostmaster ( %d ; serial
             3600 60 604800 60 )
          NS ns
        ns A 127.0.0.1
        """
            .formatted(serial));
    files(settings).seed(zone, seed);
  }

  static SimpleResolver resolver(NameServer server) {
    SimpleResolver resolver = new SimpleResolver(server.address());
    resolver.setTCP(true);
    resolver.setTimeout(Duration.ofSeconds(10));
    return resolver;
  }

  /** Sends the update signed with the key; the RCODE. */
  static int send(NameServer server, Update update, TsigKey key) throws IOException {
    SimpleResolver resolver = resolver(server);
    resolver.setTSIGKey(key.tsig());
    return resolver.send(update).getRcode();
  }

  static int addHost(NameServer server, String host, TsigKey key) throws IOException {
    Update update = new Update(ZONE);
    update.add(
        new ARecord(
            Name.fromString(host, ZONE), DClass.IN, 60, InetAddress.getByName("192.0.2.1")));
    return send(server, update, key);
  }

  public static OptionalLong serial(NameServer server, Name zone) throws IOException {
    Message answer =
        resolver(server).send(Message.newQuery(Record.newRecord(zone, Type.SOA, DClass.IN)));
    return answer.getSection(Section.ANSWER).stream()
        .filter(SOARecord.class::isInstance)
        .mapToLong(soa -> ((SOARecord) soa).getSerial())
        .findFirst();
  }

  /** A port that is free for TCP and UDP now; it is the last to be given again. */
  static int freePort() {
    for (int tried = 0; tried < PORTS; tried++) {
      int port = LOWEST_PORT + NEXT_PORT.getAndIncrement() % PORTS;
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException("no free port from " + LOWEST_PORT + " on");
  }

  private static boolean isFree(int port) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (var _ = new ServerSocket(port, 1, loopback);
        var _ = new DatagramSocket(port, loopback)) {
      return true;
    } catch (BindException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    servers.forEach(NameServer::close);
  }
}
