package dev.zonekeeper.operator;

import dev.zonekeeper.operator.content.Claim;
import dev.zonekeeper.operator.content.Declared;
import dev.zonekeeper.operator.content.Difference;
import dev.zonekeeper.operator.content.Kept;
import dev.zonekeeper.operator.content.Refusal;
import dev.zonekeeper.operator.content.Room;
import dev.zonekeeper.operator.content.SetKey;
import dev.zonekeeper.operator.resource.DnsZone;
import dev.zonekeeper.operator.resource.DnsZoneSpec;
import dev.zonekeeper.operator.server.NameServer;
import dev.zonekeeper.operator.server.ServerFailure;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Master;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Type;

/** Brings the content of a zone that exists into a new one. Done twice it changes nothing more. */
final class ZoneImport {
  /** What belongs to keys that the new primary does not have. */
  private static final Set<Integer> OF_SIGNATURES =
      Set.of(
          Type.RRSIG, Type.NSEC, Type.NSEC3, Type.NSEC3PARAM, Type.DNSKEY, Type.CDS, Type.CDNSKEY);

  private static final Duration LATER = Duration.ofSeconds(30);

  /** Records that are compared and sent together: that takes some kilobytes for each. */
  private static final int OF_A_PART = 10_000;

  /**
   * Record sets that may be left out: each that is refused takes updates of its own, and others
   * wait.
   */
  private static final int MOST_MISSING = 1_000;

  private final Clusters clusters;
  private final KubernetesClient client;

  /** Few zones at a time: all records of each are in memory. */
  private final Shares ofServers;

  private final Shares ofFiles;

  ZoneImport(Resources resources, Clusters clusters, KubernetesClient client) {
    this.clusters = clusters;
    this.client = client;
    this.ofServers = new Shares(resources, 1);
    this.ofFiles = new Shares(resources, 2, 1);
  }

  /**
   * Record sets that are not in the zone.
   *
   * @param some of them
   * @param why for the first
   */
  record Missing(int count, List<SetKey> some, String why) {
    private static Optional<Missing> of(SortedMap<SetKey, String> all) {
      return Optional.ofNullable(all.firstEntry())
          .map(first ->
              new Missing(
                  all.size(), all.keySet().stream().limit(SetKey.SOME).toList(), first.getValue()));
    }

    private Missing and(Missing more) {
      return new Missing(
          count + more.count, Stream.concat(some.stream(), more.some.stream()).toList(), why);
    }
  }

  /**
   * Brings it all. What the zone has already stays, but for its SOA record and its name servers.
   *
   * @param read is told how many records there are, before the first is sent
   * @throws NotReady what it is to come from is not there, or cannot be read
   */
  Optional<Missing> bring(DnsZone zone, Name name, NameServer to, IntConsumer read)
      throws NotReady, ServerFailure {
    DnsZoneSpec.Import from = zone.getSpec().importFrom();
    String namespace = zone.getMetadata().getNamespace();
    SOARecord _ = to.soa(name); // nothing is read for a zone that is not served yet
    Shares places = from.server() == null ? ofFiles : ofServers;
    return places.with(
        zone,
        () -> {
          List<Record> records = new ArrayList<>();
          if (from.server() != null) {
            transfer(namespace, from.server(), name, records);
          } else {
            read(namespace, from.configMap(), name, records);
          }
          read.accept(records.size());
          return send(records, name, to);
        });
  }

  private static Optional<Missing> send(List<Record> records, Name name, NameServer to)
      throws NotReady, ServerFailure {
    Set<SetKey> replaced = nameServers(name, to);
    Map<SetKey, Refusal> ofHead = Delivery.sendHead(to, name, now -> head(records, now));
    List<List<Record>> parts = parts(records, name);
    List<Missing> missing = List.of();
    int before;
    do {
      // What is refused may be wanted when more is there: a mail server's address, for instance.
      before = missing.isEmpty() ? Integer.MAX_VALUE : count(missing);
      missing = new ArrayList<>();
      for (Iterator<List<Record>> part = parts.iterator(); part.hasNext(); ) {
        send(part.next(), name, to, replaced).ifPresentOrElse(missing::add, part::remove);
        if (count(missing) > MOST_MISSING) {
          throw new NotReady(
              "ImportFailed",
              "more than %d record sets would be left out, such as %s: %s"
                  .formatted(
                      MOST_MISSING, missing.getFirst().some.getFirst(), missing.getFirst().why),
              NotReady.LONG);
        }
      }
    } while (!missing.isEmpty() && count(missing) < before);
    return Stream.concat(Missing.of(inWords(ofHead)).stream(), missing.stream())
        .reduce(Missing::and);
  }

  private static int count(List<Missing> missing) {
    return missing.stream().mapToInt(Missing::count).sum();
  }

  private static Optional<Missing> send(
      List<Record> part, Name name, NameServer to, Set<SetKey> replaced) throws ServerFailure {
    List<Claim> claims = claims(part);
    Declared declared = Declared.of(name, claims);
    Difference left =
        Difference.of(
            name,
            declared,
            Kept.NOTHING,
            replaced::contains,
            to.copy(name, declared.names(), Kept.NOTHING));
    SortedMap<SetKey, String> missing =
        inWords(Delivery.send(to, name, left.changes(), MOST_MISSING));
    for (SetKey key : left.inTheWay().keySet()) {
      missing.put(key, "the zone has other records there already, and they stay");
    }
    for (Claim claim : claims) {
      Optional.ofNullable(declared.refused().get(claim.by()))
          .ifPresent(why -> missing.put(claim.key(), why.message()));
    }
    return Missing.of(missing);
  }

  private static SortedMap<SetKey, String> inWords(Map<SetKey, Refusal> refused) {
    SortedMap<SetKey, String> words = new TreeMap<>();
    refused.forEach((key, why) -> words.put(key, why.message()));
    return words;
  }

  /** What a zone is made with: its NS records, and the addresses of those servers. */
  private static Set<SetKey> nameServers(Name name, NameServer at) throws ServerFailure {
    Set<SetKey> sets = new HashSet<>(Set.of(new SetKey(name, Type.NS)));
    at.transfer(
        name,
        record -> {
          if (record instanceof NSRecord server && server.getName().equals(name)) {
            sets.add(new SetKey(server.getTarget(), Type.A));
            sets.add(new SetKey(server.getTarget(), Type.AAAA));
          }
        });
    return sets;
  }

  /** The zone's data, with all records of a name in one part. */
  private static List<List<Record>> parts(List<Record> records, Name name) {
    List<Record> data =
        records.stream()
            .filter(one -> one.getType() != Type.SOA && !OF_SIGNATURES.contains(one.getType()))
            .filter(one -> one.getName().subdomain(name))
            .sorted(Comparator.comparing(Record::getName))
            .toList();
    List<List<Record>> parts = new ArrayList<>();
    for (int from = 0; from < data.size(); from += parts.getLast().size()) {
      int to = Math.min(from + OF_A_PART, data.size());
      while (to < data.size() && data.get(to).getName().equals(data.get(to - 1).getName())) {
        to++;
      }
      parts.add(data.subList(from, to));
    }
    return parts;
  }

  /** Only a server that answers is asked for all it has, and not for more than can be held. */
  private void transfer(
      String namespace, DnsZoneSpec.Server server, Name name, List<Record> records)
      throws NotReady {
    try {
      NameServer from = clusters.outside(namespace, server.address(), server.keySecret());
      var _ = from.soa(name);
      Room room = new Room(Room.LARGEST);
      from.transfer(
          name,
          record -> {
            if (!OF_SIGNATURES.contains(record.getType())) {
              records.add(room.take(record));
            }
          });
    } catch (ServerFailure failure) {
      throw new NotReady("ImportFailed", failure.getMessage(), LATER);
    }
  }

  private void read(String namespace, DnsZoneSpec.Key from, Name name, List<Record> records)
      throws NotReady {
    ConfigMap map = client.configMaps().inNamespace(namespace).withName(from.name()).get();
    String text = map == null || map.getData() == null ? null : map.getData().get(from.key());
    if (text == null) {
      throw new NotReady(
          "ImportFailed", "ConfigMap %s has no %s".formatted(from.name(), from.key()));
    }
    try (Master file =
        new Master(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), name)) {
      file.disableIncludes(true); // an error, or its records would be missing without a word
      file.expandGenerate(false);
      for (Record record = file.nextRecord(); record != null; record = file.nextRecord()) {
        records.add(record);
      }
      if (file.generators().hasNext()) {
        throw new NotReady("ImportFailed", "$GENERATE is not taken: write the records out");
      }
    } catch (IOException wrong) {
      throw new NotReady(
          "ImportFailed",
          "%s of ConfigMap %s is no zone file: %s"
              .formatted(from.key(), from.name(), wrong.getMessage()));
    }
  }

  private static List<Claim> claims(List<Record> records) {
    Map<SetKey, List<Record>> sets = new LinkedHashMap<>();
    for (Record record : records) {
      sets.computeIfAbsent(new SetKey(record.getName(), record.getType()), _ -> new ArrayList<>())
          .add(record);
    }
    return sets.entrySet().stream()
        .map(set ->
            new Claim(
                "importFrom " + set.getKey(),
                set.getKey(),
                set.getValue().getFirst().getTTL(),
                set.getValue()))
        .toList();
  }

  private static Optional<SOARecord> head(List<Record> records, SOARecord now) {
    return records.stream()
        .filter(SOARecord.class::isInstance)
        .map(SOARecord.class::cast)
        .findFirst()
        .map(soa ->
            new SOARecord(
                now.getName(),
                DClass.IN,
                soa.getTTL(),
                soa.getHost(),
                soa.getAdmin(),
                now.getSerial() + 1,
                soa.getRefresh(),
                soa.getRetry(),
                soa.getExpire(),
                soa.getMinimum()));
  }
}
