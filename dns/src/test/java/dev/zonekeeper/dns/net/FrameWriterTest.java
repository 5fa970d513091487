package dev.zonekeeper.dns.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class FrameWriterTest {
  private final List<Thread> writers = new CopyOnWriteArrayList<>();
  private final List<IOException> failures = new CopyOnWriteArrayList<>();
  private final FrameWriter writer = new FrameWriter(new Peer(), _ -> {}, failures::add);
  private Runnable duringFirstWrite = () -> {};
  private boolean isGone;

  @Test
  void a_short_message_to_a_peer_that_has_read_all_needs_no_other_thread() {
    writer.offer(() -> new byte[100], () -> true);

    assertThat(writers).containsExactly(Thread.currentThread());
    assertThat(writer.idle()).isTrue();
  }

  @Test
  void nobody_writes_by_himself_what_may_have_to_wait() throws InterruptedException {
    writer.offer(() -> new byte[100], () -> false);
    writer.awaitWritten();
    writer.offer(() -> new byte[5_000], () -> true);
    writer.awaitWritten();

    assertThat(writers).hasSize(2).doesNotContain(Thread.currentThread());
  }

  @Test
  void what_comes_meanwhile_is_written_by_another_thread() throws InterruptedException {
    duringFirstWrite = () -> writer.offer(() -> new byte[100]);

    writer.offer(() -> new byte[100], () -> true);
    writer.awaitWritten();

    assertThat(writers).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void a_write_that_fails_closes_it() {
    isGone = true;

    writer.offer(() -> new byte[100], () -> true);

    assertThat(failures).hasSize(1);
    assertThat(writer.offer(() -> new byte[100])).isFalse();
  }

  private final class Peer extends OutputStream {
    @Override
    public void write(int octet) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void write(byte[] octets, int from, int length) throws IOException {
      if (isGone) {
        throw new IOException("broken pipe");
      }
      writers.add(Thread.currentThread());
      if (writers.size() == 1) {
        duringFirstWrite.run();
      }
    }
  }
}
