package dev.zonekeeper.agent.gateway;

import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * The commits of the leader: what its named has applied is committed when every in-sync member
 * holds it durably.
 */
public interface Commits {

  /** So long after it was given up named may still apply an update. */
  Duration DOUBT = Duration.ofSeconds(30);

  /**
   * An UPDATE, of one client or several, on its way through named and its commit. Closed when it is
   * known what they are to be told: a leader that hands over waits for that.
   */
  interface Applying extends AutoCloseable {
    @Override
    void close();

    /** Whether the zone is the cluster's. Nobody commits what named does to another. */
    default boolean isOurs() {
      return true;
    }

    /** It has certainly changed nothing, and nobody is told what named has said to it. */
    void withdraw();

    /**
     * named has answered. Blocks until all that named had applied to the zone when this was called
     * is committed, and until it is sure that this member still led after the update had come. To
     * be called before named's answer is passed on, whatever it is: an update that changes nothing
     * is answered from the zone's content, too, and a member that was deposed and does not know it
     * has an old one.
     *
     * @return the {@link System#nanoTime} at which the leader had read from named what the members
     *     are asked to hold
     * @throws NotCommittedException it will not be committed, or not in time, or this member does
     *     not lead any more; a failover may take it back
     */
    long settle() throws NotCommittedException, InterruptedException;
  }

  /** Whether nobody may change the zone: it was signed elsewhere. Known at each member. */
  boolean isStatic(Name zone);

  /** Which zone of that name there is: one that is made again has another id. Empty for none. */
  String idOf(Name zone);

  /**
   * Returns if clients may see a zone that named has.
   *
   * @throws NotCommittedException it is being made, this leader does without it, or it is gone and
   *     named has yet to hear of that
   */
  void failUnlessServed(Name zone) throws NotCommittedException;

  /** How many names the zone may have lost since this member leads it; 0 if it does not. */
  long namesEmptied(Name zone);

  /**
   * Blocks while too few members answer for an update of the zone to be committed, or very many
   * wait for that. To be called before an update takes a place that those of other zones may want.
   *
   * @throws NotCommittedException that lasts, or too many wait already
   */
  void awaitMembers(Name zone) throws NotCommittedException, InterruptedException;

  /**
   * To be called before an UPDATE for the zone is handed to named. May block, for instance while
   * the zone's serial is raised into this epoch.
   *
   * @param names those that the update asks about or changes
   * @throws NotCommittedException this member stopped leading, or may not take updates for this
   *     zone; the update must not be handed to named
   */
  Applying applying(Name zone, Collection<Name> names)
      throws NotCommittedException, InterruptedException;

  /**
   * Blocks, for the answer to an ordinary query, until all that named had applied to the zone when
   * this was called is committed. Returns at once when nothing is outstanding, so a zone stays
   * readable when too few members are in sync for any commit, but for what is not committed.
   *
   * @param asked the names that the answer is about; none if it may be any of the zone
   * @throws NotCommittedException it will not be committed, or not in time; a failover may take it
   *     back
   */
  void settleForRead(Name zone, Set<Name> asked) throws NotCommittedException, InterruptedException;

  /**
   * Blocks until a serial of the zone is committed. Returns at once when it is, or when the zone is
   * not one of ours.
   *
   * @param serial an unsigned 32-bit number
   * @throws NotCommittedException it will not be committed, or not in time
   */
  void awaitCommitted(Name zone, long serial) throws NotCommittedException, InterruptedException;
}
