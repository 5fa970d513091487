package dev.zonekeeper.campaign.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/** What a name may legally have, of every type that an update can bring, tiny and huge. */
public final class OddRecords {
  /** The label that names with such records are below of. */
  private static final String LABEL = "tenant";

  /** Octets of one record: docs/reference.md, "Limits". */
  private static final int LARGEST = 63_500;

  /** Names below it, each with a place for a number. The first is an ordinary one. */
  public static final List<String> LABELS =
      List.of(
          "t%d",
          "T%dUpper",
          "*.t%d",
          "_t%d._tcp",
          "t%d\\.dot",
          "t%d\\000\\255",
          "t%d-" + "l".repeat(50) + "." + "m".repeat(63) + "." + "n".repeat(63));

  /**
   * Type and data, as in a zone file; the records of one name with "|" between them. Types that
   * dnsjava cannot spell are given by number and octets (RFC 3597).
   */
  public static final List<String> SMALL =
      List.of(
          "A 192.0.2.1",
          "AAAA ::ffff:0:1:2",
          "AFSDB 1 afsdb.EXAMPLE.",
          "APL 1:192.0.2.0/24 !2:2001:db8::/32",
          "CAA 0 issue \";\"|CAA 128 tbs \"Unknown\"",
          "CERT 1 0 0 AAEC",
          "CNAME Other.a.EXAMPLE.",
          "DHCID AAIBY2/AuCccgoJbsaxcQc9TUapptP69lOjxfNuVAA2kjEA=",
          "DLV 1 13 2 " + "ab".repeat(32),
          "DNAME Other.EXAMPLE.",
          "GPOS -32.6882 116.8652 10.0",
          "HINFO \"\" \"\"",
          "HTTPS 1 . alpn=h2,h3 ipv4hint=192.0.2.1",
          "IPSECKEY 10 3 2 Gateway.example. AQNR",
          "ISDN \"150862028003217\" \"004\"",
          "KEY 512 3 13 " + "AAAA".repeat(21) + "AA==",
          "KX 10 kx.EXAMPLE.",
          "LOC 52 22 23.000 N 4 53 32.000 E -2.00m 0.00m 10000m 10m",
          "MB mb.EXAMPLE.|MG mg.EXAMPLE.|MR mr.EXAMPLE.|MINFO a.example. B.example.",
          "MX 0 .",
          "MX 65535 Mail.example.net.",
          "NAPTR 100 50 \"s\" \"z3950+I2L+I2C\" \"\" _z3950._tcp.example.",
          "NS ns.Example.NET.",
          "NS ns.example.net.|DS 1 13 2 " + "ab".repeat(32),
          "NSAP 0x47000580|NSAP-PTR nsap.EXAMPLE.",
          "NULL \\# 0",
          "OPENPGPKEY AAEC",
          "PTR \\000\\255\\..example.",
          "PX 10 a.example. B.example.",
          "RP a\\.b.example. .",
          "RT 0 relay.example.net.",
          "SMIMEA 3 1 1 " + "cd".repeat(32),
          "SPF \"v=spf1\" \"\"",
          "SRV 0 0 0 .",
          "SSHFP 1 1 dd465c09cfa51fb45020cc83316fff21b9ec74ac",
          "SVCB 0 Other.EXAMPLE.",
          "TLSA 3 1 1 0d6fce3320315023ff499a3f3de1362c88f8380311ac8c036890dab13243ab87",
          "TXT \"\"",
          "TXT \"\\000\\255\\\"\" \"\" \"Case\"|TXT \"case\"",
          "URI 10 1 \"ftp://ftp1.example.com/public\"",
          "X25 \"311061700956\"",
          "ZONEMD 1 1 1 " + "ef".repeat(48),
          "TYPE31 \\# 1 01|TYPE32 \\# 1 01|TYPE34 \\# 2 0131", // EID, NIMLOC, ATMA
          "TYPE40 \\# 3 010000", // SINK
          "TYPE55 \\# 6 010200010101", // HIP
          "TYPE56 \\# 1 00|TYPE258 \\# 1 00", // NINFO, AVC
          "TYPE58 \\# 2 0000", // TALINK
          "TYPE62 \\# 6 000000010000", // CSYNC
          "TYPE104 \\# 10 000a0102030405060708|TYPE105 \\# 6 000ac0000201", // NID, L32
          "TYPE106 \\# 10 000a0102030405060708|TYPE107 \\# 3 000a00", // L64, LP
          "TYPE108 \\# 6 00005e00532a|TYPE109 \\# 8 00005eef1000002a", // EUI48, EUI64
          "TYPE259 \\# 10 00000000000000000000|TYPE260 \\# 2 0000", // DOA, AMTRELAY
          "TYPE65280 \\# 0",
          "TYPE65281 \\# 4 DEADBEEF",
          "TYPE65282 \\# 2000 " + "5A".repeat(2000));

  /** The same for what is at a limit, or just past it. */
  static final List<String> HUGE =
      List.of(
          opaque(LARGEST),
          opaque(LARGEST + 1),
          "TXT" + (" " + "x".repeat(255)).repeat(240),
          many(100, i -> "AAAA 2001:db8::" + i),
          many(1500, i -> "AAAA 2001:db8::" + i),
          many(75, i -> "TYPE%d \\# 0".formatted(65_300 + i)),
          many(76, i -> "TYPE%d \\# 0".formatted(65_300 + i)));

  private OddRecords() {}

  private static String opaque(int octets) {
    return "TYPE65283 \\# %d %s".formatted(octets, "5A".repeat(octets));
  }

  private static String many(int records, IntFunction<String> each) {
    return IntStream.range(0, records).mapToObj(each).collect(Collectors.joining("|"));
  }

  /** The name in a zone that all names with such records are below of. */
  public static Name top(Name zone) {
    return Names.below(LABEL, zone);
  }

  /** Whether BIND says NOERROR to such records and leaves them out (RFC 4592 sections 4.2, 4.4). */
  public static boolean areIgnored(Name name, String text) {
    return name.isWild() && (text.startsWith("NS ") || text.startsWith("DNAME "));
  }

  /** The records of one of the texts. */
  public static List<Record> of(Name name, long ttl, String text) {
    try {
      List<Record> records = new ArrayList<>();
      for (String one : text.split("\\|", -1)) {
        String[] parts = one.split(" ", 2);
        records.add(
            Record.fromString(name, Type.value(parts[0]), DClass.IN, ttl, parts[1], Name.root));
      }
      return records;
    } catch (IOException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  /** What stands for all records of a name in its register; another if a type, TTL or octet is. */
  public static String value(List<Record> records) {
    CRC32 sum = new CRC32();
    records.stream().sorted().forEach(record -> sum.update(record.toWireCanonical()));
    int firstType = records.stream().mapToInt(Record::getType).min().orElseThrow();
    return "%d %s %08x".formatted(records.size(), Type.string(firstType), sum.getValue());
  }
}
