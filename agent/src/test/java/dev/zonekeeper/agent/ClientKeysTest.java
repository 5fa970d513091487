package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.cluster.catalog.Catalog;
import dev.zonekeeper.cluster.catalog.CatalogZone;
import dev.zonekeeper.cluster.catalog.Grant;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.AnswerOptions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Name;

/** A key that cannot be used is the matter of its client, and of nobody else. */
class ClientKeysTest {
  @TempDir Path folder;
  private volatile ClusterFile file;
  private int revision;
  private ClusterKeys members = ofMembers("demo-cluster");
  private final ClientKeys keys = new ClientKeys(() -> file, () -> members, "hmac-sha256"::equals);

  private static ClusterKeys ofMembers(String... names) {
    return new ClusterKeys(
        Arrays.stream(names).map(name -> TsigKey.generate(name, new SecureRandom())).toList());
  }

  private TsigKey written(String name, String in) throws IOException {
    TsigKey key = TsigKey.generate(name, new SecureRandom());
    key.write(folder.resolve(in));
    return key;
  }

  private void names(String... clients) {
    ClusterFile.Member member =
        new ClusterFile.Member(
            "primary-0", ClusterFile.Kind.PRIMARY, at(1), at(2), at(3), List.of());
    file =
        new ClusterFile(
            "demo",
            1,
            List.of(member),
            List.of(),
            Arrays.stream(clients)
                .map(client ->
                    new ClusterFile.Key(
                        Name.fromConstantString(client + "."),
                        folder.resolve(client),
                        List.of(),
                        false))
                .toList(),
            Optional.empty(),
            AnswerOptions.NONE,
            revision);
  }

  private static InetSocketAddress at(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Test
  void aKeyWithoutAFileIsLeftOut() throws Exception {
    TsigKey alice = written("alice", "alice");
    names("alice", "bob");
    assertThat(keys.all()).containsExactly(alice);
  }

  @Test
  void soAreThoseWithManyLabelsThatFindNoRoomButNoneWithFew() throws Exception {
    String secret = Base64.getEncoder().encodeToString(new byte[32]);
    String[] clients =
        IntStream.rangeClosed(0, 200)
            .mapToObj(i -> "k" + i + ".a".repeat(i < 200 ? 99 : 7))
            .toArray(String[]::new);
    for (String client : clients) {
      Files.writeString(
          folder.resolve(client),
          "key %s { algorithm hmac-sha256; secret \"%s\"; };".formatted(client, secret));
    }
    names(clients);

    assertThat(keys.all()).hasSize(121);
    assertThat(keys.all().getLast().name()).hasToString(clients[200] + ".");
  }

  @Test
  void soAreThoseThatComeAfterTheMost() throws Exception {
    String[] clients =
        IntStream.rangeClosed(0, ClusterFile.MOST_KEYS)
            .mapToObj(i -> "k" + i)
            .toArray(String[]::new);
    String secret = Base64.getEncoder().encodeToString(new byte[32]);
    for (String client : clients) {
      Files.writeString(
          folder.resolve(client),
          "key %s { algorithm hmac-sha256; secret \"%s\"; };".formatted(client, secret));
    }
    names(clients);

    assertThat(keys.all()).hasSize(ClusterFile.MOST_KEYS);
    assertThat(keys.all().getLast().name()).hasToString(clients[ClusterFile.MOST_KEYS - 1] + ".");
  }

  @Test
  void ofAFileWithSeveralKeysThoseCountThatAreAskedForAndHaveNoMistake() throws Exception {
    TsigKey alice = written("alice", "a");
    TsigKey bob = written("bob", "b");
    written("revoked", "c");
    Files.writeString(folder.resolve("typo"), "key absent { algorithm hmac-sha265;\n");
    Path all = Files.createFile(folder.resolve("all"));
    for (String part : List.of("a", "typo", "b", "c")) {
      Files.writeString(all, Files.readString(all) + Files.readString(folder.resolve(part)));
    }
    names("alice", "absent", "bob");
    file =
        file.withKeys(
            file.keys().stream()
                .map(key -> new ClusterFile.Key(key.name(), all, List.of(), false))
                .toList());

    assertThat(keys.all()).containsExactly(alice, bob);
  }

  @Test
  void aKeyWhoseFileIsDamagedLaterStaysWhatItWas() throws Exception {
    TsigKey alice = written("alice", "alice");
    names("alice");
    assertThat(keys.all()).containsExactly(alice);

    Files.writeString(folder.resolve("alice"), "key {");
    names("alice");

    assertThat(keys.all()).containsExactly(alice);
    assertThat(keys.ring().find(alice.name())).contains(alice);
  }

  @Test
  void noMessageWaitsWhileFilesAreRead() throws Exception {
    Semaphore turns = new Semaphore(1);
    Predicate<String> slow =
        _ -> {
          turns.acquireUninterruptibly();
          return true;
        };
    ClientKeys held = new ClientKeys(() -> file, () -> members, slow);
    TsigKey alice = written("alice", "alice");
    TsigKey bob = written("bob", "bob");
    names("alice");
    assertThat(held.all()).containsExactly(alice);

    names("bob");

    await().until(() -> held.ring().find(alice.name()).isPresent() && turns.hasQueuedThreads());
    assertThat(held.ring().find(alice.name())).contains(alice);
    turns.release();
    await().until(() -> held.ring().find(bob.name()).isPresent());
    assertThat(held.ring().find(alice.name())).isEmpty();
  }

  /** As after a rollback, which takes no zone away: its clients go on, too. */
  @ParameterizedTest
  @CsvSource({
    "1, 1, true",
    "1, 2, false",
    "1, 3, false",
    "4, 3, true",
    "4, 4, true",
    "4, 5, false"
  })
  void whoMayChangeAZoneThatStaysKeepsItsKeyByARollbackAlone(int first, int next, boolean keeps)
      throws Exception {
    TsigKey alice = written("alice", "alice");
    revision = first;
    names("alice");
    keys.all();
    revision = 2;
    names("alice");
    assertThat(keys.all()).containsExactly(alice);
    Grant grant = new Grant(alice.name(), "zonesub ANY");
    ZoneSpec zone =
        new ZoneSpec(Name.fromConstantString("example.com."), List.of(grant), List.of());
    keys.areFor(Catalog.of(List.of(new CatalogZone(zone, CatalogZone.Stage.SERVED))));

    written("bob", "bob");
    revision = next;
    names("bob");

    assertThat(keys.all().contains(alice)).isEqualTo(keeps);
  }

  /** As from tsig-keygen without a name: each is called tsig-key. */
  @Test
  void filesWithKeysOfOneNameDoNotStandInEachOthersWay() throws Exception {
    written("tsig-key", "alice");
    written("tsig-key", "bob");
    TsigKey carol = written("carol", "carol");
    names("alice", "bob", "carol");
    assertThat(keys.all()).containsExactly(carol);
  }

  /** For one such key named would refuse all of them. */
  @Test
  void aKeyWithAnAlgorithmThatNamedLacksIsLeftOut() throws Exception {
    TsigKey alice = written("alice", "alice");
    new TsigKey(Name.fromConstantString("bob."), "hmac-md5", new byte[16])
        .write(folder.resolve("bob"));
    names("alice", "bob");
    assertThat(keys.all()).containsExactly(alice);
  }

  @Test
  void noClientHasTheKeyThatMembersSignWith() throws Exception {
    written("demo-cluster", "demo-cluster");
    names("demo-cluster");
    assertThat(keys.all()).isEmpty();
  }

  /** named would refuse everything for two keys of one name. */
  @Test
  void norHasItOneThatMembersTakeLater() throws Exception {
    TsigKey alice = written("alice", "alice");
    TsigKey bob = written("bob", "bob");
    names("alice", "bob");
    assertThat(keys.all()).containsExactly(alice, bob);

    members = ofMembers("demo-cluster", "alice");

    assertThat(keys.all()).containsExactly(bob);
  }
}
