package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.Name;
import org.xbill.DNS.TextParseException;

/**
 * A seed with no more than an empty zone has: SOA, NS and addresses, all within the zone, in plain
 * words. named loads it in no time, and the same in each role. Such zones come by the thousand.
 */
final class BareSeed {
  private static final int MOST_OCTETS = 16 << 10;
  private static final Pattern NO_RECORD = Pattern.compile("([$]TTL \\d+)?");
  private static final Pattern RECORD =
      Pattern.compile("(@|\\w[\\w.-]*) (\\d+ )?(IN )?(SOA|NS|A|AAAA) [\\w.: -]+");

  /** {@link SoaHead} would take a name that is called so for the record. */
  private static final Pattern SOA = Pattern.compile("(?i)(?<!\\S)SOA(?!\\S)");

  private BareSeed() {}

  static boolean is(Name zone, Path seed) throws IOException {
    // Each label with a star takes named 30 µs, for each line.
    if (Files.size(seed) > MOST_OCTETS || zone.toString().contains("*")) {
      return false;
    }
    String text = Files.readString(seed, StandardCharsets.ISO_8859_1);
    return SOA.matcher(text).results().count() == 1
        && text.lines()
            .allMatch(line -> NO_RECORD.matcher(line).matches() || isRecordOf(zone, line));
  }

  private static boolean isRecordOf(Name zone, String line) {
    Matcher record = RECORD.matcher(line);
    try {
      return record.matches() && Name.fromString(record.group(1), zone).subdomain(zone);
    } catch (TextParseException e) {
      return false;
    }
  }
}
