package dev.zonekeeper.dns;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;

/**
 * Finds a DS record (RFC 4034 section 5) at a name that an NS record at the zone's apex points to.
 * BIND 9.18 takes it by update and by transfer. But where that name follows the apex in the file
 * that it writes, a primary reads it as glue, says "DS record at top of zone", and loads nothing.
 */
public final class DsAtNameServer {
  /**
   * So many name servers a zone may have below its apex; the root zone has 13. BIND looks each up
   * after every update, and when it loads the zone.
   */
  public static final int MOST_SERVERS = 16;

  private final Name zone;
  private final Set<Name> servers = NameMap.newSet();
  private final Set<Name> withDs = NameMap.newSet();
  private boolean addsDs;

  /** Knows nothing of the zone yet. */
  public DsAtNameServer(Name zone) {
    this.zone = zone;
  }

  /** Takes in what an UPDATE adds. */
  public void takeAdded(byte[] update) {
    RecordCursor change = new RecordCursor(update);
    while (change.next()) {
      if (change.section() == RecordCursor.AUTHORITY && change.dclass() == DClass.IN) {
        takeServer(update, change);
        Name owner = change.type() == Type.DS ? change.owner() : null;
        if (owner != null) {
          withDs.add(owner);
          addsDs = true;
        }
      }
    }
  }

  /** Takes in an answer section: of a name, or of a transfer, which begins with the apex. */
  public void take(byte[] answer) {
    RecordCursor record = new RecordCursor(answer);
    while (record.next() && record.section() == RecordCursor.ANSWER) {
      takeServer(answer, record);
      if (record.type() == Type.DS && servers.contains(record.owner())) {
        withDs.add(record.owner());
      }
    }
  }

  private void takeServer(byte[] message, RecordCursor record) {
    boolean isAtApex = record.type() == Type.NS && zone.equals(record.owner());
    Name server = isAtApex ? Wire.name(message, record.dataAt()) : null;
    if (server != null && server.subdomain(zone) && !server.equals(zone)) {
      servers.add(server);
    }
  }

  /** Whether the updates add a DS record or such a name server. */
  public boolean isConcerned() {
    return addsDs || !servers.isEmpty();
  }

  /** Whether an update adds a DS record. */
  public boolean isDsAdded() {
    return addsDs;
  }

  /** The zone's name servers below its apex, as far as they are known. */
  public Set<Name> servers() {
    return Collections.unmodifiableSet(servers);
  }

  /** A name server that has a DS record, or would have; empty if none is known. */
  public Optional<Name> found() {
    return servers.stream().filter(withDs::contains).findFirst();
  }
}
