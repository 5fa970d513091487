package dev.zonekeeper.operator;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.cluster.config.ZoneFileName;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.operator.resource.UpdateKeySpec.Client;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * What is in the Secret of a key: the key in the forms that programs want, where to send updates,
 * and a program's whole settings.
 *
 * @param secretName the Secret's own
 * @param host the name of the Service for updates
 * @param address the same as an address, for programs that take no name
 * @param zones those that the key may change
 */
record ClientSettings(
    TsigKey key, String secretName, String host, String address, List<Name> zones) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The Secret's data, not encoded. */
  Map<String, String> data(Optional<Client> client) {
    Map<String, String> data = new LinkedHashMap<>();
    data.put("update.key", key.statement());
    data.put("name", name());
    data.put("algorithm", key.algorithm());
    data.put("secret", secret());
    data.put("server", host);
    data.put("address", address);
    data.put("zone", text(zones.getFirst()));
    client.ifPresent(program ->
        data.putAll(
            switch (program) {
              case EXTERNAL_DNS -> externalDns();
              case CERT_MANAGER -> Map.of("issuer.yaml", issuer());
              case CERTBOT -> Map.of("certbot.ini", certbot());
              case KEA -> Map.of("kea-dhcp-ddns.json", kea());
              case SECONDARY -> Map.of("named.conf", secondary());
            }));
    return data;
  }

  private String name() {
    return text(key.name());
  }

  private static String text(Name name) {
    return name.toString(true);
  }

  private String secret() {
    return Base64.getEncoder().encodeToString(key.secret());
  }

  /**
   * As environment variables, which external-dns takes in the place of options: {@code envFrom}.
   */
  private Map<String, String> externalDns() {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("EXTERNAL_DNS_PROVIDER", "rfc2136");
    variables.put("EXTERNAL_DNS_RFC2136_HOST", host);
    variables.put("EXTERNAL_DNS_RFC2136_PORT", "53");
    variables.put(
        "EXTERNAL_DNS_RFC2136_ZONE",
        zones.stream().map(ClientSettings::text).collect(Collectors.joining("\n")));
    variables.put("EXTERNAL_DNS_RFC2136_TSIG_KEYNAME", name());
    variables.put("EXTERNAL_DNS_RFC2136_TSIG_SECRET", secret());
    variables.put("EXTERNAL_DNS_RFC2136_TSIG_SECRET_ALG", key.algorithm());
    variables.put("EXTERNAL_DNS_RFC2136_AXFR", "true");
    variables.put("EXTERNAL_DNS_RFC2136_MIN_TTL", "60s");
    variables.put("EXTERNAL_DNS_RFC2136_BATCH_CHANGE_SIZE", "500");
    return variables;
  }

  /**
   * For the namespace of this Secret, which it names. In quotes: YAML takes some names for numbers.
   */
  private String issuer() {
    return """
    apiVersion: cert-manager.io/v1
    kind: Issuer
    metadata:
      name: "%4$s"
    spec:
      acme:
        server: https://acme-v02.api.letsencrypt.org/directory
        privateKeySecretRef:
          name: "%4$s-account"
        solvers:
          - dns01:
              rfc2136:
                nameserver: %1$s:53
                tsigKeyName: "%2$s"
                tsigAlgorithm: %3$s
                tsigSecretSecretRef:
                  name: "%4$s"
                  key: secret
    """
        .formatted(host, name(), algorithm(""), secretName);
  }

  /** What BIND needs beside its options. */
  private String secondary() {
    return zones.stream()
        .map(zone ->
            "zone \"%s\" { type secondary; file \"%s.zone\"; primaries { %s key \"%s\"; }; };\n"
                .formatted(text(zone), ZoneFileName.of(zone), address, name()))
        .collect(Collectors.joining("", key.statement(), ""));
  }

  private String certbot() {
    return """
    dns_rfc2136_server = %s
    dns_rfc2136_port = 53
    dns_rfc2136_name = %s
    dns_rfc2136_secret = %s
    dns_rfc2136_algorithm = %s
    """
        .formatted(address, name(), secret(), algorithm("-"));
  }

  private String algorithm(String hyphen) {
    return key.algorithm().toUpperCase(Locale.ROOT).replace("-", hyphen);
  }

  /** The keys and the two lists of domains of D2's configuration. */
  private String kea() {
    ObjectNode block = JSON.createObjectNode();
    block
        .putArray("tsig-keys")
        .addObject()
        .put("name", name())
        .put("algorithm", algorithm("-"))
        .put("secret", secret());
    ArrayNode forward = block.putObject("forward-ddns").putArray("ddns-domains");
    ArrayNode reverse = block.putObject("reverse-ddns").putArray("ddns-domains");
    for (Name zone : zones) {
      ObjectNode domain =
          (ZoneClaims.isReverse(zone) ? reverse : forward)
              .addObject()
              .put("name", zone.toString())
              .put("key-name", name());
      domain.putArray("dns-servers").addObject().put("ip-address", address).put("port", 53);
    }
    return block.toPrettyString() + "\n";
  }
}
