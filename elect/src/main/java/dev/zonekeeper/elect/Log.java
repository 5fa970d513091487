package dev.zonekeeper.elect;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One line for each decision, with the time in UTC. What goes on failing is said once, and again
 * when it works.
 */
public final class Log {
  private final Consumer<String> out;
  private final InstantSource clock;
  private Optional<String> failing = Optional.empty();

  public Log(Consumer<String> out, InstantSource clock) {
    this.out = out;
    this.clock = clock;
  }

  /** Says it. */
  public synchronized void say(String sentence) {
    out.accept(clock.instant().truncatedTo(ChronoUnit.MILLIS) + " elect: " + sentence);
  }

  /** Something that is tried again and again has failed. */
  public synchronized void fails(String why) {
    if (!failing.equals(Optional.of(why))) {
      failing = Optional.of(why);
      say(why);
    }
  }

  /** What has gone wrong, in words: of some files Java tells no more than the name. */
  static String why(IOException failure) {
    return switch (failure) {
      case AccessDeniedException denied -> denied.getFile() + ": permission denied";
      case NoSuchFileException none -> none.getFile() + ": no such file, or its folder is gone";
      default -> failure.getMessage();
    };
  }

  /** It works. */
  public synchronized void works() {
    if (failing.isPresent()) {
      failing = Optional.empty();
      say("that works again");
    }
  }

  /** One to the same place, that remembers for itself what goes on failing. */
  public Log another() {
    return new Log(out, clock);
  }
}
