package dev.zonekeeper.cluster.config;

import dev.zonekeeper.dns.Copies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Follows the cluster file and its key files. A content that cannot be used is reported once and
 * leaves the last good one in force. That is kept beside the file, for those who start meanwhile.
 */
public final class ClusterWatch implements ClusterSource {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterWatch.class);

  /** In this time a person may have saved one file, and then another. */
  private static final Duration ABSENCE = Duration.ofSeconds(5);

  private static final String ANY_ID = "";

  private final Duration absence;
  private volatile Set<Name> wentUnseen = Set.of();
  private final ConfigWatch<ClusterFile> file;
  private final Duration every;
  private final Path earlierAddresses;

  /** The copy as it was before the last good content was read: it stays so on a full disk. */
  private String olderCopy = "";

  /** It has begun, or stood still, and could not use the file since. */
  private boolean wasAway = true;

  /**
   * Reads the file.
   *
   * @param every how often to look at it
   * @throws ConfigException it cannot be used, and no good one was kept
   */
  public ClusterWatch(Path file, Duration every) throws ConfigException {
    this(file, every, ABSENCE);
  }

  ClusterWatch(Path file, Duration every, Duration absence) throws ConfigException {
    this.absence = absence;
    this.file =
        new ConfigWatch<>(
            file,
            List.of(),
            this::read,
            cluster -> cluster.keys().stream().map(ClusterFile.Key::file).toList(),
            () -> missed(file));
    this.every = every;
    this.earlierAddresses = file.resolveSibling(file.getFileName() + ".addresses");
  }

  /** The last content of this cluster file that an agent could use. */
  public static Optional<ClusterFile> lastGood(Path file) {
    try {
      return Optional.of(ClusterFile.load(copy(file)));
    } catch (IOException | ConfigException none) {
      return Optional.empty();
    }
  }

  /**
   * See {@link ClusterFile#edit}. The outcome is the last good content, whether an agent runs or
   * not: one from before would ask for zones that were removed since.
   */
  public static ClusterFile edit(Path file, ClusterFile.Edit edit)
      throws IOException, ConfigException {
    ClusterFile next = ClusterFile.edit(file, edit);
    load(file);
    return next;
  }

  /** In the same folder, for paths in it are relative. */
  private static Path copy(Path file) {
    return file.resolveSibling(file.getFileName() + ".last-good");
  }

  private ClusterFile read(Path file) throws IOException, ConfigException {
    String before = ConfigWatch.fingerprint(copy(file));
    ClusterFile good = load(file);
    olderCopy = before;
    noteAbsence();
    noteWhatWentUnseen(good);
    wasAway = false;
    return good;
  }

  private Optional<ClusterFile> missed(Path file) {
    Optional<ClusterFile> good =
        lastGood(file).filter(_ -> !ConfigWatch.fingerprint(copy(file)).equals(olderCopy));
    noteAbsence();
    good.ifPresent(this::noteWhatWentUnseen);
    return good;
  }

  private void noteAbsence() {
    wasAway = wasAway || file.sinceLookBefore().compareTo(absence) > 0;
  }

  /**
   * Who stood still knows as little as who starts: the file may be a cut one, half mended. A zone
   * that it has lost or replaced meanwhile is in doubt until it says something else of that zone.
   */
  private void noteWhatWentUnseen(ClusterFile next) {
    if (file == null) {
      return; // the first content
    }
    Map<Name, String> before = ids(current());
    Map<Name, String> now = ids(next);
    Predicate<Name> isOther = zone -> !Objects.equals(before.get(zone), now.get(zone));
    Set<Name> zones = new HashSet<>(wentUnseen);
    zones.removeIf(isOther);
    if (wasAway) {
      before.keySet().stream()
          .filter(zone -> isOther.test(zone) && !ANY_ID.equals(now.get(zone)))
          .forEach(zones::add);
    }
    wentUnseen = Copies.of(zones);
  }

  private static Map<Name, String> ids(ClusterFile cluster) {
    return cluster.zones().stream()
        .collect(Collectors.toMap(ClusterFile.Zone::name, zone -> zone.id().orElse(ANY_ID)));
  }

  @Override
  public Set<Name> lackedByMistake() {
    return wentUnseen;
  }

  private static ClusterFile load(Path file) throws IOException, ConfigException {
    byte[] content = JsonRoom.OF_THIS_PROCESS.content(file);
    ClusterFile good = ClusterFile.of(file, content);
    try {
      keep(file, content);
    } catch (IOException e) {
      LOG.warn("the cluster file is used, but cannot be kept for the next start: {}", e.toString());
    }
    return good;
  }

  /**
   * All agents write the copy, and one may stand still in the middle of that. A lock would hold up
   * the others: so they take from it what it was about to put in place.
   */
  private static void keep(Path file, byte[] content) throws IOException, ConfigException {
    List<Path> earlier = AtomicFile.Replacement.underWay(copy(file));
    try (var replacement = AtomicFile.Replacement.of(copy(file), content, "rw-r--r--")) {
      if (Arrays.equals(content, JsonRoom.OF_THIS_PROCESS.content(file))) {
        for (Path overtaken : earlier) {
          Files.deleteIfExists(overtaken);
        }
        replacement.takePlace();
        replacement.makeDurable();
      }
    } catch (NoSuchFileException overtaken) {
      LOG.debug("somebody else keeps the cluster file", overtaken);
    }
  }

  @Override
  public ClusterFile current() {
    return file.current();
  }

  @Override
  public boolean isStandIn() {
    return file.isWrong();
  }

  @Override
  public Optional<Path> earlierAddresses() {
    return Optional.of(earlierAddresses);
  }

  @Override
  public void run(Consumer<ClusterFile> onChange) throws InterruptedException {
    file.follow("the cluster file", every, onChange);
  }
}
