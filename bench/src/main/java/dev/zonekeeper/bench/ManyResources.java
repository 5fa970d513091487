package dev.zonekeeper.bench;

import dev.zonekeeper.bench.ManyRecords.Which;
import dev.zonekeeper.bench.kubernetes.ControlPlane;
import dev.zonekeeper.bench.load.Samples;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.lab.ClusterStatus;
import dev.zonekeeper.lab.LabCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Update;

/**
 * An operator that comes to 1,000 zones with 20,000 records, all declared already: how long until
 * they are in DNS, how long one change takes then, and what it costs when nothing changes.
 */
final class ManyResources implements Benchmark {
  private static final int RECORDS_OF_A_ZONE = 20;
  private static final double LIMIT_SECONDS = 120;
  private static final double LIMIT_UPDATES = 2;
  private static final double LIMIT_MILLIS = 1_000;
  private static final double LIMIT_DRIFT_SECONDS = 10;
  private static final double LIMIT_REQUESTS = 5;
  private static final Duration PASS = Duration.ofMinutes(15);
  private static final Duration CHANGE = Duration.ofSeconds(30);

  @Override
  public String id() {
    return "resources";
  }

  @Override
  public String inOneLine() {
    return "1,000 zones, 20,000 records: first pass, a change, at rest";
  }

  @Override
  public List<Row> run(Workbench bench) throws IOException, InterruptedException {
    int zones = bench.settings().choose(50, 1_000);
    LabCluster cluster = bench.cluster(3, 2, zones);
    ClusterStatus status =
        cluster.await(
            "all members have all zones",
            CHANGE.multipliedBy(2),
            now ->
                now.whole()
                    && now.members().stream().allMatch(member -> member.serials().size() >= zones));
    bench.say("Starting a Kubernetes API without nodes");
    try (ControlPlane plane = bench.newControlPlane()) {
      ManyRecords records = new ManyRecords(plane.api(), zones, RECORDS_OF_A_ZONE);
      bench.say("Declaring %,d zones, %,d records".formatted(zones, records.all().size()));
      records.declare(status.leading().orElseThrow(), cluster.key());

      Scene scene = new Scene(bench, plane, records, zones, status);
      Rest without = scene.rest();
      List<Row> rows = new ArrayList<>(scene.firstPass());
      rows.add(scene.changes());
      rows.add(scene.drift(cluster.key()));
      rows.add(scene.restart());
      rows.add(scene.restBeside(without));
      return rows;
    }
  }

  /** What happens while nobody wants anything. */
  private record Rest(double requestsPerSecond, String processorTime) {}

  /** All that takes part. */
  private record Scene(
      Workbench bench, ControlPlane plane, ManyRecords records, int zones, ClusterStatus status) {

    List<Row> firstPass() throws IOException, InterruptedException {
      ClusterStatus.Member leader = status.leading().orElseThrow();
      AgentMetrics before = AgentMetrics.of(leader.http());
      long requestsBefore = plane.api().requests();
      int count = records.all().size();
      double seconds = published(records.all());
      double requests = plane.api().requests() - requestsBefore;
      double updates =
          AgentMetrics.of(leader.http())
              .since(before, "zonekeeper_gateway_messages_total{kind=\"update\"}");
      double megabytes = ProcessorTime.residentMegabytes(plane.processes().get("operator"));
      return List.of(
          row(
              "%,d zones, %,d records: start of an operator until all are published"
                  .formatted(zones, count),
              "%.1f s".formatted(seconds),
              "<= %.0f s".formatted(LIMIT_SECONDS),
              seconds <= LIMIT_SECONDS,
              "%.1f requests to the API server per record; resident memory then %.0f MB"
                  .formatted(requests / count, megabytes)),
          row(
              "updates for that, per zone",
              "%.2f".formatted(updates / zones),
              "<= %.0f".formatted(LIMIT_UPDATES),
              updates <= LIMIT_UPDATES * zones,
              "%.0f for %,d records".formatted(updates, count)));
    }

    /** Starts the operator; the seconds until it says that these records are in DNS. */
    private double published(List<Which> wanted) throws IOException, InterruptedException {
      long start = System.nanoTime();
      plane.startOperator();
      records.awaitPublished(wanted, PASS);
      double seconds = (System.nanoTime() - start) / 1e9;
      bench.say("%,d records published after %.1f s".formatted(wanted.size(), seconds));
      return seconds;
    }

    /** From the moment before the API server is told until the last secondary answers with it. */
    Row changes() throws IOException, InterruptedException {
      List<InetSocketAddress> secondaries =
          status.secondaries().stream().map(ClusterStatus.Member::dnsAddress).toList();
      int count = bench.settings().choose(10, 100);
      Samples samples = new Samples();
      for (int i = 0; i < count; i++) {
        Which record = new Which(i * zones / count, 1);
        String text = "change " + i;
        long start = System.nanoTime();
        records.change(record, text);
        try (TextProbe probe = new TextProbe(secondaries, record.name(), text)) {
          samples.add(probe.await(CHANGE) - start);
        }
      }
      return row(
          "one record changed until both secondaries have it, the longest of " + count,
          Figures.millis(samples.millis(100)),
          "<= " + Figures.millis(LIMIT_MILLIS),
          samples.millis(100) <= LIMIT_MILLIS,
          "median " + Figures.millis(samples.millis(50)));
    }

    /** Somebody deletes a declared record in each of some zones at once. */
    Row drift(TsigKey key) throws IOException {
      InetSocketAddress leader = status.leading().orElseThrow().dnsAddress();
      SimpleResolver somebody = new SimpleResolver(leader);
      somebody.setTSIGKey(key.tsig());
      List<Which> some =
          IntStream.range(0, 10).mapToObj(i -> new Which(i * zones / 10, 2)).toList();
      long start = System.nanoTime();
      for (Which record : some) {
        Update update = new Update(Name.fromString(Workbench.zoneName(record.zone()), Name.root));
        update.delete(record.name());
        if (somebody.send(update).getRcode() != Rcode.NOERROR) {
          throw new IOException(record.name() + " could not be deleted");
        }
      }
      for (Which record : some) {
        try (TextProbe probe =
            new TextProbe(List.of(leader), record.name(), ManyRecords.FIRST_TEXT)) {
          long _ = probe.await(CHANGE.multipliedBy(2));
        }
      }
      double seconds = (System.nanoTime() - start) / 1e9;
      return row(
          "declared records deleted by an update until all are back",
          "%.1f s".formatted(seconds),
          "<= %.0f s".formatted(LIMIT_DRIFT_SECONDS),
          seconds <= LIMIT_DRIFT_SECONDS,
          "in %d zones".formatted(some.size()));
    }

    /** Another operator finds what was changed while there was none. */
    Row restart() throws IOException, InterruptedException {
      plane.stopOperator();
      List<Which> changed = IntStream.range(0, zones).mapToObj(zone -> new Which(zone, 0)).toList();
      for (Which record : changed) {
        records.change(record, "while nobody looked");
      }
      double seconds = published(changed);
      return row(
          "the same with a change in each zone: start of another operator until they are published",
          "%.1f s".formatted(seconds),
          "<= %.0f s".formatted(LIMIT_SECONDS),
          seconds <= LIMIT_SECONDS,
          "%,d changes".formatted(zones));
    }

    Row restBeside(Rest without) throws IOException, InterruptedException {
      Rest with = rest();
      double requests = with.requestsPerSecond - without.requestsPerSecond;
      return row(
          "nothing changes: the operator's requests to the API server",
          "%.1f/s".formatted(requests),
          "<= %.0f/s".formatted(LIMIT_REQUESTS),
          requests <= LIMIT_REQUESTS,
          "processor time in ms per second: %s; without an operator: %s"
              .formatted(with.processorTime, without.processorTime));
    }

    Rest rest() throws IOException, InterruptedException {
      int seconds = bench.settings().choose(10, 60);
      bench.say("Nothing happens for %d s".formatted(seconds));
      Thread.sleep(Duration.ofSeconds(bench.settings().choose(5, 10))); // what was begun ends
      long requests = plane.api().requests();
      ProcessorTime time = ProcessorTime.start(plane.processes());
      Thread.sleep(Duration.ofSeconds(seconds));
      String millis = ProcessorTime.shown(time.microsPer(1_000L * seconds));
      return new Rest((plane.api().requests() - requests) / (double) seconds, millis);
    }
  }

  private static Row row(String what, String ours, String limit, boolean isReached, String note) {
    return new Row(what, ours, "", "", limit, Verdict.of(isReached), List.of(note));
  }
}
