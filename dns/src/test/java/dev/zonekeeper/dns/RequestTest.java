package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Update;

class RequestTest {
  private static final Clock NOW = Clock.systemUTC();
  private static final TsigKey KEY = TsigKey.generate("client", new SecureRandom());

  private final Request request = new Request(KEY.sign(new Update(Samples.ZONE).toWire()));

  @Test
  void a_signature_that_was_good_is_not_when_its_key_is_gone() {
    assertThat(isGood(NOW, KEY)).isTrue();
    assertThat(isGood(NOW)).isFalse();
  }

  @Test
  void nor_when_its_key_has_another_secret() {
    assertThat(isGood(NOW, KEY)).isTrue();
    assertThat(isGood(NOW, TsigKey.generate("client", new SecureRandom()))).isFalse();
  }

  @Test
  void nor_when_its_time_is_over() {
    assertThat(isGood(NOW, KEY)).isTrue();
    assertThat(isGood(Clock.offset(NOW, Duration.ofSeconds(TsigChain.FUDGE + 1)), KEY)).isFalse();
  }

  @Test
  void a_signature_becomes_good_when_its_key_comes() {
    assertThat(isGood(NOW)).isFalse();
    assertThat(isGood(NOW, KEY)).isTrue();
  }

  private boolean isGood(Clock clock, TsigKey... keys) {
    return ClientUpdate.of(request, KeyRing.of(List.of(keys)), clock).isPresent();
  }
}
