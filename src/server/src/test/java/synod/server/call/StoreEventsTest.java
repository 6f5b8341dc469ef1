package synod.server.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.heap.Accounts;
import synod.server.RawClient;
import synod.server.WaitingFixture;
import synod.store.keys.SlotEvents;
import synod.store.log.Command;
import synod.transport.Clock;

/** The queue between the state machine and the clients. */
final class StoreEventsTest extends WaitingFixture {
  private static final String LARGE = "x".repeat(MIB);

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
    StoreEvents events =
        new StoreEvents(loop, new Accounts(() -> 5 * MIB), new ServerStats(Clock.MACHINE));
    events.add(new Recorder(seen, true));
    events.add(new Recorder(seen, false));
    replica.followStore(events);

    loop.await(
        () -> {
          replica.write(Command.Call.of("set", "a", "1"), outcome -> seen.add("a is applied"));
          replica.write(Command.Call.of("set", "b", "1"), outcome -> seen.add("b is applied"));
          replica.read(events.after(outcome -> seen.add("read")));
        });

    assertEquals(List.of("a is applied", "b is applied", "a", "b", "read"), seen);
  }

  /** A learner that catches up applies many slots in one turn of the event loop. */
  @Test
  void manyLargeValuesInOneTurnReachWatchersAndDisturbNoSubscriber() throws Exception {
    try (RawClient watcher = connect();
        RawClient subscriber = connect()) {
      watcher.call("SYNOD", "WATCH", "small").reply();
      subscriber.call("SUBSCRIBE", "__keyspace@0__:small").reply();

      loop.await(
          () -> {
            for (int i = 0; i < 8; i++) {
              replica.write(Command.Call.of("set", "large", LARGE), outcome -> {});
              replica.write(Command.Call.of("set", "small", "v" + i), outcome -> {});
            }
          });
      ask("SET", "small", "v8");

      for (int i = 0; i <= 8; i++) {
        String change = watcher.reply();
        assertTrue(change.endsWith(", v" + i + "]"), change);
        assertEquals("[message, __keyspace@0__:small, set]", subscriber.reply());
      }
    }
  }

  @Test
  void aFullQueueDisconnectsSubscribersAndStillServesWaits() throws Exception {
    replica.planForClients(16 * MIB);
    try (RawClient worker = waiting("BLPOP", "jobs", "0");
        RawClient subscriber = connect()) {
      subscriber.call("SUBSCRIBE", "news").reply();

      loop.await(
          () -> {
            for (int i = 0; i < 24; i++) {
              replica.write(Command.Call.of("publish", "other", LARGE), outcome -> {});
            }
            replica.write(Command.Call.of("publish", "news", "dropped"), outcome -> {});
            replica.write(Command.Call.of("rpush", "jobs", "a"), outcome -> {});
          });

      assertEquals("[jobs, a]", worker.reply());
      assertEquals(-1, subscriber.socket.getInputStream().read());
    }
  }
}
