package dev.zonekeeper.kubernetes;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A real etcd and kube-apiserver, started once for all tests. Their programs are those that {@code
 * e2e/programs} finds; without them the tests that ask for it are skipped.
 */
final class ControlPlane implements AutoCloseable {
  static final String ADMIN = "admin-token";
  static final String AGENT = "agent-token";
  static final String NAMESPACE = "default";
  static final String SERVICE_ACCOUNT = "demo";

  private static final Duration START = Duration.ofSeconds(60);

  private final Programs programs;
  private final Path folder;
  private final int etcdPort;
  private final int peerPort;
  private final int port;
  private Process etcd;
  private Process server;

  /** Where the two programs are. */
  private record Programs(String etcd, String server) {}

  private ControlPlane(Programs programs) throws Exception {
    this.programs = programs;
    this.folder = Files.createTempDirectory("control-plane");
    List<Integer> ports = freePorts(3);
    this.etcdPort = ports.get(0);
    this.peerPort = ports.get(1);
    this.port = ports.get(2);
    writeKeys();
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::kill));
    this.etcd = startEtcd();
    start();
  }

  /** Gives tests the one control plane, or skips them. */
  static final class Extension implements ParameterResolver, ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return programs()
          .map(found -> ConditionEvaluationResult.enabled("with " + found))
          .orElseGet(() ->
              ConditionEvaluationResult.disabled(
                  "no etcd and kube-apiserver; e2e/programs builds them"));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      Class<?> type = parameter.getParameter().getType();
      return type == ControlPlane.class || type == ApiServer.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      ControlPlane plane =
          context
              .getRoot()
              .getStore(ExtensionContext.Namespace.GLOBAL)
              .computeIfAbsent(
                  ControlPlane.class, key -> started(programs().orElseThrow()), ControlPlane.class);
      return parameter.getParameter().getType() == ApiServer.class
          ? new ApiServer("https://127.0.0.1:" + plane.port(), plane.certificate(), ADMIN)
          : plane;
    }

    private static ControlPlane started(Programs programs) {
      try {
        return new ControlPlane(programs);
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    private static Optional<Programs> programs() {
      Path script = Path.of("../e2e/programs");
      try {
        Process process =
            new ProcessBuilder(script.toString(), "--found", "etcd", "kube-apiserver").start();
        List<String> paths = process.inputReader().readAllLines();
        return process.waitFor() == 0
            ? Optional.of(new Programs(paths.get(0), paths.get(1)))
            : Optional.empty();
      } catch (IOException e) {
        throw new UncheckedIOException(script + " cannot be run", e);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private void writeKeys() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    byte[] key = generator.generateKeyPair().getPrivate().getEncoded();
    Files.writeString(
        folder.resolve("sa.key"),
        "-----BEGIN PRIVATE KEY-----\n"
            + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key)
            + "\n-----END PRIVATE KEY-----\n");
    Files.writeString(
        folder.resolve("tokens"),
        """
        %s,admin,1,"system:masters"
        %s,system:serviceaccount:%s:%s,2
        """
            .formatted(ADMIN, AGENT, NAMESPACE, SERVICE_ACCOUNT));
  }

  private Process startEtcd() throws IOException {
    String client = "http://127.0.0.1:" + etcdPort;
    String peer = "http://127.0.0.1:" + peerPort;
    return launch(
        programs.etcd(),
        "--data-dir=" + folder.resolve("etcd"),
        "--unsafe-no-fsync",
        "--listen-client-urls=" + client,
        "--advertise-client-urls=" + client,
        "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer,
        "--initial-cluster=default=" + peer);
  }

  /** Starts the API server, again on the same port and with the same data, and waits for it. */
  void start() throws IOException {
    server =
        launch(
            programs.server(),
            "--etcd-servers=http://127.0.0.1:" + etcdPort,
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            "--endpoint-reconciler-type=none",
            "--secure-port=" + port,
            "--cert-dir=" + folder.resolve("certs"),
            "--service-account-key-file=" + folder.resolve("sa.key"),
            "--service-account-signing-key-file=" + folder.resolve("sa.key"),
            "--service-account-issuer=https://kubernetes.default.svc",
            "--token-auth-file=" + folder.resolve("tokens"),
            "--authorization-mode=RBAC",
            "--disable-admission-plugins=ServiceAccount",
            // Of this machine, so that a test can answer at the address of a Service.
            "--service-cluster-ip-range=127.53.0.0/16");
    Awaitility.await("the API server; see " + folder)
        .atMost(START)
        .pollInterval(Duration.ofMillis(100))
        .ignoreExceptions()
        .until(this::answers);
  }

  private boolean answers() throws IOException {
    try (Api api = admin()) {
      return api.call(
              "look for a namespace", () -> api.client().namespaces().withName(NAMESPACE).get())
          != null;
    }
  }

  private Process launch(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    // Memory is less scarce here than processor time, of which their garbage takes much.
    builder.environment().putAll(Map.of("GOGC", "400", "GOMEMLIMIT", "1GiB"));
    return builder
        .redirectErrorStream(true)
        .redirectOutput(
            ProcessBuilder.Redirect.appendTo(
                folder.resolve(Path.of(program).getFileName() + ".log").toFile()))
        .start();
  }

  /** All power. */
  Api admin() {
    return Api.of(as(ADMIN, port), Duration.ofSeconds(5));
  }

  /** Gives the service account the rights that the chart gives it, if it has not got them. */
  void grantTheChartsRole(Api admin) throws IOException {
    post(admin, "roles", "/role.json");
    post(admin, "rolebindings", "/role-binding.json");
  }

  /** Takes these rights away, for requests from now on. */
  void revokeTheChartsRole(Api admin) {
    String _ =
        admin
            .client()
            .raw(
                "/apis/rbac.authorization.k8s.io/v1/namespaces/%s/rolebindings/%s"
                    .formatted(NAMESPACE, SERVICE_ACCOUNT),
                "DELETE",
                null);
  }

  /**
   * Replaces one word of the Role.
   *
   * @param path a JSON pointer
   */
  void changeTheChartsRole(Api admin, String path, String word) {
    admin
        .client()
        .genericKubernetesResources("rbac.authorization.k8s.io/v1", "Role")
        .inNamespace(NAMESPACE)
        .withName(SERVICE_ACCOUNT)
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\": \"replace\", \"path\": \"%s\", \"value\": \"%s\"}]".formatted(path, word));
  }

  /** Whether the service account may do that by now: a changed Role counts a moment later. */
  boolean allows(String verb, String resource, String name) throws IOException {
    String question =
        """
        {"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview",
         "spec": {"resourceAttributes": {"namespace": "%s", "group": "%s",
                  "verb": "%s", "resource": "%s", "name": "%s"}}}
        """
            .formatted(
                NAMESPACE,
                resource.equals("leases") ? "coordination.k8s.io" : "",
                verb,
                resource,
                name);
    try (Api api = Api.of(as(AGENT, port()), START)) {
      return api.client()
          .raw("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", "POST", question)
          .matches("(?s).*\"allowed\": ?true.*");
    }
  }

  private static void post(Api admin, String resource, String file) throws IOException {
    String uri = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + NAMESPACE + "/" + resource;
    try (var in = Objects.requireNonNull(ControlPlane.class.getResourceAsStream(file), file)) {
      String json = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      if (!admin.client().raw(uri).contains("\"" + SERVICE_ACCOUNT + "\"")) {
        admin.client().raw(uri, "POST", json);
      }
    }
  }

  /**
   * With a token, through the port of a proxy or of the server itself.
   *
   * @param at {@link #port} or that of a proxy in front of it
   */
  Config as(String token, int at) {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl("https://127.0.0.1:" + at + "/")
        .withCaCertFile(certificate().toString())
        .withOauthToken(token)
        .build();
  }

  Path certificate() {
    return folder.resolve("certs/apiserver.crt");
  }

  int port() {
    return port;
  }

  /** Freezes the API server: connections are taken and nothing is answered. */
  void freeze() throws Exception {
    signal(server, "-STOP");
    Path threads = Path.of("/proc/" + server.pid() + "/task");
    Awaitility.await("the API server stands still")
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> areStopped(threads));
  }

  /** Each thread stops by itself, a moment after the signal. */
  private static boolean areStopped(Path threads) throws IOException {
    if (Files.exists(threads)) {
      try (Stream<Path> all = Files.list(threads)) {
        for (Path thread : all.toList()) {
          if (!Files.readString(thread.resolve("status")).contains("\nState:\tT")) {
            return false;
          }
        }
      }
    }
    return true;
  }

  void thaw() throws Exception {
    signal(server, "-CONT");
  }

  /** Ends the API server at once. */
  void killServer() throws InterruptedException {
    server.destroyForcibly().waitFor();
  }

  /** Keeps all that is in the API server's store now, for {@link #restore}. */
  void backUp() throws Exception {
    signal(etcd, "-STOP");
    try {
      run("rm", "-rf", folder.resolve("backup").toString());
      run("cp", "-r", folder.resolve("etcd").toString(), folder.resolve("backup").toString());
    } finally {
      signal(etcd, "-CONT");
    }
  }

  /** Takes the API server's store back to the last {@link #backUp}. */
  void restore() throws Exception {
    killServer();
    etcd.destroyForcibly().waitFor();
    run("rm", "-rf", folder.resolve("etcd").toString());
    run("mv", folder.resolve("backup").toString(), folder.resolve("etcd").toString());
    etcd = startEtcd();
    start();
  }

  private static void signal(Process process, String signal) throws Exception {
    run("kill", signal, Long.toString(process.pid()));
  }

  private static void run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).inheritIO().start();
    if (!process.waitFor(10, TimeUnit.SECONDS) || process.exitValue() != 0) {
      throw new IOException(String.join(" ", command) + " failed");
    }
  }

  private void kill() {
    if (server != null) {
      server.destroyForcibly();
    }
    if (etcd != null) {
      etcd.destroyForcibly();
    }
  }

  @Override
  public void close() throws IOException {
    kill();
    server.onExit().join();
    etcd.onExit().join();
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    List<Integer> ports = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
      sockets.add(socket);
      ports.add(socket.getLocalPort());
    }
    for (ServerSocket socket : sockets) {
      socket.close();
    }
    return ports;
  }
}
