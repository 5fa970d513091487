package dev.zonekeeper.kubernetes;

import dev.zonekeeper.cluster.config.ConfigException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The data of a ConfigMap or a Secret that several may change at once: each change is made to what
 * the others have left, and the API server takes it only while that is still so. The object itself
 * is the chart's, and so are its labels.
 */
final class SharedObject<T extends HasMetadata> {
  private static final int FORBIDDEN = 403;

  /** A request without an answer is asked after for so long. */
  private static final Duration ASK_AFTER = Duration.ofSeconds(5);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  private final Api api;
  private final String namespace;
  private final String what;
  private final Supplier<T> get;
  private final Function<T, Map<String, String>> data;
  private final BiFunction<T, Map<String, String>, T> withData;

  private SharedObject(
      Api api,
      String namespace,
      String what,
      Supplier<T> get,
      Function<T, Map<String, String>> data,
      BiFunction<T, Map<String, String>, T> withData) {
    this.api = api;
    this.namespace = namespace;
    this.what = what;
    this.get = get;
    this.data = data;
    this.withData = withData;
  }

  static SharedObject<ConfigMap> configMap(Api api, String namespace, String name) {
    return new SharedObject<>(
        api,
        namespace,
        "ConfigMap " + name,
        () -> api.client().configMaps().inNamespace(namespace).withName(name).get(),
        ConfigMap::getData,
        (object, next) -> new ConfigMapBuilder(object).withData(next).build());
  }

  /** Its data is in base 64. */
  static SharedObject<Secret> secret(Api api, String namespace, String name) {
    return new SharedObject<>(
        api,
        namespace,
        "Secret " + name,
        () -> api.client().secrets().inNamespace(namespace).withName(name).get(),
        Secret::getData,
        (object, next) -> new SecretBuilder(object).withData(next).build());
  }

  /** A change of the data. */
  @FunctionalInterface
  interface Change {
    /**
     * The data after the change; asked for anew when somebody else was faster.
     *
     * @throws ConfigException the change cannot be made
     */
    Map<String, String> apply(Map<String, String> now) throws IOException, ConfigException;
  }

  /**
   * The data as it is now.
   *
   * @throws IOException the API server does not answer, does not let us, or has no such object; the
   *     message says which
   */
  Map<String, String> read() throws IOException {
    return dataOf(there());
  }

  /**
   * Changes the data.
   *
   * @return what it is now
   * @throws ConfigException the change cannot be made, and nothing was changed
   * @throws OutcomeUnknown nobody can say whether it was changed
   * @throws IOException nothing was changed
   */
  Map<String, String> change(Change change) throws IOException, ConfigException {
    Pause pause = new Pause(FIRST_PAUSE, LONGEST_PAUSE);
    T now = there();
    while (true) {
      Map<String, String> next = change.apply(dataOf(now));
      try {
        replace(now, next);
        return next;
      } catch (ApiFailure failure) {
        if (!failure.isConflict() && !failure.isUnanswered()) {
          throw failure;
        }
        take(pause);
        now = failure.isUnanswered() ? thereAfter(failure, pause) : there();
      }
      if (dataOf(now).equals(next)) {
        return next; // done, though the answer was lost
      }
    }
  }

  /** The API server refuses it when the object is not of this version any more. */
  private void replace(T object, Map<String, String> next) throws IOException {
    T wanted = withData.apply(object, next);
    T _ =
        api.call(
            "change " + what, () -> api.client().resource(wanted).inNamespace(namespace).update());
  }

  private T there() throws IOException {
    try {
      return Optional.ofNullable(api.call("read " + what, get::get))
          .orElseThrow(() ->
              new IOException(
                  "there is no %s in namespace %s; the operator makes it, or the chart of this version: helm upgrade"
                      .formatted(what, namespace)));
    } catch (ApiFailure failure) {
      if (failure.code() == FORBIDDEN) {
        throw new IOException(
            failure.getMessage() + "; the chart of this version gives that right: helm upgrade",
            failure);
      }
      throw failure;
    }
  }

  private T thereAfter(ApiFailure silence, Pause pause) throws IOException {
    long since = System.nanoTime();
    while (true) {
      try {
        return there();
      } catch (ApiFailure away) {
        if (System.nanoTime() - since > ASK_AFTER.toNanos()) {
          throw new OutcomeUnknown(
              silence.getMessage() + "; whether it was done is seen when the API server answers",
              silence);
        }
        take(pause);
      }
    }
  }

  private Map<String, String> dataOf(T object) {
    return Optional.ofNullable(data.apply(object)).orElse(Map.of());
  }

  private static void take(Pause pause) throws InterruptedIOException {
    try {
      pause.take();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
