package synod.tools.sim.world;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.Levels;
import synod.diagnostics.RoleName;
import synod.gateway.MemberView;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.EpochGate;
import synod.paxos.Event;
import synod.paxos.Incarnation;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.acceptor.admission.StateComparison.Verdict;
import synod.paxos.lease.ReadLease;
import synod.paxos.time.LogClock;
import synod.ring.Elector;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest.Execute;
import synod.store.log.Command.SessionRequest.Refuse;
import synod.store.log.Outcome;
import synod.store.tables.Tables;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/**
 * The machine of one replica: its disk and its clocks, which outlive processes, and the {@link
 * SimulatedProcess} that runs on it, if one does.
 */
public final class SimulatedReplica implements Storage.Listener, MemberView {
  private static final Outcome.NotDone NO_ROOM = Outcome.NotDone.of(Outcome.Cause.NO_MEMORY);

  /** Its text in the simulated log. The runs of recorded seeds depend on these bytes. */
  private static final String NO_ROOM_IN_LOG = "OOM no room";

  private final ReplicaId self;
  private final World world;
  private final WorldSettings settings;
  private final SplittableRandom random;
  private final SplittableRandom rooms;
  private final SkewedClock clock;
  private final Storage storage;
  private final SimulatedRoles roles;
  private LogClock logClock;
  private ReadLease readLease;
  private Optional<SimulatedProcess> process = Optional.empty();
  private Levels levels = Levels.SPOKEN;
  private Members members;
  private EpochGate gate;
  private SimulatedPeerChecks checks;

  /** Whom the replica asks for the log when it starts without one; empty in the first epoch. */
  private Optional<Epoch> joins = Optional.empty();

  private int erasures;
  private boolean leadsNext;
  private int starts;
  private boolean shortages = true;
  private boolean diskHangs;
  private long diskDelay;
  private long backgroundBusyUntil;
  private Bytes submitted = Bytes.EMPTY;

  SimulatedReplica(ReplicaId self, World world, SplittableRandom random) {
    this.self = self;
    this.world = world;
    this.settings = world.settings();
    this.random = random;
    this.members = settings.members();
    this.gate = new EpochGate(settings.firstEpoch(self, members));
    this.rooms = new SplittableRandom(settings.seed() + self.number());
    this.clock = new SkewedClock(world.timeline(), settings, random);
    this.logClock = new LogClock(clock);
    this.readLease = newReadLease();
    this.storage = new Storage(self, settings, random, this);
    this.checks = new SimulatedPeerChecks(this, storage, world);
    this.roles = new SimulatedRoles(this, settings, random);
  }

  /** Stores that this replica has met the other one, as if both had voted before. */
  void meet(SimulatedReplica other) {
    disk().meet(other.self, other.disk().incarnation());
    disk().sync();
  }

  public ReplicaId self() {
    return self;
  }

  SimulatedRoles roles() {
    return roles;
  }

  public SimulatedJournal disk() {
    return storage.disk();
  }

  /** Whether it has met an incarnation that never wrote to the disk of {@code other}. */
  public boolean hasMetLaterLife(SimulatedReplica other) {
    return disk().met(other.self()).filter(met -> !other.disk().wasUsedBy(met)).isPresent();
  }

  public State state() {
    return storage.state();
  }

  @Override
  public Epoch epoch() {
    return gate.epoch();
  }

  @Override
  public int level() {
    return state().level();
  }

  @Override
  public Verdict compared(ReplicaId replica) {
    return checks.verdict(replica);
  }

  @Override
  public Optional<Incarnation> met(ReplicaId replica) {
    return disk().met(replica);
  }

  @Override
  public List<Epoch.Address> announced(ReplicaId replica) {
    return List.of(SimulatedAddresses.REAL);
  }

  @Override
  public void askAt(Map<ReplicaId, Epoch.Address> addresses) {
    world.addresses().askAt(self, addresses);
  }

  /** See {@link Epoch#mark}. */
  long mark() {
    return gate.mark();
  }

  /** Whether the elector that is being made should lead at once. */
  boolean takeLead() {
    boolean leads = leadsNext;
    leadsNext = false;
    return leads;
  }

  public boolean isUp() {
    return process.isPresent();
  }

  /** Empty while the replica is dead. */
  public Optional<SimulatedProcess> process() {
    return process;
  }

  public int proposerIncarnation() {
    return roles.proposerIncarnation();
  }

  /** The replica that this one takes for the leader; empty if it knows none or is dead. */
  public Optional<ReplicaId> leader() {
    return roles.elector().flatMap(Elector::leader);
  }

  public boolean leads() {
    return roles.elector().map(Elector::state).equals(Optional.of("leading"));
  }

  /** Whether the disk is a voter's, and has lost nothing or has been repaired. */
  boolean isWhole() {
    return storage.isWhole();
  }

  /** Whether the disk is a voter's, even if it has lost something since. */
  boolean hasVoted() {
    return storage.hasVoted();
  }

  public boolean votes() {
    return isUp()
        && storage.is(DiskStatus.Kind.VOTING)
        && epoch().isVoter(self, disk().incarnation());
  }

  boolean isQuarantined() {
    return storage.is(DiskStatus.Kind.QUARANTINED);
  }

  // ---------------------------------------------------------------- processes

  /** Starts a process with the members of the world, unless one runs with them. */
  public void start() {
    start(settings.members());
  }

  /**
   * Starts a process with these members, which may be wrong. A process that runs with other members
   * ends first. A disk that belongs to other members refuses the process, unless it is a
   * newcomer's.
   */
  public void start(Members with) {
    if (isUp() && !members.equals(with)) {
      kill("it is to have other members");
    }
    if (isUp()) {
      return;
    }
    if (!storage.admits(with) && joins.isEmpty()) {
      world.log(() -> self + " does not begin with the members " + with);
      return;
    }
    members = with;
    storage.open(world.incarnationAbove(disk().incarnation().number()));
    Epoch first = settings.firstEpoch(self, with);
    Epoch configured =
        storage.identity().joins() ? Epoch.unknown(first.members(), first.quorums()) : first;
    gate = new EpochGate(state().epoch().or(() -> joins).orElse(configured));
    checks = new SimulatedPeerChecks(this, storage, world);
    checks.applied(1);
    leadsNext = false;
    levels = world.versions().next(starts++);
    logClock = new LogClock(clock);
    readLease = newReadLease();
    world.publish(observer -> observer.processStarted(this));
    SimulatedProcess started = new SimulatedProcess(this, world, random);
    process = Optional.of(started);
    started.start(roles);
  }

  /** Ends the process, also in the middle of a step. Writes that were not synced may be lost. */
  public void kill(String why) {
    if (!isUp()) {
      return;
    }
    process.ifPresent(SimulatedProcess::end);
    process = Optional.empty();
    roles.processEnded();
    storage.crash();
    world.log(() -> self + " dies: " + why);
    world.publish(observer -> observer.processEnded(this));
    world.network().processEnded(self);
  }

  public void crash(RoleName role) {
    process.ifPresent(running -> running.crash(role));
  }

  void crashAt(SimulatedProcess.CrashPoint point) {
    process.ifPresent(running -> running.crashAt(point));
  }

  void pause(long micros) {
    process.ifPresent(running -> running.pause(micros));
  }

  /** A replica that is short of memory refuses the command, or has the log refuse it. */
  public void write(Command command, Consumer<Outcome> then) {
    Optional<Command> admitted =
        isShortFor(command)
            ? Refuse.inPlaceOf(command, NO_ROOM).map(SimulatedReplica::withShortText)
            : Optional.of(command);
    admitted.ifPresentOrElse(
        one -> process.orElseThrow().write(one, then), () -> then.accept(NO_ROOM));
  }

  private static Command withShortText(Command command) {
    Refuse refusal = (Refuse) command;
    return new Refuse(refusal.id(), refusal.fingerprint(), NO_ROOM_IN_LOG);
  }

  private boolean isShortFor(Command command) {
    boolean changesKeys =
        !(command instanceof Command.SessionRequest) || command instanceof Execute;
    return changesKeys && shortages && rooms.nextInt(100) < settings.get(Knob.REFUSED);
  }

  /** The commands that the gateway has sent last to a leader. */
  Bytes submitted() {
    return submitted;
  }

  void submits(Bytes commands) {
    submitted = commands;
  }

  public void read(Consumer<Outcome> then) {
    process.orElseThrow().read(then);
  }

  /** Replicas with other members do not talk to each other: the links refuse their messages. */
  void receive(Envelope<?> envelope, long number) {
    boolean isChecked = isUp() && !envelope.from().equals(self);
    Optional<Envelope<?>> heard = isChecked ? checks.hear(envelope) : Optional.of(envelope);
    heard.ifPresentOrElse(
        plain -> receiveInEpoch(plain, number),
        () -> world.publish(observer -> observer.lost(envelope, number)));
  }

  private void receiveInEpoch(Envelope<?> envelope, long number) {
    EpochGate.Verdict verdict =
        envelope.from().equals(self) ? EpochGate.Verdict.PASSES : gate.judge(envelope);
    if (process.isPresent() && verdict == EpochGate.Verdict.PASSES) {
      process.get().receive(envelope, number);
      return;
    }
    world.publish(observer -> observer.lost(envelope, number));
    if (process.isPresent()) {
      gate.help(envelope, verdict, state().applied()).ifPresent(world.network()::send);
    }
  }

  /** The roles enter the epoch one after the other, in any order. */
  private void enter(Event.EpochBegan began) {
    leadsNext =
        began.latest()
            && leader().filter(last -> began.epoch().firstLeader(last).equals(self)).isPresent();
    Optional<Envelope<?>> early = gate.enter(began.epoch());
    process.ifPresent(running -> running.rebuild(() -> early.ifPresent(running::receiveEarly)));
  }

  /** The checks of the present process, or of the last one. */
  public SimulatedPeerChecks checks() {
    return checks;
  }

  /** The first epoch is over, and this replica has none of its slots. */
  void becomeNewcomer() {
    gate.enter(Epoch.unknown(epoch().members(), epoch().quorums()));
    process.ifPresent(running -> running.rebuild(() -> {}));
  }

  void happened(Event event) {
    if (event instanceof Event.Applied applied) {
      checks.applied(applied.slot());
    }
    if (event instanceof Event.Stands stands && stands.status().is(DiskStatus.Kind.VOTING)) {
      storage.repaired();
    }
    world.publish(observer -> observer.happened(this, event));
    if (event instanceof Event.EpochBegan began) {
      enter(began);
    }
  }

  // ---------------------------------------------------------------- the disk

  /** Puts an empty disk into the dead replica. */
  public void wipe() {
    storage.wipe();
    world.publish(observer -> observer.diskWiped(this));
  }

  /**
   * The replica is no member any more, and its machine is erased, with the messages that have not
   * arrived yet. It starts again as a newcomer.
   */
  public void erase(Epoch without) {
    erasures++;
    kill("it is no member, and is erased");
    wipe();
    joins = Optional.of(Epoch.unknown(without.members(), without.quorums()));
    start();
  }

  /** See {@link Storage#plant}. The replica is dead. */
  public void plant(Tables foreign, long clusterId) {
    storage.plant(foreign, clusterId);
  }

  /** The next start is none of a newcomer, although the machine was erased. */
  public void forgetJoining() {
    joins = Optional.empty();
  }

  /** How often the machine was erased. */
  int erasures() {
    return erasures;
  }

  /** Destroys some of what the dead replica has synced, if it has voted. The replica notices it. */
  void damage(int slots) {
    if (storage.hasVoted()) {
      storage.damage(slots);
      world.publish(observer -> observer.diskDamaged(this));
    }
  }

  /** Copies the disk, unless a process uses it. */
  void backUp() {
    if (!isUp()) {
      storage.backUp();
      world.publish(observer -> observer.diskBackedUp(this));
    }
  }

  /** Replaces the disk of the dead replica by the copy, if there is one. */
  void putBack() {
    if (storage.putBack()) {
      world.publish(observer -> observer.diskPutBack(this));
    }
  }

  /** From now on the disk answers no sync. */
  public void hang() {
    diskHangs = true;
  }

  /** From now on each sync takes up to that much longer. */
  void slow(long micros) {
    diskDelay = micros;
  }

  /** From now on a snapshot for another replica takes so long to write. */
  public void slowSnapshots(long micros) {
    state().holdSnapshots(finish -> world.timeline().in(micros, finish));
  }

  /** Makes the disk work as it should. */
  void mend() {
    diskHangs = false;
    diskDelay = 0;
    storage.mend();
  }

  /** Ends all faults. */
  void calm() {
    shortages = false;
    mend();
    state().finishSnapshots();
    process.ifPresent(SimulatedProcess::calm);
  }

  boolean diskHangs() {
    return diskHangs;
  }

  /** In microseconds. */
  long longestSync() {
    return settings.get(Knob.SYNC) + diskDelay;
  }

  // ---------------------------------------------------------------- clocks

  /** The monotonic clock, in ms. */
  public long clock() {
    return clock.ms();
  }

  public long clockMicros() {
    return clock.micros();
  }

  /** The time between two ticks of the roles, in microseconds of the world. */
  long tickMicros() {
    return clock.tick();
  }

  void jump(long ms) {
    clock.jump(ms);
  }

  void drift(long perThousand) {
    clock.drift(perThousand);
  }

  /** The levels that the version of the process speaks. */
  public Levels levels() {
    return levels;
  }

  /** The time of the log as the process tells it. */
  public LogClock logClock() {
    return logClock;
  }

  private ReadLease newReadLease() {
    return new ReadLease(clock, () -> state().applied(), () -> state().begun());
  }

  ReadLease readLease() {
    return readLease;
  }

  void setWallAhead(long ms) {
    clock.setWallAhead(ms);
  }

  // ---------------------------------------------------------------- events of the storage

  @Override
  public void durable(Acceptance acceptance) {
    world.publish(observer -> observer.durable(this, acceptance));
  }

  @Override
  public void applied(long slot, Batch batch, List<CommandResult> results) {
    List<CommandResult> answers = results.stream().filter(one -> !one.wasDeferred()).toList();
    world.publish(observer -> observer.applied(this, slot, batch, answers));
  }

  @Override
  public void installed(long before) {
    world.publish(observer -> observer.installed(this, before));
  }

  /** Runs tasks one after the other, as one background thread does. */
  @Override
  public void inBackground(Runnable task) {
    backgroundBusyUntil =
        Math.max(backgroundBusyUntil, world.timeline().now()) + random.nextLong(50_000);
    world.timeline().at(backgroundBusyUntil, task);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%s %s %s, promised %s, applied %s",
        self,
        isUp() ? "up" : "dead",
        disk().diskStatus(),
        disk().promised(),
        state().applied());
  }
}
