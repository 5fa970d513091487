package dev.zonekeeper.agent.gateway;

import dev.zonekeeper.agent.batch.Strangers;
import dev.zonekeeper.agent.named.Standstills;
import dev.zonekeeper.dns.KeyRing;
import dev.zonekeeper.dns.Replies;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.DnsServer;
import dev.zonekeeper.dns.net.DnsServer.Transport;
import dev.zonekeeper.dns.net.NotSentException;
import dev.zonekeeper.dns.net.ServerLimits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.xbill.DNS.Name;

/** A gateway with a fake named behind it, fake leadership and commits beside it. */
final class Member implements AutoCloseable {

  final FakeLeadership leadership = new FakeLeadership();
  final FakeCommits commits = new FakeCommits();
  final FakeNamed named = new FakeNamed();
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  final Set<Name> full = ConcurrentHashMap.newKeySet();
  final Gateway gateway;
  final DnsServer clients;
  final DnsServer peers;
  final DnsServer followers;

  private final Map<String, DnsPool> others = new ConcurrentHashMap<>();
  private final List<DnsPool> pools = new ArrayList<>();
  final AtomicBoolean isMemoryTight = new AtomicBoolean();
  final References references = new References(System::nanoTime);
  private final AtomicLong stoodStill = new AtomicLong();
  private final GatewayCounters counters = new GatewayCounters(meters);
  private volatile long stride;
  private final AtomicLong ahead = new AtomicLong();

  Member(GatewaySettings settings, KeyRing keys) throws IOException {
    gateway =
        new Gateway(
            leadership,
            commits,
            this::to,
            oneByOne(opened(named.pool())),
            opened(named.pool()),
            references,
            new Replies(keys),
            () -> Set.of(Wire.ZONE),
            full::contains,
            isMemoryTight::get,
            settings,
            counters,
            () -> System.nanoTime() + ahead.addAndGet(stride));
    clients =
        DnsServer.start(
            List.of(Wire.LOOPBACK),
            Set.of(Transport.UDP, Transport.TCP),
            ServerLimits.DEFAULT,
            gateway::handle,
            () -> System.nanoTime() + stoodStill.get());
    peers =
        DnsServer.start(
            Wire.LOOPBACK, Set.of(Transport.TCP), ServerLimits.DEFAULT, gateway::handleFromPeer);
    followers =
        DnsServer.start(
            Wire.LOOPBACK, Set.of(Transport.TCP), ServerLimits.DEFAULT, gateway::handleFromNamed);
    counters.watch(clients, "gateway");
    counters.watch(peers, "peer");
  }

  /** Each update goes as it is, and at once. */
  private Updates oneByOne(DnsPool toNamed) {
    return new Strangers(
        toNamed, commits, new Standstills(), (_, _) -> 0, new Replies(KeyRing.of(List.of())));
  }

  /** Makes another member known to this one. */
  void knows(String name, Member other) {
    others.put(
        name, opened(new DnsPool(other.peers.address(), DnsPool.Limits.PEER, Optional.empty())));
  }

  /** From now on whatever the gateway times takes so long, or longer. */
  void takesItsTime(Duration each) {
    stride = each.toNanos();
  }

  /** As its port for clients sees it. */
  void standsStill() {
    stoodStill.addAndGet(Duration.ofSeconds(6).toNanos());
  }

  void leads() {
    leadership.is(new Leadership.Here(1));
  }

  void follows(String leader) {
    leadership.is(new Leadership.There(leader, 1));
  }

  double count(String name, String... tags) {
    return meters.get(name).tags(tags).counter().count();
  }

  /** At which limit, and who. */
  List<String> heldBack() {
    return counters.limits().heldBack().stream()
        .map(held -> held.limit() + ": " + held.who())
        .toList();
  }

  /** How many messages of a kind wait to be handed to named. */
  double withAPlace(String kind) {
    return meters.get("zonekeeper_gateway_at_named").tags("kind", kind).gauge().value();
  }

  double queued(String kind) {
    return meters.get("zonekeeper_gateway_queued").tags("kind", kind).gauge().value();
  }

  @Override
  public void close() {
    leadership.end();
    clients.close();
    peers.close();
    followers.close();
    pools.forEach(DnsPool::close);
    named.close();
  }

  private DnsPool to(String member) throws NotSentException {
    DnsPool pool = others.get(member);
    if (pool == null) {
      throw new NotSentException("no member is called " + member);
    }
    return pool;
  }

  private DnsPool opened(DnsPool pool) {
    pools.add(pool);
    return pool;
  }
}
