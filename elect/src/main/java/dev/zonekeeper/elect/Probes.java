package dev.zonekeeper.elect;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * {@code /readyz/leader} over HTTP: 200 where the program leads, 503 elsewhere, with the reason. A
 * process that stands still does not answer, which a file would. {@code /readyz/candidate}: 200
 * once this replica takes part.
 */
final class Probes implements AutoCloseable {
  /** Each that is being read takes some 100 KiB of a small heap; the others wait. */
  private static final int AT_A_TIME = 16;

  private final HttpServer server;

  private Probes(HttpServer server) {
    this.server = server;
  }

  static Probes start(InetSocketAddress at, Candidate candidate) throws IOException {
    HttpServer server = HttpServer.create(at, 512);
    server.createContext(
        "/readyz/leader",
        exchange -> {
          Candidate.Standing standing = candidate.standing();
          answer(exchange, standing.leads(), standing.why());
        });
    server.createContext(
        "/readyz/candidate",
        exchange -> answer(exchange, candidate.takesPart(), candidate.standing().why()));
    // One that asks and says no more must not keep the others waiting.
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            AT_A_TIME, AT_A_TIME, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    threads.allowCoreThreadTimeOut(true);
    server.setExecutor(threads);
    server.start();
    return new Probes(server);
  }

  private static void answer(HttpExchange exchange, boolean isSo, String why) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Connection", "close"); // an idle one keeps its buffers
      if (!exchange.getRequestURI().getPath().equals(exchange.getHttpContext().getPath())) {
        exchange.sendResponseHeaders(404, -1);
        return;
      }
      byte[] body = (why + "\n").getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      boolean isHead = exchange.getRequestMethod().equals("HEAD");
      exchange.sendResponseHeaders(isSo ? 200 : 503, isHead ? -1 : body.length);
      if (!isHead) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
