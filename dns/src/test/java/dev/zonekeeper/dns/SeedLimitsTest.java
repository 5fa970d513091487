package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class SeedLimitsTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");
  private static final String DS = "DS 1 13 1 abababababababababababababababababababab";
  private static final String SIGNATURE = " 13 3 60 20330101000000 20230101000000 1 @ YWJj";
  private static final String NS = "NS ns.example.net.";

  private final SeedLimits limits = new SeedLimits();

  @ParameterizedTest
  @ValueSource(strings = {DS, "NSEC next A", "DNSKEY 256 3 13 AAAA", "NSEC3PARAM 1 0 0 -"})
  void fewRecordsThatNoQuestionShowsAreTaken(String record) throws IOException {
    for (int i = 0; i < SeedLimits.MOST_HIDDEN; i++) {
      take("n" + i, record);
    }
    assertThat(limits.objection()).isEmpty();

    take("one-more", record);

    assertThat(limits.objection().orElseThrow()).contains("more than 1000 records of DNSSEC");
  }

  @Test
  void delegationsHaveAnyNumberOfDsRecords() throws IOException {
    for (int i = 0; i <= 2 * SeedLimits.MOST_HIDDEN + 1; i++) {
      for (String record : i % 2 == 0 ? List.of(DS, NS) : List.of(NS, DS)) {
        take("n" + i, record);
      }
    }

    assertThat(limits.objection()).isEqualTo(Optional.empty());
  }

  @Test
  void aNameHasNoMoreLabelsThanInAnUpdate() throws IOException {
    take("a.".repeat(37) + "a", "A 192.0.2.1");
    take("b", "A 192.0.2.1");

    assertThat(limits.objection().orElseThrow()).contains("more than 39 labels");
  }

  @Test
  void norMoreTypes() throws IOException {
    for (String owner : List.of("a", "b")) {
      for (int i = 0; i < TypesAtNames.MOST; i++) {
        take(owner, "TYPE%d \\# 0".formatted(100 * owner.charAt(0) + i));
      }
    }
    assertThat(limits.objection()).isEmpty();

    take("b", "TYPE999 \\# 0");

    assertThat(limits.objection().orElseThrow()).contains("b.example.com. has records of more");
  }

  @Test
  void norIsAListLonger() throws IOException {
    take("a", "APL" + " 1:192.0.2.1/32".repeat(65));

    assertThat(limits.objection().orElseThrow()).contains("APL record of more than 512 octets");
  }

  @Test
  void aSignedZoneHasNoMoreIterationsThanValidatorsTake() throws IOException {
    take("@", "NSEC3PARAM 1 0 150 -");
    assertThat(limits.objectionIfSigned()).isEmpty();

    take("@", "NSEC3PARAM 1 0 151 -");

    assertThat(limits.objectionIfSigned().orElseThrow()).contains("151 iterations");
  }

  @Test
  void noZoneHasSigRecords() throws IOException {
    take("a", "SIG A" + SIGNATURE);
    take("b", "A 192.0.2.1");

    assertThat(limits.objectionIfSigned().orElseThrow()).contains("SIG record, which is obsolete");
  }

  @Test
  void aNameHasSignaturesOfNoMoreTypesThanBindAllows() throws IOException {
    for (String owner : List.of("a", "b")) {
      for (int i = 0; i < TypesAtNames.OF_ALL; i++) {
        take(owner, "RRSIG TYPE" + (100 * owner.charAt(0) + i) + SIGNATURE);
      }
    }
    assertThat(limits.objectionIfSigned()).isEmpty();

    take("b", "RRSIG A" + SIGNATURE);

    assertThat(limits.objectionIfSigned().orElseThrow()).contains("b.example.com. has RRSIG");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, Type.OPT, Type.RRSIG, 128, Type.ANY})
  void norOfATypeThatCannotBeSigned(int type) throws IOException {
    take("a", "RRSIG \\# 20 %04x0d030000003c7000000060000000000100ab".formatted(type));

    assertThat(limits.objectionIfSigned().orElseThrow()).contains("cannot be signed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"NSEC3PARAM 1 0 0 bb", "TXT none"})
  void aSignedZoneHasOneChain(String second) throws IOException {
    take("@", "NSEC3PARAM 1 0 0 aa");
    take("@", second);
    for (int i = 0; i < SeedLimits.MOST_STRAYS; i++) {
      take("n" + i, "NSEC3 1 0 0 bb 00000000 A");
    }
    assertThat(limits.objectionIfSigned()).isEmpty();

    take("one-more", "NSEC3 1 0 0 bb 00000000 A");

    assertThat(limits.objectionIfSigned().orElseThrow()).contains("more than one chain");
  }

  @Test
  void ofAnyLengthWithOrWithoutOptOut() throws IOException {
    take("@", "NSEC3PARAM 1 0 0 aa");
    for (int i = 0; i < 4 * SeedLimits.MOST_STRAYS; i++) {
      take("n" + i, "NSEC3 1 %d 0 aa %08d A".formatted(i % 2, i));
    }

    assertThat(limits.objectionIfSigned()).isEmpty();
  }

  private void take(String owner, String record) throws IOException {
    String[] words = record.split(" ", 2);
    Message message = new Message();
    message.addRecord(
        Record.fromString(
            Name.fromString(owner, ZONE), Type.value(words[0]), DClass.IN, 60, words[1], ZONE),
        Section.ANSWER);
    limits.take(message.toWire());
  }
}
