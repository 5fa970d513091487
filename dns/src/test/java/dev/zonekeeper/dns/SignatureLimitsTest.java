package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Type;

class SignatureLimitsTest {
  private static final String SIGNATURE = " 13 3 60 20330101000000 20230101000000 1 @ YWJj";

  private final SignatureLimits limits = new SignatureLimits();

  @Test
  void aSignedZoneHasNoMoreIterationsThanValidatorsTake() throws IOException {
    take("@", "NSEC3PARAM 1 0 150 -");
    assertThat(limits.objection()).isEmpty();

    take("@", "NSEC3PARAM 1 0 151 -");

    assertThat(limits.objection().orElseThrow()).contains("151 iterations");
  }

  @Test
  void aNameHasNoMoreLabelsThanInAnUpdate() throws IOException {
    take("a.".repeat(37) + "a", "A 192.0.2.1");
    take("b", "A 192.0.2.1");

    assertThat(limits.objection().orElseThrow()).contains("more than 39 labels");
  }

  @Test
  void noZoneHasSigRecords() throws IOException {
    take("a", "SIG A" + SIGNATURE);
    take("b", "A 192.0.2.1");

    assertThat(limits.objection().orElseThrow()).contains("SIG record, which is obsolete");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "URI 1 1 \"\"",
        "KEY 256 3 254 gA==",
        "DNSKEY 256 3 254 gA==",
        "CDNSKEY 256 3 254 gA==",
        "TYPE57 \\# 5 000003fe03",
        "RRSIG A 253 3 60 20330101000000 20230101000000 1 @ YWJj",
        "RRSIG A 254 3 60 20330101000000 20230101000000 1 @ YWJj"
      })
  void norWhatALaterBindMayNotRead(String record) throws IOException {
    take("a", "URI 1 1 \"x\"");
    take("a", "KEY 256 254 13 gA==");
    take("a", "RRSIG A" + SIGNATURE);
    assertThat(limits.objection()).isEmpty();

    take("b", record);

    assertThat(limits.objection().orElseThrow()).contains("not every version of BIND");
  }

  @Test
  void aNameHasSignaturesOfNoMoreTypesThanBindAllows() throws IOException {
    for (String owner : List.of("a", "b")) {
      for (int i = 0; i < TypesAtNames.OF_ALL; i++) {
        take(owner, "RRSIG TYPE" + (100 * owner.charAt(0) + i) + SIGNATURE);
      }
    }
    assertThat(limits.objection()).isEmpty();

    take("b", "RRSIG A" + SIGNATURE);

    assertThat(limits.objection().orElseThrow()).contains("b.example.com. has RRSIG");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, Type.OPT, Type.RRSIG, 128, Type.ANY})
  void norOfATypeThatCannotBeSigned(int type) throws IOException {
    take("a", "RRSIG \\# 20 %04x0d030000003c7000000060000000000100ab".formatted(type));

    assertThat(limits.objection().orElseThrow()).contains("cannot be signed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"NSEC3PARAM 1 0 0 bb", "TXT none"})
  void aSignedZoneHasOneChain(String second) throws IOException {
    take("@", "NSEC3PARAM 1 0 0 aa");
    take("@", second);
    for (int i = 0; i < SignatureLimits.MOST_STRAYS; i++) {
      take("n" + i, "NSEC3 1 0 0 bb 00000000 A");
    }
    assertThat(limits.objection()).isEmpty();

    take("one-more", "NSEC3 1 0 0 bb 00000000 A");

    assertThat(limits.objection().orElseThrow()).contains("more than one chain");
  }

  @Test
  void ofAnyLengthWithOrWithoutOptOut() throws IOException {
    take("@", "NSEC3PARAM 1 0 0 aa");
    for (int i = 0; i < 4 * SignatureLimits.MOST_STRAYS; i++) {
      take("n" + i, "NSEC3 1 %d 0 aa %08d A".formatted(i % 2, i));
    }

    assertThat(limits.objection()).isEmpty();
  }

  @Test
  void signaturesOfAChainComeBeforeOrAfterItsRecordsAndFewWithoutThem() throws IOException {
    String signature = "RRSIG NSEC3" + SIGNATURE;
    String hash = "NSEC3 1 0 0 aa 00000000 A";
    for (int i = 0; i < SignatureLimits.MOST_STRAYS; i++) {
      take("before" + i, signature);
      take("before" + i, signature);
      take("before" + i, hash);
      take("after" + i, hash);
      take("after" + i, signature);
      take("unsigned" + i, hash);
      take("*.without" + i, signature);
    }
    assertThat(limits.objection()).isEmpty();

    take("one-more", signature);

    assertThat(limits.objection().orElseThrow()).contains("RRSIG record for NSEC3, and no NSEC3");
  }

  private void take(String owner, String record) throws IOException {
    limits.take(OneRecord.message(owner, record));
  }
}
