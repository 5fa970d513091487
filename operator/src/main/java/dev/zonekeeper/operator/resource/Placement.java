package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;

/** Where the pods of one group run. They keep away from each other's nodes, as far as they can. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Placement(
    @JsonPropertyDescription("Labels that their nodes have, such as that of a region.")
        Map<String, String> nodeSelector,
    @JsonPropertyDescription("What else their nodes must be, or should be, as pods say it.")
        NodeAffinity nodeAffinity,
    @JsonPropertyDescription("What they put up with.") List<Toleration> tolerations,
    @Size(max = 8)
        @JsonPropertyDescription(
            "Over what they are spread. Not set: over topology.kubernetes.io/zone, as far as that can be. Empty: over nothing.")
        List<Spread> spread) {

  /** Nothing is said. */
  public static final Placement ANYWHERE = new Placement(null, null, null, null);

  /** A topology spread constraint that is about the pods of this group. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Spread(
      @Required @JsonPropertyDescription("The label of nodes that says where they are.")
          String topologyKey,
      @Min(1)
          @Max(100)
          @JsonPropertyDescription(
              "How many pods one place may have more than another. Not set: 1.")
          Integer maxSkew,
      @Pattern("^(DoNotSchedule|ScheduleAnyway)$")
          @JsonPropertyDescription(
              "DoNotSchedule: a pod waits for a node that fits. Not set: ScheduleAnyway.")
          String whenUnsatisfiable,
      @Min(1)
          @Max(1000)
          @JsonPropertyDescription("With DoNotSchedule: how many places there are at least.")
          Integer minDomains) {}
}
