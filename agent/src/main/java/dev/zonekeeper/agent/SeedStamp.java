package dev.zonekeeper.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.zip.CRC32C;

/** Tells whether a seed is still what it was. */
record SeedStamp(Path seed, String stamp) {
  /** All that a ConfigMap holds. Its files are written anew with each change of any of them. */
  private static final long MOST_READ = 1 << 20;

  static SeedStamp of(Path seed) {
    return new SeedStamp(seed, stampOf(seed));
  }

  boolean holds() {
    return stamp.equals(stampOf(seed));
  }

  private static String stampOf(Path seed) {
    try {
      var file = Files.readAttributes(seed, BasicFileAttributes.class);
      if (!file.isRegularFile() || file.size() > MOST_READ) {
        return file.size() + " " + file.lastModifiedTime();
      }
      var sum = new CRC32C();
      sum.update(Files.readAllBytes(seed));
      return Long.toString(sum.getValue());
    } catch (IOException notThere) {
      return "";
    }
  }
}
