package dev.zonekeeper.cluster.lease;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.core.Founders;
import dev.zonekeeper.core.Lease;
import dev.zonekeeper.core.Lineage;
import dev.zonekeeper.core.MemberId;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A lease as JSON, the way the lease file and the members' own copies hold it. */
public final class LeaseJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private LeaseJson() {}

  public static ObjectNode toJson(Lease lease) {
    ObjectNode node = JSON.createObjectNode();
    node.put("holder", lease.holder().orElse(null));
    node.put("epoch", lease.epoch());
    node.put("revision", lease.revision());
    node.put("renewedAt", lease.renewedAt().toString());
    node.put("durationMillis", lease.duration().toMillis());
    ArrayNode inSync = node.putArray("inSync");
    lease.inSync().stream()
        .sorted(Comparator.comparing(MemberId::toString))
        .forEach(m -> add(inSync, m));
    ArrayNode primaries = node.putArray("primaries");
    lease.primaries().stream().sorted().forEach(primaries::add);
    node.put("handoverTo", lease.handoverTo().orElse(null));
    lease.inventories().keySet().stream()
        .sorted(Comparator.comparing(MemberId::toString))
        .forEach(
            m -> add(node.withArray("inventories"), m).put("number", lease.inventories().get(m)));
    node.put("founders", lease.founders().toString());
    node.put("lineage", lease.lineage().toString());
    return node;
  }

  private static ObjectNode add(ArrayNode members, MemberId member) {
    return members
        .addObject()
        .put("member", member.name())
        .put("incarnation", member.incarnation());
  }

  /**
   * Reads a lease.
   *
   * @throws IOException when the text is not a lease, saying which field is wrong
   */
  public static Lease fromJson(JsonNode node) throws IOException {
    try {
      Set<MemberId> inSync = new HashSet<>();
      for (JsonNode m : field(node, "inSync")) {
        inSync.add(member(m));
      }
      Map<MemberId, Long> inventories = new HashMap<>();
      for (JsonNode m : node.path("inventories")) {
        inventories.put(member(m), field(m, "number").asLong());
      }
      Set<String> primaries = new HashSet<>();
      node.path("primaries").forEach(name -> primaries.add(name.asText()));
      return new Lease(
          text(node, "holder"),
          field(node, "epoch").asLong(),
          field(node, "revision").asLong(),
          Instant.parse(field(node, "renewedAt").asText()),
          Duration.ofMillis(field(node, "durationMillis").asLong()),
          inSync,
          primaries,
          text(node, "handoverTo"),
          inventories,
          Founders.parse(text(node, "founders").orElse("")),
          Lineage.parse(text(node, "lineage").orElse("")));
    } catch (DateTimeException | IllegalArgumentException e) {
      throw new IOException("not a lease: " + e.getMessage(), e);
    }
  }

  private static MemberId member(JsonNode node) throws IOException {
    return new MemberId(field(node, "member").asText(), field(node, "incarnation").asText());
  }

  private static JsonNode field(JsonNode node, String name) throws IOException {
    JsonNode value = node.get(name);
    if (value == null) {
      throw new IOException("not a lease: field " + name + " is missing");
    }
    return value;
  }

  private static Optional<String> text(JsonNode node, String name) {
    JsonNode value = node.get(name);
    return value == null || value.isNull() ? Optional.empty() : Optional.of(value.asText());
  }
}
