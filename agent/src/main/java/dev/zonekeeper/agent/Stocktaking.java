package dev.zonekeeper.agent;

import dev.zonekeeper.agent.elect.ElectionLoop;
import dev.zonekeeper.agent.home.Inventory;
import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.Event;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.Standing;
import dev.zonekeeper.core.ZoneSerial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Finds out that somebody has put an old copy in the place of this member's data. The {@link
 * Inventory} tells how far the zone files were, and the lease which inventory was the last.
 */
final class Stocktaking {
  /** What a member says of itself: the number of the last inventory on its disk. */
  static final String INVENTORY = "inventory";

  private static final Logger LOG = LoggerFactory.getLogger(Stocktaking.class);
  private static final Duration EVERY = Duration.ofSeconds(1);
  private static final Duration LEASE_LOOK = Duration.ofMillis(20);

  /** A look at thousands of zones must not be all that the machine does. */
  private static final Duration PER_ZONE = Duration.ofMillis(2);

  private final MemberParts parts;
  private final ElectionLoop election;
  private final NamedKeeper named;
  private final MemberZones zones;
  private final OwnCondition condition;
  private final Predicate<String> startAnew;
  private final Path file;
  private final MemberId begunAs;
  private final Set<String> olderFiles;
  private volatile Inventory last;
  private volatile boolean isChecked;

  /**
   * Looks at the files; named must not run yet.
   *
   * @param startAnew makes a new incarnation for that reason; whether that is on the disk
   */
  Stocktaking(
      MemberParts parts,
      ElectionLoop election,
      NamedKeeper named,
      MemberZones zones,
      OwnCondition condition,
      Predicate<String> startAnew)
      throws IOException {
    this.parts = parts;
    this.election = election;
    this.named = named;
    this.zones = zones;
    this.condition = condition;
    this.startAnew = startAnew;
    this.file = parts.settings().data().resolve("inventory.json");
    this.begunAs = parts.home().id();
    this.last = Inventory.read(file);
    this.olderFiles = last.older(parts.files().serials());
  }

  /** That of the last inventory on the disk. */
  long number() {
    return last.number();
  }

  /** Checks what this member began with, and then takes inventories until interrupted. */
  void run() throws InterruptedException {
    awaitLoaded(zonesOf(olderFiles).keySet());
    Set<Name> old = zonesOf(olderFiles).keySet();
    if (!old.isEmpty()) {
      giveUp("the files of " + old + " are older than they were");
    }
    long had = awaitLease().inventories().getOrDefault(begunAs, 0L);
    if (had > number()) {
      giveUp("its data folder is an old copy, with inventory %d of %d".formatted(number(), had));
    }
    isChecked = true;
    condition.isCurrent();
    while (!Thread.interrupted()) {
      take();
      election.post(new Event.InventoryTaken(parts.home().id(), number()));
      Thread.sleep(EVERY.plus(PER_ZONE.multipliedBy(last.serials().size())));
    }
  }

  /**
   * Each with its file: a moment later its name may mean another. What named cannot load is for
   * {@link DataCheck} to judge: it may be so at all members.
   */
  private Map<Name, String> zonesOf(Set<String> files) {
    Map<Name, String> found = new TreeMap<>();
    if (!files.isEmpty()) {
      for (Name zone : named.zones()) {
        String itsFile = fileOf(zone);
        if (files.contains(itsFile) && named.error(zone).isEmpty()) {
          found.put(zone, itsFile);
        }
      }
    }
    return found;
  }

  private void awaitLoaded(Set<Name> zones) throws InterruptedException {
    try {
      named.awaitZones(zones);
    } catch (IOException e) {
      LOG.debug("they count as old", e);
    }
  }

  private String fileOf(Name zone) {
    return parts.files().file(zone).getFileName().toString();
  }

  /** Where there is none, members have to be ready to make one: they compare serials for that. */
  private Lease awaitLease() throws InterruptedException {
    while (true) {
      Standing standing = election.standing();
      if (standing.lastSeenLease().isPresent()) {
        return standing.lastSeenLease().get();
      }
      if (standing.hasReadLease()) {
        condition.isCurrent();
      }
      Thread.sleep(LEASE_LOOK);
    }
  }

  private void giveUp(String reason) throws InterruptedException {
    if (parts.home().id().equals(begunAs)) {
      while (!startAnew.test(reason)) {
        Thread.sleep(EVERY);
      }
    }
  }

  /** Takes one, if a zone has changed. Not before the check, whose evidence the last one is. */
  synchronized void take() throws InterruptedException {
    try {
      Map<String, ZoneSerial> serials = serialsOfServed();
      for (Map.Entry<Name, String> zone : zonesOf(last.older(serials)).entrySet()) {
        ZoneSerial had = last.serials().get(zone.getValue());
        if (!hasGoneBack(zone.getKey(), had)) {
          serials.put(zone.getValue(), had);
        }
      }
      if (isChecked && !(serials.equals(last.serials()) && Files.exists(file))) {
        Inventory next = new Inventory(number() + 1, serials);
        next.write(file);
        last = next;
      }
    } catch (IOException e) {
      LOG.debug("no inventory is taken now", e);
    }
  }

  /** A new zone has the serial of its seed at first, which its own may be any distance from. */
  private Map<String, ZoneSerial> serialsOfServed() throws IOException {
    Set<String> served = new HashSet<>(Set.of(fileOf(ZoneSpec.CATALOG)));
    zones.shown().in(Stage.SERVED).names().forEach(zone -> served.add(fileOf(zone)));
    Map<String, ZoneSerial> serials = new HashMap<>(parts.files().serials());
    serials.keySet().retainAll(served);
    return serials;
  }

  /** named does by a full transfer. Else its files were changed behind its back. */
  private boolean hasGoneBack(Name zone, ZoneSerial had) throws IOException, InterruptedException {
    return parts.server().isRunning()
        && parts
            .local()
            .soa(zone)
            .filter(soa -> new ZoneSerial(soa.getSerial()).isAtLeast(had))
            .isEmpty();
  }

  /** Whether a named that began now would load less than there was. */
  boolean hasOldFiles() {
    Inventory before = last;
    try {
      return !zonesOf(before.older(parts.files().serials())).isEmpty();
    } catch (IOException e) {
      return false; // nor can named read them
    }
  }
}
