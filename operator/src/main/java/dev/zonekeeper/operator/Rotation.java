package dev.zonekeeper.operator;

import dev.zonekeeper.operator.resource.UpdateKey;
import dev.zonekeeper.operator.resource.UpdateKeySpec;
import dev.zonekeeper.operator.resource.UpdateKeyStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Which keys a resource has at a moment. A new one has a new name, so that both can be taken for a
 * time.
 *
 * @param since when the one that holds now was made
 * @param before the one before, while it is taken
 * @param gone the one before, when it is not to be taken any more
 */
record Rotation(String now, Instant since, Optional<String> before, Optional<String> gone) {
  private static final Duration OVERLAP = Duration.ofDays(1);

  /** Before the number of a key that is not the first; no resource has it in its name. */
  private static final String ROTATED = "_";

  /**
   * What follows on its status.
   *
   * @param there its keys at the cluster: it goes on with the last when it comes from a backup
   */
  static Rotation of(UpdateKey key, Instant moment, List<String> there) {
    UpdateKeyStatus status = key.getStatus();
    Instant second = moment.truncatedTo(ChronoUnit.SECONDS);
    if (status == null || status.keyName() == null) {
      int last = there.stream().mapToInt(Rotation::number).max().orElse(1);
      Optional<String> before = Optional.of(name(key, last - 1)).filter(there::contains);
      return new Rotation(name(key, last), second, before, Optional.empty());
    }
    Rotation last =
        new Rotation(
            status.keyName(),
            Instant.parse(status.rotatedAt()),
            Optional.ofNullable(status.previousKeyName()),
            Optional.empty());
    if (last.due(key.getSpec()).filter(due -> !due.isAfter(second)).isEmpty()) {
      return last;
    }
    return last.replaced(key.getSpec()).filter(due -> !due.isAfter(second)).isPresent()
        ? new Rotation(after(key, last.now), second, Optional.of(last.now), last.before)
        : new Rotation(last.now, last.since, Optional.empty(), last.before);
  }

  /**
   * When something is to be done next. Two are taken at most, and each for as long as was promised.
   */
  Optional<Instant> due(UpdateKeySpec spec) {
    return before.isPresent()
        ? Optional.of(since.plus(spec.overlap() == null ? OVERLAP : duration(spec.overlap())))
        : replaced(spec);
  }

  private Optional<Instant> replaced(UpdateKeySpec spec) {
    return Optional.ofNullable(spec.rotateAfter()).map(age -> since.plus(duration(age)));
  }

  /** The one before must be gone when the next one comes. */
  static void check(UpdateKeySpec spec) throws NotReady {
    if (spec.rotateAfter() != null
        && spec.overlap() != null
        && duration(spec.overlap()).compareTo(duration(spec.rotateAfter())) > 0) {
      throw new NotReady(
          "Invalid",
          "overlap: expected at most rotateAfter, which is %s, found %s"
              .formatted(spec.rotateAfter(), spec.overlap()));
    }
  }

  /** The name of the key that takes the place of this one. */
  static String after(UpdateKey key, String name) {
    return name(key, number(name) + 1);
  }

  private static int number(String name) {
    String resource = name.substring(0, name.lastIndexOf('.'));
    int at = resource.lastIndexOf(ROTATED);
    return at < 0 ? 1 : Integer.parseInt(resource.substring(at + 1));
  }

  /** Whether a key of that name is one that the resource has, had or will have. */
  static boolean isOf(UpdateKey key, String name) {
    return name.matches(
        "%s(%s[0-9]{1,9})?[.]%s"
            .formatted(
                Pattern.quote(key.getMetadata().getName()),
                ROTATED,
                key.getMetadata().getNamespace()));
  }

  /** Of this namespace's resource and no other. */
  private static String name(UpdateKey key, int number) {
    return "%s%s.%s"
        .formatted(
            key.getMetadata().getName(),
            number == 1 ? "" : ROTATED + number,
            key.getMetadata().getNamespace());
  }

  private static Duration duration(String text) {
    return Duration.of(
        Long.parseLong(text.substring(0, text.length() - 1)),
        text.endsWith("d") ? ChronoUnit.DAYS : ChronoUnit.HOURS);
  }
}
