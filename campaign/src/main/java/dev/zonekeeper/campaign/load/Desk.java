package dev.zonekeeper.campaign.load;

import dev.zonekeeper.dns.TsigKey;
import java.util.Map;
import java.util.Optional;
import org.xbill.DNS.Name;

/** Has a zone and a key made and removed, as an operator does. */
public interface Desk {
  /** The zone that comes and goes. */
  Name zone();

  /**
   * Has it made; whether that is known to be done.
   *
   * @param texts what it begins with, by name
   */
  boolean addZone(Map<Name, String> texts) throws InterruptedException;

  /** Has it removed; whether that is known to be done. */
  boolean removeZone() throws InterruptedException;

  /**
   * Has the key made, under the same name each time and with a new secret.
   *
   * @param rights all that it may change
   * @return the key, if that is known to be done
   */
  Optional<TsigKey> addKey(Branch rights) throws InterruptedException;

  /** Has it removed; whether that is known to be done. */
  boolean removeKey() throws InterruptedException;
}
