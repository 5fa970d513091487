package dev.zonekeeper.operator.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;

/** Twenty sets of 2,000 records take more memory than others may at their names. */
class ZoneCopyTest {
  private static final Name ZONE = Name.fromConstantString("example.");

  private final List<Claim> claims = IntStream.range(0, 20).mapToObj(ZoneCopyTest::pool).toList();
  private final Declared declared = Declared.of(ZONE, claims);

  private static Claim pool(int number) {
    List<String> addresses =
        IntStream.range(0, 2_000).mapToObj(i -> "10.0.%d.%d".formatted(i / 256, i % 256)).toList();
    return Claim.of("pool " + number, ZONE, "p" + number, "A", 60, addresses);
  }

  private ZoneCopy copy(Kept kept) {
    ZoneCopy copy = new ZoneCopy(declared.names(), kept);
    claims.forEach(claim -> claim.records().forEach(copy::add));
    return copy;
  }

  @Test
  void all_that_was_declared_has_room() {
    Kept kept = Kept.NOTHING.next(declared.sets().keySet(), declared, Map.of(), _ -> false, null);

    assertThat(copy(kept).at(claims.getLast().key()).records()).hasSize(2_000);
  }

  @Test
  void as_much_of_others_has_not() {
    assertThatIllegalArgumentException().isThrownBy(() -> copy(Kept.NOTHING));
  }
}
