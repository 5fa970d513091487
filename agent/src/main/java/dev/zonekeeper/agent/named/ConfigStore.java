package dev.zonekeeper.agent.named;

import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.cluster.config.Sha256;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The configuration files of one named. A configuration is rendered into {@code named.conf.primary}
 * or {@code named.conf.secondary}, checked there by {@code named-checkconf}, and copied over {@code
 * named.conf} when it is wanted: what was checked before is not checked again.
 */
final class ConfigStore {
  /** named-checkconf tells one mistake of syntax at a time. For so many others have to wait. */
  private static final int ROUNDS_IN_ONE_GO = 10;

  private final NamedSettings settings;
  private final TsigKey ofAgent;
  private final Checkconf checkconf;
  private final Map<ZoneRole, Checked> checked = new EnumMap<>(ZoneRole.class);

  ConfigStore(NamedSettings settings, TsigKey ofAgent, Checkconf checkconf) {
    this.settings = settings;
    this.ofAgent = ofAgent;
    this.checkconf = checkconf;
  }

  /**
   * A configuration that named-checkconf found good.
   *
   * @param what it is made of
   * @param digest of its text, for comparison
   * @param refused what is left out of it
   */
  record Checked(Serving what, String digest, Path file, Path keys, Refused refused) {
    boolean logsQueries() {
      return what.queryLog().isPresent();
    }
  }

  /**
   * Renders and checks, unless the last of this role was the same.
   *
   * @param mustGiveWay whether something waits that is more urgent
   * @throws BadConfiguration named-checkconf refuses more than can be left out
   * @throws IOException also when it has given way
   */
  Checked check(ZoneRole role, Serving what, BooleanSupplier mustGiveWay)
      throws BadConfiguration, IOException, InterruptedException {
    Optional<Checked> before =
        Optional.ofNullable(checked.get(role)).filter(last -> Files.exists(last.file));
    if (before.isPresent() && before.get().what.equals(what)) {
      return before.get(); // a takeover does not wait for megabytes of text
    }
    String text;
    Path keysFile;
    try {
      text = NamedConf.render(settings, role, what);
      keysFile = NamedConf.keysFile(settings, what);
    } catch (IllegalArgumentException e) {
      throw new BadConfiguration(e.getMessage(), List.of());
    }
    String digest = Sha256.of(text);
    if (before.isPresent() && before.get().digest.equals(digest)) {
      return before.get();
    }
    checked.remove(role);
    writeKeys(what, keysFile);
    String suffix =
        switch (role) {
          case PRIMARY -> ".primary";
          case SECONDARY -> ".secondary";
        };
    Path file = settings.workDir().resolve(settings.namedConf().getFileName() + suffix);
    Map<String, String> wrong =
        settings.serviceAddresses().isEmpty() ? Map.of() : what.options().refused();
    Refused refused = write(new Draft(text, wrong), file, mustGiveWay);
    Checked good = new Checked(what, digest, file, keysFile, refused);
    checked.put(role, good);
    return good;
  }

  /** Whatever has become of the files: named takes no configuration at all without them. */
  private void writeKeys(Serving what, Path file) throws IOException {
    writeUnlessThere(settings.rndcKeyFile(), ofAgent.statement());
    writeUnlessThere(file, NamedConf.renderKeys(what));
  }

  private static void writeUnlessThere(Path file, String secrets) throws IOException {
    byte[] content = secrets.getBytes(StandardCharsets.UTF_8);
    if (!Files.isReadable(file)
        || Files.size(file) != content.length
        || !Arrays.equals(Files.readAllBytes(file), content)) {
      AtomicFile.write(file, content, "rw-------");
    }
  }

  /** Sees to it that the files are there, and whole, which a configuration includes. */
  void mend(Checked configuration) throws IOException {
    writeKeys(configuration.what, configuration.keys);
  }

  private Refused write(Draft draft, Path file, BooleanSupplier mustGiveWay)
      throws BadConfiguration, IOException, InterruptedException {
    for (int round = 1; ; round++) {
      if (round > ROUNDS_IN_ONE_GO && mustGiveWay.getAsBoolean()) {
        throw new IOException("named finds many mistakes in them, and has other work first");
      }
      AtomicFile.write(file, draft.text().getBytes(StandardCharsets.UTF_8), "rw-r-----");
      List<String> complaints = checkconf.complaints(file);
      if (complaints.isEmpty()) {
        return draft.refused();
      }
      if (!draft.leaveOut(file, complaints)) {
        throw new BadConfiguration(
            "named-checkconf refuses the configuration (it is in %s; named keeps the one it has)"
                .formatted(file),
            complaints);
      }
    }
  }

  /**
   * Makes it {@code named.conf}, atomically. Not fsynced: an agent renders its configuration anew
   * before it starts named.
   */
  void install(Checked configuration) throws IOException {
    mend(configuration);
    Path temporary = settings.workDir().resolve("named.conf.new");
    Files.copy(
        configuration.file,
        temporary,
        StandardCopyOption.REPLACE_EXISTING,
        StandardCopyOption.COPY_ATTRIBUTES);
    Files.move(temporary, settings.namedConf(), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Keeps a way back to what {@code named.conf} is now. */
  void keepOld() throws IOException {
    if (Files.exists(settings.namedConf())) {
      Files.copy(
          settings.namedConf(),
          old(),
          StandardCopyOption.REPLACE_EXISTING,
          StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  /** The way back. What was checked is rendered anew: its file may have been damaged since. */
  void restoreOld() throws IOException {
    checked.clear();
    if (Files.exists(old())) {
      Files.move(old(), settings.namedConf(), StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private Path old() {
    return settings.workDir().resolve("named.conf.old");
  }

  /** Deletes files of keys that neither the current configuration nor a checked one includes. */
  void dropUnusedKeys(Checked current) throws IOException {
    List<Path> used = new ArrayList<>(List.of(current.keys));
    checked.values().forEach(configuration -> used.add(configuration.keys));
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(settings.workDir(), "keys-*.conf")) {
      for (Path file : files) {
        if (!used.contains(file)) {
          Files.delete(file);
        }
      }
    }
  }
}
