package dev.zonekeeper.cluster.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/**
 * {@code additions.json}: the zones and keys that were added by command to a cluster in pods. Its
 * cluster file is the chart's, which no command changes; what the cluster shall be is both
 * together. Of a zone or a key that is in both the cluster file's holds, and the rights add up. So
 * what was added first and comes into the chart's values later goes on, and goes on once more when
 * it is taken out there.
 *
 * @param zones with their ids
 * @param keys those that were added, and the rights that were added to keys of the cluster file
 */
public record Additions(List<ClusterFile.Zone> zones, List<Key> keys) {

  /** The version of the file's format that this program reads and writes. */
  public static final int VERSION = 1;

  /**
   * The file beside it that has the {@link #owners}: earlier versions refuse a list with more
   * fields.
   */
  public static final String OWNERS = "owners";

  /** What a cluster has to which nothing was added. */
  public static final Additions NONE = new Additions(List.of(), List.of());

  /**
   * A key, or more rights of one.
   *
   * @param file the key in BIND's syntax; empty: it is one of the cluster file
   * @param grants as in a {@link ClusterFile.Key}
   * @param transfer as in a {@link ClusterFile.Key}
   */
  public record Key(
      Name name, Optional<Path> file, List<ClusterFile.Grant> grants, boolean transfer) {
    /** Takes a copy of the list. */
    public Key {
      grants = List.copyOf(grants);
    }
  }

  /** Takes copies of the lists. */
  public Additions {
    zones = List.copyOf(zones);
    keys = List.copyOf(keys);
  }

  /**
   * Reads and checks the file; without one nothing was added.
   *
   * @throws ConfigException a field is missing, unknown or wrong; the message names it
   */
  public static Additions load(Path file) throws IOException, ConfigException {
    if (!Files.exists(file)) {
      return NONE;
    }
    Path owners = file.resolveSibling(OWNERS);
    return of(file, Files.readAllBytes(file))
        .withOwners(Files.exists(owners) ? Files.readString(owners, ISO_8859_1) : "");
  }

  /** The same with what the file has, or will have, and without owners. */
  public static Additions of(Path file, byte[] content) throws IOException, ConfigException {
    return Fields.read(
        file,
        content,
        VERSION,
        fields ->
            new Additions(ClusterFile.zones(fields), fields.objects("keys", Additions::readKey)));
  }

  private static Key readKey(Fields fields) throws ConfigException {
    return new Key(
        fields.domain("name"),
        fields.optionalPath("file"),
        ClusterFile.grants(fields),
        fields.flag("transfer"));
  }

  /** What the file of that path has to have to say this; other paths are relative to it. */
  public byte[] toBytes(Path file) throws IOException {
    Path folder = file.toAbsolutePath().normalize().getParent();
    ObjectNode json = Fields.JSON.createObjectNode().put("version", VERSION);
    var plain = zones.stream().map(zone -> zone.ownedBy(Optional.empty())).toList();
    ClusterFile.putZones(json, plain, folder, folder.getParent());
    var list = json.putArray("keys");
    for (Key key : keys) {
      ObjectNode entry = list.addObject().put("name", key.name.toString(true));
      key.file.ifPresent(at -> entry.put("file", Fields.written(at, folder, folder.getParent())));
      ClusterFile.putRights(entry, key.grants, key.transfer);
    }
    return Fields.bytes(json);
  }

  /** A line for each owner: its name, then its zones, with blanks between them. */
  public String owners() {
    Map<String, StringBuilder> lines = new TreeMap<>();
    for (ClusterFile.Zone zone : zones) {
      zone.owner()
          .ifPresent(owner ->
              lines
                  .computeIfAbsent(owner, _ -> new StringBuilder(owner))
                  .append(' ')
                  .append(zone.name()));
    }
    return String.join("\n", lines.values());
  }

  /** This with what {@link #owners} has made. What is not understood is left out. */
  public Additions withOwners(String text) {
    Map<String, String> owners = new HashMap<>();
    text.lines()
        .map(line -> List.of(line.split(" ", -1)))
        .filter(words -> ClusterFile.isName(words.getFirst()))
        .forEach(words -> words.stream().skip(1).forEach(z -> owners.put(z, words.getFirst())));
    return new Additions(
        zones.stream()
            .map(zone -> zone.ownedBy(Optional.ofNullable(owners.get(zone.name().toString()))))
            .toList(),
        keys);
  }

  /** Without the keys whose file is not there: they must not keep all else from being used. */
  public Additions withoutMissingKeys(Predicate<Path> isThere) {
    return new Additions(
        zones, keys.stream().filter(key -> key.file.stream().allMatch(isThere)).toList());
  }

  /**
   * What the cluster shall be: the cluster file and this together. A zone that has to be made while
   * it is in both gets the id that it has here, or it would not go on without the file.
   *
   * @throws ConfigException together they are more than a cluster can have
   */
  public ClusterOutline to(ClusterOutline file) throws ConfigException {
    Map<Name, ClusterFile.Zone> allZones = new LinkedHashMap<>();
    file.zones().forEach(zone -> allZones.put(zone.name(), zone));
    zones.forEach(zone -> allZones.merge(zone.name(), zone, (own, _) -> own.madeAs(zone.id())));
    Map<Name, ClusterFile.Key> allKeys = new LinkedHashMap<>();
    file.keys().forEach(key -> allKeys.put(key.name(), key));
    for (Key key : keys) {
      Optional<Path> secret =
          Optional.ofNullable(allKeys.get(key.name)).map(ClusterFile.Key::file).or(key::file);
      if (secret.isPresent()) {
        allKeys.merge(
            key.name,
            new ClusterFile.Key(key.name, secret.get(), key.grants, key.transfer)
                .within(allZones.keySet()),
            (own, added) -> together(own, added, key.file.isPresent()));
      }
    }
    return file.with(List.copyOf(allZones.values()), List.copyOf(allKeys.values()));
  }

  /**
   * No key can change one zone and transfer all. It goes on with what it did first.
   *
   * @param wasAdded whether the key itself was added, and not only rights of it
   */
  private static ClusterFile.Key together(
      ClusterFile.Key key, ClusterFile.Key added, boolean wasAdded) {
    if (key.transfersAll() && !wasAdded) {
      return key;
    }
    return new ClusterFile.Key(
        key.name(),
        key.file(),
        Stream.concat(key.grants().stream(), added.grants().stream()).distinct().toList(),
        key.transfer() || added.transfer());
  }

  /**
   * What must have been added so that the cluster shall be what is wanted.
   *
   * @throws ConfigException that takes another cluster file
   */
  public Additions become(ClusterOutline file, ClusterFile wanted) throws ConfigException {
    List<ClusterFile.Zone> nextZones = new ArrayList<>(wanted.zones());
    nextZones.replaceAll(zone -> zone.madeAs(Optional.empty()));
    for (ClusterFile.Zone zone : file.zones()) {
      if (!nextZones.remove(zone)) {
        throw ofTheChart("zone", zone.name());
      }
      zones.stream().filter(added -> added.name().equals(zone.name())).forEach(nextZones::add);
    }
    Map<Name, ClusterFile.Key> left = new LinkedHashMap<>();
    wanted.keys().forEach(key -> left.put(key.name(), key));
    Function<Name, Key> added = byName();
    List<Key> nextKeys = new ArrayList<>();
    for (ClusterFile.Key key : file.keys()) {
      ClusterFile.Key next = left.remove(key.name());
      if (next == null || !next.grants().containsAll(key.grants())) {
        throw ofTheChart("key", key.name());
      }
      Key before = added.apply(key.name());
      List<ClusterFile.Grant> more =
          next.grants().stream()
              .filter(grant -> before.grants.contains(grant) || !key.grants().contains(grant))
              .toList();
      boolean isLost = more.isEmpty() && !before.grants.isEmpty(); // or it could transfer all
      nextKeys.add(new Key(key.name(), before.file, more, before.transfer && !isLost));
    }
    for (ClusterFile.Key key : left.values()) {
      nextKeys.add(new Key(key.name(), Optional.of(key.file()), key.grants(), key.transfer()));
    }
    Set<Name> named =
        Stream.of(zones, wanted.zones())
            .flatMap(List::stream)
            .map(ClusterFile.Zone::name)
            .collect(Collectors.toSet());
    nextKeys.replaceAll(key -> withRightsOutside(named, key, added.apply(key.name)));
    nextKeys.removeIf(key -> key.file.isEmpty() && key.grants.isEmpty());
    return new Additions(nextZones, nextKeys);
  }

  /** Rights in zones that nobody names now stay: the cluster file may be one of a rollback. */
  private static Key withRightsOutside(Set<Name> named, Key key, Key before) {
    List<ClusterFile.Grant> idle =
        before.grants.stream().filter(grant -> !named.contains(grant.zone())).toList();
    if (idle.isEmpty() || !before.file.equals(key.file)) {
      return key;
    }
    return new Key(
        key.name,
        key.file,
        Stream.concat(key.grants.stream(), idle.stream()).toList(),
        before.transfer);
  }

  /** What was added of each key; of most of the cluster file's, nothing. */
  private Function<Name, Key> byName() {
    Map<Name, Key> all = new HashMap<>();
    keys.forEach(key -> all.putIfAbsent(key.name, key));
    return name -> all.getOrDefault(name, new Key(name, Optional.empty(), List.of(), false));
  }

  private static ConfigException ofTheChart(String what, Name name) {
    return new ConfigException(
        what
            + " "
            + name.toString(true)
            + " comes from the chart's values: change it there, then: helm upgrade");
  }
}
