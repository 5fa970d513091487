package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.operator.OperatorSettings;
import dev.zonekeeper.operator.ZonekeeperOperator;
import dev.zonekeeper.operator.resource.Kinds;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** An operator in this process, on a real API server with its definitions, and who uses it. */
final class OperatorOnApi implements AutoCloseable {
  static final Duration SOON = Duration.ofSeconds(30);
  private static final String OURS = "zonekeeper.dev/v1alpha1";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Config config;
  private final KubernetesClient client;
  private final String namespace;
  private ZonekeeperOperator operator;

  /** Begins in a namespace of its own. */
  OperatorOnApi(ApiServer server, String namespace) throws Exception {
    this.namespace = namespace;
    this.config = Config.fromKubeconfig(server.kubeconfig(server.token()));
    this.client =
        new KubernetesClientBuilder()
            .withConfig(config)
            .withHttpClientFactory(new JdkHttpClientFactory())
            .build();
    try (Stream<Path> definitions = Files.list(Repository.root().resolve("deploy/operator/crds"))) {
      for (Path file : definitions.toList()) {
        applyIn("default", Files.readString(file));
      }
    }
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> Kinds.all().stream().allMatch(kind -> client.resources(kind).list() != null));
    namespace(namespace);
    start();
  }

  void namespace(String name) {
    client
        .namespaces()
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .serverSideApply();
  }

  void start() {
    operator =
        new ZonekeeperOperator(
            new OperatorSettings(
                "operator-0", "default", "zonekeeper:test", Set.of(), Optional.empty()),
            config,
            InstantSource.system());
    operator.start();
  }

  void stop() {
    operator.close();
  }

  KubernetesClient client() {
    return client;
  }

  /** Applies manifests as {@code kubectl} does. */
  void apply(String... yaml) {
    for (String one : yaml) {
      applyIn(namespace, one);
    }
  }

  void applyIn(String where, String yaml) {
    for (HasMetadata object : objects(yaml)) {
      var _ =
          (where == null ? client.resource(object) : client.resource(object).inNamespace(where))
              .forceConflicts()
              .serverSideApply();
    }
  }

  /** Makes {@code elsewhere}, a cluster that is this server and somebody else's. */
  void serverElsewhere(BareServer server) {
    serverElsewhere("elsewhere", server);
  }

  /** The same by another name; a cluster of that name becomes this server. */
  void serverElsewhere(String name, BareServer server) {
    apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: %s-key}
        stringData: {key: '%s'}
        """
            .formatted(name, server.key().statement().replace('\n', ' ')),
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: Bind9Cluster
        metadata: {name: %s}
        spec:
          external:
            address: %s
            keySecret: {name: %s-key, key: key}
        """
            .formatted(name, server.address(), name));
  }

  /** Has the API server look at manifests, and changes nothing. */
  void rehearse(String yaml) {
    for (HasMetadata object : objects(yaml)) {
      var _ =
          client
              .resource(object)
              .inNamespace(namespace)
              .dryRun()
              .forceConflicts()
              .serverSideApply();
    }
  }

  private List<HasMetadata> objects(String yaml) {
    return client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8))).items();
  }

  /** What the API server says against a manifest. */
  String refusal(String yaml) {
    try {
      apply(yaml);
    } catch (KubernetesClientException refused) {
      return refused.getMessage();
    }
    throw new AssertionError("accepted: " + yaml);
  }

  void delete(String kind, String name) {
    deleteIn(namespace, kind, name);
  }

  void deleteIn(String where, String kind, String name) {
    deleteIn(where, OURS, kind, name);
  }

  void deleteIn(String where, String group, String kind, String name) {
    client.genericKubernetesResources(group, kind).inNamespace(where).withName(name).delete();
  }

  /** A resource as it is now. */
  JsonNode get(String kind, String name) {
    return getIn(namespace, kind, name);
  }

  JsonNode getIn(String where, String kind, String name) {
    return getIn(where, OURS, kind, name);
  }

  /** What {@code kubectl get -o yaml} has of these kinds. */
  String allOf(String group, String... kinds) {
    StringBuilder all = new StringBuilder();
    for (String kind : kinds) {
      client
          .genericKubernetesResources(group, kind)
          .inNamespace(namespace)
          .list()
          .getItems()
          .forEach(one -> {
            one.getMetadata().setManagedFields(null); // kubectl does not show them
            one.getMetadata().setUid(null);
            one.getMetadata().setResourceVersion(null);
            all.append("---\n").append(client.getKubernetesSerialization().asYaml(one));
          });
    }
    return all.toString();
  }

  /** Missing if it is not there. */
  JsonNode getIn(String where, String group, String kind, String name) {
    var all = client.genericKubernetesResources(group, kind);
    GenericKubernetesResource found =
        (where == null ? all : all.inNamespace(where)).withName(name).get();
    return JSON.valueToTree(found);
  }

  /** The reason of its condition {@code Ready}, if that is about its spec as it is now. */
  private String reasonIn(String where, String kind, String name) {
    JsonNode resource = getIn(where, kind, name);
    if (resource.at("/status/observedGeneration").asLong()
        != resource.at("/metadata/generation").asLong()) {
      return "";
    }
    return resource.at("/status/conditions/0/reason").asText();
  }

  String message(String kind, String name) {
    return get(kind, name).at("/status/conditions/0/message").asText();
  }

  void awaitReason(String kind, String name, String reason) {
    awaitReasonIn(namespace, kind, name, reason);
  }

  void awaitReasonIn(String where, String kind, String name, String reason) {
    await(kind + " " + name + ": " + reason)
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(50))
        .untilAsserted(() ->
            assertThat(reasonIn(where, kind, name))
                .as(() -> getIn(where, kind, name).path("status").toString())
                .isEqualTo(reason));
  }

  /** Waits for an event of a resource that has these words in it. */
  void awaitEvent(String name, String reason, String words) {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(events(name))
                .anyMatch(event -> event.startsWith(reason + ": ") && event.contains(words)));
  }

  /** What happened to a resource. */
  List<String> events(String name) {
    List<String> events = new ArrayList<>();
    client
        .v1()
        .events()
        .inNamespace(namespace)
        .withField("involvedObject.name", name)
        .list()
        .getItems()
        .forEach(event -> events.add(event.getReason() + ": " + event.getMessage()));
    return events;
  }

  @Override
  public void close() {
    stop();
    client.close();
  }
}
