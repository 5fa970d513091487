package dev.zonekeeper.campaign.load;

import dev.zonekeeper.campaign.history.Action;
import dev.zonekeeper.campaign.history.Change;
import dev.zonekeeper.campaign.history.History;
import dev.zonekeeper.campaign.history.Outcome;
import dev.zonekeeper.campaign.history.Prerequisite;
import dev.zonekeeper.campaign.history.Register;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.xbill.DNS.Name;

/**
 * A client with a zone that comes and goes: it has it made, writes to it at once, has it removed,
 * and made again under the same name with other content. To make the zone is to write what it
 * begins with, and to remove it is to clear all its names. Each update has a prerequisite, and so
 * tells for sure what the name held.
 */
final class PassingZone extends Client {
  private static final int MOST_WRITES = 40;
  private static final int MOST_PAUSE_MILLIS = 60;

  /** So many zones, one after the other, have the same few names. */
  private static final int ZONES_ALIKE = 3;

  private static final int NAMES = 12;

  private final Desk desk;
  private final UpdateClient client;
  private final Supplier<List<Server>> servers;

  /** What may be in the zone, as far as this client knows. */
  private final Map<Register, String> content = new HashMap<>();

  private int zones;
  private int values;
  private int changes;

  PassingZone(
      Desk desk,
      UpdateClient client,
      Supplier<List<Server>> servers,
      History history,
      RandomGenerator random) {
    super("owner", MOST_PAUSE_MILLIS, history, random);
    this.desk = desk;
    this.client = client;
    this.servers = servers;
  }

  @Override
  int changes() {
    return changes;
  }

  @Override
  void act() throws InterruptedException {
    List<Register> names = names();
    if (add(names)) {
      for (int left = 1 + random().nextInt(MOST_WRITES); left > 0 && !isEnding(); left--) {
        write(any(names));
        pause();
      }
    }
    remove();
  }

  private List<Register> names() {
    int round = zones++ / ZONES_ALIKE;
    return IntStream.range(0, NAMES)
        .mapToObj(
            i -> new Register(desk.zone(), Names.below("p-%d-%d".formatted(round, i), desk.zone())))
        .toList();
  }

  private boolean add(List<Register> names) throws InterruptedException {
    Map<Name, String> texts = new HashMap<>();
    for (Register register : names) {
      if (random().nextBoolean()) {
        content.put(register, value(values++));
        texts.put(register.name(), content.get(register));
      }
    }
    long start = System.nanoTime();
    boolean isThere = desk.addZone(texts);
    content.forEach(
        (register, value) -> byCommand(register, start, new Change.Add(value), isThere));
    changes += isThere ? 1 : 0;
    return isThere;
  }

  private void write(Register register) {
    String before = content.get(register);
    String value = value(values++);
    Action.Write write =
        new Action.Write(
            before == null ? new Prerequisite.Absent() : new Prerequisite.Exactly(Set.of(before)),
            new Change.Replace(value));
    Server server = any(servers.get());
    long start = System.nanoTime();
    UpdateClient.Result result = client.send(server, register, write);
    note(register, server.name(), start, write, result.outcome(), result.detail());
    if (result.outcome() == Outcome.ACKNOWLEDGED || result.outcome() == Outcome.UNKNOWN) {
      content.put(register, value);
    }
  }

  /** Until it is known to be gone; but the last one stays, to be looked at. */
  private void remove() throws InterruptedException {
    long start = System.nanoTime();
    for (; !isEnding(); pause()) {
      if (desk.removeZone()) {
        content.keySet().forEach(register -> byCommand(register, start, new Change.Clear(), true));
        content.clear();
        changes++;
        return;
      }
    }
  }

  private void byCommand(Register register, long start, Change change, boolean isDone) {
    note(
        register,
        "the cluster",
        start,
        always(change),
        isDone ? Outcome.ACKNOWLEDGED : Outcome.UNKNOWN,
        "with its zone");
  }
}
