package dev.zonekeeper.elect.kubernetes;

import dev.zonekeeper.elect.Json;
import dev.zonekeeper.elect.Log;
import dev.zonekeeper.elect.Nomination;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * A person says who leads: a key of a ConfigMap has the name of the pod. Nobody else may take the
 * lease then, and who has it gives it up first, so that there are never two.
 */
public final class ByHand implements Nomination, AutoCloseable {
  /** Nothing else tells that a watch leads nowhere, and nobody may lead meanwhile. */
  private static final Duration WATCH = Duration.ofSeconds(10);

  /** Of a pod. What is said of a longer one would not fit into an annotation. */
  private static final int LONGEST_NAME = 253;

  private final String configMap;
  private final String key;
  private final String self;
  private final Watched watched;

  /**
   * The choice is watched until this is closed.
   *
   * @param self the name that means this replica
   * @param onChange told when the choice may be another one
   */
  public ByHand(
      Api api,
      String namespace,
      String configMap,
      String key,
      String self,
      Duration retry,
      Runnable onChange,
      Log log) {
    this.configMap = configMap;
    this.key = key;
    this.self = self;
    String collection = "/api/v1/namespaces/" + namespace + "/configmaps";
    this.watched = new Watched(api, collection, configMap, WATCH, retry, onChange, log);
    watched.start();
  }

  @Override
  public Optional<String> objection() {
    watched.tend();
    if (!watched.isKnown()) {
      return Optional.of("configmap " + configMap + " has not been read yet");
    }
    return objection(watched.latest());
  }

  @Override
  public Optional<String> objectionAfterAsking() {
    try {
      return objection(watched.read());
    } catch (IOException e) {
      return Optional.of("configmap " + configMap + " cannot be read: " + e.getMessage());
    }
  }

  @Override
  public boolean excludes(String name) {
    return watched.isKnown() && watched.latest().filter(it -> chosen(it).equals(name)).isEmpty();
  }

  @Override
  public boolean isSetUp() {
    return watched.isKnown();
  }

  private String chosen(Json object) {
    return object.get("data").get(key).text().strip();
  }

  private Optional<String> objection(Optional<Json> object) {
    if (object.isEmpty()) {
      return Optional.of("there is no configmap " + configMap + " to say who leads");
    }
    String chosen = chosen(object.get());
    if (chosen.equals(self)) {
      return Optional.empty();
    }
    String where = "\"%s\" in configmap %s".formatted(key, configMap);
    return Optional.of(
        chosen.isEmpty()
            ? where + " is empty: nobody leads"
            : where + " names " + chosen.substring(0, Math.min(chosen.length(), LONGEST_NAME)));
  }

  @Override
  public void close() {
    watched.close();
  }
}
