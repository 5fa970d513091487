package dev.zonekeeper.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.Copies;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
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

  private static final Pattern REVISION = Pattern.compile("#[0-9]{1,18}");

  /** Which zone of each name was asked for first since the last removal, as its note. */
  private final Map<Name, String> awaited = new HashMap<>();

  /**
   * The notes of added zones that the values have named, too. The zone may have been made for
   * those, with another id: it is not to be replaced when they name it no more.
   */
  private final Set<String> wereInValues = new HashSet<>();

  private Additions last = Additions.NONE;
  private long lastRevision;
  private volatile Set<Name> unmeant = Set.of();

  /**
   * What the file says. A line {@code #N} is the revision at which the notes below it were made,
   * and the first one that of the list. Earlier versions take it for a note, and put theirs above.
   *
   * @param revision grows when a zone comes or goes
   * @param madeAt by note, the newest first
   */
  private record Notes(long revision, Map<String, Long> madeAt) {
    static Notes of(List<String> lines) {
      long revision =
          lines.stream()
              .filter(REVISION.asMatchPredicate())
              .findFirst()
              .map(Notes::number)
              .orElse(0L);
      Map<String, Long> madeAt = new LinkedHashMap<>();
      long at = revision;
      for (String line : lines) {
        if (REVISION.matcher(line).matches()) {
          at = number(line);
        } else {
          madeAt.putIfAbsent(line, at);
        }
      }
      return new Notes(revision, madeAt);
    }

    private static long number(String line) {
      return Long.parseLong(line.substring(1));
    }

    String text() {
      StringBuilder text = new StringBuilder("#" + revision);
      long at = revision;
      for (Map.Entry<String, Long> note : madeAt.entrySet()) {
        if (note.getValue() != at) {
          at = note.getValue();
          text.append("\n#").append(at);
        }
        text.append('\n').append(note.getKey());
      }
      return text.toString();
    }
  }

  /** The notes after a change of the list. */
  static String after(String notes, Additions before, Additions next) {
    Set<String> staying = notesFor(next).collect(Collectors.toSet());
    if (notesFor(before).collect(Collectors.toSet()).equals(staying)) {
      return notes;
    }
    Notes earlier = Notes.of(notes.lines().toList());
    long revision = earlier.revision + 1;
    Map<String, Long> madeAt = new LinkedHashMap<>();
    notesFor(before).forEach(note -> madeAt.put(note, revision));
    earlier.madeAt.entrySet().stream()
        .limit(EARLIER_NOTES)
        .forEach(note -> madeAt.putIfAbsent(note.getKey(), note.getValue()));
    madeAt.keySet().removeAll(staying);
    return new Notes(revision, madeAt).text();
  }

  /**
   * Takes in the list and the notes of now. A note from before the last list has come back with a
   * backup: it is of an earlier zone with the same name and id.
   *
   * @param ofValues the zones of the cluster file
   */
  void see(Additions now, List<String> lines, Set<Name> ofValues) {
    Notes notes = Notes.of(lines);
    last.zones().stream()
        .filter(zone -> notes.madeAt.getOrDefault(noteFor(zone), -1L) >= lastRevision)
        .forEach(zone -> awaited.remove(zone.name()));
    lastRevision = notes.revision;
    last = now;
    Map<Name, String> lacking = new HashMap<>(awaited);
    for (ClusterFile.Zone zone : now.zones()) {
      String note = noteFor(zone);
      // Without an id it asks for whichever zone of that name there is.
      if (zone.id().isEmpty() || awaited.getOrDefault(zone.name(), note).equals(note)) {
        awaited.put(zone.name(), note);
        lacking.remove(zone.name());
      }
      if (zone.id().isPresent() && ofValues.contains(zone.name())) {
        wereInValues.add(note);
      }
      if (wereInValues.contains(note)) {
        lacking.put(zone.name(), note);
      }
    }
    wereInValues.retainAll(notesFor(now).collect(Collectors.toSet()));
    unmeant = Copies.of(lacking.keySet());
  }

  /** The zones that have left the list, or were or may be replaced there, without a note. */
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
