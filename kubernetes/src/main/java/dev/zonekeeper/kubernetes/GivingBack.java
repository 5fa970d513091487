package dev.zonekeeper.kubernetes;

import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.kubernetes.ClusterObjects.Held;
import dev.zonekeeper.kubernetes.ClusterObjects.Told;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the objects with what was added again when one was emptied, or deleted and made anew.
 * Members alone know all that it had: a list that anybody else makes up would take zones away.
 */
final class GivingBack {
  private static final Logger LOG = LoggerFactory.getLogger(GivingBack.class);

  private final Supplier<AddedObjects> objects;
  private Optional<Told> before = Optional.empty();

  /**
   * @param objects as this pod's files have them
   */
  GivingBack(Supplier<AddedObjects> objects) {
    this.objects = objects;
  }

  /** The API server says this of them now. Does not block. */
  synchronized void told(Told now) {
    if (before
        .filter(
            was -> isEmptied(was.configMap(), now.configMap()) || isEmptied(was.keys(), now.keys()))
        .isPresent()) {
      Thread.ofVirtual().name("give-back").start(this::giveBack);
    }
    before = Optional.of(now);
  }

  private static boolean isEmptied(Held before, Held now) {
    return !before.files().isEmpty() && now.files().isEmpty();
  }

  private void giveBack() {
    try {
      var _ = objects.get().edit(asItWas -> asItWas);
      LOG.info("an object with added zones or keys was empty, and has them again");
    } catch (IOException | ConfigException e) {
      LOG.warn("an object with added zones or keys was empty, and stays so: {}", e.getMessage());
    }
  }
}
