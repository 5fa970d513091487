package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.dns.ClusterKeys;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** With the real named-checkzone. */
class SlowZonesTest {
  private static final String ENDLESS = "$GENERATE 1-2000000000 x A 192.0.2.1\n";
  private static final String LARGER = "; of no weight\n".repeat(100);
  private static final Duration ALLOWANCE = Duration.ofSeconds(2);

  @TempDir Path folder;
  private ZoneFiles files;
  private SlowZones slow;
  private long now;
  private Duration eachTry = Duration.ZERO;

  @BeforeEach
  void open() throws Exception {
    Files.createDirectories(folder.resolve("dyn"));
    files = new ZoneFiles(folder, Clock.systemUTC());
    slow =
        new SlowZones(
            NamedTools.of(NamedFixture.named()), files, ALLOWANCE, () -> now += eachTry.toNanos());
  }

  @Test
  void theZoneThatTakesLongIsLeftOutThoughOthersAreLarger() throws Exception {
    ZoneSpec large = zone("large.example.", LARGER);
    ZoneSpec endless = zone("-endless.example.", ENDLESS);
    Serving all = serving(large, endless);

    assertThat(slow.find(all.zones())).contains(endless.zone());

    assertThat(slow.leaveOut(all)).isEqualTo(with(all, large));
    assertThat(slow.find(all.zones())).as("one more").isEmpty();
    Serving madeAnew = with(all, large, endless.withId("another"));
    assertThat(slow.leaveOut(madeAnew)).isEqualTo(madeAnew);
    assertThat(slow.forget(endless.zone())).isTrue();
    assertThat(slow.leaveOut(all)).isEqualTo(all);
  }

  @Test
  void noTryBeginsAfterTheAllowance() throws Exception {
    eachTry = ALLOWANCE;

    assertThat(slow.find(List.of(zone("large.example.", LARGER), zone("x.example.", ENDLESS))))
        .isEmpty();
  }

  @Test
  void theCatalogAndZonesThatAreDamagedOrGoneAreNotSlow() throws Exception {
    ZoneSpec gone = zone("gone.example.", "");
    Files.delete(files.file(gone.zone()));
    List<ZoneSpec> zones =
        List.of(zone(ZoneSpec.CATALOG.toString(), ENDLESS), zone("bad.example.", "("), gone);

    assertThat(slow.find(zones)).isEmpty();
  }

  private ZoneSpec zone(String name, String lines) throws IOException {
    ZoneSpec zone = new ZoneSpec(Name.fromConstantString(name), List.of(), List.of());
    Files.writeString(
        files.file(zone.zone()), "$TTL 60\n@ SOA ns. me. 1 60 60 60 60\n@ NS ns.\n" + lines);
    return zone;
  }

  private static Serving serving(ZoneSpec... zones) {
    TsigKey key = TsigKey.generate("cluster", new SecureRandom());
    return new Serving(new ClusterKeys(List.of(key)), List.of(zones), List.of());
  }

  private static Serving with(Serving other, ZoneSpec... zones) {
    return new Serving(other.members(), List.of(zones), other.keys());
  }
}
