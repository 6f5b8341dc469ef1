package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.bytes;
import static synod.store.StateMachineFixture.put;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Rules;
import synod.commands.Reply;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Command.Transaction.Watched;
import synod.store.tables.FrozenLeaves;

/**
 * Transactions, scripts and fencing tokens in the state machine. SameAsRedisTest compares the
 * replies of all commands with those of Redis.
 */
class TransactionsTest {
  private final StateMachineFixture state = new StateMachineFixture();

  private Reply exec(List<Watched> watched, String... calls) {
    Command command =
        new Command.Transaction(
            watched,
            Stream.of(calls).map(StateMachineFixture::argumentsOf).toList(),
            StateMachineFixture.LIMITS);
    Answer answer = state.applyOne(command);
    return answer instanceof Answer.Refused refused
        ? new Reply.Failure(refused.reason())
        : ((Answer.Replied) answer).reply();
  }

  private long version(String key) {
    return state.version(key);
  }

  private void checkDigests() {
    assertTrue(state.machine().audit().isConsistent());
  }

  @Test
  void aTransactionDoesNothingAfterAChangeOfAWatchedKey() {
    state.apply(put("a", "1"));
    Watched watched = new Watched(bytes("a"), version("a"));

    assertEquals("Array[items=[Simple[text=OK]]]", exec(List.of(watched), "set a 2").toString());
    assertEquals(Reply.NIL, exec(List.of(watched), "set a 3"));
    assertEquals("2", state.describe("a"));
  }

  @Test
  void aTransactionWithTooLargeRepliesChangesNothing() {
    state.apply(put("a", "x".repeat(90_000)));
    String[] calls = new String[100];
    java.util.Arrays.fill(calls, "get a");
    calls[0] = "set b 1";
    calls[1] = "hset h f v";
    calls[2] = "flushall";
    calls[3] = "set a " + "y".repeat(90_000);

    assertTrue(exec(List.of(), calls).toString().contains("larger than 8 MiB"));

    assertEquals("none", state.describe("b"));
    assertEquals(90_000, state.describe("a").chars().filter(c -> c == 'x').count());
    assertEquals(1, state.machine().summary().keys());
    checkDigests();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while~true~do~end",
        "while~true~do~redis.pcall('keys','*')end",
        "local~t={}while~true~do~t[#t+1]=('x'):rep(100000)end",
        "local~s='x'~while~true~do~s=s..s~end",
        "local~t={}for~i=1,100~do~t[i]=('x'):rep(90000)end~return~t"
      })
  void aScriptBeyondItsLimitsChangesNothing(String loop) {
    state.call("set a 1");
    state.call("sadd s 1 2");
    String changes =
        "redis.call('set','a',2)redis.call('set','b',2)redis.call('sadd','s',3)"
            + "redis.call('del','s')redis.call('publish','c','m')";

    Reply reply = state.call("eval " + changes + loop + " 0");

    assertTrue(reply.toString().contains("so nothing has changed"), reply.toString());
    assertEquals("1 none", state.describe("a") + " " + state.describe("b"));
    assertEquals(new Reply.Int(2), state.call("scard s"));
    checkDigests();
  }

  @Test
  void onlyTheNewestScriptsOfEvalStay() {
    Reply.Bulk loaded = (Reply.Bulk) state.call("script load return~0");
    for (int i = 1; i <= Rules.NEWEST.prices().quotas().scripts() + 1; i++) {
      state.call("eval return~" + i + " 0");
    }

    assertEquals(new Reply.Int(0), state.call("evalsha " + loaded.bytes().utf8() + " 0"));
    assertEquals("[Int[value=0], Int[value=1]]", known("return 1", "return 2"));
    state.reopen();
    assertEquals("[Int[value=0], Int[value=1]]", known("return 1", "return 2"));
    checkDigests();
  }

  @Test
  void aScriptOfEvalStaysAsLongAsItIsUsed() {
    long most = Rules.NEWEST.prices().quotas().scripts();
    state.call("eval return~0 0");
    String call = "evalsha " + sha1("return 0") + " 0";

    for (int i = 1; i <= 2 * most; i++) {
      state.call("eval return~" + i + " 0");
      assertEquals(new Reply.Int(0), state.call(call), "after " + i);
    }
    state.reopen();
    for (int i = 1; i <= 2 * most; i++) {
      state.call("eval return~-" + i + " 0");
    }

    assertEquals("[Int[value=0]]", known("return 0"));
    checkDigests();
  }

  private String known(String... scripts) {
    StringBuilder request = new StringBuilder("script exists");
    for (String script : scripts) {
      request.append(' ').append(sha1(script));
    }
    return ((Reply.Array) state.call(request.toString())).items().toString();
  }

  private String sha1(String text) {
    Reply hash = state.call("eval_ro return~redis.sha1hex(ARGV[1]) 0 " + text.replace(' ', '~'));
    return ((Reply.Bulk) hash).bytes().utf8();
  }

  @Test
  void scriptsGetTheTimeOfTheLogAndTheSameRandomNumbersEverywhere() {
    StateMachineFixture other = new StateMachineFixture();
    String script = "eval return~{redis.call('time')[1],math.random(1000000)..''} 0";

    assertEquals(state.call(script), other.call(script));
    assertEquals(state.machine().summary(), other.machine().summary());
  }

  @Test
  void aFencingTokenGrowsWithEachOwnerAndStaysAsLongAsOneHasTheLock() {
    Reply.Int first = (Reply.Int) state.call("synod lock l ann PX 1000");
    assertEquals(first, state.call("synod lock l ann PX 2000"));
    assertEquals(first, state.call("synod renew l ann PX 3000"));
    assertEquals("Array[items=[Bulk[bytes=ann], Int[value=3000]]]", lock("bob"));
    assertEquals(Reply.NIL, state.call("synod renew l bob PX 3000"));
    assertEquals(new Reply.Int(0), state.call("synod unlock l bob"));
    state.reopen();
    state.call("expire l 2");
    assertEquals(first, ((Reply.Array) state.call("synod token l")).items().get(0));

    state.advance(2001);

    Reply.Int second = (Reply.Int) state.call("synod lock l bob PX 1000");
    assertTrue(second.value() > first.value());
    assertEquals(new Reply.Int(1), state.call("synod unlock l bob"));
    state.apply(put("l", "cid"));
    Reply.Int third = (Reply.Int) ((Reply.Array) state.call("synod token l")).items().get(0);
    assertTrue(third.value() > second.value());
    checkDigests();
  }

  private String lock(String owner) {
    return state.call("synod lock l " + owner + " PX 1000").toString();
  }

  @Test
  void flushAllLeavesWhatTheSameCommandWritesAfterIt() {
    state.call("sadd s 1 2 3");
    state.call("set t 1 PX 500");
    exec(List.of(), "sadd s 4", "flushall", "sadd s 5", "set u 1");

    assertEquals(new Reply.Int(1), state.call("scard s"));
    assertEquals("none 1", state.describe("t") + " " + state.describe("u"));
    assertEquals(2, state.machine().summary().keys());
    state.advance(1000).noOp();
    checkDigests();
  }

  @Test
  void aSnapshotKeepsWhatIsDeletedWhileItIsRead() {
    for (int i = 0; i < 1000; i++) {
      state.apply(put("key" + i, "x".repeat(50)));
    }
    try (FrozenLeaves frozen = state.store.tables().leaves()) {
      frozen.next();
      state.call("flushall");
      for (int i = 0; i < 1000; i++) {
        state.apply(put("new" + i, "y"));
      }
      long[] keys = {0};
      frozen.forEach(records ->
          records.forEach((key, value) -> {
            keys[0] += key.utf8().startsWith("key") ? 1 : 0;
            assertTrue(!key.utf8().startsWith("new"), key.toString());
            return true;
          }));
      assertTrue(keys[0] > 900, "found " + keys[0]);
    }
  }

  @Test
  void onlyAScriptThatHasTakenAJobMayUseTheReserveOfMemory() {
    state.call("lpush waiting job");
    CallLimits reserve = new CallLimits(1000, 1000, Command.SpacePressure.RESERVE, bytes(""));
    String take = "eval redis.call('set','taken',redis.call('rpop','waiting')) 0";
    String add = "eval redis.call('llen','waiting')redis.call('set','added',1) 0";

    state.apply(
        new Command.Call(StateMachineFixture.argumentsOf(take), reserve),
        new Command.Call(StateMachineFixture.argumentsOf(add), reserve));

    assertEquals("job none", state.describe("taken") + " " + state.describe("added"));
  }

  @Test
  void commandsThatAddAreRefusedInScriptsWhileTheReplicaIsShortOfMemory() {
    state.call("set l me");
    CallLimits full = new CallLimits(1000, 1000, false);
    String release = "eval redis.call('del','l')return~redis.pcall('set','a',1).err:find('OOM') 0";

    Answer answer =
        state.applyOne(new Command.Call(StateMachineFixture.argumentsOf(release), full));

    assertEquals(new Answer.Replied(new Reply.Int(1)), answer);
    assertEquals("none none", state.describe("l") + " " + state.describe("a"));
  }
}
