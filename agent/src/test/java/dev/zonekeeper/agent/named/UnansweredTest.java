package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Update;

class UnansweredTest {
  private final Unanswered unanswered = new Unanswered();

  @Test
  void anUpdateCountsUntilItsAnswer() throws Exception {
    send((update, _) -> {
      assertThat(unanswered.any()).isTrue();
      return update;
    });

    assertThat(unanswered.any()).isFalse();
  }

  @Test
  void oneThatHasNotLeftDoesNotCount() {
    fails((_, _) -> {
      throw new NotSentException("no way");
    });

    assertThat(unanswered.any()).isFalse();
  }

  @Test
  void oneThatWasGivenUpCountsUntilNamedHasEnded() throws Exception {
    fails((_, _) -> {
      throw new OutcomeUnknownException("hung up");
    });
    send((update, _) -> update);
    assertThat(unanswered.any()).isTrue();

    unanswered.forget();

    assertThat(unanswered.any()).isFalse();
  }

  @Test
  void theZoneOfOneThatWasGivenUpIsToldOnce() throws Exception {
    send((update, _) -> update);
    assertThat(unanswered.nextGivenUp()).isEmpty();

    fails((_, _) -> {
      throw new OutcomeUnknownException("no answer in time");
    });

    assertThat(unanswered.nextGivenUp()).contains(NamedFixture.ZONE);
    assertThat(unanswered.nextGivenUp()).isEmpty();
  }

  private void fails(Exchanger way) {
    assertThatThrownBy(() -> send(way)).isInstanceOf(IOException.class);
  }

  private void send(Exchanger way) throws Exception {
    byte[] _ = unanswered.counting(way).exchange(new Update(NamedFixture.ZONE).toWire(), LIMIT);
  }
}
