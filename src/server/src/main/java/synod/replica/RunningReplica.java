package synod.replica;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Level;
import synod.base.StoreException;
import synod.config.Listen;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.diagnostics.Events;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.Outages;
import synod.diagnostics.StatusBoard;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.paxos.proposer.BusyReplicas;
import synod.replica.actors.AcceptorThreads;
import synod.replica.actors.EventLoopExecutor;
import synod.replica.actors.Roles;
import synod.replica.actors.TraceRecorder;
import synod.replica.api.Replica;
import synod.replica.remote.AkkaCluster;
import synod.replica.remote.ArteryTls;
import synod.replica.remote.ElectionWarmUp;
import synod.replica.remote.WireCodec;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.tls.PemFiles;
import synod.transport.Clock;
import synod.transport.EventLoopThread;
import synod.transport.TcpNetwork;
import synod.transport.Tls;
import synod.transport.TransportSettings;

/**
 * Starts a replica in its own ActorSystem, drives its timers, and stops it. {@link #service} is the
 * interface for the server. The replica serves as soon as a quorum answers; it does not wait for
 * Akka Cluster.
 */
public final class RunningReplica implements AutoCloseable {
  private static final Duration START_STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final int REMOTING_SECONDS = 5;
  private static final long RESOURCES_CHECK_MS = 100;

  /**
   * Joining Akka's cluster takes a tenth of a start. The election and the first clients go first.
   */
  private static final long JOIN_AFTER_START_MS = 10_000;

  private static final long JOIN_AFTER_LEADER_MS = 2_000;

  /** So long former members are told about the change. */
  private static final long FAREWELL_MS = 3_000;

  /** A replica outside the quorum has its slots on disk after this time. */
  private static final long LEARNED_SYNC_MS = 1_000;

  /** Clients hear of a key that has expired within a second. */
  private static final long EXPIRY_CHECK_MS = 400;

  private final ReplicaParts parts;
  private final StatusBoard board;
  private final FlightRecorder recorder;
  private final Optional<Tls> tls;
  private final WireCodec codec = new WireCodec();
  private final TcpNetwork network;
  private final ActorSystem<Void> system;
  private final Guardian.Lifecycle lifecycle = new Guardian.Lifecycle();
  private final Roles roles;
  private final Outages outages;
  private final BusyReplicas busy;
  private final IdleTicker ticker;
  private final ReplicaHealth health;
  private final ReplicaService service;
  private final Cleanup cleanup;

  /** The epoch whose members the outages are about. */
  private Epoch followed;

  /** When an epoch began whose former members still have a link; 0 if there is none. */
  private long enteredAt;

  private long resourcesCheckedAt;
  private long expiryCheckedAt;
  private long learnedSyncedAt;

  private long joinAt;
  private boolean joinedCluster;

  private RunningReplica(ReplicaParts parts, EventLoopThread loop) {
    Settings settings = parts.settings();
    this.parts = parts;
    this.joinAt = parts.clock().nowMs() + JOIN_AFTER_START_MS;
    this.followed = parts.membership().epoch();
    this.board = new StatusBoard(parts.self());
    this.recorder =
        new FlightRecorder(
            settings.members().replicas(),
            microsSince1970(parts.clock()),
            settings.live().slowerThan());
    recorder.watchDisk(parts.storage().disk()::waitsForDisk);
    Events events = new Events(board, recorder);
    TraceRecorder trace =
        new TraceRecorder(parts.self(), parts.storage().incarnation(), parts.clock());
    MessageRouter router =
        new MessageRouter(
            parts.self(), parts.membership().gate(), parts.checks(), trace, parts.clock());
    router.connectState(parts.storage().machine()::applied);
    router.connectTimer(IdleTicker.Timer.of(loop)::after);
    this.tls = tls(parts);
    this.network = TcpNetwork.open(transportSettings(parts, tls), codec, loop, router);
    router.connectPeers(network);
    parts.storage().machine().changes().limitTo(settings.commands().maxHistory());
    onLongSlot(parts, () -> router.announceLongSlot(parts.membership().epoch().ids()));
    this.busy = router.busyReplicas();
    parts.membership().connectLinks(network);
    Behavior<Void> guardian = Guardian.of(parts, router, events, lifecycle);
    ActorSystemSetup setup =
        ActorSystemSetup.create(
            BootstrapSetup.create(
                AkkaCluster.config(parts.membership().configured(), parts.self())),
            new EventLoopExecutor.On(loop),
            new AcceptorThreads(loop, settings.links().maxMailbox()),
            ArteryTls.setup(parts::settings, tls));
    this.system = ActorSystem.create(guardian, settings.cluster(), setup);
    this.roles =
        lifecycle.started().orTimeout(START_STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    network.connect();
    this.outages = outages(parts);
    this.ticker =
        new IdleTicker(
            IdleTicker.Timer.of(loop),
            IdleTicker.Pace.of(settings.liveness()),
            this::hasUnfinishedWork,
            this::tick);
    this.health = new ReplicaHealth(parts, recorder, () -> tls.map(Tls::expires));
    onLongSlot(parts, outages::appliesLongSlot);
    onLongSlot(parts, health::appliesLongSlot);
    this.service = new ReplicaService(parts, events, router, roles, ticker, health);
    this.cleanup = service.cleanup(IdleTicker.Timer.of(loop));
    router.connectTicker(ticker::wake);
    ticker.start();
    system.systemActorOf(
        AkkaCluster.watcher(parts::settings, board), "synod-membership", Props.empty());
  }

  /**
   * Opens the replica's data directory and starts its actors.
   *
   * @param loop the thread for its sockets and roles; the caller closes it after the replica
   * @param fatal is called with the reason when the replica cannot go on: the process must end then
   */
  public static RunningReplica open(
      Settings settings, ReplicaId self, EventLoopThread loop, Consumer<String> fatal) {
    ReplicaParts.Storage storage = DiskThread.open(settings, self, fatal);
    RunningReplica replica;
    try {
      replica =
          start(
              new ReplicaParts(self, settings, storage, ReplicaParts.Hooks.none(), loop, fatal),
              loop);
    } catch (RuntimeException e) {
      storage.disk().close();
      throw e;
    }
    try {
      storage
          .disk()
          .otherMembers()
          .ifPresent(other -> MissedChange.require(self, other, replica.network::announcedEpochs));
    } catch (StoreException e) {
      replica.close();
      throw e;
    }
    return replica;
  }

  static RunningReplica start(ReplicaParts parts, EventLoopThread loop) {
    return new RunningReplica(parts, loop);
  }

  /**
   * Takes other settings. The result completes when the log has the new limits, or cannot take them
   * now. The gateway then announces them as soon as it can.
   */
  public CompletableFuture<?> apply(LiveSettings settings) {
    recorder.setSlow(settings.slowerThan());
    if (!parts.capacity().apply(settings) || service.level() < Level.APPLIED_LIMITS) {
      return CompletableFuture.completedFuture(settings);
    }
    CompletableFuture<Outcome> announced = new CompletableFuture<>();
    service.write(new Command.Announce(parts.self(), parts.capacity().get()), announced::complete);
    return announced;
  }

  /** The interface for the server. */
  public Replica service() {
    return service;
  }

  private static Optional<Tls> tls(ReplicaParts parts) {
    Membership members = parts.membership();
    return parts
        .settings()
        .security()
        .certificates()
        .map(directory -> PemFiles.ofReplica(directory, parts.self().number()))
        .map(
            files ->
                Tls.forReplicas(
                    files, members.address().host(), () -> !members.others().isEmpty()));
  }

  private static TransportSettings transportSettings(ReplicaParts parts, Optional<Tls> tls) {
    Settings settings = parts.settings();
    Listen listen = parts.membership().configured().member(parts.self()).orElseThrow().listen();
    return new TransportSettings(
        settings.cluster(),
        parts.self(),
        parts.membership().address(),
        new TransportSettings.Member(parts.self(), listen.host(), listen.linkPort()),
        parts.membership()::epoch,
        Math.toIntExact(settings.links().maxQueue()),
        Math.toIntExact(settings.links().maxMessage()),
        tls);
  }

  /** The action runs on the event loop, inside the slot. */
  private static void onLongSlot(ReplicaParts parts, Runnable action) {
    parts.storage().machine().follow(new BusyNotices(parts.clock()::nowMs, action));
  }

  private static Outages outages(ReplicaParts parts) {
    return new Outages(
        parts.membership().others(),
        parts.membership().epoch().voters(),
        parts.settings().liveness().suspect(),
        parts.clock().nowMs(),
        RunningReplica::logOutage);
  }

  private static void logOutage(boolean begins, String text) {
    Logger log = LoggerFactory.getLogger(Outages.class);
    if (begins) {
      log.warn("{}", text);
    } else {
      log.info("{}", text);
    }
  }

  // ---------------------------------------------------------------- timers

  private void tick() {
    long now = parts.clock().nowMs();
    roles.tick();
    health.checkPauses();
    service.cuts().check(now);
    health.checkLeader(
        !parts.checks().isDiverged()
            && board.leader().isEmpty()
            && parts.storage().machine().applied() > 0);
    if (now - resourcesCheckedAt > RESOURCES_CHECK_MS) {
      resourcesCheckedAt = now;
      health.checkResources();
      parts.checks().report();
    }
    if (now - learnedSyncedAt > LEARNED_SYNC_MS) {
      learnedSyncedAt = now;
      parts.storage().disk().syncLearned();
    }
    if (now - expiryCheckedAt > EXPIRY_CHECK_MS) {
      expiryCheckedAt = now;
      if (service.needsCleanup()) {
        cleanup.hurry();
      }
    }
    if (!followed.equals(parts.membership().epoch())) {
      followed = parts.membership().epoch();
      outages.follow(parts.membership().others(), followed.voters(), now);
      enteredAt = now;
    }
    if (enteredAt > 0 && now - enteredAt > FAREWELL_MS) {
      enteredAt = 0;
      parts.membership().forgetFormerMembers();
    }
    // A replica that is no member, or is diverged, hears no answers to its pings.
    boolean isAnswered = parts.membership().isMember() && !parts.checks().isDiverged();
    outages.excuse(busy);
    outages.check(
        now,
        peer -> !isAnswered || board.reaches(peer),
        TimeUnit.MICROSECONDS.toMillis(recorder.waitsForDisk()));
    if (!joinedCluster) {
      joinWhenDue(now);
    }
  }

  private void joinWhenDue(long now) {
    if (board.leader().isPresent()) {
      joinAt = Math.min(joinAt, now + JOIN_AFTER_LEADER_MS);
    }
    if (now - joinAt >= 0) {
      joinedCluster = true;
      system.executionContext().execute(() -> ElectionWarmUp.run(system, codec));
      AkkaCluster.join(system, parts.settings());
    }
  }

  private boolean hasUnfinishedWork() {
    return board.leader().isEmpty() || board.openSlots() > 0;
  }

  /** Reads the wall clock once, and then follows the monotonic clock. */
  private static LongSupplier microsSince1970(Clock clock) {
    long startedAt = TimeUnit.MILLISECONDS.toMicros(clock.timeOfDayMs());
    long startNanos = clock.now();
    return () -> startedAt + TimeUnit.NANOSECONDS.toMicros(clock.now() - startNanos);
  }

  /**
   * A TLS connection that fails at the wrong moment keeps Akka 2.8.5 from ending. Nothing of the
   * replica depends on it any more.
   */
  private void awaitRemoting() {
    try {
      system.getWhenTerminated().toCompletableFuture().get(REMOTING_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException e) {
      LoggerFactory.getLogger(RunningReplica.class)
          .warn("Akka remoting has not ended after {} s: goes on without it", REMOTING_SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Blocks for a moment before a stop in order: see {@link LastReports}. */
  public void awaitLastReports() {
    if (!parts.membership().others().isEmpty()) {
      LastReports.await(service.state());
    }
  }

  /** Stops the actors, waits until they have stopped, and then closes the storage. */
  @Override
  public void close() {
    ticker.stop();
    system.terminate();
    lifecycle.ended().orTimeout(START_STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    awaitRemoting();
    network.close();
    tls.ifPresent(Tls::close);
    service.close();
    health.endBackups();
    parts.storage().disk().close();
  }
}
