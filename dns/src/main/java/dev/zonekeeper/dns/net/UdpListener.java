package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One UDP socket and its reader, which does nothing but take messages out of the system's small
 * buffer. The reader is a virtual thread, for to start the handlers from one costs half of what it
 * costs from a platform thread; in a flood it lets the handlers run from time to time.
 */
final class UdpListener implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(UdpListener.class);

  private static final int MESSAGES_IN_A_ROW = 64;
  private static final Duration READER_END = Duration.ofSeconds(1);

  /** The system counts so many octets for a datagram beside its own, at least. */
  private static final int OVERHEAD = 256;

  private final DatagramChannel channel;
  private final Backlog backlog;
  private final byte[] buffer = new byte[TcpFrames.MAX_MESSAGE];
  private final DnsServer server;
  private final Thread reader;

  private UdpListener(DatagramChannel channel, DnsServer server) throws IOException {
    this.channel = channel;
    // Linux takes twice as much as it is asked for, and one datagram more.
    this.backlog = new Backlog(server.wakefulness(), 2L * receiveBuffer() + 1);
    this.server = server;
    this.reader = Thread.ofVirtual().name("dns-udp").unstarted(this::readAll);
  }

  /**
   * Binds a socket whose port others of this process can share.
   *
   * @param first whether nobody, of this process or another, may have the port yet
   */
  static UdpListener bind(InetSocketAddress at, boolean first, int receiveBuffer, DnsServer server)
      throws IOException {
    DatagramChannel channel = DatagramChannel.open();
    try {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBuffer);
      channel.setOption(StandardSocketOptions.SO_REUSEPORT, !first);
      channel.bind(at);
      channel.socket().setSoTimeout(Backlog.PATIENCE_MILLIS);
      channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      return new UdpListener(channel, server);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  InetSocketAddress address() throws IOException {
    return (InetSocketAddress) channel.getLocalAddress();
  }

  /** Bytes of the system's receive buffer, at least. */
  int receiveBuffer() throws IOException {
    return channel.getOption(StandardSocketOptions.SO_RCVBUF);
  }

  void start() {
    reader.start();
  }

  @SuppressWarnings("ThreadPriorityCheck") // virtual threads share their carriers by courtesy
  private void readAll() {
    for (int count = 1; channel.isOpen(); count++) {
      try {
        if (backlog.mayHoldOld()) {
          readWhatWaits();
        } else {
          awaitNext();
        }
        if (count % MESSAGES_IN_A_ROW == 0) {
          Thread.yield();
        }
      } catch (SocketTimeoutException none) {
        // Time to look at the backlog.
      } catch (IOException e) {
        if (channel.isOpen()) {
          log.warn("UDP: a message could not be received: {}", e.getMessage());
        }
      }
    }
  }

  private void awaitNext() throws IOException {
    if (!channel.isBlocking()) {
      channel.configureBlocking(true);
    }
    var packet = new DatagramPacket(buffer, buffer.length);
    channel.socket().receive(packet);
    received(packet.getSocketAddress(), packet.getLength());
  }

  private void readWhatWaits() throws IOException {
    channel.configureBlocking(false);
    ByteBuffer into = ByteBuffer.wrap(buffer);
    SocketAddress from = channel.receive(into);
    if (from == null) {
      backlog.wasEmpty();
    } else {
      received(from, into.position());
    }
  }

  private void received(SocketAddress from, int length) {
    var exchange =
        new UdpExchange((InetSocketAddress) from, backlog.mayHaveWaited(length + OVERHEAD));
    server.received(Arrays.copyOf(buffer, length), exchange);
  }

  /** Frees the port before it returns: the system does that when the reader has let go of it. */
  @Override
  public void close() throws IOException {
    channel.close();
    try {
      if (reader.isAlive()) {
        reader.join(READER_END);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class UdpExchange extends ServerExchange {

    private final InetSocketAddress from;

    UdpExchange(InetSocketAddress from, boolean mayHaveWaited) {
      super(server.wakefulness(), mayHaveWaited);
      this.from = from;
    }

    @Override
    public ClientAddress client() {
      return new ClientAddress(from.getAddress(), from.getPort());
    }

    @Override
    public boolean tcp() {
      return false;
    }

    @Override
    public void answer(byte[] message) throws IOException {
      channel.send(ByteBuffer.wrap(message), from);
    }

    @Override
    public void abort() {}
  }
}
