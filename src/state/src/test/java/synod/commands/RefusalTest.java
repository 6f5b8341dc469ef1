package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.command;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.commands.legacy.ByLevel;
import synod.store.StateMachineFixture;
import synod.store.encoding.MalformedException;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.tables.Table;

/** From level 9 on, the state and scripts have the code of a refusal, and clients its sentence. */
class RefusalTest {
  private static final CallLimits SHORT_KEYS = new CallLimits(2, 1000, true);
  private static final CallLimits FULL = new CallLimits(1000, 1000, false);
  private static final String LONG_KEY =
      "ERR key of 4 bytes, at most 2 are taken (clients.max-key)";

  private final StateMachineFixture store = new StateMachineFixture();

  private static Command transaction(CallLimits limits, String... requests) {
    var calls = Stream.of(requests).map(StateMachineFixture::argumentsOf).toList();
    return new Command.Transaction(List.of(), calls, limits);
  }

  @Test
  void adviceLeavesTheStoredSentenceOfLevel8AsItIs() {
    assertEquals(
        "ERR the replies are larger than 64 MiB, so nothing has changed (commands.max-reply)",
        ByLevel.dialect(Rules.of(8)).reply(RefusalCode.TRANSACTION_REPLIES.with(64 << 20)).text());
  }

  private static Command eval(String script) {
    return new Command.Call(argumentsOf("eval " + script + " 0"), SHORT_KEYS);
  }

  private String sessions() {
    StringBuilder all = new StringBuilder();
    store.store.tables().scan(Table.SESSIONS, Bytes.EMPTY, (k, v) -> all.append(v.utf8()) != null);
    return all.toString();
  }

  @ParameterizedTest
  @ValueSource(ints = {8, Level.COUNTED_LIMITS})
  void aSessionStoresTheSentenceOnlyAtTheOldLevels(int level) {
    List<Answer> answers =
        store.applyAt(
            level,
            command("eval string.rep('x',2^29) 0"),
            transaction(SHORT_KEYS, "get long"),
            eval("return~redis.pcall('get','long')"),
            eval("redis.call('get','long')"));

    assertTrue(((Answer.Refused) answers.get(0)).reason().contains("used too much memory"));
    assertEquals(replied(new Reply.Array(List.of(new Reply.Failure(LONG_KEY)))), answers.get(1));
    assertEquals(replied(new Reply.Failure(LONG_KEY)), answers.get(2));
    assertTrue(answers.get(3).toString().contains(LONG_KEY + " script: "), answers::toString);
    assertEquals(level == 8, sessions().contains("too much memory"));
    assertEquals(level == 8, sessions().contains("are taken"));
  }

  private static Answer replied(Reply reply) {
    return new Answer.Replied(reply);
  }

  @ParameterizedTest
  @CsvSource({"8, '" + LONG_KEY + "'", "9, ERR LONG_KEY 4 2"})
  void aScriptThatCatchesARefusalSeesItsCodeAndFields(int level, String seen) {
    store.applyAt(level, eval("redis.call('set','k',redis.pcall('get','long').err)"));

    assertEquals(seen, store.describe("k"));
  }

  @Test
  void aScriptSeesTheErrorsOfRedisInTheirWords() {
    Answer answer =
        store.applyOne(
            new Command.Call(argumentsOf("eval return~redis.pcall('incr','k').err 0"), FULL));

    String words = "OOM command not allowed when used memory > 'maxmemory'.";
    assertEquals(replied(new Reply.Bulk(Bytes.utf8(words))), answer);
  }

  @ParameterizedTest
  @CsvSource({"8, incr k", "9, incr k", "9, eval return~redis.pcall(unpack(ARGV)) 0 incr k"})
  void aTransactionFailsWholeIfACommandFindsNoRoom(int level, String request) {
    Command both = transaction(FULL, "ping", request);

    assertEquals(
        List.of(new Answer.Refused(RefusalCode.NO_ROOM.with().sentence())),
        store.applyAt(level, both));
  }

  @Test
  void anUnknownCodeOrAMissingFieldIsDamage() {
    Reply.Failure error = Dialect.PRESENT.reply(RefusalCode.LONG_KEY.with(4, 2));
    String stored = AnswerCodec.refused(error).utf8();

    assertFalse(stored.contains("taken"));
    assertEquals(new Answer.Refused(LONG_KEY), AnswerCodec.decode(Bytes.utf8(stored)));
    for (String other : List.of("LOST_KEY", "NO_ROOM")) {
      String damaged = stored.replace("\bLONG_KEY", (char) other.length() + other);
      assertThrows(MalformedException.class, () -> AnswerCodec.decode(Bytes.utf8(damaged)));
    }
  }
}
