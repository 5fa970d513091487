package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.agent.named.NamedFixture;
import dev.zonekeeper.dns.ClientUpdate;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.OutcomeUnknownException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DSRecord;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** How an update is checked, and what that takes if it has many names. */
class SafeguardsTest {
  private static final int UNUSUAL = 65_001;

  private long now;
  private int rules;
  private boolean hasRights = true;
  private final Soa zone = new Soa();
  private final Semaphore answers = new Semaphore(0);
  private final Doubts doubts =
      new Doubts((message, _) -> {
        answers.acquire();
        return message;
      });
  private final Safeguards safeguards =
      new Safeguards(
          zone,
          doubts,
          new Rights() {
            @Override
            public boolean has(Name key, Name ofZone) {
              return hasRights;
            }

            @Override
            public int rules(Name key, Name ofZone) {
              return rules;
            }
          },
          new Replies(() -> Updates.RING, Clock.systemUTC()),
          _ -> {},
          () -> ++now);

  @Test
  void the_more_rules_a_zone_has_the_fewer_changes_come_at_once() throws Exception {
    Update ofPointers = new Update(NamedFixture.ZONE);
    Collections.nCopies(99, Updates.name("a")).forEach(name -> ofPointers.delete(name, Type.PTR));

    rules = PolicyWork.RULES_PER_RECORD;
    assertThat(isRefused(ofPointers)).isFalse();
    assertThat(isRefused(adding(2_000))).isFalse();

    rules = 15_000;
    assertThat(isRefused(ofPointers)).isTrue();
    assertThat(isRefused(adding(2_000))).isTrue();
    assertThat(isRefused(adding(1_000))).isFalse();
  }

  @Test
  void and_the_fewer_go_together() throws Exception {
    List<ClientUpdate> deletions = deletions(5);
    assertThat(safeguards.mayGoTogether(deletions)).isTrue();

    rules = 15_000;

    assertThat(safeguards.mayGoTogether(deletions)).isFalse();
    assertThat(safeguards.mayGoTogether(deletions.subList(0, 4))).isTrue();
  }

  @Test
  void what_would_pass_too_many_versions_neither_goes_with_others_nor_alone() throws Exception {
    zone.keepsVersions(true);
    ClientUpdate heavy = Updates.read(Updates.addingAndDeleting("x", 500));
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 100; i++) { // each second is drawn, and eleven are too many
                assertThat(safeguards.refusal(heavy)).isEmpty();
              }
            })
        .hasMessageContaining("versions");

    assertThat(safeguards.mayGoTogether(List.of(heavy, Updates.read(Updates.adding("y")))))
        .isFalse();
    assertThatThrownBy(() -> safeguards.refusal(heavy)).isInstanceOf(NotSentException.class);
  }

  @Test
  void a_thousand_records_of_a_name_change_at_once_and_no_more() throws Exception {
    assertThat(safeguards.refusal(Updates.read(Updates.addingAndDeleting("x", 500)))).isEmpty();
    assertThat(safeguards.refusal(Updates.read(Updates.addingAndDeleting("x", 501)))).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"1000, false, false", "1001, false, true", "1000, true, false", "1001, true, true"})
  void nor_are_more_deleted_with_their_name(int records, boolean hidden, boolean refused)
      throws Exception {
    zone.has(texts("h1", records));
    if (hidden) {
      zone.isHidden();
    }

    assertThat(safeguards.refusal(deletions(2).getLast()).isPresent()).isEqualTo(refused);
  }

  @Test
  void nor_in_company_whatever_is_drawn() throws Exception {
    zone.has(texts("h1", LargeChanges.MOST_AT_A_NAME + 1));
    TXTRecord other = new TXTRecord(Updates.name("other"), DClass.IN, 60, "t");
    Update small = new Update(NamedFixture.ZONE);
    small.delete(other);

    assertThat(
            safeguards.mayGoTogether(
                List.of(Updates.read(Updates.signed(small)), deletions(2).getLast())))
        .isFalse();
  }

  @Test
  void what_they_change_of_their_own_records_counts_though_their_names_have_none()
      throws Exception {
    List<ClientUpdate> updates = new ArrayList<>();
    for (int i = 0; i < 13; i++) {
      Update update = new Update(NamedFixture.ZONE);
      update.delete(Updates.name("c" + i), Type.TXT);
      for (int n = 0; n < 29; n++) { // each has all before it written anew: 841 changes
        update.add(new TXTRecord(Updates.name("c" + i), DClass.IN, 60 + n % 2, "" + n));
      }
      updates.add(Updates.read(Updates.signed(update)));
    }

    assertThat(safeguards.mayGoTogether(updates)).isFalse();
    assertThat(safeguards.mayGoTogether(updates.subList(0, 12))).isTrue();
  }

  @Test
  void a_full_batch_of_additions_goes_together() throws Exception {
    assertThat(safeguards.mayGoTogether(additions("new", 500))).isTrue();
  }

  @Test
  void more_is_drawn_of_a_key_that_was_noticed_with_full_names() throws Exception {
    zone.has(IntStream.range(0, 60).boxed().flatMap(i -> texts("full" + i, 11).stream()).toList());
    assertThat(safeguards.mayGoTogether(additions("full", 60))).isFalse();
    assertThat(zone.questions()).isOne();

    assertThat(safeguards.mayGoTogether(additions("new", 500))).isTrue();

    assertThat(zone.questions()).isGreaterThan(80);
  }

  private static List<ClientUpdate> additions(String prefix, int count) throws Exception {
    List<ClientUpdate> updates = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      updates.add(Updates.read(Updates.adding(prefix + i)));
    }
    return updates;
  }

  @Test
  void names_that_are_deleted_together_take_one_question_each() throws Exception {
    assertThat(safeguards.mayGoTogether(deletions(8))).isTrue();

    assertThat(zone.questions()).as("and some by lot, for large RRsets").isBetween(8, 15);
  }

  @Test
  void below_a_delegation_they_take_one_transfer_for_all() throws Exception {
    zone.isHidden();

    for (ClientUpdate deletion : deletions(8)) {
      assertThat(safeguards.refusal(deletion)).isEmpty();
    }

    assertThat(zone.transfers()).isOne();
  }

  @Test
  void a_name_with_a_long_record_can_be_deleted() throws Exception {
    List<String> text = Collections.nCopies(240, "x".repeat(250));
    zone.has(List.of(new TXTRecord(Updates.name("h0"), DClass.IN, 60, text)));
    zone.hasLongRecords();

    assertThat(safeguards.refusal(deletions(1).getFirst())).isEmpty();
  }

  private static List<TXTRecord> texts(String name, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new TXTRecord(Updates.name(name), DClass.IN, 60, "" + i))
        .toList();
  }

  @Test
  void a_key_without_rights_piles_up_no_versions() throws Exception {
    zone.keepsVersions(true);
    hasRights = false;
    ClientUpdate update = Updates.read(Updates.addingAndDeleting("x", 100));

    for (int i = 0; i < 300; i++) {
      assertThat(safeguards.refusal(update)).isEmpty();
    }
    assertThat(safeguards.mayGoTogether(List.of(update, update))).as("pass too many").isFalse();
  }

  @Test
  void a_batch_waits_a_second_for_its_questions_and_its_halves_not_again() throws Exception {
    zone.hasOctets(100 << 20);
    zone.onQuestion(() -> now += Questions.PATIENCE.toNanos());
    assertThat(safeguards.mayGoTogether(deletions(8))).isFalse();
    zone.onQuestion(() -> {});

    assertThat(safeguards.mayGoTogether(deletions(4))).isFalse();

    assertThat(zone.questions()).isOne();
    assertThat(safeguards.mayGoTogether(Collections.nCopies(2, Updates.ofAnotherKey()))).isTrue();
    now += BatchPauses.PAUSE.toNanos();
    assertThat(safeguards.mayGoTogether(deletions(8))).isTrue();
  }

  @Test
  void nor_do_the_halves_of_one_that_named_refuses_after_a_long_look() throws Exception {
    String[] alwaysDrawn = IntStream.range(0, 200).mapToObj(i -> "h" + i).toArray(String[]::new);
    List<ClientUpdate> batch =
        List.of(Updates.read(Updates.removing(alwaysDrawn)), Updates.read(Updates.adding("a")));
    assertThat(safeguards.mayGoTogether(batch)).isTrue();
    safeguards.comeAgain(batch);
    zone.onQuestion(() -> now += Questions.PATIENCE.toNanos());
    assertThat(safeguards.mayGoTogether(batch)).as("after a short look").isTrue();
    assertThat(safeguards.mayGoTogether(batch)).as("after one that was not in vain").isTrue();

    safeguards.comeAgain(batch);

    assertThat(safeguards.mayGoTogether(batch)).isFalse();
  }

  @Test
  void if_questions_are_slow_a_large_zone_is_transferred_for_one_update_but_not_for_a_batch()
      throws Exception {
    String[] alwaysDrawn = IntStream.range(0, 200).mapToObj(i -> "h" + i).toArray(String[]::new);
    ClientUpdate first = Updates.read(Updates.removing(alwaysDrawn));
    zone.hasOctets(2 << 20);
    zone.onQuestion(() -> now += Questions.PATIENCE.toNanos());

    assertThat(safeguards.mayGoTogether(List.of(first, Updates.read(Updates.adding("a")))))
        .isFalse();
    assertThat(zone.transfers()).isZero();

    assertThat(safeguards.refusal(first)).isEmpty();
    assertThat(zone.transfers()).isOne();
  }

  @Test
  void nor_for_an_update_of_few_rrsets() throws Exception {
    Update update = new Update(NamedFixture.ZONE);
    for (int i = 0; i < 200; i++) { // so many records are always drawn
      update.delete(new TXTRecord(Updates.name("h" + i % 2), DClass.IN, 60, "text " + i));
    }
    zone.hasOctets(2 << 20);
    zone.onQuestion(() -> now += 2 * Questions.PATIENCE.toNanos());

    assertThatThrownBy(() -> isRefused(update)).hasMessageContaining("too busy");
    assertThat(zone.transfers()).isZero();
  }

  private static List<ClientUpdate> deletions(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> Updates.read(Updates.deleting("h" + i)))
        .toList();
  }

  /** The zone's other updates would wait for the answers. */
  @Test
  void nothing_is_asked_for_a_key_without_rights_in_the_zone() throws Exception {
    List<ClientUpdate> deletions = deletions(8);
    hasRights = false;

    assertThat(safeguards.mayGoTogether(deletions)).isFalse();
    assertThat(safeguards.refusal(deletions.getFirst())).isEmpty();
    String[] alwaysDrawn = IntStream.range(0, 200).mapToObj(i -> "h" + i).toArray(String[]::new);
    assertThat(safeguards.refusal(Updates.read(Updates.removing(alwaysDrawn)))).isEmpty();

    assertThat(zone.questions() + zone.transfers()).isZero();
  }

  @Test
  void a_small_zone_is_transferred_instead_as_often_as_it_takes() throws Exception {
    for (int i = 0; i < 10; i++) {
      assertThat(isRefused(adding(2_000))).isFalse();
    }

    assertThat(zone.questions()).isZero();
  }

  @Test
  void what_named_has_not_taken_does_not_spoil_a_look() throws Exception {
    ClientUpdate ofManyNames =
        Updates.read(
            Updates.deleting(
                IntStream.range(0, 400).mapToObj(i -> "h" + i).toArray(String[]::new)));
    ClientUpdate ofManyTypes = Updates.read(Updates.addingTypes("a", UNUSUAL, 30));
    assertThat(safeguards.refusal(ofManyNames)).isEmpty();
    assertThat(safeguards.refusal(ofManyTypes)).isEmpty();
    int transfers = zone.transfers();

    assertThat(safeguards.refusal(ofManyNames)).isEmpty();
    assertThat(zone.transfers()).isEqualTo(transfers);

    safeguards.isApplied(ofManyTypes);

    assertThat(safeguards.refusal(ofManyNames)).isEmpty();
    assertThat(zone.transfers()).isEqualTo(transfers + 1);
  }

  @Test
  void a_large_zone_is_not() throws Exception {
    zone.hasOctets(10 << 20);

    assertThat(isRefused(adding(2_000))).isFalse();

    assertThat(zone.transfers()).isZero();
  }

  @Test
  void long_answers_of_a_wildcard_end_the_questions() throws Exception {
    List<String> text = Collections.nCopies(240, "x".repeat(250));
    zone.has(List.of(new TXTRecord(Updates.name("*"), DClass.IN, 60, text)));

    assertThat(isRefused(adding(200))).isFalse();

    assertThat(zone.questions()).isLessThan(10);
  }

  @Test
  void too_many_types_are_found_in_the_transfer() throws Exception {
    zone.has(Updates.ofTypes("n1999", UNUSUAL + 1, 75));

    assertThat(isRefused(adding(2_000))).isTrue();
  }

  @Test
  void so_are_too_many_records() throws Exception {
    zone.has(
        IntStream.range(0, 2_000)
            .boxed()
            .flatMap(i -> Updates.ofTypes("n" + i, UNUSUAL, 6).stream())
            .toList());
    Update update = new Update(NamedFixture.ZONE);
    IntStream.range(0, 2_000).forEach(i -> update.delete(Updates.name("n" + i)));

    assertThat(isRefused(update)).isTrue();
  }

  @Test
  void and_too_many_copies_of_a_large_rrset() throws Exception {
    List<String> text = Collections.nCopies(240, "x".repeat(250));
    zone.has(List.of(new TXTRecord(Updates.name("large"), DClass.IN, 60, text)));
    Update update = adding(500);
    TXTRecord absent = new TXTRecord(Updates.name("large"), DClass.IN, 60, "t");
    Collections.nCopies(1_500, absent).forEach(update::delete);

    assertThat(isRefused(update)).isTrue();
  }

  @Test
  void a_name_with_a_ds_record_and_no_delegation_becomes_no_name_server() throws Exception {
    zone.has(List.of(new DSRecord(Updates.name("ns"), DClass.IN, 60, 1, 8, 2, new byte[32])));
    Update update = new Update(NamedFixture.ZONE);
    update.add(new NSRecord(NamedFixture.ZONE, DClass.IN, 60, Updates.name("ns")));

    assertThat(isRefused(update)).isTrue();
  }

  @Test
  void a_zone_gets_sixteen_name_servers_in_it_and_others_elsewhere() throws Exception {
    zone.has(IntStream.range(0, 15).mapToObj(i -> nameServer(Updates.name("ns" + i))).toList());
    Update update = new Update(NamedFixture.ZONE);
    update.add(nameServer(Updates.name("ns15")));
    update.add(nameServer(Name.fromConstantString("ns.elsewhere.invalid.")));
    assertThat(isRefused(update)).isFalse();

    update.add(nameServer(Updates.name("ns16")));

    assertThat(isRefused(update)).isTrue();
  }

  private static Record nameServer(Name name) {
    return new NSRecord(NamedFixture.ZONE, DClass.IN, 60, name);
  }

  /** Else one key would give named the next one each time that it has waited for the last. */
  @Test
  void a_long_message_that_is_given_up_keeps_its_place_until_named_answers() throws Exception {
    keepsItsPlace(Updates.read(Updates.signed(adding(2_000))));
  }

  @Test
  void so_does_a_short_one_that_deletes_many_rrsets() throws Exception {
    Update update = new Update(NamedFixture.ZONE);
    IntStream.range(0, 98).forEach(i -> update.delete(Updates.name("n" + i), Type.RP));

    keepsItsPlace(Updates.read(Updates.signed(update)));
  }

  private void keepsItsPlace(ClientUpdate large) throws Exception {
    try (var _ = safeguards.placeAtNamed(List.of(large), large.message())) {
      assertThatThrownBy(() -> doubts.exchange(large.message(), Duration.ZERO))
          .isInstanceOf(OutcomeUnknownException.class);
    }

    var next = new FutureTask<>(() -> safeguards.placeAtNamed(List.of(large), large.message()));
    Thread waiting = Thread.startVirtualThread(next);
    await().until(() -> next.isDone() || waiting.getState() == Thread.State.TIMED_WAITING);
    assertThat(next).isNotDone();

    answers.release();
    next.get().close();
  }

  @Test
  void one_that_deletes_many_deep_names_is_refused_without_a_look() throws Exception {
    Update update = new Update(NamedFixture.ZONE);
    for (int i = 0; i < 300; i++) {
      update.delete(Updates.name("*.x.*.n" + i + ".a".repeat(100)), Type.A);
    }

    assertThat(isRefused(update)).isTrue();

    assertThat(zone.questions() + zone.transfers()).isZero();
  }

  @Test
  void prerequisites_take_places_at_named() throws Exception {
    assertThat(LargeChanges.work(List.of(Updates.read(Updates.signed(asking(100))))))
        .isGreaterThan(LargeChanges.LITTLE);
  }

  @Test
  void a_key_without_rights_does_not_have_named_look_up_much() throws Exception {
    Safeguards forNobody =
        new Safeguards(
            zone,
            doubts,
            (_, _) -> false,
            new Replies(() -> Updates.RING, Clock.systemUTC()),
            _ -> {},
            () -> ++now);

    assertThat(forNobody.refusal(Updates.read(Updates.signed(asking(400))))).isEmpty();
    assertThat(forNobody.refusal(Updates.read(Updates.signed(asking(500))))).isPresent();
    assertThat(isRefused(asking(500))).isFalse();
  }

  /** About a name as deep as an address in ip6.arpa. */
  private static Update asking(int times) {
    Update update = new Update(NamedFixture.ZONE);
    Collections.nCopies(times, Updates.name("a" + ".a".repeat(31))).forEach(update::absent);
    return update;
  }

  private static Update adding(int names) {
    Update update = new Update(NamedFixture.ZONE);
    for (int i = 0; i < names; i++) {
      Updates.ofTypes("n" + i, UNUSUAL, 1).forEach(update::add);
    }
    return update;
  }

  private boolean isRefused(Update update) throws Exception {
    return safeguards.refusal(Updates.read(Updates.signed(update))).isPresent();
  }
}
