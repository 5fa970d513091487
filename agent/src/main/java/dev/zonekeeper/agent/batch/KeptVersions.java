package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.References;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.Lookups;
import dev.zonekeeper.dns.NameKey;
import dev.zonekeeper.dns.NameMap;
import dev.zonekeeper.dns.UpdateExtent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Keeps updates from names at which too many changes have piled up. While something {@linkplain
 * References refers} to a name, {@code named} keeps a version for each record that is deleted or
 * added there, also by updates that change nothing in the end or are refused. To take an update
 * back it passes them all for each of its changes, and other zones wait for that thread.
 *
 * <p>Glue that nobody knows of would let them pile up for good, as it goes only with the next
 * update that is applied. So from one that is taken back until then all names count as referred to.
 *
 * <p>They take memory, too, for which the largest zone would be blamed. Counts are often far too
 * high, so a zone is rid of its versions for that reason only if memory has really grown.
 *
 * <p>Only a look tells how many changes an update makes, so they are counted by lot. A read that
 * begins during an update keeps too few of it to matter: see {@link LargeChanges#MOST_AT_A_NAME}.
 * The versions go with the references, or else when the zone is loaded anew. For each zone to be
 * used by one thread at a time.
 */
final class KeptVersions {
  private static final Logger LOG = LoggerFactory.getLogger(KeptVersions.class);

  /** To pass so many takes 0.7 s; up to 5 s if they are large, and of another type. */
  static final long MOST_PASSED = 20_000_000;

  /** The same for who has no rights, and so may not cause any work to speak of. */
  static final int MOST_WITHOUT_RIGHTS = 500_000;

  /** Of one name. A query may pass them for each name server of a referral. */
  static final int MOST = 100_000;

  /** One change in so many is drawn, and counts for as many. */
  static final int ONE_IN = 2_000;

  /**
   * A zone may have a version for so many of its octets, and one lot in any case: to be rid of them
   * costs the more the larger it is. One of a full RRset of addresses takes about so many.
   */
  static final int OCTETS_OF_ONE = 2_048;

  /** And any number until named has so much more of all memory than it had since they began. */
  static final double GROWTH = 1 / 16.0;

  /** So often, with an update of any zone, all are looked at for their memory. */
  static final Duration SWEEP_EVERY = Duration.ofSeconds(1);

  /** Names share counts: there may be any number of them. */
  private static final class Pile {
    private final byte[] drawn = new byte[4_096];

    /**
     * Only these are kept from a name with more than {@link #MOST}: any key can make it seem so.
     */
    private final Set<Name> keysBeyondMost = new HashSet<>();

    /** Those that have added to it when it took too much memory: they wait after a refusal. */
    private final Set<Name> keysBeyondMemory = ConcurrentHashMap.newKeySet();

    /** Of all names, but for those that only reads keep. */
    private final AtomicLong lasting = new AtomicLong();

    private final DoubleAccumulator leastMemory = new DoubleAccumulator(Math::min, 1);

    /** By the updates that were admitted last, at most. */
    private volatile long passed;

    synchronized long at(Name name) {
      return (long) drawn[placeOf(name)] * ONE_IN;
    }

    synchronized void add(Name key, Name name, int lots) {
      int place = placeOf(name);
      drawn[place] = (byte) Math.min(drawn[place] + lots, Byte.MAX_VALUE);
      if (at(name) > MOST) {
        keysBeyondMost.add(key);
      }
    }

    private int placeOf(Name name) {
      return Math.floorMod(new NameKey(name).hashCode(), drawn.length);
    }
  }

  /**
   * Of the names whose versions are kept.
   *
   * @param most how many records it changes at each name: at most, or as a look has shown
   */
  private record Changes(ClientUpdate update, Map<Name, Integer> most, Map<Name, Integer> lookups) {

    static Changes of(ClientUpdate update, Predicate<Name> kept, int ofAName) {
      Map<Name, Integer> lookups = only(kept, Lookups.ofEach(update.message()));
      Map<Name, Integer> most =
          lookups.isEmpty()
              ? lookups
              : only(kept, UpdateExtent.mostOfEach(update.message(), ofAName));
      return new Changes(update, most, lookups);
    }
  }

  private final NamedZones zones;
  private final ZoneLooks looks;
  private final Executor background;
  private final ReloadTurns reloads;
  private final Map<Name, Pile> piles = new ConcurrentHashMap<>();

  private final Set<Name> lastWasTakenBack = ConcurrentHashMap.newKeySet();
  private final AtomicLong sweptAt;

  KeptVersions(NamedZones zones, ZoneLooks looks, Executor background, LongSupplier nanoTime) {
    this.background = background;
    this.zones = zones;
    this.looks = looks;
    this.reloads = new ReloadTurns(zones, background, nanoTime);
    this.sweptAt = new AtomicLong(nanoTime.getAsLong());
  }

  /**
   * Whether updates may go to named as one. If so they are counted. It may wait for the zone's
   * reads; one that may not even go alone after those has its zone loaded anew, in the background.
   *
   * @param updates of one key and one zone, of which no other is at named
   * @param arrived when they came, by the clock
   */
  boolean admit(List<ClientUpdate> updates, long arrived) throws IOException, InterruptedException {
    Name zone = updates.getFirst().zone();
    sweepIfDue(arrived);
    boolean areAllKept = false;
    if (zones.isBeingRead(zone)) {
      if (fit(updates, _ -> true, arrived)) {
        return true;
      }
      areAllKept = !zones.awaitReads(zone); // later ones hold the present version, and no other
    }
    Optional<Predicate<Name>> kept = areAllKept ? Optional.of(_ -> true) : lasting(zone);
    if (kept.isEmpty()) {
      piles.remove(zone);
      return true;
    }
    if (fit(updates, kept.get(), arrived)) {
      return true;
    }
    if (updates.size() == 1) {
      loadAnew(Writer.of(updates.getFirst()));
    }
    return false;
  }

  /** Whether they pass few enough of the versions of these names; if so they are counted. */
  private boolean fit(List<ClientUpdate> updates, Predicate<Name> kept, long arrived)
      throws IOException, InterruptedException {
    Writer writer = Writer.of(updates.getFirst());
    Name zone = writer.zone();
    int ofAName = looks.mostOfAName(zone);
    List<Changes> all = updates.stream().map(one -> Changes.of(one, kept, ofAName)).toList();
    Pile pile = piles.get(zone);
    if (pile != null) {
      if ((pile.keysBeyondMemory.contains(writer.key()) && lastWasTakenBack.contains(zone))
          || (passTooMany(all, pile) && !isLessThanFeared(all, pile, arrived))) {
        return false;
      }
      pile.passed = passed(all, pile);
    }
    count(writer, all);
    if (kept.test(zone)) {
      add(writer, zone, 2 + lot()); // its SOA record
    }
    return true;
  }

  /** As how many records it counts to pass the versions for those that were admitted last. */
  int work(Name zone) {
    Pile pile = piles.get(zone);
    return pile == null ? 0 : (int) (pile.passed * LargeChanges.MOST / MOST_PASSED);
  }

  /** How many were counted of a name. For any thread. */
  long at(Name zone, Name name) {
    Pile pile = piles.get(zone);
    return pile == null ? 0 : pile.at(name);
  }

  /** named may have taken back an update of the zone. */
  void mayBeTakenBack(Name zone) {
    lastWasTakenBack.add(zone);
  }

  /** named has applied one, be it without any effect. */
  void isApplied(Name zone) {
    lastWasTakenBack.remove(zone);
  }

  /**
   * How many versions named may pass for an update that changes nothing, or of which that is not
   * known: a lookup passes those that were taken back. For any thread.
   */
  long passedBy(Name zone, byte[] update) throws IOException, InterruptedException {
    Optional<Predicate<Name>> kept = zones.withVersions(zone);
    boolean mayAllBeKept = lastWasTakenBack.contains(zone) || zones.isBeingRead(zone);
    if (kept.isEmpty() && !mayAllBeKept) {
      return 0;
    }
    long passed = 0;
    for (var lookups : Lookups.ofEach(update).entrySet()) {
      long drawn = at(zone, lookups.getKey());
      if (kept.isPresent() && kept.get().test(lookups.getKey())) {
        passed += lookups.getValue() * (drawn + ONE_IN); // some may not have been drawn
      } else if (mayAllBeKept) {
        passed += lookups.getValue() * drawn;
      }
    }
    return passed;
  }

  private static Map<Name, Integer> only(Predicate<Name> kept, Map<Name, Integer> all) {
    Map<Name, Integer> some = new NameMap<>();
    all.forEach((name, count) -> {
      if (kept.test(name)) {
        some.put(name, count);
      }
    });
    return some;
  }

  private static boolean passTooMany(List<Changes> all, Pile pile) {
    Name key = all.getFirst().update.key().name();
    return passed(all, pile) > MOST_PASSED
        || (pile.keysBeyondMost.contains(key)
            && all.stream()
                .flatMap(one -> one.lookups.keySet().stream())
                .anyMatch(name -> pile.at(name) > MOST));
  }

  private static long passed(List<Changes> all, Pile pile) {
    long passed = 0;
    for (Changes one : all) {
      for (var lookups : one.lookups.entrySet()) {
        Name name = lookups.getKey();
        passed += pile.at(name) * Math.max(lookups.getValue(), one.most.getOrDefault(name, 0));
      }
    }
    return passed;
  }

  private boolean isLessThanFeared(List<Changes> all, Pile pile, long arrived)
      throws IOException, InterruptedException {
    List<List<Name>> piledUp =
        all.stream()
            .map(one -> one.most.keySet().stream().filter(name -> pile.at(name) > 0).toList())
            .toList();
    if (all.size() > 1) {
      ask(all, piledUp);
    } else {
      Changes one = all.getFirst();
      UpdateExtent extent = UpdateExtent.of(one.update.message());
      looks.lookAt(one.update, piledUp.getFirst(), Type.ANY, arrived, extent::take);
      lower(one, piledUp.getFirst(), extent);
    }
    return !passTooMany(all, pile);
  }

  /** A name is looked at only if its lot would count at worst. */
  private void count(Writer writer, List<Changes> all) throws IOException, InterruptedException {
    List<Map<Name, Integer>> lots = new ArrayList<>();
    for (Changes one : all) {
      Map<Name, Integer> its = new NameMap<>();
      one.most.forEach((name, most) -> {
        int lot = lot();
        if (most + lot >= ONE_IN) {
          its.put(name, lot);
        }
      });
      lots.add(its);
    }
    ask(all, lots.stream().map(its -> List.copyOf(its.keySet())).toList());
    for (int i = 0; i < all.size(); i++) {
      Map<Name, Integer> most = all.get(i).most;
      for (var lot : lots.get(i).entrySet()) {
        add(writer, lot.getKey(), most.get(lot.getKey()) + lot.getValue());
      }
    }
  }

  private static int lot() {
    return ThreadLocalRandom.current().nextInt(ONE_IN);
  }

  private void add(Writer writer, Name name, int changesAndLot)
      throws IOException, InterruptedException {
    Name zone = writer.zone();
    int lots = changesAndLot / ONE_IN;
    if (lots > 0) {
      piles.computeIfAbsent(zone, _ -> new Pile()).add(writer.key(), name, lots);
      if (lasting(zone).filter(names -> names.test(name)).isPresent()) {
        addLasting(writer, (long) lots * ONE_IN);
      }
    }
  }

  /**
   * Those that were admitted last make copies of {@link LargeRrsets}, each of which may take the
   * memory of thousands of other versions.
   *
   * @param owners of the RRsets
   */
  void addCopies(Writer writer, List<Name> owners, long octets)
      throws IOException, InterruptedException {
    if (octets > 0 && lasting(writer.zone()).filter(owners.stream()::anyMatch).isPresent()) {
      addLasting(writer, octets / OCTETS_OF_ONE);
    }
  }

  private void addLasting(Writer writer, long versions) {
    Pile pile = piles.computeIfAbsent(writer.zone(), _ -> new Pile());
    pile.lasting.addAndGet(versions);
    if (takesTooMuch(writer.zone(), pile, zones.memoryTaken())) {
      pile.keysBeyondMemory.add(writer.key());
    }
  }

  /** The names whose versions may outlast the zone's reads; empty if there is none. */
  private Optional<Predicate<Name>> lasting(Name zone) throws IOException, InterruptedException {
    return lastWasTakenBack.contains(zone) ? Optional.of(_ -> true) : zones.withVersions(zone);
  }

  private boolean takesTooMuch(Name zone, Pile pile, double memory) {
    pile.leastMemory.accumulate(memory);
    return memory - pile.leastMemory.get() > GROWTH
        && pile.lasting.get() > Math.max(ONE_IN, zones.octets(zone) / OCTETS_OF_ONE);
  }

  private void sweepIfDue(long now) {
    long last = sweptAt.get();
    if (now - last >= SWEEP_EVERY.toNanos()
        && sweptAt.compareAndSet(last, now)
        && !piles.isEmpty()) {
      background.execute(this::sweep);
    }
  }

  private void sweep() {
    double memory = zones.memoryTaken();
    try {
      for (var pile : piles.entrySet()) {
        Name zone = pile.getKey();
        if (takesTooMuch(zone, pile.getValue(), memory)
            && lasting(zone).isPresent()
            && zones.soa(zone).isPresent()) {
          loadAnew(new Writer(Name.root, zone)); // for no key
        }
      }
    } catch (IOException e) {
      LOG.debug("it is not known which versions named keeps", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** For these names of each. What no answer tells stays as it is at worst. */
  private void ask(List<Changes> all, List<List<Name>> names)
      throws IOException, InterruptedException {
    Questions questions =
        looks.questionsOfBatch(all.getFirst().update, names.stream().mapToInt(List::size).sum());
    for (int i = 0; i < all.size(); i++) {
      if (!names.get(i).isEmpty()) {
        UpdateExtent extent = UpdateExtent.of(all.get(i).update.message());
        List<Name> told = new ArrayList<>();
        for (Name name : names.get(i)) {
          if (questions.allAt(List.of(name), Type.ANY, extent::take)) {
            told.add(name);
          }
        }
        lower(all.get(i), told, extent);
      }
    }
  }

  private static void lower(Changes one, List<Name> told, UpdateExtent extent) {
    Map<Name, Integer> seen = extent.ofEach();
    told.forEach(name -> one.most.merge(name, seen.get(name), Math::min));
  }

  private void loadAnew(Writer writer) {
    Name zone = writer.zone();
    Pile pile = piles.get(zone);
    reloads.ask(
        writer, () -> pile != null && pile.equals(piles.get(zone)), () -> piles.remove(zone));
  }
}
