package dev.zonekeeper.campaign.subject;

import dev.zonekeeper.campaign.fault.Injection;
import dev.zonekeeper.campaign.fault.WrongAnswer;
import dev.zonekeeper.cluster.config.AtomicFile;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.xbill.DNS.Name;

/** What an operator changes of a cluster while it is at work: its file, by hand or by command. */
final class ClusterChanges {
  private static final Name DAMAGED = Name.fromConstantString("damaged.test.");
  private static final List<String> NO_ZONES =
      List.of("", "damaged", "@ 60 SOA ns. mail. (1 3600", "\0\0\0");

  /** Stands for a zone that is there. */
  private static final String ANY = "ANY";

  private static final List<List<String>> WRONG =
      List.of(
          List.of("key", "add", "wrong", "--zone", ANY, "--rule", "zonesub NOSUCHTYPE"),
          List.of("key", "add", "wrong", "--zone", "no-such-zone.test"),
          List.of("key", "remove", "no-such-key"),
          List.of("zone", "remove", "no-such-zone.test"),
          List.of("zone", "add", "wrong.test", "--file", "/dev/null"));

  private final Cluster cluster;

  /** The members' keys until now. */
  private final AtomicInteger keys = new AtomicInteger();

  private volatile TsigKey newest;

  ClusterChanges(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Other copies of each update than until now: as few as can be, or all. */
  Injection minInSync(RandomGenerator random) throws IOException {
    ClusterFile file = cluster.file();
    int before = file.minInSync();
    int next = random.nextBoolean() ? 1 : file.primaries().size();
    cluster.edit(now -> now.withMinInSync(next));
    return new Injection(next + " copies", () -> cluster.edit(now -> now.withMinInSync(before)));
  }

  /** A primary that the file does not name for a while; empty if it cannot do without one. */
  Optional<Injection> drop(Member member) throws IOException {
    ClusterFile file = cluster.file();
    Optional<ClusterFile.Member> entry = file.member(member.name());
    if (entry.isEmpty() || file.primaries().size() <= file.minInSync()) {
      return Optional.empty();
    }
    String target = member.shown();
    cluster.edit(now ->
        now.withMembers(now.members().stream().filter(m -> !m.equals(entry.get())).toList()));
    return Optional.of(
        new Injection(
            target,
            () ->
                cluster.edit(now -> {
                  boolean wasReplaced =
                      now.members().stream().anyMatch(m -> m.dns().equals(entry.get().dns()));
                  return wasReplaced || !cluster.members().contains(member)
                      ? now
                      : now.withMembers(
                          Stream.concat(now.members().stream(), entry.stream()).toList());
                })));
  }

  /** A client's key that the file does not name for a while. */
  Optional<Injection> dropKey(RandomGenerator random) throws IOException {
    List<ClusterFile.Key> keys =
        cluster.file().keys().stream()
            .filter(key -> !key.name().toString(true).equals(CommandDesk.KEY))
            .toList();
    if (keys.size() < 2) {
      return Optional.empty(); // a file without keys may be one that a program has damaged
    }
    int place = 1 + random.nextInt(keys.size() - 1); // the first may change the zone that passes
    ClusterFile.Key key = keys.get(place);
    cluster.edit(now ->
        now.withKeys(now.keys().stream().filter(k -> !k.name().equals(key.name())).toList()));
    return Optional.of(
        new Injection(
            "key " + key.name(),
            () ->
                cluster.edit(now -> {
                  List<ClusterFile.Key> all = new ArrayList<>(now.keys());
                  all.add(Math.min(place, all.size()), key);
                  return now.withKeys(all);
                })));
  }

  /**
   * The next of three steps: members take a new key, too, then sign with it, then do without the
   * old one. Between two steps all of them have the time to read the file.
   */
  Injection nextClusterKey() throws IOException {
    Path keyFile = cluster.folder().resolve("keys").resolve("cluster.key");
    List<TsigKey> now = TsigKey.read(keyFile);
    TsigKey first = now.getFirst();
    List<TsigKey> next;
    if (now.size() == 1) {
      newest = TsigKey.generate("members-" + keys.incrementAndGet(), new SecureRandom());
      next = List.of(first, newest);
    } else {
      next = first.equals(newest) ? List.of(newest) : now.reversed();
    }
    String text = next.stream().map(TsigKey::statement).collect(Collectors.joining("\n"));
    AtomicFile.write(keyFile, text.getBytes(StandardCharsets.UTF_8), "rw-------");
    return new Injection(
        next.stream().map(key -> key.name().toString(true)).collect(Collectors.joining(", ")),
        () -> {});
  }

  /**
   * Something that is refused.
   *
   * @throws WrongAnswer it is not
   */
  Optional<Injection> askForWhatCannotBe(RandomGenerator random)
      throws IOException, InterruptedException {
    String zone = cluster.file().zones().getFirst().name().toString(true);
    List<String> command =
        WRONG.get(random.nextInt(WRONG.size())).stream()
            .map(word -> word.equals(ANY) ? zone : word)
            .toList();
    try {
      cluster.run(command);
    } catch (IOException refused) {
      return Optional.of(new Injection(String.join(" ", command), () -> {}));
    }
    throw new WrongAnswer("it was taken: " + String.join(" ", command));
  }

  /**
   * The seeds of the zones that stay are written over or deleted, which nobody should notice; and
   * the file asks for a zone with such a seed, which must hinder nobody.
   */
  Optional<Injection> damageSeeds(RandomGenerator random) throws IOException {
    ClusterFile file = cluster.file();
    if (file.zone(DAMAGED).isPresent()) {
      return Optional.empty();
    }
    Path seed = cluster.folder().resolve("seeds").resolve("damaged.zone");
    Files.writeString(seed, NO_ZONES.get(random.nextInt(NO_ZONES.size())));
    Map<Path, byte[]> good = new HashMap<>();
    for (ClusterFile.Zone zone : file.zones()) {
      if (!zone.name().equals(CommandDesk.ZONE)) {
        Path its = zone.seed().orElseThrow();
        good.put(its, Files.readAllBytes(its));
        Files.delete(its);
        if (random.nextBoolean()) {
          Files.copy(seed, its);
        }
      }
    }
    ClusterFile.Zone wish = new ClusterFile.Zone(DAMAGED, Optional.of(seed), List.of());
    cluster.edit(
        now -> now.withZones(Stream.concat(now.zones().stream(), Stream.of(wish)).toList()));
    return Optional.of(
        new Injection(
            "all",
            () -> {
              for (Map.Entry<Path, byte[]> one : good.entrySet()) {
                Files.write(one.getKey(), one.getValue());
              }
              cluster.edit(now ->
                  now.withZones(
                      now.zones().stream().filter(zone -> !zone.name().equals(DAMAGED)).toList()));
            }));
  }
}
