package dev.zonekeeper.operator;

import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.operator.Clusters.Place;
import dev.zonekeeper.operator.resource.Bind9Cluster;
import dev.zonekeeper.operator.resource.ClusterBind9Provider;
import dev.zonekeeper.operator.resource.Conditions;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.UpdateKey;
import io.fabric8.kubernetes.api.model.Condition;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Says whether a provider's cluster is there, and has its zones and their keys looked at when its
 * tenants change.
 */
final class ProviderReconciler implements Reconciler<ClusterBind9Provider> {
  private static final Logger LOG = LoggerFactory.getLogger(ProviderReconciler.class);

  /** A release of the chart comes and goes without a resource that tells of it. */
  private static final Duration LOOK = Duration.ofMinutes(1);

  private final Resources resources;
  private final Clusters clusters;
  private final OperatorSettings settings;
  private final Statuses statuses;
  private final InstantSource clock;

  ProviderReconciler(
      Resources resources,
      Clusters clusters,
      OperatorSettings settings,
      Statuses statuses,
      InstantSource clock) {
    this.resources = resources;
    this.clusters = clusters;
    this.settings = settings;
    this.statuses = statuses;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, ClusterBind9Provider>> prepareEventSources(
      EventSourceContext<ClusterBind9Provider> context) {
    return resources.keep(
        context,
        provider -> {
          zones(provider).forEach(resources::ring);
          resources.all(UpdateKey.class).forEach(resources::ring);
        });
  }

  @Override
  public UpdateControl<ClusterBind9Provider> reconcile(
      ClusterBind9Provider provider, Context<ClusterBind9Provider> context)
      throws InterruptedException {
    resources.awaitComplete();
    Place place = new Place(provider.getSpec().namespace(), provider.getSpec().clusterRef());
    if (!settings.watches(place.namespace())) {
      return UpdateControl.noUpdate(); // that is for the operator of that namespace
    }
    boolean isThere =
        resources.find(Bind9Cluster.class, place.namespace(), place.name()).isPresent()
            || clusters.isThere(place);
    Condition ready =
        Conditions.next(
            provider.getStatus(),
            Conditions.READY,
            isThere,
            isThere ? "ClusterFound" : "ClusterNotFound",
            (isThere ? "its zones are on " : "there is no ") + place,
            clock.instant());
    if (isThere && !clusters.isExternal(place)) {
      endRightsOfFormerTenants(place);
    }
    long zones = zones(provider).filter(zone -> clusters.asksFor(zone, place)).count();
    return statuses
        .next(
            provider,
            new ClusterBind9Provider.Status(
                List.of(ready), provider.getMetadata().getGeneration(), (int) zones))
        .rescheduleAfter(LOOK);
  }

  /** A key whose finalizer was taken off has no resource that would see to it. */
  private void endRightsOfFormerTenants(Place place) {
    List<ClusterBind9Provider.Spec> providers =
        resources
            .all(ClusterBind9Provider.class)
            .map(ClusterBind9Provider::getSpec)
            .filter(one -> place.equals(new Place(one.namespace(), one.clusterRef())))
            .toList();
    if (providers.isEmpty()) {
      return;
    }
    try {
      clusters
          .wishes(place)
          .onlyRightsThat((namespace, zone) ->
              !Tenancy.isAnothers(namespace, zone, place, resources)
                  && (providers.stream().anyMatch(one -> Tenancy.allows(one, namespace, zone, true))
                      || isLetInByItsProvider(namespace, zone, place)));
    } catch (NotReady | IOException | ConfigException later) {
      LOG.info("the keys of {} are looked at later: {}", place, later.getMessage());
    }
  }

  /** Who makes a provider anew, or has it name another cluster, has taken no right from anybody. */
  private boolean isLetInByItsProvider(String namespace, Name name, Place place) {
    return resources
        .in(namespace, DnsZone.class)
        .filter(zone -> Clusters.placeWas(zone).equals(Optional.of(place)))
        .filter(zone -> ZoneClaims.name(zone).equals(name))
        .map(zone -> zone.getSpec().clusterProviderRef())
        .filter(Objects::nonNull)
        .anyMatch(ref ->
            resources
                .find(ClusterBind9Provider.class, null, ref)
                .map(one -> Tenancy.allows(one.getSpec(), namespace, name, true))
                .orElse(true));
  }

  private Stream<DnsZone> zones(ClusterBind9Provider provider) {
    return resources
        .all(DnsZone.class)
        .filter(
            zone -> provider.getMetadata().getName().equals(zone.getSpec().clusterProviderRef()));
  }
}
