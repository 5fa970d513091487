package dev.zonekeeper.operator.server;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.TcpFrames;
import dev.zonekeeper.operator.content.Updates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.TSIGRecord;

/** An update counts as done only by an answer that is signed for it (RFC 8945 5.4). */
class NameServerTest {
  private static final Name ZONE = Name.fromConstantString("example.");
  private static final TsigKey KEY = TsigKey.generate("key", new SecureRandom());

  @Test
  void an_answer_signed_with_the_key_is_believed() {
    assertThatCode(() -> update(KEY.tsig()::apply)).doesNotThrowAnyException();
  }

  @Test
  void not_one_without_a_signature() {
    assertIsNotBelieved((_, _) -> {});
  }

  @Test
  void nor_one_signed_with_another_secret() {
    assertIsNotBelieved(TsigKey.generate("key", new SecureRandom()).tsig()::apply);
  }

  @Test
  void nor_one_that_is_not_signed_for_this_update() {
    assertIsNotBelieved((answer, _) -> KEY.tsig().apply(answer, null));
  }

  private static void assertIsNotBelieved(BiConsumer<Message, TSIGRecord> sign) {
    assertThatThrownBy(() -> update(sign))
        .isInstanceOf(ServerFailure.class)
        .hasMessageEndingWith("its answer is not signed as it must be");
  }

  /** At a server that says NOERROR. */
  private static void update(BiConsumer<Message, TSIGRecord> sign) throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> answer(socket, sign));
      var at = new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
      new NameServer(at, Optional.of(KEY)).update(ZONE, Updates.ofNothing(ZONE));
    }
  }

  private static void answer(ServerSocket socket, BiConsumer<Message, TSIGRecord> sign) {
    try (Socket client = socket.accept()) {
      Message update = new Message(TcpFrames.read(client.getInputStream()).orElseThrow());
      Message answer = new Message(update.getHeader().getID());
      answer.getHeader().setFlag(Flags.QR);
      answer.getHeader().setOpcode(Opcode.UPDATE);
      sign.accept(answer, update.getTSIG());
      TcpFrames.write(client.getOutputStream(), answer.toWire());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
