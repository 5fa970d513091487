package dev.zonekeeper.agent.batch;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.xbill.DNS.Name;
import org.xbill.DNS.SOARecord;

/** The zones as {@code named} has them. */
public interface NamedZones {
  /** The present SOA record; empty when named does not serve the zone. */
  Optional<SOARecord> soa(Name zone) throws IOException, InterruptedException;

  /**
   * The answer to the question for the records of a name and type in a zone; empty if another zone,
   * further down, would answer that. What a wildcard answers is in it only if that is little.
   */
  Optional<byte[]> at(Name zone, Name owner, int type) throws IOException, InterruptedException;

  /**
   * The same for an update of that key; also empty if its turn has not come.
   *
   * @param patience for how long it waits for that
   */
  default Optional<byte[]> at(Name key, Name zone, Name owner, int type, Duration patience)
      throws IOException, InterruptedException {
    return at(zone, owner, type);
  }

  /** How large the zone is, roughly, in octets. */
  long octets(Name zone);

  /** Whether it may have records of more than 2 KiB, as of 0.1 s ago. May have to read its file. */
  default boolean hasLongRecords(Name zone) {
    return false;
  }

  /**
   * The names of the zone of which named may keep all versions, also after {@link #awaitReads};
   * empty if there is none.
   */
  Optional<Predicate<Name>> withVersions(Name zone) throws IOException, InterruptedException;

  /** Whether named has a query or a transfer of the zone now. It keeps all versions for that. */
  boolean isBeingRead(Name zone);

  /**
   * Blocks until these are over, but for transfers of clients; false if one takes more than 5 s.
   */
  boolean awaitReads(Name zone) throws InterruptedException;

  /** The part of all memory that named has, 0 to 1. */
  double memoryTaken();

  /**
   * Blocks until named has loaded the zone anew, without those versions.
   *
   * @param then run before the zone's next update
   * @return how long that took, without the wait for its turn
   */
  Duration loadAnew(Name zone, Runnable then) throws IOException, InterruptedException;

  /**
   * Hands over all that a zone has, in the messages of an AXFR.
   *
   * @throws IOException it was not all
   */
  void transfer(Name zone, Consumer<byte[]> onMessage) throws IOException;
}
