package synod.server;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static synod.fixtures.Waits.awaitUntil;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Assertions;
import synod.config.Settings;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogClock;
import synod.replica.ReplicaAssembly;
import synod.replica.StartedReplica;
import synod.replica.TestSettings;
import synod.replica.api.Replica;
import synod.replica.hosting.LoopRoles;
import synod.replica.platform.Hooks;
import synod.replica.platform.Links;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.transport.EventLoop;

/** The only replica of a cluster, with its log and its state in memory. It serves at once. */
public final class SoleReplica implements AutoCloseable {
  private final EventLoop loop;
  private final LogClock clock;
  private final LoopRoles hosts;
  private final StartedReplica replica;

  public SoleReplica(EventLoop loop) {
    this.loop = loop;
    this.clock = ReplicaStorage.logClock(loop);
    KvStateMachine machine = KvStateMachine.open(new MemoryState());
    var storage = new ReplicaStorage(new MemoryJournal(), machine, 1, clock, Runnable::run);
    var platform = new Platform(loop, storage, Hooks.NONE, Assertions::fail);
    Settings settings = TestSettings.of(1, "liveness.tick = 5 ms, store.max-memory = 80 %");
    var assembly = new ReplicaAssembly(new ReplicaId(1), settings, platform);
    this.hosts = new LoopRoles(assembly.roles(), loop);
    this.replica = assembly.start(Links.NONE, hosts.roles());
    // A new replica would wait for a suspect timeout before it tries again.
    awaitUntil(
        "it leads",
        () -> {
          service().elect();
          return service().leader().isPresent();
        });
    CompletableFuture<Outcome> first = new CompletableFuture<>();
    service().write(Command.Call.of("ping"), first::complete);
    assertInstanceOf(Outcome.Done.class, first.join());
  }

  public Replica service() {
    return replica.service();
  }

  /** So much time passes at once in the log. */
  public void leap(long ms) {
    loop.await(() -> clock.leap(ms));
  }

  @Override
  public void close() {
    loop.await(() -> {
      replica.stopTimers();
      hosts.stop();
    });
    replica.close();
  }
}
