package dev.zonekeeper.agent.batch;

import static dev.zonekeeper.agent.batch.Updates.UNSEEN;
import static dev.zonekeeper.agent.batch.Updates.WAITS;

import dev.zonekeeper.agent.gateway.FakeCommits;
import dev.zonekeeper.agent.named.Standstills;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.net.Exchanger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;

/** {@link Batches} before a named that answers as a test tells it to, and clients of them. */
abstract class WithBatches {
  static final Duration LONG = Duration.ofSeconds(20);

  final List<byte[]> sent = new CopyOnWriteArrayList<>();
  boolean hasRights = true;
  long fileSize;
  final AtomicLong journalSize = new AtomicLong();
  InstantSource time = InstantSource.system();
  Exchanger named = (message, timeout) -> answer(message, Rcode.NOERROR);
  final Gate gate =
      new Gate((message, timeout) -> {
        sent.add(message);
        return named.exchange(message, timeout);
      });
  final FakeCommits commits = new FakeCommits();
  final Soa soa = new Soa();
  final List<Name> tooLarge = new ArrayList<>();
  final Standstills standstills = new Standstills();
  final Batches batches =
      new Batches(
          gate,
          gate,
          soa,
          commits,
          new Rewrites(_ -> fileSize, _ -> journalSize.get(), _ -> {}, System::nanoTime),
          standstills,
          (key, zone) -> hasRights,
          () -> Updates.RING,
          ((InstantSource) () -> time.instant()).withZone(ZoneOffset.UTC),
          judged -> {},
          tooLarge::add);

  /** All wait when the first gets to named. */
  List<FutureTask<byte[]>> atOnce(List<byte[]> updates) {
    gate.hold(updates.getFirst());
    List<FutureTask<byte[]>> answers = updates.stream().map(this::start).toList();
    gate.open();
    return answers;
  }

  FutureTask<byte[]> start(byte[] update) {
    return start(update, LONG);
  }

  FutureTask<byte[]> start(byte[] update, Duration timeout) {
    FutureTask<byte[]> task =
        new FutureTask<>(() -> batches.commit(new Request(update), timeout, UNSEEN));
    Thread client = Thread.ofVirtual().start(task);
    while (!WAITS.contains(client.getState()) && !task.isDone()) {
      Thread.onSpinWait();
    }
    return task;
  }

  static byte[] answer(byte[] message, int rcode) {
    Message answer = unsigned(message, rcode);
    Updates.KEY.tsig().apply(answer, read(message).getTSIG());
    return answer.toWire();
  }

  static Message unsigned(byte[] message, int rcode) {
    Message request = read(message);
    Message answer = new Message(request.getHeader().getID());
    answer.getHeader().setOpcode(request.getHeader().getOpcode());
    answer.getHeader().setFlag(Flags.QR);
    answer.getHeader().setRcode(rcode);
    answer.addRecord(request.getQuestion(), Section.ZONE);
    return answer;
  }

  static Message read(byte[] message) {
    try {
      return new Message(message);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  byte[] commit(byte[] update) throws Exception {
    return batches.commit(new Request(update), LONG, UNSEEN);
  }
}
