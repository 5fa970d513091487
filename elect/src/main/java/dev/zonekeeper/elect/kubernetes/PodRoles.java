package dev.zonekeeper.elect.kubernetes;

import dev.zonekeeper.elect.Announcer;
import dev.zonekeeper.elect.Json;
import dev.zonekeeper.elect.Log;
import dev.zonekeeper.elect.Nomination;
import dev.zonekeeper.elect.Timing;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A label on the pods that says who leads, for a Service to select by. Never do two pods have it:
 * the leader takes it from all others before it gives it to its own.
 *
 * <p>A process may stand still between its last look at the clock and its next word to the API
 * server, and be overtaken. So each change is bound to the version of the pod that was read before
 * that look, and a new leader sees to it that every pod of the election changes: what the old one
 * was about to say is refused then. The clocks of a paused machine stand still with it, so a look
 * at the lease itself goes with that at the clock.
 */
public final class PodRoles implements Announcer, Nomination, AutoCloseable {
  private static final String LEASE = "zonekeeper.dev/lease";

  /** With the lease's name before it: a pod may take part in several elections. */
  private static final String TERM = ".zonekeeper.dev/term";

  private static final String WHY = "zonekeeper.dev/why";

  /**
   * The version that a change was made to: so each one is a change, also where a term comes twice.
   */
  private static final String AFTER = "zonekeeper.dev/after";

  private static final String LEADER = "leader";
  private static final String STANDBY = "standby";

  /** Evicted pods stay for long, and no Service has them. */
  private static final String NOT_ENDED =
      "&fieldSelector=status.phase%21%3DFailed,status.phase%21%3DSucceeded";

  private static final int TRIES = 5;
  private static final Duration AT_ONCE = Duration.ofMillis(20);
  private static final Duration LAST_WORD = Duration.ofSeconds(1);

  /** Somebody may have changed the label by hand. */
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

  /** The lease whose leader it is about. */
  public interface OwnLease {
    /** Of the object in Kubernetes. */
    String name();

    /** Whether it names this replica: by what the API server says now, not what was heard last. */
    boolean isHeld() throws IOException;
  }

  private sealed interface Role {}

  private record Leader(long term, BooleanSupplier still) implements Role {
    String why() {
      return "it leads, term " + term;
    }
  }

  private record Standby(String why) implements Role {}

  private record Vacancy(long lastTerm, Predicate<String> isExcluded) {}

  private final Api api;
  private final String pods;
  private final String self;
  private final OwnLease lease;
  private final String termKey;
  private final String label;
  private final OwnPod own;
  private final Timing timing;
  private final Log log;
  private final BlockingQueue<Role> wanted = new LinkedBlockingQueue<>();
  private final Thread thread;

  /** The metadata of its pod, at the last look. */
  private Json mine = Json.NOTHING;

  /** Its pod was of this election, whoever has taken the annotations off since. */
  private volatile boolean isLabelOurs;

  private int conflicts;
  private int outages;
  private boolean wasAway;
  private boolean warnedOfStranger;

  /** Since when the API server answers again, or this began: its pod may have the label still. */
  private Optional<Long> backSince = Optional.of(System.nanoTime());

  /** If its pod has the label, nobody is known to be there to have it instead. */
  private volatile boolean awaitsTheNext;

  private volatile Optional<String> objection = Optional.empty();

  private final AtomicReference<Vacancy> vacancy = new AtomicReference<>();
  private volatile boolean closed;

  /**
   * Says nothing yet.
   *
   * @param self the name of this pod
   * @param label the label's key; its values are {@code leader} and {@code standby}
   */
  public PodRoles(
      Api api,
      String namespace,
      String self,
      OwnLease lease,
      String label,
      OwnPod.Rules rules,
      Timing timing,
      Log log) {
    this.api = api;
    this.pods = "/api/v1/namespaces/" + namespace + "/pods";
    this.self = self;
    this.lease = lease;
    this.termKey = lease.name() + TERM;
    this.label = label;
    this.own = new OwnPod(api, pods + "/" + self, lease.name(), rules, log.another());
    this.timing = timing;
    this.log = log;
    this.thread = Thread.ofPlatform().daemon().name("pod-roles").start(this::run);
  }

  @Override
  public void leads(long term, BooleanSupplier still) {
    wanted.add(new Leader(term, still));
    awaitsTheNext = false; // second: a word as a standby that is under way must see one of the two
  }

  @Override
  public void follows(String why) {
    wanted.add(new Standby(why));
  }

  @Override
  public void knowsOfNoLeader() {
    awaitsTheNext = true;
  }

  @Override
  public void anotherLeads() {
    awaitsTheNext = false;
  }

  @Override
  public void nobodyLeads(long lastTerm, Predicate<String> isExcluded) {
    awaitsTheNext = false;
    vacancy.set(new Vacancy(lastTerm, isExcluded));
  }

  private void run() {
    try {
      Role role = wanted.take();
      while (true) {
        role = newest(role);
        Duration pause = say(role);
        if (closed && wanted.isEmpty()) {
          return;
        }
        Role next = wanted.poll(pause.toMillis(), TimeUnit.MILLISECONDS);
        role = next == null ? role : next;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Role newest(Role role) {
    Role newest = role;
    for (Role next = wanted.poll(); next != null; next = wanted.poll()) {
      newest = next;
    }
    return newest;
  }

  /** Says it, if that is not done; when to look again. */
  private Duration say(Role role) {
    try {
      Json whole = own.look();
      Json pod = whole.get("metadata");
      if (!own.is(pod)) {
        return LOOK_AGAIN; // another pod has the name now, and speaks for itself
      }
      mine = pod;
      if (isOurs(pod)) {
        isLabelOurs = true;
      }
      objection = isLabelOurs ? Optional.empty() : foreignLabel(pod).map(this::inWords);
      if (objection.isPresent()) {
        throw new IOException(objection.get());
      }
      if (wasAway) {
        wasAway = false;
        backSince = Optional.of(System.nanoTime());
      }
      if (role instanceof Standby standby && isLeftToTheNext(pod)) {
        if (!standby.why().equals(pod.get("annotations").get(WHY).text())) {
          patch(pod, LEADER, standby.why(), Optional.empty());
        }
        own.tell(whole, false, standby.why());
        log.works();
        return timing.retry();
      }
      if (role instanceof Standby && wanted.stream().anyMatch(Leader.class::isInstance)) {
        return Duration.ZERO; // it leads again, and its pod may have the label still
      }
      switch (role) {
        case Standby standby -> {
          awaitsTheNext = false;
          follow(pod, standby.why());
          own.tell(whole, false, standby.why());
          clearUp();
        }
        case Leader leader -> {
          lead(pod, leader);
          backSince = Optional.empty();
          own.tell(whole, true, leader.why());
          takeFromOtherLeaders(leader.term(), self + " leads", _ -> leader.still().getAsBoolean());
        }
      }
      log.works();
      conflicts = 0;
      outages = 0;
      return own.wasUnready() ? timing.retry() : LOOK_AGAIN;
    } catch (Refused refused) {
      if (refused.isConflict()) {
        if (++conflicts >= TRIES) {
          log.fails(
              "pods cannot be labelled: something changes them faster than the API server answers");
        }
        return AT_ONCE; // somebody else has changed the pod meanwhile
      }
      wasAway |= refused.isOutage() && ++outages > 1; // one busy moment is none
      log.fails("pods cannot be labelled: " + refused.getMessage());
      return timing.retry();
    } catch (IOException e) {
      wasAway = true;
      log.fails("pods cannot be labelled: " + e.getMessage());
      return timing.retry();
    }
  }

  /**
   * After the API server or the lease was out of reach the next leader takes the label from the
   * last one. If that gave it up by itself, clients would find nobody meanwhile.
   */
  private boolean isLeftToTheNext(Json pod) {
    return !closed
        && isOurs(pod)
        && LEADER.equals(pod.get("labels").get(label).text())
        && (awaitsTheNext || isJustBack());
  }

  private boolean isJustBack() {
    return backSince
        .filter(
            since -> System.nanoTime() - since < timing.lease().plus(timing.headStart()).toNanos())
        .isPresent();
  }

  /** What the pod has there for something else; empty too if that cannot be asked now. */
  public Optional<String> foreignLabel() {
    try {
      return foreignLabel(own.look().get("metadata"));
    } catch (IOException later) {
      return Optional.empty(); // each word looks again
    }
  }

  private Optional<String> foreignLabel(Json pod) {
    return Optional.of(pod.get("labels").get(label).text())
        .filter(found -> !found.isEmpty() && !isOurs(pod));
  }

  private String inWords(String foreign) {
    return "the pod has %s=%s already, for something else; --label takes another one"
        .formatted(label, foreign);
  }

  /**
   * A pod that has the label for something else keeps it, or a Deployment that selects by it would
   * make others without end. No Service would find it as the leader.
   */
  @Override
  public Optional<String> objection() {
    return objection.or(own::objection);
  }

  @Override
  public Optional<String> objectionAfterAsking() {
    return objection.or(own::objectionAfterAsking);
  }

  @Override
  public boolean isSetUp() {
    return isLabelOurs;
  }

  /** No next leader comes to take the label from one that is cut off. */
  private void clearUp() throws IOException {
    Vacancy now = vacancy.getAndSet(null);
    if (now != null) {
      takeFromOtherLeaders(
          now.lastTerm(), "its lease has run out, and it is not named any more", now.isExcluded());
    }
  }

  private void follow(Json pod, String why) throws IOException {
    boolean said =
        STANDBY.equals(pod.get("labels").get(label).text())
            && why.equals(pod.get("annotations").get(WHY).text());
    if (!said) {
      patch(pod, STANDBY, why, Optional.empty());
    }
  }

  private void lead(Json pod, Leader leader) throws IOException {
    String term = Long.toString(leader.term());
    if (LEADER.equals(pod.get("labels").get(label).text())
        && term.equals(pod.get("annotations").get(termKey).text())) {
      return;
    }
    if (!isFound(pod)) {
      patch(pod, STANDBY, "it is about to lead", Optional.empty());
    }
    api.forEachMetadata(
        pods + "?labelSelector=" + label + "%20in%20(" + LEADER + "," + STANDBY + ")" + NOT_ENDED,
        other -> {
          failUnless(leader.still().getAsBoolean());
          if (isRival(other) && !other.get("name").text().equals(self)) {
            fence(other, leader);
          }
        });
    claim(leader);
  }

  /** Whether whoever leads after this one finds the pod. */
  private boolean isFound(Json pod) {
    return isOurs(pod) && List.of(LEADER, STANDBY).contains(pod.get("labels").get(label).text());
  }

  /** A change by somebody else does as well, if the pod has not the label after it. */
  private void fence(Json listed, Leader leader) throws IOException {
    Json other = listed;
    for (int tries = 1;
        tries == 1 || LEADER.equals(other.get("labels").get(label).text());
        tries++) {
      failUnless(lease.isHeld());
      try {
        takeFrom(other, leader.term(), self + " leads");
        return;
      } catch (Refused refused) {
        if (!refused.isConflict() || tries == TRIES) {
          throw refused;
        }
      }
      other = api.metadata(pods + "/" + other.get("name").text());
      failUnless(leader.still().getAsBoolean());
    }
  }

  /** All others are done: a change of its own pod is no reason to begin with them again. */
  private void claim(Leader leader) throws IOException {
    String term = Long.toString(leader.term());
    for (int tries = 1; ; tries++) {
      Json now = api.metadata(pods + "/" + self);
      if (!leader.still().getAsBoolean()) {
        return;
      }
      if (!isFound(now) || !own.is(now)) {
        throw new IOException("somebody has changed the label of this pod just now");
      }
      failUnless(lease.isHeld());
      try {
        patch(now, LEADER, leader.why(), Optional.of(term));
        return;
      } catch (Refused refused) {
        if (!refused.isConflict() || tries == TRIES) {
          throw refused;
        }
      }
    }
  }

  /** It may lead again a moment later, when a renewal is answered late: no pod may be left out. */
  private static void failUnless(boolean leads) throws IOException {
    if (!leads) {
      throw new IOException("this replica does not know whether it still leads");
    }
  }

  /** Somebody may have labelled a pod whose own replica is not there to put that right. */
  private void takeFromOtherLeaders(long term, String why, Predicate<String> which)
      throws IOException {
    api.forEachMetadata(
        pods + "?labelSelector=" + label + "%3D" + LEADER,
        other -> {
          if (!isRival(other)) {
            warnIfOfNoElection(other);
          } else if (!other.get("name").text().equals(self)
              && other.get("annotations").get(termKey).number() <= term
              && which.test(other.get("name").text())) {
            takeFrom(other, term, why);
          }
        });
  }

  private void warnIfOfNoElection(Json pod) {
    if (!warnedOfStranger && !pod.get("annotations").has(LEASE)) {
      warnedOfStranger = true;
      log.say(
          "pod %s has %s=%s and is in no election; if the Service selects it, remove that label"
              .formatted(pod.get("name").text(), label, LEADER));
    }
  }

  private boolean isRival(Json pod) {
    return isOurs(pod) || isCopy(pod);
  }

  /**
   * Whether it gets the leader's clients without being in the election, as a copy of the leader for
   * debugging does. Not one whose label may be that of another election, or be what its owner
   * selects by: a Deployment would make others without end.
   */
  private boolean isCopy(Json pod) {
    Json notes = pod.get("annotations");
    Json owners = pod.get("ownerReferences");
    return LEADER.equals(pod.get("labels").get(label).text())
        && own.isOfItsService(pod)
        && (!notes.has(LEASE) || mine.get("annotations").has(notes.get(LEASE).text() + TERM))
        && (owners.items().isEmpty() || owners.equals(mine.get("ownerReferences")));
  }

  private boolean isOurs(Json pod) {
    Json notes = pod.get("annotations");
    return notes.has(termKey)
        || lease.name().equals(notes.get(LEASE).text()); // or of an earlier version
  }

  private void takeFrom(Json other, long term, String why) throws IOException {
    try {
      if (!isOurs(other)) {
        change(other, Collections.singletonMap(label, null), Map.of());
        log.say("took %s=%s from pod %s".formatted(label, LEADER, other.get("name").text()));
        return;
      }
      patch(other, STANDBY, why, Optional.of(Long.toString(term)));
      if (LEADER.equals(other.get("labels").get(label).text())) {
        own.tellFor(pods + "/" + other.get("name").text(), false, why);
      }
    } catch (Refused refused) {
      if (!refused.isNotFound()) {
        throw refused;
      }
    }
  }

  private void patch(Json pod, String role, String why, Optional<String> term) throws IOException {
    String known = pod.get("annotations").get(termKey).text();
    Map<String, String> annotations =
        Map.of(
            LEASE,
            lease.name(),
            WHY,
            why,
            termKey,
            term.orElse(known),
            AFTER,
            pod.get("resourceVersion").text());
    change(pod, Map.of(label, role), annotations);
    if (pod.get("name").text().equals(self)) {
      isLabelOurs = true;
    }
  }

  /** Unless the pod has changed since it was read. */
  private void change(Json pod, Map<String, String> labels, Map<String, String> annotations)
      throws IOException {
    Map<String, ?> metadata =
        Map.of(
            "uid",
            pod.get("uid").text(),
            "resourceVersion",
            pod.get("resourceVersion").text(),
            "labels",
            labels,
            "annotations",
            annotations);
    api.patchMetadata(pods + "/" + pod.get("name").text(), Map.of("metadata", metadata));
  }

  /** Returns when the last word is said, or after a second. */
  @Override
  public void close() {
    closed = true;
    wanted.add(new Standby("it has ended"));
    try {
      thread.join(LAST_WORD);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.interrupt();
  }
}
