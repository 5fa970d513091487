package dev.zonekeeper.e2e;

import static org.awaitility.Awaitility.await;

import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A {@code named} without Zonekeeper, primary of zones that a key may change and transfer. */
final class BareServer implements AutoCloseable {
  private static final Duration START = Duration.ofSeconds(30);

  private final Path folder;
  private final int port;
  private final TsigKey key;
  private final Path keyFile;
  private Daemon named;

  BareServer(Path folder, String... zones) throws IOException {
    this(folder, "", Map.of(), zones);
  }

  /**
   * @param options further ones, each with its semicolon
   * @param more further keys, with the rule of each that may change something
   */
  BareServer(Path folder, String options, Map<TsigKey, Optional<String>> more, String... zones)
      throws IOException {
    this.folder = folder;
    this.port = FreePorts.block(1);
    this.key = TsigKey.generate("its-key", new SecureRandom());
    this.keyFile = folder.resolve("its.key");
    key.write(keyFile);
    StringBuilder configuration = new StringBuilder(key.statement());
    StringBuilder policy = new StringBuilder("grant its-key zonesub ANY;");
    more.forEach((other, rule) -> {
      configuration.append(other.statement());
      rule.ifPresent(one -> policy.append(" grant %s %s;".formatted(other.name(), one)));
    });
    configuration.append(
        """
        options {
          directory "%s"; pid-file none; session-keyfile none;
          listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; };
          recursion no; dnssec-validation no; notify no; %s
          allow-transfer { key its-key; };
        };
        controls { };
        """
            .formatted(folder, port, options));
    for (String zone : zones) {
      Files.writeString(
          folder.resolve(zone + ".db"),
          """
          $TTL 300
          @ IN SOA ns hostmaster 1 3600 600 86400 60
          @ IN NS ns
          ns IN A 192.0.2.53
          """);
      configuration.append(
          "zone \"%s\" { type primary; file \"%s.db\"; update-policy { %s }; };\n"
              .formatted(zone, zone, policy));
    }
    Files.writeString(folder.resolve("named.conf"), configuration);
    start();
  }

  void start() throws IOException {
    named =
        Daemon.start(
            folder,
            Map.of(),
            List.of("named", "-g", "-n", "1", "-c", folder.resolve("named.conf").toString()));
    await()
        .atMost(START)
        .until(() -> named.log().stream().anyMatch(line -> line.endsWith(" running")));
  }

  /** Its address, as people write it. */
  String address() {
    return "127.0.0.1:" + port;
  }

  InetSocketAddress socket() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  List<String> log() {
    return named.log();
  }

  TsigKey key() {
    return key;
  }

  /** What {@code dig +short} prints, line by line. */
  List<String> ask(String name, String type) {
    return Program.of(
            "dig", "+short", "+time=2", "+tries=1", "@127.0.0.1", "-p", "" + port, name, type)
        .run()
        .out()
        .lines()
        .sorted()
        .toList();
  }

  /** What somebody else does with {@code nsupdate}. */
  void update(String zone, String... lines) {
    String script =
        "server 127.0.0.1 %d\nzone %s\n%s\nsend\n".formatted(port, zone, String.join("\n", lines));
    Program.of("nsupdate", "-k", keyFile.toString()).reading(script).run().expect(0);
  }

  @Override
  public void close() {
    named.close();
  }
}
