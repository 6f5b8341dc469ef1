package synod.replica.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.fixtures.Clocks;
import synod.memory.MemoryJournal;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.paxos.proposer.BusyReplicas;
import synod.replica.RemoteElectors;
import synod.replica.TestSettings;
import synod.replica.hosting.ControlMessage;
import synod.replica.hosting.HostedRole;
import synod.replica.hosting.RoleContext;
import synod.replica.hosting.TraceRecorder;
import synod.replica.remote.AkkaCluster;
import synod.ring.Elector;
import synod.ring.ElectorSettings;
import synod.ring.Ring;
import synod.transport.Clock;

/**
 * Three supervised electors, each in its own actor system, pass the token by Akka remoting on the
 * loopback interface. They use the Akka configuration of a server, and never join an Akka cluster.
 * Only the test advances their clocks, so a slow machine cannot make them skip a replica.
 */
class TokenRingTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PING_INTERVAL = Duration.ofMillis(100);
  private static final Config TEST_KIT =
      ConfigFactory.parseString("akka.actor.testkit.typed.default-timeout = 60 s");

  private final Settings settings = TestSettings.of(3, "");
  private final Node one = new Node(1);
  private final Node two = new Node(2);
  private final Node three = new Node(3);
  private final List<Node> all = List.of(one, two, three);

  @BeforeEach
  void connect() {
    all.forEach(Node::start);
    all.forEach(Node::awaitPongs);
  }

  @AfterEach
  void stop() {
    all.forEach(node -> node.kit.system().terminate());
    all.forEach(Node::shutDown);
  }

  @Test
  void theTokenGoesRoundAndTheWinnerAsksItsProposerToLead() {
    two.startElection();

    assertEquals(List.of(two.id, three.id, one.id), two.next(Event.RingClosed.class).path());
    assertEquals(three.id, two.next(Event.Elected.class).winner());
    three.next(Message.Lead.class);
  }

  @Test
  void theTokenSkipsADeadReplica() {
    three.shutDown();

    one.startElection();
    assertEquals(three.id, two.next(Event.TokenForwarded.class).to());
    two.passHopTimeout();

    assertEquals(three.id, two.next(Event.HopSkipped.class).skipped());
    assertEquals(List.of(one.id, two.id), one.next(Event.RingClosed.class).path());
    assertEquals(two.id, one.next(Event.Elected.class).winner());
    two.next(Message.Lead.class);
  }

  @Test
  void theTokenPassesThroughAnElectorThatSupervisionHasRestarted() {
    two.elector.tell(new ControlMessage.Crash<>("test"));
    one.startElection();

    assertEquals(1, two.next(Event.RoleStarted.class).restarts());
    assertEquals(List.of(one.id, two.id, three.id), one.next(Event.RingClosed.class).path());
    three.next(Message.Lead.class);
  }

  /** An actor system with one elector. A probe receives its events and its local messages. */
  private final class Node implements RoleContext.Filter {
    final ReplicaId id;
    final ActorTestKit kit;
    final ActorRef<RoleInput<Message.ToElector>> elector;
    private final TestProbe<Object> probe;
    private final RemoteElectors peers;
    private final Ring ring = Ring.of(settings.members().replicas());
    private final AtomicLong clock = new AtomicLong();
    private final Set<ReplicaId> answered = ConcurrentHashMap.newKeySet();

    Node(int number) {
      id = new ReplicaId(number);
      kit =
          ActorTestKit.create(
              settings.cluster(), TEST_KIT.withFallback(AkkaCluster.config(settings, id)));
      probe = kit.createTestProbe();
      peers = RemoteElectors.resolve(kit.system(), settings, id);
      var role =
          new HostedRole<>(RoleName.ELECTOR, Message.ToElector.class, this::newElector, context());
      elector = kit.spawn(RoleActor.supervised(role, settings.supervision()), "elector");
    }

    private Elector newElector() {
      var origin = new Elector.Origin(id, Ballot.NONE, Clocks.standing());
      return new Elector(
          origin, ring, ElectorSettings.DEFAULTS, new SplittableRandom(1), BusyReplicas.NONE);
    }

    private RoleContext context() {
      var owner = new Outbox.Owner(id, new MemoryJournal(), this::send, probe.getRef()::tell);
      var trace = new TraceRecorder(id, 1, Clock.MACHINE);
      var observers =
          new RoleContext.Observers(new RoleActorFixture.DiskWaits(), trace, Clock.MACHINE);
      return new RoleContext(owner, this, clock::get, observers);
    }

    private void send(Envelope<?> envelope) {
      if (envelope.to().equals(id)) {
        probe.getRef().tell(envelope.message());
      } else {
        var message = (Message.ToElector) envelope.message();
        var typed = new Envelope<>(envelope.from(), envelope.to(), message);
        if (Message.isOfRing(message)) {
          peers.send(typed);
        } else {
          all.get(envelope.to().number() - 1).elector.tell(typed);
        }
      }
    }

    @Override
    public boolean admits(Envelope<?> envelope) {
      if (envelope.message() instanceof Message.Pong) {
        answered.add(envelope.from());
      }
      return true;
    }

    @Override
    public boolean ignores(Envelope<?> envelope) {
      return false;
    }

    void start() {
      elector.tell(new ControlMessage.Start<>());
      next(Event.RoleStarted.class);
    }

    /** A replica can win only if a quorum answers its pings. They do not travel by Akka. */
    void awaitPongs() {
      probe.awaitAssert(
          TIMEOUT,
          PING_INTERVAL,
          () -> {
            List<ReplicaId> silent =
                settings.members().replicas().stream()
                    .filter(peer -> !peer.equals(id) && !answered.contains(peer))
                    .toList();
            silent.forEach(peer -> send(new Envelope<>(id, peer, new Message.Ping(clock.get()))));
            assertEquals(List.of(), silent);
            return silent;
          });
    }

    void startElection() {
      elector.tell(new Envelope<>(id, id, new Message.Elect()));
    }

    void passHopTimeout() {
      clock.addAndGet(ElectorSettings.DEFAULTS.lap().hopMs());
      elector.tell(new ControlMessage.Tick<>());
    }

    /** Returns the next event or local message of this type, and skips all others. */
    <T> T next(Class<T> type) {
      Object next = probe.receiveMessage(TIMEOUT);
      return type.isInstance(next) ? type.cast(next) : next(type);
    }

    void shutDown() {
      ActorTestKit.shutdown(kit.system(), TIMEOUT);
    }
  }
}
