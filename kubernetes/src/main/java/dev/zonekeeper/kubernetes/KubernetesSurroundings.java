package dev.zonekeeper.kubernetes;

import dev.zonekeeper.agent.Surroundings;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ClusterOutline;
import dev.zonekeeper.cluster.config.ClusterSource;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.config.MemberSettings;
import dev.zonekeeper.cluster.lease.LeaseStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A pod's surroundings: the mounted cluster file, the Kubernetes API for what is newer than that,
 * for the lease and the other members, and labels, annotations and events to show what this member
 * is.
 */
public final class KubernetesSurroundings implements Surroundings {
  private final PodEnvironment environment;
  private final MemberSettings settings;
  private final Api api;
  private final ClusterPods pods;
  private final ClusterObjects objects;
  private final ClusterObjects added;
  private final KubernetesCluster cluster;
  private final KubernetesLeaseStore lease;
  private final RoleOnPods roles;
  private final RightsToLead rights;
  private final GivingBack givingBack;
  private final Events events;
  private final Events.About ownPod;
  private final Events.About leaseObject;
  private final Events.About configMap;
  private Optional<Showing> shown = Optional.empty();

  /** Makes the connection to the API server: how long a request may take is known by then. */
  @FunctionalInterface
  public interface Connector {
    /**
     * A connection that this surroundings will close.
     *
     * @throws IOException there is nothing to connect with
     */
    Api connect(Duration requestLimit) throws IOException;
  }

  /**
   * Opens them; the API server need not be there.
   *
   * @throws ConfigException the environment or the cluster file cannot be used
   */
  public KubernetesSurroundings(
      PodEnvironment environment, PodEnvironment.Layout layout, Connector connector)
      throws IOException, ConfigException {
    this.environment = environment;
    ClusterVolumes volumes = new ClusterVolumes(layout, System::nanoTime);
    ClusterOutline outline = volumes.current();
    this.settings = environment.settings(layout, outline);
    if (outline.at(name -> List.of(), PodEnvironment.PORTS).member(environment.pod()).isEmpty()) {
      throw new ConfigException(
          "POD_NAME: %s is not among the members of %s in %s (primaries: %d, secondaries: %d)"
              .formatted(
                  environment.pod(),
                  outline.name(),
                  layout.volumes(),
                  outline.primaries(),
                  outline.secondaries()));
    }
    this.api = connector.connect(environment.requestLimit(settings.timing()));
    this.ownPod = new Events.About("v1", "Pod", environment.namespace(), environment.pod());
    this.leaseObject =
        new Events.About(
            "coordination.k8s.io/v1",
            "Lease",
            environment.leaseNamespace(),
            environment.leaseName(outline));
    this.configMap = new Events.About("v1", "ConfigMap", environment.namespace(), outline.name());
    this.pods =
        new ClusterPods(
            api, environment.namespace(), outline.name(), layout.run().resolve("addresses"));
    this.objects =
        new ClusterObjects(
            api, environment.namespace(), outline.name(), environment.keysSecret(outline));
    this.added =
        new ClusterObjects(
            api,
            environment.namespace(),
            AddedObjects.configMap(outline.name()),
            AddedObjects.secret(outline.name()));
    this.events = new Events(api, environment.pod(), InstantSource.system());
    this.cluster =
        new KubernetesCluster(
            volumes,
            objects,
            added,
            pods,
            environment.pod(),
            environment.addresses(),
            this::badClusterFile);
    this.roles =
        new RoleOnPods(
            api,
            environment.namespace(),
            environment.pod(),
            pods,
            why -> tellOfPod(Events.Weight.WARNING, "LabelForbidden", why));
    this.givingBack =
        new GivingBack(
            () -> ClusterVolumes.inForce(layout),
            folder -> new AddedObjects(api, environment.namespace(), outline.name(), folder));
    added.onChange(() -> added.now().ifPresent(givingBack::told));
    pods.start();
    objects.start();
    added.start();
    this.lease =
        KubernetesLeaseStore.watched(
            api, environment.leaseNamespace(), environment.leaseName(outline), outline.name());
    lease.onForbidden(why -> tellOfPod(Events.Weight.WARNING, "LeaseForbidden", why));
    // The label of a life before a crash must not outlive the start.
    boolean primary = PodEnvironment.kind(outline, environment.pod()) == ClusterFile.Kind.PRIMARY;
    roles.show(new RoleOnPods.Marks(primary ? "standby" : "secondary", false));
    this.rights = new RightsToLead(api, environment, environment.leaseName(outline));
    if (primary) {
      rights.start();
    }
  }

  /**
   * As the pod that this process runs in.
   *
   * @param root where the container's folders are
   */
  public static KubernetesSurroundings here(Map<String, String> environment, Path root)
      throws IOException, ConfigException {
    return new KubernetesSurroundings(
        PodEnvironment.of(environment),
        PodEnvironment.Layout.under(root),
        limit -> Api.here(environment, limit));
  }

  /** How this member is run. */
  public MemberSettings settings() {
    return settings;
  }

  @Override
  public ClusterSource cluster() {
    return cluster;
  }

  @Override
  public LeaseStore lease() {
    return lease;
  }

  @Override
  public Duration forgetsWithin() {
    return environment.stopDelay().orElse(Duration.ZERO);
  }

  @Override
  public long diskLimit() {
    return environment.diskLimit();
  }

  @Override
  public Optional<String> keepsFromLeading() {
    return rights.missing();
  }

  /** By its address: what is seen may be the pod of that name before. */
  @Override
  public boolean isToEnd() {
    MemberPod own = pods.now().get(environment.pod());
    return own != null
        && own.isDeleted()
        && own.addresses().contains(environment.addresses().getFirst());
  }

  @Override
  public synchronized void show(Showing now) {
    roles.show(new RoleOnPods.Marks(now.role(), now.inSync()));
    givingBack.leads(now.role().equals(Names.LEADER));
    shown.ifPresent(before -> tellOfChange(before, now));
    Map<String, String> refusedBefore = shown.map(Showing::refused).orElse(Map.of());
    now.refused()
        .forEach((zone, why) -> {
          if (!why.equals(refusedBefore.get(zone))) {
            tellOfRefusal(zone, why);
          }
        });
    shown = Optional.of(now);
  }

  private void tellOfRefusal(String zone, String why) {
    events.tell(
        configMap,
        objects::uid,
        Events.Weight.WARNING,
        "ZoneRefused",
        "zone %s is not what the cluster file asks for: %s".formatted(zone, why));
  }

  private void tellOfChange(Showing before, Showing now) {
    String who = environment.pod();
    if (!now.role().equals(before.role())) {
      boolean leads = now.role().equals(Names.LEADER);
      String reason = leads ? "LeaderElected" : "BecameStandby";
      String what = leads ? "the leader" : "a " + now.role();
      String sentence = who + " is " + what + " now: " + now.why();
      tellOfPod(Events.Weight.NORMAL, reason, sentence);
      events.tell(leaseObject, lease::uid, Events.Weight.NORMAL, reason, sentence);
    }
    if (now.inSync() != before.inSync()) {
      tellOfPod(
          now.inSync() ? Events.Weight.NORMAL : Events.Weight.WARNING,
          now.inSync() ? "JoinedInSync" : "LeftInSync",
          who
              + (now.inSync()
                  ? " holds every acknowledged update and may take over"
                  : " may lack updates and may not take over: " + now.why()));
    }
  }

  @Override
  public void badClusterKey(String why) {
    tellOfPod(Events.Weight.WARNING, "BadClusterKey", "in cluster.key: " + why);
  }

  private void badClusterFile(String why) {
    tellOfPod(
        Events.Weight.WARNING,
        "BadClusterFile",
        "the cluster file cannot be used as it is: " + why);
  }

  private void tellOfPod(Events.Weight weight, String reason, String sentence) {
    events.tell(
        ownPod,
        () -> Optional.ofNullable(pods.now().get(environment.pod())).map(MemberPod::uid),
        weight,
        reason,
        sentence);
  }

  @Override
  public void close() {
    rights.close();
    roles.close();
    events.close();
    added.close();
    objects.close();
    pods.close();
    lease.close();
    api.close();
  }
}
