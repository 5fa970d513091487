package dev.zonekeeper.core;

import java.math.BigInteger;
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
 * @param terms those of the last 16 leaders, the present one last. None before the first lease, nor
 *     before an epoch that an earlier version began
 */
public record Lineage(List<Term> terms) {
  /** Of a lease that does not say. It may come from any. */
  public static final Lineage UNKNOWN = new Lineage(List.of());

  private static final int KEPT = 16;
  private static final Pattern TERM =
      Pattern.compile(
          "(\\d{1,18})\\.(\\d{1,18})/([^/]+)/([^/]*)/(\\d{1,18})(?:-(\\d{1,18})\\+(\\d{1,18}))?");

  /**
   * The epochs that one member led in a row.
   *
   * @param from the state of the lease that it went on from
   * @param leader with its incarnation: one that has lost its disk may be dealt the same epoch
   *     again
   * @param first the first of them
   * @param last the last of them
   * @param step from one to the next; 0 if there is one. Those between are of others
   */
  public record Term(Lease.Edition from, MemberId leader, long first, long last, long step) {
    /**
     * A person has made its lease, from none. Nobody leads in that epoch: its holder begins the
     * next.
     */
    private boolean isForced() {
      return from.equals(Lease.Edition.NONE);
    }

    private boolean continues(Term before) {
      return leader.equals(before.leader)
          && !isForced()
          && !before.isForced()
          && (before.step == 0 || first - before.last == before.step);
    }

    /** Whether the other is this term, or its beginning. */
    private boolean includes(Term other) {
      return from.equals(other.from) && leader.equals(other.leader) && last >= other.last;
    }

    private boolean rivals(Term other) {
      long both = BigInteger.valueOf(step).gcd(BigInteger.valueOf(other.step)).longValue();
      return !isForced()
          && !other.isForced()
          && !leader.equals(other.leader)
          && first <= other.last
          && other.first <= last
          && (both == 0 || (first - other.first) % both == 0);
    }

    @Override
    public String toString() {
      String epochs = first == last ? "" + last : first + "-" + last + "+" + step;
      return from.epoch() + "." + from.revision() + "/" + leader + "/" + epochs;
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
      long first = Long.parseLong(term.group(5));
      long last = term.group(6) == null ? first : Long.parseLong(term.group(6));
      long step = term.group(7) == null ? 0 : Long.parseLong(term.group(7));
      terms.add(new Term(from, new MemberId(term.group(3), term.group(4)), first, last, step));
    }
    return new Lineage(terms);
  }

  /** Of the lease that a person gives to that member by force. */
  public static Lineage forced(MemberId holder, long epoch) {
    return UNKNOWN.then(Lease.Edition.NONE, holder, epoch);
  }

  /** With one more epoch; the same leader's term goes on while it does so in the same steps. */
  Lineage then(Lease.Edition from, MemberId leader, long epoch) {
    List<Term> all = new ArrayList<>(terms);
    Term next = new Term(from, leader, epoch, epoch, 0);
    if (last().filter(next::continues).isPresent()) {
      Term begun = all.removeLast();
      next = new Term(begun.from(), leader, begun.first(), epoch, epoch - begun.last());
    }
    all.add(next);
    return new Lineage(all.subList(Math.max(0, all.size() - KEPT), all.size()));
  }

  /**
   * As a member has it whose data comes from the other. That of a forced lease does not say where
   * the data of its holder comes from, so each goes on with its own, and they are compared when
   * that one has taken over.
   */
  public Lineage at(Lineage own) {
    if (terms.size() != 1 || !terms.getFirst().isForced()) {
      return this;
    }
    Term forced = terms.getFirst();
    return own.last().equals(last())
        ? own
        : own.then(forced.from(), forced.leader(), forced.last());
  }

  Optional<Term> last() {
    return terms.isEmpty() ? Optional.empty() : Optional.of(terms.getLast());
  }

  /** Whether the other has come to a higher epoch. One that is unknown has come to none. */
  public boolean endsBefore(Lineage other) {
    return last().map(Term::last).orElse(0L) < other.last().map(Term::last).orElse(0L);
  }

  boolean leadsTo(long epoch) {
    return last().filter(term -> term.last() == epoch).isPresent();
  }

  /**
   * The term that began before that lease, did not lead to it, and whose leader was not in sync by
   * it: what was acknowledged under that lease, this leader may lack. What came before a forced
   * failover a person has accepted.
   */
  Optional<Term> bypassing(Lease other) {
    List<Term> sinceForced =
        terms.reversed().stream().takeWhile(term -> !term.isForced()).toList().reversed();
    return sinceForced.stream()
        .filter(term -> term.from().isOlderThan(other.edition()) && !mayHaveLedTo(term, other))
        .filter(_ -> !other.inSync().isEmpty()) // a damaged one says nothing
        .filter(term -> !other.isInSync(term.leader()))
        .findFirst();
  }

  /** Only before the lease's lineage begins is a lower epoch all that there is to go by. */
  private static boolean mayHaveLedTo(Term term, Lease lease) {
    List<Term> its = lease.lineage().terms();
    long unknownUpTo = its.isEmpty() ? lease.epoch() : its.getFirst().from().epoch();
    return term.last() <= unknownUpTo || its.stream().anyMatch(one -> one.includes(term));
  }

  /**
   * Whether an epoch may have had one leader here and another there. Two ways can meet in one if
   * the primary set has changed on either, or a member has lost its disk.
   */
  public boolean sharesEpochsWith(Lineage other) {
    return terms.stream().anyMatch(here -> other.terms.stream().anyMatch(here::rivals));
  }

  /**
   * Such as {@code 1.52/b/9f/2,2.97/a/c3/4-10+3}: b, as incarnation 9f, went on from revision 52 of
   * epoch 1, in epoch 2; then a led every third epoch from 4 to 10.
   */
  @Override
  public String toString() {
    return terms.stream().map(Term::toString).collect(Collectors.joining(","));
  }
}
