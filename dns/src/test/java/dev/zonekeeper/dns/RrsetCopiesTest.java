package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.dns.RrsetCopies.Rrset;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class RrsetCopiesTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");

  @Test
  void an_answer_does_not_tell_of_a_name_below_a_dname() throws IOException {
    assertThat(tells("www.old", "old DNAME new", "www.old CNAME www.new")).isFalse();
  }

  /** A wildcard gives that answer for every new name, whoever has set it. */
  @Test
  void it_does_of_an_alias_wherever_that_leads() throws IOException {
    assertThat(tells("a", "a CNAME www.old", "old DNAME new", "www.old CNAME www.new")).isTrue();
  }

  private static boolean tells(String owner, String... records) throws IOException {
    Message answer = new Message();
    answer.getHeader().setFlag(Flags.AA);
    for (String record : records) {
      String[] words = record.split(" ", -1);
      Name name = Name.fromString(words[0], ZONE);
      answer.addRecord(
          Record.fromString(name, Type.value(words[1]), DClass.IN, 60, words[2], ZONE),
          Section.ANSWER);
    }
    return new RrsetCopies(List.of())
        .take(new Rrset(Name.fromString(owner, ZONE), Type.TXT), answer.toWire());
  }
}
