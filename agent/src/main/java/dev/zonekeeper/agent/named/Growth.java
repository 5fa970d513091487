package dev.zonekeeper.agent.named;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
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
 * no more, and ever smaller ones as room gets shorter.
 */
public final class Growth {
  private static final Logger LOG = LoggerFactory.getLogger(Growth.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

  /** The part of the memory above which named's zones are full, and from which that is near. */
  private static final double FULL = 1 / 2.0;

  private static final double TIGHT = 3 / 8.0;

  /** Of the memory, too: the agent needs the rest. */
  private static final double USED_UP = 3 / 4.0;

  /** Of the largest zone; smaller ones may always grow. */
  private static final double LEAST_PART = 1 / 100.0;

  private final ZoneFiles files;
  private final Supplier<Set<Name>> zones;
  private final DoubleSupplier memoryTaken;
  private final LongSupplier diskLeft;
  private final long diskLimit;
  private volatile Set<Name> full = Set.of();

  /**
   * Makes it.
   *
   * @param zones those that there are
   * @param memoryTaken the part of all that named has, 0 to 1
   * @param diskLeft in bytes
   * @param diskLimit bytes that the member must never have, whatever the disk has left
   */
  Growth(
      ZoneFiles files,
      Supplier<Set<Name>> zones,
      DoubleSupplier memoryTaken,
      LongSupplier diskLeft,
      long diskLimit) {
    this.files = files;
    this.zones = zones;
    this.memoryTaken = memoryTaken;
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
    return new Growth(files, zones, () -> memoryTaken(server), () -> left(data), diskLimit);
  }

  /** Whether the zone may take no more records now. */
  public boolean isFull(Name zone) {
    return full.contains(zone);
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
    double ofDisk = largest > left ? (double) left / Math.max(1, largest) : 1;
    double reserve = Math.min(ofDisk, (USED_UP - memoryTaken.getAsDouble()) / (USED_UP - FULL));
    long most = (long) (largest * partOfTheLargest(reserve));
    full =
        reserve < 1
            ? sizes.keySet().stream()
                .filter(zone -> sizes.get(zone) >= most)
                .collect(Collectors.toSet())
            : Set.of();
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
    OptionalLong pid = server.pid();
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean machine
            && pid.isPresent()
        ? (double) resident(pid.getAsLong()) / machine.getTotalMemorySize() // or the container's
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
