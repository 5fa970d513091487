package dev.zonekeeper.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ConfigException;
import dev.zonekeeper.cluster.lease.LeaseStore;
import dev.zonekeeper.dns.TsigKey;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.xbill.DNS.Name;

/**
 * What was added to a cluster by command: a ConfigMap with zones, rights and seeds, and a Secret
 * with keys. The chart makes both without data and never says anything of it, so an upgrade changes
 * none.
 *
 * <p>A key is in the Secret before the ConfigMap names it, and as long. Each has a file of its own
 * there, so that of two commands that add a key of one name neither takes the other's away. One
 * that nothing names is known to nobody.
 */
public final class AddedObjects {
  /** What Kubernetes allows a ConfigMap. */
  private static final int MOST_BYTES = 1 << 20;

  private static final int LONGEST_NAME = 200;
  private static final Duration FILLED_WITHIN = Duration.ofMinutes(1);

  /** In the cluster's ConfigMap. */
  static final String EMPTY_ZONE = "empty-zone";

  private final String name;
  private final String keysName;
  private final Path folder;

  /** What was added, as far as somebody knows who is in no pod; empty: the pod's files know. */
  private final Optional<Supplier<Additions>> remembered;

  private final SharedObject<ConfigMap> zones;
  private final SharedObject<Secret> keys;
  private final Map<String, String> newSeeds = new HashMap<>();
  private final KubernetesLeaseStore lease;

  /** Since the ConfigMap was found empty. */
  private volatile Renewals renewals = new Renewals();

  /**
   * Asks nothing yet.
   *
   * @param folder where the pod's agent has the files of these objects and of the chart's
   */
  AddedObjects(Api api, String namespace, String cluster, Path folder) {
    this(api, namespace, cluster, folder, Optional.empty());
  }

  /**
   * From outside of the cluster's pods: no file of this machine is looked at.
   *
   * @param remembered what was added, as far as the caller knows: it holds when the ConfigMap was
   *     deleted and made anew
   */
  public AddedObjects(Api api, String namespace, String cluster, Supplier<Additions> remembered) {
    this(
        api,
        namespace,
        cluster,
        PodEnvironment.Layout.under(Path.of("/")).volumes(),
        Optional.of(remembered));
  }

  private AddedObjects(
      Api api,
      String namespace,
      String cluster,
      Path folder,
      Optional<Supplier<Additions>> remembered) {
    this.remembered = remembered;
    this.name = configMap(cluster);
    this.folder = folder;
    this.lease = KubernetesLeaseStore.unwatched(api, namespace, cluster, cluster);
    this.zones = SharedObject.configMap(api, namespace, name);
    this.keysName = secret(cluster);
    this.keys = SharedObject.secret(api, namespace, keysName);
  }

  static String configMap(String cluster) {
    return cluster + "-added";
  }

  static String secret(String cluster) {
    return cluster + "-added-keys";
  }

  /** A change of what was added. */
  @FunctionalInterface
  public interface Edit {
    /**
     * What there is to be after the change.
     *
     * @throws ConfigException the change cannot be made
     */
    Additions apply(Additions now) throws ConfigException;
  }

  /** What there is now. */
  public Additions read() throws IOException, ConfigException {
    return additions(zones.read());
  }

  /** See {@link SharedObject#change}; zones that are gone take their seeds along. */
  public Additions edit(Edit edit) throws IOException, ConfigException {
    if (remembered.isEmpty()) {
      giveKeysBack();
    }
    return parsed(
        zones.change(now -> {
          Additions before = additions(now);
          return data(before, edit.apply(before), now);
        }));
  }

  /**
   * When their Secret was deleted and made anew: this pod's agent still has those that are named.
   */
  private void giveKeysBack() throws IOException, ConfigException {
    if (!keys.read().isEmpty()) {
      return;
    }
    Map<String, String> lost = new TreeMap<>();
    for (Additions.Key key : parsed(zones.read()).keys()) {
      for (Path file : key.file().stream().toList()) {
        if (!isHere(file)) {
          throw new ConfigException(
              "Secret %s was deleted, and key %s with it; the next \"zonekeeper key add\" in a pod that still has it in %s brings it back"
                  .formatted(keysName, key.name().toString(true), file.getParent()));
        }
        lost.put(
            file.getFileName().toString(),
            Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
      }
    }
    if (!lost.isEmpty()) {
      Map<String, String> _ =
          keys.change(now -> {
            Map<String, String> next = new TreeMap<>(lost);
            next.putAll(now);
            return next;
          });
    }
  }

  /** Whether this pod's agent has the file. */
  private boolean isHere(Path file) {
    return remembered.isEmpty() && Files.isRegularFile(file);
  }

  /** Keys are looked for after the ConfigMap was read: one that it names was there before. */
  private Additions additions(Map<String, String> data) throws IOException, ConfigException {
    Additions all = parsed(data);
    if (all.keys().stream().allMatch(key -> key.file().isEmpty())) {
      return all;
    }
    Set<String> there = keys.read().keySet();
    return all.withoutMissingKeys(file ->
        there.isEmpty()
            ? remembered.isPresent() || isHere(file) // their Secret was deleted; members have them
            : there.contains(file.getFileName().toString()));
  }

  /** An object that was deleted and made again says nothing: what it said before still holds. */
  private Additions parsed(Map<String, String> data) throws IOException, ConfigException {
    Path file = ClusterVolumes.additions(folder);
    String text = data.get(ClusterVolumes.ADDITIONS);
    if (text != null) {
      renewals = new Renewals();
      return Additions.of(file, text.getBytes(UTF_8))
          .withOwners(data.getOrDefault(Additions.OWNERS, ""));
    }
    return remembered.isPresent()
        ? ifMembersDoNotFillIt(remembered.get().get())
        : Additions.load(file);
  }

  /** See {@link GivingBack}: only members that run can. */
  private Additions ifMembersDoNotFillIt(Additions guess) throws IOException {
    if (!guess.equals(Additions.NONE)) {
      String version = lease.read().map(LeaseStore.Versioned::version).orElse("none");
      if (renewals.after(version, System.nanoTime()).compareTo(FILLED_WITHIN) < 0) {
        throw new IOException(
            "ConfigMap %s was made anew; its members fill it as soon as one leads".formatted(name));
      }
    }
    return guess;
  }

  private Map<String, String> data(Additions before, Additions next, Map<String, String> now)
      throws IOException, ConfigException {
    Map<String, String> data = new TreeMap<>();
    data.put(
        ClusterVolumes.ADDITIONS,
        new String(next.toBytes(ClusterVolumes.additions(folder)), UTF_8));
    String notes = Removals.after(notes(now), before, next);
    if (!notes.isEmpty()) {
      data.put(Removals.FILE, notes);
    }
    String owners = next.owners();
    if (!owners.isEmpty()) {
      data.put(Additions.OWNERS, owners);
    }
    for (ClusterFile.Zone zone : next.zones()) {
      String seed = zone.seed().map(file -> file.getFileName().toString()).orElse("");
      Path kept = ClusterVolumes.additions(folder).resolveSibling(seed);
      String text = newSeeds.getOrDefault(seed, now.get(seed));
      if (text != null) {
        data.put(seed, text);
      } else if (isHere(kept)) {
        data.put(seed, Files.readString(kept));
      }
    }
    long bytes = data.values().stream().mapToLong(text -> text.getBytes(UTF_8).length).sum();
    if (bytes > MOST_BYTES) {
      if (data.get(ClusterVolumes.ADDITIONS).equals(now.get(ClusterVolumes.ADDITIONS))) {
        return now; // filled by a version that knew no owners: its zones go on without
      }
      throw new ConfigException(
          ("ConfigMap %s would have %d KiB, and Kubernetes allows %d: all zone files that zones were"
                  + " added with must fit; begin with a smaller one and add the rest with updates")
              .formatted(name, bytes >> 10, MOST_BYTES >> 10));
    }
    return data;
  }

  /** Those of an object that was made again are where its list is: see {@link #parsed}. */
  private String notes(Map<String, String> data) throws IOException {
    Path kept = ClusterVolumes.additions(folder).resolveSibling(Removals.FILE);
    return !data.containsKey(ClusterVolumes.ADDITIONS) && isHere(kept)
        ? Files.readString(kept)
        : data.getOrDefault(Removals.FILE, "");
  }

  /** Keeps a zone file for the edit that adds the zone. Returns where members find it then. */
  Path keepSeed(Name zone, String id, Path zoneFile) throws IOException {
    Path seed = ClusterVolumes.additions(folder).resolveSibling(fileName(zone, id, ".zone"));
    newSeeds.put(seed.getFileName().toString(), Files.readString(zoneFile));
    return seed;
  }

  /**
   * Puts a key into the Secret.
   *
   * @param id of this key and no other
   * @return where members find it
   */
  public Path keepKey(TsigKey key, String id) throws IOException, ConfigException {
    giveKeysBack();
    String file = fileName(key.name(), id, ".key");
    String secret = Base64.getEncoder().encodeToString(key.statement().getBytes(UTF_8));
    Map<String, String> _ =
        keys.change(now -> {
          Map<String, String> next = new TreeMap<>(now);
          next.put(file, secret);
          return next;
        });
    return ClusterVolumes.addedKeys(folder).resolve(file);
  }

  /** A key that was kept; empty if it is not there, or cannot be used. */
  public Optional<TsigKey> key(Path file) throws IOException {
    String secret = keys.read().get(file.getFileName().toString());
    try {
      return secret == null
          ? Optional.empty()
          : TsigKey.parse(new String(Base64.getDecoder().decode(secret), UTF_8)).stream()
              .findFirst();
    } catch (IllegalArgumentException notToBeUsed) {
      return Optional.empty();
    }
  }

  /** Where members find a key of that name that is in the Secret, whether it is named or not. */
  public Optional<Path> fileOf(Name key) throws IOException {
    String start = fileName(key, "", "");
    for (String file : keys.read().keySet()) {
      Path path = ClusterVolumes.addedKeys(folder).resolve(file);
      if (file.startsWith(start) && key(path).filter(one -> one.name().equals(key)).isPresent()) {
        return Optional.of(path);
      }
    }
    return Optional.empty();
  }

  /** Where members find the zone file that zones begin with which have none of their own. */
  public Path emptyZone() {
    return ClusterVolumes.clusterFile(folder).resolveSibling(EMPTY_ZONE);
  }

  /** Takes a key out of the Secret, unless the ConfigMap names it. */
  public void discardKey(Path file) throws IOException, ConfigException {
    if (!file.startsWith(ClusterVolumes.addedKeys(folder))
        || read().keys().stream().anyMatch(key -> key.file().stream().anyMatch(file::equals))) {
      return;
    }
    Map<String, String> _ =
        keys.change(now -> {
          Map<String, String> next = new TreeMap<>(now);
          next.remove(file.getFileName().toString());
          return next;
        });
  }

  /** Objects take letters, digits, hyphens, dots and underscores, 253 at most. */
  private static String fileName(Name of, String id, String suffix) {
    String text =
        of.toString(true)
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9_-]+", ".")
            .replaceAll("^[.]+", "");
    return text.substring(0, Math.min(text.length(), LONGEST_NAME)) + "." + id + suffix;
  }
}
