package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ZoneFileName;
import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.Copies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * The zone files and journals of a member, in {@code dyn/} of its data folder. A zone has one file
 * whatever the member's role; BIND keeps the journal beside it, named as the file with {@code
 * .jnl}. Nothing is ever deleted here: what must go is moved to {@link Quarantine}.
 */
public final class ZoneFiles {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneFiles.class);
  private static final String FOLDER = "dyn";

  /** Octets: a head of 64, and an index of 56 places. */
  private static final int SHORTEST_JOURNAL = 512;

  /** named has written that much of a new one by then. */
  private static final Duration BEING_MADE = Duration.ofSeconds(3);

  private static final String QUARANTINE = "quarantine";
  private static final String SUFFIX = ".zone";

  private static final Duration FIRST_POLL = Duration.ofMillis(2);
  private static final Duration LAST_POLL = Duration.ofMillis(160);

  private final Path workDir;
  private final Clock clock;
  private final Quarantine quarantine;
  private final JournalNotes journals;
  private final Checksums checksums;
  private final LoadTimes loadTimes = new LoadTimes(this);
  private volatile Map<Name, String> ids = Map.of();
  private volatile ServedZones maybeServed = new ServedZones(Set.of());

  /** Names of files of zones that are being made, and that no catalog has yet. */
  private final Set<String> begun = ConcurrentHashMap.newKeySet();

  /**
   * @param workDir the member's data folder
   * @param clock names the folders of the quarantine
   */
  public ZoneFiles(Path workDir, Clock clock) {
    this.workDir = workDir.toAbsolutePath().normalize();
    this.clock = clock;
    this.quarantine = new Quarantine(this.workDir.resolve(QUARANTINE), clock);
    this.journals = new JournalNotes(this.workDir.resolve("journals"));
    this.checksums = new Checksums(this.workDir.resolve(FOLDER), this.workDir.resolve("checksums"));
  }

  /** Where what must go is moved to, {@code quarantine/} of the data folder. */
  public Quarantine quarantine() {
    return quarantine;
  }

  /** How long named may need for these files. */
  public LoadTimes loadTimes() {
    return loadTimes;
  }

  /**
   * Remembers whether the zone has a journal; only while named runs.
   *
   * @param wasSaved whether its file has been written anew, and may do without
   */
  public void noteJournal(Name zone, boolean wasSaved) throws IOException {
    journals.note(journal(zone), wasSaved);
  }

  Checksums checksums() {
    return checksums;
  }

  /**
   * Quarantines the files of zones that are not what named has written; to be called before it
   * loads them. To have nothing of a zone is noticed, and mended by a full transfer.
   *
   * @throws IOException some are still there
   */
  public void quarantineDamaged() throws IOException {
    for (Path file : checksums.damaged()) {
      String name = file.getFileName().toString();
      Path folder = quarantine(file, name, "it, or its journal, is not what named has written");
      LOG.error("{} or its journal is not what named has written: both go to {}", name, folder);
    }
  }

  /**
   * Whether the zone has lost its journal, or a part of it; to be asked while named does not run.
   */
  public boolean hasLostJournal(Name zone) {
    return journals.isLost(file(zone), journal(zone));
  }

  /**
   * Whether the zone's journal begins later than its file ends: somebody has deleted the one before
   * while named runs, and what is between them is in named's memory alone. So it is for a moment
   * after a full transfer, too.
   */
  boolean isCutOff(Name zone) throws IOException {
    OptionalLong from = JournalNotes.beginning(journal(zone));
    OptionalLong saved = from.isPresent() ? savedSerial(zone) : OptionalLong.empty();
    return saved.isPresent()
        && new ZoneSerial(from.getAsLong()).isAfter(new ZoneSerial(saved.getAsLong()));
  }

  /**
   * Looks whether named would load what it has now: a journal may be gone, or somebody may have put
   * an older copy in the place of the files. A journal that does not fit is moved out of the way.
   *
   * @param served the serial that named has
   * @return false: its memory has more than the files
   */
  public boolean haveAll(Name zone, ZoneSerial served) throws IOException {
    Path journal = journal(zone);
    if (journals.isNone(journal) ? isSaved(zone, served) : JournalNotes.leadsTo(journal, served)) {
      return true;
    }
    OptionalLong changes = JournalNotes.end(journal);
    boolean isLost = hasLostJournal(zone);
    OptionalLong saved = savedSerial(zone);
    if (saved.isEmpty() && changes.isEmpty()) {
      return !isLost; // nothing has changed since somebody else has written the file
    }
    if (changes.isPresent()) {
      quarantine(journal, zone.toString(), "a journal that ends before what named has");
    }
    boolean isSaved = isSaved(zone, served);
    if (isSaved) {
      noteJournal(zone, true);
    }
    return isSaved;
  }

  private boolean isSaved(Name zone, ZoneSerial served) throws IOException {
    OptionalLong saved = savedSerial(zone);
    return saved.isPresent() && !served.isAfter(new ZoneSerial(saved.getAsLong()));
  }

  /**
   * Up to which serial each zone file leads, with its journal, by the name of the file. Without
   * those that do not tell.
   */
  public Map<String, ZoneSerial> serials() throws IOException {
    Map<String, ZoneSerial> serials = new HashMap<>();
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(workDir.resolve(FOLDER), "*" + SUFFIX)) {
      for (Path file : all) {
        end(file).ifPresent(end -> serials.put(file.getFileName().toString(), new ZoneSerial(end)));
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return serials;
  }

  private static OptionalLong end(Path file) {
    try {
      Path journal = journal(file);
      OptionalLong end =
          JournalNotes.end(Files.exists(journal) ? journal : JournalNotes.aside(journal));
      return end.isPresent() ? end : SoaHead.serial(file);
    } catch (IOException e) {
      return OptionalLong.empty();
    }
  }

  /** named has ended in order, and written the zones: most of them do without their journals. */
  public void hasEnded(Set<Name> zones) {
    try {
      force();
      for (Name zone : zones) {
        OptionalLong saved = savedSerial(zone);
        if (saved.isPresent()) {
          journals.ended(journal(zone), saved.getAsLong());
        }
      }
      for (Name zone : zones) {
        checksums.note(file(zone));
      }
      checksums.save();
    } catch (IOException e) {
      LOG.debug("journals stay noted", e);
    }
  }

  /** From now on a name means the zone with this id. */
  public void ids(Map<Name, String> now) {
    maybeServed = maybeServed.and(now.keySet());
    loadTimes.forget(zone -> !Objects.equals(now.get(zone), ids.get(zone)));
    ids = Copies.of(now);
  }

  /** named has read which zones there are, and has no others any more. */
  public void areServed() {
    maybeServed = new ServedZones(ids.keySet());
  }

  /** Whether a name belongs to a zone below the given one that named has, or may have. */
  public boolean isInZoneBelow(Name zone, Name owner) {
    return maybeServed.haveBelow(zone, owner);
  }

  /** The zone's file: the same for equal names (RFC 4343), another for different ones. */
  public Path file(Name zone) {
    return workDir.resolve(relative(zone, ids.getOrDefault(zone, ZoneSpec.FIRST)));
  }

  /** The zone's journal, as BIND names it. */
  public Path journal(Name zone) {
    return journal(file(zone));
  }

  static Path journal(Path file) {
    return file.resolveSibling(file.getFileName() + ".jnl");
  }

  /** Which zone of that name there is data of; the latest of several. */
  public Optional<String> idOf(Name zone) {
    String name = ZoneFileName.of(zone);
    if (Files.exists(workDir.resolve(relative(zone, ZoneSpec.FIRST)))) {
      return Optional.of(ZoneSpec.FIRST);
    }
    try (Stream<Path> all = Files.list(workDir.resolve(FOLDER))) {
      return all.filter(file -> isOf(name, file))
          .max(Comparator.comparingLong(ZoneFiles::time))
          .map(file -> file.getFileName().toString())
          .map(file -> file.substring(name.length() + 1, file.length() - SUFFIX.length()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static boolean isOf(String name, Path file) {
    String whole = file.getFileName().toString();
    return whole.startsWith(name + "+") && whole.endsWith(SUFFIX);
  }

  /** The zone's file and journal together, in bytes. */
  public long size(Name zone) {
    return fileSize(zone) + journalSize(zone);
  }

  /** Whether there is a file of the zone, or a journal. */
  public boolean exist(Name zone) {
    return Files.exists(file(zone)) || Files.exists(journal(zone));
  }

  /** How long the zone's journal is, in bytes; 0 if there is none. A promotion replays it. */
  public long journalSize(Name zone) {
    return journal(zone).toFile().length();
  }

  /**
   * Whether less is left of the zone's journal than its head and its index, or than its head tells
   * of. named then takes no update, or gives no change out, and does not warn of it.
   */
  boolean hasStumpOfJournal(Name zone) throws IOException {
    if (!Files.exists(journal(zone))) {
      return false;
    }
    BasicFileAttributes journal = Files.readAttributes(journal(zone), BasicFileAttributes.class);
    return journal.lastModifiedTime().toInstant().plus(BEING_MADE).isBefore(clock.instant())
        && (journal.size() < SHORTEST_JOURNAL || JournalNotes.isCutShort(journal(zone)));
  }

  /** Moves the journal out of the way. It counts as lost until the zone is written once more. */
  void dropJournal(Name zone, String reason) throws IOException {
    quarantine(journal(zone), zone.toString(), reason);
  }

  /** How long the zone's file is, in bytes; 0 if there is none. */
  public long fileSize(Name zone) {
    return file(zone).toFile().length();
  }

  /**
   * Puts a first zone file in place, unless the zone has one. A journal without a file is
   * quarantined, it belongs to something that is gone. Durable when {@link #force()} has returned.
   *
   * @param seedFile a zone file whose relative names are relative to the zone
   * @return whether it was put in place; false means that the zone has data, which stays
   */
  public boolean seed(Name zone, Path seedFile) throws IOException {
    Path file = file(zone);
    if (Files.exists(file)) {
      return false;
    }
    if (Files.exists(journal(zone))) {
      quarantine(zone, "a journal without its zone file was found when the zone was seeded");
    }
    copy(seedFile, file);
    return true;
  }

  private void copy(Path seedFile, Path file) throws IOException {
    checksums.forget(file);
    Files.createDirectories(file.getParent());
    Path temporary = Files.createTempFile(file.getParent(), ".seed.", ".tmp");
    try {
      Files.copy(seedFile, temporary, StandardCopyOption.REPLACE_EXISTING);
      force(temporary);
      Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /**
   * Puts the first file of a zone in place that nobody has yet, where it stays until {@link
   * #beginNoMore}. Durable when {@link #force()} has returned.
   *
   * @param seedFile a zone file whose relative names are relative to the zone
   */
  public void begin(Name zone, String id, Path seedFile) throws IOException {
    Path file = workDir.resolve(relative(zone, id));
    if (Files.exists(file) || Files.exists(journal(file))) {
      quarantine(file, zone.toString(), "it was there when the zone began");
    }
    begun.add(file.getFileName().toString());
    copy(seedFile, file);
  }

  /** Where a seed is written before a zone begins from it. */
  public Path scratch() {
    return workDir.resolve("seed.tmp");
  }

  /** Of the zones that were begun the catalog has those that there will be. */
  public void beginNoMore() {
    begun.clear();
  }

  /** Deletes what a named that was killed had begun to write. None may run. */
  static void deleteUnfinished(Path workDir) {
    try (DirectoryStream<Path> all = unfinished(workDir)) {
      for (Path file : all) {
        Files.delete(file);
      }
    } catch (IOException e) {
      LOG.debug("unfinished zone files stay", e);
    }
  }

  /** Whether named has written the zone in the style that {@link Standstills} is to prevent. */
  boolean mayHaveAHole(Name zone) throws IOException {
    try (InputStream in = Files.newInputStream(file(zone))) {
      return mayHaveAHole(in);
    }
  }

  static boolean mayHaveAHole(InputStream zoneFile) throws IOException {
    byte[] sign = "$ORIGIN .\n".getBytes(StandardCharsets.US_ASCII);
    return Arrays.equals(zoneFile.readNBytes(sign.length), sign);
  }

  /** Whether named is writing the file of some zone. */
  boolean isAnyUnfinished() throws IOException {
    try (DirectoryStream<Path> all = unfinished(workDir)) {
      return all.iterator().hasNext();
    }
  }

  @SuppressWarnings("StreamResourceLeak") // the callers close it
  private static DirectoryStream<Path> unfinished(Path workDir) throws IOException {
    return Files.newDirectoryStream(workDir.resolve(FOLDER), "tmp-" + "[a-zA-Z0-9]".repeat(10));
  }

  /**
   * Makes all files as young as if named had just got them. To a secondary named a zone has expired
   * whose file or journal is older than its SOA record allows; but a member that led for so long,
   * or was down with all others, has what there is.
   */
  public void renew() throws IOException {
    Map<Path, Long> times = new HashMap<>();
    try (Stream<Path> all = Files.list(Files.createDirectories(workDir.resolve(FOLDER)))) {
      all.forEach(file -> times.put(file, time(file)));
    }
    long now = clock.millis();
    for (Path file : times.keySet().stream().sorted(Comparator.comparing(times::get)).toList()) {
      try {
        Files.setLastModifiedTime(file, FileTime.fromMillis(now++)); // the latest stays the latest
      } catch (NoSuchFileException e) {
        LOG.debug("named has deleted {}", file);
      }
    }
  }

  /** The same of one zone; the others expire as their SOA records say. */
  public void renew(Name zone) throws IOException {
    for (Path file : List.of(file(zone), journal(zone))) {
      if (Files.exists(file)) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(clock.millis()));
      }
    }
  }

  private static long time(Path file) {
    return file.toFile().lastModified();
  }

  /** Makes durable which files there are. */
  public void force() throws IOException {
    force(workDir.resolve(FOLDER));
  }

  /**
   * Quarantines the zone's file and journal, for good. named must not have the zone loaded
   * meanwhile.
   *
   * @return the folder where they are now
   */
  public Path quarantine(Name zone, String reason) throws IOException {
    return quarantine(file(zone), zone.toString(), reason);
  }

  private Path quarantine(Path file, String zone, String reason) throws IOException {
    Path folder = quarantine.take(file, zone, reason);
    checksums.forget(file);
    force(folder);
    forceMoves();
    return folder;
  }

  private void forceMoves() throws IOException {
    force(workDir.resolve(QUARANTINE));
    if (Files.isDirectory(workDir.resolve(FOLDER))) {
      force(workDir.resolve(FOLDER));
    }
  }

  /**
   * The serial in the SOA record at the head of the zone's file: what named starts from before it
   * replays the journal. Empty if there is no file or it does not start as BIND writes zones.
   */
  public OptionalLong savedSerial(Name zone) throws IOException {
    try {
      return SoaHead.serial(file(zone));
    } catch (NoSuchFileException e) {
      return OptionalLong.empty();
    }
  }

  /**
   * Waits until the zone's file holds this serial or a newer one (RFC 1982), then makes file and
   * folder durable. named writes a zone to a temporary file that it fsyncs and renames (it does not
   * fsync the folder), so a file that has the serial is complete. It does so by itself after a full
   * transfer, and some time after {@link Rndc#sync} has returned.
   *
   * @return whether the file has the serial; false if it did not within the time, or the zone has
   *     gone
   */
  public boolean durablySaved(Name zone, long serial, Duration within)
      throws IOException, InterruptedException {
    return durablySaved(zone, serial, within, () -> true);
  }

  /** The same, no longer than a writing may still come. */
  boolean durablySaved(Name zone, long serial, Duration within, BooleanSupplier mayCome)
      throws IOException, InterruptedException {
    ZoneSerial wanted = new ZoneSerial(serial);
    long deadline = System.nanoTime() + within.toNanos();
    Duration poll = FIRST_POLL;
    String id = ids.get(zone);
    while (Objects.equals(id, ids.get(zone))) {
      OptionalLong saved = savedSerial(zone);
      if (saved.isPresent() && new ZoneSerial(saved.getAsLong()).isAtLeast(wanted)) {
        force(file(zone));
        force(file(zone).getParent());
        return true;
      }
      if (System.nanoTime() - deadline >= 0 || !mayCome.getAsBoolean()) {
        return false;
      }
      Thread.sleep(poll);
      poll = poll.compareTo(LAST_POLL) < 0 ? poll.plus(poll.dividedBy(4)) : LAST_POLL;
    }
    return false;
  }

  private static void force(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /**
   * Quarantines all files and journals that belong to none of these zones.
   *
   * @param known each with its id
   * @param removed names of zones that were removed, as far as that is known: what they have left
   *     is kept for some time only. What is there of any other zone stays
   * @param copies zones to which nobody could write, each with its id
   */
  public void quarantineAllBut(Map<Name, String> known, Set<Name> removed, Map<Name, String> copies)
      throws IOException {
    Set<String> wanted = new HashSet<>(begun);
    known.forEach((zone, id) -> wanted.add(fileName(zone, id)));
    Set<String> others = new TreeSet<>();
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(workDir.resolve(FOLDER), "*" + SUFFIX + "{,.jnl}")) {
      for (Path file : all) {
        String name = file.getFileName().toString().replaceFirst("\\.jnl$", "");
        if (!wanted.contains(name) && !begun.contains(name)) { // more may have been begun by now
          others.add(name);
        }
      }
    }
    Set<String> unwritten = new HashSet<>();
    copies.forEach((zone, id) -> unwritten.add(fileName(zone, id)));
    Set<String> gone = removed.stream().map(ZoneFileName::of).collect(Collectors.toSet());
    for (String name : others) {
      Path file = workDir.resolve(FOLDER).resolve(name);
      journals.forget(journal(file));
      checksums.forget(file);
      if (unwritten.contains(name)) {
        quarantine.take(file, Quarantine.Left.COPY);
      } else if (gone.contains(name.replaceFirst("(\\+.*)?" + SUFFIX + "$", ""))) {
        quarantine.take(file, Quarantine.Left.WRITTEN);
      } else {
        quarantine.take(file, name, "the cluster has no such zone");
      }
    }
    if (!others.isEmpty()) {
      forceMoves(); // once: there may be thousands, and a member that is to lead waits for this
    }
  }

  /** The zone's file relative to the data folder. */
  static String relative(Name zone, String id) {
    return FOLDER + "/" + fileName(zone, id);
  }

  private static String fileName(Name zone, String id) {
    return ZoneFileName.of(zone) + (id.equals(ZoneSpec.FIRST) ? "" : "+" + id) + SUFFIX;
  }
}
