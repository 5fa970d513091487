package dev.zonekeeper.campaign;

import dev.zonekeeper.campaign.fault.FaultKind;
import dev.zonekeeper.campaign.fault.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a campaign shall be.
 *
 * @param duration how long faults are done; starting the servers and looking at the end come on top
 * @param seed of what is done; when it happens depends on the machine
 * @param kinds the faults to choose from
 * @param replay what to do in the place of choosing
 */
public record CampaignSettings(
    Duration duration, long seed, List<FaultKind> kinds, Optional<Timeline> replay) {
  public CampaignSettings {
    kinds = List.copyOf(kinds);
  }
}
