package synod.server.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import synod.gateway.Confirmation;
import synod.heap.Accounts;
import synod.server.SimulatedFixture;
import synod.server.TestClient;
import synod.store.StateMachineFixture;
import synod.store.events.SlotEvents;
import synod.store.log.Command;
import synod.tools.sim.net.Line;
import synod.tools.sim.script.WorldSettings;
import synod.transport.EventLoop;

/** The queue between the state machine and the clients. */
final class StoreEventsTest extends SimulatedFixture {
  private static final String LARGE = "x".repeat(MIB);

  @Override
  public WorldSettings worldSettings() {
    return threeReplicas();
  }

  /** The learner misses the first slot of these writes, so it applies all of them in one step. */
  private void inOneStep(Consumer<TestClient> writes) {
    TestClient atLeader = connect(machine(1), Line.FAST);
    world.network().isolate(machine.self());
    atLeader.ask("SET missed 1");
    world.network().heal();
    machine.pause(400_000);
    writes.accept(atLeader);
    machine.pause(0);
  }

  private record Recorder(List<String> seen, boolean isFaulty) implements StoreEvents.Listener {
    @Override
    public boolean wantsChanges() {
      return true;
    }

    @Override
    public void applied(SlotEvents events) {
      if (isFaulty) {
        throw new IllegalStateException("thrown on purpose");
      }
      seen.add(events.changes().get(0).key().utf8());
    }

    @Override
    public void skipped() {}
  }

  @Test
  void listenersRunAfterApplyAndDespiteOneThatThrows() {
    List<String> seen = new ArrayList<>();
    EventLoop loop = machine.process().orElseThrow().loop();
    StoreEvents events = new StoreEvents(loop, new Accounts(() -> 5 * MIB), new ServerStats(loop));
    events.add(new Recorder(seen, true));
    events.add(new Recorder(seen, false));
    StateMachineFixture state = new StateMachineFixture();
    state.machine().follow(events);

    loop.await(() -> {
      state.call("set a 1");
      state.call("set b 1");
      seen.add("applied");
      events.after(outcome -> seen.add("read")).accept(Confirmation.BY_SLOT);
    });

    assertEquals(List.of("applied", "a", "b", "read"), seen);
  }

  /** A learner that catches up applies many slots in one pass of the event loop. */
  @Test
  void manyLargeValuesInOneTurnReachWatchersAndDisturbNoSubscriber() {
    TestClient watcher = connect();
    TestClient subscriber = connect();
    watcher.call("SYNOD", "WATCH", "small").reply();
    subscriber.call("SUBSCRIBE", "__keyspace@0__:small").reply();

    inOneStep(atLeader -> {
      for (int i = 0; i < 8; i++) {
        atLeader.call("set", "large", LARGE).reply();
        atLeader.call("set", "small", "v" + i).reply();
      }
    });
    ask("SET", "small", "v8");

    for (int i = 0; i <= 8; i++) {
      String change = watcher.reply();
      assertTrue(change.endsWith(", v" + i + "]"), change);
      assertEquals("[message, __keyspace@0__:small, set]", subscriber.reply());
    }
  }

  @Test
  void aBitInALongStringTakesLittleOfTheMemoryForClients() {
    EventLoop loop = machine.process().orElseThrow().loop();
    Accounts accounts = new Accounts(() -> 5 * MIB);
    StoreEvents events = new StoreEvents(loop, accounts, new ServerStats(loop));
    List<String> seen = new ArrayList<>();
    events.add(new Recorder(seen, false));
    StateMachineFixture state = new StateMachineFixture();
    state.apply(Command.Call.of("setrange", "bits", "5000000", "x"));
    state.machine().follow(events);

    loop.await(() -> {
      state.apply(Command.Call.of("setbit", "bits", "0", "1"));
      seen.add(accounts.used() / 1024 + " KiB");
      events.deliver();
    });

    assertEquals(List.of("0 KiB", "bits"), seen);
  }

  @Test
  void bitsInLongStringsDisturbNoWatcherAndNoSubscriber() {
    startWithClientMemory(8 * MIB);
    String bits = "for i = 1, 4 do redis.call('setbit', 'bits' .. i, ARGV[1], 1) end";
    ask("EVAL", bits, "0", "20000000");
    TestClient watcher = connect();
    TestClient subscriber = connect();
    watcher.call("SYNOD", "WATCH", "small").reply();
    subscriber.call("SUBSCRIBE", "__keyspace@0__:small").reply();

    inOneStep(atLeader -> {
      for (int i = 0; i < 3; i++) {
        atLeader.call("EVAL", bits, "0", "" + i).reply();
        atLeader.call("set", "small", "v" + i).reply();
      }
    });

    for (int i = 0; i < 3; i++) {
      String change = watcher.reply();
      assertTrue(change.endsWith(", v" + i + "]"), change);
      assertEquals("[message, __keyspace@0__:small, set]", subscriber.reply());
    }
  }

  @Test
  void aFullQueueDisconnectsSubscribersAndStillServesWaits() {
    startWithClientMemory(8 * MIB);
    TestClient worker = waiting("BLPOP", "jobs", "0");
    TestClient subscriber = connect();
    subscriber.call("SUBSCRIBE", "news").reply();

    inOneStep(atLeader -> {
      String burst = "for i = 1, 9 do redis.call('publish', 'other', ('x'):rep(1e6)) end";
      atLeader.call("EVAL", burst, "0").reply();
      atLeader.call("publish", "news", "dropped").reply();
      atLeader.call("rpush", "jobs", "a").reply();
    });

    assertEquals("[jobs, a]", worker.reply());
    assertTrue(subscriber.isClosedByServer());
  }
}
