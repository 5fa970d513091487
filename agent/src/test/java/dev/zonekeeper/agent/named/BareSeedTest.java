package dev.zonekeeper.agent.named;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Name;

class BareSeedTest {
  private static final String HEAD =
      "@ SOA ns.invalid. h.invalid. 1 3600 600 1209600 60\n@ NS ns.invalid.\n";

  @TempDir Path folder;

  @Test
  void oneWithANameThatCouldPassForItsSoaRecordIsNotUsedAsItIs() throws IOException {
    assertThat(isBare("$TTL 60\nwww A 192.0.2.1\n" + HEAD)).isTrue();
    assertThat(isBare("$TTL 60\nsoa A 192.0.2.1\n131075 A 192.0.2.1\n" + HEAD)).isFalse();
  }

  private boolean isBare(String text) throws IOException {
    return BareSeed.is(
        Name.fromConstantString("example.org."), Files.writeString(folder.resolve("seed"), text));
  }
}
