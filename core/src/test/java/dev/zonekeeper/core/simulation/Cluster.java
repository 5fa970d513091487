package dev.zonekeeper.core.simulation;

import static dev.zonekeeper.core.simulation.Clockwork.MILLI;

import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.Settings;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** All that takes part in a run. */
final class Cluster {
  static final long HEARTBEAT = 100 * MILLI;
  static final long SYNC_TIME_OUT = 400 * MILLI;

  /** The share of the runs, by their seeds, in which members come and go. */
  private static final int MEMBERS_CHANGE_EVERY = 5;

  private final Clockwork clock;
  private final Set<Mistake> mistakes;
  private final boolean membersChange;
  private final Settings settings;
  private final List<String> zones;
  private final Checker checker;
  private final Store store;
  private final Network network;
  private final Wishes wishes;
  private final Map<String, Node> byName = new HashMap<>();
  private final List<Node> nodes;
  private final Map<String, List<Node>> others = new HashMap<>();
  private Consumer<Node> onFullTransfer = node -> {};
  private Consumer<Lease> onProposal = lease -> {};

  /** Nothing goes wrong any more, and writes have to come back in time. */
  boolean isRepaired;

  Cluster(Clockwork clock, Set<Mistake> mistakes) {
    this.clock = clock;
    this.mistakes = mistakes.isEmpty() ? EnumSet.noneOf(Mistake.class) : EnumSet.copyOf(mistakes);
    int drawn = clock.maybe(0.25) ? 5 : 3;
    this.membersChange = clock.seed() % MEMBERS_CHANGE_EVERY == MEMBERS_CHANGE_EVERY - 1;
    int size = membersChange ? 5 : drawn;
    Set<String> names = new TreeSet<>();
    IntStream.range(0, size).forEach(i -> names.add(String.valueOf((char) ('a' + i))));
    this.settings =
        new Settings(
            membersChange ? Set.of("a", "b", "c") : names,
            clock.maybe(0.2) ? 1 : clock.maybe(0.2) ? 3 : 2,
            Duration.ofMillis(2000),
            Duration.ofMillis(400),
            Duration.ofMillis(300));
    this.zones =
        IntStream.rangeClosed(1, (int) clock.between(1, 3)).mapToObj(i -> "zone-" + i).toList();
    this.checker = new Checker(this);
    this.store = new Store(clock, this);
    this.network = new Network(clock, this);
    this.wishes = new Wishes(clock, this);
    this.nodes = names.stream().map(name -> new Node(this, name)).toList();
    for (Node node : nodes) {
      byName.put(node.name(), node);
      others.put(node.name(), nodes.stream().filter(n -> n != node).toList());
    }
  }

  Clockwork clock() {
    return clock;
  }

  boolean makes(Mistake mistake) {
    return mistakes.contains(mistake);
  }

  /** What the first cluster file says. */
  Settings settings() {
    return settings;
  }

  /** What a file says that asks for this primary set. */
  Settings settingsWith(Set<String> wantedPrimaries) {
    return new Settings(
        wantedPrimaries,
        settings.minInSync(),
        settings.leaseDuration(),
        settings.renewEvery(),
        settings.silenceLimit());
  }

  /** Whether there are more members than are in the primary set at first. */
  boolean membersChange() {
    return membersChange;
  }

  List<String> zones() {
    return zones;
  }

  Checker checker() {
    return checker;
  }

  Store store() {
    return store;
  }

  Wishes wishes() {
    return wishes;
  }

  Network network() {
    return network;
  }

  /** What else happens when a member begins a full transfer. */
  void onFullTransfer(Consumer<Node> then) {
    onFullTransfer = then;
  }

  void fullTransferBegins(Node node) {
    onFullTransfer.accept(node);
  }

  /** What else happens when a lease is proposed. */
  void onProposal(Consumer<Lease> then) {
    onProposal = then;
  }

  void proposed(Lease next) {
    onProposal.accept(next);
  }

  Node node(String name) {
    return byName.get(name);
  }

  /** All members, by name, be they in the primary set or not. */
  List<Node> nodes() {
    return nodes;
  }

  List<Node> others(String name) {
    return others.get(name);
  }
}
