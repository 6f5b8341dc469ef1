package synod.testing;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import synod.base.Bytes;
import synod.diagnostics.Events;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.RoleName;
import synod.diagnostics.StatusBoard;
import synod.gateway.Capacities;
import synod.gateway.Gateway;
import synod.gateway.MemberView;
import synod.gateway.Riders;
import synod.memory.MemoryJournal;
import synod.memory.MemoryState;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Incarnation;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.acceptor.admission.StateComparison.Verdict;
import synod.paxos.learner.Learner;
import synod.paxos.lease.ReadLease;
import synod.paxos.proposer.ProposerSettings;
import synod.paxos.time.LogClock;
import synod.ring.ElectorSettings;
import synod.roles.Environment;
import synod.roles.RoleFactory;
import synod.roles.RoleSettings;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Outcome;
import synod.store.log.SessionId;

/**
 * One life of a replica: production's roles, gateway and state machine on a disk in memory. All
 * replicas of a store share one thread, and only that thread may call this class unless a method
 * says otherwise.
 */
final class ReplicaInMemory implements Environment, MemberView {
  private static final int PENDING = 32 * 1024 * 1024;

  /** Sessions must not end because a test moves the clock by a day. */
  static final SessionRequest.Limits SESSIONS =
      new SessionRequest.Limits(TimeUnit.DAYS.toMillis(36_500), 1024);

  /** The defaults of a server, but with faster elections and a shorter log. */
  private static final RoleSettings SETTINGS =
      new RoleSettings(
          new ProposerSettings.Timing(
              5_000, ElectorSettings.DEFAULTS.detection().keepAliveMs(), 300, 2_000, 75, 10, 0),
          new ProposerSettings.Sizes(8, 64 * 1024, PENDING),
          ElectorSettings.DEFAULTS,
          new Learner.Settings.Retain(10_000, PENDING),
          ProposerSettings.Downtime.ALWAYS,
          new RoleSettings.Clients(PENDING, new Gateway.Settings.Timing(500, 10_000), SESSIONS));

  private final ReplicaId self;
  private final Epoch epoch;
  private final Disk disk;
  private final TestNetwork network;
  private final TestClock time;
  private final LogClock clock;
  private final KvStateMachine machine;
  private final ReadLease lease;
  private final Events events;
  private final Map<RoleName, RoleHost<?>> roles = new LinkedHashMap<>();
  private final Gateway gateway;
  private final Outbox outbox;
  private final List<ReplicaId> cut = new CopyOnWriteArrayList<>();
  private boolean flushing;

  /** What outlives the process. */
  static final class Disk {
    private final MemoryJournal journal = new MemoryJournal();
    private final MemoryState state = new MemoryState();
    private long incarnation;

    /** Another process opens the disk. */
    private void open() {
      if (incarnation++ > 0) {
        journal.reopen(incarnation);
      }
    }
  }

  ReplicaInMemory(ReplicaId self, Disk disk, TestNetwork network) {
    this.self = self;
    this.disk = disk;
    this.network = network;
    this.epoch = network.epoch();
    this.time = network.time();
    this.clock = new LogClock(time);
    disk.open();
    this.machine = KvStateMachine.open(disk.state);
    this.lease = new ReadLease(time, machine::applied, machine::begun);
    this.events =
        new Events(
            new StatusBoard(self),
            new FlightRecorder(
                epoch.ids(),
                () -> TimeUnit.MILLISECONDS.toMicros(time.millis()),
                Duration.ofMillis(100)),
            false);
    RoleFactory factory = new RoleFactory(SETTINGS, this);
    this.gateway =
        factory.gateway(new SessionId(self, disk.incarnation), this, Capacities.UNLIMITED);
    machine.observeWith(gateway.observer());
    Outbox.Owner owner = new Outbox.Owner(self, disk.journal, network, this::happened);
    this.outbox = Outbox.speaking(owner);
    host(RoleName.ACCEPTOR, Message.ToAcceptor.class, factory::acceptor, owner);
    host(RoleName.LEARNER, Message.ToLearner.class, factory::learner, owner);
    host(RoleName.ELECTOR, Message.ToElector.class, factory::elector, owner);
    host(RoleName.PROPOSER, Message.ToProposer.class, factory::proposer, owner);
  }

  private <M extends Message> void host(
      RoleName name, Class<M> messages, Supplier<Role<M>> maker, Outbox.Owner owner) {
    roles.put(name, new RoleHost<>(name, messages, maker, owner, time::elapsed));
  }

  /** A snapshot of the state covers what the log has truncated. */
  private void happened(Event event) {
    events.accept(event);
    if (event instanceof Event.Truncated truncated) {
      disk.journal.covered(truncated.slot());
    }
  }

  // ---------------------------------------------------------------- for the roles and the gateway

  @Override
  public ReplicaId self() {
    return self;
  }

  /** The first replica leads from the beginning, so that the first command need not wait. */
  @Override
  public boolean takeLead() {
    return machine.applied() == 0 && self.equals(epoch.ids().get(0));
  }

  @Override
  public RandomGenerator newRandom() {
    return new SplittableRandom(disk.incarnation << Integer.SIZE | self.number());
  }

  @Override
  public Epoch epoch() {
    return epoch;
  }

  @Override
  public int level() {
    return machine.level();
  }

  @Override
  public Verdict compared(ReplicaId replica) {
    return Verdict.UNKNOWN;
  }

  @Override
  public Optional<Incarnation> met(ReplicaId replica) {
    return disk.journal.met(replica);
  }

  @Override
  public List<Epoch.Address> announced(ReplicaId replica) {
    return epoch.member(replica).map(Epoch.Member::address).stream().toList();
  }

  @Override
  public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
    // The network of a store for tests finds a replica by its id.
  }

  // ---------------------------------------------------------------- steps

  void start() {
    gateway.start(time.elapsed(), outbox);
    roles.values().forEach(RoleHost::start);
  }

  void receive(Envelope<?> envelope) {
    Message message = envelope.message();
    if (message instanceof Message.ToGateway answer) {
      gateway.receive(new Envelope<>(envelope.from(), self, answer), outbox);
      outbox.release();
    } else {
      role(RoleName.recipientOf(message)).receive(envelope);
    }
  }

  private RoleHost<?> role(RoleName name) {
    return Optional.<RoleHost<?>>ofNullable(roles.get(name)).orElseThrow();
  }

  void tick() {
    roles.values().forEach(RoleHost::tick);
    gateway.tick(time.elapsed(), outbox);
    outbox.release();
    removeDueKeys();
  }

  /** Keys end with the next slot after their time, so the leader asks for an empty one. */
  private void removeDueKeys() {
    if (board().leader().equals(Optional.of(self))
        && (machine.nextExpiry() < clock.time() || machine.hasBacklog())) {
      tell(new Message.Submit(Bytes.EMPTY));
    }
  }

  /** Gives a role of this replica a message that no role has sent. */
  void tell(Message message) {
    network.send(new Envelope<>(self, self, message));
  }

  void crash(RoleName role) {
    role(role).crash("crashed on purpose");
  }

  /** So much time has passed since the last slot, as the next one will say. */
  void leap(long ms) {
    clock.leap(ms);
    clock.timeOfDay().agreed(time.timeOfDay() - time.elapsed(), epoch.voters().replicas());
  }

  /** Each pending request gets an outcome. */
  void stop() {
    gateway.stop();
  }

  // ---------------------------------------------------------------- clients

  void write(Command command, Riders riders, Consumer<Outcome> then) {
    gateway.write(command, riders, then);
    flushSoon();
  }

  void read(Consumer<Outcome> then) {
    gateway.read(then);
    flushSoon();
  }

  void readAfterSlot(Consumer<Outcome> then) {
    gateway.readAfterSlot(then);
    flushSoon();
  }

  /** What has gathered until then leaves together. */
  private void flushSoon() {
    if (!flushing) {
      flushing = true;
      network.later(
          () -> {
            flushing = false;
            gateway.flush(outbox);
            outbox.release();
          });
    }
  }

  // ---------------------------------------------------------------- for any thread

  /** The peers to which an operator has cut the link. */
  List<ReplicaId> cut() {
    return cut;
  }

  boolean hasCut(ReplicaId peer) {
    return cut.contains(peer);
  }

  @Override
  public MemoryJournal journal() {
    return disk.journal;
  }

  @Override
  public KvStateMachine machine() {
    return machine;
  }

  @Override
  public LogClock logClock() {
    return clock;
  }

  @Override
  public ReadLease readLease() {
    return lease;
  }

  Events events() {
    return events;
  }

  StatusBoard board() {
    return events.board();
  }

  long incarnation() {
    return disk.incarnation;
  }
}
