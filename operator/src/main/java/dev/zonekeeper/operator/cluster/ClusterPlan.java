package dev.zonekeeper.operator.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.cluster.config.Sha256;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.ClientService;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Image;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Pods;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Primaries;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Secondaries;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Storage;
import dev.zonekeeper.operator.resource.Placement;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A cluster with all that its resource leaves open.
 *
 * @param ownImage what the operator itself runs as
 * @param ownNamespace where the operator is
 * @param hasSpare there is one primary more than the resource says, while pods are replaced
 */
public record ClusterPlan(
    String namespace,
    String name,
    Bind9ClusterSpec spec,
    String ownImage,
    String ownNamespace,
    boolean hasSpare) {
  private static final ObjectMapper WITHOUT_NULLS =
      new ObjectMapper().setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL);

  /** As many members as the resource says. */
  public ClusterPlan(
      String namespace, String name, Bind9ClusterSpec spec, String ownImage, String ownNamespace) {
    this(namespace, name, spec, ownImage, ownNamespace, false);
  }

  /** The two sets of members. */
  public enum Kind {
    PRIMARY("primary", "rw"),
    SECONDARY("secondary", "ro");

    private final String word;
    private final String service;

    Kind(String word, String service) {
      this.word = word;
      this.service = service;
    }

    /** As it is in names and labels. */
    public String word() {
      return word;
    }

    /** The end of the name of the Service for clients. */
    public String service() {
      return service;
    }
  }

  private static final ResourceRequirements RESOURCES =
      new ResourceRequirementsBuilder()
          .addToRequests("cpu", new Quantity("200m"))
          .addToRequests("memory", new Quantity("384Mi"))
          .addToLimits("memory", new Quantity("768Mi"))
          .build();

  /** How many members of that kind there shall be. */
  public int replicas(Kind kind) {
    return switch (kind) {
      case PRIMARY -> orElse(primary().replicas(), 3) + (hasSpare ? 1 : 0);
      case SECONDARY -> orElse(secondary().replicas(), 2);
    };
  }

  /** How many must hold an update before it is acknowledged. */
  public int minInSync() {
    return orElse(spec.minInSync(), Math.min(2, replicas(Kind.PRIMARY)));
  }

  /** Whether writes need each of several primaries, and nobody has allowed that they stop. */
  public boolean needsSpare() {
    return !hasSpare
        && minInSync() > 1
        && replicas(Kind.PRIMARY) == minInSync()
        && !mayStopWrites();
  }

  /** The same with one more primary. */
  public ClusterPlan withSpare() {
    return new ClusterPlan(namespace, name, spec, ownImage, ownNamespace, true);
  }

  /**
   * A digest of what the resource says of the primaries' pods. Neither another operator nor a field
   * that a later one knows changes it.
   */
  public String digestOfPrimaries() {
    JsonNode said =
        WITHOUT_NULLS.valueToTree(
            Arrays.asList(
                spec.image(),
                spec.timing(),
                spec.pods(),
                primary().resources(),
                primary().onePerNode(),
                primary().placement()));
    return Sha256.of(said.toString());
  }

  boolean mayStopWrites() {
    return replicas(Kind.PRIMARY) - maxUnavailable(Kind.PRIMARY) < minInSync();
  }

  int maxUnavailable(Kind kind) {
    return switch (kind) {
      case PRIMARY ->
          orElse(primary().maxUnavailable(), replicas(Kind.PRIMARY) > minInSync() ? 1 : 0);
      case SECONDARY -> orElse(secondary().maxUnavailable(), 1);
    };
  }

  boolean isOnePerNode(Kind kind) {
    return kind == Kind.PRIMARY && Boolean.TRUE.equals(primary().onePerNode());
  }

  /** What is said of that kind, together with what is said of all pods. */
  Placement placement(Kind kind) {
    Placement own =
        orElse(
            kind == Kind.PRIMARY ? primary().placement() : secondary().placement(),
            Placement.ANYWHERE);
    Map<String, String> nodes = new LinkedHashMap<>(orElse(pods().nodeSelector(), Map.of()));
    nodes.putAll(orElse(own.nodeSelector(), Map.of()));
    List<Toleration> tolerations = new ArrayList<>(orElse(pods().tolerations(), List.of()));
    tolerations.addAll(orElse(own.tolerations(), List.of()));
    return new Placement(nodes, own.nodeAffinity(), tolerations, own.spread());
  }

  ResourceRequirements resources(Kind kind) {
    ResourceRequirements wanted =
        kind == Kind.PRIMARY ? primary().resources() : secondary().resources();
    return wanted == null ? RESOURCES : checked(wanted);
  }

  /**
   * The same resources.
   *
   * @throws IllegalArgumentException a quantity is none: the API server could not even read it
   */
  static ResourceRequirements checked(ResourceRequirements resources) {
    Stream.of(resources.getRequests(), resources.getLimits())
        .filter(Objects::nonNull)
        .forEach(some -> some.forEach(ClusterPlan::check));
    return resources;
  }

  private static void check(String name, Quantity quantity) {
    try {
      BigDecimal _ = Quantity.getAmountInBytes(quantity);
    } catch (IllegalArgumentException | ArithmeticException wrong) {
      throw new IllegalArgumentException(
          "resources: expected a quantity such as 512Mi for %s, found \"%s\""
              .formatted(name, quantity),
          wrong);
    }
  }

  ClientService service(Kind kind) {
    ClientService wanted = kind == Kind.PRIMARY ? primary().service() : secondary().service();
    return wanted == null ? new ClientService(null, null, null, null, null, null) : wanted;
  }

  /** How secondaries answer, as BIND has it; not checked. */
  public Map<String, String> options() {
    return orElse(secondary().options(), Map.of());
  }

  Storage storage() {
    return spec.storage() == null ? new Storage(null, null, null) : spec.storage();
  }

  /** Whether the data of members outlives their pods. */
  public boolean hasVolumes() {
    return !"emptyDir".equals(storage().type());
  }

  Pods pods() {
    return spec.pods() == null
        ? new Pods(null, null, null, null, null, null, null, null, null, null)
        : spec.pods();
  }

  Image image() {
    return Image.orOwn(spec.image(), ownImage);
  }

  private Primaries primary() {
    return spec.primary() == null
        ? new Primaries(null, null, null, null, null, null)
        : spec.primary();
  }

  private Secondaries secondary() {
    return spec.secondary() == null
        ? new Secondaries(null, null, null, null, null, null)
        : spec.secondary();
  }

  static <T> T orElse(T wanted, T otherwise) {
    return Objects.requireNonNullElse(wanted, otherwise);
  }

  /** What pods are selected by; never changes, because selectors cannot. */
  Map<String, String> selector() {
    Map<String, String> labels = new LinkedHashMap<>();
    labels.put("app.kubernetes.io/name", "zonekeeper");
    labels.put("app.kubernetes.io/instance", name);
    labels.put("zonekeeper.dev/cluster", name);
    return labels;
  }

  Map<String, String> selector(Kind kind) {
    Map<String, String> labels = selector();
    labels.put("zonekeeper.dev/kind", kind.word);
    return labels;
  }

  /**
   * What a pod begins with.
   *
   * @throws IllegalArgumentException the resource asks for one that Services and members go by
   */
  Map<String, String> podLabels(Kind kind) {
    Map<String, String> labels = selector(kind);
    orElse(pods().labels(), Map.<String, String>of())
        .forEach((label, value) -> {
          if (label.startsWith("zonekeeper.dev/") || labels.putIfAbsent(label, value) != null) {
            throw new IllegalArgumentException(
                "pods.labels: %s is Zonekeeper's own".formatted(label));
          }
        });
    return labels;
  }

  /** The metadata of an object of the whole cluster. */
  ObjectMeta metadata(String objectsName) {
    return new ObjectMetaBuilder()
        .withName(objectsName)
        .withNamespace(namespace)
        .withLabels(selector())
        .addToLabels("app.kubernetes.io/managed-by", "zonekeeper-operator")
        // By the label "instance" Argo CD may take them for what it has made itself.
        .addToAnnotations("argocd.argoproj.io/sync-options", "Prune=false,Delete=false")
        .addToAnnotations("argocd.argoproj.io/compare-options", "IgnoreExtraneous")
        .build();
  }

  /** The metadata of an object of one set of members. */
  ObjectMeta metadata(String objectsName, Kind kind) {
    return new ObjectMetaBuilder(metadata(objectsName))
        .addToLabels("zonekeeper.dev/kind", kind.word)
        .build();
  }

  /** The name of the StatefulSet. */
  public String name(Kind kind) {
    return name + "-" + kind.word;
  }
}
