package synod.paxos;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import synod.fixtures.Clocks;
import synod.fixtures.Samples;
import synod.paxos.acceptor.admission.AdmittedAcceptor;
import synod.paxos.learner.Learner;
import synod.paxos.learner.catchup.CatchUpLearner;
import synod.paxos.proposer.Proposer;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.time.LogClock;

/**
 * One replica's process: a disk, which outlives crashes, and the roles of the present incarnation
 * of its process.
 *
 * <p>What the roles of one replica tell each other arrives at once and in order; all else goes
 * through the world. An acceptor syncs when it is told to, or at once.
 */
final class ClusterNode {
  enum RoleKind {
    PROPOSER,
    ACCEPTOR,
    LEARNER
  }

  /** The surroundings of a process. */
  interface World {
    long now();

    void post(ClusterNode from, Envelope<?> envelope);

    void happened(ClusterNode at, Event event);

    void applied(ClusterNode at, long slot, Batch batch);
  }

  private final ReplicaId id;
  private final ProposerSettings settings;
  private final World world;
  private final WatchedJournal journal = new WatchedJournal();
  private final RecordingMachine machine;
  private final Queue<Envelope<?>> own = new ArrayDeque<>();
  private LogClock clock = Clocks.standing();
  private boolean up = true;
  private boolean holdsSync;
  private Optional<RoleKind> doomed = Optional.empty();
  private Incarnation<Message.ToProposer> proposer;
  private Incarnation<Message.ToAcceptor> acceptor;
  private Incarnation<Message.ToLearner> learner;

  ClusterNode(ReplicaId id, ProposerSettings settings, World world) {
    this.id = id;
    this.settings = settings;
    this.world = world;
    this.machine = new RecordingMachine((slot, batch) -> world.applied(this, slot, batch));
    this.proposer = newProposer();
    this.acceptor = newAcceptor();
    this.learner = newLearner();
  }

  /** An incarnation of a role. A crash also loses the content of its outbox. */
  private record Incarnation<M extends Message>(Role<M> role, Outbox outbox) {}

  private Incarnation<Message.ToProposer> newProposer() {
    return new Incarnation<>(new Proposer(journal, settings, clock), Outbox.writing(owner()));
  }

  private Incarnation<Message.ToAcceptor> newAcceptor() {
    return new Incarnation<>(
        new AdmittedAcceptor(journal, Samples.ACCEPTING), Outbox.writing(owner()));
  }

  private Incarnation<Message.ToLearner> newLearner() {
    var learning =
        new Learner.Settings(
            settings.replicas(),
            settings.quorums(),
            settings.sizes().window(),
            300,
            Learner.Settings.Retain.ALL);
    return new Incarnation<>(
        new CatchUpLearner(journal, machine, clock, learning), Outbox.speaking(owner()));
  }

  private Outbox.Owner owner() {
    return new Outbox.Owner(id, journal, this::say, event -> world.happened(this, event));
  }

  private void say(Envelope<?> envelope) {
    if (envelope.message() instanceof Message.Local) {
      own.add(envelope);
    }
    world.post(this, envelope);
  }

  ReplicaId id() {
    return id;
  }

  boolean isUp() {
    return up;
  }

  WatchedJournal journal() {
    return journal;
  }

  RecordingMachine machine() {
    return machine;
  }

  /** Which incarnation of the proposer this is. */
  Object proposerIncarnation() {
    return proposer;
  }

  // ---------------------------------------------------------------- life and death

  void start() {
    begin(proposer);
    begin(acceptor);
    begin(learner);
    converse();
  }

  private void begin(Incarnation<?> incarnation) {
    incarnation.role().start(world.now(), incarnation.outbox());
    incarnation.outbox().release();
  }

  /** The role is built anew from the journal, synced or not. */
  void crash(RoleKind kind) {
    switch (kind) {
      case PROPOSER -> proposer = newProposer();
      case ACCEPTOR -> acceptor = newAcceptor();
      case LEARNER -> learner = newLearner();
    }
    begin(incarnation(kind));
    converse();
  }

  /** The role crashes in its next step, when it has written and not yet spoken. */
  void doom(RoleKind kind) {
    doomed = Optional.of(kind);
  }

  private Incarnation<?> incarnation(RoleKind kind) {
    return switch (kind) {
      case PROPOSER -> proposer;
      case ACCEPTOR -> acceptor;
      case LEARNER -> learner;
    };
  }

  /** Unsynced writes are lost, except for the first {@code survivors}. */
  void kill(int survivors) {
    up = false;
    journal.crash(survivors);
    machine.goBackTo(journal.applied());
    own.clear();
  }

  void restart() {
    up = true;
    holdsSync = false;
    clock = Clocks.standing();
    proposer = newProposer();
    acceptor = newAcceptor();
    learner = newLearner();
    start();
  }

  // ---------------------------------------------------------------- steps

  void tick() {
    step(proposer, outbox -> proposer.role().tick(world.now(), outbox));
    step(acceptor, outbox -> acceptor.role().tick(world.now(), outbox));
    step(learner, outbox -> learner.role().tick(world.now(), outbox));
    converse();
  }

  void receive(Envelope<?> envelope) {
    take(envelope);
    converse();
  }

  /** From now on the acceptor gathers, until {@link #sync}. */
  void holdSync() {
    holdsSync = true;
  }

  void sync() {
    holdsSync = false;
    acceptor.outbox().release();
    converse();
  }

  private void converse() {
    while (!own.isEmpty()) {
      take(own.remove());
    }
  }

  private void take(Envelope<?> envelope) {
    Message message = envelope.message();
    if (message instanceof Message.ToProposer m) {
      step(proposer, outbox -> proposer.role().receive(to(envelope, m), outbox));
    } else if (message instanceof Message.ToAcceptor m) {
      step(acceptor, outbox -> acceptor.role().receive(to(envelope, m), outbox));
    } else if (message instanceof Message.ToLearner m) {
      step(learner, outbox -> learner.role().receive(to(envelope, m), outbox));
    } else if (message instanceof Message.Outbid m) {
      lead(m.promised());
    } else if (message instanceof Message.Successor m) {
      lead(m.ballot());
    }
  }

  /** In place of an elector. */
  private void lead(Ballot above) {
    take(new Envelope<>(id, id, new Message.Lead(above.round(), machine.applied())));
  }

  private static <M extends Message> Envelope<M> to(Envelope<?> envelope, M message) {
    return new Envelope<>(envelope.from(), envelope.to(), message);
  }

  private void step(Incarnation<?> incarnation, Consumer<Outbox> step) {
    step.accept(incarnation.outbox());
    if (doomed.filter(kind -> incarnation.equals(incarnation(kind))).isPresent()) {
      RoleKind kind = doomed.orElseThrow();
      doomed = Optional.empty();
      crash(kind);
    } else if (!(incarnation.equals(acceptor) && holdsSync && incarnation.outbox().needsSync())) {
      incarnation.outbox().release();
    }
  }
}
