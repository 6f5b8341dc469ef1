package synod.testing;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.config.Settings;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.Event;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogClock;
import synod.replica.ReplicaAssembly;
import synod.replica.StartedReplica;
import synod.replica.api.Replica;
import synod.replica.hosting.LoopRoles;
import synod.replica.platform.Hooks;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.server.Server;
import synod.server.ServerConfiguration;
import synod.server.settings.Host;
import synod.store.KvStateMachine;
import synod.store.tables.StateSummary;
import synod.transport.EventLoopThread;

/** The machine of one replica: its port and its disk in memory, and the replica while it runs. */
final class TestMachine {
  private static final Logger LOG = LoggerFactory.getLogger(TestMachine.class);

  private final ReplicaId self;
  private final EventLoopThread loop;
  private final TestClock time;
  private final ReservedPort port = new ReservedPort();
  private final MemoryJournal journal = new MemoryJournal();
  private final MemoryState state = new MemoryState();
  private final CompletableFuture<Boolean> reachedAll = new CompletableFuture<>();
  private long incarnation;

  /** The time of the log after the last {@link #leap}. As downtime, it would not end locks. */
  private volatile long leaptTo;

  private volatile Optional<Running> running = Optional.empty();

  private record Running(StartedReplica replica, LoopRoles hosts, LogClock clock, Server server) {}

  TestMachine(ReplicaId self, EventLoopThread loop, TestClock time) {
    this.self = self;
    this.loop = loop;
    this.time = time;
  }

  int port() {
    return port.number();
  }

  /** Empty while it is stopped. */
  Optional<Replica> replica() {
    return running.map(one -> one.replica().service());
  }

  void start(Settings settings, TestNetwork network) {
    if (incarnation++ > 0) {
      journal.reopen(incarnation);
    }
    LogClock clock = new LogClock(time);
    if (leaptTo > 0) {
      clock.leap(leaptTo);
    }
    setTimeOfDay(clock);
    var storage =
        new ReplicaStorage(journal, KvStateMachine.open(state), incarnation, clock, Runnable::run);
    var events = new Events(settings.replicas().size());
    var platform =
        new Platform(loop, storage, events, why -> LOG.error("replica {}: {}", self, why));
    ReplicaAssembly assembly = new ReplicaAssembly(self, settings, platform);
    LoopRoles hosts = new LoopRoles(assembly.roles(), loop);
    loop.await(() -> network.open(self, assembly.listener(), hosts.roles().elector()));
    StartedReplica replica = assembly.start(network, hosts.roles());
    port.release();
    try {
      Server server =
          Server.open(
              ServerConfiguration.of(settings, settings.member(self).orElseThrow()),
              loop,
              replica.service(),
              new Host(settings.live(), Optional.empty(), Host.LOGGING, replica::apply));
      running = Optional.of(new Running(replica, hosts, clock, server));
    } catch (RuntimeException portIsTaken) {
      stopRoles(replica, hosts, network);
      replica.close();
      throw portIsTaken;
    }
  }

  private void stopRoles(StartedReplica replica, LoopRoles hosts, TestNetwork network) {
    loop.await(() -> {
      replica.stopTimers();
      network.close(self);
      hosts.stop();
    });
  }

  /** Waits until the replica has had an answer from each of the others. */
  void awaitPeers() {
    reachedAll.join();
  }

  private final class Events implements Hooks {
    private final int replicas;

    Events(int replicas) {
      this.replicas = replicas;
      reaches(1);
    }

    @Override
    public void happened(Event event) {
      switch (event) {
        // The state in memory is the snapshot, and covers all that the log truncates.
        case Event.Truncated truncated -> journal.covered(truncated.slot());
        case Event.ReachChanged(List<ReplicaId> reach) -> reaches(reach.size());
        default -> {}
      }
    }

    private void reaches(int count) {
      if (count == replicas) {
        reachedAll.complete(true);
      }
    }
  }

  /** So much time has passed since the last slot, as the next one will say. Runs on the loop. */
  void leap(long ms) {
    long stored = Math.max(leaptTo, StateSummary.read(state.tables()).time());
    leaptTo = running.map(one -> one.clock().time()).orElse(stored) + ms;
    running.ifPresent(one -> one.clock().leap(ms));
    followWallClock();
  }

  /** Runs on the loop, in place of the comparison of wall clocks. */
  void followWallClock() {
    running.ifPresent(one -> setTimeOfDay(one.clock()));
  }

  private void setTimeOfDay(LogClock clock) {
    clock.timeOfDay().agreed(time.timeOfDay() - time.elapsed(), List.of(self));
  }

  /** Each pending request gets an outcome. */
  void stop(TestNetwork network) {
    running.ifPresent(one -> {
      stopRoles(one.replica(), one.hosts(), network);
      one.server().close();
      one.replica().close();
      port.hold();
    });
    running = Optional.empty();
  }

  void releasePort() {
    port.release();
  }
}
