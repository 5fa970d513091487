package dev.zonekeeper.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which leases a lease comes from. A higher epoch alone does not say that its leader knew all that
 * came before: it may have taken over an older lease that a backup brought back.
 *
 * @param terms those of the last 16 leaders, the present one last. None before the first lease or a
 *     forced failover, nor before an epoch that an earlier version began
 */
public record Lineage(List<Term> terms) {
  /** Of a lease that does not say. It may come from any. */
  public static final Lineage UNKNOWN = new Lineage(List.of());

  private static final int KEPT = 16;
  private static final Pattern TERM =
      Pattern.compile("(\\d{1,18})\\.(\\d{1,18})/([^/]+)/(\\d{1,18})");

  /**
   * The epochs that one member led in a row.
   *
   * @param from the state of the lease that it went on from
   * @param epoch the last of them
   */
  public record Term(Lease.Edition from, String leader, long epoch) {
    /**
     * Whether that lease came after this term's start, and did not have its leader in sync: what
     * was acknowledged under it, this leader may lack.
     */
    private boolean bypasses(Lease other) {
      return from.isOlderThan(other.edition())
          && other.epoch() < epoch
          && !other.inSync().isEmpty() // a damaged one says nothing
          && !other.inSyncNames().contains(leader);
    }

    @Override
    public String toString() {
      return from.epoch() + "." + from.revision() + "/" + leader + "/" + epoch;
    }
  }

  public Lineage {
    terms = List.copyOf(terms);
  }

  /** Reads what {@link #toString} gives; any other text is {@link #UNKNOWN}. */
  public static Lineage parse(String text) {
    List<Term> terms = new ArrayList<>();
    for (String one : text.split(",", -1)) {
      Matcher term = TERM.matcher(one);
      if (!term.matches()) {
        return UNKNOWN;
      }
      Lease.Edition from =
          new Lease.Edition(Long.parseLong(term.group(1)), Long.parseLong(term.group(2)));
      terms.add(new Term(from, term.group(3), Long.parseLong(term.group(4))));
    }
    return new Lineage(terms);
  }

  /** With one more term; the same leader's goes on. */
  Lineage then(Term term) {
    List<Term> all = new ArrayList<>(terms);
    boolean goesOn = !all.isEmpty() && all.getLast().leader().equals(term.leader());
    all.add(goesOn ? new Term(all.removeLast().from(), term.leader(), term.epoch()) : term);
    return new Lineage(all.subList(Math.max(0, all.size() - KEPT), all.size()));
  }

  boolean leadsTo(long epoch) {
    return !terms.isEmpty() && terms.getLast().epoch() == epoch;
  }

  /** The term whose leader went past that lease without being in sync by it, if there is one. */
  Optional<Term> bypassing(Lease other) {
    return terms.stream().filter(term -> term.bypasses(other)).findFirst();
  }

  /** Such as {@code 1.52/b/2,2.97/a/4}: b went on from revision 52 of epoch 1, in epoch 2. */
  @Override
  public String toString() {
    return terms.stream().map(Term::toString).collect(Collectors.joining(","));
  }
}
