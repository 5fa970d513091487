package dev.zonekeeper.elect.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The folder of a service account, and in it the key of the server that it trusts. */
record Account(Path folder) {
  static final String PASSWORD = "by-hand";

  static Account madeIn(Path folder) throws IOException, InterruptedException {
    Account account = new Account(folder);
    account.keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=it", "-ext", "san=ip:127.0.0.1");
    account.keytool("-exportcert", "-file", "ca.crt");
    Files.writeString(folder.resolve("token"), "it");
    return account;
  }

  Path keys() {
    return folder.resolve("keys");
  }

  Api apiOf(HttpsServer server, Duration limit) throws IOException {
    Map<String, String> pod =
        Map.of(
            "KUBERNETES_SERVICE_HOST",
            "127.0.0.1",
            "KUBERNETES_SERVICE_PORT",
            Integer.toString(server.getAddress().getPort()));
    return Api.ofPod(pod, folder, limit);
  }

  private void keytool(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin/keytool").toString());
    command.addAll(List.of(words));
    command.addAll(List.of("-keystore", keys().toString(), "-storepass", PASSWORD));
    assertThat(new ProcessBuilder(command).directory(folder.toFile()).start().waitFor()).isZero();
  }
}
