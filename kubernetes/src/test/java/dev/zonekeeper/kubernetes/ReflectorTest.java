package dev.zonekeeper.kubernetes;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.time.Duration;
import java.util.Map;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

/** On a real API server, as a service account with the rights of the chart's Role. */
@WithApiServer
class ReflectorTest {
  private static final String NS = ControlPlane.NAMESPACE;
  private static final Duration SOON = Duration.ofSeconds(20);

  private final ControlPlane plane;

  ReflectorTest(ControlPlane plane) {
    this.plane = plane;
  }

  @Test
  void whoHasNoRightsAnyMoreIsStillToldByTheWatchOfBefore() throws Exception {
    try (Api admin = plane.admin();
        Api api = Api.of(plane.as(ControlPlane.AGENT, plane.port()), Duration.ofSeconds(2));
        Reflector<ConfigMap, Map<String, String>> reflector =
            new Reflector<>(
                api,
                "ConfigMap demo",
                () -> api.client().configMaps().inNamespace(NS).withField("metadata.name", "demo"),
                ConfigMap::getData,
                Duration.ofMillis(100))) {
      plane.grantTheChartsRole(admin);
      put(admin, "one");
      reflector.start();

      // There is no watch of before if the rights go between a list and its watch.
      await()
          .atMost(SOON.multipliedBy(5))
          .pollInSameThread()
          .ignoreException(ConditionTimeoutException.class)
          .untilAsserted(() -> isToldWithoutRights(admin, reflector));

      put(admin, "three");
      awaitContent(reflector, "three");
    }
  }

  private void isToldWithoutRights(Api admin, Reflector<ConfigMap, Map<String, String>> reflector)
      throws Exception {
    put(admin, "one");
    awaitContent(reflector, "one");
    await().atMost(SOON).until(reflector::isAnswered);
    plane.revokeTheChartsRole(admin);
    try {
      await().atMost(SOON).until(() -> !reflector.isAnswered());
      put(admin, "two");
      awaitContent(reflector, "two");
    } finally {
      plane.grantTheChartsRole(admin);
    }
  }

  private static void put(Api admin, String content) {
    admin
        .client()
        .configMaps()
        .inNamespace(NS)
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withName("demo")
                .endMetadata()
                .withData(Map.of("content", content))
                .build())
        .createOr(NonDeletingOperation::update);
  }

  private static void awaitContent(
      Reflector<ConfigMap, Map<String, String>> reflector, String content) {
    Map<String, Map<String, String>> wanted = Map.of("demo", Map.of("content", content));
    await().atMost(SOON).until(() -> reflector.now().equals(wanted));
  }
}
