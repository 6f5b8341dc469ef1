package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Bytes;
import synod.commands.CommandLimits;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.tables.FrozenLeaves;
import synod.store.tables.Records;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/** Commands that run in parts have the effect of one, and their limits are agreed settings. */
final class LargeCommandsTest {
  private static final int MANY = 12_000;
  private static final int MIB = 1 << 20;

  private final StateMachineFixture state = new StateMachineFixture();

  @AfterEach
  void theDigestIsThatOfTheRecords() {
    assertTrue(state.machine().audit().isConsistent());
  }

  /** {@code #} stands for numbers in no order, each of which comes twice; {@code @} counts. */
  private static List<Bytes> request(String first, String repeated, int from, int to) {
    Stream<String> rest =
        IntStream.range(from, to)
            .mapToObj(i -> repeated.replace("#", "" + i * 7919 % (MANY / 2)).replace("@", "" + i));
    return Stream.concat(Stream.of(first), rest)
        .flatMap(part -> Stream.of(part.split(" ")))
        .map(Bytes::utf8)
        .toList();
  }

  private static Command call(String first, String repeated, int from, int to) {
    return new Command.Call(request(first, repeated, from, to), CallLimits.NONE);
  }

  private static Command call(String line) {
    return call(line, "", 0, 0);
  }

  private static String text(Answer answer) {
    return answer instanceof Answer.Replied replied
        ? shown(replied.reply())
        : ((Answer.Refused) answer).reason();
  }

  private void announce(int replica, long maxMemory, CommandLimits limits) {
    var capacity = new Command.Capacity(maxMemory, 1L << 30, 64 * MIB, limits);
    state.apply(new Command.Announce(new ReplicaId(replica), capacity));
  }

  @ParameterizedTest
  @CsvSource({
    "mset, k# v@, OK, del, k#, 6000, mget k0 k17 k5999",
    "sadd c, m#, 6000, srem c, m#, 6000, smembers c",
    "hset c, f# v@, 6000, hdel c, f#, 6000, hgetall c",
    "zadd c, @ m#, 6000, zrem c, m#, 6000, zrange c 0 -1 withscores",
    "lpush c, i@, 12000, unlink, c, 1, lrange c 0 -1",
  })
  @Tag("slow")
  void manyArgumentsDoWhatFewAtATimeDo(
      String add,
      String added,
      String sum,
      String remove,
      String removed,
      String gone,
      String read) {
    StateMachineFixture few = new StateMachineFixture();
    for (int from = 0; from < MANY; from += 1000) {
      few.apply(call(add, added, from, from + 1000));
    }

    assertEquals(sum, text(state.applyOne(call(add, added, 0, MANY))));
    assertTrue(few.call(read).equals(state.call(read)));
    assertEquals(few.call("dbsize"), state.call("dbsize"));
    assertEquals(gone, text(state.applyOne(call(remove, removed, 0, MANY))));
    assertEquals("0", shown(state.call("dbsize")));
  }

  @Test
  void aRangeOfScatteredMembersIsRemovedInParts() {
    state.apply(call("zadd z", "# m@", 0, MANY));

    assertEquals("10000", shown(state.call("zremrangebyscore z 500 (5500")));
    assertEquals("1000", shown(state.call("zcount z 0 499")));
    assertEquals("2000", shown(state.call("zcard z")));
  }

  @Test
  void aCommandThatFailsAfterItsFirstPartsLeavesTheOthersOfItsSlot() {
    announce(1, 400_000, CommandLimits.DEFAULTS);

    List<Answer> answers =
        state.apply(call("set before 1"), call("mset", "k@ v", 0, MANY), call("incr before"));

    assertTrue(text(answers.get(1)).startsWith("OOM"), answers::toString);
    assertEquals("2", text(answers.get(2)));
    assertEquals("[before]", shown(state.call("keys *")));
  }

  @Test
  void aTransactionThatFailsTakesBackTheCommandsThatRanInParts() {
    announce(1, 100 * MIB, new CommandLimits(1_000_000, 1000, 64 * MIB));
    state.apply(call("set kept 1"));
    List<List<Bytes>> calls =
        List.of(
            request("del kept", "", 0, 0),
            request("sadd s", "m@", 0, MANY),
            request("rpush l", "i@", 0, MANY),
            request("lrange l 0 -1", "", 0, 0),
            request("ping " + "x".repeat(2000), "", 0, 0));

    String answer =
        text(state.applyOne(new Command.Transaction(List.of(), calls, CallLimits.NONE)));

    assertTrue(answer.endsWith("(transaction=False) in redis-py (commands.max-reply)"), answer);
    assertEquals("[kept]", shown(state.call("keys *")));
  }

  @Test
  void aSnapshotThatHasBegunKeepsItsState() {
    state.apply(call("mset", "k@ old", 0, MANY));
    Audit before = state.machine().audit();
    Tables copy = new Tables();
    AtomicInteger records = new AtomicInteger();
    List<Records> leaves = new ArrayList<>();

    try (FrozenLeaves frozen = state.store.tables().leaves()) {
      for (int i = 0; i < 10; i++) {
        leaves.add(frozen.next().orElseThrow());
      }
      state.apply(call("set k9000 changed"));
      state.apply(call("mset", "k@ new", MANY / 2, 2 * MANY));
      state.apply(call("set k1000 changed"));
      frozen.forEach(leaves::add);
    }
    for (Records leaf : leaves) {
      leaf.forEach((key, value) -> leaf.table() != Table.DATA || records.incrementAndGet() > 0);
      copy.put(leaf);
    }

    assertEquals(MANY, records.get());
    assertEquals(before, Audit.of(copy));
  }

  @Test
  void aRemovalMayBeLargerThanTheMemoryOfACommand() {
    announce(1, 100 * MIB, new CommandLimits(1_000_000, MIB, 4 * MIB));
    IntStream.range(0, 12).forEach(i -> state.apply(call("setrange k" + i + " " + MIB + " x")));

    assertEquals("12", text(state.applyOne(call("del", "k@", 0, 12))));
  }

  @Test
  void theLeastAnnouncedLimitApplies() {
    Command script =
        new Command.Call(
            Stream.of("eval", "for i = 1, 8e6 do end return 1", "0").map(Bytes::utf8).toList(),
            CallLimits.NONE);

    announce(1, 100 * MIB, CommandLimits.DEFAULTS);
    assertEquals(new Answer.Replied(new Reply.Int(1)), state.applyOne(script));
    announce(2, 100 * MIB, CommandLimits.INITIAL);
    assertTrue(text(state.applyOne(script)).endsWith("(commands.max-steps)"));
  }
}
