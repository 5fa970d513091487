package dev.zonekeeper.elect;

import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.core.Lease;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Replicas, a lease that they reach with delays and sometimes not, and programs, in a time of its
 * own. While one of them waits for an answer the others go on. Whatever happens comes from the
 * seed.
 */
final class World {
  private static final Timing TIMING =
      new Timing(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(2));

  private final Random random;
  private final List<Replica> replicas = new ArrayList<>();
  private final List<String> said = new ArrayList<>();
  private long now = 1_000_000;
  private long version;
  private Optional<Lease> lease = Optional.empty();
  private boolean storeAway;
  private boolean storeDown;
  private int slowestEnd = 6_000;
  private long nextAnswerTakes;
  private boolean peaceful;
  private boolean nextTakerIsDeaf;
  private Optional<String> unheardObjection = Optional.empty();

  /** What went wrong: two programs at a time. */
  private Optional<String> wrong = Optional.empty();

  World(long seed, int size) {
    this.random = new Random(seed);
    for (int i = 0; i < size; i++) {
      add(TIMING.lease());
    }
  }

  /** One more, whose lease lasts so long. */
  void add(Duration lease) {
    Timing timing = new Timing(lease, TIMING.renewDeadline(), TIMING.retry());
    replicas.add(new Replica("r" + replicas.size(), timing));
  }

  Optional<String> wrong() {
    return wrong;
  }

  /** Lives for so long, with a mishap now and then, and then in peace. */
  void run(Duration troubled, Duration peace) {
    long end = now + troubled.toMillis();
    while (now < end) {
      runUntil(now + random.nextInt(8_000));
      mishap();
      setClocks();
    }
    peaceful = true;
    storeAway = false;
    for (Replica one : replicas) {
      one.objection = Optional.empty();
      one.awakeAt = now;
    }
    runUntil(now + peace.toMillis());
  }

  List<Replica> running() {
    return replicas.stream().filter(Replica::runs).toList();
  }

  /** What the next one to take the lease writes arrives, and no answer ever does. */
  void deafenTheNextTaker() {
    nextTakerIsDeaf = true;
  }

  /** Nobody may lead, and only who asks learns of that. */
  void objectUnheard() {
    unheardObjection = Optional.of("nobody is named");
  }

  /** Nothing that it writes arrives any more. */
  void cutOffTheLeader() {
    running().getFirst().cutOff = true;
  }

  /** The same for all, or for none. */
  void cutOffAll(boolean are) {
    replicas.forEach(one -> one.cutOff = are);
  }

  /** Nobody can read or write the lease for so long. */
  void outage(Duration time) {
    storeDown = true;
    run(Duration.ZERO, time);
    storeDown = false;
  }

  /** The next write arrives at once, and its answer after so long. */
  void answerLate(Duration time) {
    nextAnswerTakes = time.toMillis();
  }

  void haveProgramsEndAtOnce() {
    slowestEnd = 1;
  }

  /** What the lease calls the first replica. */
  String firstIdentity() {
    return replicas.getFirst().name + "_0";
  }

  /** Each wall clock is set anew, up to a day ahead or behind. */
  void setClocks() {
    replicas.forEach(one -> one.wallClockOff = random.nextInt(-86_400_000, 86_400_000));
  }

  Lease lease() {
    return lease.orElseThrow();
  }

  /** By all replicas, in their logs. */
  List<String> said() {
    return said;
  }

  private void mishap() {
    Replica one = replicas.get(random.nextInt(replicas.size()));
    switch (random.nextInt(8)) {
      case 0 -> storeAway = !storeAway;
      case 1 -> lease = Optional.empty();
      case 2 -> write(lease.map(l -> l.withHolder(Optional.empty())));
      case 3 -> one.restart();
      case 4 -> one.endAsked = true;
      case 5 -> one.objection = one.objection.isPresent() ? Optional.empty() : Optional.of("no");
      default -> one.awakeAt = Math.max(one.awakeAt, now + random.nextInt(40_000));
    }
    replicas.forEach(r -> r.objection = random.nextInt(4) == 0 ? Optional.empty() : r.objection);
  }

  /** Somebody writes the lease, or deletes it. */
  void write(Optional<Lease> next) {
    lease = next;
    version++;
  }

  /** That of the lease. */
  long term() {
    return lease.orElseThrow().epoch();
  }

  private void runUntil(long end) {
    while (true) {
      Optional<Replica> next =
          replicas.stream()
              .filter(r -> !r.busy && Math.max(r.due, r.awakeAt) <= end)
              .min((a, b) -> Long.compare(Math.max(a.due, a.awakeAt), Math.max(b.due, b.awakeAt)));
      if (next.isEmpty()) {
        pass(end);
        return;
      }
      pass(Math.max(next.get().due, next.get().awakeAt));
      next.get().turn();
    }
  }

  /** Time goes on, in steps in which nothing is missed. */
  private void pass(long to) {
    while (now < to) {
      now = Math.min(to, now + 50);
      List<Replica> running = running();
      if (running.size() > 1 && wrong.isEmpty()) {
        wrong =
            Optional.of(
                "at %d ms run %s".formatted(now, running.stream().map(r -> r.name).toList()));
      }
    }
  }

  /** One of them, with its program. */
  final class Replica implements Hands, LeaseStore, Nomination, Announcer {
    private final String name;
    private final Timing timing;
    private final long clockSkew = random.nextInt(1_000_000);
    private Candidate candidate;
    private long due = now + random.nextInt(1_000);
    private long awakeAt;
    private long wallClockOff;
    private boolean knowsOfALeader = true;
    private boolean deaf;
    private boolean cutOff;
    private boolean busy;
    private int lives;
    private boolean endAsked;
    private Optional<String> objection = Optional.empty();

    private long term;
    private long began = -1;
    private long endsAt = Long.MAX_VALUE;
    private long deadline;
    private long killAt;
    private long hearsAt;
    private boolean byItself;

    Replica(String name, Timing timing) {
      this.name = name;
      this.timing = timing;
      this.candidate = born();
    }

    private Candidate born() {
      return new Candidate(
          new Surroundings(
              name + "_" + lives++,
              this,
              this,
              this,
              this,
              timing,
              Duration.ofSeconds(4),
              () -> Duration.ofMillis(now + clockSkew),
              () -> Instant.ofEpochMilli(now + wallClockOff),
              new Log(said::add, () -> Instant.EPOCH)));
    }

    /** As a container that is killed with all that is in it. */
    void restart() {
      candidate = born();
      endAsked = false;
      began = -1;
      term = 0;
      due = now + 500;
    }

    void turn() {
      busy = true;
      Candidate mine = candidate;
      Turn turn = mine.turn();
      busy = false;
      if (mine != candidate) {
        return;
      }
      switch (turn) {
        case Turn.Done done -> restart();
        case Turn.Pause pause ->
            due = now + Math.min(pause.atMost().toMillis(), random.nextInt(2_100)) + 1;
      }
    }

    // Its program: it ends some time after it is told to, and is killed in time, whoever sleeps.

    boolean runs() {
      return began >= 0 && now < endOfProgram();
    }

    private long endOfProgram() {
      return Math.min(endsAt, killAt);
    }

    @Override
    public void lead(long newTerm, Duration end, Duration kill) {
      if (newTerm != term) {
        term = newTerm;
        began = now;
        boolean brief = !peaceful && random.nextInt(10) == 0;
        endsAt = brief ? now + random.nextInt(60_000) : Long.MAX_VALUE;
        byItself = true;
      } else if (now >= deadline) {
        end(kill.minus(end)); // the renewal comes too late
      }
      deadline = end.toMillis() - clockSkew;
      killAt = kill.toMillis() - clockSkew;
      hearsAt = now + 100;
    }

    @Override
    public void end(Duration within) {
      if (runs()) {
        byItself = false;
        endsAt = Math.min(endsAt, now + Math.min(within.toMillis(), random.nextInt(slowestEnd)));
      }
    }

    @Override
    public State state() {
      if (began < 0) {
        return new NotYet();
      }
      return runs() ? new Running() : new Ended(0, byItself && endsAt <= killAt);
    }

    @Override
    public boolean answer() {
      return now >= hearsAt;
    }

    @Override
    public boolean endAsked() {
      return endAsked;
    }

    @Override
    public Optional<String> objection() {
      return objection;
    }

    @Override
    public Optional<String> objectionAfterAsking() {
      return objection.or(() -> unheardObjection);
    }

    @Override
    public void leads(long number, BooleanSupplier still) {
      knowsOfALeader = true;
    }

    @Override
    public void follows(String why) {}

    @Override
    public void knowsOfNoLeader() {
      knowsOfALeader = false;
    }

    @Override
    public void anotherLeads() {
      knowsOfALeader = true;
    }

    boolean wouldKeepALabel() {
      return !knowsOfALeader;
    }

    // The lease, as this one reaches it.

    @Override
    public Optional<Versioned> read() throws IOException {
      if (storeDown) {
        throw new IOException("connection refused");
      }
      return lease.map(l -> new Versioned(l, Long.toString(version)));
    }

    @Override
    public CasResult compareAndSet(Optional<String> expected, Lease next) throws IOException {
      delay();
      boolean lost = storeAway || (!peaceful && random.nextInt(50) == 0);
      if (cutOff || (lost && random.nextBoolean())) {
        throw new IOException("it does not get there");
      }
      CasResult result;
      if (read().map(Versioned::version).equals(expected)) {
        write(Optional.of(next));
        if (nextTakerIsDeaf && next.holder().isPresent()) {
          nextTakerIsDeaf = false;
          deaf = true;
        }
        result = new Applied(read().orElseThrow());
      } else {
        result = new Conflict(read());
      }
      long answered = now + nextAnswerTakes;
      nextAnswerTakes = 0;
      runUntil(answered);
      delay();
      if (lost || deaf) {
        throw new IOException("its answer does not come back");
      }
      return result;
    }

    /** Of the network, or because the whole process stands still for a while. */
    private void delay() {
      int kind = peaceful ? 99 : random.nextInt(100);
      runUntil(now + random.nextInt(kind == 0 ? 40_000 : kind < 10 ? 4_000 : 50));
    }

    @Override
    public void awaitChange(Duration atMost) {}
  }
}
