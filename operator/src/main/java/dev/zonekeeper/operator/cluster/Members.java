package dev.zonekeeper.operator.cluster;

import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Image;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Pods;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Storage;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The StatefulSet of one kind of members. What all have in common is in {@code members.yaml}. */
final class Members {
  private static final Map<String, String> FOR_PROMETHEUS =
      Map.of(
          "prometheus.io/scrape", "true",
          "prometheus.io/port", "8053",
          "prometheus.io/path", "/metrics");
  private static final int READ_BY_GROUP = 0440;

  private final ClusterPlan plan;
  private final Kind kind;
  private final Pods pods;

  private Members(ClusterPlan plan, Kind kind) {
    this.plan = plan;
    this.kind = kind;
    this.pods = plan.pods();
  }

  static StatefulSet of(ClusterPlan plan, Kind kind) {
    return new Members(plan, kind).set();
  }

  private StatefulSet set() {
    Image image = plan.image();
    StatefulSet common = common();
    PodSpec pod = common.getSpec().getTemplate().getSpec();
    Scheduling scheduling =
        new Scheduling(plan.placement(kind), plan.selector(kind), plan.isOnePerNode(kind));
    return new StatefulSetBuilder(common)
        .withMetadata(plan.metadata(plan.name(kind), kind))
        .editSpec()
        .withServiceName(plan.name(kind))
        .withReplicas(plan.replicas(kind))
        .withNewSelector()
        .withMatchLabels(plan.selector(kind))
        .endSelector()
        .withVolumeClaimTemplates(claims())
        .editTemplate()
        .withNewMetadata()
        .withLabels(plan.podLabels(kind))
        .withAnnotations(annotations())
        .endMetadata()
        .withNewSpecLike(scheduling.on(pod))
        .withServiceAccountName(ClusterPlan.orElse(pods.serviceAccountName(), plan.name()))
        .withTerminationGracePeriodSeconds(
            ClusterPlan.orElse(pods.terminationGracePeriodSeconds(), 30).longValue())
        .withPriorityClassName(pods.priorityClassName())
        .withImagePullSecrets(
            ClusterPlan.orElse(image.imagePullSecrets(), List.<String>of()).stream()
                .map(LocalObjectReference::new)
                .toList())
        .editFirstContainer()
        .withImage(image.image())
        .withImagePullPolicy(ClusterPlan.orElse(image.imagePullPolicy(), "IfNotPresent"))
        .addAllToEnv(environment())
        .withResources(plan.resources(kind))
        .endContainer()
        .withVolumes(volumes(pod.getVolumes()))
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }

  /** Members read the timing when they start, so another one must replace them. */
  private Map<String, String> annotations() {
    Map<String, String> all = new TreeMap<>(ClusterPlan.orElse(pods.annotations(), FOR_PROMETHEUS));
    if (plan.spec().timing() != null) {
      Configuration.timing(plan.spec().timing())
          .forEachEntry((name, value) -> all.put("timing.zonekeeper.dev/" + name, value.asText()));
    }
    return all;
  }

  private static StatefulSet common() {
    try (InputStream in =
        Objects.requireNonNull(Members.class.getResourceAsStream("members.yaml"))) {
      return Serialization.unmarshal(in, StatefulSet.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<EnvVar> environment() {
    List<EnvVar> more = new ArrayList<>();
    int delay = ClusterPlan.orElse(pods.stopDelaySeconds(), 5);
    if (delay > 0) {
      more.add(variable("STOP_DELAY_SECONDS", Integer.toString(delay)));
    }
    if (!plan.hasVolumes()) {
      more.add(diskLimit());
    }
    more.add(variable("ZONEKEEPER_HEAP", ClusterPlan.orElse(pods.heapMiB(), 128) + "m"));
    if (pods.javaOptions() != null) {
      more.add(variable("ZONEKEEPER_JAVA_OPTIONS", pods.javaOptions()));
    }
    return more;
  }

  /** A LimitRange may give pods one. Past it all would be evicted, so zones stop growing before. */
  private static EnvVar diskLimit() {
    return new EnvVarBuilder()
        .withName("DISK_LIMIT_BYTES")
        .withNewValueFrom()
        .withNewResourceFieldRef()
        .withResource("limits.ephemeral-storage")
        .withNewDivisor("1")
        .endResourceFieldRef()
        .endValueFrom()
        .build();
  }

  private static EnvVar variable(String name, String value) {
    return new EnvVarBuilder().withName(name).withValue(value).build();
  }

  /** Who deletes what is optional must not keep pods from starting: they go by what was before. */
  private List<Volume> volumes(List<Volume> ofAll) {
    List<Volume> volumes = new ArrayList<>();
    if (!plan.hasVolumes()) {
      // Without a limit: past it all members would be evicted, and their data be gone with them.
      volumes.add(new VolumeBuilder().withName("data").withNewEmptyDir().endEmptyDir().build());
    }
    volumes.addAll(ofAll);
    volumes.add(configMap("cluster", plan.name()));
    volumes.add(
        new VolumeBuilder()
            .withName("cluster-key")
            .withNewSecret()
            .withSecretName(plan.name() + "-cluster-key")
            .withDefaultMode(READ_BY_GROUP)
            .addNewItem()
            .withKey("cluster.key")
            .withPath("cluster.key")
            .endItem()
            .endSecret()
            .build());
    volumes.add(secret("keys", plan.name() + "-keys"));
    volumes.add(configMap("added", plan.name() + "-added"));
    volumes.add(secret("added-keys", plan.name() + "-added-keys"));
    return volumes;
  }

  private static Volume configMap(String volume, String name) {
    return new VolumeBuilder()
        .withName(volume)
        .withNewConfigMap()
        .withName(name)
        .withOptional(true)
        .endConfigMap()
        .build();
  }

  private static Volume secret(String volume, String name) {
    return new VolumeBuilder()
        .withName(volume)
        .withNewSecret()
        .withSecretName(name)
        .withDefaultMode(READ_BY_GROUP)
        .withOptional(true)
        .endSecret()
        .build();
  }

  private List<PersistentVolumeClaim> claims() {
    if (!plan.hasVolumes()) {
      return List.of();
    }
    Storage storage = plan.storage();
    return List.of(
        new PersistentVolumeClaimBuilder()
            .withApiVersion(null)
            .withKind(null)
            .withNewMetadata()
            .withName("data")
            .withLabels(plan.selector(kind))
            .endMetadata()
            .withNewSpec()
            .withAccessModes("ReadWriteOnce")
            .withStorageClassName(storage.storageClassName())
            .withNewResources()
            .addToRequests("storage", new Quantity(ClusterPlan.orElse(storage.size(), "1Gi")))
            .endResources()
            .endSpec()
            .build());
  }
}
