package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.gateway.Updates.Progress;
import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.KeyRing;
import dev.zonekeeper.dns.Request;
import dev.zonekeeper.dns.TsigKey;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Update;

/** Signed updates of the zone example.com. */
final class Updates {

  static final Progress UNSEEN = (station, nanoTime) -> {};

  /** A client's thread is in one of these when its update has got as far as it can. */
  static final Set<Thread.State> WAITS = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);

  static final TsigKey KEY = TsigKey.generate("user", new SecureRandom());
  static final KeyRing RING = KeyRing.of(List.of(KEY));

  private Updates() {}

  /** Gives each of the names, relative to the zone, a TXT record. */
  static byte[] adding(String... names) {
    Update update = new Update(NamedFixture.ZONE);
    for (String name : names) {
      update.add(new TXTRecord(name(name), DClass.IN, 60, "text"));
    }
    return signed(update);
  }

  /** The same for a name that must not exist. */
  static byte[] claiming(String name) {
    Update update = new Update(NamedFixture.ZONE);
    update.absent(name(name));
    update.add(new TXTRecord(name(name), DClass.IN, 60, "text"));
    return signed(update);
  }

  /** Takes out what {@link #adding} adds. */
  static byte[] removing(String... names) {
    Update update = new Update(NamedFixture.ZONE);
    for (String name : names) {
      update.delete(new TXTRecord(name(name), DClass.IN, 60, "text"));
    }
    return signed(update);
  }

  /** Changes nothing in the end. */
  static byte[] addingAndDeleting(String name, int times) {
    Update update = new Update(NamedFixture.ZONE);
    for (int i = 0; i < times; i++) {
      update.add(new TXTRecord(name(name), DClass.IN, 60, "text"));
      update.delete(new TXTRecord(name(name), DClass.IN, 60, "text"));
    }
    return signed(update);
  }

  /** Deletes all that each of the names has. */
  static byte[] deleting(String... names) {
    Update update = new Update(NamedFixture.ZONE);
    for (String name : names) {
      update.delete(name(name));
    }
    return signed(update);
  }

  /** Gives a name a record of each of so many types that nobody uses. */
  static byte[] addingTypes(String name, int first, int count) {
    Update update = new Update(NamedFixture.ZONE);
    ofTypes(name, first, count).forEach(update::add);
    return signed(update);
  }

  static List<Record> ofTypes(String name, int first, int count) {
    return IntStream.range(first, first + count)
        .mapToObj(type -> Record.newRecord(name(name), type, DClass.IN, 60, new byte[] {0}))
        .toList();
  }

  static byte[] settingSoa(SOARecord record) {
    Update update = new Update(NamedFixture.ZONE);
    update.add(record);
    return signed(update);
  }

  static byte[] ofAnotherZone() {
    return signed(new Update(Name.fromConstantString("example.net.")));
  }

  static ClientUpdate ofAnotherKey(String... adding) {
    TsigKey key = TsigKey.generate("other", new SecureRandom());
    Update update = new Update(NamedFixture.ZONE);
    for (String name : adding) {
      update.add(new TXTRecord(name(name), DClass.IN, 60, "text"));
    }
    update.setTSIG(key.tsig());
    return ClientUpdate.of(
            new Request(update.toWire(65_535)), KeyRing.of(List.of(key)), Clock.systemUTC())
        .orElseThrow();
  }

  static byte[] signed(Update update) {
    update.setTSIG(KEY.tsig());
    return update.toWire(65_535);
  }

  static ClientUpdate read(byte[] message) {
    return ClientUpdate.of(new Request(message), RING, Clock.systemUTC()).orElseThrow();
  }

  static Name name(String relative) {
    try {
      return Name.fromString(relative, NamedFixture.ZONE);
    } catch (TextParseException e) {
      throw new IllegalArgumentException(relative, e);
    }
  }
}
