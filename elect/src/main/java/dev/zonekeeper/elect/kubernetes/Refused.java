package dev.zonekeeper.elect.kubernetes;

import java.io.IOException;
import java.io.Serial;

/** The API server has answered, and the answer is no. */
final class Refused extends IOException {
  @Serial private static final long serialVersionUID = 1L;

  private final int status;

  Refused(int status, String message) {
    super(message + " (HTTP " + status + ")");
    this.status = status;
  }

  boolean isNotFound() {
    return status == 404;
  }

  /** It is the server that is in trouble, or a proxy before it. */
  boolean isOutage() {
    return status == 429 || status >= 500;
  }

  /** It is not as the request says any more, or is there already. */
  boolean isConflict() {
    return status == 409;
  }
}
