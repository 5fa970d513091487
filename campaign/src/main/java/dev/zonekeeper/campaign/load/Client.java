package dev.zonekeeper.campaign.load;

import dev.zonekeeper.campaign.history.Action;
import dev.zonekeeper.campaign.history.Change;
import dev.zonekeeper.campaign.history.History;
import dev.zonekeeper.campaign.history.Operation;
import dev.zonekeeper.campaign.history.Outcome;
import dev.zonekeeper.campaign.history.Prerequisite;
import dev.zonekeeper.campaign.history.Register;
import java.util.List;
import java.util.random.RandomGenerator;

/** Does one thing after the other, with pauses, until it is told to end. */
abstract class Client implements Runnable {
  private final String name;
  private final int mostPauseMillis;
  private final History history;
  private final RandomGenerator random;
  private volatile boolean isEnding;

  Client(String name, int mostPauseMillis, History history, RandomGenerator random) {
    this.name = name;
    this.mostPauseMillis = mostPauseMillis;
    this.history = history;
    this.random = random;
  }

  /** One of the things that it does. */
  abstract void act() throws InterruptedException;

  @Override
  public final void run() {
    try {
      while (!isEnding) {
        act();
        pause();
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** How often it has had the cluster changed; asked when it has ended. */
  int changes() {
    return 0;
  }

  /** It begins nothing more. */
  final void end() {
    isEnding = true;
  }

  final boolean isEnding() {
    return isEnding;
  }

  final void pause() throws InterruptedException {
    Thread.sleep(random.nextInt(mostPauseMillis));
  }

  final RandomGenerator random() {
    return random;
  }

  final <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** A value that nobody else writes. */
  final String value(int number) {
    return name + "." + number;
  }

  static Action.Write always(Change change) {
    return new Action.Write(new Prerequisite.Always(), change);
  }

  /** Keeps what it did, and what came of it until now. */
  final void note(
      Register register, String server, long start, Action action, Outcome outcome, String detail) {
    history.add(
        register, new Operation(name, server, start, System.nanoTime(), action, outcome, detail));
  }
}
