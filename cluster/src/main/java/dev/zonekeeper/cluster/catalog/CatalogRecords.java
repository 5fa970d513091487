package dev.zonekeeper.cluster.catalog;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.zonekeeper.cluster.catalog.CatalogZone.Stage;
import dev.zonekeeper.cluster.config.Sha256;
import dev.zonekeeper.core.MemberId;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.core.ZoneSerials;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;

/**
 * The catalog as records (RFC 9432): {@code ID.zones PTR example.com.} for each zone, and our own
 * properties beneath {@code ext.ID.zones}, each right with a name of its own, since BIND takes 100
 * records of one name and type. Zones that clients do not see have their pointers under {@code new}
 * and {@code gone}, where other readers of the catalog do not look. Of zones that were removed
 * {@code HASH.last.ext TXT "example.com. SERIAL"} remains.
 */
final class CatalogRecords {
  private static final int LONGEST_STRING = 255;
  private static final String FIRST = ZoneSpec.FIRST + "_";
  private static final String GRANT = "grant";
  private static final String TRANSFER = "transfer";
  private static final String BASE = "base";
  private static final String STATIC = "static";
  private static final String LAST = "last";
  private static final String LOST = "lost";
  private static final String KEPT = "kept";

  /** Kept, by a file without revisions. */
  private static final String YES = "yes";

  private CatalogRecords() {}

  /** The records of a zone. */
  static Set<Record> of(CatalogZone zone) {
    ZoneSpec spec = zone.spec();
    String label = label(spec);
    Set<Record> records = new LinkedHashSet<>();
    records.add(
        new PTRRecord(below(label + "." + zone.stage().label()), DClass.IN, 0, spec.zone()));
    switch (spec.serials()) {
      case ZoneSerials.Counted counted when counted.equals(ZoneSerials.Counted.PLAIN) -> {}
      case ZoneSerials.Counted counted -> records.add(text(BASE, label, "" + counted.base()));
      case ZoneSerials.Fixed fixed -> records.add(text(STATIC, label, "" + fixed.serial()));
    }
    zone.lost().ifPresent(lost -> records.add(text(LOST, label, written(lost))));
    zone.keptAt().ifPresent(at -> records.add(text(KEPT, label, at == 0 ? YES : "" + at)));
    Numbers grants = new Numbers(GRANT);
    for (Grant grant : spec.grants()) {
      records.add(text(grants.next(grant.key()), label, grant.key() + " " + grant.rule()));
    }
    Numbers transfers = new Numbers(TRANSFER);
    for (Name key : new TreeSet<>(spec.transferKeys())) {
      records.add(text(transfers.next(key), label, key.toString()));
    }
    return records;
  }

  private static String written(CatalogZone.Lost lost) {
    return Stream.concat(
            Stream.of("" + lost.epoch()),
            lost.lastHeldBy().stream().map(MemberId::toString).sorted())
        .collect(Collectors.joining(" "));
  }

  private static CatalogZone.Lost lost(String written) {
    List<String> words = List.of(written.split(" ", -1));
    return new CatalogZone.Lost(
        Long.parseLong(words.getFirst()),
        words.stream()
            .skip(1)
            .map(member -> member.split("/", 2))
            .map(parts -> new MemberId(parts[0], parts[1]))
            .collect(Collectors.toSet()));
  }

  /**
   * Names the rights of one zone. A key that goes, or comes, changes no record of another key,
   * unless somebody has chosen their names so that they have one hash.
   */
  private static final class Numbers {
    private final String property;
    private final Map<String, Integer> ofHash = new HashMap<>();

    Numbers(String property) {
      this.property = property;
    }

    String next(Name key) {
      String hash = hash(key);
      return "%s-%04d.%s".formatted(hash, ofHash.merge(hash, 1, Integer::sum), property);
    }
  }

  /** Whether the record tells of a right, and of nothing else of its zone. */
  static boolean isRight(Record record) {
    return record instanceof TXTRecord
        && labels(record) == 5
        && List.of(GRANT, TRANSFER).contains(record.getName().getLabelString(1));
  }

  /** The record of a zone that was removed. */
  static Record ofLast(Name zone, ZoneSerial serial) {
    String label = Sha256.of(zone.toWireCanonical()).substring(0, 32);
    return text(label + "." + LAST + ".ext", zone + " " + serial);
  }

  /** Whether the record is of a zone that was removed. */
  static boolean isLast(Record record) {
    return record instanceof TXTRecord
        && labels(record) == 3
        && record.getName().getLabelString(1).equals(LAST);
  }

  /** The last serials of removed zones that the records tell of. */
  static Map<Name, ZoneSerial> readLast(List<Record> records) {
    Map<Name, ZoneSerial> last = new HashMap<>();
    for (Record record : records) {
      if (isLast(record)) {
        String[] words = value((TXTRecord) record).split(" ", 2);
        // An earlier version, which names them otherwise, may have written a second one.
        last.merge(
            name(words[0]),
            new ZoneSerial(Long.parseLong(words[1])),
            (one, other) -> one.isAtLeast(other) ? one : other);
      }
    }
    return last;
  }

  /** The whole zone, as its first file. */
  static String file(Collection<CatalogZone> zones) {
    StringBuilder out =
        new StringBuilder(
            """
            $TTL 0
            @ IN SOA invalid. invalid. 1 3600 600 2147483646 0
            @ IN NS invalid.
            version IN TXT "2"
            """);
    zones.forEach(zone -> of(zone).forEach(record -> out.append(record).append('\n')));
    return out.toString();
  }

  /** The zones that the records tell of. */
  static List<CatalogZone> read(List<Record> records) {
    Map<String, CatalogZone> pointers = new HashMap<>();
    Map<String, Map<String, Grant>> grants = new HashMap<>();
    Map<String, Set<Name>> transferKeys = new HashMap<>();
    Map<String, ZoneSerials> serials = new HashMap<>();
    Map<String, CatalogZone.Lost> lost = new HashMap<>();
    Map<String, OptionalInt> kept = new HashMap<>();
    for (Record record : records) {
      int labels = labels(record);
      if (record instanceof PTRRecord pointer && labels == 2) {
        String label = record.getName().getLabelString(0);
        stage(record.getName().getLabelString(1))
            .ifPresent(stage -> pointers.put(label, zone(label, pointer.getTarget(), stage)));
      } else if (record instanceof TXTRecord text && labels == 5) {
        String label = record.getName().getLabelString(3);
        String value = value(text);
        switch (record.getName().getLabelString(1)) {
          case GRANT -> {
            String[] words = value.split(" ", 2);
            // In the middle of a change the old right of a number is there beside the new one.
            grants
                .computeIfAbsent(label, l -> new TreeMap<>())
                .put(
                    record.getName().getLabelString(0) + " " + value,
                    new Grant(name(words[0]), words[1]));
          }
          case TRANSFER ->
              transferKeys.computeIfAbsent(label, l -> new LinkedHashSet<>()).add(name(value));
          default -> {} // of a later version
        }
      } else if (record instanceof TXTRecord text && labels == 4) {
        String label = record.getName().getLabelString(2);
        String value = value(text);
        switch (record.getName().getLabelString(0)) {
          case BASE -> serials.put(label, new ZoneSerials.Counted(Integer.parseInt(value)));
          case STATIC ->
              serials.put(label, new ZoneSerials.Fixed(new ZoneSerial(Long.parseLong(value))));
          case LOST -> lost.put(label, lost(value));
          case KEPT ->
              kept.put(label, OptionalInt.of(value.equals(YES) ? 0 : Integer.parseInt(value)));
          default -> {} // of a later version
        }
      }
    }
    List<CatalogZone> zones = new ArrayList<>();
    pointers.forEach((label, zone) ->
        zones.add(
            new CatalogZone(
                new ZoneSpec(
                    zone.name(),
                    zone.spec().id(),
                    serials.getOrDefault(label, ZoneSerials.Counted.PLAIN),
                    List.copyOf(grants.getOrDefault(label, Map.of()).values()),
                    transferKeys.getOrDefault(label, Set.of()).stream().sorted().toList()),
                zone.stage(),
                Optional.ofNullable(lost.get(label)),
                kept.getOrDefault(label, OptionalInt.empty()))));
    return zones;
  }

  private static int labels(Record record) {
    return record.getName().labels() - ZoneSpec.CATALOG.labels();
  }

  private static CatalogZone zone(String label, Name name, Stage stage) {
    String id = label.startsWith(FIRST) ? ZoneSpec.FIRST : label;
    return new CatalogZone(new ZoneSpec(name, List.of(), List.of()).withId(id), stage);
  }

  private static Optional<Stage> stage(String label) {
    for (Stage stage : Stage.values()) {
      if (stage.label().equals(label)) {
        return Optional.of(stage);
      }
    }
    return Optional.empty();
  }

  /** Each zone needs a label of its own; first zones have their id in common. */
  private static String label(ZoneSpec spec) {
    return spec.id().equals(ZoneSpec.FIRST) ? FIRST + hash(spec.zone()) : spec.id();
  }

  /** FNV-1a of the name in lower case: the same on every member, and easily made to collide. */
  private static String hash(Name zone) {
    long hash = 0xcbf29ce484222325L;
    for (byte octet : zone.toWireCanonical()) {
      hash = (hash ^ (octet & 0xff)) * 0x100000001b3L;
    }
    return HexFormat.of().toHexDigits(hash);
  }

  private static Record text(String property, String label, String value) {
    return text(property + ".ext." + label + ".zones", value);
  }

  private static Record text(String labels, String value) {
    List<String> strings = new ArrayList<>();
    for (int from = 0; from < value.length(); from += LONGEST_STRING) {
      String part = value.substring(from, Math.min(value.length(), from + LONGEST_STRING));
      strings.add(part.replace("\\", "\\\\").replace("\"", "\\\""));
    }
    return new TXTRecord(below(labels), DClass.IN, 0, strings);
  }

  private static String value(TXTRecord text) {
    StringBuilder value = new StringBuilder();
    text.getStringsAsByteArrays().forEach(part -> value.append(new String(part, ISO_8859_1)));
    return value.toString();
  }

  private static Name below(String labels) {
    return name(labels + "." + ZoneSpec.CATALOG);
  }

  private static Name name(String text) {
    try {
      return Name.fromString(text);
    } catch (TextParseException e) {
      throw new IllegalArgumentException("not a name: " + text, e);
    }
  }
}
