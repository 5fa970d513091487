package dev.zonekeeper.cluster.config;

import org.xbill.DNS.Name;

/**
 * The room for keys whose names have many labels. With each key that it reads named passes all that
 * it has read before, and where names lie below each other its time for one grows with the square
 * of its labels. These keys have a room of their own, so they take no place from the others.
 */
public final class DeepKeyNames {
  /** What is said of a key that does not fit. */
  public static final String NO_ROOM =
      "too many keys have names of more than 8 labels, and named would need minutes for them";

  /** Without the root. */
  private static final int USUAL_LABELS = 8;

  /** As long as {@link ClusterFile#MOST_KEYS} of one label take named. */
  private static final int SQUARES = 1_200_000;

  private int taken;

  /** Whether a key of that absolute name fits beside those taken before; then it is counted. */
  public boolean take(Name key) {
    int labels = key.labels() - 1;
    int square = labels > USUAL_LABELS ? labels * labels : 0;
    if (taken + square > SQUARES) {
      return false;
    }
    taken += square;
    return true;
  }
}
