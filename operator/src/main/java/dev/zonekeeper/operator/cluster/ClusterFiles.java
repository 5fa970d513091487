package dev.zonekeeper.operator.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cluster's ConfigMap as it is found. That of a release of the chart has zones and keys which
 * no resource names, and one that was made anew without them would take them away: so it gets a
 * copy, which counts when it is gone.
 */
public final class ClusterFiles {
  private static final String COPY = "-adopted";

  private final ClusterPlan plan;
  private final Optional<ConfigMap> own;
  private final Optional<ConfigMap> copy;

  /**
   * Looks for both.
   *
   * @param byName a ConfigMap of the cluster's namespace; null if there is none
   */
  public ClusterFiles(ClusterPlan plan, Function<String, ConfigMap> byName) {
    this.plan = plan;
    this.own = Optional.ofNullable(byName.apply(plan.name())).filter(Configuration::saysSomething);
    this.copy = Optional.ofNullable(byName.apply(plan.name() + COPY)).filter(this::isOfCluster);
  }

  private boolean isOfCluster(ConfigMap found) {
    return found.getMetadata().getLabels().entrySet().containsAll(plan.selector().entrySet());
  }

  /** What members were told last; empty if that is not known. */
  public Optional<ConfigMap> last() {
    return own.or(() -> copy);
  }

  /**
   * What there shall be.
   *
   * @throws IllegalArgumentException the last one is damaged
   */
  List<ConfigMap> next() {
    ConfigMap file = Configuration.file(plan, last());
    if (copy.isEmpty() && !Configuration.isAdopted(file)) {
      return List.of(file);
    }
    return List.of(
        new ConfigMapBuilder(file).withMetadata(plan.metadata(plan.name() + COPY)).build(), file);
  }
}
