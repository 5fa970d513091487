package dev.zonekeeper.bench;

import dev.zonekeeper.bench.load.Workload;
import dev.zonekeeper.lab.ClusterStatus;
import dev.zonekeeper.lab.LabCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** How fast a leader is in the first second in which it gets updates, against itself later. */
final class FirstSecond implements Benchmark {

  private static final int IN_FLIGHT = 64;
  private static final double LIMIT = 0.8;
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration LATER = Duration.ofSeconds(5);

  @Override
  public String id() {
    return "warmup";
  }

  @Override
  public String inOneLine() {
    return "the first second of a new cluster and of a new leader";
  }

  @Override
  public List<Row> run(Workbench bench) throws IOException, InterruptedException {
    // The generator has to warm up, too.
    perSecond(bench.bare(), Workload.rewriting(Workbench.ZONE, bench.freshPrefix()), LATER);
    List<Double> ofCluster = new ArrayList<>();
    List<Double> ofLeader = new ArrayList<>();
    for (int i = 1; i <= bench.settings().choose(1, 3); i++) {
      LabCluster cluster = bench.newCluster(1);
      ofCluster.add(share(bench, cluster));
      cluster.switchover();
      ofLeader.add(share(bench, cluster));
    }
    return List.of(row("a new cluster", ofCluster), row("a new leader", ofLeader));
  }

  private static double share(Workbench bench, LabCluster cluster)
      throws IOException, InterruptedException {
    ClusterStatus status = cluster.awaitWhole();
    Target leader = Target.leader(status, cluster.key(), Workbench.ZONE);
    Workload workload = Workload.rewriting(Workbench.ZONE, bench.freshPrefix(), 32);
    double first = perSecond(leader, workload, SECOND);
    perSecond(leader, workload, Duration.ofSeconds(bench.settings().choose(10, 55)));
    double later = perSecond(leader, workload, LATER);
    bench.say(
        "%s: %s at first, %s later"
            .formatted(status.leader(), Figures.perSecond(first), Figures.perSecond(later)));
    return first / later;
  }

  private static double perSecond(Target target, Workload workload, Duration duration)
      throws IOException, InterruptedException {
    return LoadRun.lasting(duration, target, target.clients(IN_FLIGHT), workload, result -> {})
        .perSecond();
  }

  private static Row row(String whose, List<Double> shares) {
    double share = Figures.median(shares);
    return new Row(
        "the first second of " + whose + ", against later",
        Figures.times(share),
        "",
        "",
        ">= " + Figures.times(LIMIT),
        Verdict.of(share >= LIMIT),
        List.of());
  }
}
