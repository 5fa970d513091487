package dev.zonekeeper.bench;

import dev.zonekeeper.lab.ClusterStatus;
import dev.zonekeeper.lab.LabCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What three primaries and two secondaries take of a processor while nobody asks anything. */
final class Idle implements Benchmark {

  /** A hundredth of a second is a percent of it. */
  private static final int MICROS_PER_PERCENT = 10_000;

  private static final int LIMIT_PERCENT = 3;

  @Override
  public String id() {
    return "idle";
  }

  @Override
  public String inOneLine() {
    return "the processor time of five members that have nothing to do";
  }

  @Override
  public List<Row> run(Workbench bench) throws IOException, InterruptedException {
    LabCluster cluster = bench.cluster(3, 2);
    ClusterStatus status = cluster.awaitWhole();
    Duration span = Duration.ofSeconds(bench.settings().choose(10, 60));
    Thread.sleep(span); // Java compiles what it does again and again
    ProcessorTime used =
        ProcessorTime.start(Target.leader(status, cluster.key(), Workbench.ZONE).processes());
    Thread.sleep(span);
    Map<String, Double> micros = used.microsPer(span.toSeconds());
    double percent =
        micros.values().stream().mapToDouble(Double::doubleValue).sum() / MICROS_PER_PERCENT;
    return List.of(
        new Row(
            "five idle members, of one processor",
            "%.1f %%".formatted(percent),
            "",
            "",
            "<= " + LIMIT_PERCENT + " %",
            Verdict.of(percent <= LIMIT_PERCENT),
            List.of("processor µs per second: " + ProcessorTime.shown(micros))));
  }
}
