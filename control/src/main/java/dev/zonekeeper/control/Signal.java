package dev.zonekeeper.control;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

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

  private static final Duration TO_STOP = Duration.ofSeconds(1);

  /**
   * Sends the signal; a process that is gone already is no error. With the shell's own {@code
   * kill}: a small system, such as a container's, has no program of that name. After STOP it
   * returns when the process has stopped, within a second: its threads go on until one of them has
   * had the processor to take the signal.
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
    try {
      String stat = Files.readString(Path.of("/proc/" + pid + "/stat"), ISO_8859_1);
      return "RSD".indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
    } catch (IOException gone) {
      return false;
    }
  }
}
