package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.named.NamedFixture;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** No update leaves a name server with nothing but the address of a wildcard. */
class ServersOnWildcardsTest extends WithBatches {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          * A 0.0.0.1                                    | + @ NS ns.sub
          * AAAA ::1                                     | + @ NS ns.sub
          *.sub A 0.0.0.1                                | + @ NS ns.a.sub
          * A 0.0.0.1                                    | + @ NS *.sub; + @ NS ns.sub; + ns.sub A 0.0.0.2
          a TXT a                                        | + @ NS ns; + * A 0.0.0.1
          a TXT a                                        | + @ NS ns; + * A 0.0.0.1; - * CNAME
          * A 0.0.0.1; ns CNAME a                        | + @ NS ns; + ns A 0.0.0.2; - ns CNAME
          * A 0.0.0.1                                    | + @ NS ns; + ns A 0.0.0.2; - ns A
          * A 0.0.0.1                                    | + @ NS ns; + ns A 0.0.0.2; - ns A 0.0.0.2
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2             | - NS
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2             | - ns A
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2             | - ns A 0.0.0.2
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2             | - @ NS ns; - ns
          * A 0.0.0.1; @ NS ns; @ NS a.org.; ns AAAA ::2 | - @ NS; - ns
          * A 0.0.0.1; @ NS ns.a.sub; sub NS a.org.      | - sub NS a.org.
          * A 0.0.0.1; @ NS ns.sub; *.sub A 0.0.0.2      | - *.sub
          """)
  void such_an_update_does_not_reach_named(String zone, String changes) throws Exception {
    assertThat(rcodeOf(zone, changes)).isEqualTo(Rcode.REFUSED);
    assertThat(sent).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          * A 0.0.0.1                                      | + @ NS ns; + ns A 0.0.0.2         | 0
          * A 0.0.0.1                                      | + @ NS ns.example.org.            | 0
          * TXT a; ns A 0.0.0.2                            | + @ NS ns                         | 0
          * A 0.0.0.1; @ NS ns                             | + @ NS ns                         | 0
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2               | - ns A; + ns A 0.0.0.3            | 0
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2               | - ns A 0.0.0.2; + ns A 0.0.0.3    | 0
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2               | + ns A 0.0.0.3; - ns AAAA         | 0
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2               | - *; - a                          | 0
          * A 0.0.0.1; @ NS ns; @ NS a.org.; ns A 0.0.0.2  | - @ NS ns; - ns                   | 0
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2               | + @ NS a.org.; - @ NS ns          | 0
          * TXT a; @ NS ns; ns A 0.0.0.2                   | + ns A 0.0.0.3; - ns A 0.0.0.2    | 0
          * A 0.0.0.1; ns A 0.0.0.1                        | + @ NS ns                         | 1
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2; ns A 0.0.0.3 | - ns A 0.0.0.2                    | 1
          * A 0.0.0.1; @ NS ns; ns A 0.0.0.2; ns AAAA ::2  | - ns A                            | 1
          """)
  void others_do_and_few_need_a_look_at_all_of_the_zone(String zone, String changes, int looks)
      throws Exception {
    assertThat(rcodeOf(zone, changes)).isEqualTo(Rcode.NOERROR);
    assertThat(soa.transfers()).isEqualTo(looks);
  }

  /** With a rule such as {@code zonesub A(1) NS(1)} named passes over these additions. */
  @ParameterizedTest
  @ValueSource(strings = {"+ ns A 0.0.0.3; - ns A 0.0.0.2", "+ @ NS a.org.; - @ NS ns; - ns"})
  void what_is_added_before_the_last_one_is_deleted_does_not_count(String changes)
      throws Exception {
    assertThat(rcodeOf("* A 0.0.0.1; @ NS ns; ns A 0.0.0.2", changes)).isEqualTo(Rcode.REFUSED);
  }

  private int rcodeOf(String zone, String changes) throws Exception {
    List<Record> records = new ArrayList<>();
    for (String record : zone.split("; ", -1)) {
      records.add(record(record.split(" ", -1)));
    }
    soa.has(records);
    Update update = new Update(NamedFixture.ZONE);
    for (String change : changes.split("; ", -1)) {
      String[] words = change.substring(2).split(" ", -1);
      if (change.startsWith("+")) {
        update.add(record(words));
      } else if (words.length == 3) {
        update.delete(record(words));
      } else {
        update.delete(Updates.name(words[0]), words.length == 1 ? Type.ANY : Type.value(words[1]));
      }
    }
    return read(commit(Updates.signed(update))).getRcode();
  }

  private static Record record(String[] words) throws IOException {
    Name owner = Updates.name(words[0]);
    return Record.fromString(
        owner, Type.value(words[1]), DClass.IN, 60, words[2], NamedFixture.ZONE);
  }
}
