package dev.zonekeeper.cluster.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.zonekeeper.dns.net.Addresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.xbill.DNS.Name;

/**
 * {@code cluster.json}: what the cluster shall be. Agents watch it and follow its changes. All
 * paths are absolute here; in the file they are relative to its folder.
 *
 * @param name what people call the cluster
 * @param minInSync how many members must hold an update before it is acknowledged, the leader
 *     counted; 1 to the number of primaries
 * @param members 1 to {@link #MOST_PRIMARIES} primaries, and up to {@link #MOST_SECONDARIES} others
 * @param keys the keys that clients sign with; the members' own key is not among them
 * @param queryLog whether members log each query; empty for no
 * @param options how secondaries answer
 * @param revision a number that grows with each release of the file, and goes down when an earlier
 *     one is brought back; 0 where nobody counts
 */
public record ClusterFile(
    String name,
    int minInSync,
    List<Member> members,
    List<Zone> zones,
    List<Key> keys,
    Optional<QueryLog> queryLog,
    AnswerOptions options,
    int revision) {

  /** The version of the file's format that this program reads and writes. */
  public static final int VERSION = 1;

  /**
   * Members leave out the keys after so many: named answers nothing while it reads them, for a time
   * that grows with their square.
   */
  public static final int MOST_KEYS = 20_000;

  /** Their names are in each heartbeat, which is one DNS message. */
  public static final int MOST_PRIMARIES = 100;

  /** The leader keeps something of each zone for each. */
  public static final int MOST_SECONDARIES = 1_000;

  /**
   * Of zones and keys that may transfer all zones: a short file can ask for more than an agent has
   * memory to look at. Far fewer are granted: {@link ZoneMemory#mostRights}.
   */
  private static final long MOST_PAIRS = 1_000_000;

  private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  /** What a member may become. */
  public enum Kind {
    /** May be elected leader. */
    PRIMARY,
    /** Only answers queries. */
    SECONDARY;

    /** As it is written in files: {@code primary}, {@code secondary}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Kind of(String word) {
      for (Kind kind : values()) {
        if (kind.word().equals(word)) {
          return kind;
        }
      }
      throw new IllegalArgumentException("expected primary or secondary, found \"" + word + "\"");
    }
  }

  /**
   * One member.
   *
   * @param name a DNS label in lower case
   * @param dns where clients go
   * @param peer where other members go
   * @param http probes, metrics, status
   * @param alsoAt other addresses of the member, at which the same ports are open
   */
  public record Member(
      String name,
      Kind kind,
      InetSocketAddress dns,
      InetSocketAddress peer,
      InetSocketAddress http,
      List<InetAddress> alsoAt) {
    /** Checks the name. */
    public Member {
      checkedName(name);
      alsoAt = List.copyOf(alsoAt);
    }

    /** One of the ports, at all addresses of the member. */
    public List<InetSocketAddress> everywhere(Function<Member, InetSocketAddress> port) {
      return Addresses.everywhere(port.apply(this), alsoAt);
    }
  }

  /**
   * One zone.
   *
   * @param id which zone of that name is meant: of one that was removed and added again there were
   *     two. Empty: whichever there is
   * @param name absolute, in lower case
   * @param seed the zone file that the first leader starts from
   * @param notifyTargets foreign secondaries that are told of every commit
   * @param owner a DNS label in lower case; zones with the same one count together when memory or
   *     disk get short
   * @param idIfMade where whichever zone will do and there is none: the id of the one that is made,
   *     by which it is asked for later. No file says it: see {@link Additions#to}
   */
  public record Zone(
      Optional<String> id,
      Name name,
      Optional<Path> seed,
      List<InetSocketAddress> notifyTargets,
      Optional<String> owner,
      Optional<String> idIfMade) {
    /** So many of its targets are notified, the first ones: each takes a socket and a thread. */
    public static final int MOST_NOTIFIED = 100;

    private static final Pattern ID = Pattern.compile("[a-z0-9]{1,32}");

    /** Checks id and owner, and takes a copy of the list. */
    public Zone {
      if (id.isPresent() && !ID.matcher(id.get()).matches()) {
        throw new IllegalArgumentException(
            "id: expected up to 32 lower-case letters and digits, found \"" + id.get() + "\"");
      }
      owner.ifPresent(ClusterFile::checkedName);
      notifyTargets = List.copyOf(notifyTargets);
    }

    /** As a file says it. */
    public Zone(
        Optional<String> id,
        Name name,
        Optional<Path> seed,
        List<InetSocketAddress> notifyTargets,
        Optional<String> owner) {
      this(id, name, seed, notifyTargets, owner, Optional.empty());
    }

    /** Without an owner. */
    public Zone(
        Optional<String> id,
        Name name,
        Optional<Path> seed,
        List<InetSocketAddress> notifyTargets) {
      this(id, name, seed, notifyTargets, Optional.empty());
    }

    /** Whichever zone of that name there is. */
    public Zone(Name name, Optional<Path> seed, List<InetSocketAddress> notifyTargets) {
      this(Optional.empty(), name, seed, notifyTargets);
    }

    /** This with another owner, or none. */
    public Zone ownedBy(Optional<String> other) {
      return new Zone(id, name, seed, notifyTargets, other, idIfMade);
    }

    /** This with another {@link #idIfMade}, or none. */
    Zone madeAs(Optional<String> other) {
      return new Zone(id, name, seed, notifyTargets, owner, other);
    }
  }

  /**
   * What a key may change in a zone.
   *
   * @param rule the rest of an {@code update-policy} grant after the key's name, such as {@code
   *     zonesub ANY} or {@code subdomain dyn.example.com. A AAAA}
   */
  public record Grant(Name zone, String rule) {
    /** Checks that the rule is one grant and cannot end the statement it is put in. */
    public Grant {
      UpdateRule.wished(rule);
    }
  }

  /**
   * A TSIG key of clients.
   *
   * @param name as in the file
   * @param file the key in BIND's syntax
   * @param grants what it may change
   * @param transfer whether it may transfer zones: those it has grants for; all of them if it has
   *     none
   */
  public record Key(Name name, Path file, List<Grant> grants, boolean transfer) {
    /** Takes a copy of the list. */
    public Key {
      grants = List.copyOf(grants);
    }

    /** Whether this key may transfer all zones: it may transfer, and names none. */
    public boolean transfersAll() {
      return transfer && grants.isEmpty();
    }

    /**
     * The key without its rights in other zones. One that loses its last right must not become one
     * that may transfer every zone.
     */
    public Key within(Set<Name> zones) {
      List<Grant> left = grants.stream().filter(grant -> zones.contains(grant.zone())).toList();
      boolean isLost = left.isEmpty() && !grants.isEmpty();
      return new Key(name, file, left, transfer && !isLost);
    }
  }

  /** Checks what concerns more than one field. */
  public ClusterFile {
    members = List.copyOf(members);
    zones = List.copyOf(zones);
    keys = List.copyOf(keys);
    checkedName(name);
    unique("member", members, Member::name);
    unique("dns address", everywhere(members, Member::dns), at -> at);
    unique("peer address", everywhere(members, Member::peer), at -> at);
    unique("http address", everywhere(members, Member::http), at -> at);
    unique("zone", zones, Zone::name);
    unique("key", keys, Key::name);
    long primaries = members.stream().filter(m -> m.kind() == Kind.PRIMARY).count();
    if (primaries == 0) {
      throw new IllegalArgumentException("members: expected at least one of kind primary");
    }
    atMost(MOST_PRIMARIES, primaries, "members", "of kind primary");
    atMost(MOST_SECONDARIES, members.size() - primaries, "members", "of kind secondary");
    atMost(
        MOST_PAIRS / Math.max(1, zones.size()),
        keys.stream().filter(Key::transfersAll).count(),
        "keys",
        "that may transfer all %d zones".formatted(zones.size()));
    if (minInSync < 1 || minInSync > primaries) {
      throw new IllegalArgumentException(
          "minInSync: expected 1 to "
              + primaries
              + ", the number of primaries, found "
              + minInSync);
    }
    Set<Name> zoneNames = zones.stream().map(Zone::name).collect(Collectors.toSet());
    for (Key key : keys) {
      for (Grant grant : key.grants()) {
        if (!zoneNames.contains(grant.zone())) {
          throw new IllegalArgumentException(
              "keys: "
                  + key.name().toString(true)
                  + " is granted zone "
                  + grant.zone().toString(true)
                  + ", which is not among the zones");
        }
      }
    }
  }

  /** Without a log of queries, options and a revision. */
  public ClusterFile(
      String name, int minInSync, List<Member> members, List<Zone> zones, List<Key> keys) {
    this(name, minInSync, members, zones, keys, Optional.empty(), AnswerOptions.NONE, 0);
  }

  /**
   * Reads and checks the file.
   *
   * @throws ConfigException the file is missing, is not JSON, or a field is missing, unknown or
   *     wrong; the message is one line that names the file and the field
   */
  public static ClusterFile load(Path file) throws IOException, ConfigException {
    return Fields.read(file, VERSION, ClusterFile::read);
  }

  /** The same with what the file has. */
  static ClusterFile of(Path file, byte[] content) throws IOException, ConfigException {
    return Fields.read(file, content, VERSION, ClusterFile::read);
  }

  /** Replaces the file atomically, under its lock. Paths within its folder are written relative. */
  public void write(Path file) throws IOException {
    AtomicFile.locked(
        file,
        () -> {
          replace(file);
          return this;
        });
  }

  /** A change of the file's content. */
  @FunctionalInterface
  public interface Edit {
    /**
     * The content after the change.
     *
     * @throws ConfigException the change cannot be made; nothing is written
     */
    ClusterFile apply(ClusterFile now) throws ConfigException;
  }

  /** Loads, changes and replaces the file while nobody else does. Returns what was written. */
  public static ClusterFile edit(Path file, Edit edit) throws IOException, ConfigException {
    return AtomicFile.<ClusterFile, ConfigException>locked(
        file,
        () -> {
          ClusterFile next = edit.apply(load(file));
          JsonRoom.ofAgent(next.zones.size()).check(file, next.toBytes(file));
          next.replace(file);
          return next;
        });
  }

  /** The member of that name. */
  public Optional<Member> member(String member) {
    return members.stream().filter(m -> m.name().equals(member)).findFirst();
  }

  /** The members that may be elected. */
  public List<Member> primaries() {
    return members.stream().filter(m -> m.kind() == Kind.PRIMARY).toList();
  }

  /** The members that only answer queries. */
  public List<Member> secondaries() {
    return members.stream().filter(m -> m.kind() == Kind.SECONDARY).toList();
  }

  /** The zone of that name. */
  public Optional<Zone> zone(Name zone) {
    return zones.stream().filter(z -> z.name().equals(zone)).findFirst();
  }

  /**
   * A short text that is another one whenever anything but members and owners is: where members are
   * is seen by each at another moment, and earlier versions know no owners.
   */
  public String digest() {
    try {
      ObjectNode json = toJson(Path.of("/"));
      json.remove("members");
      json.withArray("zones").forEach(zone -> ((ObjectNode) zone).remove("owner"));
      return Sha256.of(Fields.bytes(json)).substring(0, 32);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** This with another number of members that must hold an update. */
  public ClusterFile withMinInSync(int copies) {
    return new ClusterFile(name, copies, members, zones, keys, queryLog, options, revision);
  }

  /** This with other members. */
  public ClusterFile withMembers(List<Member> others) {
    return new ClusterFile(name, minInSync, others, zones, keys, queryLog, options, revision);
  }

  /** This with other zones. */
  public ClusterFile withZones(List<Zone> others) {
    return new ClusterFile(name, minInSync, members, others, keys, queryLog, options, revision);
  }

  /** This with other keys. */
  public ClusterFile withKeys(List<Key> others) {
    return new ClusterFile(name, minInSync, members, zones, others, queryLog, options, revision);
  }

  /**
   * The name, if a member or a cluster can be called so.
   *
   * @throws IllegalArgumentException it cannot: it is no DNS label in lower case
   */
  public static String checkedName(String name) {
    if (!isName(name)) {
      throw new IllegalArgumentException(
          "expected a name of lower-case letters, digits and hyphens, found \"" + name + "\"");
    }
    return name;
  }

  static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /**
   * A domain name as people write it, absolute with or without the dot at its end.
   *
   * @throws IllegalArgumentException it is not one
   */
  public static Name domain(String text) {
    return Fields.domainOf(text);
  }

  private static ClusterFile read(Fields fields) throws ConfigException {
    return new ClusterFile(
        fields.text("name"),
        fields.integer("minInSync", 1, Integer.MAX_VALUE),
        fields.objects("members", ClusterFile::readMember),
        zones(fields),
        keys(fields),
        queryLog(fields),
        options(fields),
        0);
  }

  static List<Zone> zones(Fields fields) throws ConfigException {
    return fields.objects("zones", ClusterFile::readZone);
  }

  static Optional<QueryLog> queryLog(Fields fields) throws ConfigException {
    return fields.optionalObject("queryLog", QueryLog::read);
  }

  static AnswerOptions options(Fields fields) throws ConfigException {
    return fields.object("options", option -> new AnswerOptions(option.allTexts()));
  }

  static List<Key> keys(Fields fields) throws ConfigException {
    return fields.objects("keys", ClusterFile::readKey);
  }

  private static Member readMember(Fields fields) throws ConfigException {
    return new Member(
        fields.text("name"),
        fields.converted("kind", fields.text("kind"), Kind::of),
        fields.address("dns"),
        fields.address("peer"),
        fields.address("http"),
        fields.ips("alsoAt"));
  }

  private static Zone readZone(Fields fields) throws ConfigException {
    return new Zone(
        fields.optionalText("id"),
        fields.domain("name"),
        fields.optionalPath("seed"),
        fields.texts("notify", Addresses::parse),
        fields.optionalText("owner"));
  }

  private static Key readKey(Fields fields) throws ConfigException {
    return new Key(
        fields.domain("name"), fields.path("file"), grants(fields), fields.flag("transfer"));
  }

  static List<Grant> grants(Fields fields) throws ConfigException {
    return fields.objects("grants", grant -> new Grant(grant.domain("zone"), grant.text("rule")));
  }

  private void replace(Path file) throws IOException {
    AtomicFile.write(file, toBytes(file), "rw-r--r--");
  }

  /** What the file of that path has to have to say this. */
  byte[] toBytes(Path file) throws IOException {
    return Fields.bytes(toJson(file.toAbsolutePath().normalize().getParent()));
  }

  private ObjectNode toJson(Path folder) {
    ObjectNode json = Fields.JSON.createObjectNode();
    json.put("version", VERSION).put("name", name).put("minInSync", minInSync);
    var memberList = json.putArray("members");
    for (Member member : members) {
      ObjectNode entry = memberList.addObject();
      entry
          .put("name", member.name())
          .put("kind", member.kind().word())
          .put("dns", Addresses.format(member.dns()))
          .put("peer", Addresses.format(member.peer()))
          .put("http", Addresses.format(member.http()));
      Fields.putIps(entry, "alsoAt", member.alsoAt());
    }
    putZones(json, zones, folder, folder);
    var keyList = json.putArray("keys");
    for (Key key : keys) {
      ObjectNode entry = keyList.addObject().put("name", key.name().toString(true));
      entry.put("file", Fields.written(key.file(), folder, folder));
      putRights(entry, key.grants(), key.transfer());
    }
    queryLog.ifPresent(log ->
        json.putObject("queryLog").put("versions", log.versions()).put("sizeMiB", log.sizeMiB()));
    if (!options.equals(AnswerOptions.NONE)) {
      json.set("options", Fields.JSON.valueToTree(new TreeMap<>(options.values())));
    }
    return json;
  }

  /** What {@link #zones(Fields)} reads; paths as {@link Fields#written} has them. */
  static void putZones(ObjectNode json, List<Zone> zones, Path folder, Path root) {
    var list = json.putArray("zones");
    for (Zone zone : zones) {
      ObjectNode entry = list.addObject().put("name", zone.name().toString(true));
      zone.id().ifPresent(id -> entry.put("id", id));
      zone.seed().ifPresent(seed -> entry.put("seed", Fields.written(seed, folder, root)));
      zone.owner().ifPresent(owner -> entry.put("owner", owner));
      var notify = entry.putArray("notify");
      zone.notifyTargets().forEach(address -> notify.add(Addresses.format(address)));
    }
  }

  /** What a key may do. */
  static void putRights(ObjectNode entry, List<Grant> granted, boolean transfer) {
    var grants = entry.putArray("grants");
    for (Grant grant : granted) {
      grants.addObject().put("zone", grant.zone().toString(true)).put("rule", grant.rule());
    }
    entry.put("transfer", transfer);
  }

  private static List<InetSocketAddress> everywhere(
      List<Member> members, Function<Member, InetSocketAddress> port) {
    return members.stream().flatMap(member -> member.everywhere(port).stream()).toList();
  }

  private static void atMost(long most, long found, String field, String which) {
    if (found > most) {
      throw new IllegalArgumentException(
          "%s: expected at most %d %s, found %d".formatted(field, most, which, found));
    }
  }

  private static <T> void unique(String what, List<T> values, Function<T, Object> of) {
    Set<Object> seen = new HashSet<>();
    for (T value : values) {
      Object key = of.apply(value);
      if (!seen.add(key)) {
        String shown = key instanceof InetSocketAddress at ? Addresses.format(at) : key.toString();
        throw new IllegalArgumentException(what + " " + shown + " is there twice");
      }
    }
  }
}
