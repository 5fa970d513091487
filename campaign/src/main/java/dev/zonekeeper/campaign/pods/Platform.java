package dev.zonekeeper.campaign.pods;

import dev.zonekeeper.campaign.fault.FaultKind;
import dev.zonekeeper.lab.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a platform engineer has at hand, beside the API: {@code kubectl} and {@code helm} on the
 * path, and what the user gives.
 *
 * @param context of the kubeconfig; empty: the current one
 * @param chart that the cluster was installed from
 * @param operator the namespace of the operator that looks after this one
 * @param machines a program that stops and starts nodes and the API server: docs/campaign.md
 */
public record Platform(
    Optional<String> context,
    String namespace,
    Optional<String> chart,
    Optional<String> operator,
    Optional<Path> machines) {

  /** Whether it has what that fault takes. */
  public boolean isFor(FaultKind kind) {
    return (chart.isPresent() || !kind.needsChart())
        && (operator.isPresent() || !kind.needsOperator())
        && (machines.isPresent() || !kind.needsMachines());
  }

  /** Runs it in the namespace; what it prints. */
  String kubectl(String... arguments) throws IOException, InterruptedException {
    return run("kubectl", "--context", "", List.of(arguments));
  }

  /** Makes the object of a manifest in the namespace, or changes it. */
  void apply(String manifest) throws IOException, InterruptedException {
    run("kubectl", "--context", manifest, List.of("apply", "--filename=-"));
  }

  /** Runs it in the namespace, reading this; what it prints. */
  String helm(String input, List<String> arguments) throws IOException, InterruptedException {
    return run("helm", "--kube-context", input, arguments);
  }

  /** Deletes the operator's pods without a grace period. */
  void killOperator() throws IOException, InterruptedException {
    String deleted =
        kubectl(
            "delete",
            "pods",
            "--namespace=" + operator.orElseThrow(),
            "--selector=app.kubernetes.io/name=zonekeeper-operator",
            "--grace-period=0",
            "--force",
            "--output=name");
    if (deleted.isBlank()) {
      throw new IOException("namespace %s has no pod of the operator".formatted(operator.get()));
    }
  }

  /** Has the user's program do that. */
  void machine(String... arguments) throws IOException, InterruptedException {
    Program.run(
        Stream.concat(Stream.of(machines.orElseThrow().toString()), Stream.of(arguments)).toList());
  }

  private String run(String program, String contextOption, String input, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(List.of(program, "--namespace", namespace));
    context.ifPresent(name -> line.addAll(List.of(contextOption, name)));
    line.addAll(arguments);
    return Program.run(line, input);
  }
}
