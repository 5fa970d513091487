package dev.zonekeeper.campaign.fault;

import dev.zonekeeper.campaign.check.Anomaly;
import dev.zonekeeper.campaign.load.Clients;
import dev.zonekeeper.campaign.load.Server;
import dev.zonekeeper.campaign.load.UnreadTransfers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The servers that a campaign is about. */
public interface Subject extends Clients.Doors, AutoCloseable {
  /** What it is, for the report. */
  String inWords();

  /** Whether this fault can be done to it here. */
  boolean knows(FaultKind kind);

  /**
   * Does a fault.
   *
   * @return empty when it would go too far now, such as to throw away the last good disk
   */
  Optional<Injection> inject(FaultKind kind, RandomGenerator random)
      throws IOException, InterruptedException;

  /** The one fault that clients do, and so is the same everywhere. */
  default Optional<Injection> leaveTransfersUnread(RandomGenerator random) throws IOException {
    List<Server> servers = forUpdates();
    Server server = servers.get(random.nextInt(servers.size()));
    return UnreadTransfers.at(server, branches().getFirst().zone(), keys().getFirst())
        .map(unread -> new Injection("at " + server.name(), unread::close));
  }

  /** Starts whatever is down. */
  void repair() throws IOException, InterruptedException;

  /** What is missing until it is as good as new, in a sentence; empty when nothing is. */
  Optional<String> missing();

  /** How long to wait for that between faults, before what is down is started. */
  default Duration patience() {
    return Duration.ofSeconds(20);
  }

  /** Takes one server whose content is to be looked at in the end. */
  @FunctionalInterface
  interface Look {
    /** Looks at it. */
    void at(Server server) throws IOException, InterruptedException;
  }

  /** Shows each server, one after the other, at a time when it holds all it should. */
  void show(Look look) throws IOException, InterruptedException;

  /** When all faults are undone: what is wrong with what only those have worked on. */
  default List<Anomaly> judge() throws IOException, InterruptedException {
    return List.of();
  }

  @Override
  void close() throws IOException;
}
