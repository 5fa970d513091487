package dev.zonekeeper.operator.server;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.xbill.DNS.Record;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/**
 * A full transfer that is given up when no more records come; dnsjava limits only the time for all
 * of it. Behind a Service it may be with a pod that hangs, while the others answer.
 */
final class Transfer implements ZoneTransferIn.ZoneTransferHandler {
  private final Consumer<Record> each;
  private volatile long heardAt = System.nanoTime();

  private Transfer(Consumer<Record> each) {
    this.each = each;
  }

  /**
   * Blocks until it is over.
   *
   * @param each is called by another thread
   * @throws IOException also if no record has come for as long as {@code silence}
   */
  static void run(ZoneTransferIn in, Duration silence, Consumer<Record> each)
      throws IOException, ZoneTransferException {
    Transfer transfer = new Transfer(each);
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          in.run(transfer);
          return null;
        });
    Thread.ofVirtual().name("transfer").start(task);
    try {
      transfer.await(task, silence);
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case IOException cause -> throw cause;
        case ZoneTransferException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        default -> throw new IllegalStateException(failed);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      task.cancel(true); // closes the connection
    }
  }

  private void await(FutureTask<Void> task, Duration silence)
      throws IOException, ExecutionException, InterruptedException {
    while (true) {
      try {
        task.get(heardAt + silence.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        return;
      } catch (TimeoutException late) {
        if (System.nanoTime() - heardAt >= silence.toNanos()) {
          throw new IOException(
              "nothing of a transfer has come for %d s".formatted(silence.toSeconds()), late);
        }
      }
    }
  }

  @Override
  public void handleRecord(Record record) {
    heardAt = System.nanoTime();
    each.accept(record);
  }

  @Override
  public void startAXFR() {}

  @Override
  public void startIXFR() {}

  @Override
  public void startIXFRDeletes(Record soa) {}

  @Override
  public void startIXFRAdds(Record soa) {}
}
