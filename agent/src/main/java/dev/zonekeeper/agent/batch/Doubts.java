package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.DeletedRecords;
import dev.zonekeeper.dns.UpdatedNames;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.xbill.DNS.Name;

/**
 * Updates that {@code named} has not answered, and may yet apply beside later ones of their zone:
 * those of them with which that does harm. Each counts for {@link Commits#DOUBT}. Times are those
 * of {@link System#nanoTime}.
 */
final class Doubts {

  /**
   * @param deleted the digests of names, sorted
   */
  @SuppressWarnings("ArrayRecordComponent") // there may be thousands, and none are compared
  private record Doubt(Name zone, Name key, boolean isOfDsOrNs, long[] deleted, long ends) {}

  private final Queue<Doubt> doubts = new ConcurrentLinkedQueue<>();

  /**
   * They went to named as one.
   *
   * @param isOfDsOrNs whether they add DS records, or NS records of the apex
   */
  void add(List<ClientUpdate> updates, boolean isOfDsOrNs, long now) {
    long[] deleted =
        updates.stream()
            .map(ClientUpdate::message)
            .filter(DeletedRecords::areJudgedByWhatIsThere)
            .flatMapToLong(message -> Arrays.stream(UpdatedNames.digestsOfChanged(message)))
            .sorted()
            .toArray();
    if (isOfDsOrNs || deleted.length > 0) {
      ClientUpdate first = updates.getFirst();
      long ends = now + Commits.DOUBT.toNanos();
      doubts.add(new Doubt(first.zone(), first.key().name(), isOfDsOrNs, deleted, ends));
    }
  }

  /** Whether the zone may get DS records, or NS records of its apex, that no query shows yet. */
  boolean areOfDsOrNs(Name zone, long now) {
    return any(zone, now, Doubt::isOfDsOrNs);
  }

  /**
   * Whether another key may yet delete what this update adds, without the right to: see {@link
   * DeletedRecords#areJudgedByWhatIsThere}.
   */
  boolean mayDelete(ClientUpdate update, long now) {
    return any(
        update.zone(),
        now,
        doubt ->
            !doubt.key.equals(update.key().name())
                && Arrays.stream(UpdatedNames.digestsOfChanged(update.message()))
                    .anyMatch(name -> Arrays.binarySearch(doubt.deleted, name) >= 0));
  }

  private boolean any(Name zone, long now, Predicate<Doubt> which) {
    if (doubts.isEmpty()) {
      return false;
    }
    doubts.removeIf(doubt -> doubt.ends - now <= 0);
    return doubts.stream().filter(doubt -> doubt.zone.equals(zone)).anyMatch(which);
  }
}
