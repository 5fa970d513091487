package dev.zonekeeper.cluster.config;

import java.util.regex.Pattern;

/**
 * The rest of a {@code grant} in BIND's {@code update-policy} after the key's name, such as {@code
 * zonesub ANY} or {@code subdomain dyn.example.com. A AAAA}. What it means, and whether it means
 * anything, is for {@code named-checkconf} to say.
 */
public final class UpdateRule {
  /** Possessive: else each word takes some of the stack. */
  private static final Pattern HARMLESS =
      Pattern.compile("(?!.*/[*/])[!-~&&[^;{}\"'#]]+( [!-~&&[^;{}\"'#]]+)*+");

  private static final Pattern NOT_BY_KEY =
      Pattern.compile("(?i)(tcp-self|6to4-self|external|(krb5|ms)-\\S*)( .*)?");

  private static final int LONGEST = 4000;

  private UpdateRule() {}

  /**
   * The rule, if it cannot end the statement that it is written into.
   *
   * @throws IllegalArgumentException it could
   */
  public static String checked(String rule) {
    if (!HARMLESS.matcher(rule).matches()) {
      throw new IllegalArgumentException(
          "rule: expected an update-policy rule such as \"zonesub ANY\", words apart by one space"
              + " and without any of ; { } \" ' #, found \""
              + rule
              + "\"");
    }
    return rule;
  }

  /**
   * Whether it grants by something else than the TSIG key: by address, by Kerberos, or by what
   * another program says. To {@code named} all clients have the address of the gateway, and updates
   * without a key would pass all limits.
   */
  public static boolean ignoresTheKey(String rule) {
    return NOT_BY_KEY.matcher(rule).matches();
  }

  /**
   * The same as {@link #checked} of one that somebody asks for. What a catalog has already is read
   * however long it is.
   *
   * @throws IllegalArgumentException also if it has more than 4000 characters
   */
  static String wished(String rule) {
    if (rule.length() > LONGEST) {
      throw new IllegalArgumentException(
          "rule: expected at most %d characters, found %d".formatted(LONGEST, rule.length()));
    }
    return checked(rule);
  }
}
