package dev.zonekeeper.dns.net;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** An exchange of a {@link DnsServer}, which keeps what its handler has left for later. */
abstract class ServerExchange implements Exchange {

  /** What is to be done after an event. */
  record Postponed(CompletionStage<?> event, Work rest) {}

  private final Wakefulness wakefulness;
  private final int standstillsBefore;
  private final boolean mayHaveWaited;

  /** Written and read by the thread that has the message at the time. */
  private Postponed postponed;

  /**
   * @param mayHaveWaited whether it may have been in its socket during a standstill
   */
  ServerExchange(Wakefulness wakefulness, boolean mayHaveWaited) {
    this.wakefulness = wakefulness;
    this.standstillsBefore = wakefulness.standstills();
    this.mayHaveWaited = mayHaveWaited || wakefulness.hasJustWoken();
  }

  @Override
  public final boolean mayBeOld() {
    return mayHaveWaited || wakefulness.standstills() != standstillsBefore;
  }

  @Override
  public final void goOnAfter(CompletionStage<?> event, Work rest) {
    if (postponed != null) {
      throw new IllegalStateException("the message waits for an event already");
    }
    postponed = new Postponed(event, rest);
  }

  /** Its handler has a processor now, or it is refused. Called once. */
  void begins() {}

  /** What has been left for later since this was called last. */
  final Optional<Postponed> takePostponed() {
    Optional<Postponed> taken = Optional.ofNullable(postponed);
    postponed = null;
    return taken;
  }
}
