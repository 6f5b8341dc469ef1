package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;

/** Hashes, sets and sorted sets in the state. SameAsRedisTest compares the replies with Redis. */
class ElementTablesTest {
  private static final String[] REQUESTS = {
    "hset K F V",
    "hdel K F F",
    "sadd K F F F",
    "srem K F",
    "smove K K F",
    "zadd K N F N F",
    "zrem K F",
    "zpopmin K",
    "rename K K",
    "sunionstore K K K",
    "spop K",
    "hset K long " + "x".repeat(100),
    "zadd K N " + "x".repeat(100),
    "rpush K F " + "x".repeat(300),
    "lpop K"
  };

  private final StateMachineFixture state = new StateMachineFixture();
  private final SplittableRandom random = new SplittableRandom(7);

  private String randomRequest() {
    return REQUESTS[random.nextInt(REQUESTS.length)]
        .replaceAll("K", "k%")
        .replaceAll("[FVN]", "%")
        .chars()
        .mapToObj(c -> c == '%' ? String.valueOf(random.nextInt(4)) : String.valueOf((char) c))
        .reduce("", String::concat);
  }

  private long records() {
    return state.store.tables().size(Table.ELEMENTS)
        + state.store.tables().size(Table.ORDER)
        + state.store.tables().size(Table.RUNS)
        + state.store.tables().size(Table.GARBAGE);
  }

  @Test
  void theDigestCoversAllElements() {
    for (int i = 0; i < 2_000; i++) {
      state.apply(
          StateMachineFixture.command(randomRequest()),
          StateMachineFixture.command(randomRequest()));
      if (i % 100 == 0) {
        assertEquals(state.machine().audit().counted(), state.machine().summary());
        state.reopen();
      }
    }
    assertTrue(records() > 0);
  }

  @Test
  void deletedElementsGoStepByStep() {
    for (int i = 0; i < 50; i++) {
      StringBuilder members = new StringBuilder("ZADD scores");
      for (int j = 0; j < 100; j++) {
        members.append(' ').append(j).append(" member").append(100 * i + j);
      }
      assertEquals(new Reply.Int(100), state.call(members.toString()));
    }

    state.apply(Command.Call.of("del", "scores"));
    assertEquals(new Reply.Int(0), state.call("ZREM scores member1"));
    assertTrue(records() > 5_000, "one slot does not delete them all");
    for (int i = 0; i < 20; i++) {
      state.noOp();
    }

    assertEquals(0, records());
    assertEquals(state.machine().audit().counted(), state.machine().summary());
  }

  @Test
  void anExpiredKeyBeginsAnew() {
    state.call("HSET hash a 1 b 2");
    state.call("pexpire hash 10");
    state.advance(11);

    assertEquals(new Reply.Int(1), state.call("HSET hash c 3"));
    assertEquals(
        new Reply.Pairs(List.of(Reply.text("c"), Reply.text("3"))), state.call("HGETALL hash"));
  }

  @Test
  void aStringCommandRefusesAHashAndChangesNothing() {
    state.call("HSET hash a 1");
    StateSummary before = state.machine().summary();

    Answer answer = state.applyOne(Command.Call.of("append", "hash", "x"));

    assertTrue(
        answer instanceof Answer.Refused refused && refused.reason().startsWith("WRONGTYPE"));
    assertEquals(before.digest(), state.machine().summary().digest());
  }
}
