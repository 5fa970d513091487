package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The examples of docs/elect.md on a real Kubernetes, applied as they are, with the commands of the
 * page: while leaders are deleted, frozen and cut off, a client never gets answers from two.
 */
@Tag("kubernetes")
@Order(2)
final class ElectPageTest {
  private static final Duration SOON = Duration.ofMinutes(2);

  /** What a person does in it. */
  private static final String EDITOR = "export KUBE_EDITOR='sed -i s/site-1/site-2/'\n";

  @RegisterExtension static final KubernetesExtension EXTENSION = new KubernetesExtension();

  @TempDir private Path folder;
  private KubernetesRelease cluster;
  private List<String> page;
  private PageShell shell;

  @BeforeEach
  void images() throws IOException {
    cluster = EXTENSION.cluster();
    KubernetesRelease.script("e2e/cluster", "load-nginx").run().expect(0);
    KubernetesRelease.script(
            "e2e/cluster", "tag", "zonekeeper:test", "registry.example/zonekeeper:0.1.0")
        .run()
        .expect(0);
    page = PageShell.blocks("docs/elect.md");
    shell = new PageShell(folder, cluster);
  }

  @AfterEach
  void removeAll() {
    for (String example : List.of("nginx", "by-hand", "bind")) {
      kubectl("delete", "--ignore-not-found", "--wait=false", "-f", manifest(example));
    }
    kubectl("delete", "--ignore-not-found", "configmap/site", "secret/cold-key");
    kubectl("delete", "--ignore-not-found", "--wait=false", "persistentvolumeclaim/cold");
  }

  private static String manifest(String example) {
    return Repository.root().resolve("deploy/elect/%s/%<s.yaml".formatted(example)).toString();
  }

  /** In the namespace that the page uses: the default one. */
  private String kubectl(String... words) {
    List<String> line = new ArrayList<>(List.of(words));
    line.add("--namespace=default");
    return cluster.kubectl(line.toArray(String[]::new)).run().expect(0).out().strip();
  }

  /** Runs the block of the page that has this in it; what it prints. */
  private String run(String part) {
    String block = page.stream().filter(b -> b.contains(part)).findFirst().orElseThrow();
    return shell.run(EDITOR + block, "").expect(0).out();
  }

  private String service(String name) {
    String address = kubectl("get", "service", name, "-o", "jsonpath={.spec.clusterIP}");
    return "http://" + (address.contains(":") ? "[" + address + "]" : address) + "/";
  }

  private String node(String pod) {
    return kubectl("get", "pod", pod, "-o", "jsonpath={.spec.nodeName}");
  }

  @Test
  void one_nginx_of_three_serves_whatever_happens_to_it() {
    run("deploy/elect/nginx/nginx.yaml");
    run("kubectl patch lease web"); // or nobody leads for the rest of 15 s
    try (Answerers client = new Answerers(service("web"))) {
      String first = client.awaitOtherThan("");
      assertThat(run("-L role")).contains("leader");

      kubectl("delete", "pod", first, "--wait=false");
      String second = client.awaitOtherThan(first);

      String node = node(second);
      KubernetesRelease.script("e2e/cluster", "freeze", node).run().expect(0);
      String third;
      try {
        third = client.awaitOtherThan(second);
      } finally {
        KubernetesRelease.script("e2e/cluster", "thaw", node).run().expect(0);
      }
      KubernetesRelease.script("e2e/cluster", "kill-apiserver").run().expect(0);
      KubernetesRelease.script("e2e/cluster", "start-apiserver").run().expect(0);

      String address = kubectl("get", "pod", third, "-o", "jsonpath={.status.podIP}");
      String fourth;
      cut("-I", address);
      try {
        fourth = client.awaitOtherThan(third);
      } finally {
        cut("-D", address);
      }
      assertThat(client.names()).as("who answered").containsExactly(first, second, third, fourth);
    }
  }

  /** What the pod sends to the API server is lost. */
  private static void cut(String change, String address) {
    Program.of(
            "iptables",
            "--wait",
            change,
            "INPUT",
            "-s",
            address,
            "-p",
            "tcp",
            "--dport",
            "6443",
            "-j",
            "DROP")
        .run()
        .expect(0);
  }

  @Test
  @Tag("slow")
  void a_person_says_which_one_serves() {
    run("deploy/elect/by-hand/by-hand.yaml");
    try (Answerers client = new Answerers(service("site"))) {
      client.awaitOtherThan("");
      run("kubectl patch configmap site");
      client.awaitOtherThan("site-0");
      run("kubectl edit configmap site");
      client.awaitOtherThan("site-1");
      assertThat(client.names()).containsExactly("site-0", "site-1", "site-2");

      run("\"site-9\"");
      client.awaitSilence();
      await()
          .atMost(SOON)
          .untilAsserted(() -> {
            assertThat(run("custom-columns")).contains("names site-9");
            assertThat(run(".status.conditions")).contains("names site-9");
          });
    }
  }

  @Test
  @Tag("slow")
  void bind_runs_where_the_leader_is_and_finds_what_the_last_one_wrote() throws IOException {
    shareAVolume();
    run("deploy/elect/bind/bind.yaml");
    String address = kubectl("get", "service", "cold", "-o", "jsonpath={.spec.clusterIP}");
    String update =
        "server %s\nzone example.com\nupdate add hello.example.com 60 A 192.0.2.1\nsend\n"
            .formatted(address);
    Path key = folder.resolve("update.key");
    await()
        .atMost(SOON)
        .until(() ->
            Program.of("nsupdate", "-t", "2", "-k", key.toString()).reading(update).run().exit()
                == 0);
    assertThat(run("works.example.com")).contains("\"yes\"");
    String leader = kubectl("get", "pod", "-l", "app=cold,role=leader", "-o", "name");

    kubectl("delete", leader, "--wait=false");

    await()
        .atMost(SOON)
        .until(() -> {
          String now = kubectl("get", "pod", "-l", "app=cold,role=leader", "-o", "name");
          return !now.isEmpty() && !now.equals(leader);
        });
    await()
        .atMost(SOON)
        .until(() ->
            Program.of("dig", "+short", "+time=1", "+tries=1", "@" + address, "hello.example.com")
                .run()
                .out()
                .contains("192.0.2.1"));

    kubectl("patch", "configmap", "cold", "-p", "{\"data\": {\"named.conf\": \"a mistake\"}}");
    kubectl("rollout", "restart", "deployment", "cold");

    await()
        .atMost(SOON)
        .until(() -> kubectl("get", "pod", "-l", "app=cold").matches("(?s).*Init:(Error|Crash).*"));
    Program.of("nsupdate", "-k", key.toString()).reading(update).run().expect(0);
  }

  /** What a storage class for shared volumes does on a cluster that has one. */
  private void shareAVolume() throws IOException {
    Path shared = Files.createDirectories(cluster.kubeconfig().resolveSibling("volumes/shared"));
    Program.of("chmod", "777", shared.toString()).run().expect(0);
    String volume =
        """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: shared}
        spec:
          storageClassName: local
          capacity: {storage: 10Gi}
          accessModes: [ReadWriteMany]
          persistentVolumeReclaimPolicy: Retain
          hostPath: {path: %s}
        """
            .formatted(shared);
    Path file = Files.writeString(folder.resolve("volume.yaml"), volume);
    kubectl("apply", "-f", file.toString());
  }
}
