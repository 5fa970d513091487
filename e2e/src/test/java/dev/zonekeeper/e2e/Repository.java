package dev.zonekeeper.e2e;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Where the tree under test lies. */
final class Repository {
  private static final Path ROOT = find();

  private static Path build;

  private Repository() {}

  /** The folder with the {@code zonekeeper} executable, the README and the modules. */
  static Path root() {
    return ROOT;
  }

  /** The one executable. */
  static Path zonekeeper() {
    return ROOT.resolve("zonekeeper");
  }

  /** The folder with the build of the sources as they are, made when it is asked for first. */
  static synchronized Path build() {
    if (build == null) {
      Program asked = Program.of(zonekeeper().toString(), "--dist").within(Duration.ofMinutes(10));
      build = Path.of(asked.run().expect(0).out().strip());
    }
    return build;
  }

  private static Path find() {
    Path here = Path.of("").toAbsolutePath();
    for (Path folder = here; folder != null; folder = folder.getParent()) {
      if (Files.isDirectory(folder.resolve("e2e")) && Files.isDirectory(folder.resolve("core"))) {
        return folder;
      }
    }
    throw new IllegalStateException("no folder with e2e and core in it at or above " + here);
  }
}
