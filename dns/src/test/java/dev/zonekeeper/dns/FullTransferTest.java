package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.dns.net.OwnConnection;
import dev.zonekeeper.dns.net.TcpFrames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;
import org.xbill.DNS.Type;

/** The server signs with dnsjava. */
@Timeout(60)
class FullTransferTest {
  private static final Duration LONG = Duration.ofHours(1);
  private static final Name ZONE = Name.fromConstantString("example.");
  private static final TsigKey KEY = TsigKey.generate("key", new SecureRandom());
  private static final Record SOA = new SOARecord(ZONE, DClass.IN, 60, ZONE, ZONE, 1, 1, 1, 1, 1);
  private static final Record A =
      new ARecord(ZONE, DClass.IN, 60, InetAddress.ofLiteral("192.0.2.1"));

  @ParameterizedTest
  @CsvSource({
    "APL, 0002600c00000000000000000000ffff", // 2:::ffff:0:0/96
    "GPOS, 03666172033230300130",
    "LOC, 01000000000000000000000000000000", // of version 1
  })
  void a_record_that_dnsjava_cannot_hold_comes_as_it_is(String type, String hex) throws Exception {
    byte[] data = HexFormat.of().parseHex(hex);
    Record odd = new OpaqueRecord(ZONE.toWire(), Type.value(type), DClass.IN, 60, data);

    List<Record> got = transfer(List.of(SOA, odd, A, SOA), 1, _ -> {});

    assertThat(got).containsExactly(SOA, odd, A).last().isInstanceOf(ARecord.class);
    Record longer = ExactRecords.withTtl(got.get(1), 90);
    assertThat(longer.getTTL()).isEqualTo(90);
    assertThat(longer.rdataToWireCanonical()).isEqualTo(data);
  }

  @Test
  void messages_between_signed_ones_need_no_signature() throws Exception {
    assertThat(transfer(zoneOf(7), 3, _ -> {})).hasSize(6);
  }

  @Test
  void but_they_cannot_be_changed() {
    assertThatThrownBy(() -> transfer(zoneOf(7), 3, all -> all.get(1)[all.get(1).length - 1]++))
        .isInstanceOf(FullTransfer.Refused.class)
        .hasMessage("TSIG of its answer: BADSIG");
  }

  @ParameterizedTest
  @CsvSource({"0", "6"})
  void the_first_and_the_last_are_signed(int which) {
    assertThatThrownBy(
            () -> transfer(zoneOf(7), 3, all -> all.set(which, withoutSignature(all.get(which)))))
        .isInstanceOf(FullTransfer.Refused.class)
        .hasMessageStartingWith("TSIG is missing");
  }

  @Test
  void one_that_ends_early_is_no_zone() {
    assertThatThrownBy(() -> transfer(List.of(SOA, A), 1, _ -> {}))
        .hasMessage("it has ended the connection early");
  }

  @Test
  void one_with_a_server_that_hangs_is_given_up_and_its_connection_closed() throws IOException {
    try (ServerSocket hanging = listen()) {
      var own = new OwnConnection(address(hanging), Duration.ofSeconds(3));
      FullTransfer transfer = new FullTransfer(Optional.empty(), LONG);

      assertThatThrownBy(() -> transfer.run(own, ZONE, _ -> {}))
          .isInstanceOf(IOException.class)
          .hasMessage("nothing of a transfer has come for 3 s");

      hanging.setSoTimeout(10_000);
      try (Socket connection = hanging.accept()) {
        connection.setSoTimeout(10_000);
        assertThat(connection.getInputStream().readAllBytes()).as("the query").isNotEmpty();
      }
    }
  }

  private static List<Record> zoneOf(int records) {
    List<Record> all = new ArrayList<>(Collections.nCopies(records, A));
    all.set(0, SOA);
    all.set(records - 1, SOA);
    return all;
  }

  private static byte[] withoutSignature(byte[] message) {
    return TsigRr.of(message).orElseThrow().without(message);
  }

  /** With a message for each record. */
  private static List<Record> transfer(
      List<Record> records, int signEvery, Consumer<List<byte[]>> onTheWay) throws Exception {
    try (ServerSocket server = listen()) {
      Thread.startVirtualThread(() -> answer(server, records, signEvery, onTheWay));
      List<Record> got = new ArrayList<>();
      new FullTransfer(Optional.of(KEY), LONG)
          .run(new OwnConnection(address(server), LONG), ZONE, got::add);
      return got;
    }
  }

  private static void answer(
      ServerSocket server, List<Record> records, int signEvery, Consumer<List<byte[]>> onTheWay) {
    try (Socket client = server.accept()) {
      Message query = new Message(TcpFrames.read(client.getInputStream()).orElseThrow());
      var withGaps =
          TSIG.StreamGenerator.class.getDeclaredConstructor(
              TSIG.class, TSIGRecord.class, int.class);
      var sign =
          TSIG.StreamGenerator.class.getDeclaredMethod("generate", Message.class, boolean.class);
      withGaps.setAccessible(true); // in public it signs all
      sign.setAccessible(true);
      var signer = withGaps.newInstance(KEY.tsig(), query.getTSIG(), signEvery);
      List<byte[]> all = new ArrayList<>();
      for (Record record : records) {
        Message message = new Message(query.getHeader().getID());
        message.addRecord(record, Section.ANSWER);
        sign.invoke(signer, message, all.size() == records.size() - 1);
        all.add(message.toWire(Message.MAXLENGTH));
      }
      onTheWay.accept(all);
      for (byte[] message : all) {
        TcpFrames.write(client.getOutputStream(), message);
      }
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  private static InetSocketAddress address(ServerSocket server) {
    return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
  }
}
