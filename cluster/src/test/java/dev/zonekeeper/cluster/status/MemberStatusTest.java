package dev.zonekeeper.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.zonekeeper.cluster.config.ClusterFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What a member says arrives; versions may differ in what they say. */
class MemberStatusTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final ClusterFile.Member MEMBER =
      new ClusterFile.Member(
          "primary-0",
          ClusterFile.Kind.PRIMARY,
          at(5301),
          at(5302),
          at(5303),
          List.of(InetAddress.ofLiteral("::1")));

  private static InetSocketAddress at(int port) {
    return new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
  }

  @Test
  void all_that_a_leader_says_arrives() throws Exception {
    MemberStatus said =
        new MemberStatus(
            MEMBER,
            MemberStatus.LEADER,
            true,
            OptionalLong.of(7),
            OptionalLong.of(8),
            "it leads epoch 3",
            "a1b2",
            3,
            "primary-0",
            List.of("primary-0", "primary-1"),
            2,
            Map.of("example.com", 196612L),
            Map.of("example.org", "line 7: bad owner name"),
            Map.of("example.org", List.of("primary-1")),
            Map.of("example.com", 196611L),
            new ClusterFileStatus(
                "0123",
                "named",
                "named loads them",
                Map.of("bad.example", "named refuses it"),
                List.of(),
                List.of()),
            List.of(new HeldBack("key dhcp.", "transfers", "has the most")),
            0L);

    assertThat(JSON.readValue(JSON.writeValueAsBytes(said), MemberStatus.class)).isEqualTo(said);
  }

  @Test
  void one_that_says_nothing_neither_answers_nor_leads() throws Exception {
    MemberStatus silent =
        MemberStatus.silent(MEMBER, OptionalLong.of(7), OptionalLong.empty(), "it hangs");

    assertThat(silent.answers()).isFalse();
    assertThat(silent.leads()).isFalse();
    assertThat(JSON.writeValueAsString(silent))
        .contains("\"agentPid\":7,\"namedPid\":null", "\"lagMillis\":null")
        .doesNotContain("\"answers\"", "\"leads\"", "\"mayLead\"");
  }

  @Test
  void what_another_version_adds_or_leaves_out_does_no_harm() throws Exception {
    MemberStatus other =
        JSON.readValue(
            "{\"name\":\"primary-0\",\"role\":\"standby\",\"incarnation\":\"a\",\"mood\":\"good\"}",
            MemberStatus.class);

    assertThat(other.answers()).isTrue();
    assertThat(other.serials()).isEmpty();
    assertThat(other.notServed()).isEmpty();
    assertThat(other.alsoAt()).isEmpty();
  }
}
