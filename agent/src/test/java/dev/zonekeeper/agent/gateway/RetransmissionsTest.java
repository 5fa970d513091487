package dev.zonekeeper.agent.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.agent.gateway.Retransmissions.Again;
import dev.zonekeeper.agent.gateway.Retransmissions.First;
import dev.zonekeeper.agent.gateway.Retransmissions.Outdated;
import dev.zonekeeper.dns.ExtendedError;
import dev.zonekeeper.dns.UpdatedNames;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Update;

class RetransmissionsTest {

  private static final String ZONE = "1";
  private static final byte[] MESSAGE = {1, 2, 3};
  private static final Name SIGNER = Name.fromConstantString("signer.");
  private static final Name WWW = Name.fromConstantString("www.example.com.");
  private static final Name FTP = Name.fromConstantString("ftp.example.com.");
  private static final Retransmissions.Key ADDED = new Retransmissions.Key(1, 0);
  private static final Retransmissions.Key OTHER = new Retransmissions.Key(2, 0);
  private static final Leadership.View SELF = new Leadership.Here(1);
  private static final Answer DONE = new Answer.Relayed(new byte[1000]);

  private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5); // the timer may wrap
  private final Retransmissions retransmissions =
      new Retransmissions(Duration.ofSeconds(10), 100, 20_000, now::get);

  @Test
  void anAnswerIsGivenAgainForTenSecondsAndNotLonger() throws Exception {
    first(1).answered(DONE, digests(Set.of()));

    now.addAndGet(Duration.ofMillis(9999).toNanos());
    assertThat(again(1).answer()).contains(DONE);

    now.addAndGet(Duration.ofMillis(1).toNanos());
    assertThat(first(1)).isNotNull();
  }

  @Test
  void whatIsInFlightIsNeverForgotten() throws Exception {
    First first = first(1);

    now.addAndGet(Duration.ofHours(1).toNanos());
    Again again = again(1);
    first.answered(DONE, digests(Set.of()));

    assertThat(again.answer()).contains(DONE);
  }

  @Test
  void anOutcomeThatIsUnknownIsRememberedButNotAnAnswerBecauseOfWhichNothingHappened()
      throws Exception {
    Answer unknown = Answer.unknown(ExtendedError.OTHER, "?");
    first(1).answered(unknown, digests(Set.of()));
    first(2).answered(Answer.notTaken("full"), digests(Set.of()));
    first(3).answered(Answer.notLeader("nobody"), digests(Set.of()));

    assertThat(again(1).answer()).contains(unknown);
    first(2);
    first(3);
  }

  @Test
  void thoseThatJoinedGetEvenAnAnswerThatIsNotRemembered() throws Exception {
    First first = first(1);
    Again again = again(1);

    Answer full = Answer.notTaken("full");
    first.answered(full, digests(Set.of()));

    assertThat(again.answer()).contains(full);
  }

  @Test
  void anUpdateThatIsAbandonedLeavesNothingBehind() throws Exception {
    First first = first(1);
    Again again = again(1);

    first.abandon();

    assertThat(again.answer()).isEmpty();
    assertThat(retransmissions.size()).isZero();
  }

  @Test
  void toAbandonWhatIsAnsweredChangesNothing() throws Exception {
    First first = first(1);

    first.answered(DONE, digests(Set.of()));
    first.abandon();

    assertThat(again(1).answer()).contains(DONE);
  }

  @Test
  void theNumberAndTheBytesOfAnswersAreBoundedAndTheOldestGoFirst() throws Exception {
    for (int i = 0; i < 1000; i++) {
      first(i).answered(DONE, digests(Set.of()));
    }
    assertThat(retransmissions.size()).isEqualTo(20); // of 1000 bytes each
    assertThat(again(999).answer()).contains(DONE);
    first(0);

    for (int i = 2000; i < 3000; i++) {
      first(i).answered(new Answer.Relayed(new byte[0]), digests(Set.of()));
    }
    assertThat(retransmissions.size()).isEqualTo(101); // and the one that is in flight
  }

  @Test
  void signedMessagesAreToldApartByTheirBytesAlone() {
    Retransmissions.Key key = Retransmissions.Key.of(MESSAGE);

    assertThat(Retransmissions.Key.of(MESSAGE.clone())).isEqualTo(key);
    assertThat(Retransmissions.Key.of(new byte[] {1, 2, 4})).isNotEqualTo(key);
    assertThat(Retransmissions.Key.of(new byte[] {9, 9, 3})).as("another ID").isEqualTo(key);
  }

  /** It may be a copy that was late: once more applied it would undo what came between. */
  @Test
  void whatIsSentAgainAfterAnotherUpdateHasChangedOneOfItsNamesIsOutdated() {
    first(ADDED, WWW).answered(DONE, digests(Set.of(WWW)));
    first(OTHER, FTP).answered(DONE, digests(Set.of(FTP)));
    assertThat(arrives(ADDED, WWW)).isInstanceOf(Again.class);

    first(new Retransmissions.Key(3, 0), WWW).answered(DONE, digests(Set.of(WWW)));

    assertThat(arrives(ADDED, WWW)).isInstanceOf(Outdated.class);
  }

  @Test
  void ofTwoThatAreCommittedTogetherTheOneThatNamedTookFirstIsOutdated() {
    First added = first(ADDED, WWW);
    First deleted = first(OTHER, WWW);
    added.judged();
    deleted.judged();

    deleted.answered(DONE, digests(Set.of(WWW)));
    added.answered(DONE, digests(Set.of(WWW)));

    assertThat(arrives(ADDED, WWW)).isInstanceOf(Outdated.class);
    assertThat(arrives(OTHER, WWW)).isInstanceOf(Again.class);
  }

  @Test
  void alsoIfTheNamesOfTheOtherAreTooManyToBeKept() {
    long[] many = LongStream.range(0, 2_000).toArray();
    First added = first(ADDED, WWW);
    First large = (First) retransmissions.arrived(OTHER, ZONE, SIGNER, many, SELF, false);
    added.judged();
    large.judged();

    large.answered(DONE, digests(Set.of(WWW)));
    added.answered(DONE, digests(Set.of(WWW)));

    assertThat(arrives(ADDED, WWW)).isInstanceOf(Outdated.class);
  }

  /** Two clients claim a name: the one who has it, and whose answer was lost, must learn it. */
  @Test
  void whatAnotherUpdateHasMerelyAskedAboutIsNotOutdated() {
    first(ADDED, WWW).answered(DONE, digests(Set.of(WWW)));

    first(OTHER, WWW).answered(DONE, digests(Set.of()));

    assertThat(arrives(ADDED, WWW)).isInstanceOf(Again.class);
  }

  @Test
  void aLargeUpdateOutdatesThoseOfWhichItHasChangedANameAndIsOutdatedByAnyChange() {
    Set<Name> many =
        IntStream.range(0, 2_000)
            .mapToObj(i -> Name.fromConstantString("a" + i + ".example.com."))
            .collect(Collectors.toSet());
    many.add(WWW);
    first(ADDED, WWW).answered(DONE, digests(Set.of(WWW)));
    first(OTHER, FTP).answered(DONE, digests(Set.of(FTP)));
    Retransmissions.Key large = new Retransmissions.Key(3, 0);
    ((First) retransmissions.arrived(large, ZONE, SIGNER, digests(many), SELF, false))
        .answered(DONE, digests(many));

    assertThat(arrives(ADDED, WWW)).isInstanceOf(Outdated.class);
    assertThat(arrives(OTHER, FTP)).isInstanceOf(Again.class);
    assertThat(retransmissions.arrived(large, ZONE, SIGNER, digests(many), SELF, false))
        .isInstanceOf(Again.class);
    first(new Retransmissions.Key(4, 0), FTP).answered(DONE, digests(Set.of(FTP)));
    assertThat(retransmissions.arrived(large, ZONE, SIGNER, digests(many), SELF, false))
        .isInstanceOf(Outdated.class);
  }

  @Test
  void whoAsksAboutManyNamesDoesNotMakeTheAnswersOfOthersForgotten() {
    Answer small = new Answer.Relayed(new byte[10]);
    first(ADDED, WWW).answered(small, digests(Set.of(WWW)));
    Name greedy = Name.fromConstantString("greedy.");
    for (int i = 0; i < 60; i++) {
      String update = ".u" + i + ".example.com.";
      Set<Name> names =
          IntStream.range(0, 10)
              .mapToObj(n -> Name.fromConstantString("n" + n + update))
              .collect(Collectors.toSet());
      Retransmissions.Key key = new Retransmissions.Key(10 + i, 0);
      ((First) retransmissions.arrived(key, ZONE, greedy, digests(names), SELF, false))
          .answered(small, digests(Set.of()));
    }

    assertThat(arrives(ADDED, WWW)).isInstanceOf(Again.class);
  }

  /** It sees all updates, this member does not. */
  @Test
  void theLeaderThatGaveAnAnswerIsAskedAgainAndNobodyKnowsOfItOnceAnotherOneLeads() {
    Leadership.There leader = new Leadership.There("primary-0", 7);
    Leadership.There next = new Leadership.There("primary-2", 8);
    First first = (First) arrives(next);
    first.asks(leader, ZONE);
    assertThat(arrives(next)).as("while it is in flight").isInstanceOf(Again.class);

    first.answered(DONE, digests(Set.of()));

    assertThat(arrives(next)).isInstanceOf(Outdated.class);
    assertThat(arrives(leader)).isInstanceOf(First.class);
  }

  /** Each that waits takes the place of a message at the server. */
  @Test
  void of_very_many_copies_only_the_first_few_wait_for_the_answer() throws InterruptedException {
    First first = first(1);
    List<Again> copies = IntStream.range(0, 17).mapToObj(_ -> again(1)).toList();

    first.answered(DONE, digests(Set.of()));

    assertThat(copies.get(15).answer()).contains(DONE);
    assertThat(copies.get(16).answer()).isEmpty();
  }

  @Test
  void an_answer_does_not_hold_in_a_zone_that_was_made_again() {
    ((First) arrives(SELF)).answered(DONE, digests(Set.of(WWW)));

    assertThat(retransmissions.arrived(ADDED, "2", FTP, digests(Set.of(WWW)), SELF, false))
        .isInstanceOf(Outdated.class);
  }

  private Retransmissions.Arrival arrives(Leadership.View leader) {
    return retransmissions.arrived(ADDED, ZONE, FTP, digests(Set.of(WWW)), leader, false);
  }

  private First first(Retransmissions.Key key, Name name) {
    return (First) arrives(key, name);
  }

  private Retransmissions.Arrival arrives(Retransmissions.Key key, Name name) {
    return retransmissions.arrived(key, ZONE, SIGNER, digests(Set.of(name)), SELF, false);
  }

  private First first(int number) {
    return (First)
        retransmissions.arrived(
            new Retransmissions.Key(number, 0), ZONE, SIGNER, digests(Set.of()), SELF, false);
  }

  private Again again(int number) {
    return (Again)
        retransmissions.arrived(
            new Retransmissions.Key(number, 0), ZONE, SIGNER, digests(Set.of()), SELF, false);
  }

  private static long[] digests(Set<Name> names) {
    Update update = new Update(Name.fromConstantString("example.com."));
    names.forEach(update::delete);
    return UpdatedNames.digests(update.toWire());
  }
}
