package dev.zonekeeper.elect;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** What may be said on the command line before the program. Each option has one value. */
enum Option {
  LEASE("--lease", "NAME", "The Lease of this pod's namespace that decides", "LEASE_NAME", ""),
  LEASE_FILE(
      "--lease-file",
      "FILE",
      "A file that decides, for processes on one machine or with a shared disk"),
  BY_HAND(
      "--by-hand",
      "CONFIGMAP[/KEY]",
      "Only the pod that this key names may lead (default key: leader). Empty: nobody"),
  NAME("--name", "NAME", "This replica, or else the name of its pod or machine", "POD_NAME", ""),
  LABEL(
      "--label",
      "KEY",
      "The label of the pods that says leader or standby; none: no label",
      "",
      "role"),
  ONLY_WITH(
      "--only-with",
      "KEY=VALUE",
      "Lead only while the pod has this label: the other one that the Service selects by"),
  UNREADY_FOR(
      "--unready-for",
      "SECONDS",
      "Begin to lead only while the pod is ready, and stop when it was not for this long"),
  HTTP(
      "--http",
      "[ADDRESS:]PORT",
      "Answer GET /readyz/leader: 200 where the leader is; /readyz/candidate: 200 once this replica takes part"),
  DIR(
      "--dir",
      "DIR",
      "Without COMMAND: keep a file \"role\" there (leader, standby), and a file \"ready\" while"
          + " this replica leads"),
  ON_LEAD(
      "--on-lead", "SCRIPT", "Without COMMAND: run by bash before this replica says that it leads"),
  ON_FOLLOW(
      "--on-follow",
      "SCRIPT",
      "Without COMMAND: run by bash at the start and when this replica leads no more"),
  STOP_WITHIN(
      "--stop-within",
      "SECONDS",
      "How long the program may take to end before it is killed",
      "",
      "20"),
  LEASE_DURATION(
      "--lease-duration",
      "SECONDS",
      "When others may take the lease of a leader that is gone",
      "LEASE_DURATION_SECONDS",
      "15"),
  RENEW_DEADLINE(
      "--renew-deadline",
      "SECONDS",
      "When a leader that cannot renew the lease ends its program",
      "LEASE_RENEW_DEADLINE_SECONDS",
      "10"),
  RETRY_PERIOD(
      "--retry-period",
      "SECONDS",
      "How often the lease is renewed",
      "LEASE_RETRY_PERIOD_SECONDS",
      "2"),
  SERVICE_ACCOUNT(
      "--service-account",
      "DIR",
      "The folder with the pod's token",
      "",
      "/var/run/secrets/kubernetes.io/serviceaccount");

  /** As it is written. */
  final String word;

  /** What its value is. */
  final String value;

  /** The variable that counts where the option is missing; empty if there is none. */
  final String variable;

  /** What counts where both are missing; empty if nothing does. */
  final String otherwise;

  private final String meaning;

  Option(String word, String value, String meaning) {
    this(word, value, meaning, "", "");
  }

  Option(String word, String value, String meaning, String variable, String otherwise) {
    this.word = word;
    this.value = value;
    this.meaning = meaning;
    this.variable = variable;
    this.otherwise = otherwise;
  }

  static Optional<Option> of(String word) {
    return Arrays.stream(values()).filter(option -> option.word.equals(word)).findFirst();
  }

  /** What {@code --help} prints. */
  static String help() {
    return """
    Usage: zonekeeper elect [OPTIONS] [-- COMMAND...]
    Run COMMAND only while this replica leads. Without COMMAND, say who leads to a
    program that runs anyway.

    """
        + Arrays.stream(values()).map(Option::describe).collect(Collectors.joining());
  }

  private String describe() {
    String or = variable.isEmpty() ? "" : "$" + variable;
    String both = or.isEmpty() || otherwise.isEmpty() ? "" : ", ";
    String unsaid = or + both + otherwise;
    return "  "
        + word
        + " "
        + value
        + "\n      "
        + meaning
        + (unsaid.isEmpty() ? "" : " (default: " + unsaid + ")")
        + "\n";
  }
}
