package synod.replica.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.fixtures.Clocks;
import synod.gateway.Gateway;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.replica.Faults;
import synod.replica.ReplicaAssembly;
import synod.replica.TestCluster;
import synod.replica.TestSettings;
import synod.replica.hosting.ControlMessage;
import synod.replica.hosting.GatheredRequests;
import synod.replica.hosting.Roles;
import synod.replica.platform.Links;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.replica.remote.AkkaCluster;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.transport.EventLoopThread;

/** The guardian of a single replica: when actors stop, and which outcomes clients get. */
class GuardianTest {
  private static final ReplicaId ONE = new ReplicaId(1);

  private final Settings settings = TestSettings.of(1, "supervision.restarts = 2");
  private final ActorTestKit kit = ActorTestKit.create("test", config());
  private final MemoryJournal journal = new MemoryJournal();
  private final MemoryState state = new MemoryState();
  private final Faults faults = new Faults();
  private final List<String> fatal = new CopyOnWriteArrayList<>();
  private final EventLoopThread loop = EventLoopThread.start("loop");
  private final ReplicaAssembly assembly = assembly();
  private final Guardian supervisor = new Guardian(settings.supervision(), fatal::add);
  private final ActorRef<Void> guardian =
      kit.spawn(supervisor.supervising(assembly.roles()), "guardian");
  private final Roles roles = TestCluster.await(supervisor.spawned());
  private final TestProbe<Object> watcher = kit.createTestProbe();

  /** The actors run on the threads of the test kit. */
  private Config config() {
    return ConfigFactory.parseString(
            """
            synod.role-dispatcher.executor = fork-join-executor
            synod.acceptor-dispatcher.executor = thread-pool-executor
            synod.acceptor-mailbox = ${synod.mailbox}
            akka.actor.testkit.typed.single-expect-default = 60 s
            """)
        .withFallback(AkkaCluster.config(settings, ONE))
        .resolve();
  }

  private ReplicaAssembly assembly() {
    var storage =
        new ReplicaStorage(
            journal, KvStateMachine.open(state), 1, Clocks.standing(), Runnable::run);
    return new ReplicaAssembly(
        ONE, settings, new Platform(loop, storage, faults.of(1), fatal::add));
  }

  @BeforeEach
  void startWithoutTicks() {
    assembly.start(Links.NONE, roles).stopTimers();
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
    loop.close();
  }

  @ParameterizedTest
  @EnumSource
  void aRoleThatCrashesTooOftenStopsAllOthers(RoleName role) {
    lead();

    for (int i = 0; i < 3; i++) {
      roles.crash(role, "again, on purpose");
    }

    awaitAllStopped();
    assertEquals(
        List.of(
            role
                + " cannot go on: it crashed more than 2 times within 60 s, at last by "
                + "synod.replica.hosting.CrashedOnPurpose: again, on purpose"),
        fatal);
  }

  @Test
  void aJournalFailureStopsAllAndLeavesTheWriteUnknown() {
    lead();
    onSubmit(journal::poison);

    CompletableFuture<Outcome> write = write();

    awaitAllStopped();
    assertEquals(
        List.of("acceptor cannot go on: synod.base.StoreException: the journal is poisoned"),
        fatal);
    assertInstanceOf(Outcome.Unknown.class, TestCluster.await(write));
  }

  @Test
  void sentCommandsAreUnknownWhenTheReplicaStops() {
    lead();
    CompletableFuture<Boolean> sent = new CompletableFuture<>();
    faults.lose(envelope -> envelope.message() instanceof Message.Submit && sent.complete(true));
    CompletableFuture<Outcome> write = write();
    TestCluster.await(sent);

    kit.stop(guardian);

    awaitAllStopped();
    assertEquals(List.of(), fatal);
    assertInstanceOf(Outcome.Unknown.class, TestCluster.await(write));
  }

  @Test
  void unsentCommandsAreNotDoneWhenTheReplicaStops() {
    faults.lose(envelope -> envelope.message() instanceof Message.Leader);
    CompletableFuture<Outcome> write = write();
    CompletableFuture<Outcome> read = new CompletableFuture<>();
    new GatheredRequests(roles.gateway()::tell).add(new ControlMessage.Read(read::complete));

    kit.stop(guardian);

    awaitAllStopped();
    assertEquals(Gateway.STOPPED, TestCluster.await(write));
    assertEquals(Gateway.STOPPED, TestCluster.await(read));
  }

  private void lead() {
    roles.elector().tell(new Envelope<>(ONE, ONE, new Message.Elect()));
    assertInstanceOf(Outcome.Done.class, TestCluster.await(write()));
  }

  private CompletableFuture<Outcome> write() {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    Command add = Command.Call.of("incr", "n");
    new GatheredRequests(roles.gateway()::tell)
        .add(new ControlMessage.Write(add, outcome::complete));
    return outcome;
  }

  /** When the gateway sends what a client wrote. */
  private void onSubmit(Runnable then) {
    faults.lose(envelope -> {
      if (envelope.message() instanceof Message.Submit) {
        then.run();
      }
      return false;
    });
  }

  /** An actor ends after all its children. */
  private void awaitAllStopped() {
    watcher.expectTerminated(guardian, Duration.ofSeconds(60));
    assertTrue(supervisor.ended().isDone());
  }
}
