package dev.zonekeeper.cluster.status;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How far the leader is with what the cluster file asks for.
 *
 * @param carriedOut the digest of the last cluster file of which all is done, or refused; empty for
 *     none in this term
 * @param waitsFor why it is not further, or null
 * @param step what it does just now for new zones, in a sentence, or null; a large zone keeps it at
 *     each step for seconds
 * @param refused what cannot be done, by zone, and why
 * @param servedAllTheSame those of them that are there, and of which only rights are refused
 * @param signedElsewhere the zones that it asks for and that are there as static ones
 */
@JsonPropertyOrder(alphabetic = false)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ClusterFileStatus(
    String carriedOut,
    String waitsFor,
    @JsonInclude(JsonInclude.Include.NON_NULL) String step,
    Map<String, String> refused,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> servedAllTheSame,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> signedElsewhere) {
  /** Takes copies. */
  public ClusterFileStatus {
    refused = new TreeMap<>(refused);
    servedAllTheSame =
        servedAllTheSame == null ? List.of() : List.copyOf(servedAllTheSame); // an earlier version
    signedElsewhere = signedElsewhere == null ? List.of() : List.copyOf(signedElsewhere);
  }
}
