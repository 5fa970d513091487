package dev.zonekeeper.campaign.pods;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The release of Helm that a cluster is, as it was at one revision.
 *
 * @param given the values that somebody gave
 * @param all those with the chart's own
 */
record Release(Platform platform, String name, int revision, ObjectNode given, JsonNode all) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** As it is now. */
  static Release of(Platform platform, String cluster) throws IOException, InterruptedException {
    String name =
        platform.kubectl(
            "get",
            "configmap",
            cluster,
            "--output=jsonpath={.metadata.annotations.meta\\.helm\\.sh/release-name}");
    if (name.isEmpty()) {
      throw new IOException("--chart: cluster %s was not installed by Helm".formatted(cluster));
    }
    return new Release(
        platform,
        name,
        get(platform, "metadata", name).path("revision").asInt(),
        (ObjectNode) get(platform, "values", name),
        get(platform, "values", name, "--all"));
  }

  private static JsonNode get(Platform platform, String... what)
      throws IOException, InterruptedException {
    return JSON.readTree(
        platform.helm(
            "", Stream.concat(Stream.of("get", "--output=json"), Stream.of(what)).toList()));
  }

  /**
   * Upgrades to the values of this revision and more; does not wait for pods.
   *
   * @param more JSON: objects are merged, and lists are added to
   */
  void upgrade(String more) throws IOException, InterruptedException {
    upgrade(JSON.readerForUpdating(given.deepCopy()).<JsonNode>readValue(more), List.of());
  }

  /** Upgrades to these values and no others. */
  void upgrade(JsonNode values, List<String> options) throws IOException, InterruptedException {
    List<String> line =
        new ArrayList<>(List.of("upgrade", name, platform.chart().orElseThrow(), "--values=-"));
    line.addAll(options);
    platform.helm(values.toString(), line);
  }

  /** Upgrades to the values of this revision. */
  void restore() throws IOException, InterruptedException {
    upgrade(given, List.of());
  }

  /** The same after somebody has changed a field by hand: Helm 3 takes it back unasked. */
  void restoreOverOthers() throws IOException, InterruptedException {
    boolean isThree = platform.helm("", List.of("version", "--short")).startsWith("v3.");
    upgrade(given, isThree ? List.of() : List.of("--force-conflicts"));
  }

  /** Goes back to this revision. */
  void rollBack() throws IOException, InterruptedException {
    platform.helm("", List.of("rollback", name, Integer.toString(revision)));
  }
}
