package dev.zonekeeper.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.Copies;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * Tells an added zone that somebody has removed from one that an older list, put back from a
 * backup, has never had. Who removes a zone leaves a note beside the list.
 */
final class Removals {
  /** The notes, a line each, the newest first. Earlier versions refuse a list with more fields. */
  static final String FILE = "removed";

  /** A member that has missed more than these keeps the zones. */
  private static final int EARLIER_NOTES = 1_000;

  /** Which zone of each name was asked for first since the last removal, as its note. */
  private final Map<Name, String> awaited = new HashMap<>();

  private Additions last = Additions.NONE;
  private volatile Set<Name> unmeant = Set.of();

  /** The notes after a change of the list. */
  static String after(String notes, Additions before, Additions next) {
    Set<String> staying = notesFor(next).collect(Collectors.toSet());
    return Stream.concat(notesFor(before), notes.lines().limit(EARLIER_NOTES))
        .filter(note -> !staying.contains(note))
        .collect(Collectors.joining("\n"));
  }

  /** Takes in the list and the notes of now. */
  void see(Additions now, List<String> notes) {
    Set<String> noted = Copies.of(notes);
    last.zones().stream()
        .filter(zone -> noted.contains(noteFor(zone)))
        .forEach(zone -> awaited.remove(zone.name()));
    last = now;
    Map<Name, String> lacking = new HashMap<>(awaited);
    for (ClusterFile.Zone zone : now.zones()) {
      String note = noteFor(zone);
      // Without an id it asks for whichever zone of that name there is.
      if (zone.id().isEmpty() || awaited.getOrDefault(zone.name(), note).equals(note)) {
        awaited.put(zone.name(), note);
        lacking.remove(zone.name());
      }
    }
    unmeant = Copies.of(lacking.keySet());
  }

  /** The zones that have left the list, or were replaced there, without a note. */
  Set<Name> unmeant() {
    return unmeant;
  }

  private static Stream<String> notesFor(Additions list) {
    return list.zones().stream().map(Removals::noteFor);
  }

  private static String noteFor(ClusterFile.Zone zone) {
    byte[] which = (zone.name().canonicalize() + zone.id().orElse("")).getBytes(UTF_8);
    return HexFormat.of().toHexDigits(UUID.nameUUIDFromBytes(which).getLeastSignificantBits());
  }
}
