package dev.zonekeeper.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.operator.resource.ClusterBind9Provider;
import dev.zonekeeper.operator.resource.ClusterBind9Provider.Tenant;
import dev.zonekeeper.operator.resource.UpdateKey;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What one namespace can take of what others need. */
final class TenantsAtAClusterTest {
  private static final String BY_THE_OPERATOR = "0123456789abcdef";
  private static final String BY_COMMAND = "01234567";

  private static UpdateKey resource(String namespace, String name) {
    UpdateKey key = new UpdateKey();
    key.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(namespace)
            .withName(name)
            .withUid(namespace + name)
            .build());
    return key;
  }

  private static List<ClusterFile.Grant> rules(int many) {
    return Collections.nCopies(
        many, new ClusterFile.Grant(ClusterFile.domain("example.org"), "zonesub ANY"));
  }

  private static Additions.Key key(String name, String id, int rules) {
    Path file = Path.of("%s.%s.key".formatted(name, id));
    return new Additions.Key(ClusterFile.domain(name), Optional.of(file), rules(rules), false);
  }

  @Test
  void a_zone_that_is_named_for_one_is_not_free_for_all_while_its_resource_is_away() {
    var provider =
        new ClusterBind9Provider.Spec(
            "dns",
            "demo",
            List.of(
                new Tenant(List.of("shop"), List.of("example.org")),
                new Tenant(List.of("*"), null)));

    assertThat(Tenancy.allows(provider, "shop", ClusterFile.domain("www.example.org"), false))
        .isTrue();
    assertThat(Tenancy.allows(provider, "guest", ClusterFile.domain("www.example.org"), false))
        .isFalse();
    assertThat(Tenancy.allows(provider, "guest", ClusterFile.domain("example.net"), false))
        .isTrue();
  }

  @Test
  void a_zone_is_of_the_namespaces_that_have_the_longest_name_for_it() {
    var provider =
        new ClusterBind9Provider.Spec(
            "dns",
            "demo",
            List.of(
                new Tenant(List.of("*"), List.of("apps.example")),
                new Tenant(List.of("shop"), List.of("shop.apps.example"))));

    assertThat(Tenancy.givenTo(provider, ClusterFile.domain("www.shop.apps.example")))
        .containsExactly("shop");
    assertThat(Tenancy.givenTo(provider, ClusterFile.domain("blog.apps.example")))
        .containsExactly("*");
    assertThat(Tenancy.givenTo(provider, ClusterFile.domain("example.org"))).isEmpty();
  }

  @Test
  void a_resource_from_a_backup_goes_on_with_its_last_key() {
    UpdateKey resource = resource("shop", "k");
    var there =
        new NamespaceKeys(
            resource,
            List.of(
                key("k_9.shop", BY_THE_OPERATOR, 1),
                key("k_10.shop", BY_THE_OPERATOR, 1),
                key("k_11.guest", BY_THE_OPERATOR, 1),
                key("kk_12.shop", BY_THE_OPERATOR, 1)));

    assertThat(there.own()).containsExactly("k_9.shop", "k_10.shop");
    assertThat(Rotation.of(resource, Instant.EPOCH, there.own()).now()).isEqualTo("k_10.shop");
    assertThat(Rotation.of(resource, Instant.EPOCH, there.own()).before()).contains("k_9.shop");
  }

  @Test
  void a_key_that_was_added_by_command_is_no_resources() {
    var there =
        new NamespaceKeys(resource("prod", "ddns"), List.of(key("ddns.prod", BY_COMMAND, 1)));

    assertThat(there.isTaken("ddns.prod")).isTrue();
    assertThat(there.own()).isEmpty();
  }

  @Test
  void the_keys_of_a_namespace_have_a_share_together_and_can_always_give_rights_up()
      throws Exception {
    List<Additions.Key> keys =
        List.of(key("a.shop", BY_THE_OPERATOR, 700), key("b.shop", BY_THE_OPERATOR, 700));

    assertThatThrownBy(() -> new NamespaceKeys(resource("shop", "c"), keys).checkShare(rules(1)))
        .hasMessageContaining("may take 64");
    new NamespaceKeys(resource("shop", "b"), keys).checkShare(rules(699));
    new NamespaceKeys(resource("guest", "c"), keys).checkShare(rules(700));
  }

  @Test
  void long_names_of_keys_count_towards_the_share() {
    String name = ("k".repeat(60) + ".").repeat(4);
    List<Additions.Key> keys =
        IntStream.range(0, 130).mapToObj(i -> key(name + i + ".shop", BY_THE_OPERATOR, 1)).toList();

    assertThatThrownBy(() -> new NamespaceKeys(resource("shop", "c"), keys).checkShare(rules(1)))
        .hasMessageContaining("may take 64");
  }

  @Test
  void a_namespace_whose_servers_do_not_answer_leaves_places_for_others() throws Exception {
    Shares strangers = new Shares(new Resources());

    assertThat(holding(strangers, 8, resource("guest", "z"))).isEqualTo("let in");
    assertThatThrownBy(() -> holding(strangers, 8, resource("slow", "z")))
        .isInstanceOf(NotReady.class);
  }

  @Test
  void namespaces_take_turns_at_a_place_however_many_of_one_wait() throws Exception {
    Shares importing = new Shares(new Resources(), 1);
    UpdateKey guest = resource("guest", "z");
    importing.enter(resource("slow", "a"));
    for (UpdateKey next : List.of(resource("slow", "b"), resource("slow", "c"), guest)) {
      assertThatThrownBy(() -> importing.enter(next)).isInstanceOf(NotReady.class);
    }

    assertThat(importing.leave(resource("slow", "a"))).containsSame(guest);
  }

  private static String holding(Shares strangers, int places, UpdateKey next) throws NotReady {
    return places == 0
        ? strangers.with(next, () -> "let in")
        : strangers.with(resource("slow", "" + places), () -> holding(strangers, places - 1, next));
  }
}
