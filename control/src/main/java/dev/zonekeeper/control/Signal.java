package dev.zonekeeper.control;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The signals that {@code local kill} sends. */
public enum Signal {
  /** Ends at once, without a chance to tidy up. */
  KILL,
  /** Freezes: the process keeps its connections and says nothing. */
  STOP,
  /** Goes on after STOP. */
  CONT,
  /** Asks to end in order. */
  TERM;

  private static final Duration TO_STOP = Duration.ofSeconds(5);

  /**
   * Sends the signal; a process that is gone already is no error. With the shell's own {@code
   * kill}: a small system, such as a container's, has no program of that name. After STOP it
   * returns when all threads of the process have stopped, within five seconds: each has to get the
   * processor for that, and one that waits for a lock takes it first if it is free by then.
   */
  public void send(long pid) throws IOException {
    try {
      new ProcessBuilder(List.of("/bin/sh", "-c", "kill -" + name() + " " + pid))
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .waitFor();
      long deadline = System.nanoTime() + TO_STOP.toNanos();
      while (this == STOP && goesOn(pid) && deadline - System.nanoTime() > 0) {
        Thread.sleep(2);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", stopped);
    }
  }

  /** False also where that cannot be seen. */
  private static boolean goesOn(long pid) {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
      return threads.anyMatch(Signal::goesOn);
    } catch (IOException | UncheckedIOException gone) {
      return false;
    }
  }

  private static boolean goesOn(Path thread) {
    try {
      String stat = Files.readString(thread.resolve("stat"), ISO_8859_1);
      return "RSD".indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
    } catch (IOException gone) {
      return false;
    }
  }
}
