package dev.zonekeeper.kubernetes;

import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.kubernetes.ClusterObjects.Held;
import dev.zonekeeper.kubernetes.ClusterObjects.Told;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the objects with what was added again when one was emptied, or deleted and made anew.
 * Members alone know all that it had: a list that anybody else makes up would take zones away.
 */
final class GivingBack {
  private static final Logger LOG = LoggerFactory.getLogger(GivingBack.class);
  private static final Duration AGAIN = Duration.ofSeconds(10);

  private final Function<Path, AddedObjects> objects;
  private final Supplier<Path> inForce;
  private boolean leads;
  private Optional<Told> before = Optional.empty();

  /**
   * @param inForce the folder with this pod's files
   * @param objects as those of a folder have them
   */
  GivingBack(Supplier<Path> inForce, Function<Path, AddedObjects> objects) {
    this.inForce = inForce;
    this.objects = objects;
  }

  /** The API server says this of them now. Does not block. */
  synchronized void told(Told now) {
    if (before
            .filter(was ->
                isEmptied(was.configMap(), now.configMap()) || isEmptied(was.keys(), now.keys()))
            .isPresent()
        || (before.isEmpty() && isLeftToTheLeader(now))) {
      Thread.ofVirtual().name("give-back").start(this::giveBack);
    }
    before = Optional.of(now);
  }

  /** This member leads now, or does not. Does not block. */
  synchronized void leads(boolean now) {
    boolean begins = now && !leads;
    leads = now;
    if (begins && isStillLeftToTheLeader()) {
      Thread.ofVirtual().name("give-back").start(this::giveBack);
    }
  }

  /** One was emptied while no member ran. The files of one that does not lead may be very old. */
  private boolean isLeftToTheLeader(Told now) {
    Path own = inForce.get();
    return leads
        && ((now.configMap().files().isEmpty() && Files.exists(ClusterVolumes.additions(own)))
            || (now.keys().files().isEmpty() && ClusterVolumes.hasAddedKeys(own)));
  }

  private static boolean isEmptied(Held before, Held now) {
    return !before.files().isEmpty() && now.files().isEmpty();
  }

  private synchronized boolean isStillLeftToTheLeader() {
    return before.filter(this::isLeftToTheLeader).isPresent();
  }

  private void giveBack() {
    try {
      while (!isGivenBack() && isStillLeftToTheLeader()) {
        Thread.sleep(AGAIN);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isGivenBack() {
    try {
      var _ = objects.apply(inForce.get()).edit(asItWas -> asItWas);
      LOG.info("an object with added zones or keys was empty, and has them again");
      return true;
    } catch (IOException | ConfigException e) {
      LOG.warn("an object with added zones or keys is empty: {}", e.getMessage());
      return false;
    }
  }
}
