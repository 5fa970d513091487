package dev.zonekeeper.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.operator.resource.DnsZone;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TombstonesTest {
  private final DnsZone stillListed = zone("1");
  private Instant now = Instant.EPOCH;
  private final Tombstones tombstones = new Tombstones(() -> Stream.of(stillListed), () -> now);

  @Test
  void a_deletion_is_remembered_for_as_long_as_the_cache_lists_the_resource() {
    DnsZone gone = zone("2");
    DnsZone recent = zone("3");
    tombstones.deleted(stillListed);
    tombstones.deleted(gone);

    now = now.plus(Duration.ofHours(1));
    tombstones.deleted(recent);

    assertThat(Stream.of(stillListed, gone, recent).filter(tombstones::isThere))
        .singleElement()
        .isSameAs(gone);
  }

  @Test
  void what_a_restored_store_brings_back_is_there_again() {
    tombstones.deleted(stillListed);
    tombstones.created(stillListed);

    assertThat(tombstones.isThere(stillListed)).isTrue();
  }

  private static DnsZone zone(String id) {
    DnsZone zone = new DnsZone();
    zone.setMetadata(new ObjectMetaBuilder().withName("example").withUid(id).build());
    return zone;
  }
}
