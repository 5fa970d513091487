package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.DsAtNameServer;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.RrsetCopies;
import dev.zonekeeper.dns.TypesAtNames;
import dev.zonekeeper.dns.UpdateExtent;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/**
 * Refuses updates that change too many records of their zone at once, or give a name too many types
 * of them. {@code named} compares each record that an update changes with all that the same update
 * has changed before, and one of its threads does nothing else meanwhile: no other zone's update
 * that is its turn to do. Also those after which a next leader would not load the zone.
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

  private static final ExtendedError TOO_LARGE =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "it changes more than %d records at once, and others would wait: send it in parts"
              .formatted(MOST));

  private final NamedZones zones;
  private final ZoneLooks looks;
  private final BiPredicate<Name, Name> hasRights;
  private final RareTypes rareTypes = new RareTypes();
  private final LargeRrsets largeRrsets;
  private final Replies replies;
  private final Consumer<Name> onRefused;

  private static final ExtendedError TOO_MANY_TYPES =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "a name would have records of more than %d unusual types".formatted(TypesAtNames.MOST));

  private static final ExtendedError TOO_MANY_RARE_TYPES =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "the zone would get more than %d different types from TYPE%d up within an hour"
              .formatted(RareTypes.MOST, RareTypes.FIRST));

  private static final ExtendedError DS_AT_NAME_SERVER =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "a name server of the zone would have a DS record, and BIND might not load it again");

  private static final ExtendedError TOO_MANY_COPIES =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "too many changes in RRsets of more than %d octets, at once or within %d minutes"
              .formatted(RrsetCopies.SMALL, LargeRrsets.PERIOD.toMinutes()));

  /**
   * @param hasRights whether a key, the first, may change anything in a zone
   * @param onRefused told of the zone
   */
  LargeChanges(
      NamedZones zones,
      BiPredicate<Name, Name> hasRights,
      Replies replies,
      Consumer<Name> onRefused) {
    this.zones = zones;
    this.looks = new ZoneLooks(zones);
    this.largeRrsets = new LargeRrsets(zones, hasRights, System.nanoTime());
    this.hasRights = hasRights;
    this.replies = replies;
    this.onRefused = onRefused;
  }

  /**
   * What to answer to an update that is too large; empty if it may go to named, which refuses those
   * without rights at once. To be asked when no other update of the zone is at named: what that
   * adds would not be counted.
   *
   * @throws NotSentException it is not known how large it is
   */
  Optional<byte[]> refusal(ClientUpdate update) throws NotSentException, InterruptedException {
    boolean mayBeTooLarge = update.mostChanged() > MOST;
    boolean mayHaveTooManyTypes = TypesAtNames.mayBeTooMany(update.message());
    if ((mayBeTooLarge || mayHaveTooManyTypes)
        && !hasRights.test(update.key().name(), update.zone())) {
      return Optional.empty();
    }
    long arrived = System.nanoTime();
    ExtendedError why;
    try {
      if (mayHaveTooManyTypes && hasTooManyTypes(update, arrived)) {
        why = TOO_MANY_TYPES;
      } else if (givesDsToNameServer(List.of(update), arrived)) {
        why = DS_AT_NAME_SERVER;
      } else if (mayBeTooLarge
          && looks.mostChangedBy(update) > MOST
          && !changesFew(update)
          && isServed(update)
          && changed(update, arrived) > MOST) {
        why = TOO_LARGE;
      } else if (mayHaveTooManyTypes
          && !rareTypes.fit(update.zone(), TypesAtNames.addedBy(update.message()).all(), arrived)) {
        why = TOO_MANY_RARE_TYPES;
      } else if (!largeRrsets.admit(List.of(update), arrived)) {
        why = TOO_MANY_COPIES;
      } else {
        looks.count(update);
        return Optional.empty();
      }
    } catch (IOException e) {
      throw new NotSentException(e.getMessage(), e);
    }
    onRefused.accept(update.zone());
    return Optional.of(replies.error(update.message(), Rcode.REFUSED, why));
  }

  /** It went to named alone, which has not refused it. */
  void mayBeApplied(ClientUpdate update) {
    if (TypesAtNames.mayBeTooMany(update.message())) {
      rareTypes.count(update.zone(), TypesAtNames.addedBy(update.message()).all());
    }
  }

  /** If not, named has the answer to that. */
  private boolean isServed(ClientUpdate update) throws IOException, InterruptedException {
    return zones.soa(update.zone()).isPresent();
  }

  private boolean hasTooManyTypes(ClientUpdate update, long arrived)
      throws IOException, InterruptedException {
    TypesAtNames types = TypesAtNames.addedBy(update.message());
    lookAt(types.names(), update, arrived, types::take);
    return types.areTooMany();
  }

  private boolean givesDsToNameServer(List<ClientUpdate> updates, long arrived)
      throws IOException, InterruptedException {
    ClientUpdate first = updates.getFirst();
    DsAtNameServer ds = new DsAtNameServer(first.zone());
    updates.forEach(update -> ds.takeAdded(update.message()));
    if ((ds.servers().isEmpty() && !ds.isDsAdded())
        || !hasRights.test(first.key().name(), first.zone())) {
      return false;
    }
    lookAt(List.copyOf(ds.servers()), first, arrived, ds::take);
    if (ds.isDsAdded()) {
      zones.at(first.zone(), first.zone(), Type.NS).ifPresent(ds::take);
    }
    return ds.found().isPresent();
  }

  /** Hands over all that these names have in the update's zone, and maybe more. */
  private void lookAt(
      Collection<Name> names, ClientUpdate update, long arrived, Consumer<byte[]> onMessage)
      throws IOException, InterruptedException {
    for (Name name : names) {
      Optional<byte[]> answer = allAt(update.zone(), name);
      if (answer.isEmpty()) {
        if (isServed(update)) {
          looks.lookAtAll(update.zone(), arrived, onMessage);
        }
        return;
      }
      onMessage.accept(answer.get());
    }
  }

  /** Told without the whole zone, which may be large. */
  private boolean changesFew(ClientUpdate update) throws IOException, InterruptedException {
    UpdateExtent extent = UpdateExtent.of(update.message());
    for (Name name : extent.names()) {
      Optional<byte[]> answer = allAt(update.zone(), name);
      if (answer.isEmpty()) {
        return false;
      }
      extent.take(answer.get());
    }
    return extent.records() <= MOST;
  }

  /** All that a name has in the zone; empty if named does not tell that by itself. */
  private Optional<byte[]> allAt(Name zone, Name owner) throws IOException, InterruptedException {
    return zones
        .at(zone, owner, Type.ANY)
        .filter(answer -> UpdateExtent.recordsAt(owner, answer).isPresent());
  }

  private int changed(ClientUpdate update, long arrived) throws IOException, InterruptedException {
    UpdateExtent extent = UpdateExtent.of(update.message());
    looks.lookAtAll(update.zone(), arrived, extent::take);
    return extent.records();
  }

  /**
   * Whether several may go to named as one.
   *
   * @param updates of one key and different names of one zone, {@link #MOST_TOGETHER} at most
   */
  boolean mayGoTogether(List<ClientUpdate> updates) throws InterruptedException {
    try {
      long now = System.nanoTime();
      boolean may =
          changeFewTogether(updates)
              && !givesDsToNameServer(updates, now)
              && largeRrsets.admit(updates, now);
      if (may) {
        updates.forEach(looks::count);
      }
      return may;
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * To look at all would take as long as named does, so it is some names of them, drawn by lot: who
   * wants to do harm does not know which. One that may have twice as much to change has twice the
   * chance.
   */
  private boolean changeFewTogether(List<ClientUpdate> updates)
      throws IOException, InterruptedException {
    int most = updates.stream().mapToInt(ClientUpdate::mostChanged).sum();
    int lots = most <= MOST ? 0 : Math.ceilDiv(SAMPLE * most, MOST);
    for (int i = 0; i < lots; i++) {
      Name name = owner(updates, ThreadLocalRandom.current().nextInt(most));
      Optional<byte[]> answer = allAt(updates.getFirst().zone(), name);
      if (answer.isEmpty() || UpdateExtent.recordsAt(name, answer.get()).getAsInt() > FEW) {
        return false;
      }
    }
    return true;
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
