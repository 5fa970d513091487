package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The writing half of a TCP connection. Many threads hand over messages; one virtual thread, which
 * lives as long as there is something to write, gathers what has come together into one write. So
 * nobody who hands a message over waits for a peer that does not read; who would rather wait calls
 * {@link #awaitRoom} before.
 */
final class FrameWriter {

  /** A message on its way out. */
  interface Outgoing {
    byte[] message();

    /** Called right before the first byte is written. False: it is withdrawn, write none of it. */
    default boolean begin() {
      return true;
    }
  }

  private static final int MAX_BATCH = 64 * 1024;

  /** Half of the smallest buffer that Linux gives a socket. */
  private static final int FITS_ANY_SOCKET = 2048;

  private final OutputStream out;
  private final IntConsumer unread;
  private final Consumer<IOException> onFailure;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition space = lock.newCondition();
  private final ArrayDeque<Outgoing> waiting = new ArrayDeque<>();
  private int unreadBytes;
  private int writingBytes;
  private boolean running;
  private boolean closed;
  private volatile long writingSince;

  /**
   * @param unread told by how many bytes the messages that are not written yet become more, or,
   *     when negative, fewer. Called with a lock held
   * @param onFailure called once when a write fails, on the writing thread
   */
  FrameWriter(OutputStream out, IntConsumer unread, Consumer<IOException> onFailure) {
    this.out = out;
    this.unread = unread;
    this.onFailure = onFailure;
  }

  /**
   * Hands a message over and returns at once; what becomes of it, its {@code begin} will hear.
   *
   * @return false: the connection is closed
   */
  boolean offer(Outgoing frame) {
    lock.lock();
    try {
      if (!closed) {
        add(frame);
      }
      return !closed;
    } finally {
      lock.unlock();
    }
  }

  /**
   * The same without waking another thread, if the message is short and the peer has read all
   * before it: the system takes it at once then.
   *
   * @param isAllRead asked with a lock held
   */
  void offer(Outgoing frame, BooleanSupplier isAllRead) {
    List<Outgoing> batch;
    lock.lock();
    try {
      if (closed
          || running
          || frame.message().length > FITS_ANY_SOCKET
          || !isAllRead.getAsBoolean()) {
        offer(frame);
        return;
      }
      running = true;
      add(frame);
      batch = next();
    } finally {
      lock.unlock();
    }
    List<Outgoing> more = writeThenNext(batch);
    if (!more.isEmpty()) {
      Thread.ofVirtual().name("dns-writer").start(() -> drain(more));
    }
  }

  /**
   * Waits while as many bytes as that have not been written yet.
   *
   * @throws IOException the connection is closed
   */
  void awaitRoom(int most) throws IOException, InterruptedException {
    lock.lock();
    try {
      while (unreadBytes >= most && !closed) {
        space.await();
      }
      if (closed) {
        throw new IOException("the connection is closed");
      }
    } finally {
      lock.unlock();
    }
  }

  /** Bytes of messages that have not been written yet. */
  int unreadBytes() {
    lock.lock();
    try {
      return unreadBytes;
    } finally {
      lock.unlock();
    }
  }

  /** When the write that is under way began, in nanoseconds of the system's timer; 0: none is. */
  long writingSince() {
    return writingSince;
  }

  /** Whether everything handed over has been written. */
  boolean idle() {
    lock.lock();
    try {
      return !running;
    } finally {
      lock.unlock();
    }
  }

  /** Waits until everything handed over has been written, or the connection is closed. */
  void awaitWritten() throws InterruptedException {
    lock.lock();
    try {
      while (running && !closed) {
        space.await();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Forgets what is not written yet and takes nothing more. */
  void close() {
    lock.lock();
    try {
      closed = true;
      waiting.clear();
      writingBytes = 0;
      count(-unreadBytes);
      space.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private void add(Outgoing frame) {
    waiting.add(frame);
    count(frame.message().length);
    if (!running) {
      running = true;
      Thread.ofVirtual().name("dns-writer").start(() -> drain(next()));
    }
  }

  private void count(int more) {
    unreadBytes += more;
    unread.accept(more);
  }

  private void drain(List<Outgoing> first) {
    List<Outgoing> batch = first;
    while (!batch.isEmpty()) {
      batch = writeThenNext(batch);
    }
  }

  private List<Outgoing> writeThenNext(List<Outgoing> batch) {
    try {
      write(batch);
      return next();
    } catch (IOException e) {
      close();
      next();
      onFailure.accept(e);
      return List.of();
    }
  }

  /**
   * What is to be written next, as much as goes into one write, for what came before is done with;
   * empty: this thread's work ends.
   */
  private List<Outgoing> next() {
    lock.lock();
    try {
      count(-writingBytes);
      writingBytes = 0;
      List<Outgoing> batch = new ArrayList<>(waiting.size());
      while (!waiting.isEmpty() && writingBytes < MAX_BATCH) {
        Outgoing frame = waiting.poll();
        writingBytes += frame.message().length;
        batch.add(frame);
      }
      space.signalAll();
      running = !batch.isEmpty();
      return batch;
    } finally {
      lock.unlock();
    }
  }

  private void write(List<Outgoing> batch) throws IOException {
    batch.removeIf(frame -> !frame.begin());
    byte[] buffer = new byte[batch.stream().mapToInt(frame -> frame.message().length + 2).sum()];
    int end = 0;
    for (Outgoing frame : batch) {
      end = TcpFrames.put(frame.message(), buffer, end);
    }
    writingSince = System.nanoTime() | 1;
    out.write(buffer);
    writingSince = 0;
  }
}
