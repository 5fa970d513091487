package dev.zonekeeper.dns.net;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One connection of a {@link DnsPool}: the messages in flight on it, each with an ID of its own.
 * All its state is guarded by the lock of the pool; a reader of its own hears of answers, and of
 * the end, at once.
 */
final class PooledConnection {
  private static final Duration SILENT = Duration.ofSeconds(1);

  private final Socket socket;
  private final FrameWriter writer;
  private final Map<Integer, PendingExchange> inFlight = new HashMap<>();
  private long lastUsed = System.nanoTime();

  /** When the last answer came, or the first of the messages in flight went. */
  private long heardAt = System.nanoTime();

  /** Whether all messages had been answered, and so read, when the last one came. */
  private volatile boolean lastCameAlone;

  private boolean closed;

  PooledConnection(Socket socket, Ending ending) throws IOException {
    this.socket = socket;
    // Or the kernel would deliver an update minutes after its client was told that it has failed.
    // From the start, for this process may be killed.
    socket.setSoLinger(true, 0);
    this.writer =
        new FrameWriter(socket.getOutputStream(), bytes -> {}, e -> ending.ended(this, reason(e)));
  }

  /** What the pool hears. */
  interface Ending {
    void ended(PooledConnection connection, String reason);
  }

  boolean hasRoom(int maxInFlight) {
    return !closed && inFlight.size() < maxInFlight;
  }

  /** Takes a message if there is room and its ID is free. */
  boolean accept(PendingExchange pending, int maxInFlight) {
    if (!hasRoom(maxInFlight)) {
      return false;
    }
    if (inFlight.isEmpty()) {
      heardAt = System.nanoTime();
    }
    boolean free = inFlight.putIfAbsent(pending.id(), pending) == null;
    if (free) {
      lastCameAlone = inFlight.size() == 1;
      lastUsed = System.nanoTime();
    }
    return free;
  }

  boolean idleSince(long before) {
    return inFlight.isEmpty() && lastUsed - before < 0;
  }

  /** Whether messages are under way, and none was answered for a while. */
  boolean isSilent() {
    return !inFlight.isEmpty() && System.nanoTime() - heardAt > SILENT.toNanos();
  }

  boolean isEmpty() {
    return inFlight.isEmpty();
  }

  int inFlight() {
    return inFlight.size();
  }

  void send(PendingExchange pending) {
    writer.offer(pending, () -> lastCameAlone);
  }

  Optional<PendingExchange> hears(int id) {
    heardAt = System.nanoTime();
    return Optional.ofNullable(inFlight.get(id));
  }

  void forget(PendingExchange pending) {
    inFlight.remove(pending.id(), pending);
  }

  /**
   * Closes the socket.
   *
   * @return the messages that will not be answered any more; empty when it was closed before
   */
  List<PendingExchange> close() {
    closed = true;
    writer.close();
    try {
      socket.close();
    } catch (IOException e) {
      // it is gone either way
    }
    List<PendingExchange> left = List.copyOf(inFlight.values());
    inFlight.clear();
    return left;
  }

  boolean isClosed() {
    return closed;
  }

  /** Hands each message that comes in to the pool, until the end. */
  void readAll(Consumer<byte[]> onMessage, Ending ending) {
    String reason = "the peer closed the connection";
    try {
      var in = new BufferedInputStream(socket.getInputStream(), 16 * 1024);
      for (var message = TcpFrames.read(in); message.isPresent(); message = TcpFrames.read(in)) {
        onMessage.accept(message.get());
      }
    } catch (IOException e) {
      reason = reason(e);
    }
    ending.ended(this, reason);
  }

  /** Some exceptions of sockets have no message. */
  static String reason(IOException e) {
    return Optional.ofNullable(e.getMessage()).orElse(e.getClass().getSimpleName());
  }
}
