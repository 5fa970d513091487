package dev.zonekeeper.agent.batch;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.TsigKey;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Tokenizer;
import org.xbill.DNS.Type;

/**
 * Updates of all kinds for a small zone: every form of prerequisites and changes (RFC 2136 sections
 * 2.4 and 2.5), over so few names and values that they often meet, with mistakes among them. SOA
 * records are not: those get other serials than from a bare named.
 */
public final class RandomUpdates {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** May do everything. */
  public static final TsigKey ALL = TsigKey.generate("all", RANDOM);

  /** The keys that named has, with what they may do. */
  public static final Map<TsigKey, Optional<String>> KEYS =
      Map.of(
          ALL,
          Optional.of("zonesub ANY"),
          TsigKey.generate("addresses", RANDOM),
          Optional.of("zonesub A AAAA"),
          TsigKey.generate("one-host", RANDOM),
          Optional.of("subdomain h1.example.com. ANY"),
          TsigKey.generate("nothing", RANDOM),
          Optional.empty());

  private static final TsigKey STRANGER = TsigKey.generate("stranger", RANDOM);
  private static final TsigKey FORGED = TsigKey.generate("all", RANDOM);

  private static final Name ZONE = NamedFixture.ZONE;
  private static final Name IN_CAPITALS = Name.fromConstantString("EXAMPLE.com.");

  private static final List<String> ODD_NAMES =
      List.of("@", "ns", "ns2", "*", "*.b", "a.b", "b", "c.a.b", "other.org.", "sub", "ns.sub");

  private static final List<String> DATA =
      List.of(
          "A 192.0.2.1",
          "A 192.0.2.2",
          "A 192.0.2.3",
          "AAAA 2001:db8::1",
          "TXT one",
          "TXT two",
          "TXT \"\"",
          "CNAME h1",
          "CNAME H1.example.com.",
          "CNAME h2",
          "SRV 0 0 80 h1",
          "PTR h3.example.com.",
          "CAA 0 issue ca.example.net",
          "SVCB 1 h2 port=53",
          "SSHFP 1 1 0123456789abcdef0123456789abcdef01234567");

  private static final List<String> ODD_DATA =
      List.of(
          "MX 10 h1",
          "MX 10 ns",
          "MX 10 mail.example.net.",
          "NS ns",
          "NS ns2",
          "NS ns.sub",
          "DNAME h4",
          "DS 12345 13 2 " + "ab".repeat(32),
          "NAPTR 1 1 s x \"\" h1",
          "RP h1 h2",
          "NSEC h1 A",
          "TYPE65280 \\# 2 c00c",
          "TYPE65534 \\# 5 0102030405");

  private final Random random;
  private final int set;
  private final int hosts;
  private final double oddity;

  /**
   * @param set a number: some names are in no other set, so that at first nobody has them
   * @param hosts how many names are used the most
   * @param oddity how much of it is odd, from 0 to 1
   */
  private RandomUpdates(Random random, int set, int hosts, double oddity) {
    this.random = random;
    this.set = set;
    this.hosts = hosts;
    this.oddity = oddity;
  }

  /**
   * Some to be sent at once; their IDs are their places.
   *
   * @param set a number that no other set of the zone has
   */
  public static List<byte[]> set(Random random, int set) {
    double oddity = List.of(0.0, 0.05, 0.3, 1.0).get(random.nextInt(4));
    int hosts = List.of(4, 30, 300, 5000).get(random.nextInt(4));
    RandomUpdates updates = new RandomUpdates(random, set, hosts, oddity);
    List<TsigKey> others =
        Stream.concat(KEYS.keySet().stream(), Stream.of(STRANGER, FORGED))
            .sorted(Comparator.comparing(TsigKey::name))
            .toList();
    return IntStream.range(0, 2 + random.nextInt(200))
        .mapToObj(id -> updates.next(id, random.nextDouble() < 0.8 ? ALL : updates.oneOf(others)))
        .toList();
  }

  /** An UPDATE with that ID, signed with the key. */
  private byte[] next(int id, TsigKey key) {
    Message update = new Message(id);
    update.getHeader().setOpcode(Opcode.UPDATE);
    Name zone = isOdd(0.1) ? IN_CAPITALS : ZONE;
    update.addRecord(Record.newRecord(zone, Type.SOA, DClass.IN), Section.ZONE);
    // Without any rights it is REFUSED what would need a look at the zone, whatever named says.
    boolean hasNoRights = KEYS.containsKey(key) && KEYS.get(key).isEmpty();
    if (random.nextInt(3) > 0 || hasNoRights) {
      claim(newName(), update);
    } else {
      if (isOdd(1) || random.nextInt(4) == 0) {
        for (int i = random.nextInt(3); i >= 0; i--) {
          update.addRecord(prerequisite(), Section.PREREQ);
        }
      }
      for (int i = random.nextInt(4); i >= 0; i--) {
        update.addRecord(change(), Section.UPDATE);
      }
    }
    if (isOdd(0.1)) {
      update.addRecord(new OPTRecord(1232, 0, 0), Section.ADDITIONAL);
    }
    update.setTSIG(key.tsig());
    return update.toWire(65_535);
  }

  /**
   * Whoever is the first gets the name, unless somebody gives it away: its mail goes to another.
   */
  private void claim(Name name, Message update) {
    if (random.nextInt(4) == 0) {
      update.addRecord(Record.newRecord(name, Type.ANY, DClass.ANY, 0), Section.UPDATE);
      return;
    }
    update.addRecord(Record.newRecord(name, Type.ANY, DClass.NONE, 0), Section.PREREQ);
    update.addRecord(withData(name, "A 192.0.2.1", DClass.IN, 60), Section.UPDATE);
    if (isOdd(0.2)) {
      update.addRecord(withData(name, "MX 10 " + newName(), DClass.IN, 60), Section.UPDATE);
    }
  }

  private Name newName() {
    return named("new" + set + "-" + random.nextInt(hosts));
  }

  private Record prerequisite() {
    Name name = name();
    long ttl = isOdd(0.05) ? 1 : 0;
    return switch (random.nextInt(5)) {
      case 0 -> Record.newRecord(name, Type.ANY, DClass.ANY, ttl);
      case 1 -> Record.newRecord(name, type(), DClass.ANY, ttl);
      case 2 -> Record.newRecord(name, type(), DClass.NONE, ttl);
      case 3 -> withData(name, data(), DClass.IN, ttl);
      default -> Record.newRecord(name, Type.ANY, DClass.NONE, ttl);
    };
  }

  private Record change() {
    Name name = name();
    return switch (random.nextInt(7)) {
      case 0 -> Record.newRecord(name, Type.ANY, DClass.ANY, 0);
      case 1 -> Record.newRecord(name, type(), DClass.ANY, 0);
      case 2 -> withData(name, data(), DClass.NONE, isOdd(0.05) ? 1 : 0);
      default ->
          withData(
              name,
              dataFor(name),
              isOdd(0.02) ? DClass.CH : DClass.IN,
              60L * (1 + random.nextInt(2)));
    };
  }

  /**
   * A cluster refuses a DS record at one of the zone's name servers, and one that has its address
   * from a wildcard; a bare named takes both. The wildcard below b is above none of them.
   */
  private String dataFor(Name name) {
    String data = data();
    boolean mayBeServer = name.toString().toLowerCase(Locale.ROOT).startsWith("ns");
    boolean isAboveServers = name.isWild() && name.labels() == ZONE.labels() + 1;
    return (mayBeServer && data.startsWith("DS ")) || (isAboveServers && data.startsWith("A"))
        ? dataFor(name)
        : data;
  }

  private Record withData(Name name, String text, int dclass, long ttl) {
    String[] data = text.split(" ", 2);
    int type = Type.value(data[0]);
    try {
      Record record = Record.fromString(name, type, DClass.IN, ttl, new Tokenizer(data[1]), ZONE);
      return dclass == DClass.IN
          ? record
          : Record.newRecord(name, type, dclass, ttl, record.rdataToWireCanonical());
    } catch (java.io.IOException e) {
      throw new IllegalStateException(data[0], e);
    }
  }

  private int type() {
    return Type.value(data().split(" ", 2)[0]);
  }

  private String data() {
    return isOdd(0.3) ? oneOf(ODD_DATA) : oneOf(DATA);
  }

  private Name name() {
    return named(isOdd(0.3) ? oneOf(ODD_NAMES) : "h" + random.nextInt(hosts));
  }

  private Name named(String text) {
    try {
      return Name.fromString(isOdd(0.1) ? text.toUpperCase(Locale.ROOT) : text, ZONE);
    } catch (TextParseException e) {
      throw new IllegalStateException(text, e);
    }
  }

  private boolean isOdd(double share) {
    return random.nextDouble() < share * oddity;
  }

  private <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
