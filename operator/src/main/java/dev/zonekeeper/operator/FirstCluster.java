package dev.zonekeeper.operator;

import dev.zonekeeper.operator.resource.Bind9Cluster;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps Helm from deleting the cluster that the operator's chart has made. Helm goes by an
 * annotation of the object that is there, which {@code kubectl replace} takes off; and a rollback
 * renders nothing, so the chart cannot refuse it.
 */
final class FirstCluster {
  private static final Logger LOG = LoggerFactory.getLogger(FirstCluster.class);
  private static final String POLICY = "helm.sh/resource-policy";

  private FirstCluster() {}

  /** Gives it the annotation if it has none. Where that is refused the next look tries again. */
  static void keep(Bind9Cluster cluster, OperatorSettings settings, KubernetesClient client) {
    ObjectMeta meta = cluster.getMetadata();
    String which = meta.getNamespace() + "/" + meta.getName();
    if (settings.firstCluster().filter(which::equals).isEmpty()
        || meta.getAnnotations().containsKey(POLICY)) {
      return;
    }
    try {
      Bind9Cluster _ =
          client
              .resource(cluster)
              .patch(
                  PatchContext.of(PatchType.JSON_MERGE),
                  "{\"metadata\":{\"annotations\":{\"%s\":\"keep\"}}}".formatted(POLICY));
    } catch (KubernetesClientException no) {
      LOG.warn("{} lacks {}, and Helm may delete it: {}", which, POLICY, no.getMessage());
    }
  }
}
