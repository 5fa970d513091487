package dev.zonekeeper.bench.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Speaks to an API server, as plainly as {@code curl}. Thread-safe. */
public final class ApiClient implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI server;
  private final String token;
  private final HttpClient http;

  /**
   * Speaks to this one.
   *
   * @param certificate the server's own, which need not be signed by anybody
   */
  ApiClient(URI server, Path certificate, String token) throws IOException {
    this.server = server;
    this.token = token;
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(trusting(certificate))
            .build();
  }

  private static SSLContext trusting(Path certificate) throws IOException {
    try (InputStream in = Files.newInputStream(certificate)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      trusted.setCertificateEntry(
          "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(certificate + " is no certificate that can be used", e);
    }
  }

  /** Makes an object. */
  public void create(String path, Map<String, ?> object) throws IOException, InterruptedException {
    String _ = send("POST", path, "application/json", JSON.writeValueAsString(object));
  }

  /** Makes an object from a manifest. */
  void createFromYaml(String path, String manifest) throws IOException, InterruptedException {
    String _ = send("POST", path, "application/yaml", manifest);
  }

  /** Changes these fields of an object, and no others (RFC 7396). */
  public void patch(String path, Map<String, ?> fields) throws IOException, InterruptedException {
    String _ = send("PATCH", path, "application/merge-patch+json", JSON.writeValueAsString(fields));
  }

  /** What is there. */
  public String get(String path) throws IOException, InterruptedException {
    return send("GET", path, "application/json", "");
  }

  /** All objects of a kind, as one list. */
  public JsonNode list(String path) throws IOException, InterruptedException {
    return parsed(get(path));
  }

  /**
   * Each change of the objects of a kind as it comes, until the server ends it; close it. Where it
   * cannot go on from there, the last one is a {@code Status}.
   *
   * @param path of all objects of the kind
   * @param since the version of a list, or of the last change that was seen
   * @param atMost how long the server goes on, in whole seconds; it may end sooner
   */
  public Stream<JsonNode> watch(String path, String since, Duration atMost)
      throws IOException, InterruptedException {
    String query =
        "?watch=1&resourceVersion=%s&timeoutSeconds=%d"
            .formatted(since, Math.max(1, atMost.toSeconds()));
    HttpResponse<Stream<String>> answer =
        http.send(request(path + query).build(), BodyHandlers.ofLines());
    return answer.body().map(ApiClient::parsed).map(event -> event.path("object"));
  }

  private static JsonNode parsed(String line) {
    try {
      return JSON.readTree(line);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the API server sent " + line, e);
    }
  }

  /** How many requests the server has had since it began, from everybody and from itself. */
  public long requests() throws IOException, InterruptedException {
    return get("/metrics")
        .lines()
        .filter(line -> line.startsWith("apiserver_request_total{"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private String send(String method, String path, String type, String body)
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        http.send(
            request(path)
                .header("Content-Type", type)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
            BodyHandlers.ofString());
    if (answer.statusCode() / 100 != 2) {
      throw new IOException(
          "%s %s: HTTP %d: %s".formatted(method, path, answer.statusCode(), answer.body()));
    }
    return answer.body();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(server.resolve(path)).header("Authorization", "Bearer " + token);
  }

  @Override
  public void close() {
    http.shutdownNow();
    http.close();
  }
}
