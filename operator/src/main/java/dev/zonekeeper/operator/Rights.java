package dev.zonekeeper.operator;

import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.operator.content.Claim;
import dev.zonekeeper.operator.resource.UpdateKeySpec;
import dev.zonekeeper.operator.resource.UpdateKeySpec.Client;
import dev.zonekeeper.operator.resource.UpdateKeySpec.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/** What a key may change, as rules of BIND's {@code update-policy}. */
final class Rights {
  private static final Use ANY = new Use(List.of(), List.of(), false);

  /** A key without a rule for any zone would transfer all of them. The root is in no zone here. */
  private static final String NOTHING = "name . TXT";

  /** To each version. */
  private static final Set<String> KNOWN_TO_BIND =
      Set.of(
          "A", "AAAA", "ANY", "CAA", "CNAME", "DHCID", "DS", "MX", "NS", "PTR", "SOA", "SRV",
          "TXT");

  /** What ends a word in named.conf, whether a backslash stands before it or not. */
  private static final Pattern ODD = Pattern.compile("\\\\?([/;{}\"'#!])");

  private Rights() {}

  /**
   * What a program does with its key.
   *
   * @param names those that it changes, relative to the zone; none: whichever
   * @param types of the records that it changes; none: whichever
   * @param transfers whether it reads zones by transfers
   */
  private record Use(List<String> names, List<String> types, boolean transfers) {}

  private static Use use(Client client) {
    return switch (client) {
      case EXTERNAL_DNS -> new Use(List.of(), List.of("A", "AAAA", "CNAME", "TXT"), true);
      case CERT_MANAGER, CERTBOT -> new Use(List.of("_acme-challenge"), List.of("TXT"), false);
      case KEA -> new Use(List.of(), List.of("A", "AAAA", "PTR", "DHCID"), false);
      case SECONDARY -> new Use(List.of(), List.of(), true);
    };
  }

  /**
   * The rules of one grant.
   *
   * @throws IllegalArgumentException a name is not in the zone, or a type is unknown
   */
  static List<ClusterFile.Grant> of(Grant grant, Optional<Client> client, Name zone) {
    if (client.equals(Optional.of(Client.SECONDARY))) {
      return List.of(new ClusterFile.Grant(zone, NOTHING));
    }
    Use use = client.map(Rights::use).orElse(ANY);
    List<String> types = orElse(grant.types(), use.types).stream().map(Rights::type).toList();
    String ofTypes = types.isEmpty() ? "ANY" : String.join(" ", types);
    List<String> subdomains = orElse(grant.subdomains(), List.of());
    List<String> names =
        orElse(grant.names(), List.of()).isEmpty() && !subdomains.isEmpty()
            ? List.of()
            : orElse(grant.names(), use.names);
    List<String> rules = new ArrayList<>();
    names.forEach(name -> rules.add("name %s %s".formatted(owner(name, zone), ofTypes)));
    subdomains.forEach(name -> rules.add("subdomain %s %s".formatted(owner(name, zone), ofTypes)));
    if (rules.isEmpty()) {
      rules.add("zonesub " + ofTypes);
    }
    return rules.stream().map(rule -> new ClusterFile.Grant(zone, rule)).toList();
  }

  /** A rule that named refuses would keep all new rights out of its zone. */
  private static String type(String text) {
    int type = Type.value(text, true);
    if (type < 0) {
      throw new IllegalArgumentException("grants: types: " + text + " is unknown");
    }
    String name = Type.string(type);
    return KNOWN_TO_BIND.contains(name) ? name : "TYPE" + type;
  }

  /** The same of names, such as those of RFC 2317. */
  private static String owner(String name, Name zone) {
    return ODD.matcher(Claim.owner(name, zone).toString())
        .replaceAll(odd -> "\\\\%03d".formatted((int) odd.group(1).charAt(0)));
  }

  /** Whether the key may transfer its zones. */
  static boolean transfers(UpdateKeySpec key) {
    return key.transfer() == null
        ? key.client() != null && use(key.client()).transfers
        : key.transfer();
  }

  /** Templates write empty lists where nothing is said. */
  private static List<String> orElse(List<String> wanted, List<String> otherwise) {
    return wanted == null || wanted.isEmpty() ? otherwise : wanted;
  }
}
