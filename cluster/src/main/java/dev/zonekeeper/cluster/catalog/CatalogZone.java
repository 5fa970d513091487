package dev.zonekeeper.cluster.catalog;

import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * A zone as the catalog has it.
 *
 * @param stage how far it is on its way in, or out
 * @param lost who may have its last state, if a leader has had to do without it; empty for any
 *     other zone, which all have that are in sync
 * @param keptAt present if it stays though the cluster file lacks it, as when a file took most
 *     zones away at once: the highest revision of the file until then
 */
public record CatalogZone(ZoneSpec spec, Stage stage, Optional<Lost> lost, OptionalInt keptAt) {
  /**
   * A zone that a leader did without. The copies of other members may be older.
   *
   * @param epoch of that leader. A copy of a later one is of who had it again
   * @param lastHeldBy who may have the last state
   */
  public record Lost(long epoch, Set<MemberId> lastHeldBy) {
    /** Takes a copy. */
    public Lost {
      lastHeldBy = Set.copyOf(lastHeldBy);
    }
  }

  /** One that every member in sync has. */
  public CatalogZone(ZoneSpec spec, Stage stage) {
    this(spec, stage, Optional.empty(), OptionalInt.empty());
  }

  /** Every zone goes through these, one after the other. */
  public enum Stage {
    /** It is being made: members hold it, clients do not see it. It may be given up. */
    NEW("new"),
    /** It is there for clients. */
    SERVED("zones"),
    /**
     * It is there for nobody any more. Its data stays until all in-sync members know that: a leader
     * that does not would serve it again.
     */
    GONE("gone");

    private final String label;

    Stage(String label) {
      this.label = label;
    }

    /** What its pointers stand under in the catalog. */
    String label() {
      return label;
    }
  }

  /** Its name. */
  public Name name() {
    return spec.zone();
  }

  /** The same in another stage. */
  public CatalogZone in(Stage next) {
    return new CatalogZone(spec, next, lost, keptAt);
  }

  /** The same with other rights, or other serials. */
  public CatalogZone with(ZoneSpec next) {
    return new CatalogZone(next, stage, lost, keptAt);
  }

  /** The same, which a leader does without. */
  public CatalogZone lost(Lost to) {
    return new CatalogZone(spec, stage, Optional.of(to), keptAt);
  }

  /** The same, which all have again that are in sync. */
  public CatalogZone found() {
    return new CatalogZone(spec, stage, Optional.empty(), keptAt);
  }

  /** The same, which stays though the cluster file lacks it; or does not, with no revision. */
  public CatalogZone kept(OptionalInt revision) {
    return new CatalogZone(spec, stage, lost, revision);
  }

  /**
   * Whether the copy of a member has all that was acknowledged, if it is in sync.
   *
   * @param serial of the copy
   */
  public boolean isWholeAt(MemberId member, ZoneSerial serial) {
    return lost.isEmpty()
        || lost.get().lastHeldBy().contains(member)
        || serial.isAfter(spec.serials().lastIn(lost.get().epoch()));
  }
}
