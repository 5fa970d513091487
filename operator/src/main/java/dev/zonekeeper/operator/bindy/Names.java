package dev.zonekeeper.operator.bindy;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.UUID;

/** Names with and without a dot at the end, and those of resources. */
final class Names {
  /** Characters; Kubernetes takes 253. */
  private static final int READABLE = 200;

  private Names() {}

  /** One that no other parts have, though "a" and "b-c" read as "a-b" and "c" do. */
  static String ofResource(String... parts) {
    String all = String.join(" ", parts).toLowerCase(Locale.ROOT);
    String readable = all.replaceAll("[^a-z0-9]+", "-");
    String digest = UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
    return readable.substring(0, Math.min(readable.length(), READABLE))
        + "-"
        + digest.substring(0, 8);
  }

  static String absolute(String name) {
    return name.endsWith(".") ? name : name + ".";
  }

  static String relative(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }
}
