package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnsignedZoneLimitsTest {
  private static final String DS = "DS 1 13 1 abababababababababababababababababababab";
  private static final String NS = "NS ns.example.net.";

  private final UnsignedZoneLimits limits = new UnsignedZoneLimits();

  @ParameterizedTest
  @ValueSource(strings = {DS, "NSEC next A", "DNSKEY 256 3 13 AAAA", "NSEC3PARAM 1 0 0 -"})
  void fewRecordsThatNoQuestionShowsAreTaken(String record) throws IOException {
    for (int i = 0; i < UnsignedZoneLimits.MOST_HIDDEN; i++) {
      take("n" + i, record);
    }
    assertThat(limits.objection()).isEmpty();

    take("one-more", record);

    assertThat(limits.objection().orElseThrow()).contains("more than 1000 records of DNSSEC");
  }

  @Test
  void delegationsHaveAnyNumberOfDsRecords() throws IOException {
    for (int i = 0; i <= 2 * UnsignedZoneLimits.MOST_HIDDEN + 1; i++) {
      for (String record : i % 2 == 0 ? List.of(DS, NS) : List.of(NS, DS)) {
        take("n" + i, record);
      }
    }

    assertThat(limits.objection()).isEqualTo(Optional.empty());
  }

  @Test
  void aNameHasNoMoreTypesThanByUpdates() throws IOException {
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

  private void take(String owner, String record) throws IOException {
    limits.take(OneRecord.message(owner, record));
  }
}
