package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.log.Answer;
import synod.store.log.Command;

/** Scripts in the state machine, and what they ask for. SameAsRedisTest has their replies. */
class ScriptsTest {
  private final StateMachineFixture state = new StateMachineFixture();

  private String call(String request) {
    return shown(state.call(request));
  }

  private String transaction(String... calls) {
    List<List<Bytes>> all = Stream.of(calls).map(StateMachineFixture::argumentsOf).toList();
    Answer answer =
        state.applyOne(new Command.Transaction(List.of(), all, StateMachineFixture.LIMITS));
    return answer instanceof Answer.Replied replied
        ? shown(replied.reply())
        : ((Answer.Refused) answer).reason();
  }

  private String atLevel(int level, String request) {
    Batch now = state.batch(command(request));
    Answer answer =
        state.apply(new Batch(level, now.time(), now.timeOfDay(), now.commands())).get(0);
    return answer instanceof Answer.Replied replied
        ? shown(replied.reply())
        : ((Answer.Refused) answer).reason();
  }

  @Test
  void aSlotDoesNotFindAScriptThatItHasRunAndFlushed() {
    String hash = call("script load return~1");

    List<Answer> answers = state.apply(run(hash), run(hash), command("script flush"), run(hash));

    assertEquals(new Answer.Replied(new Reply.Int(1)), answers.get(1));
    assertNoScript(answers.get(3));
  }

  @Test
  void aSlotDoesNotFindAScriptWhoseLoadWasUndone() {
    String hash = call("script load return~1");
    call("script flush");
    List<List<Bytes>> calls =
        Stream.of("eval return~1 0", "evalsha " + hash + " 0", "set k v")
            .map(StateMachineFixture::argumentsOf)
            .toList();
    Command withoutRoom =
        new Command.Transaction(List.of(), calls, new Command.CallLimits(1000, 1000, false));

    List<Answer> answers = state.apply(withoutRoom, run(hash));

    assertNoScript(answers.get(1));
  }

  private static Command run(String hash) {
    return command("evalsha " + hash + " 0");
  }

  private static void assertNoScript(Answer answer) {
    assertTrue(
        answer instanceof Answer.Refused refused && refused.reason().startsWith("NOSCRIPT"),
        answer::toString);
  }

  // ---------------------------------------------------------------- limits

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for~i=1,40000~do~redis.log(1,'x')~end",
        "while~true~do~end",
        "return~string.rep('x',1e9)"
      })
  void aReadPastALimitAnswersAnError(String script) {
    assertTrue(state.call("eval_ro " + script + " 0") instanceof Reply.Failure);
  }

  @Test
  void compiledScriptsCountAsMemoryAndAreFew() {
    String code = "if~KEYS[1]==ARGV[1]~then~return~1~end~".repeat(700);
    long before = state.machine().memory();

    long[] memory =
        IntStream.range(0, 100)
            .mapToLong(i -> {
              state.call("eval_ro " + code + "return~" + i + " 0");
              return state.machine().memory() - before;
            })
            .toArray();

    assertTrue(memory[0] > 10L * code.length(), "one: " + memory[0]);
    assertTrue(memory[99] <= 8 << 20, "all: " + memory[99]);
  }

  /** A known script is compiled again by a replica that has restarted, so all must pay alike. */
  @Test
  void aTransactionPaysOnceForAScript() {
    String code = "if~ARGV[1]~then~return~1~end~".repeat(1000);
    String hash = call("script load " + code);
    String[] same = Collections.nCopies(200, "evalsha " + hash + " 0").toArray(String[]::new);
    String[] others =
        IntStream.range(0, 200)
            .mapToObj(i -> "eval " + code + "return~" + i + " 0")
            .toArray(String[]::new);

    assertTrue(transaction(same).startsWith("[- -"), transaction(same));
    assertEquals(
        "ERR the transaction does too much at once, so nothing has changed (commands.max-steps)",
        transaction(others));
  }

  // ---------------------------------------------------------------- what was wrong before

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "eval return~loadstring('return~1+1')() 0 | 2",
        "eval local~n=0~return~load(function()~n=n+1~return~({'return~','7'})[n]~end)() 0 | 7",
        "eval return~redis.call('select',0) 0 | OK",
        "eval return~redis.REDIS_VERSION_NUM 0 | 459776",
        "eval return~redis.acl_check_cmd('get','a') 0 | 1",
        "eval return~redis.call('select',16) 0 | ERR DB index is out of range"
      })
  void aScriptHasWhatRedisHas(String request, String reply) {
    assertTrue(call(request).startsWith(reply), call(request));
    assertFalse(atLevelOfOldLogs(request).startsWith(reply));
  }

  private static String atLevelOfOldLogs(String request) {
    return new ScriptsTest().atLevel(Level.FIRST, request);
  }

  @Test
  void anOldLogKeepsItsVersionOfRedis() {
    assertEquals("7.2.0", atLevel(Level.FIELD_EXPIRY - 1, "eval return~redis.REDIS_VERSION 0"));
  }

  @Test
  void selectWorksInATransaction() {
    assertEquals("[OK 1]", transaction("select 0", "incr n"));
  }

  @Test
  void aScriptWithoutWritesCannotWrite() {
    String refusal = call("eval #!lua~flags=no-writes\nreturn~redis.call('set','k','v') 0");

    assertTrue(refusal.startsWith("ERR Write commands are not allowed from read-only"), refusal);
    assertEquals("none", state.describe("k"));
    assertEquals("OK", call("eval #!lua\nreturn~redis.call('set','k','v') 0"));
    assertEquals(
        "ERR Unexpected flag in script shebang: none", call("eval #!lua~flags=none\nreturn~1 0"));
  }
}
