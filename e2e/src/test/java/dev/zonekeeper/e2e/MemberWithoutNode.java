package dev.zonekeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.agent.Agent;
import dev.zonekeeper.cluster.config.MemberSettings;
import dev.zonekeeper.kubernetes.KubernetesSurroundings;
import dev.zonekeeper.kubernetes.PodEnvironment;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * The one member of a Bind9Cluster where there is no node: a real agent with its {@code named} and
 * the rights of its service account, as a process that answers at the address of the Service for
 * updates.
 */
final class MemberWithoutNode implements AutoCloseable {
  private static final int DNS = 53;
  private static final Duration START = Duration.ofSeconds(100);

  private final OperatorOnApi operator;
  private final String cluster;
  private final Path root;
  private InetSocketAddress address;
  private Daemon agent;

  /** Declares a cluster {@code demo} of one primary, and runs that. */
  static MemberWithoutNode ofDemo(OperatorOnApi operator, Path root) throws IOException {
    operator.apply(
        OperatorOnApi.manifest(
            "Bind9Cluster", "demo", "primary: {replicas: 1}, secondary: {replicas: 0}"));
    return new MemberWithoutNode(operator, "demo", root);
  }

  /** Runs the primary of a cluster that is declared with one. */
  MemberWithoutNode(OperatorOnApi operator, String cluster, Path root) throws IOException {
    this.operator = operator;
    this.cluster = cluster;
    this.root = root;
    start();
  }

  /** As the kubelet would, with the volume that it had before. */
  void start() throws IOException {
    await()
        .atMost(OperatorOnApi.SOON)
        .until(() -> object("apps/v1", "StatefulSet", "-primary").has("spec"));
    address =
        new InetSocketAddress(object("v1", "Service", "-rw").at("/spec/clusterIP").asText(), DNS);
    assumeTrue(mayListen(), "only root may listen at port 53");
    mount("ConfigMap", "");
    mount("ConfigMap", "-added");
    mount("Secret", "-cluster-key");
    mount("Secret", "-keys");
    mount("Secret", "-added-keys");
    Path kubeconfig = Files.writeString(root.resolve("kubeconfig"), operator.kubeconfig(cluster));
    String before = renewal();
    agent =
        Daemon.java(
            root,
            Map.of(
                "KUBECONFIG",
                kubeconfig.toString(),
                "POD_NAME",
                cluster + "-primary-0",
                "POD_NAMESPACE",
                operator.namespace(),
                "POD_IP",
                address.getHostString()),
            MemberWithoutNode.class,
            Integer.toString(FreePorts.block(5)));
    await()
        .atMost(START)
        .untilAsserted(() -> assertThat(renewal()).as("%s", this).isNotIn("", before));
  }

  /** One that was killed is still the lease's holder. */
  private String renewal() {
    return object("coordination.k8s.io/v1", "Lease", "").at("/spec/renewTime").asText();
  }

  private JsonNode object(String group, String kind, String suffix) {
    return operator.getIn(operator.namespace(), group, kind, cluster + suffix);
  }

  private boolean mayListen() {
    try (DatagramSocket _ = new DatagramSocket(address)) {
      return true;
    } catch (SocketException denied) {
      return false;
    }
  }

  private void mount(String kind, String suffix) throws IOException {
    Path volume =
        root.resolve("etc/zonekeeper").resolve(suffix.isEmpty() ? "cluster" : suffix.substring(1));
    Folders.delete(Files.createDirectories(volume));
    Files.createDirectories(volume);
    for (Map.Entry<String, JsonNode> file : object("v1", kind, suffix).path("data").properties()) {
      String text = file.getValue().asText();
      Files.write(
          volume.resolve(file.getKey()),
          kind.equals("Secret") ? Base64.getDecoder().decode(text) : text.getBytes(UTF_8));
    }
  }

  InetSocketAddress address() {
    return address;
  }

  /** The member's disk. */
  Path data() {
    return PodEnvironment.Layout.under(root).data();
  }

  void awaitAnswer(String name, String type, String... data) {
    await(name + " " + type)
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() -> assertThat(Answers.at(address, name, type)).containsExactly(data));
  }

  /** The data as {@code dig} has it, which reads more than dnsjava. */
  String dig(String name, String type) {
    String server = "@" + address.getHostString();
    return Program.of("dig", "+short", server, "-p", "" + address.getPort(), name, type)
        .run()
        .out()
        .strip();
  }

  void kill() {
    agent.close();
  }

  /** What it has printed. */
  @Override
  public String toString() {
    return agent.toString();
  }

  @Override
  public void close() {
    kill();
  }

  /**
   * The agent of a pod, but at ports that nobody else on this machine has: five from the one that
   * is given.
   */
  public static void main(String[] arguments) throws Exception {
    int port = Integer.parseInt(arguments[0]);
    KubernetesSurroundings pod =
        KubernetesSurroundings.here(System.getenv(), Path.of("").toAbsolutePath());
    MemberSettings usual = pod.settings();
    InetAddress own = usual.dns().getAddress();
    Agent.run(
        new MemberSettings(
            usual.member(),
            usual.clusterKey(),
            usual.data(),
            usual.run(),
            new InetSocketAddress(own, DNS),
            usual.peer(),
            new InetSocketAddress(own, port),
            List.of(),
            port + 1,
            port + 2,
            port + 3,
            port + 4,
            usual.timing()),
        pod);
  }
}
