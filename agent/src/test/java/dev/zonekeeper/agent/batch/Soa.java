package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.named.NamedFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** The SOA record of a zone, as named would keep it, and what else the zone has. */
final class Soa implements NamedZones {
  /** Where no update sets one. */
  static final NamedZones NONE = new Soa();

  private static final int IN_A_MESSAGE = 1_000;

  private SOARecord record = of("ns1", 65_540);
  private List<? extends Record> content = List.of();
  private boolean isGone;
  private boolean isHidden;
  private boolean hasLongRecords;
  private Optional<Predicate<Name>> withVersions = Optional.empty();
  private volatile Optional<Runnable> onLoad = Optional.empty();
  private volatile Duration loading = Duration.ZERO;
  private boolean isQueried;
  private boolean isReadForLong;
  private double memory;
  private int waitsForQueries;
  private int transfers;
  private int questions;
  private long octets;
  private Runnable onQuestion = () -> {};

  static SOARecord of(String primary, long serial) {
    Name server = Updates.name(primary);
    return new SOARecord(
        NamedFixture.ZONE, DClass.IN, 60, server, Updates.name("host"), serial, 10, 10, 100, 30);
  }

  @Override
  public Optional<SOARecord> soa(Name zone) {
    return isGone ? Optional.empty() : Optional.of(record);
  }

  /** As named does: one that is not later is passed over. */
  void replaceSoa(SOARecord next) {
    if (next.getSerial() > record.getSerial()) {
      record = of(next.getHost().getLabelString(0), next.getSerial());
    }
  }

  /** named does not serve the zone any more. */
  void isGone() {
    isGone = true;
  }

  /** Another zone, further down, has the names. */
  void isHidden() {
    isHidden = true;
  }

  /** These are all records that are transferred. */
  void has(List<? extends Record> records) {
    content = records;
  }

  @Override
  public Optional<byte[]> at(Name zone, Name owner, int type) {
    questions++;
    onQuestion.run();
    if (isHidden) {
      return Optional.empty();
    }
    Message answer = new Message();
    answer.getHeader().setFlag(Flags.AA);
    content.stream()
        .map(record -> record.getName().isWild() ? record.withName(owner) : record)
        .filter(record -> record.getName().equals(owner))
        .filter(record -> record.getType() != Type.DS || type == Type.DS) // as in an unsigned zone
        .forEach(record -> answer.addRecord(record, Section.ANSWER));
    return Optional.of(answer.toWire(65_535));
  }

  @Override
  public void transfer(Name zone, Consumer<byte[]> onMessage) throws IOException {
    if (isGone) {
      throw new IOException("there is no such zone");
    }
    transfers++;
    int each = hasLongRecords ? 1 : IN_A_MESSAGE;
    for (int from = 0; from < content.size(); from += each) {
      Message answer = new Message();
      content
          .subList(from, Math.min(from + each, content.size()))
          .forEach(record -> answer.addRecord(record, Section.ANSWER));
      onMessage.accept(answer.toWire(65_535));
    }
  }

  @Override
  public long octets(Name zone) {
    return octets;
  }

  @Override
  public boolean hasLongRecords(Name zone) {
    return hasLongRecords;
  }

  @Override
  public Optional<Predicate<Name>> withVersions(Name zone) {
    return withVersions;
  }

  @Override
  public boolean isBeingRead(Name zone) {
    return isQueried;
  }

  @Override
  public boolean awaitReads(Name zone) {
    waitsForQueries++;
    return !isReadForLong;
  }

  /** Whether there is a query at any moment: as one ends, the next has begun. */
  void isQueried(boolean is) {
    isQueried = is;
  }

  void isReadForLong() {
    isQueried = true;
    isReadForLong = true;
  }

  int waitsForQueries() {
    return waitsForQueries;
  }

  @Override
  public double memoryTaken() {
    return memory;
  }

  void takesMemory(double part) {
    memory = part;
  }

  @Override
  public Duration loadAnew(Name zone, Runnable then) throws IOException {
    onLoad.orElseThrow(() -> new IOException("it is not loaded anew")).run();
    then.run();
    return loading;
  }

  void keepsVersions(boolean does) {
    withVersions = does ? Optional.of(_ -> true) : Optional.empty();
  }

  /** Those of its SOA record would be drawn now and then. */
  void keepsVersionsBelowTheApex() {
    withVersions = Optional.of(name -> !name.equals(NamedFixture.ZONE));
  }

  void keepsVersionsOf(String name) {
    withVersions = Optional.of(Updates.name(name)::equals);
  }

  /** From now on it can be loaded anew. */
  void onLoad(Duration takes, Runnable action) {
    loading = takes;
    onLoad = Optional.of(action);
  }

  /** Whatever it has, it says that some of it is long. */
  void hasLongRecords() {
    hasLongRecords = true;
  }

  /** Whatever it has, it says that it is so large. */
  void hasOctets(long size) {
    octets = size;
  }

  void onQuestion(Runnable action) {
    onQuestion = action;
  }

  int questions() {
    return questions;
  }

  int transfers() {
    return transfers;
  }

  void raiseTo(long serial) {
    record = of(record.getHost().getLabelString(0), serial);
  }
}
