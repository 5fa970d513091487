package dev.zonekeeper.campaign.load;

import dev.zonekeeper.dns.TsigKey;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** A client that asks for a zone more often than a key may, and reads nothing. */
public final class UnreadTransfers implements Closeable {
  private static final int CONNECTIONS = 4;
  private static final int ON_EACH = 50;
  private static final int CONNECT_MILLIS = 1000;
  private static final int LEAST_BUFFER = 1024;

  private final List<Socket> sockets = new ArrayList<>();

  private UnreadTransfers() {}

  /** Asks; empty if the server is not there. */
  public static Optional<UnreadTransfers> at(Server server, Name zone, TsigKey key)
      throws IOException {
    Optional<InetSocketAddress> address = server.address().get();
    if (address.isEmpty()) {
      return Optional.empty();
    }
    UnreadTransfers unread = new UnreadTransfers();
    try {
      for (int i = 0; i < CONNECTIONS; i++) {
        unread.ask(address.get(), zone, key);
      }
      return Optional.of(unread);
    } catch (IOException notThere) {
      unread.close();
      return Optional.empty();
    }
  }

  private void ask(InetSocketAddress server, Name zone, TsigKey key) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(LEAST_BUFFER);
    socket.connect(server, CONNECT_MILLIS);
    for (int i = 0; i < ON_EACH; i++) {
      Message query = Message.newQuery(Record.newRecord(zone, Type.AXFR, DClass.IN));
      key.tsig().apply(query, null);
      socket.getOutputStream().write(Wire.framed(query.toWire()));
    }
  }

  /** Hangs up. */
  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
