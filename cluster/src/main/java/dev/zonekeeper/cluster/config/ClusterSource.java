package dev.zonekeeper.cluster.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.xbill.DNS.Name;

/** Where a member learns what its cluster shall be, and where the others are. */
public interface ClusterSource {

  /** The last good content: another object whenever it, or a key file that it names, changes. */
  ClusterFile current();

  /** Whether {@link #current} stands in for something newer that cannot be used. */
  default boolean isStandIn() {
    return false;
  }

  /** Zones that {@link #current} has no more, though perhaps nobody has meant to remove them. */
  default Set<Name> lackedByMistake() {
    return Set.of();
  }

  /** Whether keys were added by command or by resources, and {@link #current} has none of them. */
  default boolean lacksAddedKeys() {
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
