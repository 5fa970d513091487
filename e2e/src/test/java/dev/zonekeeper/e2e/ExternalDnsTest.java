package dev.zonekeeper.e2e;

import static dev.zonekeeper.e2e.LocalCluster.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import dev.zonekeeper.lab.ClusterStatus;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * docs/clients/external-dns.md: its manifest is applied to a real API server, and external-dns runs
 * here with the arguments, the secret and the rights that it has there.
 */
@Order(0)
@WithApiServer
final class ExternalDnsTest {
  private static final int SERVICES = 200;
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration REST = Duration.ofMillis(200);
  private static final Duration AROUND_A_LOSS = Duration.ofMillis(700);
  private static final String HOSTNAME = "external-dns.kubernetes.io/hostname";

  @RegisterExtension
  static final ClusterExtension EXTENSION = ClusterExtension.own("--secondaries", "1");

  @TempDir private Path folder;

  @Test
  void dns_is_as_services_say_and_nothing_else_is_touched_while_leaders_die(ApiServer api)
      throws IOException {
    Path program = Program.assumeBuilt("external-dns");
    Path kubectl = Program.assumeBuilt("kubectl");
    LocalCluster cluster = EXTENSION.cluster();
    ClientPage page = new ClientPage("external-dns.md", cluster, folder);
    page.program("kubectl", kubectl + " \"$@\"");
    String admin = api.kubeconfig(api.token());
    page.set("KUBECONFIG", Files.writeString(folder.resolve("admin"), admin).toString());
    SortedSet<String> others = recordsOfOthers(cluster);
    try (KubernetesClient kubernetes =
            new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(admin)).build();
        Writers writers = otherClients(cluster)) {
      makeKey(cluster, kubernetes);
      page.run("create secret");
      page.run("kubectl apply");
      page.run("kubectl annotate");
      String port = "port=" + writtenTo(cluster).getPort();
      try (Daemon externalDns =
          new DeployedProgram(api, kubernetes, "external-dns", "external-dns")
              .start(
                  program,
                  folder,
                  argument ->
                      argument.replace("demo-rw.dns.svc", "127.0.0.1").replace("port=53", port),
                  "--interval=5s",
                  "--metrics-address=127.0.0.1:0")) {
        Map<String, String> expected = new TreeMap<>();
        for (int i = 0; i < SERVICES; i++) {
          apply(kubernetes, i, name(i), "192.0.2." + i);
          expected.put(name(i), "192.0.2." + i);
          if (i == SERVICES / 2) {
            page.killLeader();
          }
        }
        expected.put(name(7), "203.0.113.7");
        awaitAddresses(cluster, expected, externalDns);

        cluster.upAgain();
        // Not whole: while others write, the serials may never be the same.
        cluster.awaitStatus(
            "whole but for serials",
            s -> s.ailments().stream().allMatch(one -> one.contains(" has serial ")));
        for (int i = 0; i < SERVICES; i++) {
          switch (i % 4) {
            case 0 -> {
              kubernetes.services().inNamespace("default").withName("s" + i).delete();
              expected.remove(name(i));
            }
            case 1 -> {
              apply(kubernetes, i, name(i), "198.51.100." + i);
              expected.put(name(i), "198.51.100." + i);
            }
            case 2 -> {
              apply(kubernetes, i, name(i + SERVICES), "192.0.2." + i);
              expected.put(name(i + SERVICES), expected.remove(name(i)));
            }
            default -> {}
          }
          if (i == SERVICES / 2) {
            page.killLeader();
          }
        }
        awaitAddresses(cluster, expected, externalDns);

        kubernetes.services().inNamespace("default").delete();
        awaitAddresses(cluster, Map.of(name(7), "203.0.113.7"), externalDns);
        assertThat(lines(cluster))
            .as("what external-dns has left behind")
            .filteredOn(line -> line.contains("heritage=external-dns"))
            .isEmpty();
      }
      cluster.upAgain();
      writers.stopAndCheck(cluster);
      assertThat(lines(cluster)).containsAll(others);
    } finally {
      cluster.zonekeeper("key remove", "external-dns");
    }
  }

  /** As many as a few DHCP servers, all the while, each at a gateway of its own. */
  private static Writers otherClients(LocalCluster cluster) {
    ClusterStatus status = cluster.status();
    return Writers.at(
        status.primaries().stream().map(ClusterStatus.Member::dnsAddress).toList(),
        UpdateKey.read(Path.of(status.keyFile())),
        moment -> cluster.logs().around(moment, AROUND_A_LOSS),
        REST);
  }

  private static InetSocketAddress writtenTo(LocalCluster cluster) {
    return cluster.status().member("primary-1").dnsAddress();
  }

  private static String name(int number) {
    return "s" + number + ".services." + ZONE;
  }

  /**
   * All that is in the zone before external-dns comes, with some records more, one of them under a
   * name that a Service wants, too.
   */
  private static SortedSet<String> recordsOfOthers(LocalCluster cluster) {
    String script =
        """
        server 127.0.0.1 %d
        zone %s
        update add %s 60 A 203.0.113.7
        update add mail.services.%s 60 MX 10 mail.example.net.
        update add alias.services.%s 60 CNAME www.example.net.
        update add text.services.%s 60 TXT "nobody's"
        update add _sip._udp.services.%s 60 SRV 1 2 5060 sip.example.net.
        update add six.services.%s 60 AAAA 2001:db8::6
        send
        """
            .formatted(writtenTo(cluster).getPort(), ZONE, name(7), ZONE, ZONE, ZONE, ZONE, ZONE);
    Program.of("nsupdate", "-k", cluster.status().keyFile()).reading(script).run().expect(0);
    SortedSet<String> lines = lines(cluster);
    lines.removeIf(line -> line.contains("\tSOA\t"));
    return lines;
  }

  private static SortedSet<String> lines(LocalCluster cluster) {
    return ZoneCopy.of(cluster, cluster.leader(), ZONE).lines();
  }

  private static void awaitAddresses(
      LocalCluster cluster, Map<String, String> expected, Daemon externalDns) {
    await("the names of Services")
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(addresses(cluster)).as("%s", externalDns).isEqualTo(expected));
  }

  private static Map<String, String> addresses(LocalCluster cluster) {
    return lines(cluster).stream()
        .map(line -> line.split("\\t+"))
        .filter(fields -> fields[0].matches("s[0-9]+\\.services\\..*") && fields[3].equals("A"))
        .collect(
            Collectors.toMap(
                fields -> fields[0].substring(0, fields[0].length() - 1),
                fields -> fields[4],
                (one, other) -> one + " " + other,
                TreeMap::new));
  }

  /** As a load balancer's controller leaves it. */
  private static void apply(KubernetesClient kubernetes, int number, String name, String address) {
    Service service =
        new ServiceBuilder()
            .withNewMetadata()
            .withName("s" + number)
            .withNamespace("default")
            .addToAnnotations(HOSTNAME, name)
            .endMetadata()
            .withNewSpec()
            .withType("LoadBalancer")
            .withAllocateLoadBalancerNodePorts(false)
            .addNewPort()
            .withPort(80)
            .endPort()
            .endSpec()
            .withNewStatus()
            .withNewLoadBalancer()
            .addNewIngress()
            .withIp(address)
            .endIngress()
            .endLoadBalancer()
            .endStatus()
            .build();
    kubernetes.resource(service).serverSideApply();
    kubernetes.resource(service).patchStatus();
  }

  /** The key of the page's values: in the cluster here, and in the Secret that the chart makes. */
  private static void makeKey(LocalCluster cluster, KubernetesClient kubernetes)
      throws IOException {
    JsonNode values =
        ChartRelease.yaml(PageShell.blocks("docs/clients/external-dns.md", "yaml").getFirst());
    JsonNode client = values.at("/keys/clients/0");
    JsonNode grant = client.at("/grants/0");
    List<String> arguments = new ArrayList<>(List.of(client.path("name").asText()));
    arguments.addAll(List.of("--zone", grant.path("zone").asText()));
    arguments.addAll(List.of("--rule", grant.path("rule").asText()));
    if (client.path("transfer").asBoolean()) {
      arguments.add("--transfer");
    }
    String file =
        cluster.zonekeeper("key add", arguments.toArray(String[]::new)).expect(0).out().strip();
    ((ObjectNode) client).put("secret", UpdateKey.read(Path.of(file)).secret());
    try (ChartRelease release = ChartRelease.with(values.toString())) {
      kubernetes
          .resource(new NamespaceBuilder().withNewMetadata().withName("dns").endMetadata().build())
          .create();
      kubernetes
          .resource(release.get("Secret", "demo-keys").toString())
          .inNamespace("dns")
          .create();
    }
  }
}
