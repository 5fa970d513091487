package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A named that is silent while it loads gets the time that its zones may need. */
class LoadingTimeTest {
  @TempDir Path folder;
  private NamedFixture fixture;
  private NameServer server;

  @BeforeEach
  void open() throws Exception {
    fixture = new NamedFixture(folder);
    server = fixture.primary(fixture.settings("primary-0"));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void forItsStart() throws Exception {
    server.kill();
    server.allowForLoading(() -> LIMIT);

    server.start(Duration.ZERO);

    assertThat(server.isRunning()).isTrue();
  }

  @Test
  void forANewConfiguration() throws Exception {
    Rndc rndc = server.rndc().within(Duration.ofMillis(500));
    signal("STOP");
    assertThatThrownBy(() -> rndc.reconfig(() -> Duration.ZERO)).hasMessageContaining("no answer");

    rndc.reconfig(() -> {
      signal("CONT");
      return LIMIT;
    });
  }

  private void signal(String name) {
    try {
      String command = "kill -%s %d".formatted(name, server.pid().orElseThrow());
      assertThat(new ProcessBuilder("sh", "-c", command).start().onExit().join().exitValue())
          .isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
