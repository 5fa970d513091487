package dev.zonekeeper.elect.kubernetes;

import dev.zonekeeper.elect.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;

/** The API server, as the pod's service account reaches it. */
public final class Api implements AutoCloseable {
  /** Metadata alone: a whole pod is some 10 KiB. */
  private static final String METADATA =
      "application/json;as=PartialObjectMetadata%s;g=meta.k8s.io;v=v1";

  private static final int LONGEST_REASON = 300;

  /** So many objects of a collection are read at once, if they have no more octets than that. */
  private static final int PART = 20;

  private static final int PART_OCTETS = 512 * 1024;

  private final URI server;
  private final Path token;
  private final Duration limit;
  private final Path authorities;
  private HttpClient client;
  private boolean isClosed;
  private byte[] authoritiesRead;

  private Api(URI server, Path serviceAccount, Duration limit) throws IOException {
    this.server = server;
    this.token = serviceAccount.resolve("token");
    this.authorities = serviceAccount.resolve("ca.crt");
    this.limit = limit;
    this.client = connect();
  }

  /** A client has threads of its own: one for each failure would use up the pod's memory. */
  private synchronized void heedOtherAuthorities() throws IOException {
    if (!Arrays.equals(authoritiesRead, Files.readAllBytes(authorities))) {
      HttpClient before = client;
      client = connect();
      before.shutdown();
    }
  }

  /** One that could not start a thread, at the pod's limit of them, has ended for good. */
  private synchronized HttpClient client() throws IOException {
    if (client.isTerminated() && !isClosed) {
      client = connect();
    }
    return client;
  }

  private HttpClient connect() throws IOException {
    authoritiesRead = Files.readAllBytes(authorities);
    return HttpClient.newBuilder()
        // A connection that leads nowhere is given up with the request that noticed it.
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(limit)
        .sslContext(trusting(authorities))
        .build();
  }

  /**
   * The API server of the cluster that this pod is in.
   *
   * @param serviceAccount the folder with the account's {@code token} and {@code ca.crt}
   * @param limit for one request
   * @throws IOException this is no pod, or it has no service account
   */
  public static Api ofPod(Map<String, String> environment, Path serviceAccount, Duration limit)
      throws IOException {
    String host = environment.get("KUBERNETES_SERVICE_HOST");
    if (host == null || host.isEmpty()) {
      throw new IOException(
          "this is no pod: KUBERNETES_SERVICE_HOST is not set; --lease-file is for processes on one"
              + " machine");
    }
    Path token = serviceAccount.resolve("token");
    if (!Files.isReadable(token)) {
      throw new IOException(
          token + ": no token; the pod needs a service account and automountServiceAccountToken");
    }
    URI server =
        URI.create(
            "https://%s:%s"
                .formatted(
                    host.contains(":") ? "[" + host + "]" : host,
                    environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443")));
    return new Api(server, serviceAccount, limit);
  }

  private static SSLContext trusting(Path authorities) throws IOException {
    try (InputStream in = Files.newInputStream(authorities)) {
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        trusted.setCertificateEntry("ca" + trusted.size(), one);
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, factory.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(authorities + ": no certificates: " + e.getMessage(), e);
    }
  }

  /** An object, or nothing if there is none. */
  Optional<Json> get(String path) throws IOException {
    try {
      return Optional.of(read(path));
    } catch (Refused refused) {
      if (refused.isNotFound()) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  /** An object, or what is in a collection. */
  Json read(String path) throws IOException {
    return send("GET", path, "application/json", Optional.empty());
  }

  /** An object's metadata. */
  Json metadata(String path) throws IOException {
    return send("GET", path, METADATA.formatted(""), Optional.empty()).get("metadata");
  }

  /**
   * Looks at the metadata of what is in a collection, a part at a time: there may be thousands of
   * pods, and this process has little memory.
   *
   * @param path with a query
   */
  void forEachMetadata(String path, Visitor visitor) throws IOException {
    String next = "";
    int singly = 0;
    do {
      String rest = path + "&continue=" + next;
      Optional<Json> part = singly > 0 ? Optional.empty() : smallPart(rest);
      Json list;
      if (part.isPresent()) {
        list = part.get();
      } else {
        list = send("GET", rest + "&limit=1", METADATA.formatted("List"), Optional.empty());
        singly = (singly + 1) % PART;
      }
      for (Json each : list.get("items").items()) {
        visitor.visit(each.get("metadata"));
      }
      next = list.get("metadata").get("continue").text();
    } while (!next.isEmpty());
  }

  /** Nothing if it may be too large: read, a few huge objects would fill the heap. */
  private Optional<Json> smallPart(String path) throws IOException {
    HttpRequest request =
        request(path + "&limit=" + PART).header("Accept", METADATA.formatted("List")).build();
    try {
      return Optional.of(
          send(request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), PART_OCTETS)));
    } catch (Refused refused) {
      throw refused;
    } catch (IOException mayBeTooLarge) {
      return Optional.empty();
    }
  }

  /** Is shown one object's metadata after the other. */
  @FunctionalInterface
  interface Visitor {
    void visit(Json metadata) throws IOException;
  }

  Json create(String path, Map<String, ?> object) throws IOException {
    return send("POST", path, "application/json", Optional.of(object));
  }

  /** Changes what is in the patch (RFC 7396), if the object has the patch's resource version. */
  Json patch(String path, Map<String, ?> patch) throws IOException {
    return send("PATCH", path, "application/json", Optional.of(patch));
  }

  /** As {@link #patch}; what comes back is metadata alone. */
  void patchMetadata(String path, Map<String, ?> patch) throws IOException {
    send("PATCH", path, METADATA.formatted(""), Optional.of(patch));
  }

  /** Changes an object's status; conditions of other types stay. */
  void patchStatus(String path, Map<String, ?> status) throws IOException {
    patchMetadata(path + "/status", Map.of("status", status));
  }

  private Json send(String method, String path, String accept, Optional<Map<String, ?>> body)
      throws IOException {
    HttpRequest.Builder request = request(path).header("Accept", accept);
    if (body.isPresent()) {
      String merge = (body.get().containsKey("status") ? "strategic-" : "") + "merge-patch+json";
      String type = method.equals("PATCH") ? merge : "json";
      request
          .header("Content-Type", "application/" + type)
          .method(method, BodyPublishers.ofByteArray(Json.write(body.get())));
    }
    return send(request.build(), BodyHandlers.ofByteArray());
  }

  private Json send(HttpRequest request, HttpResponse.BodyHandler<byte[]> body) throws IOException {
    HttpResponse<byte[]> answer = exchange(request, body);
    Json said = parse(answer.body());
    if (answer.statusCode() >= 300) {
      throw new Refused(answer.statusCode(), reason(said));
    }
    if (!said.has("metadata")) {
      throw new IOException(server + " answers with something that is no object of Kubernetes");
    }
    return said;
  }

  private static Json parse(byte[] body) {
    try {
      return Json.of(body);
    } catch (IOException notJson) {
      return new Json("");
    }
  }

  private static String reason(Json status) {
    String message = status.get("message").text();
    return message.isEmpty()
        ? "no reason given"
        : message.substring(0, Math.min(message.length(), LONGEST_REASON));
  }

  /** What happens to objects from now on, one JSON object a line, until the server ends it. */
  InputStream watch(String path) throws IOException {
    HttpRequest request = request(path).header("Accept", "application/json").build();
    HttpResponse<InputStream> answer = exchange(request, BodyHandlers.ofInputStream());
    if (answer.statusCode() != 200) {
      answer.body().close(); // to read it has no limit, and it may never come
      throw new Refused(answer.statusCode(), "the API server refuses it");
    }
    return answer.body();
  }

  /** The kubelet replaces the token long before it expires, so it is read for each request. */
  private HttpRequest.Builder request(String path) throws IOException {
    return HttpRequest.newBuilder(server.resolve(path))
        .header("Authorization", "Bearer " + Files.readString(token).strip());
  }

  /** The request's own limit ends with the headers of the answer; this one is for all of it. */
  private <T> HttpResponse<T> exchange(HttpRequest request, HttpResponse.BodyHandler<T> body)
      throws IOException {
    CompletableFuture<HttpResponse<T>> answer = client().sendAsync(request, body);
    try {
      return answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (TimeoutException e) {
      answer.cancel(true);
      throw new IOException(server + " does not answer within " + limit.toMillis() + " ms", e);
    } catch (ExecutionException e) {
      Throwable cause = e.getCause();
      if (cause instanceof SSLException) {
        heedOtherAuthorities();
      }
      String why = cause.getMessage() == null ? "it cannot be reached" : cause.getMessage();
      throw new IOException(server + ": " + why, cause);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    client.shutdownNow();
  }
}
