package dev.zonekeeper.bench;

import dev.zonekeeper.bench.bare.Dnsperf;
import dev.zonekeeper.bench.load.Change;
import dev.zonekeeper.bench.load.Ledgers;
import dev.zonekeeper.bench.load.LoadSettings;
import dev.zonekeeper.bench.load.Workload;
import dev.zonekeeper.lab.ClusterStatus;
import dev.zonekeeper.lab.LabCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Many updates in flight at a cluster of three primaries, and at a single {@code named}: of names
 * that are new and of names that are replaced, from the generator here and from {@code dnsperf}.
 */
final class Throughput implements Benchmark {

  private static final String OURS = "Zonekeeper";
  private static final String BARE = "bare BIND";
  private static final int NAMES = 2_048;

  /** More than anybody takes in a second. */
  private static final int PLENTY = 40_000;

  /**
   * One line of the table, for each of the two clients.
   *
   * @param limit how many times the rate of bare BIND is to be reached
   */
  private record Load(
      int inFlight, int zones, Change.Kind kind, boolean atAnyMember, double limit) {

    Workload workload(String prefix) {
      return kind == Change.Kind.ADD
          ? Workload.freshNames(Workbench.ZONE, prefix)
          : Workload.rewriting(Workbench.zoneNames(zones), prefix, NAMES / inFlight);
    }

    String inWords() {
      return "%,d in flight, %s names%s%s"
          .formatted(
              inFlight,
              kind == Change.Kind.ADD ? "new" : "replaced",
              zones == 1 ? "" : ", " + zones + " zones",
              atAnyMember ? ", at all members" : "");
    }
  }

  private static final List<Load> LOADS =
      List.of(
          new Load(64, 1, Change.Kind.ADD, false, 4),
          new Load(64, 1, Change.Kind.REPLACE, false, 4),
          new Load(64, 1, Change.Kind.REPLACE, true, 0),
          new Load(256, 1, Change.Kind.ADD, false, 8),
          new Load(256, 1, Change.Kind.REPLACE, false, 8),
          new Load(1_024, 1, Change.Kind.ADD, false, 8),
          new Load(1_024, 1, Change.Kind.REPLACE, false, 8),
          new Load(64, 50, Change.Kind.REPLACE, false, 1.5));

  /**
   * What a client saw of a server in one run.
   *
   * @param failed updates that were not acknowledged
   * @param micros processor time per acknowledged update, by process
   */
  private record Lap(double perSecond, long failed, Map<String, Double> micros) {}

  @FunctionalInterface
  private interface Client {
    Lap run(Target target, Workload workload, Ledgers told)
        throws IOException, InterruptedException;
  }

  @Override
  public String id() {
    return "throughput";
  }

  @Override
  public String inOneLine() {
    return "64 to 1,024 in flight, also from dnsperf, beside one named";
  }

  @Override
  public List<Row> run(Workbench bench) throws IOException, InterruptedException {
    Duration slice = Duration.ofSeconds(bench.settings().choose(2, 3));
    Dnsperf.whyNot().ifPresent(bench::say);
    List<Row> rows = new ArrayList<>();
    for (Load load : LOADS) {
      rows.add(row(bench, load, load.inWords(), generator(load, slice)));
      if (Dnsperf.whyNot().isEmpty() && !load.atAnyMember) {
        rows.add(row(bench, load, load.inWords() + ", dnsperf", dnsperf(load, slice)));
      }
    }
    return rows;
  }

  private static Client generator(Load load, Duration slice) {
    return (target, workload, told) -> {
      LoadSettings clients =
          target.clients(load.inFlight).patience(Duration.ZERO, Duration.ofSeconds(2));
      LoadRun run = LoadRun.lasting(slice, target, clients, workload, told::record);
      long failed = run.tally().failures().values().stream().mapToLong(Long::longValue).sum();
      return new Lap(run.perSecond(), failed, run.micros());
    };
  }

  /** Its own rate counts the time in which it waits in vain at the end, as it does at bare BIND. */
  private static Client dnsperf(Load load, Duration slice) {
    return (target, workload, told) -> {
      Stream<Change> changes =
          LongStream.range(0, PLENTY * slice.toSeconds())
              .mapToObj(n ->
                  workload.next((int) (n / (NAMES / load.inFlight) % load.inFlight)).orElseThrow());
      ProcessorTime used = ProcessorTime.start(target.processes());
      Dnsperf.Report report =
          Dnsperf.update(target.servers().getFirst(), target.key(), changes, load.inFlight, slice);
      if (!report.allNoError()) {
        throw new IOException("dnsperf was told " + report.codes());
      }
      return new Lap(
          (double) report.answered() / slice.toSeconds(),
          report.lost(),
          used.microsPer(report.answered()));
    };
  }

  /** Each row has a cluster of its own: one with the names of all before would be slower. */
  private static Row row(Workbench bench, Load load, String what, Client client)
      throws IOException, InterruptedException {
    LabCluster cluster = bench.newCluster(load.zones);
    ClusterStatus status = cluster.awaitWhole();
    Target ours =
        load.atAnyMember
            ? Target.everyPrimary(status, cluster.key(), Workbench.ZONE)
            : Target.leader(status, cluster.key(), Workbench.ZONE);
    Target bare = bench.bare(load.zones);
    Workload forUs = load.workload(bench.freshPrefix());
    Workload forBare = load.workload(bench.freshPrefix());
    Ledgers told = new Ledgers();
    List<Lap> ourLaps = new ArrayList<>();
    List<Lap> bareLaps = new ArrayList<>();
    List<Double> ratios = new ArrayList<>();
    for (int i = 1; i <= bench.settings().choose(1, 5); i++) {
      bareLaps.add(client.run(bare, forBare, new Ledgers()));
      ourLaps.add(client.run(ours, forUs, told));
      ratios.add(ourLaps.getLast().perSecond / bareLaps.getLast().perSecond);
      bench.say("%s, run %d: %s".formatted(what, i, Figures.times(ratios.getLast())));
    }
    double ratio = Figures.median(ratios);
    List<String> notes = new ArrayList<>();
    if (told.acknowledged() > 0) {
      notes.add(Acknowledged.check(cluster, told));
    }
    if (bench.settings().cpu()) {
      notes.add(processorTime(OURS, ourLaps));
      notes.add(processorTime(BARE, bareLaps));
    }
    return new Row(
        what,
        cell(ourLaps),
        cell(bareLaps),
        Figures.times(ratio),
        load.limit > 0 ? ">= " + Figures.times(load.limit) : "",
        load.limit > 0 ? Verdict.of(ratio >= load.limit && failed(ourLaps) == 0) : Verdict.SEEN,
        notes);
  }

  private static String cell(List<Lap> laps) {
    return Figures.perSecond(Figures.median(laps.stream().map(Lap::perSecond).toList()))
        + (failed(laps) == 0 ? "" : ", %,d failed".formatted(failed(laps)));
  }

  private static long failed(List<Lap> laps) {
    return laps.stream().mapToLong(Lap::failed).sum();
  }

  private static String processorTime(String whose, List<Lap> laps) {
    return "processor µs per update, %s: %s"
        .formatted(whose, ProcessorTime.shown(laps.getLast().micros));
  }
}
