package dev.zonekeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.operator.OperatorSettings;
import dev.zonekeeper.operator.ZonekeeperOperator;
import dev.zonekeeper.operator.resource.Kinds;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An operator in this process with the rights of its chart, on a real API server with its
 * definitions, and who uses it.
 */
final class OperatorOnApi implements AutoCloseable {
  static final Duration SOON = Duration.ofSeconds(30);

  private static final String OURS = "zonekeeper.dev/v1alpha1";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Those that have the definitions. */
  private static final Set<ApiServer> DEFINED = ConcurrentHashMap.newKeySet();

  private final ApiServer server;
  private final KubernetesClient client;
  private final String namespace;
  private final Set<String> watched;
  private final Map<
          List<String>,
          MixedOperation<
              GenericKubernetesResource,
              GenericKubernetesResourceList,
              Resource<GenericKubernetesResource>>>
      kinds = new ConcurrentHashMap<>();
  private volatile Duration ahead = Duration.ZERO;
  private ZonekeeperOperator operator;

  /** Begins in a namespace of its own, and looks after that and these others alone. */
  static OperatorOnApi in(ApiServer server, String namespace, String... others) throws IOException {
    return new OperatorOnApi(
        server,
        namespace,
        Stream.concat(Stream.of(namespace), Stream.of(others)).collect(Collectors.toSet()));
  }

  /** The same for all namespaces, with whatever other tests have left there. */
  static OperatorOnApi everywhere(ApiServer server, String namespace) throws IOException {
    return new OperatorOnApi(server, namespace, Set.of());
  }

  private OperatorOnApi(ApiServer server, String namespace, Set<String> watched)
      throws IOException {
    this.server = server;
    this.namespace = namespace;
    this.watched = watched;
    this.client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(server.kubeconfig(server.token())))
            .withHttpClientFactory(new JdkHttpClientFactory())
            .build();
    if (DEFINED.add(server)) {
      define();
    }
    namespace(namespace);
    watched.forEach(this::namespace);
    applyIn(null, chart("{}"));
    watched.forEach(one -> awaitRights(one, true));
    start();
  }

  /** The API server goes by roles a moment after they have come or gone. */
  void awaitRights(String where, boolean has) {
    Map<String, Object> spec =
        Map.of(
            "user",
            "system:serviceaccount:%s:%<s-operator".formatted(namespace),
            "resourceAttributes",
            Map.of(
                "namespace",
                where,
                "group",
                "zonekeeper.dev",
                "resource",
                "dnszones",
                "verb",
                "list"));
    String reviews = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
    await("rights in " + where)
        .atMost(SOON)
        .pollDelay(Duration.ZERO)
        .until(() ->
            client
                    .getKubernetesSerialization()
                    .unmarshal(client.raw(reviews, "POST", Map.of("spec", spec)), JsonNode.class)
                    .at("/status/allowed")
                    .asBoolean()
                == has);
  }

  boolean isHealthy() {
    return operator.isHealthy();
  }

  private void define() throws IOException {
    try (Stream<Path> definitions = Files.list(Repository.root().resolve("deploy/operator/crds"))) {
      for (Path file : definitions.toList()) {
        applyIn("default", Files.readString(file));
      }
    }
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .until(() -> Kinds.all().stream().allMatch(kind -> client.resources(kind).list() != null));
  }

  /** What the chart makes for this operator, with more values. */
  String chart(String values) throws IOException {
    Path file = Files.writeString(Files.createTempFile("values", ".yaml"), values);
    try {
      TemplateCommand chart =
          new Helm(Repository.root().resolve("deploy/operator"))
              .template()
              .withName(namespace)
              .withNamespace(namespace)
              .withKubeVersion("1.31.0")
              .skipCrds()
              .withValuesFile(file)
              .set("image.repository", "zonekeeper");
      int number = 0;
      for (String one : watched) {
        chart.set("watchNamespaces[%d]".formatted(number++), one);
      }
      return chart.call();
    } finally {
      Files.delete(file);
    }
  }

  /** That of a service account of the namespace. */
  String kubeconfig(String account) {
    String answer =
        client.raw(
            "/api/v1/namespaces/%s/serviceaccounts/%s/token".formatted(namespace, account),
            "POST",
            Map.of("spec", Map.of()));
    return server.kubeconfig(
        client
            .getKubernetesSerialization()
            .unmarshal(answer, JsonNode.class)
            .at("/status/token")
            .asText());
  }

  /** Runs {@code kubectl} in the namespace; the folder is its home. */
  String kubectl(Path folder, String... arguments) throws IOException {
    Path kubeconfig =
        Files.writeString(folder.resolve("kubeconfig"), server.kubeconfig(server.token()));
    List<String> command =
        new ArrayList<>(
            List.of(Program.assumeBuilt("kubectl").toString(), "--namespace=" + namespace));
    command.addAll(List.of(arguments));
    return Program.of(command)
        .in(folder)
        .with("HOME", folder.toString())
        .with("KUBECONFIG", kubeconfig.toString())
        .run()
        .expect(0)
        .out();
  }

  String namespace() {
    return namespace;
  }

  /** The operator's clock goes on from there. */
  void setClock(Instant now) {
    ahead = Duration.between(Instant.now(), now);
  }

  void pass(Duration time) {
    ahead = ahead.plus(time);
  }

  /** Has the operator look at a resource, if that is there. */
  void touch(String kind, String name) {
    try {
      var _ =
          all(OURS, kind)
              .inNamespace(namespace)
              .withName(name)
              .patch(
                  PatchContext.of(PatchType.JSON_MERGE),
                  "{\"metadata\": {\"annotations\": {\"touched\": \"%s\"}}}"
                      .formatted(UUID.randomUUID()));
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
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
                "operator-0",
                namespace,
                "zonekeeper:test",
                watched,
                Optional.of(namespace + "/charted"),
                Optional.empty()),
            Config.fromKubeconfig(kubeconfig(namespace + "-operator")),
            () -> Instant.now().plus(ahead));
    operator.start();
  }

  void stop() {
    operator.close();
  }

  KubernetesClient client() {
    return client;
  }

  /** A resource of ours; {@code spec} is what stands between its braces. */
  static String manifest(String kind, String name, String spec) {
    return """
    apiVersion: zonekeeper.dev/v1alpha1
    kind: %s
    metadata: {name: %s}
    spec: {%s}
    """
        .formatted(kind, name, spec);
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
              .fieldManager("somebody")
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
    rehearseIn(namespace, yaml);
  }

  void rehearseIn(String where, String yaml) {
    for (HasMetadata object : objects(yaml)) {
      var _ =
          (where == null ? client.resource(object) : client.resource(object).inNamespace(where))
              .dryRun()
              .fieldManager("somebody")
              .forceConflicts()
              .serverSideApply();
    }
  }

  private List<HasMetadata> objects(String yaml) {
    return client.load(new ByteArrayInputStream(yaml.getBytes(UTF_8))).items();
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

  /** Deletes what manifests name. */
  void removeIn(String where, String yaml) {
    objects(yaml).forEach(object -> client.resource(object).inNamespace(where).delete());
  }

  void delete(String kind, String name) {
    deleteIn(namespace, kind, name);
  }

  void deleteIn(String where, String kind, String name) {
    deleteIn(where, OURS, kind, name);
  }

  void deleteIn(String where, String group, String kind, String name) {
    all(group, kind).inNamespace(where).withName(name).delete();
  }

  /** The client would ask the API server for its kinds each time, which is more than one object. */
  private MixedOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      all(String group, String kind) {
    return kinds.computeIfAbsent(
        List.of(group, kind), _ -> client.genericKubernetesResources(group, kind));
  }

  /** A resource as it is now. */
  JsonNode get(String kind, String name) {
    return getIn(namespace, kind, name);
  }

  JsonNode getIn(String where, String kind, String name) {
    return getIn(where, OURS, kind, name);
  }

  /** What a Secret of the namespace has under a key; empty if that is not there. */
  String secret(String name, String key) {
    return new String(
        Base64.getDecoder()
            .decode(getIn(namespace, "v1", "Secret", name).path("data").path(key).asText()),
        UTF_8);
  }

  void awaitGone(String kind, String name) {
    await(kind + " " + name + " is gone")
        .atMost(SOON)
        .until(() -> !get(kind, name).has("metadata"));
  }

  /** Missing if it is not there. */
  JsonNode getIn(String where, String group, String kind, String name) {
    var all = all(group, kind);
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

  /** Waits until the operator has said whatever of its spec as it is now. */
  void awaitSeen(String where, String kind, String name) {
    await()
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(() ->
            assertThat(reasonIn(where, kind, name))
                .as(() -> getIn(where, kind, name).path("spec").toString())
                .isNotEmpty());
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

  /** A ConfigMap that has this text as {@code zone}. */
  static String zoneFile(String name, String text) {
    return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata: {zone: \"%s\"}\n"
        .formatted(name, text.replace("\n", "\\n"));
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
