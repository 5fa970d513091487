package dev.zonekeeper.operator.cluster;

import dev.zonekeeper.cluster.config.AnswerOptions;
import dev.zonekeeper.cluster.config.ZoneFileName;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.Addresses;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * The {@code named.conf} of a secondary that is no member.
 *
 * @param primaries where the zones come from; at least one
 * @param key with which they are transferred; empty: without one
 * @param isTold whether others than the primaries tell it of changes, as the members of a cluster
 *     do, whose addresses are not that of their Service
 * @param options how it answers
 */
public record SecondaryConf(
    List<Name> zones,
    List<InetSocketAddress> primaries,
    Optional<TsigKey> key,
    boolean isTold,
    AnswerOptions options) {
  /** The port for queries. */
  public static final int PORT = 10053;

  private static final int LONGEST_REFRESH = 3600;

  /**
   * Who is not there when it is asked by UDP must not be tried by TCP: BIND keeps away from an
   * address that has not taken two connections, for ten minutes.
   */
  private static final String OF_MEMBERS = "allow-notify { any; }; try-tcp-refresh no;";

  /** Orders the zones, so that the same ones give the same text. */
  public SecondaryConf {
    zones = zones.stream().distinct().sorted().toList();
    primaries = List.copyOf(primaries);
  }

  /**
   * The whole file. Each zone is in a line of its own: {@code scripts/secondary} reads them.
   *
   * <p>What a primary has taken its secondary takes, too, however many records a name has.
   */
  public String text() {
    StringBuilder out = new StringBuilder(key.map(TsigKey::statement).orElse(""));
    out.append(
        """
        logging {
          channel warnings { stderr; severity warning; print-category yes; print-severity yes; };
          category default { default_stderr; };
          category notify { warnings; };
          category security { warnings; };
          category xfer-in { warnings; };
          category lame-servers { null; };
        };
        options {
          pid-file none;
          session-keyfile none;
          listen-on port %1$d { any; };
          listen-on-v6 port %1$d { any; };
          recursion no;
          allow-transfer { none; };
          %2$s%5$s
          notify no;
          dnssec-validation no;
          empty-zones-enable no;
          masterfile-format text;
          masterfile-style full;
          max-records-per-type 0;
          max-types-per-name 0;
          serial-query-rate 501;
          transfers-in 64;
          transfers-per-ns 64;
          request-expire no;
          min-refresh-time %3$d;
          max-refresh-time %3$d;
          min-retry-time %3$d;
          max-retry-time %3$d;
        };
        primaries "primaries" { %4$s };
        """
            .formatted(PORT, isTold ? OF_MEMBERS : "", refresh(), servers(), answers()));
    for (Name zone : zones) {
      out.append(
          "zone \"%s\" { type secondary; file \"%s.zone\"; primaries { \"primaries\"; }; };\n"
              .formatted(words(zone), ZoneFileName.of(zone)));
    }
    return out.toString();
  }

  private String answers() {
    Map<String, String> all = new TreeMap<>(Map.of("minimal-responses", "yes"));
    all.putAll(options.verbatim());
    return all.entrySet().stream()
        .map(option -> "\n  %s %s;".formatted(option.getKey(), option.getValue()))
        .collect(Collectors.joining());
  }

  /** Seconds after which it asks for news that nobody has told it of; at most 5 zones a second. */
  private int refresh() {
    return Math.clamp(zones.size() / 5, isTold ? 10 : 60, LONGEST_REFRESH);
  }

  private String servers() {
    String signed = key.map(one -> " key \"%s\"".formatted(words(one.name()))).orElse("");
    return primaries.stream()
        .map(at ->
            "%s port %d%s;"
                .formatted(
                    Addresses.format(at.getAddress()).replaceFirst("%.*", ""),
                    at.getPort(),
                    signed))
        .collect(Collectors.joining(" "));
  }

  /** As in zone files, where nothing of a name can end the quotation. */
  private static String words(Name name) {
    return name.equals(Name.root) ? "." : name.toString(true);
  }
}
