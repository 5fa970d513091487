package dev.zonekeeper.elect.kubernetes;

import dev.zonekeeper.elect.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/** The token of a service account: a JSON Web Token (RFC 7519), which a kubelet binds to a pod. */
public final class Token {
  private Token() {}

  /**
   * The name of the pod that it was made for; empty if it names none, or cannot be read. The name
   * of the machine may be another pod's, as in a copy that {@code kubectl debug} has made.
   *
   * @param serviceAccount the folder with the account's {@code token}
   */
  public static Optional<String> pod(Path serviceAccount) {
    try {
      String[] parts = Files.readString(serviceAccount.resolve("token")).split("\\.", 3);
      Json claims =
          parts.length < 3 ? Json.NOTHING : Json.of(Base64.getUrlDecoder().decode(parts[1]));
      return Optional.of(claims.get("kubernetes.io").get("pod").get("name").text())
          .filter(name -> !name.isEmpty());
    } catch (IOException | IllegalArgumentException none) {
      return Optional.empty();
    }
  }
}
