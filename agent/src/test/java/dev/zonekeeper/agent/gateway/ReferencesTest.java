package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Wire.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;

class ReferencesTest {
  private long now;
  private long serial;
  private final References references = new References(() -> now);

  @Test
  void thoseOfTransfersLastAMomentLongerThanTheLastOfThem() throws Exception {
    references.transferBegins(ZONE);
    references.transferBegins(ZONE);
    references.transferEnds(ZONE);
    assertThat(remain()).isTrue();

    references.transferEnds(ZONE);

    assertThat(mayExist(ZONE)).isTrue();
    assertThat(remain()).isFalse();
  }

  @Test
  void thoseOfAReferralLastAMomentLongerThanTheVersionOfTheZone() throws Exception {
    references.answered(ZONE, withServer(Section.AUTHORITY));
    assertThat(remain()).isTrue();

    serial++;

    mayExist(ZONE);
    assertThat(mayExist(ZONE)).isTrue();
    assertThat(remain()).isFalse();
  }

  @Test
  void anotherReferralInThatMomentKeepsThem() throws Exception {
    references.answered(ZONE, withServer(Section.AUTHORITY));
    mayExist(ZONE);
    serial++;
    mayExist(ZONE);

    references.answered(ZONE, withServer(Section.AUTHORITY));

    assertThat(remain()).isTrue();
  }

  @Test
  void aTruncatedAnswerMayHaveBeenOne() throws Exception {
    Message truncated = new Message();
    truncated.getHeader().setFlag(Flags.TC);

    references.answered(ZONE, truncated.toWire());

    assertThat(remain()).isTrue();
  }

  @Test
  void theNameServersOfAZoneMakeNoneButThoseOfTheRoot() throws Exception {
    references.answered(ZONE, withServer(Section.ANSWER));
    references.answered(Name.root, withServer(Section.ANSWER));

    assertThat(mayExist(ZONE)).isFalse();
    assertThat(mayExist(Name.root)).isTrue();
  }

  private boolean remain() throws Exception {
    for (int i = 0; i < 5; i++) {
      now += References.LINGERS.toNanos();
      mayExist(ZONE);
    }
    return mayExist(ZONE);
  }

  private boolean mayExist(Name zone) throws Exception {
    return references.mayExist(zone, () -> Optional.of(serial));
  }

  private static byte[] withServer(int section) {
    Message answer = new Message();
    answer.addRecord(new NSRecord(ZONE, DClass.IN, 60, ZONE), section);
    return answer.toWire();
  }
}
