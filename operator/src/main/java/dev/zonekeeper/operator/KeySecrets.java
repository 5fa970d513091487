package dev.zonekeeper.operator;

import dev.zonekeeper.dns.TsigKey;
import dev.zonekeeper.operator.resource.DnsZoneSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys that people have put into Secrets. Many zones that come at once do not each ask for the
 * same one.
 */
final class KeySecrets {
  private static final Duration FRESH = Duration.ofSeconds(1);
  private static final Duration SOON = Duration.ofSeconds(2);

  private final KubernetesClient client;
  private final Map<Where, Read> recent = new ConcurrentHashMap<>();

  private record Where(String namespace, DnsZoneSpec.Key key) {}

  private record Read(TsigKey key, long at) {}

  KeySecrets(KubernetesClient client) {
    this.client = client;
  }

  /**
   * As it was a moment ago.
   *
   * @throws NotReady there is none
   */
  TsigKey of(String namespace, DnsZoneSpec.Key from) throws NotReady {
    long now = System.nanoTime();
    recent.values().removeIf(read -> now - read.at > FRESH.toNanos());
    Where where = new Where(namespace, from);
    Read last = recent.get(where);
    if (last == null) {
      last = new Read(read(namespace, from), now);
      recent.put(where, last);
    }
    return last.key;
  }

  private TsigKey read(String namespace, DnsZoneSpec.Key from) throws NotReady {
    Secret secret = client.secrets().inNamespace(namespace).withName(from.name()).get();
    String data =
        secret == null || secret.getData() == null ? null : secret.getData().get(from.key());
    if (data == null) {
      throw new NotReady(
          "KeyNotFound",
          "Secret %s has no %s; expected a key in BIND's syntax".formatted(from.name(), from.key()),
          SOON);
    }
    try {
      return TsigKey.parse(new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8))
          .getFirst();
    } catch (IllegalArgumentException | java.util.NoSuchElementException _) {
      throw new NotReady(
          "KeyNotFound",
          "%s of Secret %s is no key in BIND's syntax".formatted(from.key(), from.name()));
    }
  }
}
