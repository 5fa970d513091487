package dev.zonekeeper.e2e;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A way to a TCP port of this machine that can be cut, for a server that other tests use, too. */
final class Relay implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> clients = new CopyOnWriteArrayList<>();
  private volatile boolean isCut;

  Relay(int to) throws IOException {
    Thread.ofVirtual().start(() -> accept(to));
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Ends all connections, and those that come until {@link #mend}. */
  void cut() throws IOException {
    isCut = true;
    for (Socket client : clients) {
      client.close();
    }
  }

  void mend() {
    isCut = false;
  }

  private void accept(int to) {
    try {
      while (true) {
        Socket client = listener.accept();
        clients.add(client);
        if (isCut) {
          client.close();
        } else {
          Socket server = new Socket(listener.getInetAddress(), to);
          Thread.ofVirtual().start(() -> pass(client, server));
          Thread.ofVirtual().start(() -> pass(server, client));
        }
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private static void pass(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // Both ends learn of it.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut();
  }
}
