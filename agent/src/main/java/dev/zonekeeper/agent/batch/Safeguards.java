package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.named.RunningTime;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.DsAtNameServer;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.JoinedUpdate;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.RrsetCopies;
import dev.zonekeeper.dns.ServerAddresses;
import dev.zonekeeper.dns.TypesAtNames;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/**
 * Refuses some updates that a bare {@code named} takes: those that would hold up other zones, take
 * more memory than a member has, or leave a zone that no next leader loads.
 */
final class Safeguards {
  private static final ExtendedError NO_RIGHTS =
      new ExtendedError(ExtendedError.PROHIBITED, "the key may change nothing in this zone");

  private static final ExtendedError TOO_LARGE =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "it changes more than %d records at once, and others would wait: send it in parts"
              .formatted(LargeChanges.MOST));

  private static final ExtendedError TOO_LARGE_AT_A_NAME =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "it changes more than %d records of one name at once: send it in parts"
              .formatted(LargeChanges.MOST_AT_A_NAME));

  private static final ExtendedError TOO_MANY_CHECKS =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "too many changes at once for a zone with so many rules: send it in parts");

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

  private static final ExtendedError SERVER_ON_WILDCARD =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "a name server of the zone would have no address of its own: a wildcard's does not do");

  private static final ExtendedError TOO_MANY_NAME_SERVERS =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "the zone would have more than %d name servers below its apex"
              .formatted(DsAtNameServer.MOST_SERVERS));

  private static final ExtendedError TOO_MANY_COPIES =
      new ExtendedError(
          ExtendedError.PROHIBITED,
          "too many changes in RRsets of more than %d octets, at once or within %d minutes"
              .formatted(RrsetCopies.SMALL, LargeRrsets.PERIOD.toMinutes()));

  /**
   * Zones in which updates of one key are looked at at a time: each asks one question after
   * another.
   */
  static final int LOOKS_OF_A_KEY = 8;

  /** Octets. If named does not answer such a message, something else holds it up. */
  private static final int SHORT = 4096;

  private final PlacesOfKeys looking =
      new PlacesOfKeys(LOOKS_OF_A_KEY, "updates whose names have to be looked at");

  /** One for each record. */
  private final PlacesOfKeys working =
      new PlacesOfKeys(LargeChanges.MOST, "large changes under way");

  /** The same for little ones, which do not wait for those. 500 odd records can take 0.1 s. */
  private final PlacesOfKeys workingLittle =
      new PlacesOfKeys(8 * LargeChanges.LITTLE, "small changes under way");

  private final NamedZones zones;
  private final ZoneLooks looks;
  private final BatchPauses pauses;
  private final LongSupplier nanoTime;
  private final Rights rights;
  private final LargeChanges largeChanges;
  private final LargeRrsets largeRrsets;
  private final KeptVersions versions;
  private final Rollbacks rollbacks;
  private final PolicyWork policy;
  private final RareTypes rareTypes = new RareTypes();
  private final Doubts doubts;
  private final Replies replies;
  private final Consumer<Name> onRefused;

  /**
   * @param onRefused told of the zone
   * @param nanoTime like {@link RunningTime#now}
   */
  Safeguards(
      NamedZones zones,
      Doubts doubts,
      Rights rights,
      Replies replies,
      Consumer<Name> onRefused,
      LongSupplier nanoTime) {
    this.zones = zones;
    this.doubts = doubts;
    this.looks = new ZoneLooks(zones, nanoTime);
    this.nanoTime = nanoTime;
    this.pauses = new BatchPauses(nanoTime);
    this.largeChanges = new LargeChanges(looks);
    this.versions = new KeptVersions(zones, looks, Thread::startVirtualThread, nanoTime);
    this.largeRrsets = new LargeRrsets(zones, versions, rights, nanoTime);
    this.rollbacks = new Rollbacks(looks, versions, nanoTime);
    this.policy = new PolicyWork(rights);
    this.rights = rights;
    this.replies = replies;
    this.onRefused = onRefused;
  }

  /**
   * What to answer to such an update; empty if it may go to named. To be asked when no other update
   * of the zone is at named: what that adds would not be counted.
   *
   * @throws NotSentException it is not known whether it is one, or it has to wait
   */
  Optional<byte[]> refusal(ClientUpdate update) throws NotSentException, InterruptedException {
    long arrived = nanoTime.getAsLong();
    if (doubts.mayUndo(update)) {
      throw new NotSentException("named may yet apply an earlier update of one of its names");
    }
    if (rollbacks.holds(update)) {
      onRefused.accept(update.zone());
      throw Rollbacks.held();
    }
    boolean mayBeTooLarge =
        Math.max(update.mostChanged(), update.lookups()) > LargeChanges.MOST
            || zones.hasLongRecords(update.zone());
    boolean mayHaveTooManyTypes = TypesAtNames.mayBeTooMany(update.message());
    DsAtNameServer ds = dsAddedBy(List.of(update));
    ExtendedError why;
    try (var _ = placeFor(update)) {
      boolean needsALook = mayBeTooLarge || mayHaveTooManyTypes || ds.isConcerned();
      if (!hasRights(update) && (needsALook || !passFewVersions(List.of(update)))) {
        return refusalWithoutALook(update);
      }
      if (policy.isTooMuch(List.of(update))) {
        why = TOO_MANY_CHECKS;
      } else if (mayHaveTooManyTypes && hasTooManyTypes(update, arrived)) {
        why = TOO_MANY_TYPES;
      } else if (givesDsToNameServer(update, ds, arrived)) {
        why = DS_AT_NAME_SERVER;
      } else if (ds.isConcerned() && hasTooManyNameServers(update)) {
        why = TOO_MANY_NAME_SERVERS;
      } else if (largeChanges.isTooLarge(update, arrived)) {
        why = TOO_LARGE;
      } else if (hasRights(update) && largeChanges.isTooLargeAtAName(update, arrived)) {
        why = TOO_LARGE_AT_A_NAME;
      } else if (hasRights(update) && leavesServerToWildcard(update, arrived)) {
        why = SERVER_ON_WILDCARD;
      } else if (mayHaveTooManyTypes
          && !rareTypes.fit(update.zone(), TypesAtNames.addedBy(update.message()).all(), arrived)) {
        why = TOO_MANY_RARE_TYPES;
      } else if (hasRights(update) && !versions.admit(List.of(update), arrived)) {
        onRefused.accept(update.zone());
        throw new IOException("named keeps too many versions of names in its zone for now");
      } else if (!largeRrsets.admit(List.of(update), arrived)) {
        why = TOO_MANY_COPIES;
      } else {
        return Optional.empty();
      }
    } catch (IOException e) {
      throw new NotSentException(e.getMessage(), e);
    }
    onRefused.accept(update.zone());
    return Optional.of(replies.error(update.message(), Rcode.REFUSED, why));
  }

  /** Not left to named: that may have been given the rights just now. */
  private Optional<byte[]> refusalWithoutALook(ClientUpdate update)
      throws IOException, InterruptedException {
    return zones
        .soa(update.zone())
        .map(_ -> replies.error(update.message(), Rcode.REFUSED, NO_RIGHTS));
  }

  /** One without rights has had to wait before, and must not here: others wait for its zone. */
  private PlacesOfKeys.Place placeFor(ClientUpdate update)
      throws NotSentException, InterruptedException {
    return hasRights(update) ? looking.take(update) : PlacesOfKeys.Place.NONE;
  }

  /** The way for those that were let through, which waits until they may go. */
  Exchanger wayOf(List<ClientUpdate> updates, Exchanger named) {
    return (message, timeout) -> {
      var weighed = new AtomicReference<>(CompletableFuture.<Void>completedFuture(null));
      Executor whenWeighed =
          then -> {
            var _ = weighed.get().whenComplete((_, _) -> then.run());
          };
      try (var _ = placeAtNamed(updates, message, whenWeighed)) {
        return hasRights(updates.getFirst())
            ? watch(updates, named, message, timeout, weighed::set)
            : named.exchange(message, timeout);
      }
    };
  }

  /**
   * Sends the message that they are in, and sees whether named has to take it back.
   *
   * @param onGivenUp gets what completes when it is known whether their key has to rest
   */
  private byte[] watch(
      List<ClientUpdate> updates,
      Exchanger named,
      byte[] message,
      Duration timeout,
      Consumer<CompletableFuture<Void>> onGivenUp)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    if (updates.stream().anyMatch(rollbacks::holds)) {
      throw Rollbacks.held(); // they have waited behind that of another zone
    }
    Name zone = updates.getFirst().zone();
    long begun = nanoTime.getAsLong();
    try {
      byte[] answer = named.exchange(message, timeout);
      if (JoinedUpdate.isApplied(answer)) {
        versions.isApplied(zone);
      } else if (!JoinedUpdate.failsByPrerequisite(answer)) {
        versions.mayBeTakenBack(zone);
        rollbacks.mayBeTakenBack(updates, begun);
      }
      return answer;
    } catch (OutcomeUnknownException e) {
      versions.mayBeTakenBack(zone);
      onGivenUp.accept(
          CompletableFuture.runAsync(
              () -> {
                if (!hasNothingToTakeBack(e)) {
                  rollbacks.mayBeTakenBack(updates, begun);
                }
              },
              weighing -> doubts.whenOver(message, weighing)));
      throw e;
    }
  }

  /** As its late answer tells. It may have waited behind those of others. */
  private static boolean hasNothingToTakeBack(OutcomeUnknownException givenUp) {
    return givenUp instanceof Doubts.Late late
        && late.answer()
            .filter(answer ->
                JoinedUpdate.isApplied(answer) || JoinedUpdate.failsByPrerequisite(answer))
            .isPresent();
  }

  /**
   * Waits until those that were let through may go to named as one: large changes of one key in a
   * few zones would take all of its threads, and so would little ones in many. Without rights they
   * change nothing. A long message that is given up, or one that may change much at several names,
   * keeps its place for as long as named may work on it.
   */
  PlacesOfKeys.Place placeAtNamed(List<ClientUpdate> updates, byte[] message)
      throws NotSentException, InterruptedException {
    return placeAtNamed(updates, message, Runnable::run);
  }

  /**
   * @param whenWeighed frees a place that was kept; else the key's next one would come before its
   *     rest
   */
  private PlacesOfKeys.Place placeAtNamed(
      List<ClientUpdate> updates, byte[] message, Executor whenWeighed)
      throws NotSentException, InterruptedException {
    ClientUpdate first = updates.getFirst();
    boolean mayMeetLongRecords = zones.hasLongRecords(first.zone());
    int more = policy.of(updates) + versions.work(first.zone());
    int least = mayMeetLongRecords ? LargeChanges.MOST / 2 : 0;
    int work = Math.clamp(LargeChanges.work(updates) + more, least, LargeChanges.MOST);
    PlacesOfKeys places = work > LargeChanges.LITTLE ? working : workingLittle;
    var place = places.take(first, hasRights(first) ? work : 0);
    return message.length > SHORT
            || mayMeetLongRecords
            || more > LargeChanges.LITTLE
            || updates.stream().anyMatch(Safeguards::mayChangeMuch)
        ? () -> doubts.whenOver(message, () -> whenWeighed.execute(place::close))
        : place;
  }

  /** What may be changed at two names is not much: {@link LargeChanges#MOST_AT_A_NAME} at each. */
  private static boolean mayChangeMuch(ClientUpdate update) {
    return update.mostChanged() >= Rollbacks.MANY_IN_ALL && update.names().size() > 2;
  }

  private boolean hasRights(ClientUpdate update) {
    return rights.has(update.key().name(), update.zone());
  }

  /** named has taken it, or may have. */
  void isApplied(ClientUpdate update) {
    looks.count(update);
    if (TypesAtNames.mayBeTooMany(update.message())) {
      rareTypes.count(update.zone(), TypesAtNames.addedBy(update.message()).all());
    }
  }

  /**
   * Whether several may go to named as one.
   *
   * @param updates of one key and different names of one zone, {@link LargeChanges#MOST_TOGETHER}
   *     at most
   */
  boolean mayGoTogether(List<ClientUpdate> updates) throws InterruptedException {
    ClientUpdate first = updates.getFirst();
    if (pauses.holdFor(first)) {
      return false;
    }
    long begun = nanoTime.getAsLong();
    boolean may = areSafeTogether(updates);
    pauses.lookedAt(first, begun);
    if (!may) {
      pauses.wasInVain(first);
    }
    return may;
  }

  private boolean areSafeTogether(List<ClientUpdate> updates) throws InterruptedException {
    try (var _ = placeFor(updates.getFirst())) {
      long now = nanoTime.getAsLong();
      ClientUpdate first = updates.getFirst();
      DsAtNameServer ds = dsAddedBy(updates);
      return updates.stream().noneMatch(doubts::mayUndo)
          && updates.stream().noneMatch(rollbacks::holds)
          && (hasRights(first) || largeChanges.needNoLook(updates))
          && !policy.isTooMuch(updates)
          && largeChanges.changeFewTogether(updates)
          && (!ds.isConcerned() || hasRights(first))
          && !givesDsToNameServer(first, ds, now)
          && !(hasRights(first) && serversAfter(updates).areAnyAtRisk())
          && (hasRights(first) ? versions.admit(updates, now) : passFewVersions(updates))
          && largeRrsets.admit(updates, now);
    } catch (IOException e) {
      return false;
    }
  }

  /** See {@link KeptVersions#passedBy}. */
  long versionsPassedBy(Name zone, byte[] update) throws IOException, InterruptedException {
    return versions.passedBy(zone, update);
  }

  private boolean passFewVersions(List<ClientUpdate> withoutRights)
      throws IOException, InterruptedException {
    long passed = 0;
    for (ClientUpdate update : withoutRights) {
      passed += versionsPassedBy(update.zone(), update.message());
    }
    return passed <= KeptVersions.MOST_WITHOUT_RIGHTS;
  }

  /** named has taken those that went together. */
  void areApplied(List<ClientUpdate> updates) {
    updates.forEach(looks::count);
  }

  /** named has refused those that went together, and each will be asked about again. */
  void comeAgain(List<ClientUpdate> updates) {
    largeRrsets.takeBack(updates);
    pauses.wasInVain(updates.getFirst());
  }

  private boolean hasTooManyTypes(ClientUpdate update, long arrived)
      throws IOException, InterruptedException {
    TypesAtNames types = TypesAtNames.addedBy(update.message());
    looks.lookAt(update, types.names(), Type.ANY, arrived, types::take);
    return types.areTooMany();
  }

  private boolean hasTooManyNameServers(ClientUpdate update)
      throws IOException, InterruptedException {
    DsAtNameServer all = dsAddedBy(List.of(update));
    if (!all.servers().isEmpty()) {
      zones.at(update.zone(), update.zone(), Type.NS).ifPresent(all::take);
    }
    return all.servers().size() > DsAtNameServer.MOST_SERVERS;
  }

  private static DsAtNameServer dsAddedBy(List<ClientUpdate> updates) {
    DsAtNameServer ds = new DsAtNameServer(updates.getFirst().zone());
    updates.forEach(update -> ds.takeAdded(update.message()));
    return ds;
  }

  private boolean givesDsToNameServer(ClientUpdate update, DsAtNameServer ds, long arrived)
      throws IOException, InterruptedException {
    if (!ds.isConcerned()) {
      return false;
    }
    Name zone = update.zone();
    if (doubts.areOfDsOrNs(zone)) {
      throw new IOException("named may yet apply another change of DS or NS records");
    }
    // By its type: in a zone that is not signed, named leaves DS out of an answer for all types.
    looks.lookAt(update, List.copyOf(ds.servers()), Type.DS, arrived, ds::take);
    if (ds.isDsAdded()) {
      zones.at(zone, zone, Type.NS).ifPresent(ds::take);
    }
    return ds.found().isPresent();
  }

  /**
   * @throws IOException also if that depends on what named may yet apply
   */
  private ServerAddresses serversAfter(List<ClientUpdate> updates)
      throws IOException, InterruptedException {
    Name zone = updates.getFirst().zone();
    ServerAddresses servers = new ServerAddresses(zone);
    updates.forEach(update -> servers.takeChanges(update.message()));
    if (servers.isConcerned()) {
      if (doubts.areOfDsOrNs(zone)) {
        throw new IOException("named may yet apply a change of DS or NS records");
      }
      zones.at(zone, zone, Type.NS).ifPresent(servers::takeServers);
    }
    if ((servers.areAnyAtRisk() || servers.addsWildcard()) && doubts.areOf(zone)) {
      throw new IOException("named may yet apply an earlier update of the zone");
    }
    return servers;
  }

  /** Only a transfer tells an address of its own from that of a wildcard, or shows glue. */
  private boolean leavesServerToWildcard(ClientUpdate update, long arrived)
      throws IOException, InterruptedException {
    ServerAddresses servers = serversAfter(List.of(update));
    if (!servers.areAnyAtRisk()) {
      return false;
    }
    List<Name> wildcards = servers.wildcards();
    Questions questions = looks.questions(update, wildcards.size());
    if (questions.allAt(wildcards, Type.ANY, servers::takeWildcard)
        && !servers.mayOneDependOnWildcard()) {
      return false;
    }
    return looks.lookAtAll(update, questions, arrived, servers::takeTransferred)
        && servers.mayOneDependOnWildcard();
  }
}
