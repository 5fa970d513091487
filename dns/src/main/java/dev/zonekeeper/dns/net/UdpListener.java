package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A UDP port of a {@link DnsServer}: several sockets, each with a reader that does nothing but take
 * messages out of the system's small buffer. Readers are virtual threads, for to start the handlers
 * from one costs half of what it costs from a platform thread.
 *
 * <p>An answer to a neighbour that is not there stays in its socket for seconds, and anybody can
 * ask in the name of one. So an answer that finds no room is dropped, and those to {@linkplain
 * Exchange#hasKey clients with a key} leave by a socket that no others use.
 */
final class UdpListener implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(UdpListener.class);

  private static final int MOST_SOCKETS = 16;

  /** In a flood a reader lets the handlers run after so many. */
  private static final int MESSAGES_IN_A_ROW = 64;

  private static final Duration READER_END = Duration.ofSeconds(1);

  /** The system counts so many octets for a datagram beside its own, at least. */
  private static final int OVERHEAD = 256;

  /** Thousands are answered when a batch is committed. The system may give less. */
  private static final int SEND_BUFFER = 1 << 20;

  private final DnsServer server;
  private final List<Reader> readers = new ArrayList<>();

  private UdpListener(DnsServer server) {
    this.server = server;
  }

  /**
   * Binds a port that nobody, of this process or another, has yet.
   *
   * @param receiveBuffer octets wanted of all sockets together
   */
  static UdpListener bind(InetSocketAddress at, int receiveBuffer, DnsServer server)
      throws IOException {
    var listener = new UdpListener(server);
    try {
      // It is kept, not closed: a program that is just being started has a copy for a moment.
      int given = listener.add(at, receiveBuffer).getOption(StandardSocketOptions.SO_RCVBUF);
      while (listener.readers.size() < Math.clamp(receiveBuffer / given, 2, MOST_SOCKETS)) {
        listener.add(listener.address(), receiveBuffer);
      }
      return listener;
    } catch (IOException e) {
      listener.close();
      throw e;
    }
  }

  private DatagramChannel add(InetSocketAddress at, int receiveBuffer) throws IOException {
    DatagramChannel channel = DatagramChannel.open();
    try {
      channel.setOption(StandardSocketOptions.SO_RCVBUF, receiveBuffer);
      channel.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER);
      channel.setOption(StandardSocketOptions.SO_REUSEPORT, !readers.isEmpty());
      channel.bind(at);
      channel.setOption(StandardSocketOptions.SO_REUSEPORT, true);
      channel.configureBlocking(false);
      readers.add(new Reader(channel));
      return channel;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  InetSocketAddress address() throws IOException {
    return (InetSocketAddress) readers.getFirst().channel.getLocalAddress();
  }

  void start() {
    readers.forEach(reader -> reader.thread.start());
  }

  @Override
  public void close() {
    DnsServer.closeAll(readers);
  }

  private final class Reader implements AutoCloseable {
    private final DatagramChannel channel;
    private final Backlog backlog;
    private final Selector selector;
    private final Thread thread = Thread.ofVirtual().name("dns-udp").unstarted(this::readAll);

    Reader(DatagramChannel channel) throws IOException {
      this.channel = channel;
      // Linux takes twice as much as it is asked for, and one datagram more.
      long room = 2L * channel.getOption(StandardSocketOptions.SO_RCVBUF) + 1;
      this.backlog = new Backlog(server.wakefulness(), room);
      this.selector = Selector.open();
      channel.register(selector, SelectionKey.OP_READ);
    }

    @SuppressWarnings("ThreadPriorityCheck") // virtual threads share their carriers by courtesy
    private void readAll() {
      ByteBuffer buffer = ByteBuffer.allocateDirect(TcpFrames.MAX_MESSAGE);
      for (int count = 1; channel.isOpen(); count++) {
        try {
          readNext(buffer);
          if (count % MESSAGES_IN_A_ROW == 0) {
            Thread.yield();
          }
        } catch (ClosedSelectorException e) {
          return;
        } catch (IOException e) {
          if (channel.isOpen()) {
            log.warn("UDP: a message could not be received: {}", e.getMessage());
          }
        }
      }
    }

    private void readNext(ByteBuffer buffer) throws IOException {
      boolean mayHoldOld = backlog.mayHoldOld();
      if (channel.receive(buffer.clear()) instanceof InetSocketAddress from) {
        byte[] message = new byte[buffer.flip().remaining()];
        buffer.get(message);
        boolean mayHaveWaited = backlog.mayHaveWaited(message.length + OVERHEAD);
        server.received(message, new UdpExchange(from, mayHaveWaited));
      } else if (mayHoldOld) {
        backlog.wasEmpty();
      } else {
        selector.select(_ -> {}, Backlog.PATIENCE_MILLIS);
      }
    }

    /** Frees the port before it returns: the system does that when the reader has let go of it. */
    @Override
    public void close() throws IOException {
      try (channel) {
        selector.close();
      }
      try {
        if (thread.isAlive()) {
          thread.join(READER_END);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private final class UdpExchange extends ServerExchange {
    private final InetSocketAddress from;
    private volatile boolean hasKey;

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
    public void hasKey() {
      hasKey = true;
    }

    @Override
    public void answer(byte[] message) throws IOException {
      Reader by = hasKey ? readers.getLast() : readers.getFirst();
      if (by.channel.send(ByteBuffer.wrap(message), from) == 0) {
        server.happened(ServerEvent.ANSWER_DROPPED, from.getAddress());
      }
    }

    @Override
    public void abort() {}
  }
}
