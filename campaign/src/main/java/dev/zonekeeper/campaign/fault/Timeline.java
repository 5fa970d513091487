package dev.zonekeeper.campaign.fault;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a campaign did, and when: enough to do it once more. As text it has a line for each step,
 * and whoever looks for the cause of an anomaly may take lines out.
 *
 * @param seed of what the clients do
 */
public record Timeline(long seed, List<Step> steps) {
  public Timeline {
    steps = List.copyOf(steps);
  }

  /** One thing that was done. */
  public sealed interface Step {
    /** When, from the beginning of the faults on. */
    Duration at();
  }

  /**
   * A fault is done.
   *
   * @param draw the seed of all that is chosen for it: whom it hits, and how
   * @param target what came of that, for people
   */
  public record Do(Duration at, FaultKind kind, int draw, String target) implements Step {}

  /** The last fault of that kind is undone. */
  public record Undo(Duration at, FaultKind kind) implements Step {}

  /** Nothing more is done before the servers are whole. */
  public record Whole(Duration at) implements Step {}

  /** When the last step is. */
  public Duration duration() {
    return steps.isEmpty() ? Duration.ZERO : steps.getLast().at();
  }

  /** The kinds of its faults, each once. */
  public List<FaultKind> kinds() {
    return steps.stream()
        .flatMap(step -> step instanceof Do fault ? Stream.of(fault.kind()) : Stream.empty())
        .distinct()
        .toList();
  }

  /** As {@link #parse} reads it. */
  public String text() {
    return steps.stream()
        .map(step ->
            String.format(Locale.ROOT, "%9.3f %s\n", step.at().toMillis() / 1e3, words(step)))
        .collect(Collectors.joining("", "seed " + seed + "\n", ""));
  }

  private static String words(Step step) {
    return switch (step) {
      case Do fault -> "do %s %d # %s".formatted(fault.kind().word(), fault.draw(), fault.target());
      case Undo undo -> "undo " + undo.kind().word();
      case Whole _ -> "whole";
    };
  }

  /**
   * Reads one.
   *
   * @throws IllegalArgumentException it is none; the message has the line
   */
  public static Timeline parse(String text) {
    List<String> lines =
        text.lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    if (lines.isEmpty() || !lines.getFirst().matches("seed -?[0-9]+")) {
      throw new IllegalArgumentException("expected \"seed N\" in the first line");
    }
    return new Timeline(
        Long.parseLong(lines.getFirst().substring("seed ".length())),
        lines.stream().skip(1).map(Timeline::step).toList());
  }

  private static Step step(String line) {
    String[] parts = line.split("\\s*#\\s*", 2);
    String[] words = parts[0].split("\\s+", -1);
    try {
      Duration at = Duration.ofMillis(Math.round(Double.parseDouble(words[0]) * 1e3));
      return switch (words[1]) {
        case "do" ->
            new Do(
                at,
                FaultKind.called(words[2]).orElseThrow(),
                Integer.parseInt(words[3]),
                parts.length > 1 ? parts[1] : "");
        case "undo" -> new Undo(at, FaultKind.called(words[2]).orElseThrow());
        case "whole" -> new Whole(at);
        default -> throw new NoSuchElementException(words[1]);
      };
    } catch (NumberFormatException | NoSuchElementException | IndexOutOfBoundsException wrong) {
      throw new IllegalArgumentException(
          "expected seconds and \"do FAULT N\", \"undo FAULT\" or \"whole\", found \"%s\""
              .formatted(line),
          wrong);
    }
  }
}
