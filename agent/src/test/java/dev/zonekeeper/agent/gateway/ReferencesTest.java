package dev.zonekeeper.agent.gateway;

import static dev.zonekeeper.agent.gateway.Wire.ZONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;

class ReferencesTest {
  private static final Name SERVER = Name.fromConstantString("ns.example.com.");

  private long now;
  private long serial;
  private final References references = new References(() -> now);

  @Test
  void thoseOfTransfersGoWithTheLastOfThem() throws Exception {
    references.transferBegins(ZONE);
    references.transferBegins(ZONE);
    references.transferEnds(ZONE, true);
    assertThat(remain()).isTrue();

    references.transferEnds(ZONE, true);

    assertThat(mayExist(ZONE)).isFalse();
  }

  @Test
  void thoseOfOneThatIsBrokenOffLastAMomentLonger() throws Exception {
    references.transferBegins(ZONE);

    references.transferEnds(ZONE, false);

    assertThat(mayExist(ZONE)).isTrue();
    assertThat(remain()).isFalse();
  }

  @Test
  void referralsAreToTheirDelegationsAndNameServersAndToFewOtherNames() throws Exception {
    Name cut = Name.fromString("cut", ZONE);
    references.answered(ZONE, withServer(cut, Section.AUTHORITY));
    references.answered(ZONE, withServer(ZONE, Section.AUTHORITY));

    var names = references.names(ZONE, Optional::empty).orElseThrow();

    assertThat(names).accepts(cut, ZONE, SERVER);
    assertThat(IntStream.range(0, 100).mapToObj(i -> Wire.address("n" + i).getName()).filter(names))
        .hasSizeLessThan(10);
  }

  @Test
  void thoseOfAReferralLastAMomentLongerThanTheVersionOfTheZone() throws Exception {
    references.answered(ZONE, withServer(ZONE, Section.AUTHORITY));
    assertThat(remain()).isTrue();

    serial++;

    mayExist(ZONE);
    assertThat(mayExist(ZONE)).isTrue();
    assertThat(remain()).isFalse();
  }

  @Test
  void anotherReferralInThatMomentKeepsThem() throws Exception {
    references.answered(ZONE, withServer(ZONE, Section.AUTHORITY));
    mayExist(ZONE);
    serial++;
    mayExist(ZONE);

    references.answered(ZONE, withServer(ZONE, Section.AUTHORITY));

    assertThat(remain()).isTrue();
  }

  @Test
  void aTruncatedAnswerMayHaveBeenOne() throws Exception {
    Message empty = new Message();
    empty.getHeader().setFlag(Flags.TC);

    references.answered(ZONE, empty.toWire());

    assertThat(references.names(ZONE, Optional::empty).orElseThrow()).accepts(ZONE, SERVER);
  }

  @Test
  void oneThatIsLateMayBeMadeAfterTheNextChangesWhateverIsAnsweredMeanwhile() throws Exception {
    references.mayYetRefer(ZONE);
    references.answered(ZONE, withServer(ZONE, Section.AUTHORITY));
    mayExist(ZONE);
    serial++;
    assertThat(remain()).isTrue();

    now += References.LATE.toNanos();
    assertThat(remain()).as("until the change after that").isTrue();
    serial++;
    assertThat(remain()).isFalse();
  }

  @Test
  void theNameServersOfAZoneMakeNoneButThoseOfTheRoot() throws Exception {
    references.answered(ZONE, withServer(ZONE, Section.ANSWER));
    references.answered(Name.root, withServer(Name.root, Section.ANSWER));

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
    return references.names(zone, () -> Optional.of(serial)).isPresent();
  }

  private static byte[] withServer(Name owner, int section) {
    Message answer = new Message();
    answer.addRecord(new NSRecord(owner, DClass.IN, 60, SERVER), section);
    return answer.toWire();
  }
}
