package dev.zonekeeper.kubernetes;

import java.io.IOException;

/** The API server refused a request, or did not answer it. */
public final class ApiFailure extends IOException {
  /** It cannot be said whether the request was carried out. */
  static final int NO_ANSWER = 0;

  private final int code;

  ApiFailure(String message, int code, Throwable cause) {
    super(message, cause);
    this.code = code;
  }

  /** The HTTP status of the refusal; {@link #NO_ANSWER} when there was none. */
  int code() {
    return code;
  }

  /** There was no answer: the request may or may not have been carried out. */
  boolean isUnanswered() {
    return code == NO_ANSWER;
  }

  /** The token is void, as when its service account was deleted. */
  boolean isUnauthorized() {
    return code == 401;
  }

  /** The account has not the right, or a policy of the cluster says no. */
  boolean isForbidden() {
    return code == 403;
  }

  /**
   * As {@link #isForbidden}, or with the code that policies and webhooks say no with by default.
   */
  boolean isDenied() {
    return isForbidden() || code == 400 || code == 422;
  }

  /** There is no such object. */
  boolean isNotFound() {
    return code == 404;
  }

  /** The object has changed, or is there already: nothing was written. */
  boolean isConflict() {
    return code == 409;
  }
}
