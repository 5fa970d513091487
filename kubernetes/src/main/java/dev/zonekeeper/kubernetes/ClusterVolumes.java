package dev.zonekeeper.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.zonekeeper.agent.home.MemberHome;
import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ClusterOutline;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.config.ConfigWatch;
import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.kubernetes.ClusterObjects.Held;
import dev.zonekeeper.kubernetes.ClusterObjects.Told;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

/**
 * The folder from which a member reads the cluster file, the seeds and the clients' keys, those of
 * the chart and those that were added by command. It is a link, either to the mounted volumes or to
 * a copy of what the API server says, whichever is newer:
 *
 * <ul>
 *   <li>At the start it is the volumes, so a member starts without the API server; but if they
 *       cannot be used, what the member went by last, in this pod or the one before.
 *   <li>As soon as the API server says anything, it is that: what the kubelet has mounted comes
 *       from there, too, and is older or the same.
 *   <li>When the volumes change long after the API server was heard last, it is the volumes again,
 *       unless they lack a zone: the kubelet may have mounted what was there before it.
 * </ul>
 *
 * <p>What the API server says is taken only if it can be used; else the files stay as they are. A
 * key that cannot be used is its client's matter alone: it stays what it was, or is left out. What
 * was added stays, too, while nobody says anything of it: an object that was deleted takes no zone
 * along.
 */
final class ClusterVolumes {
  /**
   * How late the kubelet may be with what the API server had said before: a period of its look at
   * the pod, and the life of its cache, a minute each.
   */
  static final Duration KUBELET_LATE = Duration.ofMinutes(2);

  /**
   * ConfigMap and Secret change one after the other: for so long a key may be missing, without a
   * complaint.
   */
  static final Duration SETTLED = Duration.ofSeconds(3);

  private static final Logger LOG = LoggerFactory.getLogger(ClusterVolumes.class);

  /** On the member's disk: the pod after this one may need it. */
  private static final String FOLDER = "cluster";

  private static final String LINK = "config";
  private static final String COPY = "told-";
  private static final String CLUSTER = "cluster";
  private static final String KEYS = "keys";
  private static final String ADDED = "added";
  private static final String ADDED_KEYS = "added-keys";

  /** The file in which the added zones and keys are; until there are any it is not there. */
  static final String ADDITIONS = "additions.json";

  private static final FileAttribute<?> OWNERS_FOLDER =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
  private static final FileAttribute<?> OWNERS_FILE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

  /** What the API server says, as far as it says anything. */
  private record Contents(Told cluster, Optional<Told> added) {}

  private final PodEnvironment.Layout layout;
  private final Path copiesFolder;
  private final LongSupplier nanoTime;
  private final ConfigWatch<ClusterOutline> file;
  private final Removals removals = new Removals();
  private int copies;
  private Optional<Contents> told = Optional.empty();
  private long toldAt;
  private Optional<String> complaint = Optional.empty();
  private long heardAt;
  private String mountedThen;
  private volatile boolean lacksAddedKeys;

  /**
   * Reads the mounted volumes.
   *
   * @throws ConfigException they cannot be used, and there is nothing else to go by
   * @throws IOException another agent runs on this disk, as beside a copy of its pod: that would go
   *     by this one's older files
   */
  ClusterVolumes(PodEnvironment.Layout layout, LongSupplier nanoTime)
      throws IOException, ConfigException {
    MemberHome.checkFree(layout.data());
    this.layout = layout;
    this.nanoTime = nanoTime;
    this.copiesFolder = layout.data().resolve(FOLDER);
    Files.createDirectories(copiesFolder);
    this.heardAt = nanoTime.getAsLong();
    this.mountedThen = mounted();
    Optional<String> wrong = wrongIn(layout.volumes());
    if ((wrong.isPresent() || lackAdditions()) && wrongIn(followed(layout)).isEmpty()) {
      wrong.ifPresent(why ->
          LOG.error("the cluster file is not used, the last good one stays in force: {}", why));
    } else {
      leadTo(layout.volumes());
    }
    deleteUnused();
    this.file = watch(followed(layout), removals);
    this.lacksAddedKeys = lacksAddedKeys(followed(layout));
  }

  /**
   * Whether they would take what was added by command away, whose object was deleted: the list, or
   * all keys.
   */
  private boolean lackAdditions() throws IOException {
    Path now = inForce(layout);
    return (Files.exists(additions(now)) && !Files.exists(additions(layout.volumes())))
        || (hasAddedKeys(now) && lacksAddedKeys(layout.volumes()));
  }

  static boolean hasAddedKeys(Path folder) {
    File[] keys = addedKeys(folder).toFile().listFiles(File::isFile);
    return keys != null && keys.length > 0;
  }

  /** Whether the list in force names keys, and none of their files is there. */
  boolean lacksAddedKeys() {
    return lacksAddedKeys;
  }

  private static boolean lacksAddedKeys(Path folder) throws IOException {
    return !hasAddedKeys(folder) && !namedKeys(folder).isEmpty();
  }

  /** The files of the added keys that the list names; none where it cannot be used. */
  private static List<String> namedKeys(Path folder) throws IOException {
    try {
      return Additions.load(additions(folder)).keys().stream()
          .flatMap(key -> key.file().stream())
          .map(file -> file.getFileName().toString())
          .toList();
    } catch (ConfigException notToBeUsed) {
      return List.of();
    }
  }

  private static Path followed(PodEnvironment.Layout layout) {
    return layout.data().resolve(FOLDER).resolve(LINK);
  }

  /** The folder that the agent of this pod goes by; before it has run, that of the volumes. */
  static Path inForce(PodEnvironment.Layout layout) {
    Path followed = followed(layout);
    return Files.exists(clusterFile(followed)) ? followed : layout.volumes();
  }

  static Path clusterFile(Path folder) {
    return folder.resolve(CLUSTER).resolve("cluster.json");
  }

  static Path additions(Path folder) {
    return folder.resolve(ADDED).resolve(ADDITIONS);
  }

  static Path addedKeys(Path folder) {
    return folder.resolve(ADDED_KEYS);
  }

  private static ConfigWatch<ClusterOutline> watch(Path folder) throws ConfigException {
    return watch(folder, new Removals());
  }

  private static ConfigWatch<ClusterOutline> watch(Path folder, Removals removals)
      throws ConfigException {
    Path notes = additions(folder).resolveSibling(Removals.FILE);
    return new ConfigWatch<>(
        clusterFile(folder),
        List.of(additions(folder), notes.resolveSibling(Additions.OWNERS), addedKeys(folder)),
        file -> {
          Additions added = Additions.load(additions(folder));
          ClusterOutline values = ClusterOutline.load(file);
          ClusterOutline outline = added.withoutMissingKeys(Files::exists).to(values);
          removals.see(
              added,
              Files.exists(notes) ? Files.readAllLines(notes) : List.of(),
              values.zones().stream().map(ClusterFile.Zone::name).collect(Collectors.toSet()));
          return outline;
        },
        outline -> outline.keys().stream().map(ClusterFile.Key::file).toList());
  }

  /** The last good content; the same object until there is another, or a key has changed. */
  ClusterOutline current() {
    return file.current();
  }

  /** See {@link Removals#unmeant}. */
  Set<Name> lackedByMistake() {
    return removals.unmeant();
  }

  /**
   * Looks whether there is another content now.
   *
   * @param now what the API server says; empty while it says nothing
   * @param added the same for what was added by command
   * @return whether {@link #current} is new
   * @throws ConfigException there is another that cannot be used; thrown once
   */
  boolean look(Optional<Told> now, Optional<Told> added) throws ConfigException {
    if (now.isPresent()) {
      heardAt = nanoTime.getAsLong();
      mountedThen = mounted();
      take(new Contents(now.get(), added.filter(ClusterVolumes::saysSomething)));
    } else if (isPast(heardAt, KUBELET_LATE) && !mountedThen.equals(mounted())) {
      mountedThen = mounted();
      told = Optional.empty();
      goBackToTheVolumes();
    }
    if (!file.look()) {
      return false;
    }
    try {
      lacksAddedKeys = lacksAddedKeys(followed(layout));
    } catch (IOException e) {
      LOG.warn("the list of added keys cannot be read again: {}", e.toString());
    }
    return true;
  }

  /** Before the first command, and when it was deleted and made again, it has no such file. */
  private static boolean saysSomething(Told added) {
    return added.configMap().files().containsKey(ADDITIONS);
  }

  private void goBackToTheVolumes() throws ConfigException {
    try {
      if (lackAdditions()) {
        return;
      }
      Optional<String> wrong = wrongIn(layout.volumes());
      if (wrong.isPresent()) {
        throw new ConfigException(wrong.get());
      }
      if (zones(watch(layout.volumes()).current()).containsAll(zones(file.current()))) {
        leadTo(layout.volumes());
        deleteUnused();
      }
    } catch (IOException e) {
      throw new ConfigException(copiesFolder + ": expected to be able to write there: " + e);
    }
  }

  /** What lacks one that there is may be older than that. */
  private static Set<String> zones(ClusterOutline cluster) {
    return cluster.zones().stream()
        .map(zone -> zone.name() + zone.id().orElse(""))
        .collect(Collectors.toSet());
  }

  private boolean isPast(long since, Duration time) {
    return nanoTime.getAsLong() - since > time.toNanos();
  }

  /** Which contents are mounted: the kubelet makes a folder for each, and swaps a link to it. */
  private String mounted() {
    StringBuilder folders = new StringBuilder();
    for (String volume : List.of(CLUSTER, KEYS, ADDED, ADDED_KEYS)) {
      try {
        folders.append(layout.volumes().resolve(volume).resolve("..data").toRealPath());
      } catch (IOException notThere) {
        folders.append("none");
      }
      folders.append('\n');
    }
    return folders.toString();
  }

  private void take(Contents now) throws ConfigException {
    if (!Optional.of(now).equals(told)) {
      told = Optional.of(now);
      toldAt = nanoTime.getAsLong();
      complaint = complaintAbout(now);
    }
    if (complaint.isPresent() && isPast(toldAt, SETTLED)) {
      String why = complaint.get();
      complaint = Optional.empty();
      throw new ConfigException(
          takeButForKeys(now)
              ? why + "; that key stays as it was, or is left out"
              : why + "; the last good one stays in force");
    }
  }

  /** Takes it, or says why not. */
  private Optional<String> complaintAbout(Contents now) {
    try {
      Path copy = copyOf(now);
      Optional<String> wrong = wrongIn(copy);
      if (wrong.isEmpty()) {
        leadTo(copy);
      }
      deleteUnused();
      return wrong;
    } catch (IOException e) {
      return Optional.of("it cannot be copied to " + copiesFolder + ": " + e);
    }
  }

  /**
   * Takes it with the keys of before in place of those that cannot be used; whether that can be.
   */
  private boolean takeButForKeys(Contents now) {
    try {
      Path copy = copyOf(now);
      boolean isGood = hasKeysOfBefore(copy);
      if (isGood) {
        leadTo(copy);
      }
      deleteUnused();
      return isGood;
    } catch (IOException e) {
      LOG.error("the cluster file cannot be copied to {}", copiesFolder, e);
      return false;
    }
  }

  private boolean hasKeysOfBefore(Path copy) throws IOException {
    try {
      for (ClusterFile.Key key : watch(copy).current().keys()) {
        if (!isKey(key.file())) {
          Optional<Path> before = before(key, copy);
          if (before.isPresent()) {
            Files.copy(before.get(), key.file(), StandardCopyOption.REPLACE_EXISTING);
          }
        }
      }
      return true;
    } catch (ConfigException e) {
      return false; // more is wrong than a key
    }
  }

  /** The file that a key had; or the one that it was added with, before it came into the values. */
  private Optional<Path> before(ClusterFile.Key key, Path copy)
      throws IOException, ConfigException {
    Stream<Path> added =
        Additions.load(additions(copy)).keys().stream()
            .filter(one -> one.name().equals(key.name()))
            .flatMap(one -> one.file().stream());
    return Stream.concat(Stream.of(inForce(layout).resolve(copy.relativize(key.file()))), added)
        .filter(ClusterVolumes::isKey)
        .findFirst();
  }

  private static boolean isKey(Path file) {
    try {
      return !TsigKey.read(file).isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  private Path copyOf(Contents now) throws IOException {
    Path copy = newCopy();
    write(copy, CLUSTER, texts(now.cluster.configMap()));
    write(copy, KEYS, secrets(now.cluster.keys()));
    if (now.added.isPresent()) {
      write(copy, ADDED, texts(now.added.get().configMap()));
      write(copy, ADDED_KEYS, withNamed(copy, secrets(now.added.get().keys())));
    } else {
      write(copy, ADDED, files(inForce(layout).resolve(ADDED)));
      write(copy, ADDED_KEYS, files(inForce(layout).resolve(ADDED_KEYS)));
    }
    return copy;
  }

  /**
   * When there are named keys and none is told, their Secret was deleted and made anew: these may
   * be the last copies. One that alone is not told any more was taken out.
   */
  private Map<String, byte[]> withNamed(Path copy, Map<String, byte[]> told) throws IOException {
    if (!told.isEmpty()) {
      return told;
    }
    Map<String, byte[]> keys = files(addedKeys(inForce(layout)));
    keys.keySet().retainAll(namedKeys(copy));
    return keys;
  }

  /** One may be left of the pod before. */
  private Path newCopy() throws IOException {
    Path copy;
    do {
      copy = copiesFolder.resolve(COPY + ++copies);
    } while (Files.exists(copy));
    return Files.createDirectory(copy, OWNERS_FOLDER);
  }

  private static Optional<String> wrongIn(Path copy) {
    try {
      return watch(copy).leftOut().map(why -> why.replace(copy + "/", ""));
    } catch (ConfigException wrong) {
      return Optional.of(wrong.getMessage().replace(copy + "/", ""));
    }
  }

  private static Map<String, byte[]> texts(Held configMap) {
    return converted(configMap, text -> text.getBytes(UTF_8));
  }

  private static Map<String, byte[]> secrets(Held secret) {
    return converted(secret, Base64.getDecoder()::decode);
  }

  private static Map<String, byte[]> converted(Held object, Function<String, byte[]> bytes) {
    return object.files().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, file -> bytes.apply(file.getValue())));
  }

  private static Map<String, byte[]> files(Path folder) throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    if (Files.exists(folder)) {
      try (Stream<Path> all = Files.list(folder)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          files.put(file.getFileName().toString(), Files.readAllBytes(file));
        }
      }
    }
    return files;
  }

  /** The API server sees to it that no name leads to another folder. */
  private static void write(Path copy, String folder, Map<String, byte[]> files)
      throws IOException {
    Path made = Files.createDirectory(copy.resolve(folder), OWNERS_FOLDER);
    for (var file : files.entrySet()) {
      Files.write(Files.createFile(made.resolve(file.getKey()), OWNERS_FILE), file.getValue());
    }
  }

  private void leadTo(Path target) throws IOException {
    Path next = copiesFolder.resolve(LINK + ".next");
    Files.deleteIfExists(next);
    Files.createSymbolicLink(next, target.toAbsolutePath());
    Files.move(next, copiesFolder.resolve(LINK), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Keys that were taken out must not lie about. */
  private void deleteUnused() throws IOException {
    Path used = Files.readSymbolicLink(copiesFolder.resolve(LINK));
    try (Stream<Path> all = Files.list(copiesFolder)) {
      for (Path copy : all.filter(p -> p.getFileName().toString().startsWith(COPY)).toList()) {
        if (!copy.toAbsolutePath().equals(used)) {
          delete(copy);
        }
      }
    }
  }

  private static void delete(Path copy) throws IOException {
    try (Stream<Path> all = Files.walk(copy)) {
      for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
