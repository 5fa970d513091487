package dev.zonekeeper.agent.named;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.xbill.DNS.Name;

/**
 * Tries the seeds that named is to load in one go. Once it has begun with one nothing stops it, and
 * other zones wait for the same thread.
 */
public final class SeedTrials {
  /** The processor time that a seed may need, and a second for each MB. */
  public static final Duration ALLOWANCE = Duration.ofSeconds(5);

  /** Some three times what the shortest records take. */
  private static final Duration OF_AN_OCTET = Duration.ofNanos(1_000);

  /** Algorithm, key tag, whether it is taken out, whether that is done. Algorithm 0: of NSEC3. */
  private static final Pattern SIGNING_IS_DONE =
      Pattern.compile("\\\\# 5 (?!00)\\p{XDigit}{8}(?!00)\\p{XDigit}{2}");

  private final CheckZone checkzone;
  private final Duration allowance;
  private Duration ofAll = Duration.ZERO;

  /**
   * None is tried yet.
   *
   * @param allowance {@link #ALLOWANCE}, but in tests
   */
  public SeedTrials(NamedTools tools, Duration allowance) {
    this.checkzone = new CheckZone(tools);
    this.allowance = allowance;
  }

  /** Why named must not get it; empty if it may. */
  public Optional<String> objection(Name zone, SeedText seed)
      throws IOException, InterruptedException {
    Duration most = allowance.plus(OF_AN_OCTET.multipliedBy(seed.octets()));
    boolean isPlain = seed.isPlain() && !zone.toString().contains("*");
    Duration taken = isPlain ? Duration.ZERO : checkzone.timeToLoad(zone, seed.file(), most);
    if (taken.compareTo(most) > 0) {
      return Optional.of("named needs too long to load it, and others would wait");
    }
    ofAll = ofAll.plus(taken);
    if (seed.hasGenericData()) { // named checks no names in that, until it has written them as such
      Optional<String> bad = checkzone.badNameWhenWritten(zone, seed.file());
      if (bad.isPresent()) {
        return Optional.of("named would not load it again: " + bad.get());
      }
    }
    return seed.mentionsSigningState()
        ? aboutSigning(checkzone.apex(zone, seed.file()))
        : Optional.empty();
  }

  /** Whether those so far take half the allowance together: more should wait for the next go. */
  public boolean areEnough() {
    return ofAll.compareTo(allowance.dividedBy(2)) > 0;
  }

  /**
   * named goes on with what another had begun, also without keys and in a zone that takes no
   * updates: a chain of NSEC3 in one piece, for minutes.
   */
  private static Optional<String> aboutSigning(List<CheckZone.Data> apex) {
    if (apex.isEmpty()) {
      return Optional.of("named-checkzone does not load it");
    }
    return apex.stream()
        .filter(record -> record.type().equals(SeedText.SIGNING_STATE))
        .filter(record -> !SIGNING_IS_DONE.matcher(record.text()).matches())
        .findAny()
        .map(_ ->
            "a TYPE65534 record at its apex says that it is still being signed; take a copy of when that is done");
  }
}
