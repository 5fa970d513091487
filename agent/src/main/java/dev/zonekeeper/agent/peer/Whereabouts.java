package dev.zonekeeper.agent.peer;

import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ClusterSource;
import dev.zonekeeper.dns.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the other members' peer ports may be. The cluster file says it, but where people write that
 * a member that runs does not move because somebody edits it: so the places that the file named
 * before count, too. Who answers there says who it is. They are kept for all that start later: one
 * that the file names no more may lead for as long as it is needed.
 */
public final class Whereabouts {
  private static final Logger LOG = LoggerFactory.getLogger(Whereabouts.class);

  /**
   * So many places of a member are remembered: the right one, and more mistakes than people make in
   * a row.
   */
  private static final int MOST = 32;

  private static final String WHERE = "# of the cluster in ";

  private final Supplier<ClusterFile> cluster;
  private final List<InetSocketAddress> own;
  private final Map<String, List<InetSocketAddress>> places = new HashMap<>();
  private final Optional<Path> kept;
  private ClusterFile seen;

  /**
   * Looks nowhere yet.
   *
   * @param own this member's peer port, at all its addresses
   * @param kept see {@link ClusterSource#earlierAddresses}
   */
  public Whereabouts(
      Supplier<ClusterFile> cluster, List<InetSocketAddress> own, Optional<Path> kept) {
    this.kept = kept;
    this.cluster = cluster;
    this.own = List.copyOf(own);
  }

  /**
   * Where a member may be, the latest place first; empty if no file has named it. Of one that the
   * file names no more it is where it was: it may lead until it has handed over.
   */
  @SuppressWarnings("ReferenceEquality") // another object when anything has changed
  public synchronized List<InetSocketAddress> of(String member) {
    ClusterFile now = cluster.get();
    if (now != seen) {
      seen = now;
      now.members().forEach(this::see);
      kept.ifPresent(this::keep);
    } else if (!places.containsKey(member)) {
      kept.ifPresent(this::keep); // others may have read a file that this member has missed
    }
    return places.getOrDefault(member, List.of());
  }

  /**
   * Adds those of before that no file has named since, and writes all down. The first line says
   * where: a copy of a cluster's folder must not find the members of the original.
   */
  private void keep(Path file) {
    try {
      String before = Files.exists(file) ? Files.readString(file) : "";
      String here = WHERE + file.toAbsolutePath().getParent().toRealPath() + "\n";
      String known = before.startsWith(here) ? before.substring(here.length()) : before;
      if (!known.startsWith(WHERE)) {
        for (String[] line : known.lines().map(line -> line.split(" ", 2)).toList()) {
          places.putIfAbsent(line[0], List.of(Addresses.parse(line[line.length - 1])));
        }
      }
      StringBuilder now = new StringBuilder(here);
      new TreeMap<>(places)
          .forEach((name, at) -> now.append(name + " " + Addresses.format(at.getFirst()) + "\n"));
      if (!before.contentEquals(now)) {
        AtomicFile.write(file, now.toString().getBytes(StandardCharsets.UTF_8), "rw-r--r--");
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("{}: where members were is not kept for the next start: {}", file, e.toString());
    }
  }

  private void see(ClusterFile.Member member) {
    Addresses.common(member.everywhere(ClusterFile.Member::peer), own)
        .ifPresent(now ->
            places.merge(
                member.name(), List.of(now), (before, _) -> moved(member.name(), before, now)));
  }

  private List<InetSocketAddress> moved(
      String member, List<InetSocketAddress> before, InetSocketAddress now) {
    if (now.equals(before.getFirst())) {
      return before;
    }
    if (kept.isEmpty()) {
      return List.of(now);
    }
    LOG.info(
        "{} is to be at {}, where it was at {}; it is found wherever it answers",
        member,
        Addresses.format(now),
        Addresses.format(before.getFirst()));
    return Stream.concat(Stream.of(now), before.stream()).distinct().limit(MOST).toList();
  }
}
