package dev.zonekeeper.dns;

import java.time.Clock;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.Name;

/**
 * An UPDATE (RFC 2136) of a client who has proved to have one of our keys (RFC 8945). It can go to
 * {@code named} as it is, or its content together with that of others: see {@link JoinedUpdate}.
 */
public final class ClientUpdate {
  private final byte[] message;
  private final UpdateContent content;
  private final Authentication.Genuine sender;
  private final int mostChanged;
  private final int lookups;
  private final int policyChecks;

  private ClientUpdate(byte[] message, UpdateContent content, Authentication.Genuine sender) {
    this.message = message;
    this.content = content;
    this.sender = sender;
    this.mostChanged = UpdateExtent.most(message);
    this.lookups = Lookups.of(message);
    this.policyChecks = UpdateExtent.policyChecks(message);
  }

  /**
   * Reads an UPDATE, {@linkplain #withoutTail without its tail}, and verifies its TSIG record.
   *
   * @return empty if anything about it is not plainly right: what to say to that is {@code named}'s
   *     to know
   */
  public static Optional<ClientUpdate> of(Request request, KeyRing keys, Clock clock) {
    if (!(request.authentication(keys, clock) instanceof Authentication.Genuine sender)) {
      return Optional.empty();
    }
    byte[] message = withoutTail(request.message());
    return UpdateContent.of(message).map(content -> new ClientUpdate(message, content, sender));
  }

  /** The message without what stands behind its last record: {@code named} passes over that. */
  public static byte[] withoutTail(byte[] message) {
    RecordCursor cursor = new RecordCursor(message);
    boolean more = true;
    while (more) {
      more = cursor.next();
    }
    return cursor.broken() || cursor.end() == message.length
        ? message
        : Arrays.copyOf(message, cursor.end());
  }

  /** The message as the client has sent it. */
  public byte[] message() {
    return message;
  }

  /** The zone to be changed. */
  public Name zone() {
    return content.zone();
  }

  /** The key that the client has signed with. */
  public TsigKey key() {
    return sender.key();
  }

  /** The ID that the client gave it (RFC 8945 section 4.2), whoever has passed it on. */
  public int id() {
    return sender.tsig().originalId();
  }

  /** Those that the update asks about or changes. */
  public Set<Name> names() {
    return content.names();
  }

  /**
   * The same for updates that ask and change alike: whose records have the same classes and types.
   */
  public int form() {
    return content.form();
  }

  /**
   * Whether all of it can be said in a message with others. Not so with records at the top of the
   * zone, on which {@code named} judges changes elsewhere, with types of which we do not know where
   * names stand in them, with EDNS, and with all that {@code named} might not even read.
   */
  public boolean isPortable() {
    return content.portable() && !content.names().contains(content.zone());
  }

  /** Whether both can stand in one message: the same key, and the zone's name in the same case. */
  public boolean fitsWith(ClientUpdate other) {
    return key().equals(other.key())
        && Arrays.equals(content.zoneEntry(), other.content.zoneEntry());
  }

  /** How many records of the zone it changes at most: see {@link UpdateExtent}. */
  public int mostChanged() {
    return mostChanged;
  }

  /** How many names {@code named} looks up for it, whatever comes of it: see {@link Lookups}. */
  public int lookups() {
    return lookups;
  }

  /** How often {@code named} goes through the rules of the zone for it, at most. */
  public int policyChecks() {
    return policyChecks;
  }

  /** How much it adds to a message with others, in octets. */
  public int size() {
    return content.prerequisites().records().length + content.changes().records().length;
  }

  /**
   * Whether it gives the zone another SOA record. That has a serial, and those are ours: see {@link
   * SoaUpdate}.
   */
  public boolean setsSoa() {
    RecordCursor cursor = new RecordCursor(message);
    while (cursor.next()) {
      if (SoaUpdate.setsSoa(cursor, message, zone())) {
        return true;
      }
    }
    return false;
  }

  /** The message without its signature. */
  byte[] unsigned() {
    return sender.tsig().without(message);
  }

  UpdateContent content() {
    return content;
  }

  /**
   * The answer to the client that it has been applied, signed with its key, as named's would be.
   */
  public byte[] applied() {
    return signed(Replies.noError(message));
  }

  /** An answer to the client, signed with its key. */
  byte[] signed(byte[] answer) {
    return sender.answers().sign(answer);
  }
}
