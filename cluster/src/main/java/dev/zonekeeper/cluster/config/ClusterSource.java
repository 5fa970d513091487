package dev.zonekeeper.cluster.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Where a member learns what its cluster shall be, and where the others are. */
public interface ClusterSource {

  /** The last good content: another object whenever it, or a key file that it names, changes. */
  ClusterFile current();

  /** Whether {@link #current} stands in for something newer that cannot be used. */
  default boolean isStandIn() {
    return false;
  }

  /**
   * Where people write the addresses, a file in which members note those that it has named before.
   * Empty where the addresses are sure.
   */
  Optional<Path> earlierAddresses();

  /** Follows it until interrupted; each good new content is handed over. */
  void run(Consumer<ClusterFile> onChange) throws InterruptedException;
}
