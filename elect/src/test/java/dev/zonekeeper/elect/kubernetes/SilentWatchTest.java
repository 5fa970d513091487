package dev.zonekeeper.elect.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.zonekeeper.elect.Log;
import dev.zonekeeper.elect.Timing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With an API server whose watches never say a word, as when its machine has gone. */
class SilentWatchTest {
  private static final Duration TWO_LEASES = Duration.ofSeconds(30);

  private Account account;
  private final AtomicInteger watches = new AtomicInteger();
  private final AtomicInteger lists = new AtomicInteger();
  private HttpsServer server;
  private volatile String chosen = "web-0";

  @BeforeEach
  void aServer(@TempDir Path folder) throws Exception {
    account = Account.madeIn(folder);
    char[] password = Account.PASSWORD.toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(account.keys().toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 16);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    if (exchange.getRequestURI().getQuery().contains("watch")) {
      watches.incrementAndGet();
      exchange.getResponseBody().flush();
      return;
    }
    lists.incrementAndGet();
    try (exchange) {
      // It passes for a ConfigMap and for a Lease.
      String list =
          """
          {"metadata": {}, "items": [{"data": {"leader": "%s"},
           "metadata": {"resourceVersion": "%<s"}, "spec": {"holderIdentity": "%<s"}}]}
          """
              .formatted(chosen);
      exchange.getResponseBody().write(list.getBytes(StandardCharsets.UTF_8));
    }
  }

  private Api api() throws IOException {
    return account.apiOf(server, TWO_LEASES);
  }

  /** As it does when it cannot start another one. */
  @Test
  void the_server_is_reached_again_after_the_thread_of_the_connections_has_ended()
      throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (Api api = api()) {
      List<Thread> its =
          Thread.getAllStackTraces().keySet().stream()
              .filter(one -> !before.contains(one) && one.getName().endsWith("SelectorManager"))
              .toList();
      assertThat(its).hasSize(1);
      its.getFirst().interrupt();
      assertThat(its.getFirst().join(TWO_LEASES)).isTrue();

      assertThat(api.read("/configmaps?all").has("items")).isTrue();
    }
  }

  @Test
  void a_lease_of_whose_renewals_nothing_is_heard_is_read_anew() throws Exception {
    List<String> said = new CopyOnWriteArrayList<>();
    Log log = new Log(said::add, InstantSource.system());
    Timing timing =
        new Timing(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofMillis(200));
    try (Api api = api();
        ApiLease store = new ApiLease(api, "it", "web", timing, log)) {
      await()
          .atMost(TWO_LEASES)
          .until(() -> {
            store.awaitChange(timing.retry());
            return lists.get() > 3 && watches.get() > 0;
          });
      assertThat(watches).as("one that has missed nothing is kept").hasValue(1);

      chosen = "web-1";

      await()
          .atMost(TWO_LEASES)
          .until(() -> {
            store.awaitChange(timing.retry());
            return store.read().orElseThrow().lease().isHeldBy("web-1");
          });
      assertThat(said).isEmpty();
    }
  }

  @Test
  void another_choice_is_heard_of_soon_though_the_watch_leads_nowhere() throws IOException {
    Log log = new Log(System.err::println, InstantSource.system());
    Duration retry = Duration.ofMillis(100);
    try (Api api = api();
        ByHand byHand = new ByHand(api, "it", "web", "leader", "web-1", retry, () -> {}, log)) {
      await().atMost(TWO_LEASES).until(() -> byHand.objection().orElse("").endsWith("names web-0"));

      chosen = "web-1";
      assertThat(byHand.objectionAfterAsking()).as("who asks knows it at once").isEmpty();
      await().atMost(TWO_LEASES).until(() -> byHand.objection().isEmpty());
    }
  }
}
