package synod.tools.sim.world;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.store.log.SessionId;
import synod.tools.sim.script.Knob;
import synod.tools.sim.script.WorldSettings;

/** The replicas, the {@link SimulatedNetwork} between them, and the time that all share. */
public final class World {
  private final WorldSettings settings;
  private final List<Observer> observers;
  private final Timeline timeline = new Timeline();
  private final TreeMap<ReplicaId, SimulatedReplica> replicas = new TreeMap<>();
  private final SimulatedNetwork network;
  private final SimulatedAddresses addresses = new SimulatedAddresses(this);
  private final ChangeCheck changes = new ChangeCheck();
  private final Versions versions;
  private final SplittableRandom steps;
  private final List<Epoch> proposed = new ArrayList<>();
  private final TreeSet<Long> incarnations = new TreeSet<>();
  private final LeaseOperator leases = new LeaseOperator(this);
  private final FastestClock fastest = new FastestClock(this);
  private boolean isCalm;

  public World(WorldSettings settings, List<Observer> observers) {
    this.settings = settings;
    this.observers = new ArrayList<>(observers);
    SplittableRandom random = new SplittableRandom(settings.seed());
    this.versions = new Versions(settings);
    this.observers.add(versions);
    this.observers.add(changes);
    this.network = new SimulatedNetwork(this, random.split());
    this.steps = new SplittableRandom(settings.seed() + 12);
    for (ReplicaId id : settings.all()) {
      replicas.put(id, new SimulatedReplica(id, this, random.split()));
    }
    proposed.add(WorldSettings.epochOf(settings.members()));
    if (settings.is(Knob.VOTED)) {
      List<ReplicaId> members = settings.replicas();
      replicas.values().stream()
          .filter(one -> members.contains(one.self()))
          .forEach(this::meetOthers);
    }
  }

  private void meetOthers(SimulatedReplica one) {
    settings.replicas().stream()
        .map(this::replica)
        .filter(other -> other != one)
        .forEach(one::meet);
  }

  public void start() {
    publish(observer -> observer.worldStarts(this));
    replicas.values().forEach(SimulatedReplica::start);
  }

  /**
   * Lets time pass until only timers are left. That suits a world whose disks and links are faster
   * than the work beside an event loop.
   */
  public void runUntilIdle() {
    timeline.runUntilQuiet(SimulatedLoop.MAX_WORK_MICROS);
  }

  public WorldSettings settings() {
    return settings;
  }

  public FastestClock fastestClock() {
    return fastest;
  }

  public Timeline timeline() {
    return timeline;
  }

  public SimulatedNetwork network() {
    return network;
  }

  SimulatedAddresses addresses() {
    return addresses;
  }

  ChangeCheck changes() {
    return changes;
  }

  public LeaseOperator leases() {
    return leases;
  }

  public Versions versions() {
    return versions;
  }

  // ---------------------------------------------------------------- observers

  public void addObserver(Observer observer) {
    observers.add(observer);
  }

  List<RoleWatcher> watchers() {
    return observers.stream()
        .filter(RoleWatcher.class::isInstance)
        .map(RoleWatcher.class::cast)
        .toList();
  }

  /** Tells all observers, in the order in which they were added. */
  void publish(Consumer<Observer> event) {
    for (int i = 0; i < observers.size(); i++) {
      event.accept(observers.get(i));
    }
  }

  /** Writes a line into the transcript. It is made only if there is one. */
  public void log(Supplier<String> line) {
    publish(observer -> observer.logged(line));
  }

  // ---------------------------------------------------------------- replicas

  public List<SimulatedReplica> replicas() {
    return List.copyOf(replicas.values());
  }

  public List<SimulatedReplica> alive() {
    return replicas.values().stream().filter(SimulatedReplica::isUp).toList();
  }

  boolean has(ReplicaId id) {
    return replicas.containsKey(id);
  }

  public SimulatedReplica replica(ReplicaId id) {
    SimulatedReplica replica = replicas.get(id);
    if (replica == null) {
      throw new IllegalArgumentException("there is no replica " + id + " in this world");
    }
    return replica;
  }

  /** The latest epoch to which any log has led. */
  public Epoch epoch() {
    return replicas.values().stream()
        .map(replica -> replica.state().epoch())
        .flatMap(Optional::stream)
        .max(Comparator.comparingInt(Epoch::number))
        .orElseGet(() -> WorldSettings.epochOf(settings.members()));
  }

  /** The voters of that epoch. */
  public List<SimulatedReplica> voters() {
    return epoch().voters().replicas().stream().map(this::replica).toList();
  }

  /** How many of them have to live for both quorums. */
  public int needed() {
    return needed(epoch());
  }

  private static int needed(Epoch epoch) {
    return Math.max(epoch.quorums().phase1(), epoch.quorums().phase2());
  }

  /** A leader has been asked for this epoch. It may come, although nobody knows yet. */
  void proposed(Epoch next) {
    proposed.add(next);
  }

  /**
   * Whether the disk of this replica may be lost. The quorums must live of the epoch in force, of
   * those that may follow, and of the one before until something is applied after the change. While
   * an operator waits for a change, the disks that have been asked must stay.
   */
  public boolean canSpare(SimulatedReplica lost) {
    if (isChanging()) {
      return false;
    }
    Epoch last = epoch();
    long applied =
        replicas.values().stream().mapToLong(one -> one.state().applied()).max().orElse(0);
    return Stream.concat(Stream.of(last), proposed.stream())
        .filter(epoch ->
            epoch.equals(last)
                || epoch.number() > last.number()
                || (epoch.number() == last.number() - 1 && applied < last.first()))
        .allMatch(epoch -> wholeVoters(epoch, lost) >= needed(epoch));
  }

  /**
   * An operator is told that this epoch is in force. The machines that it does not list may be
   * erased, unless another change is on its way and may list them again.
   */
  void membersHaveChanged(Epoch inForce) {
    boolean isLast = !isChanging() && !mayStillChange() && epoch().number() == inForce.number();
    if (settings.is(Knob.ERASED) && isLast) {
      replicas.values().stream()
          .filter(one -> inForce.member(one.self()).isEmpty())
          .forEach(one -> timeline.in(1, () -> one.erase(inForce)));
    }
  }

  /** Whether an operator waits for other members. */
  public boolean isChanging() {
    return alive().stream()
        .flatMap(one -> one.process().stream())
        .anyMatch(SimulatedProcess::isChangingMembers);
  }

  /** Whether a proposed change of the members can still be chosen. */
  public boolean mayStillChange() {
    return proposed.stream().anyMatch(next -> next.number() > epoch().number());
  }

  private long wholeVoters(Epoch epoch, SimulatedReplica lost) {
    return replicas.values().stream()
        .filter(one -> one != lost && one.isWhole() && !isExposed(one))
        .filter(one -> epoch.isVoter(one.self(), one.disk().incarnation()))
        .filter(one -> SimulatedAddresses.isRight(epoch, one.self()))
        .count();
  }

  /** An old copy may vote for a while, and goes into quarantine when its witness answers. */
  private boolean isExposed(SimulatedReplica one) {
    return voters().stream().anyMatch(peer -> peer.hasMetLaterLife(one));
  }

  /** The first replica that takes itself for the leader. */
  public Optional<SimulatedReplica> leader() {
    return alive().stream().filter(SimulatedReplica::leads).findFirst();
  }

  /**
   * An incarnation for a process whose disk had {@code last}. No two processes have the same one,
   * also not on two copies of a disk.
   */
  long incarnationAbove(long last) {
    long next = last + 1 + steps.nextLong(SessionId.longestStepAbove(last));
    return incarnations.add(next) ? next : incarnationAbove(last);
  }

  /** Ends all faults: from now on the network loses nothing, and every disk works. */
  public void calm() {
    isCalm = true;
    network.calm();
    replicas.values().forEach(SimulatedReplica::calm);
  }

  public boolean isCalm() {
    return isCalm;
  }

  /** One of the replicas that run; empty if none does. */
  public Optional<SimulatedReplica> anyAlive(SplittableRandom random) {
    List<SimulatedReplica> alive = alive();
    return alive.isEmpty()
        ? Optional.empty()
        : Optional.of(alive.get(random.nextInt(alive.size())));
  }
}
