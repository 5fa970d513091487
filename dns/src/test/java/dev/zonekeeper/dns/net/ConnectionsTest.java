package dev.zonekeeper.dns.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who opens connections without end takes places from itself alone. */
class ConnectionsTest {
  private record Connection(
      InetAddress from, boolean isIdle, int unreadBytes, long lastActive, boolean isKnown)
      implements Connections.Held {
    Connection(InetAddress from, boolean isIdle, int unreadBytes, long lastActive) {
      this(from, isIdle, unreadBytes, lastActive, false);
    }

    @Override
    public Network network() {
      return Network.of(from);
    }
  }

  private static Connection silent(String from, long since) {
    return new Connection(InetAddress.ofLiteral(from), true, 0, System.nanoTime() - since);
  }

  private static Connection known(String from, long since) {
    return new Connection(InetAddress.ofLiteral(from), true, 0, System.nanoTime() - since, true);
  }

  private static Connection busy(String from) {
    return new Connection(
        InetAddress.ofLiteral(from), false, 0, System.nanoTime() - 1_000_000_000L);
  }

  private static Connection unread(String from, int bytes) {
    return new Connection(InetAddress.ofLiteral(from), false, bytes, System.nanoTime());
  }

  private static Connections<Connection> of(Connection... held) {
    Connections<Connection> all = new Connections<>();
    List.of(held).forEach(all::add);
    return all;
  }

  private static Object goneFor(String newcomer, Connection... held) {
    return of(held).displacedBy(Network.of(InetAddress.ofLiteral(newcomer))).orElse(null);
  }

  @Test
  void theLongestSilentOfTheAddressWithTheMostGoes() {
    Connection longest = silent("192.0.2.1", 5_000_000);

    assertThat(
            goneFor(
                "192.0.2.9",
                silent("192.0.2.1", 1_000_000),
                longest,
                silent("192.0.2.2", 9_000_000)))
        .isEqualTo(longest);
  }

  @Test
  void whoHoldsTheMostDisplacesNobody() {
    assertThat(
            goneFor(
                "192.0.2.1",
                silent("192.0.2.1", 1),
                silent("192.0.2.1", 2),
                silent("192.0.2.2", 3)))
        .isNull();
  }

  @Test
  void nobodyIsDisplacedForOneThatWouldHoldAsMany() {
    assertThat(
            goneFor(
                "192.0.2.2",
                silent("192.0.2.1", 1),
                silent("192.0.2.1", 2),
                silent("192.0.2.2", 3)))
        .isNull();
  }

  @Test
  void whoHoldsNoneGetsThePlaceOfAnIdleOneAlsoIfEachHoldsOne() {
    Connection longest = silent("192.0.2.2", 500_000_000);

    assertThat(goneFor("192.0.2.9", silent("192.0.2.1", 1), longest, busy("192.0.2.3")))
        .isEqualTo(longest);
    assertThat(goneFor("192.0.2.9", busy("192.0.2.1"), busy("192.0.2.2"))).isNull();
  }

  @Test
  void knownOnesStayWhileThereAreOthers() {
    Connection longest = known("192.0.2.1", 900_000_000);
    Connection second = known("192.0.2.1", 1);
    Connection stranger = silent("192.0.2.2", 1);

    assertThat(goneFor("192.0.2.9", longest, second, stranger)).isEqualTo(stranger);
    assertThat(goneFor("192.0.2.1", longest, second, stranger)).isEqualTo(stranger);
    assertThat(goneFor("192.0.2.2", longest, second, stranger)).isNull();
    assertThat(goneFor("192.0.2.9", longest, second)).isEqualTo(longest);
  }

  @Test
  void aConnectionWhoseAnswerIsBeingMadeGoesLast() {
    Connection silent = silent("192.0.2.1", 1);

    assertThat(goneFor("192.0.2.9", busy("192.0.2.1"), silent)).isEqualTo(silent);
    assertThat(goneFor("192.0.2.9", busy("192.0.2.1"), busy("192.0.2.1"))).isNotNull();
  }

  @Test
  void ofTheNetworkThatLeavesTheMostUnreadTheWorstGoes() {
    Connection worst = unread("192.0.2.1", 300);

    assertThat(
            of(unread("192.0.2.2", 400), unread("192.0.2.1", 200), worst, silent("::1", 1))
                .withMost(Connection::unreadBytes))
        .contains(worst);
    assertThat(of(silent("192.0.2.1", 1)).withMost(Connection::unreadBytes)).isEmpty();
  }

  @Test
  void aKnownOneKeepsItsBytesWhileOthersHoldAny() {
    var member = new Connection(InetAddress.ofLiteral("192.0.2.1"), false, 60_000, 0, true);
    Connection stranger = unread("192.0.2.1", 1);

    assertThat(of(member, stranger).withMost(Connection::unreadBytes)).contains(stranger);
    assertThat(of(member, silent("::1", 1)).withMost(Connection::unreadBytes)).contains(member);
  }

  @Test
  void addressesOfOneIpv6NetworkCountTogether() {
    Connection longest = silent("2001:db8:0:1::7", 9_000_000);

    assertThat(goneFor("2001:db8:0:2::1", longest, silent("2001:db8:0:1::8", 1)))
        .isEqualTo(longest);
    assertThat(goneFor("2001:db8:0:1::9", longest, silent("2001:db8:0:1::8", 1))).isNull();
  }
}
