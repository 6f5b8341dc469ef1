package synod.tools.sim.world;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import synod.base.Levels;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.DiskStatus;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Members;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogClock;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.store.tables.Tables;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/**
 * The machine of one replica: its disk and its clocks, which outlive processes, and the {@link
 * SimulatedProcess} that runs on it, if one does.
 */
public final class SimulatedReplica implements Storage.Listener {
  private final ReplicaId self;
  private final World world;
  private final WorldSettings settings;
  private final SplittableRandom random;
  private final SkewedClock clock;
  private final Storage storage;
  private final NetworkLine line;
  private final Bottleneck diskRate;

  /** The process that runs, or else the one that has run last. */
  private Optional<SimulatedProcess> last = Optional.empty();

  private Levels levels = Levels.SPOKEN;
  private Members members;

  /** Whom the replica asks for the log when it starts without one; empty in the first epoch. */
  private Optional<Members> joins = Optional.empty();

  private int erasures;
  private int starts;
  private int proposerIncarnation;
  private boolean diskHangs;
  private boolean isDiskShort;
  private long diskDelay;
  private long backgroundBusyUntil;

  SimulatedReplica(ReplicaId self, World world, SplittableRandom random) {
    this.self = self;
    this.world = world;
    this.settings = world.settings();
    this.random = random;
    this.members = settings.members();
    this.clock = new SkewedClock(world.timeline(), settings, random);
    this.line =
        new NetworkLine(
            world.timeline(), 1_000 * settings.get(Knob.BANDWIDTH), settings.get(Knob.DELAY) / 2);
    this.diskRate = new Bottleneck(world.timeline(), 1_000 * settings.get(Knob.DISK_RATE));
    this.storage = new Storage(self, settings, random, this);
  }

  public World world() {
    return world;
  }

  SplittableRandom newRandom() {
    return random.split();
  }

  /** Stores that this replica has met the other one, as if both had voted before. */
  void meet(SimulatedReplica other) {
    disk().meet(other.self, other.disk().incarnation());
    disk().sync();
  }

  public ReplicaId self() {
    return self;
  }

  public SimulatedJournal disk() {
    return storage.disk();
  }

  public NetworkLine line() {
    return line;
  }

  /** The disk as the bottleneck of the log's writes. */
  @Override
  public Bottleneck diskRate() {
    return diskRate;
  }

  /** Whether it has met an incarnation that never wrote to the disk of {@code other}. */
  public boolean hasMetLaterLife(SimulatedReplica other) {
    return disk().met(other.self()).filter(met -> !other.disk().wasUsedBy(met)).isPresent();
  }

  public State state() {
    return storage.state();
  }

  /** The members as the present process knows them, or the last one. */
  public Epoch epoch() {
    return last.map(one -> one.service().members()).orElseGet(() -> WorldSettings.epochOf(members));
  }

  /** 0 if the present process, or the last one, knows no cluster. */
  public long clusterId() {
    return last.map(one -> one.replica().clusterId()).orElse(0L);
  }

  /** Whether the present process, or the last one, has found its state to be wrong. */
  public boolean isDiverged() {
    return last.filter(one -> one.replica().isDiverged()).isPresent();
  }

  public boolean isUp() {
    return last.isPresent() && !last.get().hasEnded();
  }

  /** Empty while the replica is dead. */
  public Optional<SimulatedProcess> process() {
    return isUp() ? last : Optional.empty();
  }

  /** Counts the incarnations of the proposer over all processes of the replica. */
  public int proposerIncarnation() {
    return proposerIncarnation;
  }

  void proposerStarts() {
    proposerIncarnation++;
  }

  /** The replica that this one takes for the leader; empty if it knows none or is dead. */
  public Optional<ReplicaId> leader() {
    return process().flatMap(running -> running.service().leader());
  }

  public boolean leads() {
    return leader().equals(Optional.of(self));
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
    levels = world.versions().next(starts++);
    boolean isNew =
        joins.isPresent() || storage.identity().joins() || !with.replicas().contains(self);
    Settings file = settings.configuration(self, joins.orElse(with));
    ReplicaLog.divert(
        (line, fault) -> world.log(() -> self + " logs: " + line.get()),
        () -> last = Optional.of(new SimulatedProcess(this, storage, file, isNew)));
    world.publish(observer -> observer.processStarted(this));
  }

  /** Ends the process, also in the middle of a step. Writes that were not synced may be lost. */
  public void kill(String why) {
    if (!isUp()) {
      return;
    }
    last.orElseThrow().end();
    storage.crash();
    world.log(() -> self + " dies: " + why);
    world.publish(observer -> observer.processEnded(this));
    world.network().processEnded(self);
  }

  public void crash(RoleName role) {
    process().ifPresent(running -> running.service().crash(role));
  }

  void crashAt(CrashPoint point) {
    process().ifPresent(running -> running.crashAt(point));
  }

  public void pause(long micros) {
    process().ifPresent(running -> running.pause(micros));
  }

  /** Writes without a socket. The process must run. */
  public void write(Command command, Consumer<Outcome> then) {
    process().orElseThrow().request(replica -> replica.write(command, then));
  }

  /** Has a read confirmed without a socket. The process must run. */
  public void read(Consumer<Outcome> then) {
    process().orElseThrow().request(replica -> replica.read(then));
  }

  void happened(Event event) {
    if (event instanceof Event.Stands stands && stands.status().is(DiskStatus.Kind.VOTING)) {
      storage.repaired();
    }
    world.publish(observer -> observer.happened(this, event));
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
    joins = Optional.of(without.voters());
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

  /** From now on the disk lacks the space for commands that add data. */
  public void fillDisk() {
    isDiskShort = true;
  }

  boolean isDiskShort() {
    return isDiskShort;
  }

  /** From now on each sync takes up to that much longer. */
  public void slow(long micros) {
    diskDelay = micros;
  }

  /** From now on a snapshot for another replica takes so long to write. */
  public void slowSnapshots(long micros) {
    state().holdSnapshots(finish -> world.timeline().in(micros, finish));
  }

  /** Makes the disk work as it should. */
  void mend() {
    diskHangs = false;
    isDiskShort = false;
    diskDelay = 0;
    storage.mend();
  }

  /** Ends all faults. */
  void calm() {
    mend();
    state().finishSnapshots();
    process().ifPresent(SimulatedProcess::calm);
  }

  @Override
  public boolean diskHangs() {
    return diskHangs;
  }

  /** The time of one sync, in microseconds. */
  long drawSync() {
    return 50 + random.nextLong(settings.get(Knob.SYNC) + diskDelay + 1);
  }

  long meanSync() {
    return 50 + (settings.get(Knob.SYNC) + diskDelay) / 2;
  }

  /** See {@link Knob#HICCUPS}. */
  long hiccups() {
    return world.isCalm() ? 0 : settings.get(Knob.HICCUPS);
  }

  // ---------------------------------------------------------------- clocks

  /** The monotonic clock, in ms. */
  public long clock() {
    return clock.ms();
  }

  public long clockMicros() {
    return clock.micros();
  }

  SkewedClock clocks() {
    return clock;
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
    return last.orElseThrow().logClock();
  }

  void stepWall(long ms) {
    clock.stepWall(ms);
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
