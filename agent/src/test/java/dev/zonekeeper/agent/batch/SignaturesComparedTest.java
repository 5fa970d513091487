package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.TsigKey;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

/**
 * Whether a signature is good is said as {@code named} says it (RFC 8945 section 5.2), though it
 * sees only ours: each update here waits with others that are good.
 */
class SignaturesComparedTest {
  private static final TsigKey KEY = RandomUpdates.ALL;

  @TempDir private Path folder;
  private Comparison compare;
  private final List<byte[]> messages = new ArrayList<>();

  @BeforeEach
  void start() throws Exception {
    compare = new Comparison(folder);
    good();
    good();
  }

  @AfterEach
  void end() {
    compare.close();
  }

  @Test
  void a_signature_is_good_or_not_as_named_says() throws Exception {
    message(tsig -> with(tsig, tsig.getTimeSigned().minusSeconds(10), tsig.getSignature()));
    message(tsig -> with(tsig, tsig.getTimeSigned(), new byte[0]));
    for (int octets : new int[] {1, 9, 10, 15, 16, 20, 31}) {
      message(tsig -> with(tsig, tsig.getTimeSigned(), Arrays.copyOf(tsig.getSignature(), octets)));
    }
    message(tsig -> with(tsig, tsig.getTimeSigned(), Arrays.copyOf(tsig.getSignature(), 33)));
    message(tsig -> with(tsig, tsig.getTimeSigned(), new byte[32]));
    signedAgo(320);
    signedAgo(-320);
    signedAgo(200);
    for (Name algorithm : List.of(TSIG.HMAC_SHA512, TSIG.HMAC_SHA1, TSIG.HMAC_SHA256_128)) {
      signed(new TSIG(algorithm, KEY.name(), KEY.secret()));
    }
    signed(new TSIG(TSIG.HMAC_SHA256, Name.fromConstantString("ALL."), KEY.secret()));
    signed(new TSIG(TSIG.HMAC_SHA256, Name.fromConstantString("al."), KEY.secret()));
    twice();
    unsigned();
    underAnotherId();
    good();

    compare.of(messages);

    System.out.println("signatures compared: " + compare.seen());
    assertThat(compare.seen()).containsKeys("NOERROR", "NOTAUTH", "FORMERR", "REFUSED");
    assertThat(compare.seen().keySet()).anyMatch(each -> each.startsWith("together"));
  }

  private Message update() {
    int id = messages.size();
    Update update = new Update(NamedFixture.ZONE);
    Name name = Name.fromConstantString("n" + id + ".example.com.");
    update.add(new TXTRecord(name, DClass.IN, 60, "text"));
    update.getHeader().setID(id);
    return update;
  }

  private void good() {
    Message update = update();
    update.setTSIG(KEY.tsig());
    messages.add(update.toWire(65_535));
  }

  private void unsigned() {
    messages.add(update().toWire());
  }

  private void message(UnaryOperator<TSIGRecord> damage) {
    Message update = update();
    TSIGRecord good = KEY.tsig().generate(update, update.toWire(), Rcode.NOERROR, null);
    update.addRecord(damage.apply(good), Section.ADDITIONAL);
    messages.add(update.toWire());
  }

  private void signed(TSIG key) {
    Message update = update();
    update.setTSIG(key);
    messages.add(update.toWire(65_535));
  }

  private void signedAgo(int seconds) {
    Clock clock = Clock.offset(Clock.systemUTC(), Duration.ofSeconds(-seconds));
    SecretKeySpec secret = new SecretKeySpec(KEY.secret(), "HmacSHA256");
    signed(new TSIG(TSIG.HMAC_SHA256, KEY.name(), secret, clock));
  }

  private void twice() {
    Message update = update();
    Record once = KEY.tsig().generate(update, update.toWire(), Rcode.NOERROR, null);
    update.addRecord(once, Section.ADDITIONAL);
    update.addRecord(
        KEY.tsig().generate(update, update.toWire(), Rcode.NOERROR, null), Section.ADDITIONAL);
    messages.add(update.toWire());
  }

  private void underAnotherId() {
    Message update = update();
    int id = update.getHeader().getID();
    update.getHeader().setID(4711);
    update.setTSIG(KEY.tsig());
    byte[] bytes = update.toWire(65_535);
    bytes[0] = 0;
    bytes[1] = (byte) id;
    messages.add(bytes);
  }

  private static TSIGRecord with(TSIGRecord tsig, Instant time, byte[] signature) {
    return new TSIGRecord(
        tsig.getName(),
        DClass.ANY,
        0,
        tsig.getAlgorithm(),
        time,
        Duration.ofMinutes(5),
        signature,
        tsig.getOriginalID(),
        tsig.getError(),
        tsig.getOther());
  }
}
