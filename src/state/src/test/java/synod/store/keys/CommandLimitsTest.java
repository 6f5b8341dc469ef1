package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.base.Rules;
import synod.commands.Reply;
import synod.store.KvStateMachine;
import synod.store.StateMachineFixture;
import synod.store.events.SlotEvents;
import synod.store.log.Answer;
import synod.store.log.Command;
import synod.store.tables.Table;

/**
 * Every replica applies a command, so one that fails, never ends or takes all memory would end them
 * all, and again at each start.
 */
class CommandLimitsTest {
  private static final String LARGE = "local~s=string.rep('x',1000000)~";

  private final StateMachineFixture state = new StateMachineFixture();

  private String error(Reply reply) {
    return assertInstanceOf(Reply.Failure.class, reply).text();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "eval while~true~do~end 0",
        "eval local~s=string.rep('1',30000000)~while~true~do~tonumber(s)~end 0",
        "eval local~s=string.rep('1',30000000)~while~true~do~redis.sha1hex(s)~end 0",
        "eval local~s=string.rep('1',30000000)~while~true~do~string.find('a',s)~end 0",
        "eval while~true~do~redis.call('randomkey')~end 0",
        "eval " + LARGE + "while~true~do~redis.log(3,s)~end 0",
        "eval " + LARGE + "local~t={}~while~true~do~t[#t+1]=redis.error_reply(s)~end 0",
        "eval " + LARGE + "while~true~do~pcall(error,s)~end 0",
        "eval while~true~do~redis.call('setrange','k',90000,'y')~end 0",
        "eval while~true~do~redis.call('publish','c','m')~end 0"
      })
  @Tag("slow")
  void aScriptEndsAtItsLimits(String script) {
    state.apply(StateMachineFixture.put("k", "v"));

    assertTrue(error(state.call(script)).contains("nothing has changed"));
    assertEquals("v", state.describe("k"));
  }

  @ParameterizedTest
  @CsvSource({
    "'eval return~redis.call(''set'',''k'',0/0) 0', OK",
    "zadd z 1e400 m, ERR value is not a valid float",
    "synod lock k me EXAT 1, ERR syntax error"
  })
  void aStrangeNumberEndsNoReplica(String request, String expected) {
    Reply reply = state.call(request);

    assertEquals(expected, reply instanceof Reply.Simple ok ? ok.text() : error(reply));
  }

  @Test
  void aLongNumberIsRefusedAtOnce() {
    String digits = "1".repeat(90_000);

    assertEquals("ERR value is not a valid float", error(state.call("zadd z " + digits + "x m")));
    assertEquals("ERR value is not a valid float", error(state.call("incrbyfloat k " + digits)));
  }

  /** In a script, since that counts the work. */
  @ParameterizedTest
  @CsvSource({"sinterstore, 1000", "sunionstore, 1000", "sdiffstore, 0"})
  void aSetThatIsNamedManyTimesIsReadOnce(String command, long members) {
    state.call("eval for~i=1,1000~do~redis.call('sadd','s',i)~end 0");

    Reply reply =
        state.call("eval return~redis.call(unpack(ARGV)) 0 " + command + " d" + " s".repeat(5000));

    assertEquals(new Reply.Int(members), reply);
  }

  @Test
  void aReplyIsLimited() {
    state.call("hset h f " + "v".repeat(90_000));
    String fields = String.join(" ", Collections.nCopies(100, "f"));

    assertTrue(error(state.call("hmget h " + fields)).contains("8 MiB"));
  }

  @Test
  void aTransactionHasOneLimitForAllItsCommands() {
    Command.Transaction transaction =
        new Command.Transaction(
            List.of(),
            Collections.nCopies(
                100, StateMachineFixture.argumentsOf("eval for~i=1,1e6~do~local~x=i~end 0")),
            StateMachineFixture.LIMITS);

    Answer answer = state.applyOne(transaction);

    assertTrue(assertInstanceOf(Answer.Refused.class, answer).reason().contains("too much"));
  }

  /** Of the replies of one slot, and of those that a session remembers. */
  @Test
  void largeRepliesDoNotPileUp() {
    assertEightAreAnswered(state.applyAt(Level.APPLIED_LIMITS - 1, twentyLargeReplies()));

    long saved = state.store.tables().memory();
    assertTrue(saved < 17 << 20, "memory " + saved);
  }

  @Test
  @Tag("slow")
  void norDoThoseOfManyGateways() {
    List<Answer> answers = state.applyFromManyGateways(twentyLargeReplies());

    assertEquals(8, answers.size(), "the others are deferred");
    assertTrue(answers.stream().allMatch(Answer.Replied.class::isInstance));
  }

  private static Command[] twentyLargeReplies() {
    Command[] large = new Command[20];
    Arrays.fill(large, StateMachineFixture.command("eval return~string.rep('x',8000000) 0"));
    return large;
  }

  private static void assertEightAreAnswered(List<Answer> answers) {
    assertEquals(8, answers.stream().filter(Answer.Replied.class::isInstance).count());
    assertEquals(
        12,
        answers.stream()
            .filter(answer ->
                answer instanceof Answer.Refused no && no.reason().startsWith("TRYAGAIN "))
            .count());
  }

  /** The changes of one slot keep the last value of each key, and not all of them. */
  @Test
  void changesOfALargeValueDoNotPileUp() {
    state.call("set k " + "v".repeat(90_000));
    Command[] changes = new Command[1000];
    Arrays.fill(changes, StateMachineFixture.command("setrange k 0 x"));
    long[] bytes = {0};
    state
        .machine()
        .follow(
            new KvStateMachine.ApplyListener() {
              @Override
              public void applied(SlotEvents events) {
                assertEquals(changes.length, events.changes().size());
                events.changes().forEach(change -> change.value().ifPresent(v -> add(v.size())));
              }

              private void add(int size) {
                bytes[0] += size;
              }

              @Override
              public void skipped() {}
            });
    state.apply(changes);

    assertTrue(bytes[0] < 17 << 20, "bytes " + bytes[0]);
  }

  @Test
  void whatIsDeletedLeavesNoTrace() {
    Command[] locks = new Command[40];
    for (int i = 0; i < locks.length; i += 2) {
      locks[i] = StateMachineFixture.command("hset lock" + i + " owner 1");
      locks[i + 1] = StateMachineFixture.command("del lock" + i);
    }
    for (int slot = 0; slot < 500; slot++) {
      state.apply(locks);
    }

    assertTrue(state.store.tables().size(Table.GARBAGE) <= locks.length);
    assertTrue(state.store.tables().size(Table.ELEMENTS) <= locks.length);
  }

  @Test
  void onlyTheNewestScriptsStay() {
    for (int i = 0; i < 3; i++) {
      int first = 400 * i;
      state.applyOne(
          new Command.Transaction(
              List.of(),
              IntStream.range(first, first + 400)
                  .mapToObj(n -> StateMachineFixture.argumentsOf("eval return~" + n + " 0"))
                  .toList(),
              StateMachineFixture.LIMITS));
    }

    assertEquals(
        Rules.NEWEST.prices().quotas().scripts(), state.store.tables().size(Table.SCRIPTS));
  }

  @Test
  void aRenamedKeyBringsNoOldToken() {
    state.call("set old me");
    Reply.Int first = (Reply.Int) state.call("synod lock l you PX 10000");
    state.call("synod unlock l you");
    state.call("rename old l");
    Reply.Int second = (Reply.Int) state.call("synod lock l me PX 10000");

    assertTrue(second.value() > first.value());
  }

  /** Or else a transaction would fail although no watched key has changed. */
  @ParameterizedTest
  @CsvSource({"s, sadd s m", "z, zadd z 1 m"})
  void addingAKnownMemberIsNoChange(String key, String request) {
    state.call(request);
    long before = state.version(key);
    state.call(request);

    assertEquals(before, state.version(key));
  }
}
