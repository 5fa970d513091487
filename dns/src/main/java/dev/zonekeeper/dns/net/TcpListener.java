package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP port of a {@link DnsServer}, and the thread that accepts connections on it. */
final class TcpListener implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DnsServer.class);
  private static final Duration ACCEPT_PAUSE = Duration.ofMillis(100);
  private static final Duration ACCEPTOR_END = Duration.ofSeconds(1);

  /** So many connections the system keeps, and one more. */
  private static final int BACKLOG = 4096;

  private final ServerSocketChannel channel;
  private final InetSocketAddress address;
  private final Backlog backlog;
  private final Taker taker;
  private final Selector selector;
  private final Thread acceptor =
      Thread.ofPlatform().daemon().name("dns-accept").unstarted(this::acceptAll);

  /** What becomes of a connection; it is closed if this throws. */
  interface Taker {
    /**
     * Takes it.
     *
     * @param mayHaveWaited whether it may have been made while this process stood still
     */
    void take(Socket connection, boolean mayHaveWaited) throws IOException;
  }

  private TcpListener(
      ServerSocketChannel channel, InetSocketAddress address, Backlog backlog, Taker taker)
      throws IOException {
    this.channel = channel;
    this.address = address;
    this.backlog = backlog;
    this.taker = taker;
    this.selector = Selector.open();
    channel.register(selector, SelectionKey.OP_ACCEPT);
  }

  static TcpListener bind(InetSocketAddress at, Wakefulness wakefulness, Taker taker)
      throws IOException {
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      channel.bind(at, BACKLOG).configureBlocking(false);
      var bound = new InetSocketAddress(at.getAddress(), channel.socket().getLocalPort());
      return new TcpListener(channel, bound, new Backlog(wakefulness, BACKLOG + 2), taker);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  InetSocketAddress address() {
    return address;
  }

  void start() {
    acceptor.start();
  }

  private void acceptAll() {
    while (channel.isOpen()) {
      try {
        acceptNext();
      } catch (ClosedSelectorException e) {
        return;
      } catch (IOException e) {
        if (channel.isOpen()) {
          log.warn("{}: a TCP connection could not be accepted: {}", address, e.getMessage());
          DnsServer.pause(ACCEPT_PAUSE);
        }
      }
    }
  }

  private void acceptNext() throws IOException {
    boolean mayHoldOld = backlog.mayHoldOld();
    SocketChannel connection = channel.accept();
    if (connection != null) {
      try {
        taker.take(connection.socket(), backlog.mayHaveWaited(1));
      } catch (IOException gone) {
        connection.close();
      }
    } else if (mayHoldOld) {
      backlog.wasEmpty();
    } else {
      selector.select(_ -> {}, Backlog.PATIENCE_MILLIS);
    }
  }

  /**
   * Frees the port before it returns: until the acceptor has let go of it, the system goes on to
   * make connections that nobody will serve.
   */
  @Override
  public void close() throws IOException {
    try (channel) {
      selector.close();
    }
    try {
      if (acceptor.isAlive()) {
        acceptor.join(ACCEPTOR_END);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
