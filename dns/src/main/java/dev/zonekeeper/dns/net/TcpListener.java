package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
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

  /** Java says that none has come, too, if the thread has had no processor before it looked. */
  private static final int EMPTY_IN_A_ROW = 2;

  private final ServerSocket socket;
  private final Thread acceptor;

  /** What becomes of a connection; what it throws is logged. */
  interface Taker {
    /**
     * Takes it.
     *
     * @param mayHaveWaited whether it may have been made while this process stood still
     */
    void take(Socket connection, boolean mayHaveWaited) throws IOException;
  }

  private TcpListener(ServerSocket socket, Backlog backlog, Taker taker) {
    this.socket = socket;
    this.acceptor =
        Thread.ofPlatform().daemon().name("dns-accept").unstarted(() -> acceptAll(backlog, taker));
  }

  static TcpListener bind(InetSocketAddress at, Wakefulness wakefulness, Taker taker)
      throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      socket.bind(at, BACKLOG);
      return new TcpListener(socket, new Backlog(wakefulness, BACKLOG + 2), taker);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  InetSocketAddress address() {
    return (InetSocketAddress) socket.getLocalSocketAddress();
  }

  void start() {
    acceptor.start();
  }

  private void acceptAll(Backlog backlog, Taker taker) {
    int empty = 0;
    while (!socket.isClosed()) {
      boolean mayHoldOld = backlog.mayHoldOld();
      try {
        socket.setSoTimeout(mayHoldOld ? 1 : Backlog.PATIENCE_MILLIS);
        Socket connection = socket.accept();
        empty = 0;
        taker.take(connection, backlog.mayHaveWaited(1));
      } catch (SocketTimeoutException none) {
        if (mayHoldOld && ++empty == EMPTY_IN_A_ROW) {
          empty = 0;
          backlog.wasEmpty();
        }
      } catch (IOException e) {
        if (!socket.isClosed()) {
          log.warn("{}: a TCP connection could not be accepted: {}", address(), e.getMessage());
          DnsServer.pause(ACCEPT_PAUSE);
        }
      }
    }
  }

  /**
   * Frees the port before it returns: until the acceptor has let go of it, the system goes on to
   * make connections that nobody will serve.
   */
  @Override
  public void close() throws IOException {
    socket.close();
    try {
      if (acceptor.isAlive()) {
        acceptor.join(ACCEPTOR_END);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
