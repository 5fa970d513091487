package dev.zonekeeper.control;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ZoneFileName;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.xbill.DNS.Name;

/** Zone names as people type them, and the zone files that zones start from. */
public final class Zones {
  private Zones() {}

  /** The zone's name, absolute and in lower case. */
  public static Name name(String text) throws OperationFailed {
    try {
      return ClusterFile.domain(text);
    } catch (IllegalArgumentException wrong) {
      throw OperationFailed.refused(wrong.getMessage(), wrong);
    }
  }

  /**
   * A file name for something that is named like a domain. A slash would be a folder; a long name
   * is {@linkplain ZoneFileName cut}.
   */
  public static String fileName(Name name, String suffix) {
    String text = name.equals(Name.root) ? "root" : name.toString(true).replace("/", "%2F");
    return (text.length() > ZoneFileName.LONGEST ? ZoneFileName.of(name) : text) + suffix;
  }

  /** A zone with nothing in it but what each zone must have. */
  static String seed(Name zone) {
    // named wants host names; there are none below such a name, or no room for "hostmaster".
    if (!zone.toString().matches("[A-Za-z0-9.-]{1,243}")) {
      return """
      $TTL 300
      @ IN SOA localhost. hostmaster.localhost. 1 3600 600 1209600 300
      @ IN NS localhost.
      """;
    }
    return """
    $TTL 300
    @ IN SOA ns.%1$s hostmaster.%1$s 1 3600 600 1209600 300
    @ IN NS ns.%1$s
    ns.%1$s IN A 127.0.0.1
    """
        .formatted(zone.equals(Name.root) ? "." : zone + "")
        .replace("..", ".");
  }

  /**
   * Checks a zone file as {@code named} would and writes it in full, without {@code $INCLUDE}.
   *
   * @throws OperationFailed {@code named-checkzone} refuses it; the message is its complaint
   */
  static void adopt(Name zone, Path file, Path to) throws IOException, OperationFailed {
    if (!Files.isReadable(file)) {
      throw OperationFailed.refused(file + ": no such file, or it cannot be read");
    }
    Path output = Files.createTempFile("zonekeeper-check", ".txt");
    try {
      Process check =
          new ProcessBuilder(
                  Tools.find("named-checkzone"),
                  "-i", // or it asks a resolver for the name servers of each delegation
                  "local",
                  "-D",
                  "-o",
                  to.toString(),
                  zone.toString(true),
                  file.toAbsolutePath().getFileName().toString())
              .directory(file.toAbsolutePath().getParent().toFile())
              .redirectErrorStream(true)
              .redirectOutput(Redirect.to(output.toFile()))
              .start();
      if (check.waitFor() != 0) {
        Files.deleteIfExists(to);
        throw OperationFailed.refused(
            "named-checkzone refuses "
                + file
                + ": "
                + complaint(Files.readString(output, StandardCharsets.UTF_8)));
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw OperationFailed.notDone("interrupted");
    } finally {
      Files.delete(output);
    }
  }

  /** The first line that says what is wrong. */
  private static String complaint(String output) {
    return output
        .lines()
        .filter(line -> !line.isBlank())
        .findFirst()
        .map(String::strip)
        .orElse("it does not say why");
  }
}
