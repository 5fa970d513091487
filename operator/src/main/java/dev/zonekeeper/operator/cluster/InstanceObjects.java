package dev.zonekeeper.operator.cluster;

import static dev.zonekeeper.operator.cluster.ClusterPlan.orElse;

import dev.zonekeeper.operator.resource.Bind9ClusterSpec.ClientService;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Image;
import dev.zonekeeper.operator.resource.Bind9InstanceSpec;
import dev.zonekeeper.operator.resource.Placement;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The objects of an instance. Pods are all alike and have nothing to lose, so they are those of a
 * Deployment.
 *
 * @param owner what they go with
 * @param ownImage what the operator itself runs as
 */
public record InstanceObjects(
    String namespace,
    String name,
    Bind9InstanceSpec spec,
    OwnerReference owner,
    String ownImage,
    SecondaryConf configuration) {
  /** Label of all objects: the instance that they are of. */
  public static final String INSTANCE = "zonekeeper.dev/instance";

  /** What pods of instances are called, whichever they are of. */
  static final Map<String, String> ANY = Map.of("app.kubernetes.io/name", "zonekeeper-instance");

  private static final int DEFAULT_REPLICAS = 2;
  private static final int READ_BY_GROUP = 0440;

  private static final ResourceRequirements RESOURCES =
      new ResourceRequirementsBuilder()
          .addToRequests("cpu", new Quantity("100m"))
          .addToRequests("memory", new Quantity("128Mi"))
          .addToLimits("memory", new Quantity("768Mi"))
          .build();

  /** How many pods an instance shall have. */
  public static int replicas(Bind9InstanceSpec spec) {
    return orElse(spec.replicas(), DEFAULT_REPLICAS);
  }

  /** In the order in which they are to be made. */
  public List<HasMetadata> all() {
    return List.of(secret(), service(), budget(), deployment());
  }

  private Map<String, String> selector() {
    Map<String, String> labels = new LinkedHashMap<>(ANY);
    labels.put("app.kubernetes.io/instance", name);
    labels.put(INSTANCE, name);
    return labels;
  }

  private ObjectMeta metadata(String objectsName) {
    return new ObjectMetaBuilder()
        .withName(objectsName)
        .withNamespace(namespace)
        .withLabels(selector())
        .addToLabels("app.kubernetes.io/managed-by", "zonekeeper-operator")
        .withOwnerReferences(owner)
        .build();
  }

  private Secret secret() {
    return new SecretBuilder()
        .withMetadata(metadata(name + "-configuration"))
        .withType("Opaque")
        .addToData(
            "named.conf",
            Base64.getEncoder()
                .encodeToString(configuration.text().getBytes(StandardCharsets.UTF_8)))
        .build();
  }

  private HasMetadata service() {
    return ClientServices.forClients(
        metadata(name),
        selector(),
        orElse(spec.service(), new ClientService(null, null, null, null, null, null)));
  }

  private PodDisruptionBudget budget() {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(metadata(name))
        .withNewSpec()
        .withNewMaxUnavailable(1)
        .withNewSelector()
        .withMatchLabels(selector())
        .endSelector()
        .endSpec()
        .build();
  }

  private Deployment deployment() {
    Image image = Image.orOwn(spec.image(), ownImage);
    Map<String, String> labels = new LinkedHashMap<>(orElse(spec.labels(), Map.of()));
    labels.putAll(selector());
    Scheduling scheduling =
        new Scheduling(orElse(spec.placement(), Placement.ANYWHERE), selector(), false);
    Deployment common = common();
    return new DeploymentBuilder(common)
        .withMetadata(metadata(name))
        .editSpec()
        .withReplicas(replicas(spec))
        .withNewSelector()
        .withMatchLabels(selector())
        .endSelector()
        .editTemplate()
        .withNewMetadata()
        .withLabels(labels)
        .endMetadata()
        .withNewSpecLike(scheduling.on(common.getSpec().getTemplate().getSpec()))
        .withImagePullSecrets(
            orElse(image.imagePullSecrets(), List.<String>of()).stream()
                .map(LocalObjectReference::new)
                .toList())
        .editFirstContainer()
        .withImage(image.image())
        .withImagePullPolicy(orElse(image.imagePullPolicy(), "IfNotPresent"))
        .withResources(ClusterPlan.checked(orElse(spec.resources(), RESOURCES)))
        .endContainer()
        .addNewVolume()
        .withName("configuration")
        .withNewSecret()
        .withSecretName(name + "-configuration")
        .withDefaultMode(READ_BY_GROUP)
        .endSecret()
        .endVolume()
        .endSpec()
        .endTemplate()
        .endSpec()
        .build();
  }

  private static Deployment common() {
    try (InputStream in =
        Objects.requireNonNull(InstanceObjects.class.getResourceAsStream("instance.yaml"))) {
      return Serialization.unmarshal(in, Deployment.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
