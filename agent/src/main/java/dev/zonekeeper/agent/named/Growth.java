package dev.zonekeeper.agent.named;

import com.sun.management.OperatingSystemMXBean;
import dev.zonekeeper.cluster.config.ClusterFile;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
 * no more, and ever smaller ones as room gets shorter. Halfway the same begins for all zones of an
 * owner together, who could else go on with new ones. In the end none does: that can be undone by
 * deleting, and a named that is killed whenever it has loaded cannot.
 */
public final class Growth {
  private static final Logger LOG = LoggerFactory.getLogger(Growth.class);
  private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

  /** The part of the memory that named and the agent may have at their peaks. */
  private static final double USABLE = 15 / 16.0;

  /** Measured: what named keeps of the memory that it needs to start, or to take over. */
  private static final double KEPT = 3 / 4.0;

  /** The part of the memory that named may have however much the agent has. */
  private static final double LEAST_MEMORY = 3 / 8.0;

  /** Of what named may have, the part above which zones are full; half of the memory at most. */
  private static final double FULL = 5 / 6.0;

  /** The part of that from which it is near. */
  private static final double TIGHT = 3 / 4.0;

  /** The part of the reserve that is not for the owners who have most. */
  private static final double FOR_OTHERS = 1 / 2.0;

  /** The part of the zones' disk below which it is short, however small they are. */
  private static final double SHORT = 1 / 8.0;

  /** The part of the room at which a disk is short that is not for zones. */
  private static final double NOT_FOR_ZONES = 1 / 4.0;

  /** Of the largest; smaller ones may grow while there is any reserve. */
  private static final double LEAST_PART = 1 / 100.0;

  /** Bytes for small zones when there is none: named has more for a moment after a takeover. */
  private static final long GRACE = 1 << 20;

  private final ZoneFiles files;
  private final Supplier<Set<Name>> zones;
  private final Supplier<List<ClusterFile.Zone>> wished;
  private final DoubleSupplier memoryTaken;
  private final DoubleSupplier memoryOfAgent;
  private final LongSupplier diskLeft;
  private final long diskLimit;
  private volatile Set<Name> full = Set.of();
  private volatile Set<String> fullOwners = Set.of();
  private volatile boolean areAllFull;
  private volatile double tightFrom = TIGHT / 2;

  /** Of all zones at the last look. One that is kept though nobody wishes it keeps its owner. */
  private volatile Map<Name, Optional<String>> owners = Map.of();

  /** The bytes of all zones when there last was a reserve, or less if they were less since. */
  private long allThatFit = Long.MAX_VALUE;

  /**
   * Makes it.
   *
   * @param zones those that there are
   * @param wished those of the cluster file
   * @param memoryTaken the part of all that named has, 0 to 1
   * @param memoryOfAgent the same of this process
   * @param diskLeft in bytes
   * @param diskLimit bytes that the member must never have, whatever the disk has left
   */
  Growth(
      ZoneFiles files,
      Supplier<Set<Name>> zones,
      Supplier<List<ClusterFile.Zone>> wished,
      DoubleSupplier memoryTaken,
      DoubleSupplier memoryOfAgent,
      LongSupplier diskLeft,
      long diskLimit) {
    this.files = files;
    this.zones = zones;
    this.wished = wished;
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
   * @param wished those of the cluster file
   */
  public static Growth of(
      NameServer server,
      ZoneFiles files,
      Path data,
      long diskLimit,
      Supplier<Set<Name>> zones,
      Supplier<List<ClusterFile.Zone>> wished) {
    return new Growth(
        files,
        zones,
        wished,
        () -> memoryTaken(server),
        () -> memoryOf(ProcessHandle.current().pid()),
        () -> left(data),
        diskLimit);
  }

  /** Whether the zone may take no more records now. */
  public boolean isFull(Name zone) {
    return areAllFull
        || full.contains(zone)
        || (!fullOwners.isEmpty() && ownerOf(zone).filter(fullOwners::contains).isPresent());
  }

  private Optional<String> ownerOf(Name zone) {
    return Optional.ofNullable(owners.get(zone))
        .orElseGet(() ->
            wished.get().stream()
                .filter(one -> one.name().equals(zone))
                .findFirst()
                .flatMap(ClusterFile.Zone::owner));
  }

  /** Whether named is near to having so much memory that zones are full. */
  public boolean isMemoryTight() {
    return memoryTaken.getAsDouble() > tightFrom;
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
    double mostMemory = Math.max(LEAST_MEMORY, KEPT * (USABLE - memoryOfAgent.getAsDouble()));
    double fullFrom = Math.min(1 / 2.0, FULL * mostMemory);
    tightFrom = TIGHT * fullFrom;
    double reserve =
        Math.min(
            reserveOfDisk(left, largest, all),
            (mostMemory - memoryTaken.getAsDouble()) / (mostMemory - fullFrom));
    lookAtShares(sizes, largest, reserve);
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

  private void lookAtShares(Map<Name, Long> sizes, long largestZone, double reserve) {
    Map<Name, Optional<String>> now = new HashMap<>(owners);
    wished.get().forEach(zone -> now.put(zone.name(), zone.owner()));
    now.keySet().retainAll(sizes.keySet());
    owners = now;
    Map<String, Long> shares = new HashMap<>();
    now.forEach(
        (zone, owner) -> owner.ifPresent(it -> shares.merge(it, sizes.get(zone), Long::sum)));
    long largest = shares.values().stream().reduce(largestZone, Math::max);
    // Beside an owner of many zones, the largest zone may be a small part of what is taken.
    full =
        sizes.keySet().stream()
            .filter(zone -> {
              long size = sizes.get(zone);
              long share = now.getOrDefault(zone, Optional.empty()).map(shares::get).orElse(size);
              return isTooLarge(size, largestZone, reserve) && isTooLarge(share, largest, reserve);
            })
            .collect(Collectors.toSet());
    boolean areThereOthers = Set.copyOf(now.values()).size() > 1;
    shares
        .values()
        .removeIf(share -> !areThereOthers || !isTooLarge(share, largest, reserve / FOR_OTHERS));
    if (!fullOwners.containsAll(shares.keySet())) {
      LOG.warn("disk or memory are short: no zone of {} takes more records", shares.keySet());
    }
    fullOwners = shares.keySet();
  }

  /**
   * What one may have falls faster than the room does, or a few would take the rest.
   *
   * @param reserve the part that is left of the room that there was when it became short
   */
  private static boolean isTooLarge(long size, long largest, double reserve) {
    double part = Math.max(LEAST_PART, Math.pow(Math.max(0, reserve), 2) / 2);
    return reserve < 1 && size >= (long) (largest * part);
  }

  /** The part of all memory that a named can have beyond what it has; negative if it has more. */
  public static double memoryLeft(NameServer server) {
    return USABLE - memoryOf(ProcessHandle.current().pid()) - memoryTaken(server);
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
