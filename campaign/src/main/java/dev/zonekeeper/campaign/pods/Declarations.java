package dev.zonekeeper.campaign.pods;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.campaign.check.Anomaly;
import dev.zonekeeper.campaign.fault.FaultKind;
import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.campaign.load.Branch;
import dev.zonekeeper.campaign.load.Server;
import dev.zonekeeper.campaign.load.ServerWatch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * Records as resources, for the operator: in a zone that is made for them, and in one that clients
 * write to. All that is wanted is applied each time, as by GitOps.
 */
final class Declarations {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Name MADE = Name.fromConstantString("zonekeeper-declared.test.");
  private static final String ZONES = "dnszones.zonekeeper.dev";
  private static final String RECORDS = "txtrecords.zonekeeper.dev";
  private static final int NAMES = 8;
  private static final int CHANGES = 4;
  private static final Duration AS_DECLARED = Duration.ofMinutes(3);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

  private final Platform platform;
  private final String cluster;
  private final List<Zone> zones;

  /** Events of an earlier campaign are not about these resources. */
  private final String run =
      "campaign-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);

  /** The text of each record that was ever declared; empty: it is deleted. */
  private final Map<Slot, Optional<String>> wanted = new LinkedHashMap<>();

  /** Its records are directly below {@code top}. */
  private record Zone(String resource, Name name, Name top) {}

  private record Slot(Zone zone, int number) {
    String resource() {
      return zone.resource + "-" + number;
    }

    Name name() {
      return Name.fromConstantString("r" + number + "." + zone.top);
    }
  }

  /**
   * Declares nothing yet.
   *
   * @param written where clients write; records are beside it
   */
  Declarations(Platform platform, String cluster, Branch written) {
    this.platform = platform;
    this.cluster = cluster;
    this.zones =
        List.of(
            new Zone(run + "-made", MADE, MADE),
            new Zone(
                run + "-shared",
                written.zone(),
                Name.fromConstantString("zonekeeper-declared." + written.zone())));
  }

  /** Changes some records, and does what the kind says besides. */
  Optional<Injection> inject(FaultKind kind, RandomGenerator random)
      throws IOException, InterruptedException {
    for (int i = 0; i < CHANGES; i++) {
      Slot slot = new Slot(any(random), random.nextInt(NAMES));
      boolean goes = wanted.containsKey(slot) && random.nextInt(CHANGES) == 0;
      wanted.put(
          slot, goes ? Optional.empty() : Optional.of("v" + random.nextInt(Integer.MAX_VALUE)));
    }
    apply();
    return Optional.of(
        switch (kind) {
          case KILL_OPERATOR -> {
            platform.killOperator();
            yield new Injection("all its pods", () -> {});
          }
          case REMAKE_ZONE -> {
            Zone zone = any(random);
            platform.kubectl("delete", ZONES, zone.resource, "--wait=false");
            yield new Injection(zone.name.toString(true), this::apply);
          }
          default -> new Injection(CHANGES + " records", () -> {});
        });
  }

  private Zone any(RandomGenerator random) {
    return zones.get(random.nextInt(zones.size()));
  }

  private void apply() throws IOException, InterruptedException {
    List<String> manifests = new ArrayList<>();
    for (Zone zone : zones) {
      manifests.add(
          manifest(
              "DNSZone",
              zone.resource,
              "zoneName: %s, clusterRef: %s".formatted(zone.name.toString(true), cluster)));
    }
    List<String> gone = new ArrayList<>(List.of("delete", "--ignore-not-found", "--wait=false"));
    wanted.forEach((slot, text) ->
        text.ifPresentOrElse(
            there ->
                manifests.add(
                    manifest(
                        "TXTRecord",
                        slot.resource(),
                        "zoneRef: %s, name: %s, text: [%s]"
                            .formatted(slot.zone.resource, slot.name(), there))),
            () -> gone.add(RECORDS + "/" + slot.resource())));
    platform.apply(String.join("---\n", manifests));
    if (wanted.containsValue(Optional.empty())) {
      platform.kubectl(gone.toArray(String[]::new));
    }
  }

  private String manifest(String kind, String name, String spec) {
    return """
    apiVersion: zonekeeper.dev/v1alpha1
    kind: %s
    metadata: {name: %s, labels: {%s: %s}}
    spec: {%s}
    """
        .formatted(kind, name, ReleaseFaults.OURS, run, spec);
  }

  /**
   * When all faults are undone: what does not become as it is declared. And what the operator had
   * to put right was lost, since nobody else writes to those names.
   */
  List<Anomaly> judge(List<Server> servers) throws IOException, InterruptedException {
    if (wanted.isEmpty()) {
      return List.of();
    }
    long deadline = System.nanoTime() + AS_DECLARED.toNanos();
    List<Anomaly> anomalies;
    do {
      apply();
      Thread.sleep(LOOK_AGAIN);
      anomalies = new ArrayList<>(notReady());
      for (Server server : servers) {
        anomalies.addAll(differences(server));
      }
    } while (!anomalies.isEmpty() && System.nanoTime() - deadline < 0);
    for (JsonNode event : items("events", "--field-selector=reason=DriftRepaired")) {
      String zone = event.at("/involvedObject/name").asText();
      if (zone.startsWith(run)) {
        anomalies.add(new Anomaly(zone, event.path("message").asText(), List.of()));
      }
    }
    return anomalies;
  }

  private List<Anomaly> notReady() throws IOException, InterruptedException {
    return items(ZONES + "," + RECORDS, selector())
        .valueStream()
        .filter(one ->
            !one.at("/status/conditions/0/status").asText().equals("True")
                || !one.at("/status/observedGeneration").equals(one.at("/metadata/generation")))
        .map(one ->
            new Anomaly(
                one.at("/metadata/name").asText(),
                "it is not ready",
                List.of(one.path("status").toString())))
        .toList();
  }

  private List<Anomaly> differences(Server server) {
    List<Anomaly> all = new ArrayList<>();
    wanted.forEach((slot, text) -> {
      Set<String> declared = text.stream().collect(Collectors.toSet());
      Optional<Set<String>> there = ServerWatch.text(server, slot.name());
      if (!there.equals(Optional.of(declared))) {
        all.add(
            new Anomaly(
                slot.name().toString(),
                "%s is declared, and %s has %s"
                    .formatted(
                        declared, server.name(), there.map(Set::toString).orElse("no answer")),
                List.of()));
      }
    });
    return all;
  }

  private JsonNode items(String kinds, String selector) throws IOException, InterruptedException {
    return JSON.readTree(platform.kubectl("get", kinds, selector, "--output=json")).path("items");
  }

  private String selector() {
    return "--selector=%s=%s".formatted(ReleaseFaults.OURS, run);
  }

  /** Deletes all that it has declared. */
  void delete() throws IOException, InterruptedException {
    if (!wanted.isEmpty()) {
      platform.kubectl("delete", RECORDS + "," + ZONES, selector(), "--timeout=2m");
    }
  }
}
