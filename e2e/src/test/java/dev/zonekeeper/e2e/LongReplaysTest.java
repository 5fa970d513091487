package dev.zonekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.lab.ClusterStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNAMERecord;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

/** No client makes a journal that takes more memory than a member has. */
final class LongReplaysTest {
  @RegisterExtension
  static final ClusterExtension EXTENSION =
      ClusterExtension.patient(
          "--primaries=2",
          "--secondaries=0",
          "--zone=" + LocalCluster.ZONE,
          "--zone=z1.example",
          "--zone=z2.example",
          "--zone=z3.example");

  /** named takes the whole RRset's size for each when it replays the journal: 300 MB for all. */
  @ParameterizedTest
  @CsvSource({"z1.example, open", "z2.example, below.delegated", "z3.example, below.aliased"})
  void small_changes_in_large_rrsets_are_refused_before_no_member_can_replay_them(
      String zone, String label) {
    ClusterStatus status = EXTENSION.cluster().awaitLeader();
    UpdateKey key = UpdateKey.read(Path.of(status.keyFile()));
    var leader = status.member(status.leader()).dnsAddress();
    Name away = Names.absolute("example.net");
    putLarge(status, key, "0." + label, zone);
    putLarge(status, key, "1." + label, zone);
    Update hiding = new Update(Names.absolute(zone));
    hiding.add(new NSRecord(Names.absolute("delegated." + zone), DClass.IN, 60, away));
    hiding.add(new DNAMERecord(Names.absolute("aliased." + zone), DClass.IN, 60, away));
    assertThat(Updates.sendOverTcp(leader, Updates.signed(hiding, key))).isEqualTo("NOERROR");

    List<String> answers = new ArrayList<>();
    for (int round = 0; round < 40; round++) {
      Update update = new Update(Names.absolute(zone));
      Consumer<Record> change = round % 2 == 0 ? update::add : update::delete;
      for (int i = 0; i < 128; i++) {
        Name owner = Names.absolute("%d.%s.%s".formatted(i % 2, label, zone));
        change.accept(new TXTRecord(owner, DClass.IN, 60, "t" + i));
      }
      answers.add(Updates.sendOverTcp(leader, Updates.signed(update, key)));
    }

    assertThat(answers.getFirst()).isEqualTo("NOERROR");
    assertThat(answers.subList(9, 40)).containsOnly("REFUSED");
    putLarge(status, key, "another", zone);
  }

  private static void putLarge(ClusterStatus status, UpdateKey key, String label, String zone) {
    List<String> text = Collections.nCopies(240, "x".repeat(250));
    Record record = new TXTRecord(Names.absolute(label + "." + zone), DClass.IN, 60, text);
    assertThat(
            Updates.sendOverTcp(
                status.member(status.leader()).dnsAddress(), Updates.replace(key, zone, record)))
        .isEqualTo("NOERROR");
  }
}
