package dev.zonekeeper.agent;

import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.core.Memory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Members on this machine that have been primaries, and are none by the cluster file. Without the
 * lease only their folders tell new ones that there was a cluster before them, and old ones that it
 * went on without them.
 */
final class FormerPrimaries {
  private static final Logger LOG = LoggerFactory.getLogger(FormerPrimaries.class);

  private final Path members;
  private List<String> told = List.of();

  /** Those beside that cluster file. */
  FormerPrimaries(Path clusterFile) {
    this.members = clusterFile.resolveSibling("members");
  }

  synchronized boolean exist(ClusterFile cluster) throws IOException {
    List<String> found = find(cluster);
    if (!found.isEmpty() && !found.equals(told)) {
      LOG.info("this member begins no new cluster: {} had one, and may have its data", found);
    }
    told = found;
    return !found.isEmpty();
  }

  /** What they have kept. */
  List<Memory> memories(ClusterFile cluster) throws IOException {
    return find(cluster).stream()
        .map(name -> MemberHome.memoryIn(members.resolve(name).resolve("data")))
        .toList();
  }

  private List<String> find(ClusterFile cluster) throws IOException {
    if (!Files.isDirectory(members)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(members)) {
      return folders
          .map(folder -> folder.getFileName().toString())
          .filter(name -> cluster.primaries().stream().noneMatch(one -> one.name().equals(name)))
          .filter(name -> MemberHome.mayHaveKeptALease(members.resolve(name).resolve("data")))
          .sorted()
          .toList();
    }
  }
}
