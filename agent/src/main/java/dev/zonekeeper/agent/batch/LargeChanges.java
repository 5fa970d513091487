package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.UpdateExtent;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Finds updates that change too many records of their zone at once. {@code named} compares each
 * record that an update changes with all that the same update has changed before, and one of its
 * threads does nothing else meanwhile: no other zone's update that is its turn to do.
 */
final class LargeChanges {
  /**
   * All that a name can have, and an RRset more. Takes 0.4 s; twice as many take four times as
   * long.
   */
  static final int MOST = UpdateExtent.MOST_OF_A_NAME + UpdateExtent.MOST_OF_A_TYPE;

  /**
   * How many several may change together if all that they are about is as large as can be, which it
   * hardly ever is.
   */
  static final int MOST_TOGETHER = 10 * MOST;

  /**
   * Of several, so many names are looked at for each {@link #MOST} that they may change. If they do
   * change that many it is noticed six times out of seven; if twice as many, 49 times out of 50.
   */
  private static final int SAMPLE = 2;

  /** What a name has, as a rule, at most. */
  private static final int FEW = 10;

  /** To change so many takes named hardly longer than to change one, as a rule. */
  static final int LITTLE = 500;

  /** Any message can have named sort an RRset, and costs it two waits for the disk. */
  private static final int LEAST = 2 * UpdateExtent.MOST_OF_A_TYPE;

  private final ZoneLooks looks;

  LargeChanges(ZoneLooks looks) {
    this.looks = looks;
  }

  /**
   * Whether it changes more than {@link #MOST} records.
   *
   * @param arrived when it came, by {@link System#nanoTime}
   */
  boolean isTooLarge(ClientUpdate update, long arrived) throws IOException, InterruptedException {
    if (!looks.mayFindLongRecords(update.zone())
        && (update.mostChanged() <= MOST || looks.mostChangedBy(update) <= MOST)) {
      return false;
    }
    if (UpdateExtent.of(update.message()).records() > MOST) {
      return true; // whatever the zone has
    }
    UpdateExtent asked = UpdateExtent.of(update.message());
    Questions questions = looks.questions(update, asked.names().size());
    if (questions.allAt(asked.names(), Type.ANY, asked::take) && asked.records() <= MOST) {
      return false;
    }
    UpdateExtent transferred = UpdateExtent.of(update.message());
    return looks.lookAtAll(update, questions, arrived, transferred::take)
        && transferred.records() > MOST;
  }

  /**
   * To look at all would take as long as named does, so it is some names of them, drawn by lot: who
   * wants to do harm does not know which. One that may have twice as much to change has twice the
   * chance.
   */
  boolean changeFewTogether(List<ClientUpdate> updates) throws IOException, InterruptedException {
    if (looks.mayFindLongRecords(updates.getFirst().zone())) {
      return areSeenToChangeFew(updates);
    }
    int most = updates.stream().mapToInt(ClientUpdate::mostChanged).sum();
    int lots = most <= MOST ? 0 : Math.ceilDiv(SAMPLE * most, MOST);
    Questions questions = looks.questionsOfBatch(updates.getFirst(), lots);
    for (int i = 0; i < lots; i++) {
      Name name = owner(updates, ThreadLocalRandom.current().nextInt(most));
      Optional<byte[]> answer = questions.allAt(name, Type.ANY);
      if (answer.isEmpty() || UpdateExtent.recordsAt(name, answer.get()).getAsInt() > FEW) {
        return false;
      }
    }
    return true;
  }

  /** Whether {@link #changeFewTogether} holds of them whatever the zone has. */
  boolean needNoLook(List<ClientUpdate> updates) {
    return !looks.mayFindLongRecords(updates.getFirst().zone())
        && updates.stream().mapToInt(ClientUpdate::mostChanged).sum() <= MOST;
  }

  /** No sample would do: a few names can have what counts as thousands. */
  private boolean areSeenToChangeFew(List<ClientUpdate> updates)
      throws IOException, InterruptedException {
    List<UpdateExtent> each = updates.stream().map(one -> UpdateExtent.of(one.message())).toList();
    Questions questions =
        looks.questionsOfBatch(
            updates.getFirst(), each.stream().mapToInt(one -> one.names().size()).sum());
    long records = 0;
    for (UpdateExtent one : each) {
      if (!questions.allAt(one.names(), Type.ANY, one::take)) {
        return false;
      }
      records += one.records();
    }
    return records <= MOST;
  }

  /** How many records those count as that were let through as one, up to {@link #MOST}. */
  static int work(List<ClientUpdate> updates) {
    return Math.clamp(updates.stream().mapToInt(LargeChanges::work).sum(), LEAST, MOST);
  }

  /** All of it may be one record, or prerequisites. */
  private static int work(ClientUpdate update) {
    return Math.max(update.mostChanged(), update.lookups())
        + UpdateExtent.moreFor(update.message().length);
  }

  /** Whose the record is that has this number among all that the updates may change. */
  private static Name owner(List<ClientUpdate> updates, int number) {
    int left = number;
    for (ClientUpdate update : updates) {
      if (left < update.mostChanged()) {
        for (var name : UpdateExtent.mostOfEach(update.message()).entrySet()) {
          left -= name.getValue();
          if (left < 0) {
            return name.getKey();
          }
        }
      }
      left -= update.mostChanged();
    }
    throw new IllegalArgumentException("they change fewer records than " + number);
  }
}
