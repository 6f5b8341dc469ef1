package synod.replica.actors;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import synod.config.Settings;
import synod.diagnostics.Events;
import synod.diagnostics.RoleName;
import synod.fixtures.Clocks;
import synod.fixtures.Samples;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.Ballot;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.RoleInput;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.proposer.BusyReplicas;
import synod.paxos.proposer.ProposerSettings;
import synod.replica.hosting.ControlMessage;
import synod.replica.hosting.HostedRole;
import synod.replica.hosting.RoleContext;
import synod.replica.hosting.TraceRecorder;
import synod.ring.Elector;
import synod.ring.ElectorSettings;
import synod.ring.Ring;
import synod.store.KvStateMachine;
import synod.transport.Clock;

/**
 * Runs the actor of one role, with a journal in memory, a clock that the test sets, and probes for
 * its messages and events.
 */
abstract class RoleActorFixture {
  static final ReplicaId ONE = new ReplicaId(1);
  static final ReplicaId TWO = new ReplicaId(2);
  static final List<ReplicaId> REPLICAS = List.of(ONE, TWO, new ReplicaId(3));
  static final Quorums QUORUMS = Quorums.majority(3);
  static final Ballot B5 = new Ballot(5, TWO);
  static final ProposerSettings PROPOSER =
      new ProposerSettings(
          REPLICAS,
          QUORUMS,
          new ProposerSettings.Timing(100, 300, 1000),
          new ProposerSettings.Sizes(8, 1024, 4096));
  static final Settings.Supervision LIMIT = new Settings.Supervision(3, Duration.ofMinutes(1));

  final ActorTestKit kit =
      ActorTestKit.create(
          ConfigFactory.parseString("akka.actor.testkit.typed.single-expect-default = 60 s"));
  final MemoryJournal journal = new MemoryJournal();
  final KvStateMachine machine = KvStateMachine.open(new MemoryState());
  final TestProbe<Envelope<?>> network = probe("network");
  final TestProbe<Event> events = kit.createTestProbe(Event.class);
  final List<Event> allEvents = new CopyOnWriteArrayList<>();
  final AtomicLong clock = new AtomicLong(1_000);
  final DiskWaits diskWaits = new DiskWaits();

  @SuppressWarnings({"unchecked", "rawtypes"})
  TestProbe<Envelope<?>> probe(String name) {
    return (TestProbe) kit.createTestProbe(name, Envelope.class);
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  /** Records the calls in order, with the role. */
  static final class DiskWaits implements Events.DiskListener {
    final List<String> reported = new CopyOnWriteArrayList<>();

    @Override
    public void begins(RoleName role) {
      reported.add("begins");
    }

    @Override
    public void synced(RoleName role, long nanos) {
      reported.add(role + (nanos > 0 ? " synced" : " took no time"));
    }

    @Override
    public void ends(RoleName role) {
      reported.add("ends");
    }
  }

  RoleContext context() {
    Outbox.Owner owner = new Outbox.Owner(ONE, journal, network.getRef()::tell, this::record);
    return new RoleContext(
        owner,
        new RoleContext.Filter() {
          @Override
          public boolean admits(Envelope<?> envelope) {
            return envelope.to().equals(ONE);
          }

          @Override
          public boolean ignores(Envelope<?> envelope) {
            return false;
          }
        },
        clock::get,
        new RoleContext.Observers(
            diskWaits, new TraceRecorder(ONE, 1, Clock.MACHINE), Clock.MACHINE));
  }

  void record(Event event) {
    allEvents.add(event);
    events.getRef().tell(event);
  }

  <M extends Message> ActorRef<RoleInput<M>> spawn(
      RoleName name, Class<M> messages, Supplier<Role<M>> role) {
    HostedRole<M> host = new HostedRole<>(name, messages, role, context());
    ActorRef<RoleInput<M>> actor = kit.spawn(RoleActor.supervised(host, LIMIT), name.toString());
    actor.tell(new ControlMessage.Start<>());
    return actor;
  }

  ActorRef<RoleInput<Message.ToAcceptor>> acceptor() {
    return spawn(
        RoleName.ACCEPTOR,
        Message.ToAcceptor.class,
        () -> new AdmittedAcceptor(journal, Samples.ACCEPTING));
  }

  static <M extends Message> Envelope<M> fromTwo(M message) {
    return new Envelope<>(TWO, ONE, message);
  }

  Message next() {
    return network.receiveMessage().message();
  }

  /** The next message of this type. Skips all others. */
  <T extends Message> T next(Class<T> type) {
    Message message = next();
    while (!type.isInstance(message)) {
      message = next();
    }
    return type.cast(message);
  }

  void awaitRestart() {
    Event event = events.receiveMessage();
    while (!(event instanceof Event.RoleStarted started && started.restarts() > 0)) {
      event = events.receiveMessage();
    }
  }

  Elector newElector() {
    return new Elector(
        new Elector.Origin(ONE, journal.promised(), Clocks.standing()),
        Ring.of(REPLICAS),
        ElectorSettings.DEFAULTS,
        new SplittableRandom(1),
        BusyReplicas.NONE);
  }
}
