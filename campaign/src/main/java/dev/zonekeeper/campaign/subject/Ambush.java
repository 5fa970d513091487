package dev.zonekeeper.campaign.subject;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads members' logs as they are written, to catch one at the very moment of a step. */
final class Ambush {
  /** Steps of zones and rights, by what the leader says before each. */
  static final List<String> OF_A_CHANGE =
      List.of(
          "making 1 zone",
          "the members get them",
          "clients get them",
          "removing [",
          "the catalog forgets",
          "changing the rights");

  /** Steps of the old leader and of the new one. */
  static final List<String> OF_A_HANDOVER =
      List.of(
          "-> draining",
          "-> releasing",
          "it handed over to",
          "named is secondary for",
          "-> promoting",
          "named is primary for",
          "-> leading");

  /** Steps of the leader when a member goes. */
  static final List<String> OF_GOING = List.of(": in sync: ", ": primary set: ");

  /** And when one comes. */
  static final List<String> OF_COMING = List.of(": primary set: ", "has caught up", ": in sync: ");

  private static final Duration LOOK_AGAIN = Duration.ofMillis(1);

  private final String words;
  private final Map<Member, Long> readUpTo = new HashMap<>();

  /** Waits from now on for one of the members to say these words. */
  Ambush(List<Member> members, String words) {
    this.words = words;
    members.forEach(member -> readUpTo.put(member, member.log().toFile().length()));
  }

  /** The first that says them; empty if none does in time. */
  Optional<Member> await(Duration atMost) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + atMost.toNanos();
    do {
      for (Member member : List.copyOf(readUpTo.keySet())) {
        if (news(member).contains(words)) {
          return Optional.of(member);
        }
      }
      Thread.sleep(LOOK_AGAIN);
    } while (System.nanoTime() - deadline < 0);
    return Optional.empty();
  }

  /** A line that is not whole yet is read again. */
  private String news(Member member) throws IOException {
    long from = readUpTo.get(member);
    if (member.log().toFile().length() <= from) {
      return "";
    }
    try (InputStream log = Files.newInputStream(member.log())) {
      log.skipNBytes(from);
      String text = new String(log.readAllBytes(), StandardCharsets.ISO_8859_1);
      readUpTo.put(member, from + text.lastIndexOf('\n') + 1);
      return text;
    }
  }
}
