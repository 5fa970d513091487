package dev.zonekeeper.operator;

import dev.zonekeeper.operator.content.Difference.Change;
import dev.zonekeeper.operator.content.Refusal;
import dev.zonekeeper.operator.content.SetKey;
import dev.zonekeeper.operator.content.Updates;
import dev.zonekeeper.operator.content.Updates.Batch;
import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.ServerFailure;
import dev.zonekeeper.operator.server.ServerFailure.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;

/**
 * Sends changes to a server, many in one update. One that is refused is sent again by halves, until
 * it is known which names the server does not want: one bad record keeps no other out.
 */
final class Delivery {
  /** When so many are refused and none is taken, it may not be for what they are. */
  private static final int ENOUGH = 12;

  /** How often a new SOA record is sent. */
  private static final int TRIES = 6;

  private final NameServer server;
  private final Name zone;
  private final Map<SetKey, Refusal> refused = new HashMap<>();
  private final int mostRefused;
  private boolean isAnyTaken;

  private Delivery(NameServer server, Name zone, int mostRefused) {
    this.mostRefused = mostRefused;
    this.server = server;
    this.zone = zone;
  }

  /**
   * Sends them.
   *
   * @return what was refused
   * @throws ServerFailure nothing is taken at all, or nobody knows
   */
  static Map<SetKey, Refusal> send(NameServer server, Name zone, List<Change> changes)
      throws ServerFailure {
    return send(server, zone, changes, Integer.MAX_VALUE);
  }

  /** The same, but the rest is not sent once more than so many were refused. */
  static Map<SetKey, Refusal> send(
      NameServer server, Name zone, List<Change> changes, int mostRefused) throws ServerFailure {
    Delivery delivery = new Delivery(server, zone, mostRefused);
    delivery.send(changes);
    return delivery.refused;
  }

  /**
   * Replaces the SOA record, but not a newer one than it was made of: a client may have changed
   * another field. In a busy zone it is never the same, so the last try goes without that.
   *
   * @param next makes it of the one that is there, if there is to be another
   * @return its key, if it was refused
   * @throws ServerFailure nothing is taken at all, or nobody knows
   */
  static Map<SetKey, Refusal> sendHead(
      NameServer server, Name zone, Function<SOARecord, Optional<SOARecord>> next)
      throws ServerFailure {
    Delivery delivery = new Delivery(server, zone, 1);
    for (int tries = 1; ; tries++) {
      SOARecord seen = server.soa(zone);
      boolean isLast = tries == TRIES;
      Optional<Message> update =
          next.apply(seen)
              .map(head -> Updates.ofHead(head, isLast ? Optional.empty() : Optional.of(seen)));
      Optional<ServerFailure> failure =
          update.isEmpty() ? Optional.empty() : delivery.send(update.get());
      if (failure.isEmpty()) {
        return Map.of();
      }
      if (isLast || failure.get().reason() == Reason.FAILED) {
        server.update(zone, Updates.ofNothing(zone)); // fails if nothing is wanted from here
      }
      if (isLast) {
        return Map.of(
            new SetKey(zone, Type.SOA), new Refusal("Refused", failure.get().getMessage()));
      }
    }
  }

  private void send(List<Change> changes) throws ServerFailure {
    for (Batch batch : Updates.of(zone, changes)) {
      if (refused.size() > mostRefused) {
        return;
      }
      Optional<ServerFailure> failure = send(batch.message());
      if (failure.isPresent() && failure.get().reason() == Reason.FAILED) {
        // The lead may have changed just then.
        server.update(zone, Updates.ofNothing(zone)); // fails while it takes none
        failure = names(batch.changes()).size() > 1 ? failure : send(batch.message());
      }
      if (failure.isPresent()) {
        divide(batch.changes(), failure.get());
      }
    }
  }

  /** Returns why it was not taken, if that may be for what it is. */
  private Optional<ServerFailure> send(Message update) throws ServerFailure {
    try {
      server.update(zone, update);
      isAnyTaken = true;
      return Optional.empty();
    } catch (ServerFailure failure) {
      if (failure.reason() != Reason.REFUSED && failure.reason() != Reason.FAILED) {
        throw failure;
      }
      return Optional.of(failure);
    }
  }

  private static List<Name> names(List<Change> changes) {
    return changes.stream().map(change -> change.key().name()).distinct().toList();
  }

  private void divide(List<Change> changes, ServerFailure failure) throws ServerFailure {
    if (!isAnyTaken && refused.size() >= ENOUGH) {
      server.update(zone, Updates.ofNothing(zone)); // fails if nothing is wanted from here
      isAnyTaken = true;
    }
    List<Name> names = names(changes);
    if (names.size() > 1) {
      List<Name> half = names.subList(0, names.size() / 2);
      send(changes.stream().filter(change -> half.contains(change.key().name())).toList());
      send(changes.stream().filter(change -> !half.contains(change.key().name())).toList());
    } else if (changes.stream().anyMatch(change -> change.key().type() == Type.CNAME)) {
      // What was there before it goes only together with it, or the name would have nothing.
      Refusal why = new Refusal("Refused", failure.getMessage());
      changes.forEach(change -> refused.put(change.key(), why));
    } else if (changes.size() > 1) {
      for (Change change : changes) {
        send(List.of(change));
      }
    } else {
      refused.put(changes.getFirst().key(), new Refusal("Refused", failure.getMessage()));
    }
  }
}
