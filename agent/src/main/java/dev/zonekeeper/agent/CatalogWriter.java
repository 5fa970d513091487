package dev.zonekeeper.agent;

import dev.zonekeeper.agent.commit.CommitDesk;
import dev.zonekeeper.agent.gateway.Commits;
import dev.zonekeeper.agent.gateway.NotCommittedException;
import dev.zonekeeper.agent.named.BadConfiguration;
import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.core.ZoneSerial;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;

/**
 * Changes the catalog for one round of {@link Wishes}, in the epoch in which that began. Each
 * change is committed before it is served.
 */
final class CatalogWriter {
  /** How long members may take to get a change, or new zones. */
  static final Duration HELD = Duration.ofSeconds(20);

  /** How long they take when none is missing. */
  private static final Duration AS_A_RULE = Duration.ofSeconds(1);

  private final MemberParts parts;
  private final MemberZones zones;
  private final CommitDesk desk;
  private final Wishes.Leader leader;
  private final long term;

  /** The catalog's SOA record, as it is after all changes of this member. */
  private SOARecord head;

  /**
   * @throws NotCommittedException this member does not lead
   */
  CatalogWriter(MemberParts parts, MemberZones zones, CommitDesk desk, Wishes.Leader leader)
      throws NotCommittedException {
    this.parts = parts;
    this.zones = zones;
    this.desk = desk;
    this.leader = leader;
    this.term = epoch();
  }

  /**
   * Returns the catalog that all in sync hold, with what the last leader did not finish settled.
   */
  Catalog begin()
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    zones.doWithoutRefused(leader::inSync);
    sayWhoHolds();
    if (!isHeld(ZoneSpec.CATALOG, System.nanoTime() + AS_A_RULE.toNanos())) {
      sayWhatGoes();
      desk.awaitHeld(ZoneSpec.CATALOG, term, HELD);
    }
    List<Record> records = zones.records();
    Catalog now = Catalog.read(records);
    head = zones.readAt();
    desk.awaitCommitted(ZoneSpec.CATALOG, head.getSerial()); // named may have done one more, late
    try {
      commit(now.repairsOf(records));
      return become(now, now.settled(epoch()));
    } catch (NotCommittedException tooFew) {
      sayWhatGoes();
      throw tooFew;
    }
  }

  /**
   * Commits the next catalog, and then serves it. That may have to wait for named, and members have
   * dropped what goes by then: none must be in sync no more, or stay out, for such a zone.
   */
  Catalog become(Catalog now, Catalog next)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    commit(now, next);
    Set<Name> staying = next.without(next.in(Stage.GONE).names()).names();
    desk.goBy(new ZoneSerial(head.getSerial()), desk.zonesBut(staying), term);
    serve(next);
    return next;
  }

  void commit(Catalog now, Catalog next)
      throws NotCommittedException, IOException, InterruptedException {
    commit(now.changesTo(next));
  }

  private void commit(List<Catalog.Change> changes)
      throws NotCommittedException, IOException, InterruptedException {
    for (Catalog.Change change : changes) {
      failIfOver();
      SOARecord before = head;
      try (Commits.Applying update = desk.applyingToCatalog()) {
        head = parts.local().change(head, change.removed(), change.added());
        update.settle();
      } catch (NotCommittedException e) {
        if (changes.size() == 1 || head.equals(before)) {
          throw e;
        }
        // Many zones keep members busy for seconds at a time. If they were taken back for
        // that, and begun again, it would never end.
        desk.awaitHeld(ZoneSpec.CATALOG, term, HELD);
      }
    }
  }

  Set<Name> serve(Catalog next)
      throws NotCommittedException, IOException, BadConfiguration, InterruptedException {
    failIfOver();
    return leader.serve(next);
  }

  /** No longer than the epoch lasts: in the next, nobody may come in before a round has begun. */
  void awaitHeld(Name name, long deadline) throws NotCommittedException, InterruptedException {
    desk.awaitHeld(name, term, Duration.ofNanos(deadline - System.nanoTime()));
  }

  /**
   * @throws NotCommittedException the epoch is over
   */
  boolean isHeld(Name name, long deadline) throws NotCommittedException, InterruptedException {
    try {
      awaitHeld(name, deadline);
      return true;
    } catch (NotCommittedException e) {
      failIfOver();
      return false;
    }
  }

  long epoch() throws NotCommittedException {
    return desk.epoch()
        .orElseThrow(() -> new NotCommittedException("this member does not lead any more"));
  }

  /**
   * Who comes into the in-sync set may have an old copy of a zone that this member leads without,
   * or that is gone. So it has to confirm a catalog that says so, and who may have the last one,
   * and all that are in sync now and answer have to know it. It need not be committed: who comes
   * may be the one that is missing for that.
   */
  private void sayWhoHolds() throws NotCommittedException, IOException, InterruptedException {
    if (!zones.lacking().isEmpty() || zones.isAnyGoing()) {
      desk.raiseCatalog(HELD);
      Catalog now = zones.read();
      desk.awaitCatalogHeld(write(now, now.with(zones.lost(now, term))), HELD);
    }
    desk.admitIn(term);
  }

  /**
   * A member drops a zone as soon as its catalog says so, and this leader only when that is
   * committed, for which it may need that very member to come into the in-sync set. That one may
   * have an old copy: so nobody may stay in sync beside it who would serve the zone again.
   */
  private void sayWhatGoes() throws NotCommittedException, IOException, InterruptedException {
    desk.raiseCatalog(HELD);
    Catalog now = zones.read();
    Set<Name> going = desk.zonesBut(now.in(Stage.SERVED).names());
    if (!going.isEmpty()) {
      // One that was being made is taken back: it may be that nobody can get it.
      ZoneSerial serial = write(now, now.without(now.in(Stage.NEW).names()));
      desk.awaitCatalogHeld(serial, HELD);
      desk.goBy(serial, going, term);
    }
  }

  /** Changes what was read just now, whether or not that can be committed. */
  private ZoneSerial write(Catalog now, Catalog next)
      throws NotCommittedException, IOException, InterruptedException {
    SOARecord soa = zones.readAt();
    for (Catalog.Change change : now.changesTo(next)) {
      failIfOver();
      soa = parts.local().change(soa, change.removed(), change.added());
    }
    return new ZoneSerial(soa.getSerial());
  }

  /** What was read in an earlier term may lack what another leader has added since. */
  private void failIfOver() throws NotCommittedException {
    if (epoch() != term) {
      throw new NotCommittedException("another epoch has begun");
    }
  }
}
