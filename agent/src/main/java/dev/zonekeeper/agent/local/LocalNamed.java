package dev.zonekeeper.agent.local;

import static dev.zonekeeper.dns.SoaUpdate.with;

import dev.zonekeeper.agent.batch.NamedZones;
import dev.zonekeeper.agent.commit.SerialRefusedException;
import dev.zonekeeper.agent.commit.ZoneSource;
import dev.zonekeeper.agent.follow.LocalZones;
import dev.zonekeeper.agent.gateway.References;
import dev.zonekeeper.agent.named.Growth;
import dev.zonekeeper.agent.named.NameServer;
import dev.zonekeeper.agent.named.NamedConf;
import dev.zonekeeper.agent.named.Reloads;
import dev.zonekeeper.agent.named.ZoneFiles;
import dev.zonekeeper.agent.named.ZoneWriter;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.Delta;
import dev.zonekeeper.dns.Question;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.RrsetCopies;
import dev.zonekeeper.dns.TransferProgress;
import dev.zonekeeper.dns.TransferReader;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.Exchange;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.LoopbackUdp;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/** Talks DNS with the member's own named over connections that are kept open. */
public final class LocalNamed implements ZoneSource, LocalZones, NamedZones, AutoCloseable {
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);
  private static final Duration SAVE_LIMIT = Duration.ofSeconds(10);
  private static final Duration TRANSFER_LIMIT = Duration.ofSeconds(30);
  private static final int MAX_UDP = 1232;

  /** Octets. So little is far from each limit, whether a name has it or a wildcard. */
  private static final int SHORT_ANSWER = 512;

  /** BIND's private type for signing that is under way: {@code sig-signing-type}. */
  private static final int SIGNING_STATE = 65_534;

  /** Each is in vain only if an update has come between, and new ones wait meanwhile. */
  private static final int RAISE_TRIES = 50;

  /** What is left of a message's 64 KiB for what else is in it. */
  private static final int STEP_OCTETS = 60_000;

  /**
   * Each may take some MiB, and a few short updates can change that much in any number of zones.
   */
  private static final int LONG_READS = 3;

  /** Octets of changes that any number of zones may read at once. */
  private static final int SHORT_READ = 64 * 1024;

  private final Semaphore longReads = new Semaphore(LONG_READS, true);
  private final References references = new References(System::nanoTime);
  private final NameServer server;
  private final ZoneFiles files;
  private final ZoneWriter writer;
  private final DnsPool pool;
  private final LoopbackUdp udp;

  /**
   * Makes it; nothing is opened yet.
   *
   * @param pool leads to named
   */
  public LocalNamed(NameServer server, ZoneFiles files, DnsPool pool) {
    this.server = server;
    this.files = files;
    this.writer = new ZoneWriter(server, files);
    this.pool = pool;
    this.udp = new LoopbackUdp(pool.address(), 2, pool);
  }

  /** Whether named has a question or a transfer of this one's to answer over TCP. */
  public boolean isInUse() {
    return pool.isInUse();
  }

  /** To be told of what others ask of this named. */
  public References references() {
    return references;
  }

  /** A new signer each time: they are not for use by several threads at once. */
  private TSIG key() {
    return server.key().tsig();
  }

  @Override
  public Optional<SOARecord> soa(Name zone) throws IOException, InterruptedException {
    if (!server.has(zone, ANSWER_LIMIT)) {
      return Optional.empty();
    }
    Message query = Message.newQuery(Record.newRecord(zone, Type.SOA, DClass.IN));
    query.getHeader().unsetFlag(Flags.RD);
    query.addRecord(new OPTRecord(MAX_UDP, 0, 0), Section.ADDITIONAL); // long names need it
    if (zone.equals(ZoneSpec.CATALOG)) {
      key().apply(query, null);
    }
    Message answer;
    try (var _ = references.reads().query(Set.of(zone))) {
      answer = new Message(udp.exchange(query.toWire(), ANSWER_LIMIT));
    }
    if (answer.getRcode() != Rcode.NOERROR || !answer.getHeader().getFlag(Flags.AA)) {
      return Optional.empty();
    }
    // Of a zone that is not there yet a wildcard of the zone above may lead to another SOA record.
    return answer.getSection(Section.ANSWER).stream()
        .filter(record -> record.getName().equals(zone))
        .filter(SOARecord.class::isInstance)
        .map(SOARecord.class::cast)
        .findFirst();
  }

  @Override
  public Optional<byte[]> at(Name zone, Name owner, int type)
      throws IOException, InterruptedException {
    if (!owner.subdomain(zone) || (owner.equals(zone) && type == Type.DS)) {
      return Optional.of(new Question(owner, type).noData()); // another zone would answer
    }
    if (files.isInZoneBelow(zone, owner)) {
      return Optional.empty();
    }
    try (var _ = references.reads().query(Set.of(zone))) {
      byte[] answer = ask(zone, owner, type);
      return files.isInZoneBelow(zone, owner) ? Optional.empty() : Optional.of(answer); // a new one
    } catch (IOException e) {
      references.mayYetRefer(zone);
      throw e;
    }
  }

  private byte[] ask(Name zone, Name owner, int type) throws IOException, InterruptedException {
    Question question = new Question(owner, type);
    byte[] answer = udp.exchange(question.query(), ANSWER_LIMIT);
    boolean isWhole = !Replies.isTruncated(answer);
    boolean isShort =
        isWhole && answer.length <= SHORT_ANSWER && RrsetCopies.dataIn(answer) <= SHORT_ANSWER;
    if (!isShort && hasNothing(zone, owner)) {
      references.answered(zone, answer);
      return question.noData();
    }
    if (!isWhole) {
      answer = pool.exchange(question.query(), ANSWER_LIMIT);
    }
    references.answered(zone, answer);
    return answer;
  }

  /** Asked by a prerequisite, which no wildcard meets (RFC 2136 section 1.1.3). */
  private boolean hasNothing(Name zone, Name owner) throws IOException, InterruptedException {
    Update question = new Update(zone);
    question.present(owner);
    key().apply(question, null);
    return new Message(udp.exchange(question.toWire(), ANSWER_LIMIT)).getRcode() == Rcode.NXDOMAIN;
  }

  @Override
  public long octets(Name zone) {
    return files.size(zone);
  }

  @Override
  public boolean hasLongRecords(Name zone) {
    return files.loadTimes().mayMeetLongRecords(zone);
  }

  @Override
  public Optional<Predicate<Name>> withVersions(Name zone)
      throws IOException, InterruptedException {
    return references.names(zone, () -> soa(zone).map(SOARecord::getSerial));
  }

  @Override
  public boolean isBeingRead(Name zone) {
    return references.isBeingRead(zone);
  }

  @Override
  public boolean awaitReads(Name zone) throws InterruptedException {
    return references.reads().await(zone);
  }

  @Override
  public double memoryTaken() {
    return Growth.memoryTaken(server);
  }

  @Override
  public Duration loadAnew(Name zone, Runnable then) throws IOException, InterruptedException {
    return new Reloads(server, files)
        .loadAnew(
            zone,
            () -> {
              references.isLoadedAnew(zone);
              then.run();
            });
  }

  @Override
  public Read read(Name zone, Optional<SOARecord> base) throws IOException, InterruptedException {
    if (base.isEmpty()) {
      return new Read(presentSoa(zone), List.of(), 0);
    }
    TransferReader reader = changesSince(zone, base.get());
    return new Read(
        reader.head(), Delta.condense(reader.deltas(), Integer.MAX_VALUE), reader.namesEmptied());
  }

  @Override
  public List<Delta> between(Name zone, ZoneSerial from, ZoneSerial to)
      throws IOException, InterruptedException {
    SOARecord base =
        new SOARecord(zone, DClass.IN, 0, Name.root, Name.root, from.value(), 0, 0, 0, 0);
    List<Delta> steps = new ArrayList<>();
    for (Delta step : changesSince(zone, base).deltas()) {
      steps.add(step);
      if (step.to().getSerial() == to.value()) {
        return Delta.condense(steps, STEP_OCTETS);
      }
    }
    return List.of();
  }

  private TransferReader changesSince(Name zone, SOARecord base)
      throws IOException, InterruptedException {
    Message query = Message.newQuery(Record.newRecord(zone, Type.IXFR, DClass.IN));
    query.getHeader().unsetFlag(Flags.RD);
    query.addRecord(base, Section.AUTHORITY);
    byte[] bytes = server.key().sign(query.toWire());
    TransferReader reader = TransferReader.ofIxfr(zone, base.getSerial());
    if (!readIfShort(zone, reader, bytes)) {
      reader = TransferReader.ofIxfr(zone, base.getSerial());
      longReads.acquire();
      try (var _ = references.reads().transfer(zone)) {
        readWholeStream(reader, bytes);
      } finally {
        longReads.release();
      }
    }
    return reader;
  }

  /** False if there is more than a batch changes, or named has begun and not got to the end. */
  private boolean readIfShort(Name zone, TransferReader reader, byte[] query)
      throws IOException, InterruptedException {
    AtomicInteger left = new AtomicInteger(SHORT_READ);
    try (var _ = references.reads().transfer(zone)) {
      pool.exchange(
          query,
          ANSWER_LIMIT,
          part -> {
            if (reader.take(part)) {
              return true;
            }
            if (left.addAndGet(-Math.max(part.length, NamedConf.TRANSFER_MESSAGE)) <= 0) {
              throw new IOException("too long");
            }
            return false;
          });
      return true;
    } catch (IOException e) {
      if (left.get() == SHORT_READ) {
        throw e;
      }
      return false;
    }
  }

  /** A long answer: asked again on a connection of its own. */
  private void readWholeStream(TransferReader reader, byte[] query) throws IOException {
    IOException[] failure = new IOException[1];
    pool.stream(
        query,
        TRANSFER_LIMIT,
        bytes -> {
          try {
            return !reader.take(bytes);
          } catch (IOException e) {
            failure[0] = e;
            return false;
          }
        });
    if (failure[0] != null) {
      throw failure[0];
    }
  }

  private SOARecord presentSoa(Name zone) throws IOException, InterruptedException {
    return soa(zone).orElseThrow(() -> new IOException("named does not serve zone " + zone));
  }

  @Override
  public void raise(Name zone, SOARecord now, long serial)
      throws IOException, InterruptedException {
    ZoneSerial from = new ZoneSerial(now.getSerial());
    ZoneSerial goal = new ZoneSerial(serial);
    ZoneSerial step = goal.isAfter(from) ? goal : from.farthest(); // RFC 1982 section 7
    setSerial(zone, now, step.value());
    if (step.isFarAfter(from)) {
      // BIND loads no file that is more than half a circle away from the end of its journal.
      writer.write(zone, SAVE_LIMIT);
    }
    if (!step.equals(goal)) {
      raise(zone, presentSoa(zone), serial);
    }
  }

  /** A client may be changing the record at the same moment. */
  private void setSerial(Name zone, SOARecord now, long serial)
      throws IOException, InterruptedException {
    SOARecord before = now;
    for (int i = 0; i < RAISE_TRIES; i++) {
      int rcode = putSoa(before, serial);
      if (rcode == Rcode.NOERROR) {
        return;
      }
      if (rcode == Rcode.REFUSED && server.standstills().isUnderWay(zone)) {
        throw new IOException("the zone is being loaded anew"); // no reason to give it up
      }
      if (rcode != Rcode.NXRRSET) {
        throw new SerialRefusedException("named answers " + Rcode.string(rcode));
      }
      before = presentSoa(zone);
    }
    throw new IOException("the SOA record changes all the time");
  }

  /** Gives the record that serial, if it is still the present one. */
  private int putSoa(SOARecord record, long serial) throws IOException, InterruptedException {
    Message update = new Message();
    update.getHeader().setOpcode(Opcode.UPDATE);
    update.addRecord(Record.newRecord(record.getName(), Type.SOA, DClass.IN), Section.QUESTION);
    update.addRecord(with(record, 0, record.getSerial()), Section.PREREQ);
    update.addRecord(with(record, record.getTTL(), serial), Section.UPDATE);
    return apply(update, udp).getRcode();
  }

  private Message apply(Message update, Exchanger way) throws IOException, InterruptedException {
    key().apply(update, null);
    try (var _ = server.standstills().atNamed(update.getQuestion().getName())) {
      return new Message(server.unanswered().counting(way).exchange(update.toWire(), ANSWER_LIMIT));
    }
  }

  /** Whether the zone's SOA record, and with it the serial, has a signature (RFC 4034). */
  public boolean isSigned(Name zone) throws IOException, InterruptedException {
    Message query = Message.newQuery(Record.newRecord(zone, Type.SOA, DClass.IN));
    query.addRecord(new OPTRecord(MAX_UDP, 0, 0, ExtendedFlags.DO), Section.ADDITIONAL);
    Message answer = new Message(pool.exchange(query.toWire(), ANSWER_LIMIT));
    return answer.getSection(Section.ANSWER).stream()
        .anyMatch(record -> record instanceof RRSIGRecord && record.getName().equals(zone));
  }

  /**
   * A type at the zone's apex by which named takes it for one that it signs, at once or later.
   * Without keys it then refuses every update, and so a serial of ours.
   */
  public Optional<String> signOfSigning(Name zone) throws IOException, InterruptedException {
    // In this order: named may be turning the first into the others just now.
    for (int type : List.of(SIGNING_STATE, Type.NSEC3PARAM, Type.RRSIG)) {
      Message query = Message.newQuery(Record.newRecord(zone, type, DClass.IN));
      Message answer = new Message(pool.exchange(query.toWire(), ANSWER_LIMIT));
      if (!answer.getSection(Section.ANSWER).isEmpty()) {
        return Optional.of(Type.string(type));
      }
    }
    return Optional.empty();
  }

  @Override
  public void transfer(Name zone, Consumer<byte[]> onMessage) throws IOException {
    transfer(zone, TRANSFER_LIMIT, onMessage);
  }

  /**
   * The same for who waits less.
   *
   * @param silence for how long named may say nothing
   */
  public void transfer(Name zone, Duration silence, Consumer<byte[]> onMessage) throws IOException {
    Message query = Message.newQuery(Record.newRecord(zone, Type.AXFR, DClass.IN));
    query.getHeader().unsetFlag(Flags.RD);
    key().apply(query, null);
    byte[] bytes = query.toWire();
    TransferProgress progress = new TransferProgress(bytes);
    try (var _ = references.reads().transfer(zone)) {
      pool.stream(
          bytes,
          silence,
          part -> {
            onMessage.accept(part);
            return goesOn(progress, part);
          });
    }
    if (!progress.complete()) {
      throw new IOException("named does not transfer all of " + zone);
    }
  }

  /** All records of a zone. */
  public List<Record> records(Name zone) throws IOException {
    ZoneTransferIn transfer = ZoneTransferIn.newAXFR(zone, pool.address(), key());
    transfer.setTimeout(TRANSFER_LIMIT);
    try {
      transfer.run();
    } catch (ZoneTransferException e) {
      throw new IOException("named does not transfer " + zone + ": " + e.getMessage(), e);
    }
    return transfer.getAXFR();
  }

  /**
   * Takes records out of a zone and adds others, if nobody has changed it meanwhile. Returns when
   * named has that on its disk.
   *
   * @param now the zone's SOA record, as it was when it was known what to change
   * @return that after the change
   * @throws IOException named has refused it, or it is not known what came of it; then it is done
   *     before the next change, or never
   */
  public SOARecord change(SOARecord now, Collection<Record> removed, Collection<Record> added)
      throws IOException, InterruptedException {
    Update update = new Update(now.getName());
    update.present(with(now, 0, now.getSerial()));
    removed.forEach(update::delete);
    added.forEach(update::add);
    SOARecord next = with(now, now.getTTL(), (now.getSerial() + 1) & 0xFFFF_FFFFL);
    update.add(next); // also if all else is so already
    Message answer = apply(update, pool);
    if (answer.getRcode() != Rcode.NOERROR) {
      throw new IOException("named answers " + Rcode.string(answer.getRcode()));
    }
    return next;
  }

  /**
   * Hands a query of another member's named to this named, and the answer back, bytes untouched.
   * What cannot be answered to its end ends with the connection.
   */
  public void relay(byte[] query, Exchange exchange) throws IOException, InterruptedException {
    boolean answered = false;
    try {
      Record question = new Message(query).getQuestion();
      if (question != null
          && (question.getType() == Type.IXFR || question.getType() == Type.AXFR)) {
        TransferProgress progress = new TransferProgress(query);
        try (var _ = references.reads().transfer(question.getName())) {
          pool.stream(query, TRANSFER_LIMIT, bytes -> passOn(progress, bytes, exchange));
        }
        answered = progress.complete();
      } else {
        exchange.answer(pool.exchange(query, ANSWER_LIMIT));
        answered = true;
      }
    } finally {
      if (!answered) {
        exchange.abort();
      }
    }
  }

  private static boolean passOn(TransferProgress progress, byte[] bytes, Exchange exchange) {
    try {
      exchange.part(bytes);
      return goesOn(progress, bytes);
    } catch (IOException e) {
      return false;
    }
  }

  /** Whether more messages are to come; false, too, if this is none of a transfer. */
  private static boolean goesOn(TransferProgress progress, byte[] bytes) {
    try {
      return progress.take(bytes);
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void notifyOf(Name zone, Optional<SOARecord> newer)
      throws IOException, InterruptedException {
    Message notify = new Message();
    notify.getHeader().setOpcode(Opcode.NOTIFY);
    notify.getHeader().setFlag(Flags.AA);
    notify.addRecord(Record.newRecord(zone, Type.SOA, DClass.IN), Section.QUESTION);
    newer.ifPresent(soa -> notify.addRecord(soa, Section.ANSWER));
    Message answer = new Message(udp.exchange(notify.toWire(), ANSWER_LIMIT));
    if (answer.getRcode() != Rcode.NOERROR) {
      throw new IOException("named answers " + Rcode.string(answer.getRcode()));
    }
  }

  @Override
  public void retransfer(Name zone) throws IOException {
    server.rndc().retransfer(zone);
  }

  @Override
  public boolean hasData(Name zone) {
    return files.exist(zone);
  }

  @Override
  public long fileSize(Name zone) {
    return files.fileSize(zone);
  }

  @Override
  public long save(Name zone, Duration atMost) throws IOException, InterruptedException {
    return writer.saveTransferred(zone, atMost);
  }

  @Override
  public void close() {
    udp.close();
    pool.close();
  }
}
