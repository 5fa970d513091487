package dev.zonekeeper.dns.net;

/** What a {@link DnsServer} counts. */
public enum ServerEvent {
  /** A message came in over UDP. */
  UDP_MESSAGE,
  /** A message came in over TCP. */
  TCP_MESSAGE,
  /** A TCP connection was closed at once because there were too many. */
  CONNECTION_REFUSED,
  /**
   * A TCP connection was closed in favour of a new one, because its network held the most when
   * there were too many.
   */
  CONNECTION_DISPLACED,
  /** A TCP connection was closed because it was silent for too long. */
  IDLE_CLOSED,
  /** A TCP connection was closed because a message took too long to come in. */
  READ_TIMED_OUT,
  /** A TCP connection was closed because its client did not read the answers. */
  WRITE_TIMED_OUT,
  /**
   * A TCP connection was closed because its client left the most answers unread, of all, when these
   * took too much memory.
   */
  UNREAD_CLOSED,
  /** The same for what it had of a message that had not come in whole. */
  UNFINISHED_CLOSED,
  /** A TCP connection was closed because of a message that was too large. */
  OVERSIZED,
  /** A message was answered SERVFAIL because too much was in flight, or of its network. */
  OVERLOADED,
  /** A message was dropped because it was shorter than a DNS header. */
  TOO_SHORT,
  /** An answer over UDP was dropped because those before it had not left the system yet. */
  ANSWER_DROPPED,
  /** A handler ended with an exception; its client got no answer, or not all of it. */
  HANDLER_FAILED
}
