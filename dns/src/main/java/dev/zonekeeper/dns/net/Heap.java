package dev.zonekeeper.dns.net;

/**
 * The heap of this process as limits see it. Each limit is a part of the {@linkplain #planned
 * planned} heap, and a client that goes to all of them at once takes more than the whole: that is
 * what the reserve is for. Who starts the process adds it to {@code -Xmx}, and says so in the
 * system property {@value #RESERVE}.
 */
public final class Heap {
  /** In MiB; without it there is none. */
  public static final String RESERVE = "zonekeeper.reserveMiB";

  private Heap() {}

  /** What {@link Runtime#maxMemory} would be without the reserve, in bytes. */
  public static long planned() {
    long reserve = Long.getLong(RESERVE, 0) << 20;
    long all = Runtime.getRuntime().maxMemory(); // the collector keeps a thirtieth
    return Math.max(all - reserve / 30 * 29, all / 3); // a later -Xmx may have left less
  }
}
