package dev.zonekeeper.dns;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Finds updates that leave a name server of their zone without an address of its own, below a
 * wildcard that has one. A primary loads no zone whose name server has no address, and so {@code
 * named} refuses such updates. But after an update that it has taken back, BIND 9.18 can overlook
 * the empty non-terminal that keeps the wildcard from answering (RFC 4592 section 2.2.2).
 *
 * <p>To be told in this order: the changes, the NS records of the apex, what names have.
 */
public final class ServerAddresses {
  /** What the updates do at one name. */
  private static final class Changes {
    private final Set<Integer> deletedTypes = new HashSet<>();
    private final Set<ByteBuffer> deletedAddresses = new HashSet<>();

    /**
     * The types of address that were added, and nothing deleted since. named passes over an
     * addition beside a CNAME record, which it does not overlook, or if the RRset is as large as
     * the key's rule lets it be.
     */
    private final Set<Integer> given = new HashSet<>();

    /** Whatever follows. */
    private boolean addsAddress;

    void addAddress(int type) {
      given.add(type);
      addsAddress = true;
    }

    void deleteAddress(int type, ByteBuffer address) {
      deletedAddresses.add(address);
      given.remove(type);
    }

    void delete(int type) {
      deletedTypes.add(type);
      given.removeIf(ofAddress -> type == ofAddress || type == Type.CNAME || type == Type.ANY);
    }

    boolean deletes(int type) {
      return deletedTypes.contains(type) || deletedTypes.contains(Type.ANY);
    }

    boolean mayTakeLastAddress() {
      return given.isEmpty()
          && (deletes(Type.A) || deletes(Type.AAAA) || !deletedAddresses.isEmpty());
    }
  }

  /** Of an NS record of the apex. */
  private record ServerChange(Name server, boolean isAdded) {}

  private static final Changes NONE = new Changes();

  private final Name zone;
  private final Map<Name, Changes> changes = new NameMap<>();
  private final List<ServerChange> ofServers = new ArrayList<>();
  private final Set<Name> atRisk = NameMap.newSet();
  private final Set<Name> wildcardsAbove = NameMap.newSet();
  private final Set<Name> wildcardsWithAddress = NameMap.newSet();
  private final Set<Name> serversWithAddress = NameMap.newSet();
  private boolean addsWildcard;

  /** Knows nothing of the zone yet. */
  public ServerAddresses(Name zone) {
    this.zone = zone;
  }

  /** Takes in what an UPDATE changes. */
  public void takeChanges(byte[] update) {
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      int type = change.type();
      boolean counts = isAddress(type) || type == Type.NS || type == Type.CNAME || type == Type.ANY;
      Name owner = counts && change.section() == RecordCursor.AUTHORITY ? change.owner() : null;
      if (zone.equals(owner)) {
        takeAtApex(update, change);
      } else if (owner != null) {
        takeBelowApex(owner, update, change);
      }
    }
  }

  /** They are deleted one by one, or not at all (RFC 2136 section 3.4.2.3). */
  private void takeAtApex(byte[] update, RecordCursor change) {
    boolean isOfOne = change.type() == Type.NS && change.dclass() != DClass.ANY;
    Name server = isOfOne ? Wire.name(update, change.dataAt()) : null;
    if (server != null) {
      ofServers.add(new ServerChange(server, change.dclass() == DClass.IN));
    }
  }

  private void takeBelowApex(Name owner, byte[] update, RecordCursor change) {
    Changes there = changes.computeIfAbsent(owner, _ -> new Changes());
    boolean isOfAddress = isAddress(change.type());
    if (isOfAddress && change.dclass() == DClass.IN) {
      there.addAddress(change.type());
      addsWildcard |= owner.isWild();
    } else if (isOfAddress && change.dclass() == DClass.NONE) {
      there.deleteAddress(change.type(), data(update, change));
    } else if (change.dclass() != DClass.IN) {
      there.delete(change.type());
    }
  }

  /** Whether it depends on the zone's name servers; if not, no more needs to be told. */
  public boolean isConcerned() {
    return !ofServers.isEmpty()
        || changes.values().stream()
            .anyMatch(there -> there.mayTakeLastAddress() || there.deletes(Type.NS));
  }

  /** Whether the updates give a wildcard an address. */
  public boolean addsWildcard() {
    return addsWildcard;
  }

  /** Takes in the answer to the question for the NS records of the apex. */
  public void takeServers(byte[] answer) {
    Set<Name> before = NameMap.newSet();
    RecordCursor record = new RecordCursor(answer);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      Name server = record.type() == Type.NS ? Wire.name(answer, record.dataAt()) : null;
      if (server != null) {
        before.add(server);
      }
    }
    for (Name server : after(before)) {
      if (isBelowApex(server)
          && at(server).given.isEmpty()
          && (!before.contains(server) || losesSomething(server))) {
        atRisk.add(server);
      }
    }
  }

  /**
   * Those that it may have in the end. The last one is never deleted (RFC 2136 section 3.4.2.4),
   * and those that were to take its place may have been passed over.
   */
  private Set<Name> after(Set<Name> before) {
    Set<Name> possible = NameMap.newSet();
    Set<Name> certain = NameMap.newSet();
    possible.addAll(before);
    certain.addAll(before);
    for (ServerChange change : ofServers) {
      if (change.isAdded()) {
        possible.add(change.server());
      } else {
        certain.remove(change.server());
        if (!certain.isEmpty()) {
          possible.remove(change.server());
        }
      }
    }
    return possible;
  }

  /** Its address, the delegation below which it needs none, or a wildcard with another above. */
  private boolean losesSomething(Name server) {
    boolean loses = at(server).mayTakeLastAddress();
    for (Name name = server; !loses && isBelowApex(name); name = new Name(name, 1)) {
      boolean isBelowTop = name.labels() > zone.labels() + 1;
      loses = at(name).deletes(Type.NS) || (isBelowTop && at(name.wild(1)).mayTakeLastAddress());
    }
    return loses;
  }

  /** Whether there are name servers of which the updates alone do not tell that all is well. */
  public boolean areAnyAtRisk() {
    return !atRisk.isEmpty();
  }

  /** The wildcards above those. Up to 127 for each: not to be asked if they may be thousands. */
  public List<Name> wildcards() {
    if (wildcardsAbove.isEmpty()) {
      atRisk.forEach(server -> wildcardsAbove.addAll(wildcardsAbove(server)));
    }
    return List.copyOf(wildcardsAbove);
  }

  /** Takes in the answer for one of the {@link #wildcards}. */
  public void takeWildcard(byte[] answer) {
    findAddresses(answer, wildcardsAbove, wildcardsWithAddress);
  }

  /** Takes in a message of a transfer. To a question for a name server a wildcard may answer. */
  public void takeTransferred(byte[] message) {
    takeWildcard(message);
    findAddresses(message, atRisk, serversWithAddress);
  }

  /** Those that the updates leave. */
  private void findAddresses(byte[] answer, Set<Name> of, Set<Name> found) {
    RecordCursor record = new RecordCursor(answer);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      Name owner = isAddress(record.type()) ? record.owner() : null;
      if (of.contains(owner)
          && !at(owner).deletes(record.type())
          && !at(owner).deletedAddresses.contains(data(answer, record))) {
        found.add(owner);
      }
    }
  }

  /** Whether a name server would be below a wildcard's address, and none of its own is known. */
  public boolean mayOneDependOnWildcard() {
    return atRisk.stream()
        .filter(server -> !serversWithAddress.contains(server))
        .flatMap(server -> wildcardsAbove(server).stream())
        .anyMatch(wildcard -> wildcardsWithAddress.contains(wildcard) || at(wildcard).addsAddress);
  }

  private List<Name> wildcardsAbove(Name server) {
    List<Name> wildcards = new ArrayList<>();
    for (Name name = server; isBelowApex(name); name = new Name(name, 1)) {
      wildcards.add(name.wild(1));
    }
    return wildcards;
  }

  private boolean isBelowApex(Name name) {
    return name.labels() > zone.labels() && name.subdomain(zone);
  }

  private Changes at(Name name) {
    return changes.getOrDefault(name, NONE);
  }

  private static ByteBuffer data(byte[] message, RecordCursor record) {
    return ByteBuffer.wrap(message, record.dataAt(), record.dataLength());
  }

  private static boolean isAddress(int type) {
    return type == Type.A || type == Type.AAAA;
  }
}
