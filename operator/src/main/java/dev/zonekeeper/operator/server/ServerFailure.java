package dev.zonekeeper.operator.server;

import java.io.IOException;

/** A name server did not do what it was asked for. */
public final class ServerFailure extends IOException {
  private static final long serialVersionUID = 1;

  /** What kind of failure it is: a reason of a condition. */
  public enum Reason {
    /** Nobody answers. */
    UNREACHABLE("ServerUnreachable"),
    /** It does not know the zone. */
    NOT_SERVED("ZoneNotServed"),
    /** It does not take the key. */
    KEY_REFUSED("KeyRefused"),
    /** It does not want to, or cannot now. */
    REFUSED("UpdateRefused"),
    /** SERVFAIL to an update: for what it is, or for the moment at which it came. */
    FAILED("UpdateRefused");

    private final String word;

    Reason(String word) {
      this.word = word;
    }

    /** In UpperCamelCase. */
    public String word() {
      return word;
    }
  }

  private final Reason reason;

  /** With a sentence about it. */
  public ServerFailure(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  /** Why it was not done. */
  public Reason reason() {
    return reason;
  }
}
