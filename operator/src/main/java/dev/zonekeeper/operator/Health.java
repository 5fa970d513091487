package dev.zonekeeper.operator;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/** Answers the kubelet: {@code /livez} and {@code /readyz}. */
public final class Health implements AutoCloseable {
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private final HttpServer server;

  /** Answers from now on. */
  public Health(int port, BooleanSupplier isAlive, BooleanSupplier isReady) throws IOException {
    this.server = HttpServer.create(new InetSocketAddress(port), 0);
    answer("/livez", isAlive);
    answer("/readyz", isReady);
    // One that asks and says no more must not keep the kubelet waiting.
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  private void answer(String path, BooleanSupplier isGood) {
    var _ =
        server.createContext(
            path,
            request -> {
              boolean good = isGood.getAsBoolean();
              byte[] text = (good ? "ok\n" : "no\n").getBytes(StandardCharsets.US_ASCII);
              request.sendResponseHeaders(good ? OK : UNAVAILABLE, text.length);
              try (var body = request.getResponseBody()) {
                body.write(text);
              }
            });
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
