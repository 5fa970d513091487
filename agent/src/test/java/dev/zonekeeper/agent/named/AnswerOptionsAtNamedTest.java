package dev.zonekeeper.agent.named;

import static dev.zonekeeper.agent.named.NamedFixture.LIMIT;
import static dev.zonekeeper.agent.named.NamedFixture.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.zonekeeper.cluster.config.AnswerOptions;
import dev.zonekeeper.dns.TsigKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/** What a cluster says of answers to clients, at a named that they reach. */
class AnswerOptionsAtNamedTest {
  @TempDir Path folder;
  private NamedFixture fixture;
  private NamedSettings settings;
  private NameServer server;

  @BeforeEach
  void aSecondary() throws Exception {
    fixture = new NamedFixture(folder);
    settings = fixture.answering("secondary-0");
    server = fixture.secondary(settings);
  }

  @AfterEach
  void end() {
    fixture.close();
  }

  private void apply(Map<String, String> options) throws Exception {
    server.apply(
        ZoneRole.SECONDARY,
        new Serving(
            fixture.members,
            List.of(fixture.spec(ZONE)),
            List.of(),
            Optional.empty(),
            new AnswerOptions(options)));
  }

  /** What it says of its version, at the address for clients. */
  private String version() throws Exception {
    InetSocketAddress address = settings.serviceAddresses().getFirst();
    SimpleResolver resolver = new SimpleResolver(address);
    resolver.setTimeout(LIMIT);
    Name name = Name.fromConstantString("version.bind.");
    Message answer =
        resolver.send(Message.newQuery(Record.newRecord(name, Type.TXT, DClass.CHAOS)));
    return ((TXTRecord) answer.getSection(Section.ANSWER).getFirst()).getStrings().getFirst();
  }

  @Test
  void theyHoldWhileNamedRunsAndEndWhenTheyAreGone() throws Exception {
    apply(Map.of("version", "\"not told\""));
    assertThat(version()).isEqualTo("not told");

    apply(Map.of());
    assertThat(version()).startsWith("9.");
  }

  @Test
  void oneThatNamedRefusesIsLeftOutInItsWordsAndTheOthersHold() throws Exception {
    apply(Map.of("rate-limit", "{ responses-per-second many; }", "version", "\"not told\""));

    assertThat(server.refused().options())
        .containsOnlyKeys("rate-limit")
        .hasEntrySatisfying("rate-limit", why -> assertThat(why).contains("near 'many'"));
    assertThat(version()).isEqualTo("not told");
  }

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0, , false",
    "0.0.0.0, { any; }, true",
    "127.0.0.1, , true",
    "127.0.0.1, { none; }, false"
  })
  void clientsGetTransfersWhereNoOtherMachineReachesItOrThatIsAskedFor(
      String address, String allowed, boolean isTransferred) throws Exception {
    NamedSettings leading = fixture.settings("primary-0");
    fixture.primary(leading);
    NameServer secondary =
        fixture.secondary(
            NamedFixture.answering(fixture.settings("secondary-1", leading.namedPort()), address));
    secondary.apply(
        ZoneRole.SECONDARY,
        new Serving(
            fixture.members,
            List.of(fixture.spec(ZONE)),
            List.of(fixture.userKey),
            Optional.empty(),
            new AnswerOptions(allowed == null ? Map.of() : Map.of("allow-transfer", allowed))));
    await().atMost(LIMIT).until(() -> NamedFixture.serial(secondary, ZONE).isPresent());

    assertThat(isTransferred(secondary, fixture.userKey)).isEqualTo(isTransferred);
    assertThat(isTransferred(secondary, fixture.members.first())).isTrue();
  }

  private static boolean isTransferred(NameServer from, TsigKey key) throws IOException {
    try {
      ZoneTransferIn.newAXFR(ZONE, from.address(), key.tsig()).run();
      return true;
    } catch (ZoneTransferException e) {
      assertThat(e).hasMessage("REFUSED");
      return false;
    }
  }

  @Test
  void theAgentGetsAllItsAnswersWhateverTheLimit() throws Exception {
    apply(
        Map.of("rate-limit", "{ responses-per-second 1; slip 0; exempt-clients { 192.0.2.1; }; }"));

    try (NamedHealth health = new NamedHealth(server.address(), new SecureRandom())) {
      for (int i = 0; i < 20; i++) {
        assertThat(health.probe(ZONE, LIMIT)).isInstanceOf(NamedHealth.Alive.class);
      }
    }
  }
}
