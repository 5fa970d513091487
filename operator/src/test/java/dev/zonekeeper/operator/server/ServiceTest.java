package dev.zonekeeper.operator.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.dns.net.TcpFrames;
import dev.zonekeeper.operator.content.Updates;
import java.io.EOFException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** A Service gives the first socket to a member that hangs, and the others to one that answers. */
class ServiceTest {
  private static final Name ZONE = Name.fromConstantString("example.");
  private static final SOARecord SOA = new SOARecord(ZONE, DClass.IN, 1, ZONE, ZONE, 7, 1, 1, 1, 1);

  private final AtomicInteger updates = new AtomicInteger();

  @Test
  void an_update_goes_to_the_one_that_answers_and_to_no_other() throws IOException {
    try (ServerSocket socket = byTcp()) {
      service(socket.getLocalSocketAddress()).update(ZONE, Updates.ofNothing(ZONE));
    }
    assertThat(updates).hasValue(1);
  }

  @Test
  void so_does_a_transfer() throws IOException {
    List<Record> records = new ArrayList<>();
    try (ServerSocket socket = byTcp()) {
      service(socket.getLocalSocketAddress()).transfer(ZONE, records::add);
    }
    assertThat(records).containsExactly(SOA);
  }

  @Test
  void and_a_query() throws IOException {
    try (DatagramSocket socket = byUdp()) {
      assertThat(service(socket.getLocalSocketAddress()).soa(ZONE)).isEqualTo(SOA);
    }
  }

  @Test
  void and_the_queries_for_serials() throws IOException {
    try (DatagramSocket socket = byUdp()) {
      assertThat(Serials.of(service(socket.getLocalSocketAddress()), List.of(ZONE)))
          .containsEntry(ZONE, 7L);
    }
  }

  private static NameServer service(SocketAddress at) {
    return NameServer.service((InetSocketAddress) at, Optional.empty());
  }

  private ServerSocket byTcp() throws IOException {
    ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    untilClosed(() -> {
      for (boolean hangs = true; ; hangs = false) {
        serve(socket.accept(), hangs);
      }
    });
    return socket;
  }

  private void serve(Socket client, boolean hangs) {
    untilClosed(() -> {
      try (client) {
        while (!client.isClosed()) {
          byte[] answer =
              answer(TcpFrames.read(client.getInputStream()).orElseThrow(EOFException::new));
          if (!hangs) {
            TcpFrames.write(client.getOutputStream(), answer);
          }
        }
      }
    });
  }

  private DatagramSocket byUdp() throws IOException {
    DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    untilClosed(() -> {
      for (boolean hangs = true; ; hangs = false) {
        DatagramPacket packet = new DatagramPacket(new byte[512], 512);
        socket.receive(packet);
        packet.setData(answer(packet.getData()));
        if (!hangs) {
          socket.send(packet);
        }
      }
    });
    return socket;
  }

  private byte[] answer(byte[] request) throws IOException {
    Message message = new Message(request);
    message.getHeader().setFlag(Flags.QR);
    if (message.getHeader().getOpcode() == Opcode.UPDATE) {
      updates.incrementAndGet();
    } else {
      message.addRecord(SOA, Section.ANSWER);
      if (message.getQuestion().getType() == Type.AXFR) {
        message.addRecord(SOA, Section.ANSWER);
      }
    }
    return message.toWire();
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void untilClosed(Work work) {
    Thread.startVirtualThread(() -> {
      try {
        work.run();
      } catch (IOException _) {
        // the test is over
      }
    });
  }
}
