package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.PointerChains;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.Request;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.xbill.DNS.Opcode;

/**
 * Places for long updates that no key of ours has signed, and for those whose names are costly to
 * read; to be taken before they are. One can have a million labels and compression pointers to
 * follow, and a hundred at once leave heartbeats no processor.
 */
final class CostlyUpdates {
  private static final int LONG = 1024;
  private static final int AT_ONCE = 2;
  private static final long PATIENCE_MILLIS = 1000;

  private final Semaphore places = new Semaphore(AT_ONCE, true);
  private final Replies replies;

  CostlyUpdates(Replies replies) {
    this.replies = replies;
  }

  /** Whether it is one; it may be any octets. */
  boolean include(byte[] message) {
    return message.length > LONG
        && (message[2] & 0xFF) >> 3 == Opcode.UPDATE // and no response
        && (!replies.isFromClient(new Request(message)) || PointerChains.areCostly(message));
  }

  /** Whether there was a place in time. If so, it has to be left. */
  boolean enter() throws InterruptedException {
    return places.tryAcquire(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
  }

  void leave() {
    places.release();
  }
}
