package dev.zonekeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.cluster.catalog.ZoneSpec;
import dev.zonekeeper.cluster.config.Additions;
import dev.zonekeeper.cluster.config.ClusterFile;
import dev.zonekeeper.cluster.config.ClusterOutline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

/** A zone that was added, and that the chart's values name, too. */
final class WishTest {
  private static final Name ZONE = Name.fromConstantString("example.com.");
  private static final String NAMED = "{\"name\": \"example.com\"}";
  private static final Additions ADDED =
      new Additions(
          List.of(new ClusterFile.Zone(Optional.of("a1"), ZONE, Optional.empty(), List.of())),
          List.of());

  @TempDir private Path folder;

  @Test
  void one_that_is_made_for_both_goes_on_without_the_values() throws Exception {
    ZoneSpec made = wish(ADDED, NAMED).anew(ZONE);

    assertThat(wish(ADDED, "").isFor(made)).isTrue();
  }

  @Test
  void one_that_was_made_for_the_values_is_the_one_for_both() throws Exception {
    ZoneSpec made = wish(Additions.NONE, NAMED).anew(ZONE);

    assertThat(wish(ADDED, NAMED).isFor(made)).isTrue();
  }

  private Wish wish(Additions added, String zonesOfValues) throws Exception {
    String text =
        """
        {"version": 1, "name": "demo", "minInSync": 1, "primaries": 1, "secondaries": 0,
         "zones": [%s], "keys": []}
        """
            .formatted(zonesOfValues);
    var values = ClusterOutline.load(Files.writeString(folder.resolve("cluster.json"), text));
    return Wish.of(added.to(values).at(_ -> List.of(), new ClusterOutline.Ports(1, 2, 3)));
  }
}
