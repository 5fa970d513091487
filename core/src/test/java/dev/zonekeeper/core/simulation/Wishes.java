package dev.zonekeeper.core.simulation;

import static dev.zonekeeper.core.simulation.Clockwork.MILLI;
import static dev.zonekeeper.core.simulation.Clockwork.SECOND;

import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.Settings;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * People who change whom the cluster file has in the primary set. Each member gets the new file at
 * another time, and who is in it no more may run on.
 */
final class Wishes {
  private static final long LATEST = 2 * SECOND;

  private final Clockwork clock;
  private final Cluster cluster;
  private Set<String> wanted;
  private int version;

  Wishes(Clockwork clock, Cluster cluster) {
    this.clock = clock;
    this.cluster = cluster;
    this.wanted = cluster.settings().wantedPrimaries();
  }

  /** Whom the last file names. */
  Set<String> wanted() {
    return wanted;
  }

  /** Changes them now and then. */
  void changeUntil(long end) {
    if (clock.now() > end) {
      return;
    }
    Set<String> next = new TreeSet<>(wanted);
    for (long change = clock.between(1, 2); change > 0; change--) {
      String member = clock.oneOf(cluster.nodes()).name();
      if (!next.remove(member)) {
        next.add(member);
      }
    }
    boolean holdAll = cluster.store().lastAndNext().stream().allMatch(l -> mayLead(l, next));
    if (next.size() >= cluster.settings().minInSync() && holdAll) {
      wish(next, LATEST);
    }
    clock.after(clock.between(300 * MILLI, 3 * SECOND), () -> changeUntil(end));
  }

  /** Everybody has that file after so long. */
  void wish(Set<String> names, long latest) {
    wanted = Set.copyOf(names);
    Settings file = cluster.settingsWith(wanted);
    int mine = ++version;
    clock.did(Clockwork.Deed.MEMBERS_CHANGED);
    clock.tell(() -> "people: the primary set shall be " + new TreeSet<>(names));
    for (Node node : cluster.nodes()) {
      clock.after(clock.between(0, latest), () -> node.gets(file, mine));
    }
  }

  /**
   * People see whom the cluster cannot do without, and keep them: a member that may lead, and while
   * there is no lease all that it waits for.
   */
  void settle() {
    Set<String> names = new TreeSet<>(wanted);
    List<Lease> last = cluster.store().lastAndNext();
    if (cluster.store().lease().isEmpty() || !last.stream().allMatch(l -> mayLead(l, wanted))) {
      last.forEach(lease -> names.addAll(lease.primaries()));
    }
    wish(names, MILLI);
  }

  /** Whether one of these may lead, by that lease: people take nobody out who is the last. */
  private boolean mayLead(Lease lease, Set<String> names) {
    return lease.inSync().stream()
        .filter(id -> names.contains(id.name()))
        .anyMatch(this::isStillThere);
  }

  /** One that has ended in a full transfer will begin as another incarnation. */
  private boolean isStillThere(MemberId member) {
    Node node = cluster.node(member.name());
    return node.disk().incarnation.equals(member.incarnation())
        && (node.isUp() || !node.disk().hasMarker());
  }
}
