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
  /** The serial is raised meanwhile when another epoch begins, which is hardly ever. */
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
        seeToIt(ours.record(), new ZoneSerial(serial));
      }
      return toClient;
    } catch (IOException e) {
      throw new OutcomeUnknownException(e.getMessage(), e);
    }
  }

  /**
   * named passes over a record whose serial is not later than its own, and says nothing of it. So
   * it does if the key's rule allows no more, and then the serial has not gone by.
   */
  private void seeToIt(SOARecord wanted, ZoneSerial sent) throws IOException, InterruptedException {
    for (int i = 0; i < TRIES; i++) {
      SOARecord now =
          zones.soa(wanted.getName()).orElseThrow(() -> new IOException("the zone is gone"));
      if (SoaUpdate.sayTheSame(now, wanted) || !new ZoneSerial(now.getSerial()).isAfter(sent)) {
        return;
      }
      zones.replaceSoa(wanted, next(now));
    }
    throw new IOException("the SOA record of " + wanted.getName() + " is not what was asked for");
  }

  private static long next(SOARecord now) {
    return (now.getSerial() + 1) & 0xFFFF_FFFFL;
  }
}
