package dev.zonekeeper.kubernetes;

import dev.zonekeeper.dns.Copies;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.Closeable;
import java.util.Map;
import java.util.Optional;

/**
 * A ConfigMap that says what the cluster shall be, with its seeds, and the Secret with the clients'
 * keys that go with it, as the API server has them: what the kubelet mounts, up to a minute
 * earlier. There are two such pairs: the chart's, and what was added by command.
 */
final class ClusterObjects implements Closeable {
  /** The one field by which a Role lets somebody list and watch objects of certain names alone. */
  private static final String NAME = "metadata.name";

  /**
   * One of the two.
   *
   * @param files by name; those of a Secret in base 64
   */
  record Held(String uid, Map<String, String> files) {
    private static Held of(HasMetadata object, Map<String, String> data) {
      return new Held(
          String.valueOf(object.getMetadata().getUid()), data == null ? Map.of() : data);
    }

    /** Takes a copy of the map. */
    Held {
      files = Copies.of(files);
    }

    /** Without the contents: they may be secrets. */
    @Override
    public String toString() {
      return uid + files.keySet();
    }
  }

  /** Both, at one moment. */
  record Told(Held configMap, Held keys) {}

  private final Reflector<ConfigMap, Held> configMap;
  private final Reflector<Secret, Held> keys;

  /**
   * Does nothing yet.
   *
   * @param configMap the name of the ConfigMap
   * @param secret the name of the Secret
   */
  ClusterObjects(Api api, String namespace, String configMap, String secret) {
    this.configMap =
        new Reflector<>(
            api,
            "ConfigMap " + configMap,
            () -> api.client().configMaps().inNamespace(namespace).withField(NAME, configMap),
            object -> Held.of(object, object.getData()),
            Reflector.LIST_AGAIN);
    this.keys =
        new Reflector<>(
            api,
            "Secret " + secret,
            () -> api.client().secrets().inNamespace(namespace).withField(NAME, secret),
            object -> Held.of(object, object.getData()),
            Reflector.LIST_AGAIN);
  }

  /** Has the callback called whenever one of them has changed; it must not block. */
  void onChange(Runnable listener) {
    configMap.onChange(listener);
    keys.onChange(listener);
  }

  /** Begins to follow them; returns at once. */
  void start() {
    configMap.start();
    keys.start();
  }

  /** Both; empty while the API server does not answer, does not let us, or has not both. */
  Optional<Told> now() {
    if (!configMap.isAnswered() || !keys.isAnswered()) {
      return Optional.empty();
    }
    return only(configMap).flatMap(file -> only(keys).map(secrets -> new Told(file, secrets)));
  }

  /** The uid of the ConfigMap as last seen, for events about it. */
  Optional<String> uid() {
    return only(configMap).map(Held::uid);
  }

  private static Optional<Held> only(Reflector<?, Held> of) {
    return of.now().values().stream().findAny();
  }

  @Override
  public void close() {
    configMap.close();
    keys.close();
  }
}
