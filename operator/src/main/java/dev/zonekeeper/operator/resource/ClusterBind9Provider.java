package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;

/** A cluster that namespaces share, and who may have which zones on it. */
@Group(ApiGroup.NAME)
@Version(ApiGroup.VERSION)
@Kind("ClusterBind9Provider")
@Plural("clusterbind9providers")
@Singular("clusterbind9provider")
@ShortNames("cb9p")
@Categories(ApiGroup.CATEGORY)
@AdditionalPrinterColumn(name = "Namespace", jsonPath = ".spec.namespace")
@AdditionalPrinterColumn(name = "Cluster", jsonPath = ".spec.clusterRef")
@AdditionalPrinterColumn(name = "Zones", jsonPath = ".status.zonesCount")
@AdditionalPrinterColumn(name = "Ready", jsonPath = ApiGroup.READY)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ApiGroup.REASON, priority = 1)
public final class ClusterBind9Provider
    extends CustomResource<ClusterBind9Provider.Spec, ClusterBind9Provider.Status> {

  /** Which cluster, and for whom. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Spec(
      @Required
          @Pattern(ApiGroup.OBJECT_PATTERN)
          @JsonPropertyDescription("The namespace that the cluster is in.")
          String namespace,
      @Required
          @Pattern(ApiGroup.OBJECT_PATTERN)
          @JsonPropertyDescription("The cluster's name there.")
          String clusterRef,
      @Size(max = 1000)
          @JsonPropertyDescription(
              "Who may have zones on it. Not set, or empty: nobody but the cluster's own namespace.")
          List<Tenant> tenants) {}

  /** Some namespaces and their share of the names. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Tenant(
      @Required
          @Size(min = 1, max = 1000)
          @JsonPropertyDescription("Names of namespaces; * is all of them.")
          List<@Size(max = 63) String> namespaces,
      @Size(max = 1000)
          @JsonPropertyDescription(
              "The zones that they may have: these, and all below them. Not set: whichever nobody else has or is given.")
          List<
                  @Size(max = ApiGroup.LONGEST_NAME)
                  @Pattern("^[A-Za-z0-9_]([A-Za-z0-9_./-]*[A-Za-z0-9_])?$") String>
              zones) {}

  /**
   * What has become of it.
   *
   * @param conditions {@code Ready}: whether its cluster is there
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Status(
      List<Condition> conditions,
      @JsonPropertyDescription("The generation of the spec that this is about.")
          Long observedGeneration,
      @JsonPropertyDescription("How many DNSZones ask for it, and may.") Integer zonesCount)
      implements Conditions.Holder {}
}
