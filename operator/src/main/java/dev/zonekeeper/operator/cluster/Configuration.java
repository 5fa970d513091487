package dev.zonekeeper.operator.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Timing;
import dev.zonekeeper.operator.resource.DnsZoneSpec.NameServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.xbill.DNS.Address;

/** What members read: what the cluster shall be, and its keys. */
final class Configuration {
  private static final String FILE = "cluster.json";
  private static final String SEED = "empty-zone";

  /** RFC 1123 section 2.1, with room for "hostmaster." before it. */
  private static final Pattern HOST_NAME =
      Pattern.compile("(?i)(?=.{0,243}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+");

  private static final ObjectMapper JSON = new ObjectMapper();

  private Configuration() {}

  /**
   * The ConfigMap that members follow while they run.
   *
   * @param before the one that is there: zones, seeds and keys that it has stay, and its revision
   *     grows with each change
   * @throws IllegalArgumentException it cannot be read, or a name server's name or address is none
   */
  static ConfigMap file(ClusterPlan plan, Optional<ConfigMap> before) {
    ObjectNode there = read(before);
    ObjectNode file =
        JSON.createObjectNode()
            .put("version", 1)
            .put("revision", there.path("revision").asInt(1))
            .put("name", plan.name())
            .put("minInSync", plan.minInSync())
            .put("primaries", plan.replicas(Kind.PRIMARY))
            .put("secondaries", plan.replicas(Kind.SECONDARY));
    file.set("zones", there.path("zones").isArray() ? there.get("zones") : JSON.createArrayNode());
    file.set("keys", there.path("keys").isArray() ? there.get("keys") : JSON.createArrayNode());
    if (plan.spec().timing() != null) {
      file.set("timing", timing(plan.spec().timing()));
    }
    if (!plan.options().isEmpty()) {
      file.set("options", JSON.valueToTree(plan.options()));
    }
    String emptyZone = emptyZone(plan);
    // Members look at a seed again when the file changes.
    if (!there.isEmpty()
        && !(file.equals(there) && emptyZone.equals(before.orElseThrow().getData().get(SEED)))) {
      file.put("revision", file.path("revision").asInt() + 1);
    }
    return new ConfigMapBuilder()
        .withMetadata(plan.metadata(plan.name()))
        .addToData(before.map(ConfigMap::getData).orElse(Map.of()))
        .addToData(FILE, file.toPrettyString() + "\n")
        .addToData(SEED, emptyZone)
        .build();
  }

  static boolean saysSomething(ConfigMap file) {
    return file.getData() != null && file.getData().containsKey(FILE);
  }

  /** Whether it has zones or keys, as from a release of the chart: no resource knows of those. */
  static boolean isAdopted(ConfigMap file) {
    ObjectNode content = read(Optional.of(file));
    return !content.path("zones").isEmpty() || !content.path("keys").isEmpty();
  }

  static Optional<ConfigMap> meanwhile(
      ClusterPlan plan, ConfigMap before, int primaries, int minInSync) {
    ObjectNode there = read(Optional.of(before));
    ObjectNode file = there.deepCopy();
    if (there.path("primaries").asInt(primaries) < primaries) {
      file.put("primaries", primaries);
    }
    if (there.path("minInSync").asInt(minInSync) > minInSync) {
      file.put("minInSync", minInSync);
    }
    if (file.equals(there)) {
      return Optional.empty();
    }
    file.put("revision", file.path("revision").asInt() + 1);
    return Optional.of(
        new ConfigMapBuilder()
            .withMetadata(plan.metadata(plan.name()))
            .withData(before.getData())
            .addToData(FILE, file.toPrettyString() + "\n")
            .build());
  }

  /** What members have been told; very many if that is not known. */
  static int minInSync(Optional<ConfigMap> file) {
    return read(file).path("minInSync").asInt(Integer.MAX_VALUE);
  }

  private static ObjectNode read(Optional<ConfigMap> before) {
    String text = before.map(ConfigMap::getData).map(data -> data.get(FILE)).orElse("{}");
    try {
      return (ObjectNode) JSON.readTree(text);
    } catch (JsonProcessingException | ClassCastException damaged) {
      throw new IllegalArgumentException(
          "%s of ConfigMap %s is damaged, and with it the zones and keys that it names: mend it, or take it out"
              .formatted(FILE, before.orElseThrow().getMetadata().getName()),
          damaged);
    }
  }

  /** Those of its fields that are set. */
  static JsonNode timing(Timing timing) {
    ObjectNode fields = JSON.valueToTree(timing);
    fields.properties().removeIf(field -> field.getValue().isNull());
    return fields;
  }

  /** What zones begin with that nobody gives a content. */
  private static String emptyZone(ClusterPlan plan) {
    String service = plan.name() + "-%s." + plan.namespace() + ".svc.cluster.local.";
    List<NameServer> servers = plan.spec().nameServers();
    boolean isSaid = servers != null && !servers.isEmpty();
    StringBuilder zone = new StringBuilder("$TTL 300\n");
    // No mailbox within the zone: named wants a host name there, and _acme-challenge is none.
    zone.append(
        "@ IN SOA %1$s hostmaster.%1$s 1 3600 600 1209600 300\n"
            .formatted(isSaid ? servers.getFirst().hostname() : service.formatted("rw")));
    if (!isSaid) {
      return zone.append("@ IN NS ").append(service.formatted("ro")).append('\n').toString();
    }
    for (NameServer server : servers) {
      zone.append("@ IN NS %s\n".formatted(hostName(server.hostname())));
    }
    for (NameServer server : servers) {
      // named ignores those that are not in the zone.
      if (server.ipv4Address() != null) {
        zone.append(
            "%s IN A %s\n"
                .formatted(server.hostname(), address(server.ipv4Address(), Address.IPv4)));
      }
      if (server.ipv6Address() != null) {
        zone.append(
            "%s IN AAAA %s\n"
                .formatted(server.hostname(), address(server.ipv6Address(), Address.IPv6)));
      }
    }
    return zone.toString();
  }

  /** With another name, named would load no new zone. */
  private static String hostName(String text) {
    if (!HOST_NAME.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "nameServers: expected a host name of letters, digits and hyphens, found \"%s\""
              .formatted(text));
    }
    return text;
  }

  /** Older definitions let any text in, and it goes into a zone file. */
  private static String address(String text, int family) {
    if (Address.toByteArray(text, family) == null) {
      throw new IllegalArgumentException(
          "nameServers: expected an address, found \"%s\"".formatted(text));
    }
    return text;
  }

  /**
   * What is made once and never changed from here: it is the commands' and the operator's to fill,
   * or a secret. It outlives the cluster, so that one of the same name finds its data again.
   */
  static List<HasMetadata> made(ClusterPlan plan) {
    return List.of(
        new ConfigMapBuilder().withMetadata(plan.metadata(plan.name() + "-added")).build(),
        secret(plan, "-added-keys", Map.of()),
        secret(plan, "-keys", Map.of()));
  }

  /** What members sign with among themselves. Another one would keep them from each other. */
  static Secret clusterKey(ClusterPlan plan) {
    TsigKey key = TsigKey.generate("zonekeeper-cluster", new SecureRandom());
    return secret(
        plan,
        "-cluster-key",
        Map.of(
            "cluster.key",
            Base64.getEncoder().encodeToString(key.statement().getBytes(StandardCharsets.UTF_8))));
  }

  private static Secret secret(ClusterPlan plan, String suffix, Map<String, String> data) {
    return new SecretBuilder()
        .withMetadata(plan.metadata(plan.name() + suffix))
        .withType("Opaque")
        .withData(data)
        .build();
  }
}
