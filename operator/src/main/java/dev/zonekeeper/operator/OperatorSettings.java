package dev.zonekeeper.operator;

import dev.zonekeeper.cluster.config.ConfigException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How an operator is run.
 *
 * @param instance its name among the replicas: the pod's
 * @param namespace where its pod is
 * @param image what it runs as: clusters run it, too, if they do not say another one
 * @param watched the namespaces whose resources it looks after; empty: all
 * @param firstCluster {@code NAMESPACE/NAME} of the cluster that its chart has made, if any
 * @param election empty when it is the only one and knows it
 */
public record OperatorSettings(
    String instance,
    String namespace,
    String image,
    Set<String> watched,
    Optional<String> firstCluster,
    Optional<Election> election) {
  private static final String LEASE = "zonekeeper-operator";

  public OperatorSettings {
    watched = Set.copyOf(watched);
  }

  /** Whether it looks after the resources of a namespace. */
  boolean watches(String name) {
    return watched.isEmpty() || watched.contains(name);
  }

  /** The same without those of the watched namespaces, which must not be all of them. */
  OperatorSettings without(Set<String> namespaces) {
    Set<String> others = new HashSet<>(watched);
    others.removeAll(namespaces);
    return new OperatorSettings(instance, namespace, image, others, firstCluster, election);
  }

  /**
   * Which replica acts.
   *
   * @param lease its name
   * @param namespace where that is
   * @param renewDeadline less than the duration
   * @param retryPeriod less than the deadline
   */
  public record Election(
      String lease,
      String namespace,
      Duration duration,
      Duration renewDeadline,
      Duration retryPeriod) {}

  /**
   * As the container's environment says.
   *
   * @throws ConfigException a variable is missing or wrong; the message names it
   */
  public static OperatorSettings of(Map<String, String> environment) throws ConfigException {
    String pod = required(environment, "POD_NAME");
    String namespace = required(environment, "POD_NAMESPACE");
    return new OperatorSettings(
        pod,
        namespace,
        required(environment, "OPERATOR_IMAGE"),
        Stream.of(environment.getOrDefault("WATCH_NAMESPACES", "").split(","))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .collect(Collectors.toSet()),
        optional(environment, "FIRST_CLUSTER"),
        election(environment, namespace));
  }

  private static Optional<Election> election(Map<String, String> environment, String namespace)
      throws ConfigException {
    String enabled = optional(environment, "ENABLE_LEADER_ELECTION").orElse("true");
    if (!enabled.equals("true") && !enabled.equals("false")) {
      throw new ConfigException(
          "ENABLE_LEADER_ELECTION: expected true or false, found \"" + enabled + "\"");
    }
    Duration duration = seconds(environment, "LEASE_DURATION_SECONDS", 15);
    Duration deadline = seconds(environment, "LEASE_RENEW_DEADLINE_SECONDS", 10);
    Duration period = seconds(environment, "LEASE_RETRY_PERIOD_SECONDS", 2);
    if (deadline.compareTo(duration) >= 0 || period.compareTo(deadline) >= 0) {
      throw new ConfigException(
          "LEASE_RENEW_DEADLINE_SECONDS: expected between LEASE_RETRY_PERIOD_SECONDS (%d) and LEASE_DURATION_SECONDS (%d), found %d"
              .formatted(period.toSeconds(), duration.toSeconds(), deadline.toSeconds()));
    }
    return enabled.equals("false")
        ? Optional.empty()
        : Optional.of(
            new Election(
                optional(environment, "LEASE_NAME").orElse(LEASE),
                optional(environment, "LEASE_NAMESPACE").orElse(namespace),
                duration,
                deadline,
                period));
  }

  private static String required(Map<String, String> environment, String name)
      throws ConfigException {
    return optional(environment, name)
        .orElseThrow(() -> new ConfigException(name + " is not in the environment"));
  }

  private static Optional<String> optional(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).map(String::strip).filter(v -> !v.isEmpty());
  }

  private static Duration seconds(Map<String, String> environment, String name, int otherwise)
      throws ConfigException {
    String text = optional(environment, name).orElse(Integer.toString(otherwise));
    if (!text.matches("[1-9][0-9]{0,3}")) {
      throw new ConfigException(
          name + ": expected a whole number from 1 to 9999, found \"" + text + "\"");
    }
    return Duration.ofSeconds(Long.parseLong(text));
  }
}
