package dev.zonekeeper.agent.named;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * Which zones may not grow now. All members hold all zones, so one client that fills its own could
 * take memory and disk from each of them at once. Before that comes to pass the largest zones take
 * no more, and ever smaller ones as room gets shorter. In the end none does: that can be undone by
 * deleting, and a named that is killed whenever it has loaded cannot.
 */
public final class Growth {
  private static final Logger LOG = LoggerFactory.getLogger(Growth.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

  /** The part of the memory above which named's zones are full, and from which that is near. */
  private static final double FULL = 1 / 2.0;

  private static final double TIGHT = 3 / 8.0;

  /** The part of the memory that named and the agent together must not pass. */
  private static final double USED_UP = 7 / 8.0;

  /** Of the memory above {@link #FULL}, where the agent has more than its share. */
  private static final double LEAST_RESERVE = 1 / 16.0;

  /** The part of the zones' disk below which it is short, however small they are. */
  private static final double SHORT = 1 / 8.0;

  /** The part of the room at which a disk is short that is not for zones. */
  private static final double NOT_FOR_ZONES = 1 / 4.0;

  /** Of the largest zone; smaller ones may grow while there is any reserve. */
  private static final double LEAST_PART = 1 / 100.0;

  /** Bytes for small zones when there is none: named has more for a moment after a takeover. */
  private static final long GRACE = 1 << 20;

  private final ZoneFiles files;
  private final Supplier<Set<Name>> zones;
  private final DoubleSupplier memoryTaken;
  private final DoubleSupplier memoryOfAgent;
  private final LongSupplier diskLeft;
  private final long diskLimit;
  private volatile Set<Name> full = Set.of();
  private volatile boolean areAllFull;

  /** The bytes of all zones when there last was a reserve, or less if they were less since. */
  private long allThatFit = Long.MAX_VALUE;

  /**
   * Makes it.
   *
   * @param zones those that there are
   * @param memoryTaken the part of all that named has, 0 to 1
   * @param memoryOfAgent the same of this process
   * @param diskLeft in bytes
   * @param diskLimit bytes that the member must never have, whatever the disk has left
   */
  Growth(
      ZoneFiles files,
      Supplier<Set<Name>> zones,
      DoubleSupplier memoryTaken,
      DoubleSupplier memoryOfAgent,
      LongSupplier diskLeft,
      long diskLimit) {
    this.files = files;
    this.zones = zones;
    this.memoryTaken = memoryTaken;
    this.memoryOfAgent = memoryOfAgent;
    this.diskLeft = diskLeft;
    this.diskLimit = diskLimit;
  }

  /**
   * Of the zones of a member's named, on the disk that its data folder is on.
   *
   * @param diskLimit bytes that the member must never have, whatever the disk has left
   * @param zones those that there are
   */
  public static Growth of(
      NameServer server, ZoneFiles files, Path data, long diskLimit, Supplier<Set<Name>> zones) {
    return new Growth(
        files,
        zones,
        () -> memoryTaken(server),
        () -> memoryOf(ProcessHandle.current().pid()),
        () -> left(data),
        diskLimit);
  }

  /** Whether the zone may take no more records now. */
  public boolean isFull(Name zone) {
    return areAllFull || full.contains(zone);
  }

  /** Whether named is near to having so much memory that zones are full. */
  public boolean isMemoryTight() {
    return memoryTaken.getAsDouble() > TIGHT;
  }

  /** Looks until interrupted. */
  public void watch() throws InterruptedException {
    Rounds.make(zones, this::look, LOOK_EVERY);
  }

  void look() {
    Map<Name, Long> sizes = new HashMap<>();
    zones.get().forEach(zone -> sizes.put(zone, files.size(zone)));
    long largest = sizes.values().stream().mapToLong(size -> size).max().orElse(0);
    long all = sizes.values().stream().mapToLong(size -> size).sum();
    // The other half is for all else that counts: logs, the change log, the quarantine.
    long left = Math.min(diskLeft.getAsLong(), diskLimit / 2 - all);
    double reserve = Math.min(reserveOfDisk(left, largest, all), reserveOfMemory());
    long most = (long) (largest * partOfTheLargest(reserve));
    full =
        reserve < 1
            ? sizes.keySet().stream()
                .filter(zone -> sizes.get(zone) >= most)
                .collect(Collectors.toSet())
            : Set.of();
    allThatFit = reserve > 0 ? all : Math.min(allThatFit, all);
    boolean isUsedUp = all - allThatFit > GRACE;
    if (isUsedUp && !areAllFull) {
      LOG.error("disk or memory are used up: no zone takes more records until some are deleted");
    }
    areAllFull = isUsedUp;
  }

  /** 1 or more: it is not short. 0 or less: it is used up. The largest zone is written anew. */
  private static double reserveOfDisk(long left, long largest, long all) {
    double wanted = Math.max((double) Math.max(1, largest), SHORT * ((double) all + left));
    return (left / wanted - NOT_FOR_ZONES) / (1 - NOT_FOR_ZONES);
  }

  /** As of the disk. */
  private double reserveOfMemory() {
    double whole = Math.max(LEAST_RESERVE, USED_UP - FULL - memoryOfAgent.getAsDouble());
    return 1 - (memoryTaken.getAsDouble() - FULL) / whole;
  }

  /**
   * What a zone may have. It falls faster than the room does, or a few zones would take the rest.
   *
   * @param reserve the part that is left of the room that there was when it became short
   */
  private static double partOfTheLargest(double reserve) {
    return Math.max(LEAST_PART, Math.pow(Math.max(0, reserve), 2) / 2);
  }

  /** The part of all memory that a named has, 0 to 1; 0 if it does not run. */
  public static double memoryTaken(NameServer server) {
    return server.pid().stream().mapToDouble(Growth::memoryOf).sum();
  }

  private static double memoryOf(long pid) {
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean machine
        ? (double) resident(pid) / machine.getTotalMemorySize() // or the container's
        : 0;
  }

  /** Bytes; 0 where the system does not say it as Linux does. */
  private static long resident(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
          .findFirst()
          .orElse(0);
    } catch (IOException e) {
      LOG.debug("named's memory is not known", e);
      return 0;
    }
  }

  /** Bytes that the disk of a folder has left; all there could be if that is not known. */
  static long left(Path folder) {
    try {
      return Files.getFileStore(folder).getUsableSpace();
    } catch (IOException e) {
      LOG.debug("{}", folder, e);
      return Long.MAX_VALUE;
    }
  }
}
