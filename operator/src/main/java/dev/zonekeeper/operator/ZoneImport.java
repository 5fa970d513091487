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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Master;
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

  /** Half a million small records. */
  private static final long MOST_OCTETS = 128 << 20;

  private static final Duration LATER = Duration.ofSeconds(30);

  private final Clusters clusters;
  private final KubernetesClient client;

  ZoneImport(Clusters clusters, KubernetesClient client) {
    this.clusters = clusters;
    this.client = client;
  }

  /**
   * Brings it all.
   *
   * @return what the server does not want of it
   * @throws NotReady what it is to come from is not there, or cannot be read
   */
  Map<SetKey, Refusal> bring(DnsZone zone, Name name, NameServer to)
      throws NotReady, ServerFailure {
    DnsZoneSpec.Import from = zone.getSpec().importFrom();
    String namespace = zone.getMetadata().getNamespace();
    List<Record> records = new ArrayList<>();
    if (from.server() != null) {
      transfer(namespace, from.server(), name, records);
    } else {
      read(namespace, from.configMap(), name, records);
    }
    List<Claim> claims = claims(name, records);
    Declared declared = Declared.of(name, claims);
    Optional<SOARecord> head = head(records, to.soa(name));
    Map<SetKey, Refusal> refused = new HashMap<>();
    int before;
    do {
      // What is refused may be wanted when more is there: a mail server's address, for instance.
      before = refused.isEmpty() ? Integer.MAX_VALUE : refused.size();
      Difference left =
          Difference.of(name, declared, Kept.NOTHING, _ -> true, to.copy(name, declared.names()));
      refused.clear();
      refused.putAll(left.inTheWay());
      refused.putAll(Delivery.send(to, name, left.changes(), head));
      head = Optional.empty();
    } while (!refused.isEmpty() && refused.size() < before);
    for (Claim claim : claims) {
      Optional.ofNullable(declared.refused().get(claim.by()))
          .ifPresent(why -> refused.put(claim.key(), why));
    }
    return refused;
  }

  /** Only a server that answers is asked for all it has, and not for more than can be held. */
  private void transfer(
      String namespace, DnsZoneSpec.Server server, Name name, List<Record> records)
      throws NotReady {
    try {
      NameServer from = clusters.outside(namespace, server.address(), server.keySecret());
      var _ = from.soa(name);
      Room room = new Room(MOST_OCTETS);
      from.transfer(
          name,
          record -> {
            room.take(record);
            records.add(record);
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

  private static List<Claim> claims(Name name, List<Record> records) {
    Map<SetKey, List<Record>> sets = new LinkedHashMap<>();
    for (Record record : records) {
      boolean isData = record.getType() != Type.SOA && !OF_SIGNATURES.contains(record.getType());
      if (isData && record.getName().subdomain(name)) {
        sets.computeIfAbsent(new SetKey(record.getName(), record.getType()), _ -> new ArrayList<>())
            .add(record);
      }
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
