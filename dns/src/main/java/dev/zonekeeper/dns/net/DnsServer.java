package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for DNS messages at some addresses, over UDP, TCP or both, and has each handled on a
 * virtual thread of its own. Each address has sockets of its own: an answer over UDP comes from
 * where it was asked for. Answers of one TCP connection go out as they finish (RFC 7766 6.2.1.1).
 * What clients may take is limited ({@link ServerLimits}) and what goes past a limit is counted
 * ({@link ServerEvent}); a client that is slow or silent holds up nobody but itself.
 */
public final class DnsServer implements AutoCloseable {

  /** How messages come in. */
  public enum Transport {
    UDP,
    TCP
  }

  private static final Logger log = LoggerFactory.getLogger(DnsServer.class);
  private static final int SHORT = 512;
  private static final Duration SAID_AGAIN_AFTER = Duration.ofSeconds(10);

  private final ServerLimits limits;
  private final Handler handler;
  private final Wakefulness wakefulness;
  private final InFlight messages;
  private final InFlight bytes;
  private final AtomicInteger arriving = new AtomicInteger();
  private final AtomicInteger unread = new AtomicInteger();
  private final Map<ServerEvent, LongAdder> counters =
      Stream.of(ServerEvent.values())
          .collect(Collectors.toUnmodifiableMap(Function.identity(), event -> new LongAdder()));
  private final Map<ServerEvent, Long> saidAt = new ConcurrentHashMap<>();
  private final Connections<TcpClientConnection> connections = new Connections<>();
  private final List<UdpListener> udp = new ArrayList<>();
  private final List<TcpListener> tcp = new ArrayList<>();
  private final List<InetSocketAddress> addresses = new ArrayList<>();
  private volatile boolean stopping;
  private volatile boolean closed;

  private DnsServer(ServerLimits limits, Handler handler, LongSupplier nanoTime) {
    this.wakefulness = new Wakefulness(nanoTime);
    this.limits = limits;
    this.handler = handler;
    this.messages = new InFlight(limits.inFlight());
    this.bytes = new InFlight(limits.inFlightBytes());
  }

  /**
   * Binds and starts.
   *
   * @param at at least one; port 0 takes one that is free, the same for all, UDP and TCP
   * @throws BindException an address is taken, or not one of this machine
   */
  public static DnsServer start(
      List<InetSocketAddress> at, Set<Transport> transports, ServerLimits limits, Handler handler)
      throws IOException {
    return start(at, transports, limits, handler, System::nanoTime);
  }

  /**
   * The same, for tests.
   *
   * @param nanoTime the clock by which it {@linkplain Exchange#mayBeOld has stood still}, like
   *     {@link System#nanoTime}
   */
  public static DnsServer start(
      List<InetSocketAddress> at,
      Set<Transport> transports,
      ServerLimits limits,
      Handler handler,
      LongSupplier nanoTime)
      throws IOException {
    DnsServer server = bind(at, transports, limits, handler, nanoTime);
    server.tcp.forEach(TcpListener::start);
    server.udp.forEach(UdpListener::start);
    Thread.ofVirtual().name("dns-sweeper").start(server::sweepAll);
    return server;
  }

  /** The same at one address. */
  public static DnsServer start(
      InetSocketAddress at, Set<Transport> transports, ServerLimits limits, Handler handler)
      throws IOException {
    return start(List.of(at), transports, limits, handler);
  }

  private static DnsServer bind(
      List<InetSocketAddress> at,
      Set<Transport> transports,
      ServerLimits limits,
      Handler handler,
      LongSupplier nanoTime)
      throws IOException {
    // A port that is free for TCP may not be for UDP.
    int attempts = at.getFirst().getPort() == 0 ? 10 : 1;
    while (true) {
      DnsServer server = new DnsServer(limits, handler, nanoTime);
      try {
        for (InetSocketAddress one : at) {
          server.listen(one, transports);
        }
        return server;
      } catch (IOException e) {
        server.close();
        if (--attempts == 0) {
          throw e;
        }
      }
    }
  }

  private void listen(InetSocketAddress at, Set<Transport> transports) throws IOException {
    InetSocketAddress here =
        at.getPort() == 0 && !addresses.isEmpty()
            ? new InetSocketAddress(at.getAddress(), address().getPort())
            : at;
    try {
      // TCP first: its port is never shared, so a second server on this address fails here.
      if (transports.contains(Transport.TCP)) {
        here = bindTcp(here);
      }
      if (transports.contains(Transport.UDP)) {
        here = bindUdp(here);
      }
      addresses.add(here);
    } catch (IOException e) {
      var named =
          new BindException("cannot listen on " + Addresses.format(here) + ": " + e.getMessage());
      named.initCause(e);
      throw named;
    }
  }

  /** Where it listens, or the first of several addresses. */
  public InetSocketAddress address() {
    return addresses.getFirst();
  }

  /** How often something happened since the start. */
  public long count(ServerEvent event) {
    return counters.get(event).sum();
  }

  /** TCP connections that are open now. */
  public int openConnections() {
    return connections.size();
  }

  /** Messages that are being handled now. */
  public int messagesInFlight() {
    return messages.all();
  }

  /**
   * Takes nothing new, gives what is in flight the time to be answered, and closes.
   *
   * @param atMost how long to wait for the answers
   */
  public void stop(Duration atMost) throws InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    stopping = true;
    closeAll(tcp);
    connections.all().forEach(TcpClientConnection::readNoMore);
    while ((messages.all() > 0 || connections.size() > 0) && System.nanoTime() - deadline < 0) {
      Thread.sleep(2);
    }
    close();
  }

  /** Closes everything at once. Handlers that are at work find their clients gone. */
  @Override
  public void close() {
    stopping = true;
    closed = true;
    closeAll(tcp);
    closeAll(udp);
    connections.all().forEach(TcpClientConnection::close);
  }

  Wakefulness wakefulness() {
    return wakefulness;
  }

  void happened(ServerEvent event) {
    counters.get(event).increment();
  }

  /** The same of a client at a limit: the log names one of them, once in a while. */
  void happened(ServerEvent event, InetAddress to) {
    happened(event);
    long now = System.nanoTime();
    Long said = saidAt.get(event);
    boolean isNews = said == null || now - said >= SAID_AGAIN_AFTER.toNanos();
    if (isNews && event != ServerEvent.IDLE_CLOSED) { // each client's last
      saidAt.put(event, now);
      log.info(
          "{} at {}: {}, {} in all",
          Addresses.format(to),
          Addresses.format(address()),
          event,
          count(event));
    }
  }

  /** The parts of messages that are still coming in became more by so many bytes, or fewer. */
  void arriving(int more) {
    arriving.addAndGet(more);
  }

  /** Who has the most in unfinished messages goes until those of the others have room. */
  void boundArriving() {
    bound(
        arriving,
        limits.arrivingBytes(),
        TcpClientConnection::arrivingBytes,
        ServerEvent.UNFINISHED_CLOSED);
  }

  /** Answers that clients have not read became more by so many bytes, or fewer. */
  void unread(int more) {
    unread.addAndGet(more);
  }

  /** Who leaves the most answers unread goes until those of the others have room. */
  void boundUnread() {
    bound(
        unread,
        limits.inFlightBytes(),
        TcpClientConnection::unreadBytes,
        ServerEvent.UNREAD_CLOSED);
  }

  private void bound(
      AtomicInteger all, int limit, ToIntFunction<TcpClientConnection> ofOne, ServerEvent why) {
    if (all.get() > limit) {
      synchronized (all) {
        while (all.get() > limit) {
          Optional<TcpClientConnection> most = connections.withMost(ofOne);
          if (most.isEmpty()) {
            return;
          }
          happened(why, most.get().from());
          most.get().close();
        }
      }
    }
  }

  /** A message came in over UDP. */
  void received(byte[] message, ServerExchange exchange) {
    happened(ServerEvent.UDP_MESSAGE);
    if (!stopping && keeps(message, exchange)) {
      handle(message, exchange, () -> {});
    }
  }

  /** Takes memory for a message until it has been handled; false: it has been refused. */
  boolean keeps(byte[] message, Exchange exchange) {
    boolean fits = bytes.take(Network.of(exchange.client().address()), counted(message));
    if (!fits) {
      refuse(message, exchange);
    }
    return fits;
  }

  /** Their number bounds what short messages take, so long ones cannot keep them out. */
  private static int counted(byte[] message) {
    return message.length > SHORT ? message.length : 0;
  }

  /**
   * Has a message handled that it {@link #keeps}.
   *
   * @param done run when it has been handled
   */
  void handle(byte[] message, ServerExchange exchange, Runnable done) {
    Network from = Network.of(exchange.client().address());
    if (message.length >= DnsHeader.LENGTH && messages.take(from, 1)) {
      start(
          () -> {
            exchange.begins();
            handler.handle(message, exchange);
          },
          exchange,
          () -> {
            bytes.giveBack(from, counted(message));
            messages.giveBack(from, 1);
            done.run();
          });
    } else {
      exchange.begins();
      refuse(message, exchange);
      bytes.giveBack(from, counted(message));
      done.run();
    }
  }

  private void start(Exchange.Work work, ServerExchange exchange, Runnable atLast) {
    Thread.startVirtualThread(() -> {
      try {
        work.run();
      } catch (IOException e) {
        happened(ServerEvent.HANDLER_FAILED);
        log.debug("{}: not answered: {}", exchange.client(), e.getMessage());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (Exception e) {
        happened(ServerEvent.HANDLER_FAILED);
        log.warn("{}: a message was not handled", exchange.client(), e);
      } finally {
        exchange
            .takePostponed()
            .ifPresentOrElse(
                later ->
                    later.event().whenComplete((_, _) -> start(later.rest(), exchange, atLast)),
                atLast);
      }
    });
  }

  private void refuse(byte[] message, Exchange exchange) {
    if (message.length < DnsHeader.LENGTH) {
      happened(ServerEvent.TOO_SHORT);
      return;
    }
    happened(ServerEvent.OVERLOADED, exchange.client().address());
    if (!DnsHeader.isResponse(message)) {
      try {
        exchange.answer(DnsHeader.servfail(message));
      } catch (IOException e) {
        log.debug("{}: not answered: {}", exchange.client(), e.getMessage());
      }
    }
  }

  private InetSocketAddress bindTcp(InetSocketAddress at) throws IOException {
    TcpListener listener = TcpListener.bind(at, wakefulness, this::accept);
    tcp.add(listener);
    return listener.address();
  }

  private InetSocketAddress bindUdp(InetSocketAddress at) throws IOException {
    UdpListener listener = UdpListener.bind(at, limits.udpReceiveBuffer(), this);
    udp.add(listener);
    return listener.address();
  }

  private void accept(Socket socket, boolean mayHaveWaited) throws IOException {
    if (connections.size() >= limits.tcpConnections() && !makeRoom(socket)) {
      happened(ServerEvent.CONNECTION_REFUSED, socket.getInetAddress());
      socket.close();
      return;
    }
    socket.setTcpNoDelay(true);
    int oldOctets = mayHaveWaited ? socket.getInputStream().available() : 0;
    var connection = new TcpClientConnection(socket, oldOctets, this, limits);
    connections.add(connection);
    Thread.ofVirtual()
        .name("dns-tcp")
        .start(() -> {
          connection.readAll();
          connections.remove(connection);
        });
    if (stopping) {
      connection.close();
    }
  }

  private boolean makeRoom(Socket newcomer) {
    Optional<TcpClientConnection> displaced =
        connections.displacedBy(Network.of(newcomer.getInetAddress()));
    displaced.ifPresent(connection -> {
      happened(ServerEvent.CONNECTION_DISPLACED, connection.from());
      connections.remove(connection);
      connection.close();
    });
    return displaced.isPresent();
  }

  private void sweepAll() {
    long shortest =
        Stream.of(limits.idle(), limits.read(), limits.write())
            .mapToLong(Duration::toMillis)
            .min()
            .orElseThrow();
    Duration interval = Duration.ofMillis(Math.clamp(shortest / 4, 5, 1000));
    while (!closed) {
      pause(interval);
      long now = System.nanoTime();
      int standstills = wakefulness.standstills();
      for (TcpClientConnection connection : connections.all()) {
        connection.lookAfterStandstill(standstills);
        connection.sweep(now);
      }
    }
  }

  static void pause(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  static void closeAll(List<? extends AutoCloseable> sockets) {
    for (AutoCloseable socket : sockets) {
      try {
        socket.close();
      } catch (Exception e) {
        log.warn("a socket could not be closed: {}", e.getMessage());
      }
    }
  }
}
