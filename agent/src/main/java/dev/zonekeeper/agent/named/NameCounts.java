package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.Name;

/**
 * How many names of a zone named keeps, and how many have records. Since BIND 9.20 it keeps every
 * name that a zone had since it was loaded. Thread-safe.
 */
final class NameCounts {
  private static final Pattern NODES = Pattern.compile("(?m)^nodes: (\\d+)$");
  private static final Pattern FORGETS_BY_ITSELF = Pattern.compile("version: BIND 9\\.1\\d\\.");

  private final NameServer server;
  private final ZoneFiles files;
  private volatile boolean mayDiffer = true;

  NameCounts(NameServer server, ZoneFiles files) {
    this.server = server;
    this.files = files;
  }

  /** False once named is known to be one that forgets deleted names by itself. */
  boolean mayDiffer() {
    return mayDiffer;
  }

  /** The same, but named is asked. */
  boolean differ() throws IOException {
    mayDiffer = !FORGETS_BY_ITSELF.matcher(server.rndc().status()).find();
    return mayDiffer;
  }

  /** With records or without. */
  long kept(Name zone) throws IOException {
    Matcher nodes = NODES.matcher(server.rndc().zoneStatus(zone));
    return nodes.find() ? Long.parseLong(nodes.group(1)) : 0;
  }

  /** Those with records: named writes a record on each line. */
  long inFile(Name zone) throws IOException {
    long names = 0;
    try (var in = Files.newBufferedReader(files.file(zone), StandardCharsets.ISO_8859_1)) {
      String last = "";
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        int end = 0;
        while (end < line.length() && line.charAt(end) > ' ') {
          end++;
        }
        String owner = line.substring(0, end);
        if (end > 0 && !owner.equalsIgnoreCase(last)) {
          last = owner;
          names++;
        }
      }
    }
    return names;
  }
}
