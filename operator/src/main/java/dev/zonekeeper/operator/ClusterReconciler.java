package dev.zonekeeper.operator;

import dev.zonekeeper.core.Lease;
import dev.zonekeeper.kubernetes.Api;
import dev.zonekeeper.kubernetes.ApiFailure;
import dev.zonekeeper.kubernetes.RemoteCluster;
import dev.zonekeeper.operator.ClusterUpkeep.Obstacle;
import dev.zonekeeper.operator.Clusters.Place;
import dev.zonekeeper.operator.cluster.ClusterPlan;
import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import dev.zonekeeper.operator.resource.Bind9Cluster;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec;
import dev.zonekeeper.operator.resource.Bind9ClusterStatus;
import dev.zonekeeper.operator.resource.ClusterBind9Provider;
import dev.zonekeeper.operator.resource.Conditions;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.UpdateKey;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the objects of a cluster as its resource says, and tells how the cluster is. The members do
 * all the rest among themselves, whether an operator runs or not.
 */
final class ClusterReconciler implements Reconciler<Bind9Cluster> {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterReconciler.class);
  private static final String CLUSTER = "zonekeeper.dev/cluster";

  private static final Duration SOON = Duration.ofSeconds(2);

  /** Members may get in or out of sync without a pod that shows it. */
  private static final Duration LOOK = Duration.ofSeconds(30);

  private final Resources resources;
  private final Clusters clusters;
  private final Api api;
  private final ClusterUpkeep upkeep;
  private final OperatorSettings settings;
  private final Statuses statuses;
  private final InstantSource clock;
  private final Map<Place, InetSocketAddress> addresses = new ConcurrentHashMap<>();
  private final Map<Place, LeaseAge> leases = new ConcurrentHashMap<>();

  ClusterReconciler(
      Resources resources,
      Clusters clusters,
      ClusterUpkeep upkeep,
      Api api,
      OperatorSettings settings,
      Statuses statuses,
      InstantSource clock) {
    this.resources = resources;
    this.clusters = clusters;
    this.upkeep = upkeep;
    this.api = api;
    this.settings = settings;
    this.statuses = statuses;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, Bind9Cluster>> prepareEventSources(
      EventSourceContext<Bind9Cluster> context) {
    List<EventSource<?, Bind9Cluster>> sources =
        new ArrayList<>(resources.keep(context, this::tellOthers));
    sources.add(Labelled.objects(StatefulSet.class, CLUSTER, settings.watched(), context));
    sources.add(Labelled.objects(Pod.class, CLUSTER, settings.watched(), context));
    sources.add(Labelled.objects(Service.class, CLUSTER, settings.watched(), context));
    return sources;
  }

  private void tellOthers(Bind9Cluster cluster) {
    resources.all(ClusterBind9Provider.class).forEach(resources::ring);
    resources
        .all(DnsZone.class)
        .filter(zone -> cluster.getMetadata().getName().equals(zone.getSpec().clusterRef()))
        .forEach(resources::ring);
  }

  @Override
  public UpdateControl<Bind9Cluster> reconcile(Bind9Cluster cluster, Context<Bind9Cluster> context)
      throws InterruptedException, IOException {
    resources.awaitComplete();
    FirstCluster.keep(cluster, settings, context.getClient());
    Bind9ClusterSpec spec = cluster.getSpec();
    if (spec.external() != null) {
      return outside(cluster, spec.external());
    }
    String namespace = cluster.getMetadata().getNamespace();
    String name = cluster.getMetadata().getName();
    ClusterPlan plan =
        new ClusterPlan(namespace, name, spec, settings.image(), settings.namespace());
    Optional<Lease> lease;
    try {
      lease = RemoteCluster.of(api, namespace, name).lease();
    } catch (ApiFailure away) {
      throw away;
    } catch (IOException damagedOrAnothers) {
      Obstacle obstacle = new Obstacle("Refused", damagedOrAnothers.getMessage());
      return status(cluster, plan, Optional.empty(), Optional.of(obstacle));
    }
    LeaseAge age = leases.computeIfAbsent(new Place(namespace, name), _ -> new LeaseAge());
    Optional<Lease> inForce = lease.map(read -> age.inForce(read, System.nanoTime()));
    Optional<Obstacle> obstacle = upkeep.keep(cluster, plan, lease);
    tellOfAddress(new Place(namespace, name));
    clusters.look(new Place(namespace, name));
    return status(cluster, plan, inForce, obstacle);
  }

  private UpdateControl<Bind9Cluster> status(
      Bind9Cluster cluster,
      ClusterPlan plan,
      Optional<Lease> inForce,
      Optional<Obstacle> obstacle) {
    Bind9ClusterStatus next =
        new ClusterView(
                plan,
                upkeep.members(plan, Kind.PRIMARY),
                upkeep.members(plan, Kind.SECONDARY),
                inForce,
                zones(plan.namespace(), plan.name()))
            .status(cluster, obstacle, clock.instant());
    return statuses.next(cluster, next).rescheduleAfter(ClusterView.isReady(next) ? LOOK : SOON);
  }

  private static boolean isAt(DnsZone zone, Place place) {
    return Clusters.placeWas(zone).filter(place::equals).isPresent();
  }

  /** Programs find it in the Secrets of their keys. */
  private void tellOfAddress(Place place) {
    try {
      InetSocketAddress now = clusters.updates(place);
      if (!now.equals(addresses.put(place, now))) {
        resources.all(UpdateKey.class).forEach(resources::ring);
        resources.all(DnsZone.class).filter(zone -> isAt(zone, place)).forEach(resources::ring);
      }
    } catch (NotReady notYet) {
      LOG.debug("{} has no address", place, notYet);
    }
  }

  private int zones(String namespace, String name) {
    return (int)
        resources
            .all(DnsZone.class)
            .filter(zone -> clusters.asksFor(zone, new Place(namespace, name)))
            .count();
  }

  /** Somebody else's server is as good as its key. */
  private UpdateControl<Bind9Cluster> outside(
      Bind9Cluster cluster, Bind9ClusterSpec.External external) {
    Condition ready;
    try {
      var _ =
          clusters.outside(
              cluster.getMetadata().getNamespace(), external.address(), external.keySecret());
      ready =
          Conditions.next(
              cluster.getStatus(),
              Conditions.READY,
              true,
              "External",
              "somebody else runs it",
              clock.instant());
    } catch (NotReady no) {
      ready =
          Conditions.next(
              cluster.getStatus(),
              Conditions.READY,
              false,
              no.reason(),
              no.getMessage(),
              clock.instant());
    }
    Bind9ClusterStatus next = ClusterView.external(cluster, ready, external.address());
    return statuses.next(cluster, next).rescheduleAfter(LOOK);
  }
}
