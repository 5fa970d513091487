package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class RecordCursorTest {
  private static final int RECORDS = 1_000;

  /** Each is eleven zeros: the root, of type 0, without data. */
  private static byte[] large() {
    return ByteBuffer.allocate(Wire.HEADER + 11 * RECORDS)
        .putShort(Wire.AUTHORITY_AT, (short) RECORDS)
        .array();
  }

  /** All other carriers are taken, so the heartbeat has no other way. */
  @Test
  void a_walk_over_a_large_message_lets_another_virtual_thread_by() throws Exception {
    int others = Runtime.getRuntime().availableProcessors() - 1;
    var taken = new CountDownLatch(others);
    var hasBeaten = new AtomicBoolean();
    var inTime = new CompletableFuture<Boolean>();
    for (int i = 0; i < others; i++) {
      Thread.startVirtualThread(() -> {
        taken.countDown();
        while (!inTime.isDone()) {
          Thread.onSpinWait();
        }
      });
    }
    taken.await();

    Thread.startVirtualThread(() -> {
      Thread.startVirtualThread(() -> hasBeaten.set(true));
      RecordCursor cursor = new RecordCursor(large());
      while (cursor.next()) {
        Thread.onSpinWait();
      }
      inTime.complete(hasBeaten.get());
    });

    assertThat(inTime.get()).isTrue();
  }
}
