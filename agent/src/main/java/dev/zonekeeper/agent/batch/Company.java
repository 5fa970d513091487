package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.JoinedUpdate;
import dev.zonekeeper.dns.NameMap;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedCollection;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * Decides which of the updates that wait under one key go to {@code named} together. What comes of
 * them is the same as if each had come alone, one after the other:
 *
 * <ul>
 *   <li>The names of each are {@linkplain NamesBefore apart} from those of all that came before it,
 *       in the batch or not. So no prerequisite asks about what another changes, and updates of the
 *       same names keep their order.
 *   <li>If one would be refused, all are, and nothing has changed. Then they come again in smaller
 *       company, and at last alone. Those of a kind that is refused often are alone from the start,
 *       in turn with batches of the others.
 * </ul>
 */
final class Company {
  /** A batch takes named some 10 ms at most then, for which all others wait. */
  private static final int MOST = 500;

  /**
   * Of those that wait longer than the rest, as many are looked at as have names with so many
   * labels below the zone together: each takes time to compare, and memory.
   */
  private static final int LABELS_LOOKED_AT = 8 * MOST;

  /** One with more that goes alone anyway counts by its {@link #tops}, or nobody could pass it. */
  private static final int MANY_LABELS = 256;

  /** How likely one of a batch is refused, at most: the sum over all. */
  private static final double RISK = 0.5;

  private final Refusals refusals;
  private final List<Waiting> members = new ArrayList<>();
  private int most = MOST;
  private int octets;
  private int changed;
  private double risk;

  private Company(Refusals refusals) {
    this.refusals = refusals;
  }

  /**
   * Picks those that go next.
   *
   * @param line one at least, in the order they came
   * @param othersFirst whether the first has to wait if it would go alone, because one has just
   *     done so
   */
  static List<Waiting> of(
      SequencedCollection<Waiting> line, boolean othersFirst, Refusals refusals) {
    ClientUpdate first = line.getFirst().update();
    if (!othersFirst && goesAlone(line.getFirst(), refusals)) {
      return List.of(line.getFirst());
    }
    Company company = new Company(refusals);
    NamesBefore before = new NamesBefore(first.zone());
    int labels = 0;
    for (Waiting next : line) {
      ClientUpdate update = next.update();
      int its = labels(update);
      boolean isPassed = its > MANY_LABELS && goesAlone(next, refusals);
      labels += isPassed ? update.names().size() : its;
      if (company.members.size() >= company.most || labels > LABELS_LOOKED_AT) {
        break;
      }
      if (!isPassed && before.areApartFrom(update.names())) {
        company.offer(next);
      }
      before.add(isPassed ? tops(update) : update.names());
    }
    return company.members.isEmpty() ? List.of(line.getFirst()) : company.members;
  }

  private static int labels(ClientUpdate update) {
    int labels = 1;
    for (Name name : update.names()) {
      labels += Math.max(1, name.labels() - update.zone().labels());
    }
    return labels;
  }

  /** Its names, or those above them that are right below the zone. */
  private static Set<Name> tops(ClientUpdate update) {
    Set<Name> tops = NameMap.newSet();
    for (Name name : update.names()) {
      int below = name.labels() - update.zone().labels() - 1;
      tops.add(below > 0 ? new Name(name, below) : name);
    }
    return tops;
  }

  /** Whether it can have no company, or would spoil it. */
  static boolean goesAlone(Waiting one, Refusals refusals) {
    return !one.update().isPortable()
        || one.mostTogether() < 2
        || one.update().size() > JoinedUpdate.LARGEST
        || one.update().mostChanged() > LargeChanges.MOST
        || refusals.likelihood(one.update()) > RISK;
  }

  private void offer(Waiting next) {
    ClientUpdate update = next.update();
    int size = update.size();
    double likelihood = refusals.likelihood(update);
    boolean joins =
        !goesAlone(next, refusals)
            && members.size() < next.mostTogether()
            && (members.isEmpty() || members.getFirst().update().fitsWith(update))
            && octets + size <= JoinedUpdate.LARGEST
            && risk + likelihood <= RISK;
    if (joins && changed + update.mostChanged() > LargeChanges.MOST_TOGETHER) {
      most = members.size(); // nobody after it is looked at
    } else if (joins) {
      members.add(next);
      most = Math.min(most, next.mostTogether());
      octets += size;
      changed += update.mostChanged();
      risk += likelihood;
    }
  }
}
