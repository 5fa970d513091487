package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What depends on the revisions of a release, which only a real API server keeps. */
@WithApiServer
final class ChartUpgradesTest {
  private static final String NAMESPACE = "upgrades";

  private final String kubeconfig;
  @TempDir private Path folder;

  ChartUpgradesTest(ApiServer api) {
    this.kubeconfig = api.kubeconfig(api.token());
  }

  @Test
  void a_key_comes_back_as_it_was_after_a_rollback_and_as_a_new_one_after_it_was_taken_out()
      throws IOException {
    try (KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(kubeconfig))
            .withHttpClientFactory(new JdkHttpClientFactory())
            .build()) {
      var secret = client.secrets().inNamespace(NAMESPACE).withName("demo-keys");
      var configMap = client.configMaps().inNamespace(NAMESPACE).withName("demo");
      upgrade("{name: first}");
      Map<String, String> keysBefore = secret.get().getData();
      Map<String, String> filesBefore = configMap.get().getData();
      upgrade("{name: first}, {name: second}");
      Map<String, String> both = secret.get().getData();
      assertThat(both).containsOnlyKeys("first.key", "second.key");

      // What helm rollback does, which Helm's library lacks.
      secret.edit(it -> it.edit().withData(keysBefore).build());
      configMap.edit(it -> it.edit().withData(filesBefore).build());
      upgrade("{name: first}, {name: second}");

      assertThat(secret.get().getData()).isEqualTo(both);

      upgrade("{name: first}");
      upgrade("{name: first}, {name: second}");

      assertThat(secret.get().getData().get("second.key"))
          .isNotNull()
          .isNotEqualTo(both.get("second.key"));
    }
  }

  private void upgrade(String clients) throws IOException {
    String values =
        """
        image: {repository: registry.example.com/dns/zonekeeper, tag: test}
        zones: [{name: example.com}]
        keys: {clients: [%s]}
        """
            .formatted(clients);
    ChartRelease.chart()
        .upgrade()
        .install()
        .createNamespace()
        .withName("demo")
        .withNamespace(NAMESPACE)
        .withKubeConfig(Files.writeString(folder.resolve("kubeconfig"), kubeconfig))
        .withValuesFile(Files.writeString(folder.resolve("values.yaml"), values))
        .call();
  }
}
