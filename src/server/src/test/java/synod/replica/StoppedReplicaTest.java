package synod.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.config.Settings;
import synod.memory.ForwardingJournal;
import synod.memory.MemoryJournal;
import synod.memory.state.MemoryState;
import synod.paxos.Acceptance;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.replica.api.Replica;
import synod.replica.platform.Disk;
import synod.replica.platform.Hooks;
import synod.replica.platform.Platform;
import synod.replica.platform.ReplicaStorage;
import synod.store.KvStateMachine;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.transport.Clock;
import synod.transport.EventLoopThread;

/** The order in which a replica under load is closed. */
@Tag("full")
class StoppedReplicaTest {
  private static final ReplicaId ONE = new ReplicaId(1);

  private final EventLoopThread loop = EventLoopThread.start("loop");
  private final KvStateMachine machine = KvStateMachine.open(new MemoryState());
  private final List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
  private final List<String> afterClose = new CopyOnWriteArrayList<>();
  private volatile boolean closed;
  private long answered;

  @AfterEach
  void stop() {
    loop.close();
  }

  @Test
  void closesTheStoreAfterAllOutcomesAndMessages() {
    RunningReplica running = RunningReplica.start(assembly(), loop);
    Replica replica = running.service();
    put(replica, 0);
    TestCluster.await(outcomes.get(0));
    for (int i = 1; i < 500; i++) {
      put(replica, i);
    }

    running.close();

    assertEquals(500, answered, "outcomes when the store was closed");
    assertEquals(List.of(), afterClose);
    for (int i = 0; i < 500; i++) {
      check(i, TestCluster.await(outcomes.get(i)));
    }
  }

  private void note(String what) {
    if (closed) {
      afterClose.add(what);
    }
  }

  private void put(Replica replica, int i) {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    outcomes.add(outcome);
    replica.write(Command.Call.of("set", "key" + i, "value"), outcome::complete);
  }

  private void check(int i, Outcome outcome) {
    String key = "key" + i;
    boolean there = machine.versions(List.of(Bytes.utf8(key))).get(0) > 0;
    assertTrue(there || !(outcome instanceof Outcome.Done), key + " was said to be done");
    assertTrue(!there || !(outcome instanceof Outcome.NotDone), key + " was said to be not done");
  }

  private ReplicaAssembly assembly() {
    MemoryJournal disk = new MemoryJournal();
    ForwardingJournal watched =
        new ForwardingJournal(disk) {
          @Override
          public void accept(Acceptance acceptance) {
            note("accept of slot " + acceptance.slot());
            super.accept(acceptance);
          }

          @Override
          public void sync() {
            note("sync");
            super.sync();
          }
        };
    Hooks hooks =
        new Hooks() {
          @Override
          public Network network(Network links) {
            return envelope -> {
              note(envelope.toString());
              links.send(envelope);
            };
          }
        };
    Settings settings = TestSettings.of(1, "");
    ReplicaStorage memory =
        new ReplicaStorage(
            watched,
            machine,
            1,
            ReplicaStorage.logClock(Clock.MACHINE),
            new Disk() {
              @Override
              public void run(Runnable task) {
                task.run();
              }

              @Override
              public void close() {
                closed = true;
                answered = outcomes.stream().filter(CompletableFuture::isDone).count();
              }
            });
    return new ReplicaAssembly(
        ONE, settings, new Platform(loop, memory, hooks, why -> note("fatal: " + why)));
  }
}
