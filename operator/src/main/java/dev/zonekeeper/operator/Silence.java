package dev.zonekeeper.operator;

import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.ServerFailure;
import dev.zonekeeper.operator.server.ServerFailure.Reason;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Which servers do not answer: who asks one of them would wait, and others with him. */
final class Silence {
  private static final Duration LEFT_ALONE = Duration.ofSeconds(5);

  private final Map<InetSocketAddress, Noted> silent = new ConcurrentHashMap<>();

  private record Noted(long at, ServerFailure failure) {}

  /**
   * Passes if there is sense in asking.
   *
   * @throws ServerFailure it was silent a moment ago
   */
  void check(NameServer server) throws ServerFailure {
    if (isSilent(server)) {
      ServerFailure failure = silent.get(server.at()).failure;
      throw new ServerFailure(Reason.UNREACHABLE, failure.getMessage(), failure);
    }
  }

  boolean isSilent(NameServer server) {
    Noted noted = silent.get(server.at());
    return noted != null && System.nanoTime() - noted.at < LEFT_ALONE.toNanos();
  }

  /** Notes why a server did not do what it was asked for, if that is silence. */
  void note(NameServer server, ServerFailure failure) {
    boolean isSilence =
        failure.getCause() instanceof SocketTimeoutException
            || failure.getCause() instanceof ConnectException;
    if (failure.reason() == Reason.UNREACHABLE && isSilence) {
      silent.put(server.at(), new Noted(System.nanoTime(), failure));
    }
  }
}
