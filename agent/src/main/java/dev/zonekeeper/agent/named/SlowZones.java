package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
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

  private final CheckZone checkzone;
  private final ZoneFiles files;
  private final Duration allowance;
  private final LongSupplier nanos;

  /** With their ids: one that is made anew is another. */
  private final Map<Name, String> slow = new ConcurrentHashMap<>();

  /**
   * Makes it; no zone is slow yet.
   *
   * @param allowance {@link #ALLOWANCE}, but in tests
   */
  public SlowZones(NamedTools tools, ZoneFiles files, Duration allowance) {
    this(tools, files, allowance, System::nanoTime);
  }

  SlowZones(NamedTools tools, ZoneFiles files, Duration allowance, LongSupplier nanos) {
    this.nanos = nanos;
    this.checkzone = new CheckZone(tools);
    this.files = files;
    this.allowance = allowance;
  }

  /**
   * Looks for one more, among the largest first, and begins no try after the allowance. named
   * should not run: a try takes as much memory as the zone. The catalog is never one.
   */
  public Optional<Name> find(Collection<ZoneSpec> zones) throws IOException, InterruptedException {
    long deadline = nanos.getAsLong() + allowance.toNanos();
    Map<ZoneSpec, Long> sizes =
        zones.stream()
            .filter(zone -> !zone.zone().equals(ZoneSpec.CATALOG) && !has(zone))
            .collect(Collectors.toMap(zone -> zone, zone -> files.size(zone.zone())));
    Comparator<ZoneSpec> bySize = Comparator.comparing(sizes::get);
    for (ZoneSpec zone : sizes.keySet().stream().sorted(bySize.reversed()).toList()) {
      Duration most = allowance.plus(files.loadTimes().of(Set.of(zone.zone())));
      if (checkzone.timeToLoad(zone.zone(), files.file(zone.zone()), most).compareTo(most) > 0) {
        slow.put(zone.zone(), zone.id());
        return Optional.of(zone.zone());
      }
      if (nanos.getAsLong() - deadline >= 0) {
        break;
      }
    }
    return Optional.empty();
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
    return all.withZones(all.zones().stream().filter(zone -> !has(zone)).toList());
  }
}
