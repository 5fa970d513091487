package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Map;

/** Which zones an instance has, from where, and where it runs. */
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.clusterRef) != has(self.primaryServers)",
    message = "expected either clusterRef or primaryServers")
@ValidationRule(
    value = "has(self.zones) == has(self.primaryServers)",
    message = "zones: expected with primaryServers; with clusterRef it is zonesFrom")
@ValidationRule(
    value = "!has(self.zonesFrom) || has(self.clusterRef)",
    message = "zonesFrom: expected with clusterRef; with primaryServers it is zones")
@ValidationRule(
    value =
        "has(self.clusterRef) == has(oldSelf.clusterRef) && (!has(self.clusterRef) || self.clusterRef == oldSelf.clusterRef)",
    message = "clusterRef: cannot be changed; make another resource")
public record Bind9InstanceSpec(
    @Pattern(ApiGroup.OBJECT_PATTERN)
        @JsonPropertyDescription(
            "The cluster of this namespace whose zones it has: a Bind9Cluster, or the release of the chart.")
        String clusterRef,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Which DNSZones of the cluster: each that one of these selectors is for. Not set: all.")
        List<Selected> zonesFrom,
    @Size(min = 1, max = 16)
        @JsonPropertyDescription(
            "Servers elsewhere that give the zones out: addresses or names, each with a port if it is not 53.")
        List<@Size(min = 1, max = 260) String> primaryServers,
    @Size(min = 1, max = 10_000) @JsonPropertyDescription("The zones that these servers have.")
        List<@Size(max = ApiGroup.LONGEST_NAME) @Pattern(ApiGroup.ZONE_PATTERN) String> zones,
    @JsonPropertyDescription(
            "A TSIG key in BIND's syntax, in a Secret of this namespace, that may transfer the zones. A cluster of this operator's makes one by itself.")
        DnsZoneSpec.Key keySecret,
    @Min(0) @Max(999) @JsonPropertyDescription("How many pods. Not set: 2.") Integer replicas,
    @JsonPropertyDescription("Where queries go: a Service of the instance's name.")
        Bind9ClusterSpec.ClientService service,
    @Size(max = 32)
        @JsonPropertyDescription(
            "Options of BIND for its answers, in its syntax: rate-limit: '{ responses-per-second 15; }'.")
        Map<String, @Size(max = 1024) String> options,
    @JsonPropertyDescription("Not set: the operator's own image.") Bind9ClusterSpec.Image image,
    @JsonPropertyDescription("Of a pod.") ResourceRequirements resources,
    @JsonPropertyDescription("Where the pods run.") Placement placement,
    @JsonPropertyDescription("More labels for pods.") Map<String, String> labels) {}
