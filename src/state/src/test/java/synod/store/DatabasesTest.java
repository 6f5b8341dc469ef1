package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.bytes;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandLimits;
import synod.paxos.ReplicaId;
import synod.store.events.ChangeHistory.Place;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.Capacity;
import synod.store.log.Command.Transaction.Watched;
import synod.store.log.CommandCodec;
import synod.store.tables.SpaceDirectory.Size;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** The numbered databases in the state machine. */
class DatabasesTest {
  private final StateMachineFixture state = new StateMachineFixture();

  @AfterEach
  void theSummaryAgreesWithTheRecords() {
    assertTrue(state.machine().audit().isConsistent(), () -> state.machine().audit().toString());
  }

  private static Command call(int database, String request) {
    return new Command.Call(argumentsOf(request), LIMITS.in(database));
  }

  private static Command multi(List<Watched> watched, String... requests) {
    List<List<Bytes>> calls = Stream.of(requests).map(StateMachineFixture::argumentsOf).toList();
    return new Command.Transaction(watched, calls, LIMITS);
  }

  private static String text(Answer answer) {
    return answer instanceof Answer.Refused refused
        ? refused.reason()
        : shown(((Answer.Replied) answer).reply());
  }

  private String run(Command command) {
    return text(state.applyOne(command));
  }

  private String in(int database, String request) {
    return run(call(database, request));
  }

  private void fill(int database, int keys) {
    in(database, "eval for~i=1," + keys + "~do~redis.call('sadd','k'..i,i)~end 0");
  }

  private Tables tables() {
    return state.store.tables();
  }

  private void settle() {
    for (int slot = 0; slot < 100 && state.machine().hasBacklog(); slot++) {
      state.noOp();
    }
    assertFalse(state.machine().hasBacklog());
  }

  @Test
  void noNameInOneDatabaseIsANameInAnother() {
    in(1, "set k one");
    in(0, "set \u0001k zero");
    in(1, "set \u0001k prefixed");

    assertEquals("[\u0001k]", in(0, "keys *"));
    assertEquals("zero", in(0, "get \u0001k"));
    assertEquals("[0 [\u0001k k]]", in(1, "scan 0"));
    assertEquals("-", in(2, "randomkey"));
  }

  @Test
  void databaseZeroAloneAddsNoRecordAndNoByteToTheLog() {
    in(0, "set a 1 px 100");
    in(0, "flushdb");
    in(0, "hset h a 1");
    in(5, "get a");

    for (Table table : List.of(Table.OTHER_DATA, Table.OTHER_EXPIRY, Table.SPACES)) {
      assertEquals(0, tables().size(table));
    }
    assertEquals(CommandCodec.size(call(0, "set a 1")) + 1, CommandCodec.size(call(1, "set a 1")));
  }

  @Test
  void aSelectLastsToTheEndOfItsScriptOrTransaction() {
    String script = "eval redis.call('select',2)~return~redis.call('set','k','script') 0";

    List<Answer> answers =
        state.apply(multi(List.of(), "select 1", script, "set k multi"), call(0, "get k"));

    assertEquals("-", text(answers.get(1)));
    assertEquals("multi", in(1, "get k"));
    assertEquals("script", in(2, "get k"));
  }

  @Test
  void theCommandTellsHowManyDatabasesThereAre() {
    List<Bytes> script = argumentsOf("eval return~redis.pcall('select',20) 0");

    assertEquals("ERR DB index is out of range", run(new Command.Call(script, LIMITS)));
    assertEquals("OK", run(new Command.Call(script, LIMITS.withDatabases(21))));
  }

  @Test
  void anOldLogKnowsOnlyDatabaseZero() {
    Command all = multi(List.of(), "select 1", "move a 1", "copy a b", "swapdb 0 1");

    assertEquals(
        "[ERR DB index is out of range ERR unknown command 'move' ERR unknown command 'copy' ERR"
            + " unknown command 'swapdb']",
        text(state.applyAt(Level.DATABASES - 1, all).get(0)));
  }

  @Test
  void aSwapOrAFlushTakesAsManyStepsForAnySize() {
    fill(0, 10_000);
    fill(1, 10_000);
    long before = tables().steps();

    state.apply(call(0, "swapdb 0 1"), call(1, "flushdb"));

    assertTrue(tables().steps() - before < 200, () -> tables().steps() - before + " steps");
    assertEquals(List.of(new Size(0, 10_000, 0)), state.machine().databases());
  }

  @Test
  void laterSlotsFreeTheMemoryOfAFlushedDatabaseWithoutEvents() {
    in(1, "set stays 1");
    fill(0, 10_000);
    in(0, "set short 1 px 5");
    in(0, "flushdb");
    Place next = Place.of(state.machine().changes().next());
    state.advance(10).noOp();
    assertTrue(tables().size(Table.DATA) > 5_000);
    assertEquals(1, state.machine().summary().keys());
    assertTrue(state.machine().audit().isConsistent());

    assertEquals(
        List.of(), state.machine().changes().read(next, key -> true).orElseThrow().changes());

    state.reopen();
    settle();

    for (Table table : List.of(Table.DATA, Table.EXPIRY, Table.ELEMENTS)) {
      assertEquals(0, tables().size(table), table::toString);
    }
    assertEquals(1, state.machine().summary().keys());
  }

  @Test
  void keysExpireInEachDatabase() {
    in(3, "set a 1 px 10");
    in(3, "set b 1 px 1000");
    in(3, "swapdb 3 4");
    assertEquals(List.of(new Size(4, 2, 2)), state.machine().databases());
    assertEquals(StateMachineFixture.NOW + 10, state.machine().nextExpiry());

    state.advance(11).noOp();

    assertEquals(List.of(new Size(4, 1, 1)), state.machine().databases());
  }

  @ParameterizedTest
  @CsvSource({"swapdb 0 1", "copy lock lock db 0 replace", "move lock 0"})
  void anOlderLockOfAnotherDatabaseComesWithAGreaterToken(String request) {
    in(1, "synod lock lock old px 10000");
    long newer = Long.parseLong(in(0, "synod lock lock new px 10000"));
    in(0, "synod unlock lock new");

    in(1, request);

    assertTrue(Long.parseLong(in(0, "synod renew lock old px 10000")) > newer);
  }

  @Test
  void aWatchedKeyHasItsDatabaseAndChangesWithASwap() {
    in(1, "set k 1");
    List<Watched> watched =
        List.of(
            new Watched(1, bytes("k"), state.machine().versions(1, List.of(bytes("k"))).get(0)));
    in(0, "set k 2");
    assertEquals("[PONG]", run(multi(watched, "ping")));

    in(0, "swapdb 1 2");
    in(0, "swapdb 1 2");

    assertEquals("-", run(multi(watched, "ping")));
  }

  @ParameterizedTest
  @CsvSource({
    "set k v, append k w, get k",
    "hset k a 1 b 2, hdel k a, hgetall k",
    "hsetex k px 100 fields 2 a 1 b 2, hpersist k fields 1 a, hpttl k fields 2 a b",
    "sadd k a b, srem k a, smembers k",
    "zadd k 2 a 1 b, zadd k 0 a, zrange k 0 -1 withscores",
    "rpush k a b c, lset k 1 x, lrange k 0 -1",
    "xadd k 1-1 a b, xdel k 1-1, xrange k - +"
  })
  void aCopyHasTheValueAndTheExpiryAndIsIndependent(String create, String change, String read) {
    in(0, create);
    in(0, "pexpire k 500");
    String value = in(0, read);
    in(1, "sadd k other");
    assertEquals("0", in(0, "copy k k db 1"));

    assertEquals("1", in(0, "copy k k db 1 replace"));
    in(0, change);
    in(0, "del k");
    settle();

    assertEquals(value, in(1, read));
    assertEquals("500", in(1, "pttl k"));
  }

  @Test
  void aCopyBeyondTheLimitOfStepsChangesNothing() {
    in(0, "eval for~i=1,2000~do~redis.call('sadd','large',i)~end 0");
    in(0, "set target old");
    CommandLimits few = new CommandLimits(3000, 1 << 20, 64 << 20);
    Capacity capacity = new Capacity(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, few);
    state.apply(new Command.Announce(new ReplicaId(1), capacity));

    assertTrue(in(0, "copy large target replace").contains(CommandLimits.STEPS));

    assertEquals("old", in(0, "get target"));
    assertEquals(2000, tables().size(Table.ELEMENTS));
  }

  @Test
  void aCopyOfAStreamLeavesOutADestroyedGroup() {
    in(0, "xadd s 1-1 a b");
    List<Command> slot = new ArrayList<>();
    for (String group : List.of("gone", "kept")) {
      slot.add(call(0, "xgroup create s " + group + " 0"));
      slot.add(call(0, "xreadgroup group " + group + " c streams s >"));
    }
    slot.add(multi(List.of(), "xgroup destroy s gone", "copy s t"));
    state.apply(slot.toArray(Command[]::new));
    settle();
    long records = tables().size(Table.ELEMENTS);
    assertEquals(in(0, "xinfo stream s full"), in(0, "xinfo stream t full"));

    in(0, "del t");
    settle();

    assertEquals(records / 2, tables().size(Table.ELEMENTS));
  }
}
