package dev.zonekeeper.dns.net;

import java.io.Closeable;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * A TCP connection for one question. Behind a load balancer one that is kept stays with a server
 * that hangs, while the others answer. An interrupt ends it.
 */
public final class OwnConnection implements Closeable {
  private final Socket socket;
  private final Duration patience;

  /**
   * Connects.
   *
   * @param patience how long it waits for that, and for each message; 1 ms to 24 days
   * @throws IOException a {@link SocketTimeoutException} if that is over
   */
  public OwnConnection(InetSocketAddress server, Duration patience) throws IOException {
    this(server, patience, patience);
  }

  private OwnConnection(InetSocketAddress server, Duration toConnect, Duration patience)
      throws IOException {
    this.patience = patience;
    this.socket = SocketChannel.open().socket();
    try {
      socket.setSendBufferSize(2 * TcpFrames.MAX_MESSAGE); // sending has no time limit
      socket.connect(server, (int) toConnect.toMillis());
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Connects, and returns when a query has been answered on that connection, with whatever RCODE.
   *
   * @param within how long it waits for each of the two; 1 ms to 24 days
   * @param patience how long it waits for each message after that
   * @throws IOException a {@link SocketTimeoutException} if there is no answer in time
   */
  public static OwnConnection tried(
      InetSocketAddress server, byte[] query, Duration within, Duration patience)
      throws IOException {
    OwnConnection connection = new OwnConnection(server, within, patience);
    try {
      connection.send(query);
      byte[] _ = connection.receive(within);
      return connection;
    } catch (IOException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /** How long it waits for each message. */
  public Duration patience() {
    return patience;
  }

  /** Sends a message of at most 65,535 octets. */
  public void send(byte[] message) throws IOException {
    TcpFrames.write(socket.getOutputStream(), message);
  }

  /**
   * The next message.
   *
   * @throws IOException a {@link SocketTimeoutException} if not all of it has come in time
   */
  public byte[] receive() throws IOException {
    return receive(patience);
  }

  private byte[] receive(Duration within) throws IOException {
    return TcpFrames.read(until(System.nanoTime() + within.toNanos()))
        .orElseThrow(() -> new EOFException("it has ended the connection early"));
  }

  private InputStream until(long end) throws IOException {
    return new FilterInputStream(socket.getInputStream()) {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
      }

      @Override
      public int read(byte[] into, int at, int most) throws IOException {
        long left = Duration.ofNanos(end - System.nanoTime()).toMillis();
        if (left <= 0) {
          throw new SocketTimeoutException("Read timed out");
        }
        socket.setSoTimeout((int) left);
        return in.read(into, at, most);
      }
    };
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
