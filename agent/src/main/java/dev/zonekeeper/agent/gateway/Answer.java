package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.JoinedUpdate;
import dev.zonekeeper.dns.net.NotSentException;
import java.util.concurrent.CompletionStage;

/** What comes back for a message of a client. */
sealed interface Answer {

  /** Bytes that named wrote, to be handed on as they are. */
  final class Relayed implements Answer {
    private final byte[] bytes;

    Relayed(byte[] bytes) {
      this.bytes = bytes;
    }

    byte[] bytes() {
      return bytes;
    }

    /** For one who has sent the same under another ID (RFC 8945 section 4.2). */
    Relayed to(byte[] request) {
      if (bytes[0] == request[0] && bytes[1] == request[1]) {
        return this;
      }
      byte[] copy = bytes.clone();
      copy[0] = request[0];
      copy[1] = request[1];
      return new Relayed(copy);
    }

    /** Whether named says that it is done. */
    boolean isNoError() {
      return JoinedUpdate.isApplied(bytes);
    }
  }

  /**
   * The gateway answers by itself: SERVFAIL.
   *
   * @param effect what the message may have done
   * @param why what the client is told
   */
  record Failed(Effect effect, ExtendedError why) implements Answer {}

  /** All there is to say has been sent: the messages of a transfer, or nothing. */
  record Sent() implements Answer {}

  /**
   * None yet: the message waits, and needs no thread for that. Who gets this has to see to it that
   * the next step is taken, once.
   *
   * @param event what it waits for; that comes in any case
   */
  record Later(CompletionStage<?> event, Step next) implements Answer {}

  /** Work towards an answer. */
  interface Step {
    /**
     * Does it.
     *
     * @throws NotSentException nothing has happened: try again
     */
    Answer take() throws NotSentException, InterruptedException;
  }

  /** What a message may have done although no answer of named to it is given out. */
  enum Effect {
    /** Nothing: this member does not lead. It may be tried again wherever the leader is. */
    NOT_LEADER,
    /** Nothing: it has certainly not been handed to named. */
    NONE,
    /** Named has, or may have, received it. It must never be sent again by us. */
    UNKNOWN
  }

  static Failed notLeader(String why) {
    return new Failed(Effect.NOT_LEADER, new ExtendedError(ExtendedError.NOT_READY, why));
  }

  static Failed notTaken(String why) {
    return new Failed(Effect.NONE, new ExtendedError(ExtendedError.NOT_READY, why));
  }

  static Failed unknown(int code, String why) {
    return new Failed(Effect.UNKNOWN, new ExtendedError(code, why));
  }
}
