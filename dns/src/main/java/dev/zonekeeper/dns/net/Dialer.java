package dev.zonekeeper.dns.net;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Opens connections and says hello on them.
 *
 * @param places where the other side may be now, at least one
 */
record Dialer(Supplier<List<InetSocketAddress>> places, Optional<DnsPool.Hello> hello) {

  /**
   * Opens a connection. All places are tried at once, and the first that answers as it should is
   * taken: one where nobody answers holds up nothing.
   *
   * @param atMost how long to connect, and again to wait for the answer to the hello
   */
  Socket dial(Duration atMost) throws NotSentException {
    List<InetSocketAddress> now = places.get();
    if (now.size() == 1) {
      return dial(now.getFirst(), atMost);
    }
    AtomicBoolean isTaken = new AtomicBoolean();
    try (ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor()) {
      return calls.invokeAny(
          now.stream()
              .<Callable<Socket>>map(place -> () -> first(dial(place, atMost), isTaken))
              .toList());
    } catch (ExecutionException e) {
      throw new NotSentException(e.getCause().getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NotSentException("interrupted while connecting to " + now, e);
    }
  }

  /** Two may answer at the same moment, and one is enough. */
  private static Socket first(Socket socket, AtomicBoolean isTaken) throws IOException {
    if (isTaken.getAndSet(true)) {
      closeQuietly(socket);
      throw new IOException("another place has answered");
    }
    return socket;
  }

  private Socket dial(InetSocketAddress to, Duration atMost) throws NotSentException {
    if (to.isUnresolved()) {
      throw new NotSentException(to.getHostString() + " has no address now");
    }
    Socket socket = new Socket();
    try {
      int millis = Math.toIntExact(Math.max(1, atMost.toMillis()));
      socket.setTcpNoDelay(true);
      socket.connect(to, millis);
      if (to.equals(socket.getLocalSocketAddress())) { // the kernel chose that very port
        socket.setSoLinger(true, 0); // or who is to listen there would find it taken for a minute
        throw new IOException("nobody listens");
      }
      if (hello.isPresent()) {
        socket.setSoTimeout(millis);
        greet(socket, hello.get());
        socket.setSoTimeout(0);
      }
      return socket;
    } catch (IOException e) {
      closeQuietly(socket);
      throw new NotSentException("no connection to " + to + ": " + e.getMessage(), e);
    }
  }

  static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // it is gone either way
    }
  }

  private void greet(Socket socket, DnsPool.Hello greeting) throws IOException {
    byte[] message = greeting.message();
    TcpFrames.write(socket.getOutputStream(), message);
    // Not buffered: nothing may be read beyond the answer.
    Optional<byte[]> answer = TcpFrames.read(socket.getInputStream());
    if (answer.isEmpty() || !greeting.accepts(message, answer.get())) {
      throw new IOException("the peer did not answer the hello as expected");
    }
  }
}
