package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.ClientUpdate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

class LargeChangesTest extends WithBatches {
  @ParameterizedTest
  @CsvSource({"100, true, 1", "50, true, 2", "100, false, 7"})
  void of_one_key_in_many_zones_few_are_at_named_and_small_ones_pass(
      int rrsets, boolean rights, int atOnce) throws Exception {
    hasRights = rights;
    byte[] small = Updates.adding("small");
    Semaphore answers = new Semaphore(0);
    named =
        (message, _) -> {
          if (!Arrays.equals(message, small)) {
            answers.acquire();
          }
          return answer(message, Rcode.NOERROR);
        };
    List<FutureTask<byte[]>> large = new ArrayList<>();
    for (int zone = 0; zone < (rights ? 12 : Batches.WITHOUT_RIGHTS - 1); zone++) {
      large.add(start(deleting(rrsets, Name.fromString("zone" + zone + ".invalid."))));
    }

    assertThat(read(start(small).get()).getRcode()).isEqualTo(Rcode.NOERROR);
    await().until(answers::getQueueLength, atNamed -> atNamed == atOnce);

    answers.release(large.size());
    for (FutureTask<byte[]> update : large) {
      assertThat(read(update.get()).getRcode()).isEqualTo(Rcode.NOERROR);
    }
  }

  @Test
  void of_little_ones_in_many_zones_eight_are_at_named() throws Exception {
    assertAtNamedAtOnce(8, 5);
  }

  @Test
  void where_there_are_long_records_two_short_updates_of_a_key_are_at_named() throws Exception {
    soa.hasLongRecords();
    assertAtNamedAtOnce(2, 1);
  }

  private void assertAtNamedAtOnce(int messages, int rrsets) throws Exception {
    Semaphore answers = new Semaphore(0);
    named =
        (message, _) -> {
          answers.acquire();
          return answer(message, Rcode.NOERROR);
        };
    List<FutureTask<byte[]>> all = new ArrayList<>();
    for (int zone = 0; zone < 12; zone++) {
      all.add(start(deleting(rrsets, Name.fromString("zone" + zone + ".invalid."))));
    }

    await().until(answers::getQueueLength, atNamed -> atNamed == messages);

    answers.release(all.size());
    for (FutureTask<byte[]> update : all) {
      assertThat(read(update.get()).getRcode()).isEqualTo(Rcode.NOERROR);
    }
  }

  @Test
  void a_short_update_that_deletes_many_long_records_is_refused() throws Exception {
    List<String> text = Collections.nCopies(240, "x".repeat(250));
    soa.has(
        Stream.of("a", "b", "c")
            .map(label -> new TXTRecord(Updates.name(label), DClass.IN, 60, text))
            .toList());
    soa.hasLongRecords();

    assertThat(read(commit(deletingTexts("a", "b", "c"))).getRcode()).isEqualTo(Rcode.REFUSED);
    assertThat(read(commit(deletingTexts("a", "b", "d"))).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  @Test
  void nor_do_such_updates_become_one() throws Exception {
    List<String> text = Collections.nCopies(240, "x".repeat(250));
    List<String> labels = List.of("a", "b", "c", "d", "e");
    soa.has(
        labels.stream().map(one -> new TXTRecord(Updates.name(one), DClass.IN, 60, text)).toList());
    soa.hasLongRecords();

    for (FutureTask<byte[]> update : atOnce(labels.stream().map(this::deletingTexts).toList())) {
      assertThat(read(update.get()).getRcode()).isEqualTo(Rcode.NOERROR);
    }

    assertThat(sent)
        .allSatisfy(one -> assertThat(read(one).getSection(Section.UPDATE)).hasSizeLessThan(3));
  }

  private byte[] deletingTexts(String... labels) {
    Update update = new Update(NamedFixture.ZONE);
    Stream.of(labels).forEach(label -> update.delete(Updates.name(label), Type.TXT));
    return Updates.signed(update);
  }

  @Test
  void a_long_record_counts_as_many() throws Exception {
    assertThat(LargeChanges.work(List.of(adding(4)))).isLessThan(LargeChanges.LITTLE);
    assertThat(LargeChanges.work(List.of(adding(240)))).isGreaterThan(LargeChanges.MOST / 3);
  }

  private static ClientUpdate adding(int strings) throws Exception {
    Name zone = Name.fromString("zone.invalid.");
    Update update = new Update(zone);
    List<String> text = Collections.nCopies(strings, "x".repeat(250));
    update.add(new TXTRecord(Name.fromString("long", zone), DClass.IN, 60, text));
    return Updates.read(Updates.signed(update));
  }

  private static byte[] deleting(int rrsets, Name zone) throws Exception {
    Update update = new Update(zone);
    for (int i = 0; i < rrsets; i++) {
      update.delete(Name.fromString("h" + i, zone), Type.A);
    }
    return Updates.signed(update);
  }
}
