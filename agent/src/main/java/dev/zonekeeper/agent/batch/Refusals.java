package dev.zonekeeper.agent.batch;

import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.NameKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.xbill.DNS.Name;

/**
 * How likely {@code named} refuses an update, by what came of others lately that had the same key,
 * zone and form. One refused update spoils a batch for all the others in it, so a client whose
 * updates often fail, such as a DHCP server that first tries whether a name is free, must not be in
 * everybody's. A form that is new is judged by what came of those that were new before it.
 */
final class Refusals {
  /** How much one more outcome counts beside those before. */
  private static final double WEIGHT = 1.0 / 16;

  private static final double FORGOTTEN = 0.005;
  private static final int MOST_KINDS = 10_000;

  /**
   * @param form empty: any that is not known
   */
  private record Kind(Name key, NameKey zone, OptionalInt form) {
    static Kind of(ClientUpdate update) {
      return new Kind(
          update.key().name(), new NameKey(update.zone()), OptionalInt.of(update.form()));
    }

    Kind unknown() {
      return new Kind(key, zone, OptionalInt.empty());
    }
  }

  /** Of a key and zone without refusals nothing is in it. The longest unused make room. */
  private final Map<Kind, Double> likelihoods =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Kind, Double> eldest) {
          return size() > MOST_KINDS;
        }
      };

  /** From 0, never, to 1, always. */
  synchronized double likelihood(ClientUpdate update) {
    if (likelihoods.isEmpty()) {
      return 0;
    }
    Kind kind = Kind.of(update);
    Double known = likelihoods.get(kind);
    return known != null ? known : likelihoods.getOrDefault(kind.unknown(), 0.0);
  }

  /** named has taken it, alone or with others. */
  synchronized void taken(ClientUpdate update) {
    if (likelihoods.isEmpty()) {
      return;
    }
    Kind kind = Kind.of(update);
    if (lower(kind) == null && lower(kind.unknown()) != null) {
      likelihoods.put(kind, 0.0);
    }
  }

  /** It was refused when it came alone, by named or before. */
  synchronized void refused(ClientUpdate update) {
    Kind kind = Kind.of(update);
    if (likelihoods.containsKey(kind)) {
      raise(kind);
    } else {
      likelihoods.put(kind, raise(kind.unknown()));
    }
  }

  /** Null if it is not known. */
  private Double lower(Kind kind) {
    return likelihoods.computeIfPresent(
        kind, (_, before) -> before < FORGOTTEN ? 0 : before * (1 - WEIGHT));
  }

  private double raise(Kind kind) {
    return likelihoods.merge(kind, WEIGHT, (before, more) -> before + (1 - before) * more);
  }
}
