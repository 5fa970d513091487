package dev.zonekeeper.dns;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.xbill.DNS.Name;
import org.xbill.DNS.Update;

class UpdatedNamesTest {

  @Test
  void a_name_has_one_digest_in_any_case_and_is_read_in_its_own() {
    assertThat(UpdatedNames.digests(deleting("www", "WWW")))
        .hasSize(1)
        .isEqualTo(UpdatedNames.digests(deleting("Www")))
        .isNotEqualTo(UpdatedNames.digests(deleting("wwx")));
    assertThat(UpdatedNames.in(deleting("www"))).hasToString("[www.example.com.]");
    assertThat(UpdatedNames.in(deleting("WWW"))).hasToString("[WWW.example.com.]");
  }

  @Test
  void what_is_only_asked_about_is_not_changed() {
    Update update = new Update(name(""));
    update.absent(name("asked."));
    update.delete(name("changed."));

    assertThat(UpdatedNames.digests(update.toWire())).hasSize(2);
    assertThat(UpdatedNames.digestsOfChanged(update.toWire()))
        .isEqualTo(UpdatedNames.digests(deleting("changed")));
  }

  private static byte[] deleting(String... labels) {
    Update update = new Update(name(""));
    for (String label : labels) {
      update.delete(name(label + "."));
    }
    return update.toWire();
  }

  private static Name name(String below) {
    return Name.fromConstantString(below + "example.com.");
  }
}
