package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

class LookupsTest {
  private final Update update = new Update(Name.fromConstantString("example."));

  @Test
  void prerequisitesCountAsChangesDoAndDeepNamesMore() {
    update.absent(name(7));
    update.absent(name(7));
    update.delete(name(8), Type.A);
    update.present(name(34));

    assertThat(Lookups.of(update.toWire())).isEqualTo(1 + 1 + 4 + 25);
  }

  @Test
  void twentyRecordsMayHaveNamesThatNoUpdateCouldAdd() {
    for (int i = 0; i < 10; i++) {
      update.present(name(40));
      update.delete(name(120), Type.PTR);
      update.absent(name(39));
    }
    assertThat(Lookups.tooManyOfDeepNames(update.toWire())).isEmpty();

    update.absent(name(40));

    assertThat(Lookups.tooManyOfDeepNames(update.toWire()).orElseThrow()).contains("39 labels");
  }

  private static Name name(int labels) {
    return Name.fromConstantString("a.".repeat(labels - 1) + "example.");
  }
}
