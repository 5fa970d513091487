package dev.zonekeeper.agent.commit;

import java.io.IOException;

/** named has answered, and does not give the zone that serial: it cannot write it, for instance. */
public final class SerialRefusedException extends IOException {
  private static final long serialVersionUID = 1;

  /**
   * @param message named's answer, in words
   */
  public SerialRefusedException(String message) {
    super(message);
  }
}
