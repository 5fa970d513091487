package dev.zonekeeper.campaign.load;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.xbill.DNS.Name;

/** Asks a server whether it is there, and what it has. */
public final class ServerWatch {
  private static final Duration PATIENCE = Duration.ofMillis(500);

  private ServerWatch() {}

  /** The serial that it serves; empty when it does not say so within half a second. */
  public static OptionalLong serial(Server server, Name zone) {
    return new QueryClient(server, PATIENCE).serial(zone);
  }

  /** The TXT records of a name; empty when it does not say so within half a second. */
  public static Optional<Set<String>> text(Server server, Name name) {
    return new QueryClient(server, PATIENCE).text(name);
  }
}
