package dev.zonekeeper.campaign.load;

import dev.zonekeeper.campaign.history.Action;
import dev.zonekeeper.campaign.history.Change;
import dev.zonekeeper.campaign.history.History;
import dev.zonekeeper.campaign.history.Register;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Update;

/**
 * A client whose updates are legal and odd: names and records of every kind, in every spelling, and
 * the same bytes once more. All records of a name together are its one value, so the judge sees
 * whether each came to every member as it was sent.
 */
final class Tenant extends Client {
  private static final int MOST_PAUSE_MILLIS = 250;
  private static final int AGAIN_PERCENT = 30;
  private static final int CLEAR_PERCENT = 60;
  private static final int HUGE_PERCENT = 2;

  /** Of huge names one in so many stays: members' disks are small. */
  private static final int HUGE_STAYS = 20;

  private static final List<Long> TTLS = List.of(0L, 1L, 300L, (long) Integer.MAX_VALUE);

  private final Name zone;
  private final UpdateClient client;
  private final Supplier<List<Server>> servers;
  private int made;

  /**
   * A client.
   *
   * @param zone where it may change everything
   */
  Tenant(
      Name zone,
      UpdateClient client,
      Supplier<List<Server>> servers,
      History history,
      RandomGenerator random) {
    super("tenant", MOST_PAUSE_MILLIS, history, random);
    this.zone = zone;
    this.client = client;
    this.servers = servers;
  }

  @Override
  void act() {
    Register register =
        new Register(
            zone, Names.below(any(OddRecords.LABELS).formatted(made++), OddRecords.top(zone)));
    boolean isHuge = random().nextInt(100) < HUGE_PERCENT;
    String text = any(isHuge ? OddRecords.HUGE : OddRecords.SMALL);
    if (OddRecords.areIgnored(register.name(), text)) {
      return;
    }
    List<Record> records = OddRecords.of(register.name(), any(TTLS), text);
    Action.Write add = always(new Change.Add(OddRecords.value(records)));
    UpdateClient.Signed adding =
        spelled(update ->
            records.forEach(record -> update.add(record.withName(anyCase(record.getName())))));
    send(register, add, adding);
    if (isHuge ? random().nextInt(HUGE_STAYS) > 0 : random().nextInt(100) < CLEAR_PERCENT) {
      send(register, always(new Change.Clear()), spelled(update -> delete(update, records)));
    }
    if (!isHuge && random().nextInt(100) < AGAIN_PERCENT) {
      send(register, add, adding);
    }
  }

  /** In one of the three ways of RFC 2136 section 2.5. */
  private void delete(Update update, List<Record> records) {
    Name name = anyCase(records.getFirst().getName());
    switch (random().nextInt(3)) {
      case 0 -> update.delete(name);
      case 1 ->
          records.stream()
              .map(Record::getType)
              .distinct()
              .forEach(type -> update.delete(name, type));
      default -> records.forEach(record -> update.delete(record.withName(name)));
    }
  }

  private UpdateClient.Signed spelled(Consumer<Update> content) {
    Update update = new Update(anyCase(zone));
    content.accept(update);
    if (random().nextBoolean()) {
      update.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);
    }
    return client.signed(update, random().nextBoolean());
  }

  private Name anyCase(Name name) {
    return random().nextBoolean()
        ? name
        : Name.fromConstantString(name.toString().toUpperCase(Locale.ROOT));
  }

  private void send(Register register, Action.Write write, UpdateClient.Signed update) {
    Server server = any(servers.get());
    long start = System.nanoTime();
    UpdateClient.Result result = client.send(server, update);
    note(register, server.name(), start, write, result.outcome(), result.detail());
  }
}
