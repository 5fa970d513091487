package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.ClusterFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.Name;

/**
 * A configuration on its way to named. One client's rule, one zone, or an option for answers, must
 * not keep the others from being served: what named refuses of these is left out, and stays in the
 * text as a comment.
 */
final class Draft {
  private static final Pattern COMPLAINT = Pattern.compile("(.+?):(\\d+): (.*)");

  // How NamedConf begins and ends what may be left out.
  private static final String ZONE = "zone \"";
  private static final String END = "};";
  private static final String RULE = "    grant ";

  private final Map<String, String> options;
  private final Map<Name, String> rules = new HashMap<>();
  private final Map<Name, String> zones = new HashMap<>();
  private final Map<Name, Set<Name>> keys = new HashMap<>();
  private String text;

  /**
   * The configuration as it is wished for.
   *
   * @param refused options that are not even in it, with the reason
   */
  Draft(String text, Map<String, String> refused) {
    this.text = text;
    this.options = new HashMap<>(refused);
  }

  String text() {
    return text;
  }

  Refused refused() {
    return new Refused(options, rules, zones, keys);
  }

  /**
   * Leaves out the options and the rules that are complained about; if it is about no rule, the
   * zones; and without a word the options that some versions do not know.
   *
   * @param file what the complaints call the text
   * @return whether there was anything that can be left out
   */
  boolean leaveOut(Path file, List<String> complaints) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    Map<Integer, String> badRules = new HashMap<>();
    Map<Integer, String> badZones = new HashMap<>();
    boolean isOptionBad = false;
    for (String complaint : complaints) {
      Matcher parts = COMPLAINT.matcher(complaint);
      if (parts.matches() && parts.group(1).equals(file.toString())) {
        int line = Math.min(Integer.parseInt(parts.group(2)), lines.size()) - 1;
        if (NamedConf.IF_KNOWN.contains(lines.get(line))) {
          comment(lines, line, 1);
          isOptionBad = true;
        } else if (lines.get(line).startsWith(NamedConf.ASKED)) {
          String option = lines.get(line).substring(NamedConf.ASKED.length());
          options.put(option.substring(0, option.indexOf(' ')), parts.group(3));
          comment(lines, line, 1);
          isOptionBad = true;
        }
        int start = startOfZone(lines, line);
        if (start >= 0 && !nameAt(lines, start).equals(ZoneSpec.CATALOG)) {
          boolean isRule = lines.get(line).startsWith(RULE);
          (isRule ? badRules : badZones).putIfAbsent(isRule ? line : start, parts.group(3));
        }
      }
    }
    if (badRules.isEmpty()) {
      badZones.forEach((start, why) -> {
        zones.put(nameAt(lines, start), why);
        comment(lines, start, lines.subList(start, lines.size()).indexOf(END) + 1);
      });
    }
    Map.copyOf(badRules).forEach((line, why) -> badRules.putAll(sameMistakes(lines, line, why)));
    badRules.forEach((line, why) -> {
      Name zone = nameAt(lines, startOfZone(lines, line));
      rules.put(zone, why);
      keys.computeIfAbsent(zone, _ -> new HashSet<>()).add(nameAt(lines, line));
      comment(lines, line, 1);
    });
    text = String.join("\n", lines) + "\n";
    return isOptionBad || !badRules.isEmpty() || !badZones.isEmpty();
  }

  /**
   * named reads no further than to the first mistake of syntax, and a template repeats one
   * thousands of times. To ask once for each would hold up a change of role for minutes.
   */
  private static Map<Integer, String> sameMistakes(List<String> lines, int line, String why) {
    String rule = ruleIn(lines.get(line));
    boolean isOfType = why.equals(unexpectedType(rule));
    if (!isOfType && !why.contains(" near '")) {
      return Map.of();
    }
    Map<Integer, String> same = new HashMap<>();
    for (int other = line; other < lines.size(); other++) {
      if (lines.get(other).startsWith(RULE)) {
        String its = ruleIn(lines.get(other));
        // With a dot it is a domain name, and the type was forgotten.
        if (isOfType && (typeOf(its).equals(typeOf(rule)) || typeOf(its).contains("."))) {
          same.put(other, unexpectedType(its));
        } else if (its.equals(rule)) {
          same.put(other, why);
        }
      }
    }
    return Map.copyOf(same);
  }

  private static String typeOf(String rule) {
    return rule.split("[ ;]", 2)[0];
  }

  private static String unexpectedType(String rule) {
    return "'" + typeOf(rule) + "' unexpected";
  }

  /** What follows the key; there are no quotes in that. */
  private static String ruleIn(String line) {
    return line.substring(line.lastIndexOf('"') + 1).strip();
  }

  /** The line with which the zone begins that this line belongs to; -1 if it is of all zones. */
  private static int startOfZone(List<String> lines, int line) {
    int start = line;
    while (start >= 0 && !lines.get(start).startsWith(ZONE)) {
      start--;
    }
    return start;
  }

  /** Of the zone that begins there, or the key of the rule. */
  private static Name nameAt(List<String> lines, int index) {
    String line = lines.get(index);
    return ClusterFile.domain(line.substring(line.indexOf('"') + 1, line.lastIndexOf('"')));
  }

  private static void comment(List<String> lines, int first, int count) {
    lines.subList(first, first + count).replaceAll(line -> "// " + line);
  }
}
