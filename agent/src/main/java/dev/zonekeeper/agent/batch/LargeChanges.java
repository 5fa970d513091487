package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.UpdateExtent;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
   * Five full RRsets, each deleted and added. To take an update back named passes all {@link
   * KeptVersions} of a name for each change there, and the update's own are among them.
   */
  static final int MOST_AT_A_NAME = 10 * UpdateExtent.MOST_OF_A_TYPE;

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

  /** The same for a key of which one was noticed: else it could try until it is lucky. */
  private static final int WARY_SAMPLE = 8;

  /** What a name has, as a rule, at most. */
  private static final int FEW = 10;

  /** To change so many takes named hardly longer than to change one, as a rule. */
  static final int LITTLE = 500;

  /** Any message can have named sort an RRset, and costs it two waits for the disk. */
  private static final int LEAST = 2 * UpdateExtent.MOST_OF_A_TYPE;

  private final ZoneLooks looks;
  private final Set<Name> noticedKeys = ConcurrentHashMap.newKeySet();

  LargeChanges(ZoneLooks looks) {
    this.looks = looks;
  }

  /**
   * Whether it changes more than {@link #MOST} records.
   *
   * @param arrived when it came, by the clock
   */
  boolean isTooLarge(ClientUpdate update, long arrived) throws IOException, InterruptedException {
    if (!looks.mayFindLongRecords(update.zone())
        && (update.mostChanged() <= MOST || looks.mostChangedBy(update) <= MOST)) {
      return false;
    }
    Set<Name> names = UpdateExtent.of(update.message()).names();
    return isSeen(update, names, UpdateExtent::of, extent -> extent.records() > MOST, arrived);
  }

  /** The same of {@link #MOST_AT_A_NAME}. */
  boolean isTooLargeAtAName(ClientUpdate update, long arrived)
      throws IOException, InterruptedException {
    if (!mayBeTooLargeAtAName(update)) {
      return false;
    }
    List<Name> suspects =
        withTooMany(UpdateExtent.mostOfEach(update.message(), looks.mostOfAName(update.zone())));
    return !suspects.isEmpty()
        && isSeen(
            update,
            suspects,
            UpdateExtent::unweighted,
            extent -> !withTooMany(extent.ofEach()).isEmpty(),
            arrived);
  }

  private static boolean mayBeTooLargeAtAName(ClientUpdate update) {
    return update.mostChanged() > MOST_AT_A_NAME
        && !withTooMany(UpdateExtent.mostOfEach(update.message())).isEmpty();
  }

  private static List<Name> withTooMany(Map<Name, Integer> changes) {
    return changes.keySet().stream().filter(name -> changes.get(name) > MOST_AT_A_NAME).toList();
  }

  /** An answer may show more than a name has, by a wildcard: only a transfer is held against it. */
  private boolean isSeen(
      ClientUpdate update,
      Collection<Name> names,
      Function<byte[], UpdateExtent> extentOf,
      Predicate<UpdateExtent> tooLarge,
      long arrived)
      throws IOException, InterruptedException {
    if (tooLarge.test(extentOf.apply(update.message()))) {
      return true; // whatever the zone has
    }
    UpdateExtent asked = extentOf.apply(update.message());
    Questions questions = looks.questions(update, names.size());
    if (questions.allAt(names, Type.ANY, asked::take) && !tooLarge.test(asked)) {
      return false;
    }
    UpdateExtent transferred = extentOf.apply(update.message());
    return looks.lookAtAll(update, questions, arrived, transferred::take)
        && tooLarge.test(transferred);
  }

  /** Those that may be too large at a name are all looked at, and count as of one name. */
  boolean changeFewTogether(List<ClientUpdate> updates) throws IOException, InterruptedException {
    if (changeTooManyWithFew(updates)) {
      return false;
    }
    Map<Boolean, List<ClientUpdate>> suspected =
        updates.stream().collect(Collectors.partitioningBy(LargeChanges::mayBeTooLargeAtAName));
    if (!areSeenToChange(suspected.get(true), UpdateExtent::unweighted, MOST_AT_A_NAME)) {
      return false;
    }
    // No sample would do there: a few names can have what counts as thousands.
    return looks.mayFindLongRecords(updates.getFirst().zone())
        ? areSeenToChange(updates, UpdateExtent::of, MOST)
        : areDrawnWithFew(suspected.get(false));
  }

  /**
   * Whether they may even if no name has more than {@link #FEW} records, which is all that a lot
   * shows: an update can change again and again what it has added itself. The margin lets a full
   * batch of single additions pass.
   */
  private static boolean changeTooManyWithFew(List<ClientUpdate> updates) {
    return updates.stream().mapToInt(ClientUpdate::mostChanged).sum() > MOST
        && updates.stream().mapToInt(one -> UpdateExtent.most(one.message(), FEW)).sum()
            > MOST + LITTLE;
  }

  /** Whether {@link #changeFewTogether} holds of them whatever the zone has. */
  boolean needNoLook(List<ClientUpdate> updates) {
    return !looks.mayFindLongRecords(updates.getFirst().zone())
        && updates.stream().mapToInt(ClientUpdate::mostChanged).sum() <= MOST
        && updates.stream().noneMatch(LargeChanges::mayBeTooLargeAtAName);
  }

  /**
   * To look at all would take as long as named does, so it is some names of them, drawn by lot: who
   * wants to do harm does not know which. One that may have twice as much to change has twice the
   * chance.
   */
  private boolean areDrawnWithFew(List<ClientUpdate> updates)
      throws IOException, InterruptedException {
    int most = updates.stream().mapToInt(ClientUpdate::mostChanged).sum();
    if (most <= MOST) {
      return true;
    }
    Name key = updates.getFirst().key().name();
    int lots = Math.ceilDiv((noticedKeys.contains(key) ? WARY_SAMPLE : SAMPLE) * most, MOST);
    Questions questions = looks.questionsOfBatch(updates.getFirst(), lots);
    for (int i = 0; i < lots; i++) {
      Name name = owner(updates, ThreadLocalRandom.current().nextInt(most));
      Optional<byte[]> answer = questions.allAt(name, Type.ANY);
      if (answer.isEmpty() || UpdateExtent.recordsAt(name, answer.get()).getAsInt() > FEW) {
        noticedKeys.add(key);
        return false;
      }
    }
    return true;
  }

  private boolean areSeenToChange(
      List<ClientUpdate> updates, Function<byte[], UpdateExtent> extentOf, int atMost)
      throws IOException, InterruptedException {
    if (updates.isEmpty()) {
      return true;
    }
    List<UpdateExtent> each = updates.stream().map(ClientUpdate::message).map(extentOf).toList();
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
    return records <= atMost;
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
