package dev.zonekeeper.campaign.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Update;

/** What is odd can be written all the same. */
class TenantTest {
  private static final Name ZONE = Name.fromConstantString("a.example.");

  @Test
  void what_is_huge_fits_into_a_message_however_it_is_spelled() throws IOException {
    TsigKey key = TsigKey.generate("k.", new SecureRandom());
    UpdateClient client = new UpdateClient(key, Wire.TCP, Duration.ZERO);
    Name longest =
        Names.below(OddRecords.LABELS.getLast().formatted(123_456), OddRecords.top(ZONE));
    for (String text : OddRecords.HUGE) {
      for (boolean compressed : List.of(true, false)) {
        Update update = new Update(ZONE);
        OddRecords.of(longest, 60, text).forEach(update::add);

        byte[] bytes = client.signed(update, compressed).bytes();

        assertThat(bytes.length).isLessThanOrEqualTo(Message.MAXLENGTH);
        assertThat(key.tsig().verify(new Message(bytes), bytes, null)).isEqualTo(Rcode.NOERROR);
      }
    }
  }
}
