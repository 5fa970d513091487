package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.named.NamedFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Tokenizer;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** What comes of updates that go to {@code named} together is what comes of one after the other. */
class BatchesComparedTest {
  private static final Duration FOR = Duration.ofSeconds(Long.getLong("batches.seconds", 20));
  private static final Duration AT_MOST = FOR.plusMinutes(5);
  private static final List<String> WANTED =
      List.of("together 8", "NOERROR", "REFUSED", "NXRRSET", "YXDOMAIN");
  private static final SecureRandom RANDOM = new SecureRandom();

  @TempDir private Path folder;
  private Comparison compare;

  @BeforeEach
  void start() throws Exception {
    compare = new Comparison(folder);
  }

  @AfterEach
  void end() {
    compare.close();
  }

  @Test
  void random_updates_together_are_worth_the_same_as_one_after_the_other() throws Exception {
    long begin = System.nanoTime();
    int sets = 0;
    while (System.nanoTime() - begin < (hasSeenAll() ? FOR : AT_MOST).toNanos()) {
      long seed = Long.getLong("compare.seed", RANDOM.nextLong());
      try {
        compare.of(RandomUpdates.set(new Random(seed), sets));
      } catch (AssertionError e) {
        throw new AssertionError(
            "set %d, seed %d (-Dcompare.seed=%2$d)%n%s".formatted(sets, seed, e.getMessage()), e);
      }
      sets++;
    }
    System.out.printf("%d sets of updates compared: %s%n", sets, compare.seen());
    assertThat(compare.seen().keySet()).containsAll(WANTED);
  }

  private boolean hasSeenAll() {
    return compare.seen().keySet().containsAll(WANTED);
  }

  @Test
  void a_mail_exchanger_is_not_looked_up() throws Exception {
    compare.of(
        List.of(
            update(0, "first A 192.0.2.1"),
            update(1, "a A 192.0.2.1", "a MX 10 mail"),
            update(2, "b A 192.0.2.1", "b MX 10 mail")));

    assertThat(compare.seen()).containsEntry("NOERROR", 3);
  }

  @Test
  void a_name_server_must_not_lose_its_address_before_the_zone_has_another() throws Exception {
    compare.of(
        List.of(update(0, "ns2 A 192.0.2.1"), update(1, "@ NS ns2"), update(2, "x A 192.0.2.1")));
    compare.of(
        List.of(
            update(0, "y A 192.0.2.1"),
            delete(1, "ns", Type.A),
            delete(2, "ns2", Type.A),
            update(3, "z A 192.0.2.1"),
            update(4, "ns A 192.0.2.2")));

    assertThat(compare.seen()).containsEntry("REFUSED", 2);
  }

  private static byte[] update(int id, String... records) throws IOException {
    Update update = new Update(NamedFixture.ZONE);
    for (String record : records) {
      String[] words = record.split(" ", 3);
      Name owner = Name.fromString(words[0], NamedFixture.ZONE);
      Tokenizer data = new Tokenizer(words[2]);
      update.add(
          Record.fromString(owner, Type.value(words[1]), DClass.IN, 60, data, NamedFixture.ZONE));
    }
    return signed(id, update);
  }

  private static byte[] delete(int id, String name, int type) throws IOException {
    Update update = new Update(NamedFixture.ZONE);
    update.delete(Name.fromString(name, NamedFixture.ZONE), type);
    return signed(id, update);
  }

  private static byte[] signed(int id, Update update) {
    update.getHeader().setID(id);
    update.setTSIG(RandomUpdates.ALL.tsig());
    return update.toWire(65_535);
  }
}
