package dev.zonekeeper.elect.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.zonekeeper.elect.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * An API server with one lease and one pod. When the image is built, a replica talks to it while
 * the JVM notes which classes that takes; the next starts are faster by that. Nothing else uses it.
 *
 * <p>It keeps what is written to the lease: on a busy machine the replica may lose its term, and it
 * takes no lease that has forgotten that term.
 *
 * <p>Arguments: a PKCS #12 file with a key, its password, and a file into which the port is
 * written.
 */
final class Rehearsal {
  private static final Map<String, ?> UNTOUCHED = object(1, Map.of());

  private Map<String, ?> lease = UNTOUCHED;
  private int version = 1;

  private Rehearsal() {}

  public static void main(String[] args) throws Exception {
    HttpsServer server = serve(Path.of(args[0]), args[1].toCharArray());
    Files.writeString(Path.of(args[2]), Integer.toString(server.getAddress().getPort()));
  }

  /** Starts one, at a free port of the loopback address. */
  static HttpsServer serve(Path keys, char[] password)
      throws IOException, GeneralSecurityException {
    KeyManagerFactory managers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    managers.init(KeyStore.getInstance(keys.toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.setExecutor(Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory()));
    server.createContext("/", new Rehearsal()::answer);
    server.start();
    return server;
  }

  private void answer(HttpExchange exchange) throws IOException {
    String query = String.valueOf(exchange.getRequestURI().getQuery());
    try (exchange) {
      Json sent = Json.of(exchange.getRequestBody().readAllBytes());
      Map<String, ?> it =
          exchange.getRequestURI().getPath().contains("/leases") ? leaseAfter(sent) : UNTOUCHED;
      if (query.contains("watch")) {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(Json.write(Map.of("type", "MODIFIED", "object", it)));
        exchange.getResponseBody().flush();
        Thread.sleep(60_000);
      } else {
        Map<String, ?> list = Map.of("metadata", it.get("metadata"), "items", List.of(it));
        byte[] body = Json.write(query.contains("elector") ? list : it);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Map<String, ?> leaseAfter(Json sent) {
    if (sent.has("spec")) {
      version++;
      lease = object(version, sent.get("spec").value());
    }
    return lease;
  }

  private static Map<String, ?> object(int version, Object spec) {
    Map<String, ?> metadata = Map.of("name", "it", "uid", "1", "resourceVersion", version);
    return Map.of("kind", "It", "metadata", metadata, "spec", spec);
  }
}
