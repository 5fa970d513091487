package dev.zonekeeper.dns.net;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A TCP connection of a client: read by a virtual thread of its own, each message handled on
 * another, answers written as they come. The server's sweeper looks at it from time to time and
 * closes it when it takes too long.
 */
final class TcpClientConnection implements Connections.Held {

  private static final int INPUT_BUFFER = 2048;

  /** How long a client may leave an answer unread before it counts as idle. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** So much of a message comes in whatever others hold: most updates and queries are no longer. */
  private static final int UNRESERVED = 512;

  /** So much is read before others come first; a short message counts as {@link #LEAST_OCTETS}. */
  private static final int OCTETS_IN_A_ROW = 16 << 10;

  private static final int LEAST_OCTETS = 128;

  /** Who ended the connection. What the client has not read in time counts as its own end of it. */
  private enum EndedBy {
    CLIENT,
    THIS_SIDE
  }

  private final Socket socket;
  private final DnsServer server;
  private final ServerLimits limits;
  private final FrameWriter writer;
  private final Semaphore slots;
  private final Semaphore begun = new Semaphore(0);
  private final CompletableFuture<EndedBy> end = new CompletableFuture<>();
  private final ClientAddress client;
  private final Network network;
  private final AtomicInteger arriving = new AtomicInteger();
  private volatile long lastActive = System.nanoTime();
  private volatile long readingSince;
  private volatile Object note;
  private volatile boolean leavesNothing;
  private volatile boolean awaitsMessage;

  /** The standstills of which it is known what has come during them: {@link #oldOctets}. */
  private volatile int standstills;

  private int oldOctets;
  private int octetsInThisRow;
  private int handlersInThisRow;

  /**
   * @param oldOctets so many of those that it begins with {@linkplain Exchange#mayBeOld may be old}
   */
  TcpClientConnection(Socket socket, int oldOctets, DnsServer server, ServerLimits limits)
      throws IOException {
    this.socket = socket;
    this.oldOctets = oldOctets;
    this.standstills = server.wakefulness().standstills();
    this.server = server;
    this.limits = limits;
    this.writer = new FrameWriter(socket.getOutputStream(), server::unread, e -> over());
    this.slots = new Semaphore(limits.inFlightPerConnection());
    var from = (InetSocketAddress) socket.getRemoteSocketAddress();
    this.client = new ClientAddress(from.getAddress(), from.getPort());
    this.network = Network.of(from.getAddress());
  }

  /** Reads until the end and returns when the last message is answered or the socket closed. */
  void readAll() {
    try {
      var in = new BufferedInputStream(socket.getInputStream(), INPUT_BUFFER);
      while (readMessage(in)) {
        lastActive = System.nanoTime();
      }
      end.complete(EndedBy.CLIENT);
      slots.acquire(limits.inFlightPerConnection());
      writer.awaitWritten();
      if (leavesNothing) {
        socket.setSoLinger(true, 0); // closed with RST
      }
    } catch (IOException e) {
      // The client is gone, or the sweeper closed the socket: nobody is left to be told.
      end.complete(EndedBy.CLIENT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      TcpClientConnection.this.close();
    }
  }

  InetAddress from() {
    return client.address();
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public boolean isIdle() {
    return slots.availablePermits() == limits.inFlightPerConnection()
        && (writer.idle() || since(writer.writingSince(), System.nanoTime()) > PATIENCE.toNanos());
  }

  @Override
  public boolean isKnown() {
    return note != null;
  }

  /** Of answers. */
  int unreadBytes() {
    return writer.unreadBytes();
  }

  /** What is taken for a message that has not come in whole. */
  int arrivingBytes() {
    return arriving.get();
  }

  @Override
  public long lastActive() {
    return lastActive;
  }

  /** Closes the socket when it has taken too long at anything. */
  void sweep(long now) {
    if (since(writer.writingSince(), now) > limits.write().toNanos()) {
      end.complete(EndedBy.CLIENT);
      giveUp(ServerEvent.WRITE_TIMED_OUT);
    } else if (since(readingSince, now) > limits.read().toNanos()) {
      giveUp(ServerEvent.READ_TIMED_OUT);
    } else if (readingSince == 0
        && slots.availablePermits() == limits.inFlightPerConnection()
        && writer.idle()
        && now - lastActive > limits.idle().toNanos()) {
      giveUp(ServerEvent.IDLE_CLOSED);
    }
  }

  /** If nothing has come during the last standstill, what comes from now on is not old. */
  void lookAfterStandstill(int standstillsNow) {
    try {
      if (standstills != standstillsNow
          && socket.getInputStream().available() == 0
          && awaitsMessage) {
        standstills = standstillsNow;
      }
    } catch (IOException e) {
      // Nothing more will come.
    }
  }

  /** What has come in is still answered, then the connection is closed. */
  void readNoMore() {
    end.complete(EndedBy.THIS_SIDE);
    try {
      socket.shutdownInput();
    } catch (IOException e) {
      TcpClientConnection.this.close();
    }
  }

  void close() {
    end.complete(EndedBy.THIS_SIDE);
    writer.close();
    reserve(0);
    try {
      socket.close();
    } catch (IOException e) {
      // it is gone either way
    }
  }

  private void over() {
    end.complete(EndedBy.CLIENT);
    TcpClientConnection.this.close();
  }

  private static long since(long start, long now) {
    return start == 0 ? 0 : now - start;
  }

  private void giveUp(ServerEvent why) {
    if (!socket.isClosed()) {
      server.happened(why, from());
      TcpClientConnection.this.close();
    }
  }

  /** Reads one message and has it handled. False: the client sends nothing more. */
  private boolean readMessage(InputStream in) throws IOException, InterruptedException {
    writer.awaitRoom(limits.unreadBytes());
    awaitsMessage = true;
    int high = in.read();
    awaitsMessage = false;
    if (high < 0) {
      return false;
    }
    readingSince = System.nanoTime() | 1;
    int low = in.read();
    if (low < 0) {
      throw new EOFException("the stream ended within a length prefix");
    }
    int length = (high << 8) | low;
    if (length > limits.messageBytes()) {
      server.happened(ServerEvent.OVERSIZED);
      end.complete(EndedBy.THIS_SIDE);
      return false;
    }
    byte[] message = receive(in, length);
    readingSince = 0;
    server.happened(ServerEvent.TCP_MESSAGE);
    var exchange = new TcpExchange(mayHaveWaited(2 + length, in));
    if (server.keeps(message, exchange)) {
      slots.acquire();
      handlersInThisRow++;
      server.handle(message, exchange, this::handled);
    }
    octetsInThisRow += Math.max(length, LEAST_OCTETS);
    if (octetsInThisRow >= OCTETS_IN_A_ROW) {
      giveWay();
    }
    return true;
  }

  /** Of the message that has just been read, with so many octets. */
  private boolean mayHaveWaited(int octets, InputStream in) throws IOException {
    int now = server.wakefulness().standstills();
    if (standstills != now) {
      standstills = now;
      oldOctets = octets + in.available();
    }
    boolean may = oldOctets > 0;
    oldOctets = Math.max(0, oldOctets - octets);
    return may;
  }

  /**
   * Waits until the handlers of this row have begun, so that no heartbeat finds thousands before
   * it. Java's scheduler stays with one of its queues until that is empty, and readers and their
   * handlers would keep each other in theirs: a timer takes this thread out of it.
   */
  private void giveWay() throws InterruptedException {
    begun.acquire(handlersInThisRow);
    Thread.sleep(Duration.ofNanos(1));
    handlersInThisRow = 0;
    octetsInThisRow = 0;
  }

  /** Memory is taken as the bytes come in, for anybody can claim to have 64 KiB to send. */
  private byte[] receive(InputStream in, int length) throws IOException {
    byte[] message = new byte[Math.min(length, UNRESERVED)];
    int have = 0;
    while (true) {
      have += in.readNBytes(message, have, message.length - have);
      if (have < message.length) {
        throw new EOFException("the stream ended within a message");
      }
      if (have == length) {
        reserve(0);
        return message;
      }
      int next = Math.min(length, have * 4);
      reserve(next);
      server.boundArriving();
      message = Arrays.copyOf(message, next);
    }
  }

  private void reserve(int bytes) {
    server.arriving(bytes - arriving.getAndSet(bytes));
  }

  private void handled() {
    lastActive = System.nanoTime();
    slots.release();
  }

  private final class TcpExchange extends ServerExchange {
    TcpExchange(boolean mayHaveWaited) {
      super(server.wakefulness(), mayHaveWaited);
    }

    @Override
    void begins() {
      begun.release();
    }

    @Override
    public ClientAddress client() {
      return client;
    }

    @Override
    public boolean tcp() {
      return true;
    }

    @Override
    public void answer(byte[] message) throws IOException {
      TcpFrames.requireFits(message);
      if (!writer.offer(() -> message)) {
        throw new IOException("the connection is closed");
      }
      lastActive = System.nanoTime();
      server.boundUnread();
    }

    @Override
    public void part(byte[] message) throws IOException {
      try {
        writer.awaitRoom(limits.unreadBytes());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while the client did not read its answers", e);
      }
      answer(message);
    }

    @Override
    public void leavesNothing() {
      leavesNothing = true;
    }

    @Override
    public Object note() {
      return note;
    }

    @Override
    public void note(Object noted) {
      note = noted;
    }

    @Override
    public void abort() {
      TcpClientConnection.this.close();
    }

    @Override
    public End awaitEnd(Duration atMost) throws InterruptedException {
      try {
        return end.get(atMost.toNanos(), TimeUnit.NANOSECONDS) == EndedBy.CLIENT
            ? End.BY_CLIENT
            : End.BY_SERVER;
      } catch (TimeoutException notYet) {
        return End.NOT_YET;
      } catch (ExecutionException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
