package dev.zonekeeper.operator;

import dev.zonekeeper.cluster.config.AnswerOptions;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.dns.net.Addresses;
import dev.zonekeeper.operator.Clusters.Place;
import dev.zonekeeper.operator.Transfers.Supply;
import dev.zonekeeper.operator.cluster.InstanceObjects;
import dev.zonekeeper.operator.cluster.OptionCheck;
import dev.zonekeeper.operator.cluster.SecondaryConf;
import dev.zonekeeper.operator.resource.Bind9Instance;
import dev.zonekeeper.operator.resource.Bind9InstanceStatus;
import dev.zonekeeper.operator.resource.Conditions;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.server.ServerFailure;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the secondaries of an instance with the zones that are theirs. They follow their primaries
 * by themselves, whether an operator runs or not.
 */
final class InstanceReconciler implements Reconciler<Bind9Instance>, Cleaner<Bind9Instance> {
  private static final Duration SOON = Duration.ofSeconds(2);

  /** A zone is to be served soon, or never. */
  private static final Duration LATER = Duration.ofSeconds(10);

  /** A primary may have another address, or a Secret another key. */
  private static final Duration LOOK = Duration.ofMinutes(1);

  private final Resources resources;
  private final Followers followers;
  private final Transfers transfers;
  private final InstanceUpkeep upkeep;
  private final OperatorSettings settings;
  private final Statuses statuses;
  private final InstantSource clock;

  InstanceReconciler(
      Resources resources,
      Clusters clusters,
      Followers followers,
      KubernetesClient client,
      OperatorSettings settings,
      Statuses statuses,
      InstantSource clock) {
    this.resources = resources;
    this.followers = followers;
    this.transfers = new Transfers(resources, clusters);
    this.upkeep = new InstanceUpkeep(client);
    this.settings = settings;
    this.statuses = statuses;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, Bind9Instance>> prepareEventSources(
      EventSourceContext<Bind9Instance> context) {
    List<EventSource<?, Bind9Instance>> sources =
        new ArrayList<>(resources.keep(context, this::tellZones));
    String label = InstanceObjects.INSTANCE;
    sources.add(Labelled.objects(Deployment.class, label, settings.watched(), context));
    sources.add(Labelled.objects(Pod.class, label, settings.watched(), context));
    return sources;
  }

  /** The cluster has to know for each zone whom to tell of its changes. */
  private void tellZones(Bind9Instance instance) {
    Optional<Place> place = Transfers.placeOf(instance);
    resources
        .all(DnsZone.class)
        .filter(zone -> place.isPresent() && Clusters.placeWas(zone).equals(place))
        .forEach(resources::ring);
  }

  @Override
  public UpdateControl<Bind9Instance> reconcile(
      Bind9Instance instance, Context<Bind9Instance> context) throws InterruptedException {
    resources.awaitComplete();
    try {
      return bring(instance, context);
    } catch (NotReady no) {
      return notReady(instance, no.reason(), no.getMessage(), no.pause());
    } catch (ServerFailure notYet) {
      return notReady(instance, notYet.reason().word(), notYet.getMessage(), SOON);
    } catch (ConfigException | IllegalArgumentException wrong) {
      return notReady(instance, "Invalid", wrong.getMessage(), NotReady.LONG);
    } catch (IOException away) {
      return notReady(instance, "ClusterUnreachable", away.getMessage(), SOON);
    }
  }

  private UpdateControl<Bind9Instance> bring(Bind9Instance instance, Context<Bind9Instance> context)
      throws NotReady, IOException, ConfigException, InterruptedException {
    Map<String, String> options =
        new HashMap<>(Optional.ofNullable(instance.getSpec().options()).orElse(Map.of()));
    Map<String, String> refused = OptionCheck.refused(options);
    options.keySet().removeAll(refused.keySet());
    Supply supply = transfers.supply(instance, new AnswerOptions(options));
    Optional<Deployment> deployment = context.getSecondaryResource(Deployment.class);
    String configuration =
        upkeep.keep(objects(instance, supply.configuration()), deployment.isPresent());
    Set<Pod> pods = context.getSecondaryResources(Pod.class);
    boolean isToBeTold = upkeep.tell(pods, configuration);
    List<String> addresses = supply.configuration().isTold() ? addresses(pods) : List.of();
    // In the middle of a change there would be others in a moment, and each is news for every zone.
    boolean isSteady =
        deployment.filter(InstanceReconciler::isSteady).isPresent()
            && pods.size() == InstanceObjects.replicas(instance.getSpec());
    if (isSteady && followers.areAt(instance, addresses)) {
      tellZones(instance);
    }
    int zones = supply.configuration().zones().size();
    int ready =
        deployment.map(Deployment::getStatus).map(DeploymentStatus::getReadyReplicas).orElse(0);
    Bind9InstanceStatus next =
        new Bind9InstanceStatus(
            List.of(condition(instance, deployment, ready, zones, refused)),
            instance.getMetadata().getGeneration(),
            ready,
            zones,
            "%s.%s.svc"
                .formatted(instance.getMetadata().getName(), instance.getMetadata().getNamespace()),
            addresses);
    return statuses
        .next(instance, next)
        .rescheduleAfter(isToBeTold ? SOON : supply.isAll() ? LOOK : LATER);
  }

  private InstanceObjects objects(Bind9Instance instance, SecondaryConf configuration) {
    return new InstanceObjects(
        instance.getMetadata().getNamespace(),
        instance.getMetadata().getName(),
        instance.getSpec(),
        new OwnerReferenceBuilder()
            .withApiVersion(instance.getApiVersion())
            .withKind(instance.getKind())
            .withName(instance.getMetadata().getName())
            .withUid(instance.getMetadata().getUid())
            .withController(true)
            .build(),
        settings.image(),
        configuration);
  }

  private static List<String> addresses(Collection<Pod> pods) {
    return pods.stream()
        .flatMap(pod -> Pods.address(pod).stream())
        .map(Addresses::format)
        .sorted()
        .toList();
  }

  private Condition condition(
      Bind9Instance instance,
      Optional<Deployment> deployment,
      int ready,
      int zones,
      Map<String, String> refused) {
    Optional<String> wrong = OptionCheck.inWords("options", refused);
    if (wrong.isPresent()) {
      return Conditions.next(
          instance.getStatus(), Conditions.READY, false, "Refused", wrong.get(), clock.instant());
    }
    int wanted = InstanceObjects.replicas(instance.getSpec());
    boolean isChanging = deployment.filter(InstanceReconciler::isSteady).isEmpty();
    boolean isReady = ready >= wanted && !isChanging && zones > 0;
    return Conditions.next(
        instance.getStatus(),
        Conditions.READY,
        isReady,
        zones == 0 ? "NoZones" : isReady ? "AllReady" : isChanging ? "Progressing" : "NotReady",
        zones == 0
            ? "zonesFrom: it selects no zone that the cluster serves"
            : "%d of %d pods are ready".formatted(ready, wanted),
        clock.instant());
  }

  /** Whether all pods are as they shall be. */
  private static boolean isSteady(Deployment deployment) {
    DeploymentStatus status = deployment.getStatus();
    return status != null
        && deployment.getMetadata().getGeneration().equals(status.getObservedGeneration())
        && Optional.ofNullable(status.getUpdatedReplicas()).orElse(0)
            >= deployment.getSpec().getReplicas();
  }

  /** The pods go on as they are. */
  private UpdateControl<Bind9Instance> notReady(
      Bind9Instance instance, String reason, String message, Duration pause) {
    Bind9InstanceStatus before = instance.getStatus();
    Bind9InstanceStatus next =
        new Bind9InstanceStatus(
            List.of(
                Conditions.next(before, Conditions.READY, false, reason, message, clock.instant())),
            instance.getMetadata().getGeneration(),
            before == null ? null : before.readyReplicas(),
            before == null ? null : before.zonesCount(),
            before == null ? null : before.address(),
            before == null ? null : before.pods());
    return statuses.next(instance, next).rescheduleAfter(pause);
  }

  /** The cluster takes its key no more; the objects go by themselves. */
  @Override
  public DeleteControl cleanup(Bind9Instance instance, Context<Bind9Instance> context)
      throws Exception {
    resources.awaitComplete();
    transfers.end(instance);
    upkeep.forget(instance.getMetadata().getUid());
    followers.forget(instance);
    return DeleteControl.defaultDelete();
  }
}
