package synod.replica;

import akka.actor.BootstrapSetup;
import akka.actor.CoordinatedShutdown;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import synod.base.StoreException;
import synod.config.LiveSettings;
import synod.config.Settings;
import synod.diagnostics.StatusBoard;
import synod.paxos.ReplicaId;
import synod.replica.actors.AcceptorThreads;
import synod.replica.actors.EventLoopExecutor;
import synod.replica.actors.Guardian;
import synod.replica.api.Replica;
import synod.replica.hosting.Roles;
import synod.replica.peers.MissedChange;
import synod.replica.platform.DiskThread;
import synod.replica.platform.Hooks;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.replica.remote.AkkaCluster;
import synod.replica.remote.ArteryConnections;
import synod.replica.remote.ArteryTls;
import synod.replica.remote.ElectionWarmUp;
import synod.replica.remote.WireCodec;
import synod.transport.EventLoopThread;
import synod.transport.WorkerThread;

/**
 * A replica in a server: on a data directory, with real links, and with its roles in an ActorSystem
 * of its own. It serves as soon as a quorum answers, and does not wait for Akka Cluster.
 */
public final class RunningReplica implements AutoCloseable {
  private static final Duration START_STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final int REMOTING_SECONDS = 5;

  /**
   * The longest delay before the replica joins Akka Cluster. Joining costs a tenth of the start-up,
   * so the election and the first clients go first.
   */
  private static final long JOIN_AFTER_START_MS = 10_000;

  private static final long JOIN_AFTER_LEADER_MS = 2_000;
  private static final Duration JOIN_CHECK = Duration.ofMillis(100);

  private final ReplicaParts parts;
  private final WireCodec codec = new WireCodec();
  private final StatusBoard board;
  private final RemoteLinks links;
  private final Guardian guardian;
  private final ActorSystem<Void> system;
  private final StartedReplica replica;
  private volatile boolean isClosed;
  private volatile boolean hasFailed;

  private RunningReplica(ReplicaAssembly assembly, EventLoopThread loop) {
    this.parts = assembly.parts();
    this.board = assembly.board();
    Settings settings = parts.settings();
    this.links = new RemoteLinks(assembly, codec, loop);
    this.guardian = new Guardian(settings.supervision(), this::fail);
    ActorSystemSetup setup =
        ActorSystemSetup.create(
            BootstrapSetup.create(
                AkkaCluster.config(parts.membership().configured(), parts.self())),
            new EventLoopExecutor.On(loop),
            new AcceptorThreads(loop, settings.links().maxMailbox()),
            ArteryTls.setup(parts::settings, links.tls()));
    this.system =
        ActorSystem.create(guardian.supervising(assembly.roles()), settings.cluster(), setup);
    Roles roles = await(guardian.spawned());
    links.connect(system);
    this.replica = assembly.start(links, roles);

    system.systemActorOf(AkkaCluster.quarantineLog(), "synod-quarantines", Props.empty());
    system.systemActorOf(
        ArteryConnections.closingSurplus(
            () -> parts.settings().replicas().size() - 1, ArteryConnections.COUNT_INTERVAL),
        "synod-connections",
        Props.empty());
    var _ = guardian.ended().thenRun(this::actorsEnded);
    joinClusterBy(loop.nowMs() + JOIN_AFTER_START_MS);
  }

  /**
   * Opens the replica's data directory and starts its actors.
   *
   * @param loop the thread for its sockets and roles; the caller closes it after the replica
   * @param fatal is called with the reason when the replica cannot go on: the process must end then
   */
  public static RunningReplica open(
      Settings settings, ReplicaId self, EventLoopThread loop, Consumer<String> fatal) {
    ReplicaStorage storage = DiskThread.open(settings, self, fatal);
    RunningReplica replica;
    try {
      Platform platform = new Platform(loop, storage, Hooks.NONE, fatal);
      replica = start(new ReplicaAssembly(self, settings, platform), loop);
    } catch (RuntimeException e) {
      storage.disk().close();
      throw e;
    }
    try {
      storage
          .disk()
          .otherMembers()
          .ifPresent(other -> MissedChange.require(self, other, replica.links::announcedEpochs));
    } catch (StoreException e) {
      replica.close();
      throw e;
    }
    return replica;
  }

  /** Starts an assembled replica. {@code loop} must be the event loop of its platform. */
  static RunningReplica start(ReplicaAssembly assembly, EventLoopThread loop) {
    return new RunningReplica(assembly, loop);
  }

  /** See {@link StartedReplica#apply}. */
  public CompletableFuture<?> apply(LiveSettings settings) {
    return replica.apply(settings);
  }

  /** The interface for the server. */
  public Replica service() {
    return replica.service();
  }

  ActorSystem<Void> system() {
    return system;
  }

  private void fail(String reason) {
    hasFailed = true;
    parts.platform().fatal().accept(reason);
  }

  /**
   * Ends the process if the actors have stopped unexpectedly. Otherwise it would still answer
   * {@code PING}, and no service manager would restart it.
   */
  private void actorsEnded() {
    if (!isClosed && !hasFailed) {
      fail(
          "its ActorSystem has ended: "
              + CoordinatedShutdown.get(system)
                  .getShutdownReason()
                  .map(Object::toString)
                  .orElse("see the errors of Akka in the log"));
    }
  }

  /**
   * Joins Akka Cluster shortly after a leader is known, or at the loop time {@code latest}, in ms.
   */
  private void joinClusterBy(long latest) {
    if (isClosed) {
      return;
    }
    long now = parts.loop().nowMs();
    long due =
        service().leader().isPresent() ? Math.min(latest, now + JOIN_AFTER_LEADER_MS) : latest;
    if (now - due < 0) {
      parts.loop().after(JOIN_CHECK, () -> joinClusterBy(due));
    } else {
      system.executionContext().execute(this::joinCluster);
    }
  }

  private void joinCluster() {
    system.systemActorOf(
        AkkaCluster.watcher(parts::settings, board), "synod-membership", Props.empty());
    AkkaCluster.join(system, parts.settings());
    ElectionWarmUp.run(system, codec);
  }

  /** Waits briefly for delivery reports before a graceful shutdown: see {@link LastReports}. */
  public void awaitLastReports() {
    if (!parts.membership().others().isEmpty()) {
      LastReports.await(service().state());
    }
  }

  /** Stops the actors, waits until they have stopped, and then closes the storage. */
  @Override
  public void close() {
    isClosed = true;
    replica.stopTimers();
    system.terminate();
    await(guardian.ended());
    awaitRemoting();
    links.close();
    replica.close();
  }

  /** An interrupt does not end the wait, since the storage must outlast the actors. */
  private static <T> T await(CompletableFuture<T> step) {
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(WorkerThread.daemons("synod-timeout"));
    try {
      var _ =
          timer.schedule(
              () -> step.completeExceptionally(new TimeoutException()),
              START_STOP_TIMEOUT.toSeconds(),
              TimeUnit.SECONDS);
      return step.join();
    } finally {
      timer.shutdownNow();
    }
  }

  /**
   * Waits a limited time for Akka to terminate. A TLS connection that fails at the wrong moment
   * makes Akka 2.8.5 hang, and the replica no longer depends on it.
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
}
