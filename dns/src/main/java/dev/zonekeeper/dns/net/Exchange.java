package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** One message of a client, and the way back to that client. */
public interface Exchange {

  /** Who sent the message. */
  ClientAddress client();

  /** Whether the message came over TCP; else over UDP. */
  boolean tcp();

  /**
   * Whether this process has stood still for more than 5 s since the message may have come, however
   * late after that it was read. Its client may have sent it elsewhere meanwhile.
   */
  default boolean mayBeOld() {
    return false;
  }

  /**
   * The message is signed with a key of the cluster: no answers to strangers are to be in the way
   * of its own. Does nothing over TCP.
   */
  default void hasKey() {}

  /**
   * Sends the answer. Not to be called for a message that is to be dropped. It waits for nobody: a
   * client that does not read its answers loses its connection when they are too many, and a
   * datagram for which the system has no room is dropped.
   *
   * @throws IOException the client is gone
   */
  void answer(byte[] message) throws IOException;

  /**
   * Sends one of the messages of a transfer, and waits before it while the client reads slowly.
   *
   * @throws IOException the client is gone
   */
  default void part(byte[] message) throws IOException {
    answer(message);
  }

  /** A part of what is done with a message; may block. */
  @FunctionalInterface
  interface Work {
    /** Does it, on a virtual thread of its own. */
    void run() throws Exception;
  }

  /**
   * Has the rest done when the handler has returned and the event has come, or failed. Meanwhile
   * the message is in flight, and has no thread.
   *
   * @param rest may call this again
   * @throws IllegalStateException the same part of the work has called it before
   */
  default void goOnAfter(CompletionStage<?> event, Work rest) {
    throw new UnsupportedOperationException("only a server can go on later");
  }

  /**
   * Closes the client's TCP connection: the only way to say that the rest of a transfer will not
   * come. Does nothing over UDP.
   */
  void abort();

  /** Whether, and how, a client's TCP connection has ended. */
  enum End {
    NOT_YET,
    /** The client has ended it, or has not got everything. */
    BY_CLIENT,
    /** This side has ended it, and the client may have got everything. */
    BY_SERVER
  }

  /** Waits until the client's TCP connection is over, but not longer than that. */
  default End awaitEnd(Duration atMost) throws InterruptedException {
    throw new UnsupportedOperationException("UDP has no connection to wait for");
  }

  /**
   * When the client ends this TCP connection, nothing is to be left of it at either side, not even
   * the minute for which its port would be taken (RFC 9293 section 3.6.1, TIME-WAIT): for a client
   * that ends thousands, and reads nothing more once it has said so. Does nothing over UDP.
   */
  default void leavesNothing() {}

  /** What the handler has noted for this TCP connection; null when nothing, and always over UDP. */
  default Object note() {
    return null;
  }

  /**
   * Notes for this TCP connection who the client has proved to be. When the port is full,
   * connections without a note go first.
   */
  default void note(Object note) {
    throw new UnsupportedOperationException("UDP has no connection to note something for");
  }
}
