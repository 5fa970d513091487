package dev.zonekeeper.agent.peer;

import dev.zonekeeper.agent.commit.MemberLink;
import dev.zonekeeper.agent.gateway.Forwarding;
import dev.zonekeeper.core.Founders;
import dev.zonekeeper.dns.BadPeerMessage;
import dev.zonekeeper.dns.CommitRequest;
import dev.zonekeeper.dns.Confirmation;
import dev.zonekeeper.dns.Heartbeat;
import dev.zonekeeper.dns.PeerCodec;
import dev.zonekeeper.dns.Sender;
import dev.zonekeeper.dns.net.DnsPool;
import dev.zonekeeper.dns.net.NotSentException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections to the other members' peer ports. Each begins with a signed heartbeat that says
 * who is calling and what for; the other side takes nothing before. There is none to a member whose
 * disk is of another cluster.
 */
public final class Peers implements MemberLink, Forwarding, AutoCloseable {

  /** What a connection is for. */
  public enum Purpose {
    /** Commit requests. */
    COMMIT,
    /** Heartbeats and questions. */
    TALK,
    /** Messages of clients. */
    FORWARD,
    /** Zone data for this member's named. */
    PULL
  }

  private static final Logger LOG = LoggerFactory.getLogger(Peers.class);

  /** One purpose may have two lines. */
  private record Key(String member, Purpose purpose, boolean isSecond) {}

  private record Line(List<InetSocketAddress> places, DnsPool pool) {}

  private final PeerCodec codec;
  private final Supplier<Sender> self;
  private final Supplier<Founders> founders;
  private final Function<String, List<InetSocketAddress>> places;
  private final Map<Key, Line> lines = new ConcurrentHashMap<>();

  /** Those of whom the log has told. */
  private final Set<Sender> strangers = ConcurrentHashMap.newKeySet();

  /**
   * Makes it; connections are opened when they are needed.
   *
   * @param founders which cluster this member's disk is of
   * @param places where a member's peer port may be now; empty for one that is not known
   */
  public Peers(
      PeerCodec codec,
      Supplier<Sender> self,
      Supplier<Founders> founders,
      Function<String, List<InetSocketAddress>> places) {
    this.codec = codec;
    this.self = self;
    this.founders = founders;
    this.places = places;
  }

  /**
   * The connections to a member for one purpose.
   *
   * @throws NotSentException the member is not known
   */
  public DnsPool pool(String member, Purpose purpose) throws NotSentException {
    return pool(new Key(member, purpose, false));
  }

  private DnsPool pool(Key which) throws NotSentException {
    String member = which.member;
    List<InetSocketAddress> now = places.apply(member);
    if (now.isEmpty()) {
      throw new NotSentException("member " + member + " is not known");
    }
    return lines.compute(
            which,
            (key, line) -> {
              if (line != null && !Collections.disjoint(line.places, now)) {
                return line.places.equals(now) ? line : new Line(now, line.pool);
              }
              if (line != null) {
                line.pool.close();
              }
              return new Line(
                  now,
                  new DnsPool(
                      () -> places.apply(member), DnsPool.Limits.PEER, Optional.of(hello(key))));
            })
        .pool;
  }

  /** Fails at once, not when time is up, what was asked for this purpose of any other member. */
  public void hangUpAllBut(String leader, Purpose purpose) {
    lines.forEach((key, line) -> {
      boolean asked = key.purpose == purpose && !key.member.equals(leader);
      if (asked && lines.remove(key, line)) {
        line.pool.close();
      }
    });
  }

  @Override
  public DnsPool to(String member) throws NotSentException {
    return pool(member, Purpose.FORWARD);
  }

  @Override
  public DnsPool toAsk(String member) throws NotSentException {
    return pool(new Key(member, Purpose.FORWARD, true));
  }

  @Override
  public Confirmation confirm(String member, CommitRequest request, Duration timeout)
      throws IOException, InterruptedException {
    byte[] bytes = codec.encode(request);
    byte[] answer = pool(member, Purpose.COMMIT).exchange(bytes, timeout);
    Confirmation confirmation = codec.decodeConfirmation(bytes, answer);
    if (!confirmation.from().member().equals(member)) {
      throw new BadPeerMessage(
          "expected a confirmation of " + member + ", found " + confirmation.from().member());
    }
    return confirmation;
  }

  /**
   * Asks several members at once and returns at once.
   *
   * @param answered told what each says that answers in time, on a thread of its own
   */
  public void askAll(
      Set<String> members, Map<String, String> facts, Duration timeout, Consumer<Facts> answered) {
    for (String member : members) {
      Thread.ofVirtual()
          .name("ask-" + member)
          .start(() -> {
            try {
              answered.accept(ask(member, facts, timeout));
            } catch (IOException e) {
              LOG.debug("{} does not answer", member, e);
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
          });
    }
  }

  /** Asks a member what it is, and tells it what this one is. */
  public Facts ask(String member, Map<String, String> facts, Duration timeout)
      throws IOException, InterruptedException {
    byte[] bytes = codec.encode(new Heartbeat(self.get(), facts));
    byte[] answer = pool(member, Purpose.TALK).exchange(bytes, timeout);
    Facts said = new Facts(codec.decodeFacts(bytes, answer));
    if (!isOfThisCluster(said)) {
      throw new BadPeerMessage(member + " is of another cluster");
    }
    return said;
  }

  private DnsPool.Hello hello(Key key) {
    return new DnsPool.Hello() {
      @Override
      public byte[] message() {
        Map<String, String> facts = new HashMap<>();
        facts.put("purpose", key.purpose.name());
        return codec.encode(new Heartbeat(self.get(), facts));
      }

      @Override
      public boolean accepts(byte[] message, byte[] answer) {
        try {
          Facts other = new Facts(codec.decodeFacts(message, answer));
          return other.sender().member().equals(key.member) && isOfThisCluster(other);
        } catch (BadPeerMessage e) {
          return false;
        }
      }
    };
  }

  /**
   * Whether who says this is to be listened to. When a connection began, one side may not have
   * known yet.
   */
  public boolean isOfThisCluster(Facts other) {
    Founders own = founders.get();
    boolean isStranger =
        own.areForeignTo(other.sender().incarnation(), other.founders())
            && other.founders().areForeignTo(self.get().incarnation(), own);
    if (isStranger && strangers.add(other.sender())) {
      LOG.warn(
          "{} has a disk of another cluster than this member, and is not listened to; see docs/operations/disk-of-another-cluster.md",
          other.sender().member());
    }
    return !isStranger;
  }

  @Override
  public void close() {
    lines.values().forEach(line -> line.pool.close());
  }
}
