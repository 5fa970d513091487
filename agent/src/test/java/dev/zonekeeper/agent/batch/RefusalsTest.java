package dev.zonekeeper.agent.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.zonekeeper.dns.ClientUpdate;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Update;

class RefusalsTest {
  private final Refusals refusals = new Refusals();
  private final ClientUpdate plain = Updates.read(Updates.adding("a"));

  @Test
  void while_new_forms_are_refused_the_next_is_expected_to_be_but_not_one_that_was_taken() {
    for (int i = 0; i < 30; i++) {
      refusals.refused(ofForm(i));
    }
    refusals.taken(plain);

    assertThat(refusals.likelihood(ofForm(30))).isGreaterThan(0.5);
    assertThat(refusals.likelihood(plain)).isZero();
  }

  @Test
  void a_form_that_is_taken_is_remembered_however_many_others_come() {
    refusals.refused(ofForm(0));
    for (int i = 1; i < 25_000; i++) {
      if (i % 1000 == 1) {
        refusals.taken(plain);
      }
      refusals.refused(ofForm(i));
      assertThat(refusals.likelihood(plain)).isZero();
    }
  }

  @Test
  void one_form_that_is_always_refused_says_little_of_others() {
    for (int i = 0; i < 100; i++) {
      refusals.refused(ofForm(0));
    }

    assertThat(refusals.likelihood(plain)).isLessThan(0.1);
  }

  @Test
  void what_is_refused_in_one_zone_says_nothing_of_another() {
    Name other = Name.fromConstantString("example.net.");
    Update update = new Update(other);
    update.add(new TXTRecord(other, DClass.IN, 60, "text"));
    ClientUpdate elsewhere = Updates.read(Updates.signed(update));
    assertThat(elsewhere.form()).isEqualTo(plain.form());

    refusals.refused(elsewhere);

    assertThat(refusals.likelihood(plain)).isZero();
  }

  private static ClientUpdate ofForm(int number) {
    return Updates.read(Updates.addingTypes("a", 1000 + number, 1));
  }
}
