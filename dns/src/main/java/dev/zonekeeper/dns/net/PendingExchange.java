package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

/** A message of a pool and the answer that is waited for. */
final class PendingExchange implements FrameWriter.Outgoing {

  private enum Stage {
    WAITING,
    BEGUN,
    WITHDRAWN
  }

  private volatile byte[] message;
  private boolean mayChangeId;
  private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
  private final DnsPool.Parts parts;
  private Stage stage = Stage.WAITING;
  private volatile IOException refusal;

  PendingExchange(byte[] message, DnsPool.Parts parts) {
    this.message = message;
    this.parts = parts;
  }

  /** For an answer of one message. */
  static PendingExchange underAnyId(byte[] message) {
    var pending = new PendingExchange(message, _ -> true);
    pending.mayChangeId = true;
    return pending;
  }

  /** Before it is on a connection. False: it must keep its own. */
  boolean takesAnotherId() {
    if (mayChangeId) {
      message = DnsHeader.withId(message, ThreadLocalRandom.current().nextInt(1 << 16));
    }
    return mayChangeId;
  }

  @Override
  public byte[] message() {
    return message;
  }

  int id() {
    return DnsHeader.id(message);
  }

  CompletableFuture<byte[]> answer() {
    return answer;
  }

  /** Whether that message of the answer is the last that is wanted. */
  boolean endsWith(byte[] part) {
    try {
      return parts.take(part);
    } catch (IOException e) {
      refusal = e;
    } catch (RuntimeException e) { // or nobody would read this connection any more
      refusal = new IOException(e);
    }
    return true;
  }

  /** Why the rest of the answer is not wanted, if so. */
  Optional<IOException> refusal() {
    return Optional.ofNullable(refusal);
  }

  @Override
  public synchronized boolean begin() {
    if (stage == Stage.WAITING) {
      stage = Stage.BEGUN;
    }
    return stage == Stage.BEGUN;
  }

  /** Whether not a byte of it has been, or will be, written. */
  synchronized boolean withdraw() {
    if (stage == Stage.WAITING) {
      stage = Stage.WITHDRAWN;
    }
    return stage == Stage.WITHDRAWN;
  }

  /** Ends the wait because the connection was lost. */
  void fail(String reason) {
    answer.completeExceptionally(
        withdraw()
            ? new NotSentException("not sent: " + reason)
            : new OutcomeUnknownException("sent, but no answer: " + reason));
  }
}
