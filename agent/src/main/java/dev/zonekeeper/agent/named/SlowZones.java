package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * Zones that named does without, since it needs too long to load them. Others wait for the same
 * thread meanwhile, and named does not tell which one it is at: so {@code named-checkzone} loads
 * them one by one.
 */
public final class SlowZones {
  /** The processor time that a zone may need, beyond {@link LoadTimes#of}. */
  public static final Duration ALLOWANCE = Duration.ofSeconds(10);

  /** A try that gets less of a processor than one part in so many is ended, and tells nothing. */
  private static final int LEAST_SHARE = 10;

  /** A seed of no more octets is not tried: to start the program takes longer, as a rule. */
  private static final int SMALL_SEED = 16 << 10;

  /** What a seed may need for each: some three times what the shortest records take. */
  private static final Duration OF_AN_OCTET = Duration.ofNanos(1_000);

  private static final Duration LOOK_EVERY = Duration.ofMillis(100);

  private final Path checkzone;
  private final ZoneFiles files;
  private final Duration allowance;

  /** With their ids: one that is made anew is another. */
  private final Map<Name, String> slow = new ConcurrentHashMap<>();

  /**
   * Makes it; no zone is slow yet.
   *
   * @param allowance {@link #ALLOWANCE}, but in tests
   */
  public SlowZones(NamedTools tools, ZoneFiles files, Duration allowance) {
    this.checkzone = tools.checkzone();
    this.files = files;
    this.allowance = allowance;
  }

  /**
   * Looks for one more, among the largest first, and begins no try after the allowance. named
   * should not run: a try takes as much memory as the zone. The catalog is never one.
   */
  public Optional<Name> find(Collection<ZoneSpec> zones) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + allowance.toNanos();
    Map<ZoneSpec, Long> sizes =
        zones.stream()
            .filter(zone -> !zone.zone().equals(ZoneSpec.CATALOG) && !has(zone))
            .collect(Collectors.toMap(zone -> zone, zone -> files.size(zone.zone())));
    Comparator<ZoneSpec> bySize = Comparator.comparing(sizes::get);
    for (ZoneSpec zone : sizes.keySet().stream().sorted(bySize.reversed()).toList()) {
      Duration most = allowance.plus(files.loadTimes().of(Set.of(zone.zone())));
      if (needsMore(zone.zone(), files.file(zone.zone()), most)) {
        slow.put(zone.zone(), zone.id());
        return Optional.of(zone.zone());
      }
      if (System.nanoTime() - deadline >= 0) {
        break;
      }
    }
    return Optional.empty();
  }

  /**
   * Whether named would need too long for the file with which a zone comes: half of the allowance,
   * and a second for each MB. Once it has begun to load that nothing stops it.
   */
  public boolean isSlowSeed(Name zone, Path seed) throws IOException, InterruptedException {
    long octets = Files.size(seed);
    return octets > SMALL_SEED
        && needsMore(zone, seed, allowance.dividedBy(2).plus(OF_AN_OCTET.multipliedBy(octets)));
  }

  private boolean needsMore(Name zone, Path file, Duration most)
      throws IOException, InterruptedException {
    List<String> command =
        List.of(
            checkzone.toString(),
            "-q",
            "-j",
            "-inone", // as named is told
            "-rignore",
            "-Tignore",
            "--",
            zone.toString(),
            file.toString());
    long deadline = System.nanoTime() + most.multipliedBy(LEAST_SHARE).toNanos();
    Process loading =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start();
    try {
      while (!loading.waitFor(LOOK_EVERY) && System.nanoTime() - deadline < 0) {
        if (loading.info().totalCpuDuration().orElse(Duration.ZERO).compareTo(most) > 0) {
          return true;
        }
      }
      return false;
    } finally {
      loading.destroyForcibly();
    }
  }

  /** Whether that zone of the name was found slow. */
  public boolean has(Name zone, String id) {
    return id.equals(slow.get(zone));
  }

  private boolean has(ZoneSpec zone) {
    return has(zone.zone(), zone.id());
  }

  /** Lets named try again; whether it was one. */
  public boolean forget(Name zone) {
    return slow.remove(zone) != null;
  }

  /** The same without them. */
  public Serving leaveOut(Serving all) {
    if (slow.isEmpty()) {
      return all;
    }
    List<ZoneSpec> others = all.zones().stream().filter(zone -> !has(zone)).toList();
    return new Serving(all.members(), others, all.keys(), all.queryLog(), all.options());
  }
}
