package dev.zonekeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys that the chart makes: once, well, and never anew while somebody has them. */
final class ChartSecretsTest {
  private static final String CLUSTER_KEY = "demo-cluster-key";

  @TempDir private Path folder;

  @Test
  void keys_are_made_in_the_syntax_that_agents_and_nsupdate_read() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      TsigKey update = key(release, "demo-keys", "demo-update.key");
      TsigKey certbot = key(release, "demo-keys", "certbot.key");
      TsigKey cluster = key(release, CLUSTER_KEY, "cluster.key");

      assertThat(update.name()).hasToString("demo-update.");
      assertThat(certbot.name()).hasToString("certbot.");
      assertThat(List.of(update, certbot, cluster))
          .allSatisfy(made -> {
            assertThat(made.algorithm()).isEqualTo("hmac-sha256");
            assertThat(made.secret()).hasSize(32);
          });
      assertThat(update.secret()).isNotEqualTo(certbot.secret()).isNotEqualTo(cluster.secret());
    }
  }

  @Test
  void keys_that_are_there_are_kept_and_new_ones_added() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      String update = data(release, "demo-keys", "demo-update.key");
      String cluster = data(release, CLUSTER_KEY, "cluster.key");

      release.install("keys: {clients: [{name: demo-update}, {name: dhcp}]}");

      assertThat(data(release, "demo-keys", "demo-update.key")).isEqualTo(update);
      assertThat(data(release, CLUSTER_KEY, "cluster.key")).isEqualTo(cluster);
      assertThat(key(release, "demo-keys", "dhcp.key").secret()).hasSize(32);
    }
  }

  @Test
  void a_key_that_was_added_by_command_keeps_its_secret_when_it_comes_into_the_values()
      throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      release.put(
          "ConfigMap",
          "demo-added",
          """
          data:
            additions.json: |
              {"keys": [{"name": "demo-update", "grants": []},
                        {"name": "dhcp", "file": "../added-keys/dhcp.1a2b3c4d.key"}]}
          """);
      release.put(
          "Secret", "demo-added-keys", "data: {dhcp.1a2b3c4d.key: c29tZQ==, dhcp.0.key: bm8=}");
      String update = data(release, "demo-keys", "demo-update.key");

      release.install("keys: {clients: [{name: demo-update}, {name: dhcp}, {name: certbot}]}");

      assertThat(data(release, "demo-keys", "dhcp.key")).isEqualTo("c29tZQ==");
      assertThat(data(release, "demo-keys", "demo-update.key")).isEqualTo(update);
    }
  }

  @Test
  void a_key_that_is_gone_is_not_made_anew_while_clients_have_it() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      release.delete("Secret", "demo-keys");
      assertThatThrownBy(release::install)
          .hasMessageContaining("keys.clients: clients have the key demo-update")
          .hasMessageContaining("helm -n dns rollback demo");

      release.install("keys: {clients: [{name: demo-update, secret: c29tZQ==}, {name: new}]}");
      assertThat(key(release, "demo-keys", "new.key").secret()).hasSize(32);
    }
  }

  @Test
  void keys_outlive_the_release() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      for (String secret : List.of("demo-keys", CLUSTER_KEY)) {
        JsonNode annotations = release.get("Secret", secret).at("/metadata/annotations");
        assertThat(annotations.path("helm.sh/resource-policy").asText()).isEqualTo("keep");
      }
    }
  }

  @Test
  void a_secret_that_is_given_is_used() throws IOException {
    try (ChartRelease release =
        ChartRelease.with(
            "keys: {clients: [{name: known, secret: c2VjcmV0IG9mIHRoaXMgdGVzdA==}]}")) {
      assertThat(new String(key(release, "demo-keys", "known.key").secret(), UTF_8))
          .isEqualTo("secret of this test");
    }
  }

  @Test
  void secrets_of_one_s_own_are_mounted_and_none_is_made() throws IOException {
    try (ChartRelease release =
        ChartRelease.with(
            "keys: {existingSecret: our-keys}", "clusterKey: {existingSecret: our-cluster-key}")) {
      assertThat(release.all("Secret"))
          .extracting(ChartRelease::name)
          .containsExactly("demo-added-keys");
      assertThat(release.pod("demo-primary").toString())
          .contains("\"secretName\":\"our-keys\"")
          .contains("\"secretName\":\"our-cluster-key\"")
          .contains("{\"name\":\"KEYS_SECRET\",\"value\":\"our-keys\"}");
      assertThat(release.get("Role", "demo").toString()).contains("[\"our-keys\"]");
    }
  }

  @Test
  void the_cluster_s_key_is_changed_by_the_steps_of_the_page_with_time_between_them()
      throws IOException {
    List<String> steps = PageShell.blocks("docs/operations/changing-the-cluster-key.md", "yaml");
    try (ChartRelease release = ChartRelease.with().running()) {
      TsigKey old = key(release, CLUSTER_KEY, "cluster.key");
      List<List<TsigKey>> had = new ArrayList<>();
      for (String step : steps) {
        release.install(step);
        release.install(); // an upgrade that knows nothing of it
        had.add(keys(release, CLUSTER_KEY, "cluster.key"));
        assertThatThrownBy(
                () -> release.install("clusterKey: {names: [%s, more]}".formatted(first(had))))
            .hasMessageContaining("clusterKey.names: the keys were changed a moment ago");
        release.put(
            "Secret", CLUSTER_KEY, "metadata: {annotations: {zonekeeper.dev/key-changed: '0'}}");
      }
      TsigKey next = had.getLast().getFirst();
      assertThat(next).isNotEqualTo(old);
      assertThat(had).containsExactly(List.of(old, next), List.of(next, old), List.of(next));
    }
  }

  private static String first(List<List<TsigKey>> had) {
    return had.getLast().getFirst().name().toString(true);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "old       | next      | old, next",
        "old       | next, old | old, next",
        "old, next | next      | next, old",
        "next, old | old       | old, next",
        "next      | old       | next, old",
      })
  void a_step_that_would_lock_members_out_is_refused_and_the_next_one_named(
      String now, String wanted, String step) throws IOException {
    try (ChartRelease release =
        ChartRelease.with("clusterKey: {names: [%s]}".formatted(now)).running()) {
      String before = data(release, CLUSTER_KEY, "cluster.key");

      assertThatThrownBy(() -> release.install("clusterKey: {names: [%s]}".formatted(wanted)))
          .hasMessageContaining("clusterKey.names: members have [" + now + "]")
          .hasMessageContaining("The next step is [" + step + "]");

      assertThat(data(release, CLUSTER_KEY, "cluster.key")).isEqualTo(before);
    }
  }

  /** Those that run still have it. */
  @Test
  void no_key_is_made_in_the_place_of_one_that_members_have() throws IOException {
    try (ChartRelease release = ChartRelease.with().running()) {
      assertThatThrownBy(() -> release.install("clusterKey: {existingSecret: our-cluster-key}"))
          .hasMessageContaining("clusterKey.existingSecret: members have the key of Secret demo-c");

      release.put("Secret", CLUSTER_KEY, "data: {cluster.key: ''}");

      assertThatThrownBy(release::install)
          .hasMessageContaining("clusterKey: Secret demo-cluster-key has no key any more");
    }
  }

  @Test
  void keys_are_guarded_also_while_the_primaries_have_no_stateful_set() throws IOException {
    try (ChartRelease release = ChartRelease.with()) {
      release.orphans(3);

      assertThatThrownBy(() -> release.install("clusterKey: {names: [other]}"))
          .hasMessageContaining("would not understand those with [other]");
      assertThatThrownBy(() -> release.install("keys: {existingSecret: typo}"))
          .hasMessageContaining("keys.existingSecret: clients have the key demo-update");
      release.install();
    }
  }

  @Test
  void a_secret_that_was_misspelt_can_be_put_right_while_no_member_runs() throws IOException {
    try (ChartRelease release = ChartRelease.with("clusterKey: {existingSecret: typo}")) {
      release.install("clusterKey: {existingSecret: our-cluster-key}");
      assertThat(release.pod("demo-primary").toString()).contains("our-cluster-key");
    }
  }

  @Test
  void another_secret_without_the_keys_that_clients_have_is_refused() throws IOException {
    try (ChartRelease release = ChartRelease.with().running()) {
      assertThatThrownBy(() -> release.install("keys: {existingSecret: typo}"))
          .hasMessageContaining("keys.existingSecret: clients have the key demo-update");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"bmV3", "key demo-update-2 { algorithm hmac-sha256; secret \"bmV3\"; };"})
  void so_is_one_with_a_bare_secret_or_another_name(String file) throws IOException {
    try (ChartRelease release = ChartRelease.with().running()) {
      String certbot = data(release, "demo-keys", "certbot.key");
      String ours = Base64.getEncoder().encodeToString(file.getBytes(UTF_8));
      release.secret(
          "our-keys", "{demo-update.key: '%s', certbot.key: '%s'}".formatted(ours, certbot));

      assertThatThrownBy(() -> release.install("keys: {existingSecret: our-keys}"))
          .hasMessageContaining("demo-update.key of Secret our-keys has no key demo-update");
    }
  }

  @Test
  void so_is_the_chart_s_own_when_it_has_those_of_an_earlier_time() throws IOException {
    try (ChartRelease release = ChartRelease.with().running()) {
      String certbot = data(release, "demo-keys", "certbot.key");
      String statement = "key demo-update { algorithm hmac-sha256; secret \"bmV3\"; };";
      String ours = Base64.getEncoder().encodeToString(statement.getBytes(UTF_8));
      release.secret(
          "our-keys", "{demo-update.key: '%s', certbot.key: '%s'}".formatted(ours, certbot));
      release.install("keys: {existingSecret: our-keys}");

      assertThatThrownBy(release::install)
          .hasMessageContaining(
              "the key demo-update of Secret our-keys, and demo-keys has another");

      release.put("Secret", "demo-keys", "data: {demo-update.key: '%s'}".formatted(ours));
      release.install();
      assertThat(data(release, "demo-keys", "demo-update.key")).isEqualTo(ours);
    }
  }

  private TsigKey key(ChartRelease release, String secret, String file) throws IOException {
    List<TsigKey> keys = keys(release, secret, file);
    assertThat(keys).hasSize(1);
    return keys.getFirst();
  }

  private List<TsigKey> keys(ChartRelease release, String secret, String file) throws IOException {
    return TsigKey.read(
        Files.write(folder.resolve(file), Base64.getDecoder().decode(data(release, secret, file))));
  }

  private static String data(ChartRelease release, String secret, String file) {
    return release.get("Secret", secret).path("data").path(file).asText();
  }
}
