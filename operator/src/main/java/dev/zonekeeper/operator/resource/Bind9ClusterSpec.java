package dev.zonekeeper.operator.resource;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;
import java.util.Map;

/** What a cluster shall be. Nothing is required: a cluster without any field has five members. */
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
    value = "has(self.external) == (has(oldSelf.external))",
    message = "external: cannot be added or taken away; make another resource")
@ValidationRule(
    value =
        "self.?primary.?service.?nodePort.orValue(-1) != self.?secondary.?service.?nodePort.orValue(-2)"
            + " || self.?primary.?service.?type.orValue('ClusterIP') == 'ClusterIP'"
            + " || self.?secondary.?service.?type.orValue('ClusterIP') == 'ClusterIP'",
    message = "nodePort: the Services of primary and secondary cannot have the same")
public record Bind9ClusterSpec(
    @JsonPropertyDescription(
            "A name server that somebody else runs and that takes updates (RFC 2136): BIND, a Zonekeeper cluster elsewhere, any other. Its zones must be there; the operator runs nothing then, and all other fields are of no use.")
        External external,
    @JsonPropertyDescription("The members that may take writes.") Primaries primary,
    @JsonPropertyDescription("The members that only answer queries.") Secondaries secondary,
    @Min(1)
        @Max(99)
        @JsonPropertyDescription(
            "How many primaries, the leader counted, must hold an update before it is acknowledged. Not set: 2, or 1 of a single one.")
        Integer minInSync,
    @JsonPropertyDescription("Where members keep their zones. Cannot be changed later.")
        Storage storage,
    @Size(max = 64)
        @JsonPropertyDescription(
            "What zones say of their name servers that do not say it themselves. Not set: the cluster's own Services, by names that only pods find.")
        List<DnsZoneSpec.NameServer> nameServers,
    @JsonPropertyDescription("Not set: the operator's own image.") Image image,
    @JsonPropertyDescription(
            "When members take each other for gone, in milliseconds. A change replaces the pods.")
        Timing timing,
    @JsonPropertyDescription("What all pods have.") Pods pods,
    @JsonPropertyDescription("Who may reach the pods.") Access access) {
  private static final long LONGEST_MILLIS = 3_600_000;

  /** A server that the operator does not run. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record External(
      @Required
          @Size(max = 260)
          @JsonPropertyDescription("An address or a name, and a port if it is not 53.")
          String address,
      @Required
          @JsonPropertyDescription(
              "A TSIG key in BIND's syntax, in a Secret of this namespace, that may change and transfer the zones.")
          DnsZoneSpec.Key keySecret) {}

  /** The primary set. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Primaries(
      @Min(1) @Max(99) @JsonPropertyDescription("Not set: 3, which survive the loss of one.")
          Integer replicas,
      @JsonPropertyDescription(
              "Of a pod. No limit of CPU: a throttled leader misses its heartbeats.")
          ResourceRequirements resources,
      @Min(0)
          @Max(99)
          @JsonPropertyDescription(
              "How many may be evicted at once. Not set: 1 where minInSync are left then, else 0.")
          Integer maxUnavailable,
      @JsonPropertyDescription(
              "true: never two of them on one node. One that finds no node of its own waits for it.")
          Boolean onePerNode,
      @JsonPropertyDescription("Where they run, beside what pods says of all.") Placement placement,
      @JsonPropertyDescription("Where updates go: <cluster>-rw.") ClientService service) {}

  /** The secondaries. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Secondaries(
      @Min(0) @Max(999) @JsonPropertyDescription("Not set: 2.") Integer replicas,
      @JsonPropertyDescription("Of a pod.") ResourceRequirements resources,
      @Min(0) @Max(999) @JsonPropertyDescription("How many may be evicted at once. Not set: 1.")
          Integer maxUnavailable,
      @JsonPropertyDescription("Where they run, beside what pods says of all.") Placement placement,
      @JsonPropertyDescription("Where queries go: <cluster>-ro.") ClientService service,
      @Size(max = 32)
          @JsonPropertyDescription(
              "Options of BIND for its answers, in its syntax: rate-limit: '{ responses-per-second 15; }'.")
          Map<String, @Size(max = 1024) String> options) {}

  /** A Service for clients. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record ClientService(
      @Pattern("^(ClusterIP|NodePort|LoadBalancer)$")
          @JsonPropertyDescription("Not set: ClusterIP.")
          String type,
      @JsonPropertyDescription("Such as those that the cloud's load balancer reads.")
          Map<String, String> annotations,
      @Min(1) @Max(65535) @JsonPropertyDescription("This port on each node, UDP and TCP.")
          Integer nodePort,
      @Pattern("^(Cluster|Local)$")
          @JsonPropertyDescription(
              "Cluster: each node passes traffic on. Local: only nodes with a member take it, and members see the client's address.")
          String externalTrafficPolicy,
      @Size(max = 45) @JsonPropertyDescription("A fixed address of the load balancer.")
          String loadBalancerIP,
      @Size(max = 256)
          @JsonPropertyDescription("Who may come through the load balancer. Not set: everybody.")
          List<@Size(max = 50) String> loadBalancerSourceRanges) {}

  /** A volume for each member. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Storage(
      @Pattern("^(pvc|emptyDir)$")
          @JsonPropertyDescription(
              "pvc: a volume that is kept when the pod, or the cluster, goes. emptyDir: gone with the pod. Not set: pvc.")
          String type,
      @JsonPropertyDescription("Of a volume. Not set: 1Gi.") String size,
      @JsonPropertyDescription("Not set: the default class.") String storageClassName) {}

  /** What runs in the pods. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Image(
      @Size(max = 1024)
          @Pattern("^[^\\s]+$")
          @JsonPropertyDescription("With its tag or digest. Not set: the operator's own.")
          String image,
      @Pattern("^(Always|IfNotPresent|Never)$") String imagePullPolicy,
      @JsonPropertyDescription("Names of Secrets of the namespace.")
          List<String> imagePullSecrets) {

    /** What is said, and for what is not said the image that the operator itself runs as. */
    public static Image orOwn(Image said, String own) {
      return said == null
          ? new Image(own, null, null)
          : new Image(
              said.image == null ? own : said.image, said.imagePullPolicy, said.imagePullSecrets);
    }
  }

  /** See the reference of {@code cluster.json}. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Timing(
      @Min(1) @Max(LONGEST_MILLIS) Integer leaseMillis,
      @Min(100) @Max(LONGEST_MILLIS) Integer renewMillis,
      @Min(100) @Max(LONGEST_MILLIS) Integer heartbeatMillis,
      @Min(2) @Max(1000) Integer heartbeatsMissed,
      @Min(100) @Max(LONGEST_MILLIS) Integer syncTimeoutMillis,
      @Min(1) @Max(LONGEST_MILLIS) Integer writeHoldMillis) {}

  /** Their common fields. A change restarts them, one after the other. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Pods(
      @JsonPropertyDescription("Labels beside their own, such as a policy asks for.")
          Map<String, String> labels,
      Map<String, String> annotations,
      Map<String, String> nodeSelector,
      List<Toleration> tolerations,
      String priorityClassName,
      @Min(96)
          @Max(65536)
          @JsonPropertyDescription(
              "An agent's heap without its reserve, in MiB: 96, and 1 for each 64 zones. Not set: 128.")
          Integer heapMiB,
      @JsonPropertyDescription("More options for the agents' java, with spaces between them.")
          String javaOptions,
      @Min(17) @Max(86400) @JsonPropertyDescription("How long a pod may take to end. Not set: 30.")
          Integer terminationGracePeriodSeconds,
      @Pattern(ApiGroup.OBJECT_PATTERN)
          @JsonPropertyDescription(
              "An account of yours, with the rights that members need. Not set: one is made.")
          String serviceAccountName,
      @Min(0)
          @Max(9999)
          @JsonPropertyDescription(
              "How long a pod that shall end still answers, so that load balancers have forgotten it when it stops. Not set: 5.")
          Integer stopDelaySeconds) {}

  /** Network policies. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Access(
      @JsonPropertyDescription("Whether there are network policies. Not set: yes.") Boolean limited,
      @JsonPropertyDescription("Who may send updates. Not set: everybody.")
          List<NetworkPolicyPeer> updates,
      @JsonPropertyDescription("Who may send queries. Not set: everybody.")
          List<NetworkPolicyPeer> queries,
      @JsonPropertyDescription(
              "Who may read status and metrics besides members and the kubelet, such as Prometheus.")
          List<NetworkPolicyPeer> http) {}
}
