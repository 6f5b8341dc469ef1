package synod.store.elements;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.Table;

/** The cases at the limits of the forms that {@link FormsSeedsTest} seldom meets. */
final class FormsTest extends FormsFixture {
  private static final int OLD = Level.PACKED_COLLECTIONS - 1;

  /** Runs Lua for each {@code i} from 1 on. */
  private void repeat(int times, String arguments) {
    Answer answer =
        state.applyOne(script("for i = 1, " + times + " do redis.call(" + arguments + ") end"));
    assertEquals(List.of(Model.NIL), flat(answer));
  }

  private String encoding(String key) {
    return call("object", "encoding", key).get(0);
  }

  /** Runs split at one place, so their neighbours are moved apart again and again. */
  @Test
  void tenTimesTheInsertsAtOnePlaceCostLessThanFifteenTimesTheSteps() {
    double few = clockAfterInserts(500);
    double many = clockAfterInserts(5_000);

    assertTrue(many < 15 * few, few + " s, then " + many + " s");
  }

  /** The clock of a script counts its steps. */
  private double clockAfterInserts(int count) {
    String inserts =
        """
        redis.call('del', 'k')
        redis.call('rpush', 'k', 'a', 'b')
        for i = 1, %d do redis.call('linsert', 'k', 'after', 'a', string.rep('v', 100)) end
        return tostring(os.clock())\
        """
            .formatted(count);
    return Double.parseDouble(flat(state.applyOne(script(inserts))).getFirst());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          512 | 'hset', 'k', i, i                   | listpack | hashtable
          128 | 'sadd', 'k', 'm' .. i               | listpack | hashtable
          512 | 'sadd', 'k', i                      | intset   | hashtable
          128 | 'zadd', 'k', 0, i                   | listpack | skiplist
          64  | 'hset', 'k', string.rep('x', i), 1  | listpack | hashtable
          64  | 'hset', 'k', 1, string.rep('x', i)  | listpack | hashtable
          64  | 'sadd', 'k', string.rep('x', i)     | listpack | hashtable
          64  | 'zadd', 'k', 0, string.rep('x', i)  | listpack | skiplist
          """)
  void aCollectionIsOneRecordUpToItsLimit(int limit, String add, String small, String large) {
    repeat(limit, add);
    repeat(limit, add);
    assertEquals(small, encoding("k"));
    assertEquals(0, records(Table.ELEMENTS));

    repeat(limit + 1, add);

    assertEquals(large, encoding("k"));
    assertNothingStays();
  }

  @Test
  void theLargestPackedHashSpansSeveralPages() {
    List<String> all = new ArrayList<>();
    for (int i = 512; i > 0; i--) {
      all.addAll(List.of("f%063d".formatted(i), "v%063d".formatted(i)));
    }
    call("hset", "k", all);
    Reply begun =
        state.machine().read(bytes(List.of("hgetall", "k")), StateMachineFixture.LIMITS, 0);

    throughSnapshot(() -> call("rename", "k", "moved"));
    call("copy", "moved", "copy");
    call("pexpire", "moved", 100);
    throughSnapshot(() -> call("hset", "moved", all.get(0), "other"));

    assertEquals(all, flat(begun));
    assertEquals(all, call("hgetall", "copy"));
    assertEquals("listpack", encoding("copy"));
    assertEquals(List.of("other"), call("hget", "moved", all.get(0)));
    assertEquals(List.of("100"), call("pttl", "moved"));
    assertEquals(Model.flat(List.of(0, all)), call("hscan", "copy", 0, "count", 1));
    assertEquals(Set.of("0", "copy", "moved"), Set.copyOf(call("scan", 0, "type", "hash")));
    assertEquals(List.of(Model.NIL), call("mget", "copy"));
    assertTrue(call("strlen", "copy").get(0).startsWith("WRONGTYPE"));
    state.advance(101).noOp();
    assertEquals(List.of("copy"), call("keys", "*"));
    call("set", "copy", "x".repeat(70_000));
    assertNothingStays();
  }

  @ParameterizedTest
  @CsvSource({
    "hset k b 1 a 2, hset k c 3, listpack, hkeys k, [a b c]",
    "sadd k 10 9, sadd k 100, intset, sort k by nosort, [9 10 100]",
    "zadd k 2 a 1 b, zadd k 3 c, listpack, zrange k 0 -1, [b a c]",
    "rpush k b a, rpush k c, listpack, lrange k 0 -1, [b a c]"
  })
  void anOldCollectionIsPackedAfterItsFirstChange(
      String create, String change, String encoding, String read, String reply) {
    state.applyAt(OLD, StateMachineFixture.command(create));

    state.call(change);

    assertEquals(encoding, encoding("k"));
    assertEquals(reply, StateMachineFixture.shown(state.call(read)));
    assertEquals(0, records(Table.ELEMENTS) + records(Table.ORDER));
    assertNothingStays();
  }

  /** The conversion writes runs between two commands, where the undo log is not active. */
  @Test
  void aTransactionIsUndoneInTheRunThatAConversionHasJustWritten() {
    state.useLevel(OLD);
    repeat(3, "'rpush', 'k', string.rep(i, 300)");
    state.useLevel(Level.NEWEST);

    List<Answer> answers =
        state.apply(
            StateMachineFixture.command("lpop k"),
            failingTransaction(List.of(List.of("lset", "k", "-1", "0"))));

    assertInstanceOf(Answer.Refused.class, answers.get(1));
    assertEquals(List.of("2".repeat(300), "3".repeat(300)), call("lrange", "k", 0, -1));
    assertNothingStays();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hdel h 1",
        "srem s 1",
        "spop s",
        "zrem z 1",
        "zpopmin z",
        "lpop short",
        "lpop l",
        "rpop l",
        "lpop l 200",
        "ltrim l 1 -2",
        "ltrim l 130 -130",
        "lrem l 1 500",
        "xdel x 0-1",
        "xdel x 0-300",
        "xtrim x maxlen 299",
        "xdel one 0-1",
        "xtrim one maxlen 0"
      })
  void aStoreFarBeyondItsLimitStillRemovesElements(String request) {
    state.call("hset h 1 1 2 2");
    state.call("sadd s 1 2");
    state.call("zadd z 1 1 2 2");
    state.call("rpush short 1 2");
    state.call("xadd one 0-1 1 1");
    repeat(1000, "'rpush', 'l', i");
    repeat(300, "'xadd', 'x', '0-' .. i, 1, 1");
    repeat(40, "'setrange', 'fill' .. i, 90000, 'x'");
    Command.Capacity small = new Command.Capacity(1 << 20, 4 << 20, 1 << 20);
    state.apply(new Command.Announce(new ReplicaId(1), small));
    assertTrue(call("sadd", "new", 1).get(0).startsWith("OOM"));

    assertInstanceOf(Answer.Replied.class, state.applyOne(StateMachineFixture.command(request)));
  }

  /** Their records take more than the heap that is left, and so would a copy of the state. */
  @Test
  void oneCommandDeletesAllSmallHashesOfAFullStore() {
    int count = 28_000;
    List<String> keys = new ArrayList<>();
    repeat(50, "'hset', 'k', string.format('%030d', i) .. 'f', string.rep('v', 34)");
    for (int first = 0; first < count; first += 1000) {
      repeat(1000, "'copy', 'k', 'h' .. (i + " + first + ")");
    }
    for (int i = 1; i <= count; i++) {
      keys.add("h" + i);
    }
    Command.Capacity small = new Command.Capacity(100 << 20, 256 << 20, 25 << 20);
    state.apply(new Command.Announce(new ReplicaId(1), small));

    assertEquals(List.of(Integer.toString(count)), call("del", keys));

    assertEquals(List.of("k"), call("keys", "*"));
    assertNothingStays();
  }
}
