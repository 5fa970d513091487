package dev.zonekeeper.agent.commit;

import dev.zonekeeper.core.ZoneSerial;
import dev.zonekeeper.dns.Delta;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/** What the committers need of the leader's named. */
public interface ZoneSource {

  /**
   * The zone as named holds it durably.
   *
   * @param head its SOA record
   * @param changes what has changed since the SOA record that was asked from, in one step as a
   *     rule; empty when nothing has, or when named does not know any more, or when it is too much
   *     to be kept
   * @param namesEmptied how many names may have lost all records since, even then
   */
  record Read(SOARecord head, List<Delta> changes, long namesEmptied) {}

  /** Reads the SOA record, and what has changed since {@code base}. */
  Read read(Name zone, Optional<SOARecord> base) throws IOException, InterruptedException;

  /**
   * What leads from one serial to another, in as few steps as fit into a message each.
   *
   * @return empty if named does not know any more, or never had one of the two
   */
  List<Delta> between(Name zone, ZoneSerial from, ZoneSerial to)
      throws IOException, InterruptedException;

  /**
   * Raises the zone's serial; the zone's content stays the same otherwise. One that is not newer
   * (RFC 1982) is for a zone that nobody else has yet.
   */
  void raise(Name zone, SOARecord now, long serial) throws IOException, InterruptedException;
}
