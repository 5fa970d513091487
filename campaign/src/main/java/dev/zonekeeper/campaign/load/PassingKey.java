package dev.zonekeeper.campaign.load;

import dev.zonekeeper.campaign.history.Action;
import dev.zonekeeper.campaign.history.Change;
import dev.zonekeeper.campaign.history.History;
import dev.zonekeeper.campaign.history.Outcome;
import dev.zonekeeper.campaign.history.Register;
import dev.zonekeeper.dns.TsigKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.xbill.DNS.Name;

/**
 * A client whose key comes and goes, under one name, each time with another secret and other
 * rights. It goes on trying what it may do no more. That counts as rejected whatever the answer is,
 * so a name that has it in the end is an anomaly.
 */
final class PassingKey extends Client {
  private static final int MOST_PAUSE_MILLIS = 400;
  private static final int MOST_ROUNDS = 10;

  private final Desk desk;
  private final Name zone;
  private final Duration patience;
  private final Supplier<List<Server>> servers;
  private Optional<Granted> before = Optional.empty();
  private int keys;
  private int values;
  private int changes;

  private record Granted(TsigKey key, Branch rights) {}

  PassingKey(
      Desk desk,
      Name zone,
      Duration patience,
      Supplier<List<Server>> servers,
      History history,
      RandomGenerator random) {
    super("guest", MOST_PAUSE_MILLIS, history, random);
    this.desk = desk;
    this.zone = zone;
    this.patience = patience;
    this.servers = servers;
  }

  @Override
  int changes() {
    return changes;
  }

  @Override
  void act() throws InterruptedException {
    Branch rights = new Branch(zone, Names.below("guest-" + keys++, zone));
    Optional<Granted> now = desk.addKey(rights).map(key -> new Granted(key, rights));
    if (now.isPresent()) {
      changes++;
      use(now.get());
      before = now;
    }
    while (!isEnding()) {
      if (desk.removeKey()) {
        changes++;
        before.ifPresent(gone -> write(gone.key(), gone.rights(), false));
        return;
      }
      pause();
    }
  }

  private void use(Granted now) throws InterruptedException {
    before.ifPresent(old -> {
      write(old.key(), now.rights(), false);
      write(now.key(), old.rights(), false);
    });
    for (int left = 1 + random().nextInt(MOST_ROUNDS); left > 0 && !isEnding(); left--) {
      write(now.key(), now.rights(), true);
      before.ifPresent(old -> write(any(List.of(old, now)).key(), old.rights(), false));
      pause();
    }
  }

  private void write(TsigKey key, Branch where, boolean may) {
    Register register = new Register(zone, Names.below("g-" + values, where.top()));
    Action.Write write = always(new Change.Add(value(values++)));
    Server server = any(servers.get());
    long start = System.nanoTime();
    UpdateClient.Result result =
        new UpdateClient(key, any(List.of(Wire.values())), patience).send(server, register, write);
    if (may) {
      note(register, server.name(), start, write, result.outcome(), result.detail());
    } else {
      String detail =
          "its key may not; it heard: %s %s".formatted(result.outcome(), result.detail());
      note(register, server.name(), start, write, Outcome.REJECTED, detail);
    }
  }
}
