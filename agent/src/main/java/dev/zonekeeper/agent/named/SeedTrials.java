package dev.zonekeeper.agent.named;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.xbill.DNS.Name;

/**
 * Tries the seeds that named is to load in one go: once it has begun with one nothing stops it, and
 * other zones wait for the same thread. named gets each as it would write it, so the first leader
 * loads what all members will. What it takes of a file, and how fast, depends on its role, on the
 * order of the lines, and on their spelling.
 */
public final class SeedTrials implements AutoCloseable {
  /**
   * The processor time that a seed may need to be written, and again to be loaded; and a second for
   * each MB.
   */
  public static final Duration ALLOWANCE = Duration.ofSeconds(5);

  /** Some twice what the shortest records take. */
  private static final Duration OF_AN_OCTET = Duration.ofNanos(1_000);

  /** BIND's private type for signing that is under way: {@code sig-signing-type}. */
  private static final String SIGNING_STATE = "TYPE65534";

  /** Algorithm, key tag, whether it is taken out, whether that is done. Algorithm 0: of NSEC3. */
  private static final Pattern SIGNING_IS_DONE =
      Pattern.compile("\\\\# 5 (?!00)\\p{XDigit}{8}(?!00)\\p{XDigit}{2}");

  /** named must not get a seed; the message says why. */
  public static final class Unfit extends Exception {
    private Unfit(String why) {
      super(why);
    }
  }

  private final CheckZone checkzone;
  private final Duration allowance;
  private final Path written;
  private Duration ofAll = Duration.ZERO;

  /**
   * None is tried yet.
   *
   * @param allowance {@link #ALLOWANCE}, but in tests
   * @param scratch a file for this alone, until it is closed
   */
  public SeedTrials(NamedTools tools, Duration allowance, Path scratch) {
    this.checkzone = new CheckZone(tools);
    this.allowance = allowance;
    this.written = scratch;
  }

  /**
   * The file that a zone is to begin from; it is there until the next is asked for.
   *
   * @param seed a zone file whose relative names are relative to the zone
   * @throws IOException it cannot be read, or has what {@link SeedText} refuses
   */
  public Path firstFile(Name zone, Path seed) throws Unfit, IOException, InterruptedException {
    SeedText.check(seed);
    if (BareSeed.is(zone, seed)) {
      return seed;
    }
    Files.deleteIfExists(written); // a try of an agent that was killed may still write to it
    Duration most = allowance.plus(OF_AN_OCTET.multipliedBy(Files.size(seed)));
    judge(checkzone.write(zone, seed, most, written), zone, seed);
    if (isBeingSigned(zone)) {
      throw new Unfit(
          "a TYPE65534 record at its apex says that it is still being signed; take a copy of when that is done");
    }
    judge(checkzone.load(zone, written, most), zone, written);
    return written;
  }

  private void judge(CheckZone.Try tried, Name zone, Path file)
      throws Unfit, IOException, InterruptedException {
    ofAll = ofAll.plus(tried.taken());
    if (tried.end() == CheckZone.End.GIVEN_UP) {
      throw new Unfit("named needs too long to load it, and others would wait");
    }
    if (tried.end() == CheckZone.End.FAILED) {
      String what =
          file.equals(written) ? "named would not load it again" : "named does not load it";
      throw new Unfit(
          checkzone
              .complaint(zone, file)
              .map(why -> what + ": " + why)
              .orElse("named-checkzone cannot write it to " + written));
    }
  }

  /** Whether those so far take half the allowance together: more should wait for the next go. */
  public boolean areEnough() {
    return ofAll.compareTo(allowance.dividedBy(2)) > 0;
  }

  /**
   * named goes on with what another had begun, also without keys and in a zone that takes no
   * updates: a chain of NSEC3 in one piece, for minutes.
   */
  private boolean isBeingSigned(Name zone) throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(written, StandardCharsets.ISO_8859_1)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] fields = line.split("\\s+", 5); // owner, TTL, class, type, data
        if (fields.length < 5 || line.startsWith(";")) {
          continue;
        }
        if (!Name.fromString(fields[0]).equals(zone)) {
          return false; // the apex comes first
        }
        if (fields[3].equals(SIGNING_STATE) && !SIGNING_IS_DONE.matcher(fields[4]).matches()) {
          return true;
        }
      }
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(written);
  }
}
