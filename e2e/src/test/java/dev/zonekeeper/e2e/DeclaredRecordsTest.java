package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.net.Addresses;
import dev.zonekeeper.kubernetes.ApiServer;
import dev.zonekeeper.kubernetes.WithApiServer;
import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.Serials;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** Records as resources, on a real API server and in a {@code named} that somebody else runs. */
@WithApiServer
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeclaredRecordsTest {
  private static final String ZONE = "example.com";

  private final ApiServer api;
  private OperatorOnApi operator;
  private BareServer server;

  DeclaredRecordsTest(ApiServer api) {
    this.api = api;
  }

  @BeforeAll
  void aZoneElsewhere(@TempDir Path folder) throws Exception {
    server =
        new BareServer(
            folder,
            ZONE,
            "2.0.192.in-addr.arpa",
            "100.51.198.in-addr.arpa",
            "8.b.d.0.1.0.0.2.ip6.arpa",
            "still.example",
            "headed.example",
            "glued.example",
            "chosen.example");
    operator = OperatorOnApi.in(api, "records");
    operator.serverElsewhere(server);
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: DNSZone
        metadata: {name: example}
        spec:
          zoneName: example.com
          clusterRef: elsewhere
          recordsFrom:
            - selector: {matchLabels: {zone: example}}
        """);
    operator.awaitReason("DNSZone", "example", "Served");
  }

  @AfterAll
  void close() {
    operator.close();
    server.close();
  }

  /** A resource of one of the kinds, in the zone. */
  private static String record(String kind, String resource, String fields) {
    return """
    apiVersion: zonekeeper.dev/v1alpha1
    kind: %s
    metadata: {name: %s}
    spec: {zoneRef: example, %s}
    """
        .formatted(kind, resource, fields);
  }

  private void awaitAnswer(String name, String type, String... data) {
    await(name + " " + type)
        .atMost(OperatorOnApi.SOON)
        .untilAsserted(() -> assertThat(server.ask(name, type)).containsExactly(data));
  }

  @Test
  void a_record_comes_changes_moves_and_goes() {
    operator.apply(record("ARecord", "www", "name: www, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "www", "Published");
    awaitAnswer("www.example.com", "A", "192.0.2.1");
    assertThat(operator.get("ARecord", "www").at("/status/zone").asText()).isEqualTo(ZONE);

    operator.apply(record("ARecord", "www", "name: www, ipv4Addresses: [192.0.2.2, 192.0.2.3]"));
    awaitAnswer("www.example.com", "A", "192.0.2.2", "192.0.2.3");

    operator.apply(record("ARecord", "www", "name: web, ipv4Addresses: [192.0.2.2]"));
    awaitAnswer("web.example.com", "A", "192.0.2.2");
    awaitAnswer("www.example.com", "A");

    operator.delete("ARecord", "www");
    awaitAnswer("web.example.com", "A");
  }

  /** The operator has seen the name a moment before, and has not heard of the change yet. */
  @Test
  void a_record_takes_nothing_away_that_somebody_has_added_just_now() {
    operator.apply(record("ARecord", "recent", "name: recent, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "recent", "Published");
    operator.touch("DNSZone", "example");
    operator.awaitSeen("records", "DNSZone", "example");
    server.update(ZONE, "add recent.example.com 60 AAAA 2001:db8::1");

    operator.apply(record("AAAARecord", "recent", "name: recent, ipv6Addresses: ['2001:db8::2']"));

    operator.awaitReason("AAAARecord", "recent", "NameInUse");
    assertThat(server.ask("recent.example.com", "AAAA")).singleElement().asString().endsWith(":1");
  }

  /** As it was seen last, the set is just what is declared now: nothing would be sent. */
  @Test
  void nor_does_it_take_a_set_for_its_own_that_has_grown_just_now() {
    server.update(ZONE, "add grown.example.com 60 TXT first");
    operator.apply(record("ARecord", "grown", "name: grown, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "grown", "Published");
    operator.touch("DNSZone", "example");
    operator.awaitSeen("records", "DNSZone", "example");
    server.update(ZONE, "add grown.example.com 60 TXT second");

    operator.apply(record("TXTRecord", "grown", "name: grown, ttl: 60, text: [first]"));

    operator.awaitReason("TXTRecord", "grown", "NameInUse");
    assertThat(server.ask("grown.example.com", "TXT")).hasSize(2);
  }

  @Test
  void what_others_have_put_there_need_not_be_a_record_that_a_library_can_read() {
    server.update(
        ZONE,
        "add strange.example.com 60 APL 2:::ffff:0:0/96",
        "add strange.example.com 60 GPOS far 200 0");

    operator.apply(record("ARecord", "strange", "name: strange, ipv4Addresses: [192.0.2.1]"));

    operator.awaitReason("ARecord", "strange", "Published");
    assertThat(server.ask("strange.example.com", "GPOS")).hasSize(1);
  }

  /** After a dozen refusals the operator asks whether the server takes any update at all. */
  @Test
  void an_update_that_only_asks_takes_nothing_away() {
    server.update(ZONE, "add example.com 60 NULL \\# 2 cafe");
    List<String> names = IntStream.range(0, 14).mapToObj(i -> "unfit" + i).toList();
    operator.stop();
    for (String name : names) {
      operator.apply(
          record("ARecord", name, "name: %s_, ipv4Addresses: [192.0.2.1]".formatted(name)));
    }
    operator.start();

    names.forEach(name -> operator.awaitReason("ARecord", name, "Refused"));

    assertThat(server.ask("example.com", "NULL")).hasSize(1);
    names.forEach(name -> operator.delete("ARecord", name));
    server.update(ZONE, "delete example.com NULL");
  }

  @Test
  void a_typo_in_a_selector_takes_no_record_away() {
    String zone =
        "zoneName: chosen.example, clusterRef: elsewhere, recordsFrom: [{selector: {matchExpressions: [{key: zone, operator: %s, values: [chosen]}]}}]";
    operator.apply(
        OperatorOnApi.manifest("DNSZone", "chosen", zone.formatted("In")),
        record("ARecord", "chosen, labels: {zone: chosen}", "name: www, ipv4Addresses: [192.0.2.1]")
            .replace("zoneRef: example, ", ""));
    operator.awaitReason("ARecord", "chosen", "Published");

    String refusal =
        operator.refusal(OperatorOnApi.manifest("DNSZone", "chosen", zone.formatted("in")));

    assertThat(refusal).contains("Unsupported value: \"in\"");
    String bare = zone.replace(", values: [chosen]", "");
    assertThat(operator.refusal(OperatorOnApi.manifest("DNSZone", "chosen", bare.formatted("In"))))
        .contains("values");
    operator.rehearse(OperatorOnApi.manifest("DNSZone", "chosen", bare.formatted("Exists")));
    assertThat(server.ask("www.chosen.example", "A")).containsExactly("192.0.2.1");
  }

  /** Without a zone, its status is written at once: just when the next edit comes. */
  @Test
  void an_edit_is_seen_that_comes_while_the_status_is_written() {
    for (int edit = 1; edit <= 80; edit++) {
      operator.apply(
          record("ARecord", "hasty", "name: hasty, ipv4Addresses: [192.0.2.%d]".formatted(edit))
              .replace("zoneRef: example", "zoneRef: none"));
      if (edit % 2 == 0) {
        operator.awaitReason("ARecord", "hasty", "NotSelected");
      }
    }
    operator.delete("ARecord", "hasty");
  }

  @Test
  void each_kind_is_in_dns_as_it_says() {
    operator.apply(
        record("AAAARecord", "six", "name: six, ipv6Addresses: ['2001:db8::1']"),
        record("CNAMERecord", "alias", "name: alias, target: six.example.com."),
        record("MXRecord", "mail", "name: '@', priority: 10, mailServer: six.example.com."),
        record("TXTRecord", "text", "name: text, text: ['v=\"spf1\" \\ ; -all', 'ü']"),
        record("NSRecord", "below", "name: below, nameserver: ns.example.net."),
        record(
            "SRVRecord",
            "ldap",
            "name: _ldap._tcp, priority: 1, weight: 2, port: 389, target: six.example.com."),
        record("CAARecord", "caa", "name: '@', tag: issue, value: letsencrypt.org"),
        record("PTRRecord", "ptr", "name: ptr, target: six.example.com."),
        record(
            "DNSRecordSet",
            "keys",
            "name: six, type: SSHFP, values: ['4 2 123456789abcdef67890123456789abcdef67890123456789abcdef123456789']"),
        record("DNSRecordSet", "odd", "name: odd, type: TYPE65280, values: ['\\# 2 0102']"));
    awaitAnswer("six.example.com", "AAAA", "2001:db8::1");
    awaitAnswer("alias.example.com", "CNAME", "six.example.com.");
    awaitAnswer("example.com", "MX", "10 six.example.com.");
    awaitAnswer("text.example.com", "TXT", "\"v=\\\"spf1\\\" \\\\ ; -all\" \"\\195\\188\"");
    awaitAnswer("_ldap._tcp.example.com", "SRV", "1 2 389 six.example.com.");
    awaitAnswer("example.com", "CAA", "0 issue \"letsencrypt.org\"");
    awaitAnswer("ptr.example.com", "PTR", "six.example.com.");
    awaitAnswer("odd.example.com", "TYPE65280", "\\# 2 0102");
    assertThat(server.ask("six.example.com", "SSHFP")).hasSize(1);
    operator.awaitReason("AAAARecord", "six", "Published");
    operator.awaitReason("NSRecord", "below", "Published");
    operator.awaitReason("DNSRecordSet", "odd", "Published");
  }

  @Test
  void records_of_one_name_and_type_are_one_set_whoever_declares_them() {
    operator.apply(
        record("ARecord", "shared-1", "name: shared, ipv4Addresses: [192.0.2.1]"),
        record("ARecord", "shared-2", "name: shared, ipv4Addresses: [192.0.2.2]"));
    awaitAnswer("shared.example.com", "A", "192.0.2.1", "192.0.2.2");
    operator.delete("ARecord", "shared-1");
    awaitAnswer("shared.example.com", "A", "192.0.2.2");
  }

  @Test
  void of_two_that_cannot_both_be_the_older_stays_and_the_younger_is_told() {
    operator.apply(record("ARecord", "first", "name: one, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "first", "Published");
    operator.apply(record("CNAMERecord", "a-second", "name: one, target: www.example.com."));
    operator.awaitReason("CNAMERecord", "a-second", "Conflict");
    assertThat(operator.message("CNAMERecord", "a-second")).contains("ARecord first");
    assertThat(server.ask("one.example.com", "A")).containsExactly("192.0.2.1");

    operator.delete("ARecord", "first");
    operator.awaitReason("CNAMERecord", "a-second", "Published");
    awaitAnswer("one.example.com", "CNAME", "www.example.com.");
    operator.awaitEvent("a-second", "Conflict", "ARecord first");
    operator.awaitEvent("a-second", "Published", "");
    assertThat(operator.events("first")).as("of one that was never in the way").isEmpty();
  }

  @Test
  void an_older_one_that_is_given_a_name_does_not_take_away_what_is_there() {
    operator.apply(record("CNAMERecord", "elder", "name: elder, target: www.example.com."));
    operator.awaitReason("CNAMERecord", "elder", "Published");
    operator.apply(record("TXTRecord", "holder", "name: held, text: [here]"));
    operator.awaitReason("TXTRecord", "holder", "Published");

    operator.apply(record("CNAMERecord", "elder", "name: held, target: www.example.com."));

    operator.awaitReason("CNAMERecord", "elder", "Conflict");
    assertThat(server.ask("held.example.com", "TXT")).hasSize(1);
  }

  @Test
  void what_the_server_would_drop_without_a_word_is_not_published() {
    String ds = "name: child, type: DS, values: ['1 13 2 %s']".formatted("ab".repeat(32));
    operator.apply(record("DNSRecordSet", "moved", "name: moved, type: DNAME, values: [a.test.]"));
    operator.awaitReason("DNSRecordSet", "moved", "Published");
    operator.apply(
        record("DNSRecordSet", "moved-again", "name: moved, type: DNAME, values: [b.test.]"),
        record("DNSRecordSet", "two", "name: two, type: CNAME, values: [a.test., b.test.]"),
        record("DNSRecordSet", "ds", ds),
        record("DNSRecordSet", "own-ds", ds.replace("child", "'@'")),
        record("DNSRecordSet", "wild", "name: '*.w', type: NS, values: [ns.test.]"));

    operator.awaitReason("DNSRecordSet", "moved-again", "Conflict");
    operator.awaitReason("DNSRecordSet", "two", "InvalidRecord");
    for (String dropped : new String[] {"ds", "own-ds", "wild"}) {
      operator.awaitReason("DNSRecordSet", dropped, "Refused");
    }
    awaitAnswer("moved.example.com", "DNAME", "a.test.");

    operator.apply(record("DNSRecordSet", "child", "name: child, type: NS, values: [ns.test.]"));

    operator.awaitReason("DNSRecordSet", "ds", "Published");
    assertThat(server.ask("child.example.com", "DS")).hasSize(1);
    operator.delete("DNSRecordSet", "own-ds");
    operator.delete("DNSRecordSet", "wild");
  }

  @Test
  void a_ds_record_of_somebody_else_stays_while_its_delegation_changes_and_goes_with_it() {
    operator.apply(record("DNSRecordSet", "cut", "name: cut, type: NS, values: [a.test.]"));
    operator.awaitReason("DNSRecordSet", "cut", "Published");
    server.update("example.com", "add cut.example.com 60 DS 1 13 2 " + "ab".repeat(32));

    operator.apply(record("DNSRecordSet", "cut", "name: cut, type: NS, values: [b.test.]"));

    operator.awaitReason("DNSRecordSet", "cut", "Published");
    assertThat(server.ask("cut.example.com", "DS")).hasSize(1);

    operator.delete("DNSRecordSet", "cut");

    awaitAnswer("cut.example.com", "DS");
  }

  @Test
  void what_others_write_stays_and_what_they_change_of_the_declared_is_put_right() {
    operator.apply(record("ARecord", "beside", "name: beside, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "beside", "Published");
    server.update(
        ZONE,
        "update add beside.example.com 60 TXT mine",
        "update add mine.example.com 60 A 192.0.2.9",
        "update delete beside.example.com A",
        "update add beside.example.com 60 A 192.0.2.66");
    awaitAnswer("beside.example.com", "A", "192.0.2.1");
    assertThat(server.ask("beside.example.com", "TXT")).containsExactly("\"mine\"");
    assertThat(server.ask("mine.example.com", "A")).containsExactly("192.0.2.9");
    operator.awaitEvent("example", "DriftRepaired", "beside");

    operator.apply(record("CNAMERecord", "over-mine", "name: mine, target: www.example.com."));
    operator.awaitReason("CNAMERecord", "over-mine", "NameInUse");
    assertThat(server.ask("mine.example.com", "A")).containsExactly("192.0.2.9");
  }

  @Test
  void what_is_taken_away_while_no_operator_runs_is_gone_when_one_does() {
    operator.apply(record("ARecord", "late", "name: late, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "late", "Published");
    operator.stop();
    operator.delete("ARecord", "late");
    assertThat(server.ask("late.example.com", "A")).containsExactly("192.0.2.1");
    operator.start();
    awaitAnswer("late.example.com", "A");
  }

  /** The operator has seen the set a moment before, and has not heard of the change yet. */
  @Test
  void a_large_record_goes_without_what_somebody_has_added_just_now() {
    operator.apply(
        record("TXTRecord", "wordy", "name: wordy, text: [%s]".formatted("x".repeat(3000))));
    operator.awaitReason("TXTRecord", "wordy", "Published");
    operator.touch("DNSZone", "example");
    operator.awaitSeen("records", "DNSZone", "example");
    server.update(ZONE, "add wordy.example.com 60 TXT mine");

    operator.delete("TXTRecord", "wordy");

    awaitAnswer("wordy.example.com", "TXT", "\"mine\"");
  }

  /** The name was handed over to DHCP, say. */
  @Test
  void what_others_write_at_its_name_meanwhile_stays() {
    operator.apply(record("ARecord", "handed", "name: handed, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "handed", "Published");
    operator.stop();
    operator.delete("ARecord", "handed");
    server.update(ZONE, "update add handed.example.com 60 A 198.51.100.7");
    operator.start();
    awaitAnswer("handed.example.com", "A", "198.51.100.7");
  }

  @Test
  void a_mistake_that_changes_a_records_type_takes_nothing_away_when_an_operator_begins() {
    String values = "name: retyped, values: [192.0.2.9], type: ";
    operator.apply(record("DNSRecordSet", "retyped", values + "A"));
    operator.apply(record("ARecord", "beside", "name: retyped, ipv4Addresses: [192.0.2.8]"));
    operator.apply(record("ARecord", "apart", "name: apart, ipv4Addresses: [192.0.2.7]"));
    operator.awaitReason("DNSRecordSet", "retyped", "Published");
    operator.awaitReason("ARecord", "beside", "Published");
    operator.awaitReason("ARecord", "apart", "Published");
    operator.stop();
    operator.delete("ARecord", "apart");
    operator.apply(record("DNSRecordSet", "retyped", values + "AAAA"));
    operator.start();
    operator.awaitReason("DNSRecordSet", "retyped", "InvalidRecord");

    assertThat(server.ask("retyped.example.com", "A")).containsExactly("192.0.2.8", "192.0.2.9");
    awaitAnswer("apart.example.com", "A");

    operator.delete("DNSRecordSet", "retyped");
    awaitAnswer("retyped.example.com", "A", "192.0.2.8");
  }

  @Test
  void a_set_that_no_update_has_room_for_keeps_no_other_record_out() {
    for (String part : List.of("a", "b")) {
      String text =
          IntStream.range(0, 10)
              .mapToObj(i -> "'" + (part + i).repeat(1750) + "'")
              .collect(Collectors.joining(", "));
      operator.apply(record("TXTRecord", "huge-" + part, "name: huge, text: [%s]".formatted(text)));
    }
    operator.apply(record("ARecord", "small", "name: small, ipv4Addresses: [192.0.2.1]"));

    operator.awaitReason("TXTRecord", "huge-b", "Refused");
    operator.awaitReason("ARecord", "small", "Published");
    operator.delete("TXTRecord", "huge-a");
    operator.delete("TXTRecord", "huge-b");
  }

  /** Whoever may make a Secret can make this one. */
  @Test
  void whatever_the_api_server_takes_can_be_read() {
    String fields = "{\"f:a\":".repeat(9000) + "{\"f:%s\":{}}" + "}".repeat(9000);
    String secrets = "/api/v1/namespaces/records/secrets";
    String secret =
        """
        {"metadata": {"name": "deep", "labels": {"zonekeeper.dev/update-key": "none"}, "managedFields": [
          {"manager": "m", "operation": "Update", "apiVersion": "v1", "fieldsType": "FieldsV1", "fieldsV1": %s}]}}
        """
            .formatted(fields.formatted("x".repeat(60_000)));
    assertThat(operator.client().raw(secrets, "POST", secret)).contains("f:xxx");
    try {
      operator.apply(record("ARecord", "watched", "name: watched, ipv4Addresses: [192.0.2.1]"));
      operator.awaitReason("ARecord", "watched", "Published");
      operator.stop();
      operator.start();
      operator.apply(record("ARecord", "listed", "name: listed, ipv4Addresses: [192.0.2.1]"));
      operator.awaitReason("ARecord", "listed", "Published");
    } finally {
      String _ = operator.client().raw(secrets + "/deep", "DELETE", null);
    }
  }

  @Test
  void an_operator_that_begins_anew_writes_only_what_is_new() {
    int many = 40;
    for (int i = 0; i < many; i++) {
      operator.apply(
          record("ARecord", "many" + i, "name: many%d, ipv4Addresses: [192.0.2.1]".formatted(i)));
    }
    for (int i = 0; i < many; i++) {
      operator.awaitReason("ARecord", "many" + i, "Published");
    }
    operator.stop();
    long serial = serial();
    operator.apply(record("ARecord", "new", "name: new, ipv4Addresses: [192.0.2.1]"));
    operator.start();
    operator.awaitReason("ARecord", "new", "Published");
    assertThat(serial()).isEqualTo(serial + 1);
  }

  @Test
  void
      the_serials_of_many_zones_are_asked_for_together_and_those_that_are_not_there_are_left_out() {
    List<Name> zones = new ArrayList<>();
    IntStream.range(0, 40).forEach(i -> zones.add(Names.absolute("none%d.example".formatted(i))));
    zones.add(Names.absolute("still.example"));

    assertThat(
            Serials.of(
                new NameServer(Addresses.parse(server.address()), Optional.of(server.key())),
                zones))
        .isEqualTo(Map.of(zones.getLast(), 1L));
  }

  private long serial() {
    return Long.parseLong(server.ask(ZONE, "SOA").getFirst().split(" ", -1)[2]);
  }

  @Test
  void a_record_that_the_server_does_not_want_keeps_no_other_out() {
    operator.apply(
        record("MXRecord", "bad", "name: bad, priority: 10, mailServer: nowhere.example.com."),
        record("ARecord", "good", "name: good, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("MXRecord", "bad", "Refused");
    operator.awaitReason("ARecord", "good", "Published");
    awaitAnswer("good.example.com", "A", "192.0.2.1");

    operator.apply(record("ARecord", "nowhere", "name: nowhere, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("MXRecord", "bad", "Published");
  }

  @Test
  void nor_does_an_soa_record_that_it_does_not_want() {
    String zone = "zoneName: headed.example, clusterRef: elsewhere, soaRecord: {primaryNs: %s}";
    operator.apply(
        OperatorOnApi.manifest("DNSZone", "headed", zone.formatted("no_host.example.")),
        record("TXTRecord", "headed", "name: beside, text: [a]")
            .replace("zoneRef: example", "zoneRef: headed"));

    operator.awaitReason("TXTRecord", "headed", "Published");
    operator.awaitReason("DNSZone", "headed", "Refused");
    assertThat(operator.message("DNSZone", "headed")).contains("soaRecord: ");

    operator.apply(OperatorOnApi.manifest("DNSZone", "headed", zone.formatted("host.example.")));

    operator.awaitReason("DNSZone", "headed", "Served");
  }

  @Test
  void the_address_of_a_name_server_takes_no_declared_alias_away() {
    String zone = "zoneName: glued.example, clusterRef: elsewhere";
    operator.apply(
        OperatorOnApi.manifest("DNSZone", "glued", zone),
        record("CNAMERecord", "glued", "name: first, target: other.example.")
            .replace("zoneRef: example", "zoneRef: glued"));
    operator.awaitReason("CNAMERecord", "glued", "Published");

    String servers = ", nameServers: [{hostname: first.glued.example., ipv4Address: 192.0.2.53}]";
    operator.apply(OperatorOnApi.manifest("DNSZone", "glued", zone + servers));

    operator.awaitReason("DNSZone", "glued", "Conflict");
    assertThat(server.ask("first.glued.example", "CNAME")).containsExactly("other.example.");
  }

  @Test
  void many_records_that_the_server_does_not_want_keep_no_later_one_out() {
    int many = 14;
    for (int i = 0; i < many; i++) {
      String fields = "name: a-bad-%d, priority: 1, mailServer: nobody.example.com.".formatted(i);
      operator.apply(record("MXRecord", "a-bad-" + i, fields));
    }
    operator.awaitReason("MXRecord", "a-bad-0", "Refused");
    operator.apply(record("ARecord", "later", "name: z-later, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "later", "Published");
    for (int i = 0; i < many; i++) {
      operator.delete("MXRecord", "a-bad-" + i);
    }
  }

  @Test
  void what_others_write_where_a_declared_record_was_refused_stays_theirs() {
    String refused = "name: ghost, priority: 1, mailServer: nobody.example.com.";
    operator.apply(record("MXRecord", "ghost", refused));
    operator.awaitReason("MXRecord", "ghost", "Refused");
    server.update(ZONE, "update add ghost.example.com 60 MX 2 mail.example.net.");
    operator.awaitReason("MXRecord", "ghost", "NameInUse");

    operator.delete("MXRecord", "ghost");
    operator.apply(record("ARecord", "after", "name: after, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "after", "Published");
    assertThat(server.ask("ghost.example.com", "MX")).containsExactly("2 mail.example.net.");
  }

  @Test
  void a_mistake_in_one_of_two_records_of_a_set_takes_nothing_out_of_it() {
    operator.apply(
        record("DNSRecordSet", "pair-1", "name: pair, type: TXT, values: [one]"),
        record("DNSRecordSet", "pair-2", "name: pair, type: TXT, values: [two]"));
    awaitAnswer("pair.example.com", "TXT", "\"one\"", "\"two\"");
    operator.awaitReason("DNSRecordSet", "pair-2", "Published");
    operator.apply(record("DNSRecordSet", "pair-2", "name: pair, type: TXTT, values: [two]"));
    operator.awaitReason("DNSRecordSet", "pair-2", "InvalidRecord");
    operator.awaitReason("DNSRecordSet", "pair-1", "InDoubt");
    assertThat(server.ask("pair.example.com", "TXT")).containsExactly("\"one\"", "\"two\"");
    operator.delete("DNSRecordSet", "pair-2");
    awaitAnswer("pair.example.com", "TXT", "\"one\"");
  }

  @Test
  void a_record_of_which_nobody_knows_what_it_is_keeps_no_other_from_changing() {
    operator.apply(record("ARecord", "steady", "name: steady, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "steady", "Published");
    operator.apply(record("DNSRecordSet", "unknown", "name: unknown, type: TXTT, values: [x]"));
    operator.awaitReason("DNSRecordSet", "unknown", "InvalidRecord");

    operator.apply(record("ARecord", "steady", "name: steady, ipv4Addresses: [192.0.2.2]"));
    awaitAnswer("steady.example.com", "A", "192.0.2.2");
    operator.delete("DNSRecordSet", "unknown");
  }

  @Test
  void a_quantity_that_is_none_hinders_only_its_own_cluster() {
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: Bind9Cluster
        metadata: {name: odd}
        spec: {primary: {resources: {requests: {memory: ""}}}}
        """);
    operator.stop();
    operator.start();
    operator.apply(record("ARecord", "even", "name: even, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "even", "Published");
    operator.awaitReason("Bind9Cluster", "odd", "Refused");
    operator.delete("Bind9Cluster", "odd");
  }

  @Test
  void a_number_beyond_32_bits_hinders_only_its_own_cluster() {
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: Bind9Cluster
        metadata: {name: heavy}
        spec:
          primary:
            placement:
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 10000000000, preference: {}}
        """);
    operator.awaitReason("Bind9Cluster", "heavy", "Refused");
    assertThat(operator.message("Bind9Cluster", "heavy")).contains("weight", "1-100");
    operator.apply(record("ARecord", "light", "name: light, ipv4Addresses: [192.0.2.1]"));
    operator.awaitReason("ARecord", "light", "Published");
    operator.delete("Bind9Cluster", "heavy");
  }

  @Test
  void a_mistake_in_a_record_takes_nothing_out_of_the_zone() {
    String good = "name: typed, type: CAA, values: ['0 issue \"a.example\"']";
    operator.apply(record("DNSRecordSet", "typed", good));
    operator.awaitReason("DNSRecordSet", "typed", "Published");
    operator.apply(record("DNSRecordSet", "typed", "name: typed, type: CAA, values: [nonsense]"));
    operator.awaitReason("DNSRecordSet", "typed", "InvalidRecord");
    assertThat(operator.message("DNSRecordSet", "typed")).contains("nonsense");
    assertThat(server.ask("typed.example.com", "CAA")).containsExactly("0 issue \"a.example\"");
  }

  @Test
  void records_of_others_with_the_same_name_and_type_are_not_lost() {
    server.update(ZONE, "update add verified.example.com 60 TXT theirs");
    String text = record("TXTRecord", "verified", "name: verified, text: [ours]");
    operator.apply(text);
    operator.awaitReason("TXTRecord", "verified", "NameInUse");
    assertThat(server.ask("verified.example.com", "TXT")).containsExactly("\"theirs\"");

    operator.apply(
        text.replace(
            "name: verified}", "name: verified, annotations: {zonekeeper.dev/take-over: 'true'}}"));
    awaitAnswer("verified.example.com", "TXT", "\"ours\"");
  }

  @Test
  void another_server_at_the_clusters_address_keeps_what_it_has(
      @TempDir Path one, @TempDir Path other) throws Exception {
    String zone = "moving.example";
    try (BareServer first = new BareServer(one, zone);
        BareServer second = new BareServer(other, zone)) {
      second.update(zone, "update add moving.example 60 TXT theirs");
      operator.serverElsewhere("moving", first);
      operator.apply(
          """
          apiVersion: zonekeeper.dev/v1alpha1
          kind: DNSZone
          metadata: {name: moving}
          spec: {zoneName: moving.example, clusterRef: moving}
          """,
          record("TXTRecord", "moved", "name: '@', text: [ours]")
              .replace("zoneRef: example", "zoneRef: moving"));
      operator.awaitReason("TXTRecord", "moved", "Published");

      operator.serverElsewhere("moving", second);
      operator.awaitReason("TXTRecord", "moved", "NameInUse");
      assertThat(second.ask(zone, "TXT")).containsExactly("\"theirs\"");
    }
  }

  @Test
  void addresses_lead_back_to_their_names() {
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: DNSZone
        metadata: {name: reverse}
        spec: {zoneName: 2.0.192.in-addr.arpa, clusterRef: elsewhere}
        """,
        record("ARecord", "back", "name: back, ipv4Addresses: [192.0.2.77], ptr: true"));
    awaitAnswer("77.2.0.192.in-addr.arpa", "PTR", "back.example.com.");
    operator.delete("ARecord", "back");
    awaitAnswer("77.2.0.192.in-addr.arpa", "PTR");
  }

  @Test
  void an_address_that_leads_back_to_somebody_elses_name_says_so_as_long_as_it_does() {
    String reverse = "100.51.198.in-addr.arpa";
    String theirs = "7.%s 60 PTR theirs.example.".formatted(reverse);
    server.update(reverse, "add " + theirs, "add 8.%s 60 PTR theirs.example.".formatted(reverse));
    operator.apply(
        OperatorOnApi.manifest(
            "DNSZone", "taken", "zoneName: %s, clusterRef: elsewhere".formatted(reverse)),
        record("ARecord", "seven", "name: seven, ipv4Addresses: [198.51.100.7], ptr: true"),
        record("ARecord", "eight", "name: eight, ipv4Addresses: [198.51.100.8], ptr: true"));

    operator.awaitReason("ARecord", "seven", "NameInUse");
    operator.awaitReason("ARecord", "eight", "NameInUse");
    assertThat(operator.message("ARecord", "seven")).startsWith("ptr: ").contains("7." + reverse);
    awaitAnswer("seven.example.com", "A", "198.51.100.7");
    awaitAnswer("7." + reverse, "PTR", "theirs.example.");

    server.update(reverse, "delete " + theirs);
    operator.awaitReason("ARecord", "seven", "Published");
    awaitAnswer("7." + reverse, "PTR", "seven.example.com.");

    operator.delete("DNSZone", "taken");
    operator.awaitReason("ARecord", "eight", "Published");
  }

  @Test
  void records_of_very_many_strings_come_and_go_like_others() {
    List<String> names = List.of("strings-0", "strings-1", "strings-2");
    String values = "['a%1$s', 'b%1$s', 'c%1$s']".formatted(" \"\"".repeat(10_000));
    for (String name : names) {
      operator.apply(
          record("DNSRecordSet", name, "name: %s, type: TXT, values: %s".formatted(name, values)));
      operator.awaitReason("DNSRecordSet", name, "Published");
    }

    names.forEach(name -> operator.delete("DNSRecordSet", name));

    names.forEach(name -> awaitAnswer(name + ".example.com", "TXT"));
  }

  /** Each address has a name of 72 characters there, and the zone's status names them all. */
  @Test
  @Tag("slow")
  void a_zone_whose_status_would_be_too_large_says_so_and_goes_on_with_less() {
    String reverse = "8.b.d.0.1.0.0.2.ip6.arpa";
    List<String> many = IntStream.range(0, 170).mapToObj(i -> "many-" + i).toList();
    for (String name : many) {
      String addresses =
          IntStream.range(0, 100)
              .mapToObj(i -> "'2001:db8:%x::%x'".formatted(many.indexOf(name), i))
              .collect(Collectors.joining(", "));
      operator.apply(
          record(
              "AAAARecord",
              name,
              "name: %s, ptr: true, ipv6Addresses: [%s]".formatted(name, addresses)));
    }
    operator.awaitReason("AAAARecord", many.getLast(), "Published");

    operator.apply(
        OperatorOnApi.manifest(
            "DNSZone", "wide", "zoneName: %s, clusterRef: elsewhere".formatted(reverse)));

    operator.awaitReason("DNSZone", "wide", "Invalid");
    assertThat(operator.message("DNSZone", "wide")).contains("17000 record sets");
    operator.stop();
    many.stream().skip(1).forEach(name -> operator.delete("AAAARecord", name));
    operator.start();
    operator.awaitReason("DNSZone", "wide", "Served");
    awaitAnswer("0.".repeat(24) + reverse, "PTR", "many-0.example.com.");
  }

  @Test
  void a_record_that_no_zone_takes_says_so() {
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: ARecord
        metadata: {name: lost}
        spec: {name: lost, ipv4Addresses: [192.0.2.1]}
        """);
    operator.awaitReason("ARecord", "lost", "NotSelected");
    operator.apply(
        """
        apiVersion: zonekeeper.dev/v1alpha1
        kind: ARecord
        metadata: {name: lost, labels: {zone: example}}
        spec: {name: lost, ipv4Addresses: [192.0.2.1]}
        """);
    awaitAnswer("lost.example.com", "A", "192.0.2.1");
    operator.awaitReason("ARecord", "lost", "Published");
  }
}
