package dev.zonekeeper.e2e;

import dev.zonekeeper.elect.kubernetes.Api;
import dev.zonekeeper.kubernetes.ApiServer;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Pods, leases and choices on a real API server, and what a process in such a pod has. */
final class NamedPods implements AutoCloseable {
  private static final String NAMESPACE = "default";

  private final ApiServer server;
  private final KubernetesClient client;
  private final Path account;

  /**
   * Removes what an earlier test has left.
   *
   * @param account a folder for the files of the service account
   */
  NamedPods(ApiServer server, Path account) throws IOException {
    this.server = server;
    this.account = account;
    Files.copy(server.certificate(), account.resolve("ca.crt"));
    Files.writeString(account.resolve("token"), server.token() + "\n");
    Files.writeString(account.resolve("namespace"), NAMESPACE);
    String admin = server.kubeconfig(server.token());
    client = new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(admin)).build();
    client.pods().inNamespace(NAMESPACE).withGracePeriod(0).delete();
    client.leases().inNamespace(NAMESPACE).delete();
    client.configMaps().inNamespace(NAMESPACE).withName("web").delete();
  }

  Map<String, String> environment(String pod) {
    URI url = URI.create(server.url());
    return Map.of(
        "KUBERNETES_SERVICE_HOST",
        url.getHost(),
        "KUBERNETES_SERVICE_PORT",
        Integer.toString(url.getPort()),
        "POD_NAME",
        pod,
        "POD_NAMESPACE",
        NAMESPACE,
        "LEASE_NAME",
        "web");
  }

  Path account() {
    return account;
  }

  Api api() throws IOException {
    return Api.ofPod(environment(""), account, Duration.ofSeconds(5));
  }

  void create(String name) {
    create(name, Map.of());
  }

  void create(String name, Map<String, String> labels) {
    client
        .pods()
        .inNamespace(NAMESPACE)
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("it")
                .withImage("it")
                .endContainer()
                .endSpec()
                .build())
        .create();
  }

  void delete(String pod) {
    client.pods().inNamespace(NAMESPACE).withName(pod).withGracePeriod(0).delete();
  }

  void label(String pod, String key, String value) {
    patch(pod, "{\"labels\": {\"%s\": \"%s\"}}".formatted(key, value));
  }

  void patch(String pod, String metadata) {
    client
        .pods()
        .inNamespace(NAMESPACE)
        .withName(pod)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": " + metadata + "}");
  }

  /** What a kubelet says. */
  void ready(String pod, String status) {
    client
        .pods()
        .inNamespace(NAMESPACE)
        .withName(pod)
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.STRATEGIC_MERGE),
            "{\"status\": {\"conditions\": [{\"type\": \"Ready\", \"status\": \"%s\"}]}}"
                .formatted(status));
  }

  /** Type, status and message of each. */
  List<String> conditions(String pod) {
    return pod(pod).getStatus().getConditions().stream()
        .map(it -> "%s %s %s".formatted(it.getType(), it.getStatus(), it.getMessage()))
        .toList();
  }

  /** A lease as a manifest makes it, that nobody has had. */
  void createLease() {
    client
        .leases()
        .inNamespace(NAMESPACE)
        .resource(new LeaseBuilder().withNewMetadata().withName("web").endMetadata().build())
        .create();
  }

  /** What somebody writes into the lease. */
  void editLease(UnaryOperator<LeaseSpec> change) {
    client
        .leases()
        .inNamespace(NAMESPACE)
        .withName("web")
        .edit(lease -> new LeaseBuilder(lease).withSpec(change.apply(lease.getSpec())).build());
  }

  boolean leaseWasRenewed() {
    LeaseSpec spec = lease().getSpec();
    return spec.getAcquireTime().plusNanos(1_000_000).isBefore(spec.getRenewTime());
  }

  Lease lease() {
    return client.leases().inNamespace(NAMESPACE).withName("web").get();
  }

  void deleteLease() {
    client.leases().inNamespace(NAMESPACE).withName("web").delete();
  }

  /** What a person writes into the ConfigMap. */
  void choose(String leader) {
    client
        .configMaps()
        .inNamespace(NAMESPACE)
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName("web")
                .endMetadata()
                .addToData("leader", leader)
                .build())
        .serverSideApply();
  }

  private Pod pod(String name) {
    return client.pods().inNamespace(NAMESPACE).withName(name).get();
  }

  /** What the pod's label says; empty if it has none. */
  String role(String name) {
    Map<String, String> labels = pod(name).getMetadata().getLabels();
    return labels == null ? "" : labels.getOrDefault("role", "");
  }

  void removeAnnotations(String pod) {
    patch(pod, "{\"annotations\": null}");
  }

  void removeRole(String name) {
    client
        .pods()
        .inNamespace(NAMESPACE)
        .withName(name)
        .edit(pod ->
            new PodBuilder(pod).editMetadata().removeFromLabels("role").endMetadata().build());
  }

  /** Somebody labels a pod whose replica has heard of that term, and is dead. */
  void labelAsLeader(String name, long term) {
    client
        .pods()
        .inNamespace(NAMESPACE)
        .withName(name)
        .edit(pod ->
            new PodBuilder(pod)
                .editMetadata()
                .addToLabels("role", "leader")
                .addToAnnotations("web.zonekeeper.dev/term", Long.toString(term))
                .endMetadata()
                .build());
  }

  String why(String name) {
    Map<String, String> annotations = pod(name).getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault("zonekeeper.dev/why", "");
  }

  /** So many pods have the label of the leader. */
  long leaders() {
    return client
        .pods()
        .inNamespace(NAMESPACE)
        .withLabel("role", "leader")
        .list()
        .getItems()
        .size();
  }

  @Override
  public void close() {
    client.close();
  }
}
