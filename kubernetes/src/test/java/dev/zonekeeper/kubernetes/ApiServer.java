package dev.zonekeeper.kubernetes;

import java.nio.file.Path;

/**
 * A real API server without nodes, for a client that needs no more.
 *
 * @param certificate who signed the server's
 * @param token of one who may do everything
 */
public record ApiServer(String url, Path certificate, String token) {

  /** The configuration of a client that has this token. */
  public String kubeconfig(String clientsToken) {
    return """
    apiVersion: v1
    kind: Config
    current-context: it
    contexts: [{name: it, context: {cluster: it, user: it}}]
    clusters: [{name: it, cluster: {server: "%s", certificate-authority: "%s"}}]
    users: [{name: it, user: {token: "%s"}}]
    """
        .formatted(url, certificate, clientsToken);
  }
}
