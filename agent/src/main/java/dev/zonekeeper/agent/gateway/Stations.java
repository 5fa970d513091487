package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.gateway.Updates.Station;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Where the time of an update goes at the leader, from its arrival to its commit. */
final class Stations {

  private final Map<Station, Timer> timers = new EnumMap<>(Station.class);

  Stations(MeterRegistry registry) {
    for (Station station : Station.values()) {
      timers.put(
          station,
          Timer.builder("zonekeeper_update_station_seconds")
              .description("What an update that the leader took waited for, and how long")
              .tag("station", station.name().toLowerCase(Locale.ROOT))
              .register(registry));
    }
  }

  /** An update has arrived; whom to tell how it goes on. */
  Updates.Progress start() {
    return new Updates.Progress() {
      private long last = System.nanoTime();

      @Override
      public void passed(Station station, long nanoTime) {
        timers.get(station).record(Math.max(0, nanoTime - last), TimeUnit.NANOSECONDS);
        last = nanoTime;
      }
    };
  }
}
