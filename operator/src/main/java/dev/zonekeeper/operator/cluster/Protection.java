package dev.zonekeeper.operator.cluster;

import dev.zonekeeper.operator.cluster.ClusterPlan.Kind;
import dev.zonekeeper.operator.resource.Bind9ClusterSpec.Access;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import java.util.ArrayList;
import java.util.List;

/** What members may do, who may reach them, and how many may be taken away at once. */
final class Protection {
  private Protection() {}

  static PodDisruptionBudget budget(ClusterPlan plan, Kind kind) {
    return new PodDisruptionBudgetBuilder()
        .withMetadata(plan.metadata(plan.name(kind), kind))
        .withNewSpec()
        .withNewMaxUnavailable(plan.maxUnavailable(kind))
        .withNewSelector()
        .withMatchLabels(plan.selector(kind))
        .endSelector()
        .endSpec()
        .build();
  }

  /** What comes from the pod's own node, the kubelet's probes above all, is never refused. */
  static NetworkPolicy policy(ClusterPlan plan, Kind kind) {
    Access access = plan.spec().access();
    List<NetworkPolicyPeer> clients = new ArrayList<>();
    if (access != null && kind == Kind.PRIMARY && isSome(access.updates())) {
      clients.addAll(access.updates());
      clients.add(operator(plan));
      clients.add(instances());
    } else if (access != null && kind == Kind.SECONDARY && isSome(access.queries())) {
      clients.addAll(access.queries());
    }
    List<NetworkPolicyIngressRule> rules = new ArrayList<>();
    rules.add(rule(clients, port("dns-udp", "UDP"), port("dns-tcp", "TCP")));
    NetworkPolicyPeer members = new NetworkPolicyPeer();
    members.setPodSelector(
        new io.fabric8.kubernetes.api.model.LabelSelectorBuilder()
            .withMatchLabels(plan.selector())
            .build());
    rules.add(
        rule(List.of(members), port("dns-tcp", "TCP"), port("peer", "TCP"), port("http", "TCP")));
    if (access != null && isSome(access.http())) {
      rules.add(rule(access.http(), port("http", "TCP")));
    }
    return new NetworkPolicyBuilder()
        .withMetadata(plan.metadata(plan.name(kind), kind))
        .withNewSpec()
        .withNewPodSelector()
        .withMatchLabels(plan.selector(kind))
        .endPodSelector()
        .withPolicyTypes("Ingress")
        .withIngress(rules)
        .endSpec()
        .build();
  }

  private static boolean isSome(List<NetworkPolicyPeer> peers) {
    return peers != null && !peers.isEmpty();
  }

  /** It changes zones as any client does. */
  private static NetworkPolicyPeer operator(ClusterPlan plan) {
    return new NetworkPolicyPeerBuilder()
        .withNewNamespaceSelector()
        .addToMatchLabels("kubernetes.io/metadata.name", plan.ownNamespace())
        .endNamespaceSelector()
        .withNewPodSelector()
        .addToMatchLabels("app.kubernetes.io/name", "zonekeeper-operator")
        .endPodSelector()
        .build();
  }

  /** They transfer zones from where updates go. */
  private static NetworkPolicyPeer instances() {
    return new NetworkPolicyPeerBuilder()
        .withNewPodSelector()
        .withMatchLabels(InstanceObjects.ANY)
        .endPodSelector()
        .build();
  }

  private static NetworkPolicyIngressRule rule(
      List<NetworkPolicyPeer> from, NetworkPolicyPort... ports) {
    return new NetworkPolicyIngressRuleBuilder().withPorts(ports).withFrom(from).build();
  }

  private static NetworkPolicyPort port(String name, String protocol) {
    return new NetworkPolicyPortBuilder().withNewPort(name).withProtocol(protocol).build();
  }

  /**
   * The members' account and its rights. They outlive the cluster: a pod that ends without rights
   * could not be taken out of the in-sync set.
   *
   * @param primaries how many pods of that kind there are now, of which some may be about to go
   */
  static List<HasMetadata> account(ClusterPlan plan, int primaries) {
    ObjectMeta metadata = plan.metadata(plan.name());
    return List.of(
        new ServiceAccountBuilder()
            .withMetadata(metadata)
            .withAutomountServiceAccountToken(false)
            .build(),
        new RoleBuilder().withMetadata(metadata).withRules(rules(plan, primaries)).build(),
        new RoleBindingBuilder()
            .withMetadata(metadata)
            .withNewRoleRef("rbac.authorization.k8s.io", "Role", plan.name())
            .addNewSubject(null, "ServiceAccount", plan.name(), plan.namespace())
            .build());
  }

  private static List<PolicyRule> rules(ClusterPlan plan, int primaries) {
    String name = plan.name();
    List<String> pods = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      for (int i = 0;
          i < Math.max(plan.replicas(kind), kind == Kind.PRIMARY ? primaries : 0);
          i++) {
        pods.add(plan.name(kind) + "-" + i);
      }
    }
    return List.of(
        // Who leads. A list or watch of one name is allowed when it asks for that name.
        rule(
            "coordination.k8s.io",
            "leases",
            List.of(name),
            "get",
            "list",
            "watch",
            "update",
            "patch"),
        // What is created has no name yet that a rule could be about.
        rule("coordination.k8s.io", "leases", List.of(), "create"),
        // What the cluster shall be, and its clients' keys: what is mounted, without the kubelet's
        // delay.
        rule("", "configmaps", List.of(name), "list", "watch"),
        rule("", "secrets", List.of(name + "-keys"), "list", "watch"),
        // What commands in a pod add to it, and the operator.
        rule("", "configmaps", List.of(name + "-added"), "get", "list", "watch", "update"),
        rule("", "secrets", List.of(name + "-added-keys"), "get", "list", "watch", "update"),
        // Where the other members are, and what a member shows of itself.
        rule("", "pods", List.of(), "get", "list", "watch"),
        rule("", "pods", pods, "patch"),
        rule("", "events", List.of(), "create"));
  }

  private static PolicyRule rule(
      String group, String resource, List<String> names, String... verbs) {
    return new PolicyRuleBuilder()
        .withApiGroups(group)
        .withResources(resource)
        .withResourceNames(names)
        .withVerbs(verbs)
        .build();
  }
}
