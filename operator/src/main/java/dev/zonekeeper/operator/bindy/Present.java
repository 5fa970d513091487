package dev.zonekeeper.operator.bindy;

import static dev.zonekeeper.operator.bindy.BindyBridge.OF;
import static dev.zonekeeper.operator.bindy.BindyBridge.annotation;
import static dev.zonekeeper.operator.bindy.BindyBridge.source;
import static dev.zonekeeper.operator.bindy.BindyBridge.sources;

import com.fasterxml.jackson.databind.JsonNode;
import dev.zonekeeper.operator.bindy.Translation.Made;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What has been made in a namespace so far. With a resource goes what it has in DNS, so what is
 * asked for now is fitted to it: a change that is refused then takes nothing away.
 */
final class Present {
  private final Map<String, List<GenericKubernetesResource>> byKind = new HashMap<>();
  private final Function<String, Stream<GenericKubernetesResource>> ofKind;

  /**
   * Looks at nothing yet.
   *
   * @param ofKind our resources of a kind, but those that are being deleted
   */
  Present(Function<String, Stream<GenericKubernetesResource>> ofKind) {
    this.ofKind = ofKind;
  }

  /**
   * The same, with the names that they have, and records in the zones that they are in.
   *
   * @param held gets the keys of resources that stay as they are, and are left out
   */
  List<Made> fit(List<Made> asked, Set<String> held) {
    Map<String, String> zonesOfRecords = zonesOfRecords(asked);
    Set<String> served = served();
    List<Made> all = new ArrayList<>();
    List<Made> inline = new ArrayList<>();
    for (Made made : asked) {
      switch (made.kind()) {
        case "DNSZone" -> all.add(asTheZoneIsCalled(made));
        case Translation.INLINE -> inline.add(made);
        default -> {
          // A zone may be refused, as when one of ours has its name.
          String now = zonesOfRecords.get(made.key());
          boolean stays =
              now != null
                  && made.zone().filter(to -> !served.contains(source("DNSZone", to))).isPresent();
          all.add(stays ? made.in(now) : made);
        }
      }
    }
    all.addAll(withoutHeldSets(asTheSetsAreCalled(inline), held));
    return all;
  }

  private List<GenericKubernetesResource> all(String kind) {
    return byKind.computeIfAbsent(kind, _ -> ofKind.apply(kind).toList());
  }

  /** By the key of a record, the zone that it has been put in. */
  private Map<String, String> zonesOfRecords(List<Made> asked) {
    return asked.stream()
        .map(Made::kind)
        .filter(kind -> kind.endsWith("Record"))
        .distinct()
        .flatMap(kind -> all(kind).stream())
        .filter(one -> one.getMetadata().getLabels().containsKey(Translation.ZONE))
        .collect(
            Collectors.toMap(
                BindyBridge::key, one -> one.getMetadata().getLabels().get(Translation.ZONE)));
  }

  /** The sources of the zones that a server has had. */
  private Set<String> served() {
    return all("DNSZone").stream()
        .filter(zone -> zone.get("status", "serial") != null)
        .flatMap(zone -> annotation(zone, OF).stream())
        .collect(Collectors.toSet());
  }

  /** That of its cluster, on however many clusters it is now. */
  private Made asTheZoneIsCalled(Made made) {
    return all("DNSZone").stream()
        .filter(one -> annotation(one, OF).equals(Optional.of(sources(made))))
        .filter(one -> isSameZone(new Foreign(one), made.manifest().get("spec")))
        .min(Comparator.comparing(one -> one.getMetadata().getCreationTimestamp()))
        .map(one -> made.called(one.getMetadata().getName()))
        .orElse(made);
  }

  private static boolean isSameZone(Foreign there, JsonNode spec) {
    return Stream.of("zoneName", "clusterRef", "clusterProviderRef")
        .allMatch(field -> there.field(field).asText().equals(spec.path(field).asText()));
  }

  /**
   * An inline record gets the resource that has its values, wherever it is in the list now; else
   * one of its RRset that is left over; else a new one.
   */
  private List<Made> asTheSetsAreCalled(List<Made> inline) {
    List<Foreign> there =
        all(Translation.INLINE).stream()
            .map(Foreign::new)
            .sorted(Comparator.comparing(Foreign::name))
            .toList();
    Set<String> taken = new HashSet<>();
    List<Made> called = new ArrayList<>();
    List<Made> rest = inline;
    for (boolean byValues : List.of(true, false)) {
      Map<List<?>, Queue<String>> left = new HashMap<>();
      for (Foreign one : there) {
        if (!taken.contains(one.name())) {
          List<?> key = List.of(Rrset.of(one), byValues ? one.field("values").toString() : "");
          left.computeIfAbsent(key, _ -> new ArrayDeque<>()).add(one.name());
        }
      }
      List<Made> without = new ArrayList<>();
      for (Made made : rest) {
        String values = byValues ? made.manifest().at("/spec/values").toString() : "";
        Queue<String> names = left.get(List.of(Rrset.of(made), values));
        if (names == null || names.isEmpty()) {
          without.add(made);
        } else {
          taken.add(names.element());
          called.add(made.called(names.remove()));
        }
      }
      rest = without;
    }
    for (Made made : rest) {
      String name = made.name();
      for (int number = 2; !taken.add(name); number++) {
        name = made.name() + "-" + number;
      }
      called.add(made.called(name));
    }
    return called;
  }

  /**
   * An inline record that is gone may be the one with a typo in its name or type. So while its zone
   * has such a one, all resources of its RRset stay as they are.
   */
  private List<Made> withoutHeldSets(List<Made> inline, Set<String> held) {
    Set<String> mistyped =
        inline.stream()
            .filter(made -> !made.namesASet())
            .map(BindyBridge::sources)
            .collect(Collectors.toSet());
    if (mistyped.isEmpty()) {
      return inline;
    }
    Set<String> names = inline.stream().map(Made::name).collect(Collectors.toSet());
    List<Foreign> there = all(Translation.INLINE).stream().map(Foreign::new).toList();
    Set<Rrset> inDoubt = new HashSet<>();
    for (Foreign one : there) {
      if (!names.contains(one.name()) && mistyped.contains(Rrset.of(one).zone())) {
        inDoubt.add(Rrset.of(one));
      }
    }
    there.stream()
        .filter(one -> inDoubt.contains(Rrset.of(one)))
        .forEach(one -> held.add(BindyBridge.key(one.resource())));
    return inline.stream().filter(made -> !inDoubt.contains(Rrset.of(made))).toList();
  }

  /** As it is written in the list of one of Bindy's zones. */
  private record Rrset(String zone, String name, String type) {
    static Rrset of(Made made) {
      return of(sources(made), made.manifest().get("spec")::path);
    }

    static Rrset of(Foreign ours) {
      return of(annotation(ours.resource(), OF).orElse(""), ours::field);
    }

    private static Rrset of(String zone, Function<String, JsonNode> spec) {
      return new Rrset(zone, spec.apply("name").asText(), spec.apply("type").asText());
    }
  }
}
