package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.events.SlotEvents;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.log.Command;
import synod.store.tables.KeyRecord;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** What holds for random commands, scripts and transactions, whatever they do. */
class CallsSeedsTest {
  private static final int SLOTS = 250;

  /** Each exceeds another limit. */
  private static final String[] TOO_MUCH = {
    "while~true~do~end",
    "local~s=('x'):rep(1000000)while~true~do~s=s..'y'end",
    "for~i=1,40000~do~redis.log(1,'x')end",
    "for~i=1,800~do~redis.call('set','k0',('x'):rep(99000)..i)end"
  };

  private final StateMachineFixture state = new StateMachineFixture();

  /** Some slots with none to four transactions, while time passes. */
  private Batch next(RandomCalls calls) {
    return next(calls, calls::transaction);
  }

  private Batch next(RandomCalls calls, Supplier<Command> commands) {
    SplittableRandom random = calls.random();
    state.advance(random.nextInt(10) == 0 ? random.nextInt(200) : random.nextInt(5));
    return state.batch(Stream.generate(commands).limit(random.nextInt(5)).toArray(Command[]::new));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @Tag("slow")
  void aReplicaThatStartsAnewGoesOnAsTheOthers(long seed) {
    RandomCalls calls = new RandomCalls(seed);
    StateMachineFixture restarted = new StateMachineFixture();
    for (int slot = 1; slot <= SLOTS; slot++) {
      Batch batch = seed % 2 == 0 ? next(calls, calls::transactionInDatabases) : next(calls);

      assertEquals(state.apply(batch), restarted.apply(batch), "slot " + slot);
      assertEquals(state.machine().summary(), restarted.machine().summary(), "slot " + slot);

      if (calls.random().nextInt(15) == 0) {
        assertTrue(state.machine().audit().isConsistent(), "slot " + slot);
        if (calls.random().nextBoolean()) {
          loadSnapshot(restarted);
        }
        restarted.reopen();
      }
    }
  }

  private static void loadSnapshot(StateMachineFixture replica) {
    Tables loaded = new Tables();
    SnapshotReader reader = SnapshotReader.into(loaded);
    try (SnapshotWriter writer = new SnapshotWriter(replica.store.tables())) {
      for (Optional<Bytes> piece = writer.next(); piece.isPresent(); piece = writer.next()) {
        reader.accept(piece.get());
      }
    }
    replica.store.become(loaded);
  }

  /** Follows the events of the slots. */
  private static final class Watcher implements KvStateMachine.ApplyListener {
    private final Map<Bytes, Bytes> records = new TreeMap<>();
    private int heard;

    @Override
    public void applied(SlotEvents events) {
      events.changes().forEach(this::changed);
      heard += events.changes().size() + events.messages().size();
    }

    private void changed(KeyChange change) {
      if (change.isOfAllKeys()) {
        records.clear();
      } else if (change.record().isPresent()) {
        records.put(change.key(), change.record().head());
      } else if (!change.isSuperseded()) {
        records.remove(change.key());
      }
    }

    @Override
    public void skipped() {
      throw new AssertionError("no snapshot was installed");
    }
  }

  private Map<Bytes, Bytes> records() {
    Map<Bytes, Bytes> records = new TreeMap<>();
    state
        .store
        .tables()
        .scan(
            Table.DATA,
            Bytes.EMPTY,
            (key, record) -> {
              KeyRecord whole = KeyRecord.of(record);
              records.put(key, whole.isPacked() ? whole.withoutElements().head() : record);
              return true;
            });
    return records;
  }

  @ParameterizedTest
  @ValueSource(longs = {11, 12, 13, 14})
  @Tag("slow")
  void theEventsOfTheSlotsMakeUpTheState(long seed) {
    RandomCalls calls = new RandomCalls(seed);
    Watcher watcher = new Watcher();
    state.machine().follow(watcher);
    for (int slot = 1; slot <= SLOTS; slot++) {
      state.apply(next(calls));

      assertEquals(records(), watcher.records, "slot " + slot);
    }
    assertTrue(watcher.heard > SLOTS);
  }

  @ParameterizedTest
  @ValueSource(longs = {21, 22})
  @Tag("slow")
  void aScriptBeyondItsLimitsChangesNothingWhateverItDidBefore(long seed) {
    RandomCalls calls = new RandomCalls(seed);
    for (int round = 0; round < 12; round++) {
      state.apply(next(calls));
      state.noOp(); // removes what is left of deleted keys
      StateSummary before = state.machine().summary();
      Watcher watcher = new Watcher();
      state.machine().follow(watcher);
      String script = calls.script() + TOO_MUCH[round % TOO_MUCH.length];

      Reply reply = state.call("eval " + script + " 0");

      StateSummary after = state.machine().summary();
      assertTrue(
          reply.toString().matches("(?s).*(nothing has changed|has changed nothing).*"),
          () -> reply + script);
      assertEquals(before.keys(), after.keys(), script);
      assertEquals(before.digest(), after.digest(), script);
      assertEquals(0, watcher.heard, script);
      state.machine().unfollow(watcher);
    }
  }
}
