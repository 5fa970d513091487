package dev.zonekeeper.agent.batch;

import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.JoinedUpdate;
import dev.zonekeeper.dns.SoaUpdate;
import dev.zonekeeper.dns.net.Exchanger;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.xbill.DNS.SOARecord;

/**
 * Clients may change all of a zone's SOA record but its serial. They send one, as RFC 2136 wants
 * it, and {@code named} gets the next of ours instead.
 */
final class SoaUpdates {
  /** Each is in vain only if another change has come between. */
  private static final int TRIES = 5;

  private final Exchanger named;
  private final NamedZones zones;
  private final Clock clock;

  SoaUpdates(Exchanger named, NamedZones zones, Clock clock) {
    this.named = named;
    this.zones = zones;
    this.clock = clock;
  }

  /** Takes it to named, and returns the answer to its client. */
  byte[] exchange(ClientUpdate update, Duration timeout)
      throws NotSentException, OutcomeUnknownException, InterruptedException {
    Optional<SOARecord> before;
    try {
      before = zones.soa(update.zone());
    } catch (IOException e) {
      throw new NotSentException(e.getMessage(), e);
    }
    // Of a zone that it does not serve named says so; else it passes over that serial.
    long serial = before.map(SoaUpdates::next).orElse(0L);
    SoaUpdate ours = SoaUpdate.of(update, serial, clock);
    byte[] answer = named.exchange(ours.message(), timeout);
    try {
      byte[] toClient = ours.answer(answer); // first: it has to be named's, for the client's key
      if (JoinedUpdate.isApplied(answer)) {
        seeToIt(ours, timeout);
      }
      return toClient;
    } catch (IOException e) {
      throw new OutcomeUnknownException(e.getMessage(), e);
    }
  }

  /**
   * named passes over a record whose serial is not later than its own, and says nothing of it; and
   * the serial goes on with a new epoch, with signatures, and with an update that was given up. It
   * does the same if the key's rule allows no more: so it is the client's key that tries again.
   */
  private void seeToIt(SoaUpdate update, Duration timeout)
      throws IOException, InterruptedException {
    SOARecord wanted = update.record();
    ZoneSerial sent = new ZoneSerial(wanted.getSerial());
    for (int i = 0; i < TRIES; i++) {
      SOARecord now =
          zones.soa(wanted.getName()).orElseThrow(() -> new IOException("the zone is gone"));
      if (SoaUpdate.sayTheSame(now, wanted) || sent.isAfter(new ZoneSerial(now.getSerial()))) {
        return;
      }
      byte[] again = update.inPlaceOf(now, next(now), clock);
      if (JoinedUpdate.isApplied(named.exchange(again, timeout))) {
        return;
      }
    }
    throw new IOException("the SOA record of " + wanted.getName() + " is not what was asked for");
  }

  private static long next(SOARecord now) {
    return (now.getSerial() + 1) & 0xFFFF_FFFFL;
  }
}
