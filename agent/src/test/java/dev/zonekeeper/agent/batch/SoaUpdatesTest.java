package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Update;

/** A client may change all of the SOA record but its serial. */
class SoaUpdatesTest extends WithBatches {
  @Test
  void a_client_changes_all_of_the_soa_record_but_its_serial() throws Exception {
    named = this::asNamed;
    byte[] update = Updates.settingSoa(Soa.of("ns2", 2_026_121_800));

    byte[] answer = commit(update);

    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns2", 65_541));
    assertThat(
            Updates.KEY.tsig().verify(new Message(answer), answer, new Message(update).getTSIG()))
        .isEqualTo(Rcode.NOERROR);
  }

  @Test
  void an_update_of_the_soa_record_with_a_flag_set_gets_a_serial_of_ours_too() throws Exception {
    named = this::asNamed;
    Update update = new Update(NamedFixture.ZONE);
    update.add(Soa.of("ns2", 2_026_121_800));
    update.getHeader().setFlag(Flags.RD);

    commit(Updates.signed(update));

    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns2", 65_541));
  }

  /** As under the rule "zonesub ANY(1)". */
  @Test
  void an_soa_record_that_named_has_passed_over_for_another_reason_is_not_set() throws Exception {
    commit(Updates.settingSoa(Soa.of("ns2", 1)));

    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns1", 65_540));
  }

  /** BADVERS has the four bits of NOERROR, and named says it before it asks for any rights. */
  @Test
  void an_soa_record_that_named_has_not_looked_at_is_not_set() throws Exception {
    named =
        (message, timeout) -> {
          Message answer = unsigned(message, Rcode.NOERROR);
          answer.addRecord(new OPTRecord(1232, Rcode.BADVERS >> 4, 0), Section.ADDITIONAL);
          answer.setTSIG(Updates.KEY.tsig(), Rcode.NOERROR, read(message).getTSIG());
          return answer.toWire(65_535);
        };

    commit(Updates.settingSoa(Soa.of("ns2", 1)));

    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns1", 65_540));
  }

  /** Proxies do that (RFC 8945 section 4.2). */
  @Test
  void the_answer_to_an_update_of_the_soa_record_has_the_id_that_it_came_with() throws Exception {
    named = this::asNamed;
    byte[] update = Updates.settingSoa(Soa.of("ns2", 1));
    update[0]++;

    assertThat(commit(update)).startsWith(update[0], update[1]);
  }

  /** named says nothing when it passes over an SOA record because of its serial. */
  @ParameterizedTest
  @ValueSource(longs = {65_541, 131_072})
  void a_serial_that_is_raised_meanwhile_does_not_undo_it(long serial) throws Exception {
    named =
        (message, timeout) -> {
          soa.raiseTo(serial);
          return asNamed(message, timeout);
        };
    commit(Updates.settingSoa(Soa.of("ns2", 1)));
    assertThat(soa.soa(NamedFixture.ZONE)).contains(Soa.of("ns2", serial + 1));
  }

  @Test
  void one_that_is_raised_again_and_again_gets_no_acknowledgement() {
    named =
        (message, timeout) -> {
          soa.raiseTo(65_540 + sent.size());
          return asNamed(message, timeout);
        };

    assertThatThrownBy(() -> commit(Updates.settingSoa(Soa.of("ns2", 1))))
        .isInstanceOf(OutcomeUnknownException.class);
  }

  private byte[] asNamed(byte[] message, Duration timeout) {
    if (!soa.soa(NamedFixture.ZONE).stream()
        .toList()
        .containsAll(read(message).getSection(Section.PREREQ))) {
      return answer(message, Rcode.NXRRSET);
    }
    read(message).getSection(Section.UPDATE).stream()
        .map(SOARecord.class::cast)
        .forEach(soa::replaceSoa);
    return answer(message, Rcode.NOERROR);
  }
}
