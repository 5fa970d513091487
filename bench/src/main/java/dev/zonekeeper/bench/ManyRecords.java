package dev.zonekeeper.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.bench.kubernetes.ApiClient;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.lab.ClusterStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.xbill.DNS.Name;
import org.xbill.DNS.TextParseException;

/** Resources for a cluster's zones, and for TXT records in each of them. */
final class ManyRecords {
  /** What each record says until it is changed. */
  static final String FIRST_TEXT = "as it began";

  private static final String OURS = "/apis/zonekeeper.dev/v1alpha1/namespaces/default/";
  private static final String RECORDS = OURS + "txtrecords";
  private static final int AT_A_TIME = 16;

  private final ApiClient api;
  private final int zones;
  private final int each;

  /** A record: the number of its zone, and its own in there. */
  record Which(int zone, int number) {
    private String resource() {
      return "z%d-r%d".formatted(zone, number);
    }

    /** As DNS knows it. */
    Name name() throws TextParseException {
      return Name.fromString("r%d.%s.".formatted(number, Workbench.zoneName(zone)));
    }
  }

  /**
   * Nothing is declared yet.
   *
   * @param zones how many; they are called as {@link Workbench#zoneName} says
   * @param each how many records are in each
   */
  ManyRecords(ApiClient api, int zones, int each) {
    this.api = api;
    this.zones = zones;
    this.each = each;
  }

  /** Declares the cluster, as one that the operator does not run, and all zones and records. */
  void declare(ClusterStatus.Member leader, TsigKey key) throws IOException, InterruptedException {
    api.create(
        "/api/v1/namespaces/default/secrets",
        Map.of(
            "metadata", Map.of("name", "its-key"), "stringData", Map.of("key", key.statement())));
    create(
        "bind9clusters",
        "Bind9Cluster",
        "elsewhere",
        Map.of(
            "external",
            Map.of("address", leader.dns(), "keySecret", Map.of("name", "its-key", "key", "key"))));
    List<Future<?>> all = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME)) {
      for (int zone = 0; zone < zones; zone++) {
        int number = zone;
        all.add(
            threads.submit(() -> {
              declareZone(number);
              return null;
            }));
      }
      for (Future<?> one : all) {
        Object _ = one.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("resources could not be made", e.getCause());
    }
  }

  private void declareZone(int zone) throws IOException, InterruptedException {
    create(
        "dnszones",
        "DNSZone",
        "z" + zone,
        Map.of("zoneName", Workbench.zoneName(zone), "clusterRef", "elsewhere"));
    for (int i = 0; i < each; i++) {
      create(
          "txtrecords",
          "TXTRecord",
          new Which(zone, i).resource(),
          Map.of("name", "r" + i, "zoneRef", "z" + zone, "text", List.of(FIRST_TEXT)));
    }
  }

  private void create(String plural, String kind, String name, Map<String, ?> spec)
      throws IOException, InterruptedException {
    api.create(
        OURS + plural,
        Map.of(
            "apiVersion",
            "zonekeeper.dev/v1alpha1",
            "kind",
            kind,
            "metadata",
            Map.of("name", name),
            "spec",
            spec));
  }

  /** All of them. */
  List<Which> all() {
    return IntStream.range(0, zones)
        .boxed()
        .flatMap(zone -> IntStream.range(0, each).mapToObj(number -> new Which(zone, number)))
        .toList();
  }

  /** Declares another text. */
  void change(Which record, String text) throws IOException, InterruptedException {
    api.patch(RECORDS + "/" + record.resource(), Map.of("spec", Map.of("text", List.of(text))));
  }

  /**
   * Waits until the operator says of all these records that they are in DNS as they are declared.
   *
   * @throws IOException it does not in time
   */
  void awaitPublished(List<Which> records, Duration atMost)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    Set<String> missing = new HashSet<>();
    records.forEach(record -> missing.add(record.resource()));
    // A busy server ends watches, and to list all anew each time would be much of what is measured.
    String version = "";
    while (!missing.isEmpty()) {
      Duration rest = Duration.ofNanos(deadline - System.nanoTime());
      if (!rest.isPositive()) {
        throw new IOException(
            "%,d of %,d records are not published after %d s; one is %s"
                .formatted(
                    missing.size(), records.size(), atMost.toSeconds(), missing.iterator().next()));
      }
      if (version.isEmpty()) {
        JsonNode all = api.list(RECORDS);
        all.path("items").forEach(record -> note(record, missing));
        version = all.at("/metadata/resourceVersion").asText();
      }
      try (Stream<JsonNode> changes = api.watch(RECORDS, version, rest)) {
        Iterator<JsonNode> each = changes.iterator();
        while (!missing.isEmpty() && each.hasNext()) {
          JsonNode record = each.next();
          note(record, missing);
          version = record.at("/metadata/resourceVersion").asText();
        }
      }
    }
  }

  private static void note(JsonNode record, Set<String> missing) {
    if (isPublished(record)) {
      missing.remove(record.at("/metadata/name").asText());
    }
  }

  private static boolean isPublished(JsonNode record) {
    return record.at("/status/conditions/0/status").asText().equals("True")
        && record.at("/status/observedGeneration").asLong()
            == record.at("/metadata/generation").asLong();
  }
}
