package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.UpdateExtent;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Gives a key a rest when {@code named} has had to take back many changes: those at one name it
 * passes all for each of them, and some records are costly to delete at any. That can take seconds,
 * while other zones wait; and as the zone is then what it was, the same short message can come
 * again at once. Thread-safe.
 */
final class Rollbacks {
  /**
   * Changes at one name. To take so many back takes 20 ms, and so it does for fewer that pass as
   * many more {@link KeptVersions}.
   */
  static final int MANY = 1_000;

  /** Changes at all names. To delete so many records with long names in them takes up to 1 s. */
  static final int MANY_IN_ALL = 2_500;

  /** Nobody asks why named has taken less. */
  static final Duration SLOW = Duration.ofMillis(200);

  /** So many times as long as named took. */
  private static final int REST = 3;

  private static final Duration LONGEST_REST = Duration.ofMinutes(1);

  private final ZoneLooks looks;
  private final KeptVersions versions;
  private final LongSupplier nanoTime;

  /** By key. */
  private final Map<Name, Long> restsUntil = new ConcurrentHashMap<>();

  Rollbacks(ZoneLooks looks, KeptVersions versions, LongSupplier nanoTime) {
    this.looks = looks;
    this.versions = versions;
    this.nanoTime = nanoTime;
  }

  static NotSentException held() {
    return new NotSentException("named has just had to take back many changes of this key");
  }

  /** Whether its key rests, and it may change many records. The others go on. */
  boolean holds(ClientUpdate update) {
    if (restsUntil.isEmpty()) {
      return false;
    }
    long now = nanoTime.getAsLong();
    restsUntil.values().removeIf(until -> until - now <= 0);
    return restsUntil.containsKey(update.key().name()) && !suspects(update).isEmpty();
  }

  /**
   * named is through with these updates of one key. The time alone does not tell what they have
   * cost: they may have waited for the disk, or for those of others.
   *
   * @param begun when they were sent, by the clock
   */
  void mayBeTakenBack(List<ClientUpdate> updates, long begun) {
    long ended = nanoTime.getAsLong();
    long rest = REST * (ended - begun);
    try {
      if (ended - begun >= SLOW.toNanos() && changeMany(updates)) {
        restsUntil.compute(
            updates.getFirst().key().name(),
            (_, until) -> {
              long left = until == null ? 0 : Math.max(until - ended, 0);
              return ended + Math.min(left + rest, LONGEST_REST.toNanos());
            });
      }
    } catch (IOException _) {
      // named is slow for all, or gone
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * So they do where no answer shows what the name has, as below a delegation. If named is too slow
   * to tell of all names, those of which it has told stand for the others.
   */
  private boolean changeMany(List<ClientUpdate> updates) throws IOException, InterruptedException {
    Questions questions = looks.questionsOfBatch(updates.getFirst(), 1);
    for (ClientUpdate update : updates) {
      if (isKnownToChangeFew(update)) {
        continue;
      }
      UpdateExtent extent = UpdateExtent.of(update.message());
      List<Name> names = new ArrayList<>(suspects(update));
      Collections.shuffle(names);
      int seen = 0;
      while (seen < names.size()
          && questions.allAt(List.of(names.get(seen)), Type.ANY, extent::take)) {
        seen++;
      }
      Map<Name, Integer> changes = extent.ofEach();
      if (seen < names.size()) {
        long atThose = names.stream().limit(seen).mapToLong(changes::get).sum();
        return !questions.wereTooSlow()
            || (seen > 0 && atThose * names.size() / seen >= MANY_IN_ALL);
      }
      if (areManyInAll(changes) || !withMany(update.zone(), changes).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** By the last look at all of its zone. */
  private boolean isKnownToChangeFew(ClientUpdate update) throws IOException, InterruptedException {
    int most = looks.mostChangedBy(update);
    return suspects(update).stream()
        .allMatch(name -> passes(most, versions.at(update.zone(), name)) < MANY * MANY);
  }

  private List<Name> suspects(ClientUpdate update) {
    Map<Name, Integer> most = UpdateExtent.mostOfEach(update.message());
    return areManyInAll(most) ? List.copyOf(most.keySet()) : withMany(update.zone(), most);
  }

  private static boolean areManyInAll(Map<Name, Integer> changes) {
    return changes.values().stream().mapToLong(Integer::longValue).sum() >= MANY_IN_ALL;
  }

  private List<Name> withMany(Name zone, Map<Name, Integer> changes) {
    return changes.keySet().stream()
        .filter(name -> passes(changes.get(name), versions.at(zone, name)) >= MANY * MANY)
        .toList();
  }

  private static long passes(int changes, long versions) {
    return changes * Math.max(changes, versions);
  }
}
