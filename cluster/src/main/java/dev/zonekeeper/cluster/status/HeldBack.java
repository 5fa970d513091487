package dev.zonekeeper.cluster.status;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * Somebody whom a member has held back in the last minute, so that the others are not.
 *
 * @param who such as "zone example.com." or "key dhcp."
 * @param limit as the label of the metrics, such as {@code updates}
 * @param why in words
 */
@JsonPropertyOrder(alphabetic = false)
@JsonIgnoreProperties(ignoreUnknown = true)
public record HeldBack(String who, String limit, String why) {}
