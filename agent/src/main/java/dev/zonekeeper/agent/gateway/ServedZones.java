package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.dns.Peek;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/** The zones of the cluster, as they are at this moment. */
record ServedZones(Supplier<Set<Name>> zones) {

  /** The zone a name belongs to: that with the most labels in common. */
  Optional<Name> of(Name name) {
    Set<Name> served = zones.get();
    for (Name suffix = name; suffix.labels() > 0; suffix = new Name(suffix, 1)) {
      if (served.contains(suffix)) {
        return Optional.of(suffix);
      }
    }
    return Optional.empty();
  }

  /** The zones in which named may look for the name of a query. */
  Set<Name> askedBy(Peek.Readable query) {
    Set<Name> asked = new LinkedHashSet<>();
    of(query.name()).ifPresent(asked::add);
    if (query.type() == Type.DS && query.name().labels() > 1) {
      of(new Name(query.name(), 1)).ifPresent(asked::add); // the parent has it (RFC 4035)
    }
    return asked;
  }
}
