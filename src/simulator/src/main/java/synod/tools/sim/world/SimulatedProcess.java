package synod.tools.sim.world;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import synod.base.Invariant;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.gateway.ChangeOutcome;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogClock;
import synod.replica.ReplicaAssembly;
import synod.replica.StartedReplica;
import synod.replica.api.Replica;
import synod.replica.hosting.Roles;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.server.ClientService;
import synod.server.ServerConfiguration;
import synod.server.call.ServerSettings;
import synod.server.settings.Host;

/**
 * One incarnation of a replica's process: the replica and the server of production, on a simulated
 * event loop, disk and network. When it has ended, steps that were planned for it do nothing.
 */
public final class SimulatedProcess {
  private final SimulatedReplica machine;
  private final World world;
  private final Scheduler scheduler;
  private final SimulatedLoop loop;
  private final SimulatedLinks links;
  private final SimulatedHosts hosts;
  private final SimulatedDisk disk;
  private final LogClock logClock;
  private final ReplicaAssembly assembly;
  private final Roles roles;
  private final StartedReplica replica;
  private final Host host;
  private final LiveSettings live;
  private final Set<Runnable> atEnd = new LinkedHashSet<>();
  private ClientService server;
  private int changing;

  /** {@code joins}: see {@link ReplicaStorage}. No step of the process runs in this call. */
  SimulatedProcess(SimulatedReplica machine, Storage storage, Settings settings, boolean joins) {
    this.machine = machine;
    this.world = machine.world();
    this.scheduler = new Scheduler(world, machine);
    this.loop =
        new SimulatedLoop(scheduler, machine.clocks(), machine.newRandom(), machine::hiccups);
    this.links = new SimulatedLinks(machine);
    this.hosts = new SimulatedHosts(machine, links, loop, scheduler);
    this.logClock = ReplicaStorage.logClock(loop);
    this.disk = new SimulatedDisk(machine, storage, scheduler);
    var stored =
        new ReplicaStorage(
            storage.disk(),
            storage.state().machine(),
            storage.disk().incarnation().number(),
            logClock,
            disk,
            joins);
    var platform =
        new Platform(
            loop,
            stored,
            world.settings().heapOf(machine.self()),
            machine.newRandom(),
            new RoleFaults(machine, hosts),
            why -> Invariant.check(false, "I34: %s cannot go on: %s", machine.self(), why));
    this.assembly = new ReplicaAssembly(machine.self(), settings, platform);
    this.roles = hosts.host(assembly.roles());
    this.replica = assembly.start(links, roles);
    this.live = settings.live();
    this.host = new Host(settings.live(), Optional.empty(), Host.LOGGING, replica::apply);
    this.server =
        startServer(
            ServerConfiguration.of(settings, settings.member(machine.self()).orElseThrow()),
            replica.service());
    loop.whenIdle(() -> world.publish(observer -> observer.idle(this)));
  }

  private ClientService startServer(ServerSettings settings, Replica service) {
    return loop.call(() -> ClientService.start(settings, loop, service, host));
  }

  /**
   * New connections go to another server from now on. The last one should have stopped.
   *
   * @param service the {@link #service}, or something in front of it
   */
  public void replaceServer(ServerSettings settings, Replica service) {
    server = startServer(settings, service);
  }

  public SimulatedReplica machine() {
    return machine;
  }

  public SimulatedLoop loop() {
    return loop;
  }

  /** Only tasks of the {@link #loop} may use it. */
  public ClientService server() {
    return server;
  }

  /** What the server sees. A check may look at it, and must change nothing. */
  public Replica service() {
    return replica.service();
  }

  StartedReplica replica() {
    return replica;
  }

  SimulatedDisk disk() {
    return disk;
  }

  LogClock logClock() {
    return logClock;
  }

  // ---------------------------------------------------------------- faults

  /** The action runs when the process ends. */
  public void atEnd(Runnable action) {
    atEnd.add(action);
  }

  /** Withdraws an action of {@link #atEnd}. */
  public void cancelAtEnd(Runnable action) {
    atEnd.remove(action);
  }

  void end() {
    scheduler.end();
    List.copyOf(atEnd).forEach(Runnable::run);
  }

  public boolean hasEnded() {
    return scheduler.hasEnded();
  }

  void pause(long micros) {
    scheduler.pause(micros);
  }

  void crashAt(CrashPoint point) {
    hosts.crashAt(point);
  }

  /** Ends faults that are under way or planned. */
  void calm() {
    hosts.calm();
    scheduler.pause(0);
  }

  // ---------------------------------------------------------------- the network

  void receive(Envelope<?> envelope, SimulatedNetwork.Path path, long number) {
    Runnable delivery =
        path == SimulatedNetwork.Path.RING
            ? () -> roles.deliver(envelope.message(), envelope)
            : () -> assembly.listener().received(envelope, 0, number);
    loop.inNextPass(() -> links.arrive(envelope, number, delivery));
  }

  void receivePiece(ReplicaId peer, boolean isLast) {
    loop.inNextPass(() -> assembly.listener().receivedPiece(peer, isLast));
  }

  /** The machine of the peer refuses connections. */
  public void refusedBy(ReplicaId peer) {
    loop.inNextPass(() -> {
      links.refusedBy(peer);
      assembly.listener().stopped(peer);
    });
  }

  // ---------------------------------------------------------------- past the server

  /** Has the event loop make a request of the replica, as the server would. */
  public void request(Consumer<Replica> request) {
    loop.inNextPass(() -> request.accept(service()));
  }

  /** Gives a role a message that no role has sent. */
  public void inject(Message message) {
    loop.inNextPass(
        () -> roles.deliver(message, new Envelope<>(machine.self(), machine.self(), message)));
  }

  /** An operator changes the limit of memory. */
  @SuppressWarnings("FutureReturnValueIgnored") // a script does not wait for its actions
  void limitMemory(long bytes) {
    var next =
        new LiveSettings(
            new LiveSettings.Memory(bytes, false),
            live.commands(),
            live.maxConnections(),
            live.idleTimeout(),
            live.slowerThan(),
            live.ownLatencyThreshold(),
            live.slowlogLength(),
            live.monitor(),
            live.logLevel(),
            live.logFormat());
    loop.inNextPass(() -> replica.apply(next));
  }

  /** An operator wants other members. */
  public void change(Epoch wanted) {
    changing++;
    request(service -> {
      ChangeCheck.Request asked = world.changes().asked(machine, wanted);
      service.change(wanted, Set.of(), outcome -> changed(asked, outcome));
    });
  }

  private void changed(ChangeCheck.Request asked, ChangeOutcome outcome) {
    changing--;
    world.log(() -> machine.self() + " changes the members: " + ChangeCheck.text(outcome));
    world.changes().answered(asked, outcome);
    if (outcome instanceof ChangeOutcome.Done) {
      world.membersHaveChanged(machine.epoch());
    }
  }

  /** Whether an operator waits here for other members. */
  boolean isChangingMembers() {
    return changing > 0;
  }
}
