package dev.zonekeeper.agent.named;

import static java.util.stream.Collectors.counting;

import dev.zonekeeper.cluster.catalog.Grant;
import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.QueryLog;
import dev.zonekeeper.cluster.config.Sha256;
import dev.zonekeeper.cluster.config.UpdateRule;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.dns.net.Addresses;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * Writes a member's {@code named.conf}, as text. The same input gives the same text. Every option
 * is known to BIND 9.18 and 9.20; nothing outside the member's folders is read.
 *
 * <p>The two roles differ in their zone statements alone: same zone file, same journal, so that a
 * change of role costs BIND no more than loading the zone. A static zone has no update policy: BIND
 * would take care of its signatures itself, without the keys.
 */
public final class NamedConf {
  /** What {@link NameServer#key} is called; a name that a user would not give a key. */
  public static final String AGENT_KEY = "zonekeeper-rndc";

  /**
   * Octets of records after which a primary member's named begins another message of a transfer. To
   * compress the names in one takes it a time that grows with the square of their number, on a
   * thread that does updates, too: at worst 1 ms with this, 90 ms with 65,535.
   */
  public static final int TRANSFER_MESSAGE = 4_096;

  private NamedConf() {}

  /**
   * The main file. It includes the file {@link #keysFile} names for the same, which must hold
   * {@link #renderKeys}, and the file of the agent's own key.
   *
   * @throws IllegalArgumentException two different keys have the same name
   */
  public static String render(NamedSettings settings, ZoneRole role, Serving what) {
    List<ZoneSpec> zones = withTransferKeys(what, givesTransfers(settings, what));
    StringBuilder out = new StringBuilder(4096 + 256 * zones.size());
    out.append("// Written by the Zonekeeper agent of ").append(settings.member());
    out.append("; changes made here are lost.\n");
    include(out, keysFile(settings, what));
    include(out, settings.rndcKeyFile());
    out.append(
        """
        controls { inet 127.0.0.1 port %d allow { 127.0.0.1; } keys { "%s"; }; };
        """
            .formatted(settings.rndcPort(), AGENT_KEY));
    logging(out, what.queryLog());
    Set<Name> usual = usualTransferKeys(zones);
    options(out, settings, role, what, usual);
    for (ZoneSpec zone : zones) {
      zone(out, settings, role, what, zone, usual);
    }
    return out.toString();
  }

  /**
   * No gateway stands before a secondary's named: one key could take all its places for transfers,
   * or hold up its answers. So it gives clients none unless asked to, where other machines reach
   * it.
   */
  private static boolean givesTransfers(NamedSettings settings, Serving what) {
    List<InetSocketAddress> addresses = settings.serviceAddresses();
    return addresses.isEmpty()
        || what.options()
            .allowTransfers()
            .orElse(addresses.stream().allMatch(one -> one.getAddress().isLoopbackAddress()));
  }

  /** named refuses all of it for one name in a list of keys that it does not have. */
  private static List<ZoneSpec> withTransferKeys(Serving what, boolean ofClients) {
    Set<Name> known =
        ofClients ? what.keys().stream().map(TsigKey::name).collect(Collectors.toSet()) : Set.of();
    return what.zones().stream()
        .map(zone ->
            known.containsAll(zone.transferKeys())
                ? zone
                : zone.withTransferKeys(
                    zone.transferKeys().stream().filter(known::contains).toList()))
        .toList();
  }

  /** The file of keys: one per content, so that a new configuration never changes an old one. */
  public static Path keysFile(NamedSettings settings, Serving what) {
    return settings
        .workDir()
        .resolve("keys-" + Sha256.of(renderKeys(what)).substring(0, 16) + ".conf");
  }

  /** The content of the file of keys: secrets, to be written with mode 0600. */
  public static String renderKeys(Serving what) {
    Map<Name, TsigKey> distinct = new LinkedHashMap<>();
    what.members().all().forEach(key -> distinct.put(key.name(), key));
    for (TsigKey key : what.keys()) {
      TsigKey other = distinct.putIfAbsent(key.name(), key);
      if (other != null && !other.equals(key)) {
        throw new IllegalArgumentException("two keys have the name " + key.name());
      }
    }
    StringBuilder out = new StringBuilder();
    distinct.values().forEach(key -> out.append(key.statement()));
    return out.toString();
  }

  /** What the journals of all zones may take, as far as that leaves each some. */
  private static final int JOURNALS_MIB = 512;

  /**
   * Lines go to the agent through named's standard error. What BIND says at level info for every
   * single update, NOTIFY, outgoing transfer, refused query and loaded zone would cost more than it
   * tells.
   */
  private static final String LOGGING =
      """
      logging {
        channel agent { stderr; severity info; print-category yes; print-severity yes; };
        channel agent_warnings { stderr; severity warning; print-category yes; print-severity yes; };
        category default { agent; };
        category update { agent_warnings; };
        category notify { agent_warnings; };
        category xfer-out { agent_warnings; };
        category zoneload { agent_warnings; };
        category security { agent_warnings; };
        category lame-servers { null; };
      """;

  private static void logging(StringBuilder out, Optional<QueryLog> queries) {
    out.append(LOGGING);
    if (queries.isPresent()) {
      line(
          out,
          "channel queries { file \"query.log\" versions %d size %dm; print-time iso8601-utc; }"
              .formatted(queries.get().versions(), queries.get().sizeMiB()));
      line(out, "category queries { queries; }");
    }
    out.append("};\n");
  }

  private static void options(
      StringBuilder out,
      NamedSettings settings,
      ZoneRole role,
      Serving what,
      Set<Name> transferKeys) {
    int zones = what.zones().size();
    out.append("options {\n");
    line(out, "directory " + quoted(settings.workDir()));
    line(
        out,
        "max-journal-size %dm".formatted(Math.clamp(JOURNALS_MIB / Math.max(1, zones), 2, 16)));
    line(out, "managed-keys-directory " + quoted(settings.workDir()));
    line(out, "bindkeys-file " + quoted(settings.workDir().resolve("bind.keys")));
    line(out, "pid-file " + quoted(settings.pidFile()));
    line(out, "session-keyfile none");
    line(out, "querylog " + (what.queryLog().isPresent() ? "yes" : "no"));
    line(out, "server-id \"" + settings.serverId() + "\"");
    listen(out, settings);
    line(
        out,
        switch (role) {
          case PRIMARY -> "notify explicit";
          case SECONDARY -> "notify no";
        });
    line(out, "also-notify { 127.0.0.1 port " + settings.notifyPort() + "; }");
    line(out, "allow-transfer " + keys(what.members(), transferKeys));
    line(out, "reuseport " + (settings.sharesPorts() ? "yes" : "no"));
    if (settings.serviceAddresses().isEmpty()) {
      out.append(AGENT_ONLY_OPTIONS);
    }
    line(out, "request-expire no"); // a zone's own may be over before the next refresh
    line(out, "min-refresh-time " + refresh(zones));
    line(out, "max-refresh-time " + refresh(zones));
    line(out, "max-retry-time " + retry(zones));
    Map<String, String> asked =
        settings.serviceAddresses().isEmpty() ? Map.of() : what.options().verbatim();
    FIXED_OPTIONS
        .lines()
        .filter(line -> !asked.containsKey(line.strip().split(" ", 2)[0]))
        .forEach(line -> out.append(line).append('\n'));
    asked.forEach((name, value) -> out.append(asked(name, value)));
    IF_KNOWN.forEach(line -> out.append(line).append('\n'));
    out.append("};\n");
  }

  /**
   * Where only the agent connects, its connections may be idle as long as BIND allows: 120 s
   * instead of 30 s. Transfers come in short messages, and named does not work far ahead of who
   * reads them. And loopback does not come and go.
   */
  private static final String AGENT_ONLY_OPTIONS =
      """
        tcp-idle-timeout 1200;
        transfer-message-size %d;
        tcp-send-buffer 65536;
        automatic-interface-scan no;
        interface-interval 0;
      """
          .formatted(TRANSFER_MESSAGE);

  /**
   * {@code tcp-clients} is high because transfers keep connections; {@code update-quota} because
   * BIND drops what is past it without an answer and the gateway has the limit that clients see.
   * {@code max-transfer-idle-out} is in minutes: who asks for transfers and does not read them
   * would have all of {@code transfers-out} for an hour. The checks that are off would only warn
   * when a new leader loads its zones, and take time; {@code check-integrity} as much as a client
   * likes, with one lookup for each MX, SRV and NS record.
   *
   * <p>The rates are low, and {@code notify-delay} is BIND's default, because each timer costs BIND
   * 9.18 up to 8 ms of processor time: it finds out whether one is due with a clock that moves
   * every 4 ms (Linux's coarse clock at 250 Hz) and lags behind, without sleeping meanwhile. Its
   * limiters tick every 10 / rate seconds, and once after the last transfer. The agent reads what
   * an update has changed by itself, and needs the NOTIFY only for what changes without one.
   */
  private static final String FIXED_OPTIONS =
      """
        recursion no;
        allow-query { any; };
        allow-notify { 127.0.0.1; };
        empty-zones-enable no;
        dnssec-validation no;
        minimal-responses yes;
        zone-statistics none;
        check-dup-records ignore;
        check-integrity no;
        check-mx ignore;
        check-spf ignore;
        check-wildcard no;
        notify-delay 5;
        notify-rate 101;
        startup-notify-rate 101;
        serial-query-rate 501;
        transfers-in 64;
        transfers-per-ns 64;
        transfers-out 500;
        max-transfer-idle-out 1;
        tcp-clients 10000;
        tcp-listen-queue 1000;
        update-quota 1000;
        masterfile-format text;
        masterfile-style full;
        max-ixfr-ratio unlimited;
        provide-ixfr yes;
        request-ixfr yes;
        ixfr-from-differences no;
        min-retry-time 1;
      """;

  /** What stands before an option that the cluster file asks for, and its name. */
  static final String ASKED = "  /* asked for */ ";

  /** An option for answers to clients. The agent is none: it must hear at once how named is. */
  private static String asked(String name, String value) {
    String own = "exempt-clients { 127.0.0.1; ";
    String said = value;
    if (name.equals("rate-limit")) {
      said = value.replaceFirst("exempt-clients *\\{", own);
      if (said.equals(value)) {
        said = value.replaceFirst("\\{", "{ " + own + "};");
      }
    }
    return ASKED + name + " " + said + ";\n";
  }

  /**
   * Lines that not all versions know; those that do not have no such check. With either BIND would
   * not load a zone that it had taken: it counts types that are gone when it reads a journal (the
   * agent has that limit for clients), and 9.20 refuses SVCB records that 9.18 takes.
   */
  static final List<String> IF_KNOWN = List.of("  max-types-per-name 0;", "  check-svcb no;");

  /**
   * Seconds after which a secondary asks its primary for the serial although no NOTIFY came: 10,
   * more with many zones so that they ask 5 times a second at most, as each costs BIND 9.18 some 2
   * ms (the clock again). The leader asks for every zone in each term, so little depends on it.
   */
  private static int refresh(int zones) {
    return Math.clamp(zones / 5, 10, 3600);
  }

  /** Seconds, at most, until it asks again after a failure. */
  private static int retry(int zones) {
    return Math.clamp(zones / 50, 4, 600);
  }

  private static void listen(StringBuilder out, NamedSettings settings) {
    line(out, "listen-on port " + settings.namedPort() + " { 127.0.0.1; }");
    for (InetSocketAddress service : settings.serviceAddresses()) {
      line(
          out,
          "listen-on%s port %d { %s; }"
              .formatted(
                  isIpv6(service) ? "-v6" : "",
                  service.getPort(),
                  service.getAddress().isAnyLocalAddress() ? "any" : literal(service)));
    }
    if (settings.serviceAddresses().stream().noneMatch(NamedConf::isIpv6)) {
      line(out, "listen-on-v6 { none; }");
    }
  }

  private static boolean isIpv6(InetSocketAddress address) {
    return address.getAddress() instanceof Inet6Address;
  }

  private static String literal(InetSocketAddress address) {
    String text = Addresses.format(address.getAddress());
    int scope = text.indexOf('%');
    return scope < 0 ? text : text.substring(0, scope);
  }

  private static void zone(
      StringBuilder out,
      NamedSettings settings,
      ZoneRole role,
      Serving what,
      ZoneSpec spec,
      Set<Name> usualTransferKeys) {
    ClusterKeys members = what.members();
    String way = what.respelled().contains(spec.zone()) ? "./" : "";
    out.append("zone ").append(quoted(spec.zone())).append(" {\n");
    line(out, "file \"" + way + ZoneFiles.relative(spec.zone(), spec.id()) + "\"");
    switch (role) {
      case PRIMARY -> {
        line(out, "type primary");
        if (!spec.isStatic()) {
          updatePolicy(out, spec.grants());
        }
      }
      case SECONDARY -> {
        line(out, "type secondary");
        line(
            out,
            "primaries { 127.0.0.1 port %d key %s; }"
                .formatted(settings.upstreamPort(), quoted(members.first().name())));
      }
    }
    Set<Name> transferKeys = new LinkedHashSet<>(spec.transferKeys());
    if (!transferKeys.equals(usualTransferKeys)) {
      line(out, "allow-transfer " + keys(members, transferKeys));
    }
    if (spec.zone().equals(ZoneSpec.CATALOG)) {
      line(out, "allow-query " + keys(members, transferKeys));
    }
    out.append("};\n");
  }

  /**
   * To BIND the first three make a zone one that it signs. Without keys it then refuses every
   * update of the zone, those that delete these records and those of the cluster, too. With the
   * others, and no key that they tell of, BIND 9.20 takes the update, and does not load the zone
   * again.
   */
  private static final String NOT_FOR_CLIENTS =
      "deny * zonesub DNSKEY NSEC3PARAM RRSIG CDS CDNSKEY;";

  private static void updatePolicy(StringBuilder out, List<Grant> grants) {
    out.append("  update-policy {\n    grant \"").append(AGENT_KEY).append("\" zonesub ANY;\n");
    out.append("    ").append(NOT_FOR_CLIENTS).append('\n');
    for (Grant grant : grants) {
      if (grant.key().isWild() || grant.key().equals(Name.root)) {
        continue; // to BIND one is a pattern, for the keys of others; the other is not among "*"
      }
      if (UpdateRule.ignoresTheKey(grant.rule())) {
        continue;
      }
      out.append("    grant ").append(quoted(grant.key())).append(' ');
      out.append(grant.rule()).append(";\n");
    }
    out.append("  };\n");
  }

  /** What the most zones have stands in the options once: BIND reads 10,000 zones faster so. */
  private static Set<Name> usualTransferKeys(List<ZoneSpec> zones) {
    return zones.stream()
        .<Set<Name>>map(zone -> new LinkedHashSet<>(zone.transferKeys()))
        .collect(Collectors.groupingBy(Function.identity(), LinkedHashMap::new, counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(Set.of());
  }

  /** These keys, and always that of the agent and those of all members. */
  private static String keys(ClusterKeys members, Set<Name> keys) {
    StringBuilder out = new StringBuilder("{ key \"").append(AGENT_KEY).append("\";");
    Stream.concat(members.all().stream().map(TsigKey::name), keys.stream())
        .forEach(key -> out.append(" key ").append(quoted(key)).append(';'));
    return out.append(" }").toString();
  }

  private static void include(StringBuilder out, Path file) {
    out.append("include ").append(quoted(file)).append(";\n");
  }

  private static void line(StringBuilder out, String statement) {
    out.append("  ").append(statement).append(";\n");
  }

  /** A path as named.conf takes it: a backslash escapes nothing but the quotation mark. */
  private static String quoted(Path path) {
    return '"' + path.toString().replace("\"", "\\\"") + '"';
  }

  /** A name in master file form, without the last dot; the root is the dot alone. */
  private static String quoted(Name name) {
    return '"' + (name.equals(Name.root) ? "." : name.toString(true)) + '"';
  }
}
