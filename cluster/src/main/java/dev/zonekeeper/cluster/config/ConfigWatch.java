package dev.zonekeeper.cluster.config;

import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows a configuration file and the key files that it names, which may change without it. A key
 * that cannot be used does not keep all else from being used.
 *
 * <p>Files may be replaced by a rename, or, as in a volume on Kubernetes, by a symbolic link on the
 * way to them that is changed.
 *
 * @param <T> the content of the file
 */
public final class ConfigWatch<T> {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigWatch.class);

  /** Reads and checks the file. */
  @FunctionalInterface
  public interface Loader<T> {
    /**
     * The content.
     *
     * @throws ConfigException it cannot be used
     */
    T load(Path file) throws IOException, ConfigException;
  }

  private record Loaded<T>(T content, List<TsigKey> keys, Optional<String> leftOut) {}

  private final Path file;
  private final List<Path> beside;
  private final Loader<T> loader;
  private final Function<T, List<Path>> keyFiles;
  private final Supplier<Optional<T>> lastGood;
  private List<Path> watchedKeys = List.of();
  private String seen = "";
  private long lookedAt = System.nanoTime();
  private long lookedBefore = lookedAt;
  private volatile Loaded<T> current;
  private volatile boolean isWrong;

  /**
   * Reads the file and its keys.
   *
   * @param keyFiles where the keys are that a content names
   * @throws ConfigException the file cannot be used
   */
  public ConfigWatch(Path file, Loader<T> loader, Function<T, List<Path>> keyFiles)
      throws ConfigException {
    this(file, List.of(), loader, keyFiles);
  }

  /**
   * The same for a content that is in several files.
   *
   * @param beside those that the loader reads, too, where they are there
   */
  public ConfigWatch(
      Path file, List<Path> beside, Loader<T> loader, Function<T, List<Path>> keyFiles)
      throws ConfigException {
    this(file, beside, loader, keyFiles, Optional::empty);
  }

  /**
   * The same for who has a content from before.
   *
   * @param lastGood what to go by when the file cannot be used, if that is newer than what was
   *     read; the first {@link #look} says why then
   */
  ConfigWatch(
      Path file,
      List<Path> beside,
      Loader<T> loader,
      Function<T, List<Path>> keyFiles,
      Supplier<Optional<T>> lastGood)
      throws ConfigException {
    this.file = file;
    this.beside = List.copyOf(beside);
    this.loader = loader;
    this.keyFiles = keyFiles;
    this.lastGood = lastGood;
    this.current = first();
  }

  private Loaded<T> first() throws ConfigException {
    try {
      Loaded<T> loaded = load();
      isWrong = false;
      return loaded;
    } catch (ConfigException wrong) {
      T content = lastGood.get().orElseThrow(() -> wrong);
      watchedKeys = keyFiles.apply(content).stream().distinct().toList();
      seen = "";
      return withKeys(content);
    }
  }

  /** Whether the file could not be used at the last look, or is being read. */
  public boolean isWrong() {
    return isWrong;
  }

  /** Why a key of the current content cannot be used; empty if they all can. */
  public Optional<String> leftOut() {
    return current.leftOut;
  }

  /** The last good content; the same object until there is another, or a key has changed. */
  public T current() {
    return current.content;
  }

  /**
   * Looks whether there is another content now, or another content of a key file.
   *
   * @return whether {@link #current} is new
   * @throws ConfigException there is another that cannot be used; thrown once, and the last good
   *     one stays. Not because of a key: see {@link #leftOut}
   */
  public boolean look() throws ConfigException {
    lookedBefore = lookedAt;
    lookedAt = System.nanoTime();
    if (fingerprint().equals(seen)) {
      return false;
    }
    Loaded<T> next = load();
    boolean isNew = !next.equals(current);
    if (isNew) {
      current = next;
    }
    isWrong = false; // not before: who is told so takes the current content for that of the file
    return isNew;
  }

  /**
   * Looks again and again until interrupted. A content that cannot be used is logged once and
   * leaves the last good one in force.
   *
   * @param what it is, for the log
   * @param every how often to look
   */
  public void follow(String what, Duration every, Consumer<T> onChange)
      throws InterruptedException {
    while (!Thread.interrupted()) {
      Thread.sleep(every);
      try {
        if (look()) {
          onChange.accept(current());
        }
      } catch (ConfigException e) {
        LOG.error("{} is not used, the last good one stays in force: {}", what, e.getMessage());
        if (catchUp()) {
          onChange.accept(current());
        }
      }
    }
  }

  /** For the loader: for how long the file may have been changed unseen. */
  Duration sinceLookBefore() {
    return Duration.ofNanos(System.nanoTime() - lookedBefore);
  }

  /** Who stood still may have missed the last good content; whether that was so. */
  private boolean catchUp() {
    Loaded<T> before = current;
    lastGood
        .get()
        .ifPresent(content -> {
          watchedKeys = keyFiles.apply(content).stream().distinct().toList();
          Loaded<T> next = withKeys(content);
          current = next.equals(before) ? before : next;
        });
    return !current.equals(before);
  }

  private Loaded<T> load() throws ConfigException {
    String ofFiles = fingerprintOfFiles();
    seen = ofFiles + fingerprint(watchedKeys);
    T content;
    isWrong = true;
    try {
      content = loader.load(file);
    } catch (IOException e) {
      throw inWords(e);
    }
    watchedKeys = keyFiles.apply(content).stream().distinct().toList();
    seen = ofFiles + fingerprint(watchedKeys);
    return withKeys(content);
  }

  private Loaded<T> withKeys(T content) {
    List<TsigKey> keys = new ArrayList<>();
    AtomicReference<String> leftOut = new AtomicReference<>();
    for (Path key : watchedKeys) {
      try {
        keys.addAll(TsigKey.read(key, why -> leftOut.set(key + ": " + why)));
      } catch (IOException e) {
        leftOut.set(inWords(e).getMessage());
      }
    }
    return new Loaded<>(content, keys, Optional.ofNullable(leftOut.get()));
  }

  private static ConfigException inWords(IOException problem) {
    return new ConfigException(
        switch (problem) {
          case NoSuchFileException missing -> missing.getFile() + ": no such file";
          case FileSystemException unreadable ->
              unreadable.getFile() + ": cannot be read: " + unreadable;
          default -> problem.getMessage();
        });
  }

  private String fingerprint() {
    return fingerprintOfFiles() + fingerprint(watchedKeys);
  }

  private String fingerprintOfFiles() {
    return fingerprint(file) + fingerprint(beside);
  }

  private static String fingerprint(List<Path> files) {
    StringBuilder all = new StringBuilder();
    files.forEach(one -> all.append('\n').append(fingerprint(one)));
    return all.toString();
  }

  static String fingerprint(Path file) {
    try {
      BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return attributes.fileKey() + "/" + attributes.lastModifiedTime() + "/" + attributes.size();
    } catch (IOException missing) {
      return file + " cannot be read";
    }
  }
}
