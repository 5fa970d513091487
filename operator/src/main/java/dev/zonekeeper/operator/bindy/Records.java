package dev.zonekeeper.operator.bindy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The spec that a record of Bindy's has here. */
final class Records {
  private static final int TTL = 300;

  private Records() {}

  static ObjectNode spec(Foreign record) {
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    spec.put("name", name(record)).put("ttl", record.number("ttl").orElse(TTL));
    switch (record.kind()) {
      case "ARecord" -> list(spec, "ipv4Addresses", record, "ipv4Address", "ipv4");
      case "AAAARecord" -> list(spec, "ipv6Addresses", record, "ipv6Address", "ipv6");
      case "TXTRecord" -> list(spec, "text", record);
      case "CNAMERecord", "PTRRecord" -> target(spec, "target", record);
      case "NSRecord" -> target(spec, "nameserver", record);
      case "MXRecord" -> {
        numbers(spec, record, "priority");
        target(spec, "mailServer", record);
      }
      case "SRVRecord" -> {
        numbers(spec, record, "priority", "weight", "port");
        target(spec, "target", record);
      }
      case "CAARecord" -> {
        numbers(spec, record, "flags");
        record.text("tag").ifPresent(tag -> spec.put("tag", tag));
        record.text("value").ifPresent(value -> spec.put("value", value));
      }
      default -> throw new IllegalArgumentException(record.kind());
    }
    return spec;
  }

  /** An SRV record's may be in parts. */
  private static String name(Foreign record) {
    String name = record.text("name").orElse("@");
    List<String> parts = new ArrayList<>();
    for (String part : new String[] {"service", "proto"}) {
      record.text(part).ifPresent(text -> parts.add(text.startsWith("_") ? text : "_" + text));
    }
    if (parts.isEmpty()) {
      return name;
    }
    return String.join(".", parts) + (name.equals("@") ? "" : "." + name);
  }

  private static void list(ObjectNode spec, String field, Foreign record, String... others) {
    Set<String> names = new LinkedHashSet<>(List.of(field));
    names.addAll(List.of(others));
    ArrayNode list = spec.putArray(field);
    record.texts(names.toArray(String[]::new)).forEach(list::add);
  }

  private static void numbers(ObjectNode spec, Foreign record, String... fields) {
    for (String field : fields) {
      record.number(field).ifPresent(number -> spec.put(field, number));
    }
  }

  private static void target(ObjectNode spec, String field, Foreign record) {
    record.text(field).ifPresent(name -> spec.put(field, Names.absolute(name)));
  }
}
