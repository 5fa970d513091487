package dev.zonekeeper.agent;

import dev.zonekeeper.agent.commit.CommitDesk;
import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.agent.named.SeedTrials;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ZoneMemory;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import dev.zonekeeper.dns.AddedRecords;
import dev.zonekeeper.dns.DsAtNameServer;
import dev.zonekeeper.dns.SignatureLimits;
import dev.zonekeeper.dns.Signatures;
import dev.zonekeeper.dns.SoaUpdate;
import dev.zonekeeper.dns.UnsignedZoneLimits;
import dev.zonekeeper.dns.net.Heap;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/**
 * Makes the zones that the cluster file asks for and the catalog lacks: the leader's named loads
 * them from their seeds, the members get them, and only then do clients.
 */
final class NewZones {
  private static final Logger LOG = LoggerFactory.getLogger(NewZones.class);

  /** What members may take for each, beyond {@link CatalogWriter#HELD} for all. */
  private static final Duration HELD_PER_ZONE = Duration.ofMillis(200);

  /** At a record that no message has room for, named stops without a word. */
  private static final Duration SILENCE = Duration.ofSeconds(15);

  /**
   * So many zones are made in one go. At each member their first transfers take turns with those of
   * all other zones, and other wishes wait for them.
   */
  private static final int MADE_AT_A_TIME = 500;

  private final MemberParts parts;
  private final NamedKeeper named;
  private final CommitDesk desk;
  private final CatalogWriter catalog;
  private final AskedZones asked;
  private final RefusedZones refused;
  private final Consumer<String> onStep;

  /**
   * @param onStep told what is done next, in a sentence
   */
  NewZones(
      MemberParts parts,
      NamedKeeper named,
      CommitDesk desk,
      CatalogWriter catalog,
      AskedZones asked,
      RefusedZones refused,
      Consumer<String> onStep) {
    this.parts = parts;
    this.named = named;
    this.desk = desk;
    this.catalog = catalog;
    this.asked = asked;
    this.refused = refused;
    this.onStep = onStep;
  }

  /** Makes the next of them, or refuses them, and returns whether more are left. */
  boolean makeSome(Catalog now, Wish wish)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    List<CatalogZone> missing = missing(now, wish);
    if (missing.isEmpty()) {
      return false;
    }
    List<CatalogZone> next = missing.subList(0, Math.min(missing.size(), MADE_AT_A_TIME));
    try {
      onStep.accept("it tries the seeds of new zones");
      List<CatalogZone> seeded = seeded(refused.takenByNamed(now, next, wish), wish);
      long wanted = missing.stream().filter(zone -> !refused.contains(zone.name())).count();
      make(now, seeded, wish);
      return wanted > seeded.size();
    } finally {
      refused.triesNoMore();
    }
  }

  private List<CatalogZone> missing(Catalog now, Wish wish) {
    int most = ZoneMemory.mostZones(Heap.planned());
    List<CatalogZone> missing = new ArrayList<>();
    for (ClusterFile.Zone zone : wish.file().zones()) {
      if (zone.name().equals(ZoneSpec.CATALOG)) {
        refused.add(zone.name(), "the cluster has a zone of that name for itself", wish);
      } else if (now.zone(zone.name()).filter(there -> !wish.isFor(there.spec())).isPresent()) {
        refused.add(
            zone.name(),
            "the cluster still has an earlier zone of that name; ask for that one, without an id, and"
                + " then remove it",
            wish);
      } else if (now.zone(zone.name()).isEmpty() && !refused.contains(zone.name())) {
        if (now.zones().size() + missing.size() < most) {
          missing.add(new CatalogZone(wish.anew(zone.name()), Stage.NEW));
        } else {
          refused.add(
              zone.name(),
              "%s has memory for %d zones; start the members anew for more (Kubernetes: heapMiB)"
                  .formatted(parts.name(), most),
              wish);
        }
      }
    }
    return missing;
  }

  private void make(Catalog now, List<CatalogZone> added, Wish wish)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    LOG.info("making {} zone(s)", added.size());
    asked.add(added.stream().map(CatalogZone::spec).toList(), wish); // by now
    Set<Name> names = added.stream().map(z -> z.spec().zone()).collect(Collectors.toSet());
    onStep.accept("its named loads new zones");
    Set<Name> notLoaded;
    try {
      notLoaded = catalog.serve(now.with(added.stream().map(NewZones::untouched).toList()));
    } finally {
      parts.files().beginNoMore();
    }
    for (Name name : notLoaded) {
      String why = named.error(name).orElse("it takes too long");
      refused.add(name, "named does not load it: " + why, wish);
      names.remove(name);
    }
    onStep.accept("it checks the records of new zones");
    Map<Name, ZoneSerials> serials = serials(names, now, wish);
    names.retainAll(serials.keySet());
    Catalog made =
        now.with(
            added.stream()
                .map(CatalogZone::spec)
                .filter(zone -> names.contains(zone.zone()))
                .map(zone -> zone.withSerials(serials.get(zone.zone())))
                .map(zone -> new CatalogZone(zone, Stage.NEW))
                .toList());
    LOG.info("named has loaded {} new zone(s); the members get them", names.size());
    onStep.accept("the members get new zones");
    catalog.commit(now, made);
    catalog.serve(made);
    desk.raiseNew();
    Set<Name> notHeld = notHeld(names, wish);
    names.removeAll(notHeld);
    LOG.info("the members hold {} new zone(s); clients get them", names.size());
    onStep.accept("it opens new zones to clients");
    catalog.become(made, made.without(notHeld).with(Stage.SERVED, names));
    desk.raiseNew(); // another epoch may have begun meanwhile
  }

  /**
   * Static until it is known what it is. In a zone that may take updates when it is loaded, named
   * deletes signatures as they become due, whatever it is told later.
   */
  private static CatalogZone untouched(CatalogZone zone) {
    return zone.with(zone.spec().withSerials(new ZoneSerials.Fixed(new ZoneSerial(0))));
  }

  /** The first of them, as many as named may load in one go, without those that are refused. */
  private List<CatalogZone> seeded(List<CatalogZone> added, Wish wish)
      throws IOException, InterruptedException {
    List<CatalogZone> seeded = new ArrayList<>();
    parts.files().beginNoMore();
    try (var trials =
        new SeedTrials(parts.server().tools(), SeedTrials.ALLOWANCE, parts.files().scratch())) {
      for (CatalogZone zone : added) {
        if (!trials.areEnough() && begins(zone.spec(), trials, wish)) {
          seeded.add(zone);
        }
      }
    }
    parts.files().force();
    return seeded;
  }

  /** Puts its first file in place, or refuses it. */
  private boolean begins(ZoneSpec zone, SeedTrials trials, Wish wish) throws InterruptedException {
    Name name = zone.zone();
    Optional<Path> seed = wish.zones().get(name).seed();
    if (seed.isEmpty()) {
      refused.add(name, "it has no seed to begin from", wish);
      return false;
    }
    refused.tries(name, seed.get());
    try {
      parts.files().begin(name, zone.id(), trials.firstFile(name, seed.get()));
      return true;
    } catch (SeedTrials.Unfit e) {
      refused.add(name, e.getMessage(), wish);
    } catch (IOException e) {
      String why = e instanceof FileSystemException ? e.toString() : e.getMessage();
      refused.add(name, "its seed cannot be used: " + why, wish);
    }
    return false;
  }

  /**
   * New zones go on after the serials that they came with. One that was signed elsewhere keeps its
   * own, or is refused if secondaries would take that for an old one.
   */
  private Map<Name, ZoneSerials> serials(Set<Name> names, Catalog now, Wish wish)
      throws NotCommittedException, IOException, InterruptedException {
    long epoch = catalog.epoch();
    Map<Name, ZoneSerials> serials = new HashMap<>();
    for (Name name : names) {
      Signatures signatures = new Signatures();
      DsAtNameServer ds = new DsAtNameServer(name);
      SignatureLimits ofAll = new SignatureLimits();
      UnsignedZoneLimits ifUnsigned = new UnsignedZoneLimits();
      Consumer<byte[]> onMessage = signatures::take;
      if (!isGivenOut(
          name, onMessage.andThen(ds::take).andThen(ofAll::take).andThen(ifUnsigned::take), wish)) {
        continue;
      }
      SOARecord soa = parts.local().read(name, Optional.empty()).head();
      Optional<String> objection =
          SoaUpdate.objection(soa).or(() -> ds.found().map(NewZones::aboutDs)).or(ofAll::objection);
      if (objection.isPresent()) {
        refused.add(name, objection.get(), wish);
        continue;
      }
      ZoneSerial came = new ZoneSerial(soa.getSerial());
      Optional<ZoneSerial> last = Optional.ofNullable(now.last().get(name));
      if (!parts.local().isSigned(name)) {
        List<ZoneSerial> earlier = Stream.concat(last.stream(), Stream.of(came)).toList();
        // A named that has just become primary deletes a signature that is due, with a serial
        // that the last leader may have given to something else.
        parts
            .local()
            .signOfSigning(name)
            .map(type -> type + " at its apex")
            .or(() -> signatures.first().map(owner -> "RRSIG at " + owner.toString(true)))
            .map(
                "it is not signed, and has %s; sign it, or take the records of DNSSEC out"
                    ::formatted)
            .or(ifUnsigned::objection)
            .or(() -> tooManyServers(ds))
            .ifPresentOrElse(
                why -> refused.add(name, why, wish),
                () -> serials.put(name, ZoneSerials.after(earlier, epoch)));
      } else if (last.isEmpty() || came.isAtLeast(last.get())) {
        serials.put(name, new ZoneSerials.Fixed(came));
      } else {
        refused.add(
            name,
            "it is signed with serial %s, and secondaries may have %s; sign it with a later one"
                .formatted(came, last.get()),
            wish);
      }
    }
    return serials;
  }

  private static Optional<String> tooManyServers(DsAtNameServer ds) {
    return ds.servers().size() > DsAtNameServer.MOST_SERVERS
        ? Optional.of(
            "it has more than %d name servers below its apex"
                .formatted(DsAtNameServer.MOST_SERVERS))
        : Optional.empty();
  }

  private static String aboutDs(Name server) {
    return "its name server %s has a DS record, and BIND might not load it again; give the server another name"
        .formatted(server.toString(true));
  }

  /** Waits until all in-sync members hold the zones, and refuses those that they do not take. */
  private Set<Name> notHeld(Set<Name> names, Wish wish)
      throws NotCommittedException, InterruptedException {
    Set<Name> notHeld = new HashSet<>();
    Duration atMost = CatalogWriter.HELD.plus(HELD_PER_ZONE.multipliedBy(names.size()));
    long deadline = System.nanoTime() + atMost.toNanos();
    long secondDeadline = deadline + CatalogWriter.HELD.toNanos();
    for (Name name : names) {
      try {
        catalog.awaitHeld(name, deadline);
      } catch (NotCommittedException e) {
        findOutWhoIsGone();
        if (!catalog.isHeld(name, secondDeadline)) {
          refused.add(name, "the members do not take it over: " + e.getMessage(), wish);
          notHeld.add(name);
        }
      }
    }
    return notHeld;
  }

  /** A member that could not get it would never be in sync. */
  private boolean isGivenOut(Name name, Consumer<byte[]> onMessage, Wish wish)
      throws IOException, InterruptedException {
    var largest = new LongAccumulator(Math::max, 0);
    try {
      parts
          .local()
          .transfer(
              name,
              SILENCE,
              onMessage.andThen(
                  message -> largest.accumulate(AddedRecords.largestInTransfer(message))));
    } catch (IOException e) {
      var _ = parts.local().soa(name); // fails too if named has died: that is no verdict
      refused.add(
          name, "named does not transfer it; a record may be too large: " + e.getMessage(), wish);
      return false;
    }
    if (largest.get() > AddedRecords.MOST_DATA) {
      refused.add(
          name, "it has a record of more than %d octets".formatted(AddedRecords.MOST_DATA), wish);
      return false;
    }
    return true;
  }

  /** No member leaves the in-sync set because of a new zone, but it may be dead. */
  private void findOutWhoIsGone() throws NotCommittedException, InterruptedException {
    try (Commits.Applying question = desk.applyingToCatalog()) {
      question.settle();
    }
  }
}
