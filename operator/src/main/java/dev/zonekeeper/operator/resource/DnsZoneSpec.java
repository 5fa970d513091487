package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** What a zone shall be. */
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.clusterRef) != has(self.clusterProviderRef)",
    message = "expected either clusterRef or clusterProviderRef")
@ValidationRule(
    value = "self.zoneName == oldSelf.zoneName",
    message = "zoneName: cannot be changed; another zone is another resource")
@ValidationRule(
    value =
        "has(self.clusterRef) == has(oldSelf.clusterRef) && (!has(self.clusterRef) || self.clusterRef == oldSelf.clusterRef) && (!has(self.clusterProviderRef) || self.clusterProviderRef == oldSelf.clusterProviderRef)",
    message =
        "clusterRef, clusterProviderRef: cannot be changed; a zone of another cluster is another resource (importFrom: server brings its content)")
public record DnsZoneSpec(
    @Required
        @Size(max = ApiGroup.LONGEST_NAME)
        @Pattern(ApiGroup.ZONE_PATTERN)
        @JsonPropertyDescription("The zone's name, such as example.com.")
        String zoneName,
    @Pattern(ApiGroup.OBJECT_PATTERN)
        @JsonPropertyDescription(
            "The cluster of this namespace that serves the zone: a Bind9Cluster, or the release of the chart.")
        String clusterRef,
    @Pattern(ApiGroup.OBJECT_PATTERN)
        @JsonPropertyDescription("The ClusterBind9Provider whose cluster serves the zone.")
        String clusterProviderRef,
    @Min(0)
        @Max(ApiGroup.MAX_TTL)
        @JsonPropertyDescription(
            "The TTL of declared records that say none, in seconds. Not set: 3600.")
        Integer ttl,
    @JsonPropertyDescription(
            "The zone's SOA record. What is not set stays as it is. The serial is the cluster's own.")
        Soa soaRecord,
    @Size(max = 64)
        @JsonPropertyDescription(
            "The zone's name servers: where resolvers and the parent zone send queries. Not set: those that it has stay.")
        List<NameServer> nameServers,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Which records of this namespace are in the zone, besides those that name it: each that one of these selectors is for.")
        List<Selected> recordsFrom,
    @Size(max = 64)
        @JsonPropertyDescription(
            "Which Bind9Instances of its cluster may have the zone: each that one of these selectors is for. Not set: all. Empty: none.")
        List<Selected> bind9InstancesFrom,
    @Size(max = 16)
        @JsonPropertyDescription(
            "Secondaries elsewhere that are told of each change, as address:port. They transfer the zone with an UpdateKey whose client is secondary.")
        List<@Size(max = 60) String> alsoNotify,
    @JsonPropertyDescription(
            "What the zone begins with: the content of one that exists. Read once, when the zone is made.")
        Import importFrom) {

  /** The fields of the SOA record (RFC 1035 3.3.13) but the serial; times in seconds. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Soa(
      @Size(max = ApiGroup.LONGEST_NAME + 1)
          @Pattern(ApiGroup.ABSOLUTE_PATTERN)
          @JsonPropertyDescription("The name of the primary. Not set: the first name server.")
          String primaryNs,
      @Size(max = ApiGroup.LONGEST_NAME + 1)
          @Pattern("^[^\\s\"();]+$")
          @JsonPropertyDescription(
              "Who is responsible: hostmaster@example.com, or hostmaster.example.com.")
          String adminEmail,
      @Min(1)
          @Max(ApiGroup.MAX_TTL)
          @JsonPropertyDescription("How often secondaries ask whether there is news, in seconds.")
          Integer refresh,
      @Min(1)
          @Max(ApiGroup.MAX_TTL)
          @JsonPropertyDescription("How soon they ask again without an answer, in seconds.")
          Integer retry,
      @Min(1)
          @Max(ApiGroup.MAX_TTL)
          @JsonPropertyDescription("How long they answer without having heard of it, in seconds.")
          Integer expire,
      @Min(0)
          @Max(ApiGroup.MAX_TTL)
          @JsonPropertyDescription(
              "How long resolvers may keep that a name does not exist, in seconds.")
          Integer negativeTtl) {}

  /** A name server of the zone. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value =
          "!has(self.ipv4Address) || (isIP(self.ipv4Address) && ip(self.ipv4Address).family() == 4)",
      message = "ipv4Address: expected an IPv4 address such as 192.0.2.53")
  @ValidationRule(
      value =
          "!has(self.ipv6Address) || (isIP(self.ipv6Address) && ip(self.ipv6Address).family() == 6)",
      message = "ipv6Address: expected an IPv6 address such as 2001:db8::53")
  public record NameServer(
      @Required
          @Size(max = ApiGroup.LONGEST_NAME + 1)
          @Pattern(ApiGroup.ABSOLUTE_PATTERN)
          @JsonPropertyDescription("An absolute name, with a dot at its end: ns1.example.com.")
          String hostname,
      @Size(max = 15) @JsonPropertyDescription("Its address, if the name is in this zone.")
          String ipv4Address,
      @Size(max = 45) @JsonPropertyDescription("Its address, if the name is in this zone.")
          String ipv6Address) {}

  /** A zone that exists. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @ValidationRule(
      value = "has(self.configMap) != has(self.server)",
      message = "importFrom: expected either configMap or server")
  public record Import(
      @JsonPropertyDescription("A zone file in a ConfigMap of this namespace.") Key configMap,
      @JsonPropertyDescription("A name server that gives the zone out (AXFR).") Server server) {}

  /** A part of a ConfigMap or a Secret. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Key(
      @Required @Pattern(ApiGroup.OBJECT_PATTERN) @JsonPropertyDescription("The object's name.")
          String name,
      @Required
          @Size(max = 253)
          @Pattern("^[-._a-zA-Z0-9]+$")
          @JsonPropertyDescription("The key in its data.")
          String key) {}

  /** A name server outside of the cluster. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Server(
      @Required
          @Size(max = 260)
          @JsonPropertyDescription("An address or a name, and a port if it is not 53.")
          String address,
      @JsonPropertyDescription(
              "A TSIG key in BIND's syntax, in a Secret of this namespace. Not set: it is asked without one.")
          Key keySecret) {}
}
