package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.SlowAnswers;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.UpdateExtent;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;

/**
 * Some questions to {@code named} about one zone, asked only while that is cheaper than a transfer
 * of the zone. An update may have thousands of names, each may have an answer of 64 KiB, and the
 * zone's other updates wait meanwhile.
 */
final class Questions {
  /** So many octets are transferred in the time of one question. */
  private static final int OF_ONE = 1024;

  /** However small the zone is. */
  private static final int CHEAP = 256 * OF_ONE;

  /** What slow ones may take together, however small the zone is. */
  static final Duration PATIENCE = Duration.ofSeconds(1);

  /** And more for each octet of it: what a transfer takes. */
  private static final Duration OF_AN_OCTET = Duration.ofNanos(100);

  /** Quick ones may take so many times as long: thousands that each pass deleted names add up. */
  private static final int QUICK = 2;

  private final NamedZones zones;
  private final LongSupplier nanoTime;
  private final Name key;
  private final Name zone;
  private final Duration patience;

  /** In octets: all questions, and the answers so far. */
  private long cost;

  /** What those have taken that were slow or had to wait for their turn; and a part of the rest. */
  private Duration waited = Duration.ZERO;

  /**
   * @param update one of those for which they are asked
   * @param count how many are going to be asked
   */
  Questions(NamedZones zones, ClientUpdate update, int count, LongSupplier nanoTime) {
    this(zones, update, count, nanoTime, count == 0 ? 0 : zones.octets(update.zone()));
  }

  /**
   * @param instead octets that are transferred if they are too dear
   */
  Questions(NamedZones zones, ClientUpdate update, int count, LongSupplier nanoTime, long instead) {
    this.nanoTime = nanoTime;
    this.zones = zones;
    this.key = update.key().name();
    this.zone = update.zone();
    this.patience = PATIENCE.plus(OF_AN_OCTET.multipliedBy(instead));
    this.cost = (long) count * OF_ONE;
  }

  /** Whether a transfer is the cheaper way. No more are asked then. */
  boolean areTooDear() {
    return (cost > CHEAP && cost > zones.octets(zone)) || wereTooSlow();
  }

  /** Whether they are too dear by the time that they have taken. */
  boolean wereTooSlow() {
    return waited.compareTo(patience) >= 0;
  }

  /** As {@link NamedZones#at}; also empty if they are too dear. */
  Optional<byte[]> at(Name owner, int type) throws IOException, InterruptedException {
    if (areTooDear()) {
      return Optional.empty();
    }
    long begun = nanoTime.getAsLong();
    Optional<byte[]> answer = zones.at(key, zone, owner, type, patience);
    Duration took = Duration.ofNanos(nanoTime.getAsLong() - begun);
    waited = waited.plus(took.compareTo(SlowAnswers.SLOW) >= 0 ? took : took.dividedBy(QUICK));
    answer.ifPresent(octets -> cost += octets.length);
    return answer;
  }

  /** What a name has of a type; empty if that is not told, as below a delegation. */
  Optional<byte[]> allAt(Name owner, int type) throws IOException, InterruptedException {
    return at(owner, type).filter(answer -> UpdateExtent.recordsAt(owner, answer).isPresent());
  }

  /**
   * Hands over what these names have of a type.
   *
   * @return false: of one that is not told, and the rest were not asked for
   */
  boolean allAt(Collection<Name> names, int type, Consumer<byte[]> onAnswer)
      throws IOException, InterruptedException {
    for (Name name : names) {
      Optional<byte[]> answer = allAt(name, type);
      if (answer.isEmpty()) {
        return false;
      }
      onAnswer.accept(answer.get());
    }
    return true;
  }
}
