package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class QuestionTest {
  private static final Name LONGEST = Name.fromConstantString("A.".repeat(127));

  private final Question question = new Question(LONGEST, Type.ANY);

  @Test
  void the_query_is_that_of_dnsjava() {
    byte[] query = question.query();

    Message expected = Message.newQuery(Record.newRecord(LONGEST, Type.ANY, DClass.IN));
    expected.getHeader().setID(Wire.id(query));
    expected.getHeader().unsetFlag(Flags.RD);
    expected.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);
    assertThat(query).isEqualTo(expected.toWire());
  }

  @Test
  void no_data_tells_that_the_name_has_nothing() {
    assertThat(UpdateExtent.recordsAt(LONGEST, question.noData())).hasValue(0);
  }
}
