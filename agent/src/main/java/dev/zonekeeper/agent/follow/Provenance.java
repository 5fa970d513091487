package dev.zonekeeper.agent.follow;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.core.Lineage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * From which leaders a secondary has its zones. If the cluster has gone two ways, and an epoch has
 * had another leader on each, a serial says nothing of a zone's content: changes since it would
 * make a mixture. All zones are transferred anew then, and answered as they are until that is done.
 */
public final class Provenance {
  private static final Logger LOG = LoggerFactory.getLogger(Provenance.class);

  /** The file's second line, until all zones have been transferred. */
  private static final String DOUBTED = "doubted";

  private static final int ZONES_OF_A_STEP = 32;
  private static final Duration STEP = Duration.ofSeconds(1);

  private final Path file;
  private final Follower follower;
  private final Resync resync;
  private final LocalZones named;
  private final Runnable onNewCatalog;
  private Lineage lineage;
  private String saved = "";
  private long doubtedSince;
  private long nextStep = System.nanoTime();
  private int steps;

  /**
   * Reads the file; to be made when the follower has the zones that are on the disk.
   *
   * @param asPrimary that of the last lease which this member has kept as a primary
   * @param onNewCatalog told when the catalog may be another, even with the same serial
   */
  public Provenance(
      Path file,
      Lineage asPrimary,
      Follower follower,
      Resync resync,
      LocalZones named,
      Runnable onNewCatalog)
      throws IOException {
    this.file = file;
    this.follower = follower;
    this.resync = resync;
    this.named = named;
    this.onNewCatalog = onNewCatalog;
    this.lineage = asPrimary;
    if (Files.exists(file)) {
      saved = Files.readString(file, StandardCharsets.ISO_8859_1);
      Lineage kept = Lineage.parse(saved.lines().findFirst().orElse(""));
      lineage = kept.endsBefore(asPrimary) ? asPrimary : kept;
      if (saved.lines().skip(1).anyMatch(DOUBTED::equals)) {
        doubtAll();
      }
    }
  }

  /**
   * Goes on with the lineage of the lease that is followed; to be called again and again, by one
   * thread.
   *
   * @throws IOException the file cannot be written
   */
  public void follow(Lineage ofLease) throws IOException, InterruptedException {
    Lineage next = ofLease.at(lineage);
    if (next.sharesEpochsWith(lineage)) {
      LOG.warn("its zones are of another way than the leader's, with the same epochs");
      doubtAll();
      lineage = next;
    } else if (!next.endsBefore(lineage)) { // an older lease takes no zone back
      lineage = next;
    }
    try {
      save();
    } finally {
      transferSome();
    }
  }

  private void doubtAll() {
    LOG.warn("all zones are transferred anew");
    doubtedSince = System.nanoTime();
    follower.doubtAll();
  }

  private void save() throws IOException {
    String text = lineage + "\n" + (follower.doubted().isEmpty() ? "" : DOUBTED + "\n");
    if (!text.equals(saved)) {
      AtomicFile.write(file, text.getBytes(StandardCharsets.ISO_8859_1), "rw-r--r--");
      saved = text;
    }
  }

  /** In turns: one that the leader does without must not keep the others from coming. */
  private void transferSome() throws InterruptedException {
    List<Name> due = new ArrayList<>();
    for (Name zone : follower.doubted()) {
      if (resync.hasReplacedSince(zone, doubtedSince)) {
        follower.trust(zone);
        if (zone.equals(ZoneSpec.CATALOG)) {
          onNewCatalog.run();
        }
      } else if (!resync.isUnderWay(zone)) {
        due.add(zone);
      }
    }
    if (due.isEmpty() || System.nanoTime() - nextStep < 0) {
      return;
    }
    nextStep = System.nanoTime() + STEP.toNanos();
    Collections.rotate(due, -ZONES_OF_A_STEP * steps++);
    for (Name zone : due.subList(0, Math.min(ZONES_OF_A_STEP, due.size()))) {
      try {
        named.retransfer(zone);
      } catch (IOException e) {
        LOG.info("zone {}: named cannot be told to transfer it: {}", zone, e.getMessage());
      }
    }
  }
}
