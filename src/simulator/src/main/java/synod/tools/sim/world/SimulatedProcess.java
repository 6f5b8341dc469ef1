package synod.tools.sim.world;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import synod.base.StoreException;
import synod.diagnostics.RoleName;
import synod.gateway.Capacities;
import synod.gateway.ChangeOutcome;
import synod.gateway.Gateway;
import synod.gateway.Riders;
import synod.heap.Accounts;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.Outbox;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.store.log.SessionId;
import synod.tools.sim.script.WorldLimits;

/**
 * One incarnation of a replica's process: the four roles, the gateway, and the steps that they
 * take. When the process has ended, steps that were planned for it do nothing.
 */
public final class SimulatedProcess {
  /** How long a step that finds the process or its disk stuck waits before it tries again. */
  private static final long RETRY = 20_000;

  /** So little that a write sometimes has to wait for the reads before it. */
  private static final long RIDING_BYTES = 2000;

  /** The order in which the roles start and tick. */
  private static final List<RoleName> ROLES =
      List.of(RoleName.ACCEPTOR, RoleName.LEARNER, RoleName.ELECTOR, RoleName.PROPOSER);

  private final SimulatedReplica replica;
  private final World world;
  private final SplittableRandom random;

  /** It never crashes alone, since it owns commands that no role knows. */
  private final Gateway gateway;

  private final Outbox gatewayOutbox;
  private final Accounts accounts = new Accounts(() -> RIDING_BYTES * 8 / 7);
  private final Map<RoleName, SimulatedHost> hosts = new LinkedHashMap<>();
  private final TreeSet<RoleName> flushing = new TreeSet<>();
  private final Set<CrashPoint> crashPoints = new LinkedHashSet<>();
  private int changing;
  private boolean ended;
  private long pausedUntil;

  /** Whether the step that runs has waited for the disk already. */
  private boolean diskIsReady;

  /** A message at which a role crashes. */
  record CrashPoint(RoleName role, String message, Moment moment) {
    enum Moment {
      /** The role never gets the message. */
      BEFORE,
      /** The role has written, and has sent nothing. */
      MIDWAY,
      /** The role has sent what does not wait for the disk. */
      AFTER
    }
  }

  SimulatedProcess(SimulatedReplica replica, World world, SplittableRandom random) {
    this.replica = replica;
    this.world = world;
    this.random = random;
    SessionId session = new SessionId(replica.self(), replica.disk().incarnation().number());
    var capacities =
        new Capacities(
            WorldLimits.capacity(world.settings(), replica.self()),
            () -> replica.state().capacities());
    this.gateway = replica.roles().gateway(session, capacities);
    replica.state().observeWith(gateway.observer());
    this.gatewayOutbox = Outbox.speaking(outboxOwner(this::sendOfGateway));
  }

  private void sendOfGateway(Envelope<?> envelope) {
    if (envelope.message() instanceof Message.Submit submit) {
      replica.submits(submit.commands());
    }
    world.network().send(envelope);
  }

  /** Starts the gateway and then the roles. The disk may end the process at once. */
  void start(SimulatedRoles roles) {
    gateway.start(replica.clock(), gatewayOutbox);
    ROLES.forEach(role -> hosts.put(role, world.hosts().create(roles.hosted(role, this))));
    guarded(() -> List.copyOf(hosts.values()).forEach(SimulatedHost::start));
    flushWhereNeeded();
    world.timeline().in(random.nextLong(replica.tickMicros()), this::tick);
  }

  void end() {
    ended = true;
    hosts.clear();
    flushing.clear();
    crashPoints.clear();
  }

  Outbox.Owner outboxOwner() {
    return outboxOwner(world.network()::send);
  }

  private Outbox.Owner outboxOwner(Network network) {
    return new Outbox.Owner(
        replica.self(), replica.disk(), network, replica::happened, this::useDisk);
  }

  // ---------------------------------------------------------------- faults

  void pause(long micros) {
    pausedUntil = world.timeline().now() + micros;
  }

  void crashAt(CrashPoint point) {
    crashPoints.add(point);
  }

  /** Whether a role is to crash at this message. A crash point is used once. */
  boolean reaches(RoleName role, Message message, CrashPoint.Moment moment) {
    return !crashPoints.isEmpty()
        && crashPoints.remove(new CrashPoint(role, message.getClass().getSimpleName(), moment));
  }

  /** Ends faults that are under way or planned. */
  void calm() {
    crashPoints.clear();
    pausedUntil = 0;
  }

  /** Restarts the role. Messages that it had not sent yet are lost. */
  void crash(RoleName role) {
    SimulatedHost host = hosts.get(role);
    if (host != null) {
      flushing.remove(role);
      guarded(host::crash);
      world.publish(observer -> observer.roleCrashed(replica, role));
      flushWhereNeeded();
    }
  }

  /**
   * The members have changed. The roles are built again one after the other, in any order. Now and
   * then this takes so long that the others are far ahead meanwhile.
   */
  void rebuild(Runnable then) {
    List<RoleName> order = new ArrayList<>();
    ROLES.forEach(role -> order.add(random.nextInt(order.size() + 1), role));
    int longest = random.nextInt(4) == 0 ? 50_000 : 200;
    long at = 0;
    for (RoleName role : order) {
      at += 1 + random.nextInt(longest);
      later(at, () -> crash(role));
    }
    later(at + 1, then);
  }

  void receiveEarly(Envelope<?> envelope) {
    receive(envelope, 0);
  }

  private boolean isPaused() {
    return pausedUntil > world.timeline().now();
  }

  private boolean isStuck() {
    return replica.diskHangs() || isPaused();
  }

  // ---------------------------------------------------------------- steps

  private void tick() {
    if (ended) {
      return;
    }
    if (isPaused()) {
      world.timeline().at(pausedUntil, this::tick);
      return;
    }
    guarded(() -> List.copyOf(hosts.values()).forEach(SimulatedHost::tick));
    if (!ended) {
      guarded(this::tickGateway);
    }
    flushWhereNeeded();
    world.timeline().in(replica.tickMicros(), this::tick);
  }

  private void tickGateway() {
    gateway.tick(replica.clock(), gatewayOutbox);
    gatewayOutbox.release();
  }

  void receive(Envelope<?> envelope, long number) {
    if (isPaused()) {
      world.timeline().at(pausedUntil, () -> receiveAfterPause(envelope, number));
    } else if (envelope.message() instanceof Message.ToGateway message) {
      Envelope<Message.ToGateway> typed = new Envelope<>(envelope.from(), replica.self(), message);
      handle(
          envelope,
          number,
          () -> {
            gateway.receive(typed, gatewayOutbox);
            gatewayOutbox.release();
          });
    } else {
      receive(RoleName.recipientOf(envelope.message()), envelope, number);
    }
  }

  private void receive(RoleName role, Envelope<?> envelope, long number) {
    if (reaches(role, envelope.message(), CrashPoint.Moment.BEFORE)) {
      world.publish(observer -> observer.lost(envelope, number));
      crash(role);
      return;
    }
    handle(envelope, number, () -> host(role).receive(envelope));
    if (reaches(role, envelope.message(), CrashPoint.Moment.AFTER)) {
      crash(role);
    }
  }

  private void handle(Envelope<?> envelope, long number, Runnable step) {
    world.publish(observer -> observer.received(replica, envelope, number));
    guarded(step);
    flushWhereNeeded();
  }

  /** The next process gets the messages of other replicas, and not those of this process. */
  private void receiveAfterPause(Envelope<?> envelope, long number) {
    if (ended && envelope.from().equals(replica.self())) {
      world.publish(observer -> observer.lost(envelope, number));
    } else {
      replica.receive(envelope, number);
    }
  }

  private SimulatedHost host(RoleName role) {
    return Optional.ofNullable(hosts.get(role)).orElseThrow();
  }

  void write(Command command, Consumer<Outcome> then) {
    write(command, Riders.NONE, then);
  }

  public void write(Command command, Riders riders, Consumer<Outcome> then) {
    gateway.write(command, riders, then);
    flushGateway();
  }

  void read(Consumer<Outcome> then) {
    gateway.read(then);
    flushGateway();
  }

  /** The gateway sends together all the requests that it gets here. */
  public void withGateway(Consumer<Gateway> requests) {
    requests.accept(gateway);
    flushGateway();
  }

  public Accounts accounts() {
    return accounts;
  }

  /** An operator wants other members. */
  public void change(Epoch wanted) {
    changing++;
    ChangeCheck.Request request = world.changes().asked(replica, wanted);
    gateway.change(
        wanted,
        Set.of(),
        outcome -> {
          changing--;
          world.log(() -> replica.self() + " changes the members: " + ChangeCheck.text(outcome));
          world.changes().answered(request, outcome);
          if (outcome instanceof ChangeOutcome.Done) {
            world.membersHaveChanged(replica.epoch());
          }
        },
        gatewayOutbox);
    gatewayOutbox.release();
  }

  /** Whether an operator waits here for other members. */
  boolean isChangingMembers() {
    return changing > 0;
  }

  private void flushGateway() {
    gateway.flush(gatewayOutbox);
    gatewayOutbox.release();
  }

  /** Runs a step that another thread has asked for. One in four finds this thread busy. */
  public void post(Runnable step) {
    later(random.nextInt(4) > 0 ? 1 + random.nextLong(20) : 1 + random.nextLong(2_000), step);
  }

  private void later(long micros, Runnable step) {
    world
        .timeline()
        .in(
            micros,
            () -> {
              if (ended) {
                return;
              }
              if (isStuck()) {
                later(RETRY, step);
              } else {
                guarded(step);
                flushWhereNeeded();
              }
            });
  }

  /** Runs a step. A failure of the disk in it ends the process. */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (SimulatedJournal.PowerCut cut) {
      replica.kill(String.valueOf(cut.getMessage()));
    } catch (StoreException e) {
      replica.kill("its store has failed");
    }
  }

  // ---------------------------------------------------------------- the disk

  /** Access to the disk takes a while, except in the step of a role that has waited for a sync. */
  private void useDisk(Runnable task) {
    if (diskIsReady) {
      diskIsReady = false;
      task.run();
      return;
    }
    later(50 + random.nextLong(2_000), task);
  }

  /** One sync covers all that a role writes until the sync begins. */
  private void flushWhereNeeded() {
    hosts.forEach(
        (role, host) -> {
          if (host.waitsForDisk() && flushing.add(role)) {
            long micros = 50 + random.nextLong(replica.longestSync() + 1);
            long asked = world.timeline().now();
            world.timeline().in(micros, () -> flush(role, host, asked));
          }
        });
  }

  private void flush(RoleName role, SimulatedHost host, long asked) {
    if (ended || !flushing.contains(role)) {
      return;
    }
    if (isStuck()) {
      world.timeline().in(RETRY, () -> flush(role, host, asked));
      return;
    }
    flushing.remove(role);
    long took = world.timeline().now() - asked;
    world.publish(observer -> observer.synced(replica, role, took));
    diskIsReady = true;
    guarded(host::flush);
    diskIsReady = false;
    flushWhereNeeded();
  }
}
