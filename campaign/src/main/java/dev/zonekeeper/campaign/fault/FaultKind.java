package dev.zonekeeper.campaign.fault;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The faults that a campaign knows: what each is, where it can be done, and for how long. */
public enum FaultKind {
  /** KILL to a member's agent; it is started a while later. */
  KILL_AGENT("kill-agent", Needs.PROCESSES, 0, 3000),
  /** KILL to a {@code named}; its agent starts it again, or else the campaign. */
  KILL_NAMED("kill-named", Needs.NOTHING, 0, 3000),
  /** KILL to both processes of a member; they are started a while later. */
  KILL_MEMBER("kill-member", Needs.PROCESSES, 0, 5000),
  /** KILL to every process of every member at once. */
  KILL_ALL("kill-all", Needs.PROCESSES, 0, 1000),
  /** STOP to a member's agent, and CONT a while later. */
  STOP_AGENT("stop-agent", Needs.PROCESSES, 300, 7000),
  /** STOP to a {@code named}, and CONT a while later. */
  STOP_NAMED("stop-named", Needs.NOTHING, 300, 7000),
  /** STOP to both processes of a member, and CONT a while later. */
  STOP_MEMBER("stop-member", Needs.PROCESSES, 300, 7000),
  /** A {@code named} that gets no more than a part of the time. */
  SLOW_NAMED("slow-named", Needs.NOTHING, 1000, 6000),
  /** A member's disk on which every sync takes up to a second and a half longer. */
  SLOW_DISK("slow-disk", Needs.PROCESSES, 2000, 8000),
  /** TERM; it is started again when it has ended. */
  TERMINATE("terminate", Needs.NOTHING, 0, 1500),
  /** KILL to a member, its disk is emptied, and it is started again. */
  WIPE("wipe", Needs.NOTHING, 0, 2000),
  /** The lease is deleted. */
  DELETE_LEASE("delete-lease", Needs.AGENTS, 0, 2000),
  /** No fault: an operator lets another member lead. */
  SWITCHOVER("switchover", Needs.AGENTS, 0, 200),
  /** The files of one zone of a member are damaged while it is down. */
  DAMAGE_ZONE("damage-zone", Needs.PROCESSES, 0, 2000),
  /** No fault: an operator asks for fewer or more copies of each update, and then for as before. */
  MIN_IN_SYNC("min-in-sync", Needs.PROCESSES, 500, 6000),
  /** No fault: an operator takes a primary out of the cluster file, and puts it in again. */
  DROP_MEMBER("drop-member", Needs.PROCESSES, 500, 8000),
  /** No fault: an operator takes a client's key out of the cluster file, and puts it in again. */
  DROP_KEY("drop-key", Needs.PROCESSES, 500, 5000),
  /** No fault: an operator takes the next step towards another key of the members. */
  CLUSTER_KEY("cluster-key", Needs.AGENTS, 1500, 4000),
  /** No fault: an operator asks for a key or a zone that cannot be. */
  REFUSED_CHANGE("refused-change", Needs.PROCESSES, 0, 200),
  /** KILL to both processes of the leader at a step of making or removing a zone or a key. */
  KILL_IN_CHANGE("kill-in-change", Needs.PROCESSES, 0, 3000),
  /** The same to the old or the new leader at a step of a handover. */
  KILL_IN_HANDOVER("kill-in-handover", Needs.PROCESSES, 0, 3000),
  /** The same to the leader as it takes a member out or in. */
  KILL_IN_MEMBERS("kill-in-members", Needs.PROCESSES, 0, 3000),
  /** No fault: a fourth primary is added, and removed a while later. */
  ADD_MEMBER("add-member", Needs.PROCESSES, 0, 8000),
  /** No fault: a member is removed, and an empty one of its name and address is added. */
  REPLACE_MEMBER("replace-member", Needs.PROCESSES, 0, 3000),
  /** No fault: the same, but the new one has another name. */
  RENAME_MEMBER("rename-member", Needs.PROCESSES, 0, 3000),
  /** The seeds of the zones are damaged, and a zone is asked for whose seed is. */
  DAMAGE_SEEDS("damage-seeds", Needs.PROCESSES, 500, 4000),
  /** A client asks for more transfers than it may have, and reads none. */
  UNREAD_TRANSFERS("unread-transfers", Needs.AGENTS, 1000, 5000),
  /** KILL to the shell or to Java of a replica of {@code elect}; it is started a while later. */
  ELECT_KILL("elect-kill", Needs.PROCESSES, 0, 9000),
  /** STOP to one of the two, and CONT a while later. */
  ELECT_STOP("elect-stop", Needs.PROCESSES, 1000, 12_000),
  /** TERM to a replica of {@code elect}; it is started again when it has ended. */
  ELECT_TERMINATE("elect-terminate", Needs.PROCESSES, 0, 1500),
  /** A member's time of day jumps forward or back, and is right again a while later. */
  CLOCK_JUMP("clock-jump", Needs.NETWORK, 2000, 8000),
  /** Not one more byte can be written to a member's disk, for a while. */
  FULL_DISK("full-disk", Needs.NETWORK, 500, 5000),
  /** A member is cut off from everybody, clients too. */
  ISOLATE("isolate", Needs.NETWORK, 500, 9000),
  /** A member is cut off from all other members, and clients still reach it. */
  CUT_OFF("cut-off", Needs.NETWORK, 500, 9000),
  /** Two members do not reach each other; others reach both. */
  CUT_LINK("cut-link", Needs.NETWORK, 500, 9000),
  /** What a member sends reaches no other member; it hears them. */
  MUTE("mute", Needs.NETWORK, 500, 9000),
  /** A member hears no other member; they hear it. */
  DEAF("deaf", Needs.NETWORK, 500, 9000),
  /** Every link between members is cut or not, and each direction by itself, at random. */
  RANDOM_CUTS("random-cuts", Needs.NETWORK, 500, 6000),
  /** 30 % of the packets from and to a member are lost. */
  LOSS("loss", Needs.NETWORK, 2000, 8000),
  /** Packets from and to a member come up to 300 ms late, and not in order. */
  DELAY("delay", Needs.NETWORK, 2000, 8000),
  /**
   * SEGV to a pod's agent, which dies of it as of a defect, and {@code named} with it. (As the
   * first process of its container it does not feel a KILL from within.)
   */
  CRASH_AGENT("crash-agent", Needs.PODS, 0, 3000),
  /** A pod is deleted. */
  DELETE_POD("delete-pod", Needs.PODS, 0, 3000),
  /** A pod is deleted without a grace period. */
  FORCE_POD("force-pod", Needs.PODS, 0, 3000),
  /** All pods are deleted at once, without a grace period. */
  FORCE_ALL("force-all", Needs.PODS, 0, 1000),
  /** A pod is evicted, if its disruption budget lets it. */
  EVICT_POD("evict-pod", Needs.PODS, 0, 3000),
  /** All primaries, or all secondaries, are restarted, one after the other. */
  ROLLING_RESTART("rolling-restart", Needs.PODS, 0, 1000),
  /** An upgrade to other values, and when all pods have them, one to those of before. */
  UPGRADE("upgrade", Needs.CHART, 1000, 10_000),
  /** An upgrade to other values, or to wrong ones, which is rolled back before it is done. */
  ROLLBACK("rollback", Needs.CHART, 2000, 25_000),
  /** An upgrade to more or fewer members, and back. */
  SCALE("scale", Needs.CHART, 1000, 10_000),
  /** The primaries' StatefulSet is scaled past the chart, which an upgrade mends. */
  SCALE_BY_HAND("scale-by-hand", Needs.CHART, 2000, 12_000),
  /** An upgrade to one more key and zone, and back. */
  OTHER_KEYS("other-keys", Needs.CHART, 1000, 6000),
  /** An upgrade to another service account, and back. */
  OTHER_ACCOUNT("other-account", Needs.CHART, 1000, 10_000),
  /**
   * The service account is deleted and made again, and a pod is deleted; later all are restarted.
   */
  REMAKE_ACCOUNT("remake-account", Needs.CHART, 5000, 20_000),
  /** From volumes to none, and back. */
  OTHER_STORAGE("other-storage", Needs.CHART, 1000, 5000),
  /** A pod is deleted while a quota allows no new one. */
  QUOTA("quota", Needs.CHART, 5000, 15_000),
  /** A pod is deleted while the namespace's limits allow no such one. */
  LIMITS("limits", Needs.CHART, 5000, 15_000),
  /** A policy lets a pod reach nobody. */
  NETWORK_POLICY("network-policy", Needs.CHART, 2000, 10_000),
  /** No fault: records are declared as resources, changed and deleted. */
  DECLARE("declare", Needs.OPERATOR, 0, 2000),
  /** The same, and then at once the operator's pods are deleted without a grace period. */
  KILL_OPERATOR("kill-operator", Needs.OPERATOR, 0, 5000),
  /** The same, and the resource of a zone is deleted; it is applied again a while later. */
  REMAKE_ZONE("remake-zone", Needs.OPERATOR, 0, 8000),
  /** A node takes no pods, and those of the cluster are evicted from it. */
  DRAIN_NODE("drain-node", Needs.MACHINES, 5000, 15_000),
  /** All on a node stands still. */
  FREEZE_NODE("freeze-node", Needs.MACHINES, 2000, 30_000),
  /** A node is shut down and deleted; it comes back a while later. */
  DELETE_NODE("delete-node", Needs.MACHINES, 2000, 60_000),
  /** The API server is away while the leader's agent dies. */
  NO_API_SERVER("no-api-server", Needs.MACHINES, 6000, 20_000);

  /** What a campaign may be about. */
  public enum Place {
    /** Plain BIND and a script. */
    PLAIN_BIND,
    /** A cluster of processes of this machine. */
    LOCAL,
    /** A cluster in pods. */
    KUBERNETES
  }

  /** What must be there. */
  private enum Needs {
    NOTHING,
    /** Agents and a lease. */
    AGENTS,
    /** Members whose two processes can be killed and stopped one by one. */
    PROCESSES,
    /** Namespaces for the network and for file systems: root. */
    NETWORK,
    /** Members that are pods of Kubernetes. */
    PODS,
    /** Pods of a release of Helm, and its chart. */
    CHART,
    /** Pods, and an operator that looks after their namespace. */
    OPERATOR,
    /** Pods, and a way to the machines that Kubernetes runs on. */
    MACHINES
  }

  private final String word;
  private final Needs needs;
  private final Duration leastHold;
  private final Duration mostHold;

  FaultKind(String word, Needs needs, int leastHoldMillis, int mostHoldMillis) {
    this.word = word;
    this.needs = needs;
    this.leastHold = Duration.ofMillis(leastHoldMillis);
    this.mostHold = Duration.ofMillis(mostHoldMillis);
  }

  /** How it is called on the command line and in reports. */
  public String word() {
    return word;
  }

  /** The shortest time until it is undone. */
  public Duration leastHold() {
    return leastHold;
  }

  /** The longest time until it is undone. */
  public Duration mostHold() {
    return mostHold;
  }

  /** Whether it wants whole servers, and no other fault at the same time. */
  public boolean isAlone() {
    return this == OTHER_STORAGE;
  }

  /** Whether it takes namespaces, which only root can make. */
  public boolean needsNamespaces() {
    return needs == Needs.NETWORK;
  }

  /** Whether, on Kubernetes, it takes the chart. */
  public boolean needsChart() {
    return needs == Needs.CHART || this == CLUSTER_KEY;
  }

  /** Whether it is about the operator and its resources. */
  public boolean needsOperator() {
    return needs == Needs.OPERATOR;
  }

  /** Whether it takes a way to the machines that Kubernetes runs on. */
  public boolean needsMachines() {
    return needs == Needs.MACHINES;
  }

  /** Whether it can be done there, with all rights. */
  public boolean isOf(Place place) {
    return switch (needs) {
      case NOTHING -> true;
      case AGENTS -> place != Place.PLAIN_BIND;
      case PROCESSES, NETWORK -> place == Place.LOCAL;
      case PODS, CHART, OPERATOR, MACHINES -> place == Place.KUBERNETES;
    };
  }

  /** The kind that is called so. */
  public static Optional<FaultKind> called(String word) {
    return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
  }

  /** Those that can be done there. */
  public static List<FaultKind> of(Place place) {
    return Arrays.stream(values()).filter(kind -> kind.isOf(place)).toList();
  }
}
