package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.bytes;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.base.Level;
import synod.store.StateMachineFixture;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;

/** {@code SYNOD IF} in the log. */
class ConditionalTest {
  private static final String HOLDS = "[1 []]";
  private static final String FAILS = "[0 []]";

  private final StateMachineFixture state = new StateMachineFixture();

  private String call(String request) {
    return call(request, StateMachineFixture.LIMITS);
  }

  private String call(String request, CallLimits limits) {
    return applyAt(Level.NEWEST, new Command.Call(argumentsOf(request), limits));
  }

  private String applyAt(int level, Command command) {
    return StateMachineFixture.shown(state.applyAt(level, StateMachineFixture.NOW, command));
  }

  private String test(String comparisons) {
    return call("synod if " + comparisons + " then");
  }

  private void assertRefused(String part, String reply) {
    assertTrue(reply.contains(part), reply);
    assertEquals("0", call("exists written"));
  }

  @Test
  void oneBranchRunsAndTheReplyNamesIt() {
    String request = "synod if version a 0 then 3 set a x 2 incr n else 2 get a 2 decr n";

    assertEquals("[1 [OK 1]]", call(request));
    assertEquals("[0 [x 0]]", call(request));
  }

  @Test
  void keywordsMayBeKeysAndValues() {
    call("set then else");

    assertEquals("[1 [OK]]", call("synod if value then else then 3 set else then else 2 get not"));
    assertEquals("then", call("get else"));
  }

  @ParameterizedTest
  @CsvSource({
    "set k a, append k b",
    "hset k f a, hset k f b",
    "rpush k a, rpush k b",
    "sadd k a, sadd k b",
    "zadd k 1 a, zadd k 2 a",
    "xadd k 1 f a, xadd k 2 f a"
  })
  void aVersionOfAnyTypeHoldsUntilTheNextChange(String creation, String change) {
    call(creation);
    long version = state.version("k");

    assertEquals("[" + version + " 0]", call("synod versions k missing"));
    assertEquals(HOLDS, test("version k " + version + " not version k 0"));
    call(change);
    assertEquals(FAILS, test("version k " + version));
  }

  @ParameterizedTest
  @CsvSource({
    "value a one, true",
    "value a two, false",
    "value a ones, false",
    "not value a two, true",
    "value a one value b two, true",
    "value a one value b one, false",
    "value a two value b two, false",
    "'value missing ', false",
    "token missing 0, false",
    "not token missing 0, true"
  })
  void allComparisonsMustHold(String comparisons, boolean hold) {
    call("mset a one b two");

    assertEquals(hold ? HOLDS : FAILS, test(comparisons));
  }

  @Test
  void aTokenOutlastsRenewalsButNotItsLock() {
    String token = call("synod lock l me px 1000");
    long version = state.version("l");
    call("synod renew l me px 1000");

    assertEquals(FAILS, test("version l " + version));
    assertEquals(HOLDS, test("token l " + token));
    state.advance(1001);
    assertEquals(FAILS, test("token l " + token));
    assertNotEquals(token, call("synod lock l me px 1000"));
    assertEquals(FAILS, test("token l " + token));
  }

  @Test
  void aRoundedVersionOrTokenIsAnErrorAlsoAfterAFailedComparison() {
    call("synod fence " + (1L << 60));
    long token = Long.parseLong(call("synod lock l me px 1000"));
    long rounded = (long) (double) token;

    assertEquals(HOLDS, test("token l " + token + " version l " + token));
    for (String property : new String[] {"version", "token", "not token"}) {
      String comparisons = "version l 0 " + property + " l " + rounded;
      assertRefused("rounded", call("synod if " + comparisons + " then else 2 incr written"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1 nothing, unknown command",
    "1 get, wrong number of arguments",
    "3 get a, expected the number of words",
    "0, expected the number of words",
    "get a, expected the number of words",
    "9223372036854775807 get a, expected the number of words",
    "else else, only one ELSE",
    "3 synod if then, cannot be nested",
    "3 eval return 0, concerns scripts",
    "3 blpop a 0, may block",
    "2 select 1, no key or channel",
    "2 watch a, no key or channel",
    "7 synod take 1 1 blpop a 0, no key or channel",
    "3 move a 1, names a database",
    "5 copy a b db 1, names a database",
    "1 flushall, administers",
    "4 synod import end x, administers",
    "2 get LONG_KEY, key",
    "3 set a LONG_VALUE, 100001"
  })
  void aBadCommandInEitherBranchRefusesTheRequest(String bad, String error) {
    String command =
        bad.replace("LONG_KEY", "k".repeat(1001)).replace("LONG_VALUE", "v".repeat(100_001));

    assertRefused(error, call("synod if then 2 incr written " + command));
    assertRefused(error, call("synod if then 2 incr written else " + command));
    assertRefused(error, call("synod if version a 1 then 2 incr written " + command));
  }

  @ParameterizedTest
  @CsvSource({
    "size a 1, expected VERSION",
    "not, expected VERSION",
    "version a x, not an integer",
    "token a -1, never negative",
    "value hash x, WRONGTYPE"
  })
  void aBadComparisonRunsNoBranch(String bad, String error) {
    call("hset hash f v");

    assertRefused(error, call("synod if " + bad + " then 2 incr written else 2 incr written"));
  }

  @Test
  void anErrorOfOneCommandUndoesItsBranch() {
    call("hset hash f v");

    assertRefused("WRONGTYPE", call("synod if then 2 incr written 2 incr hash"));
    assertRefused("syntax", call("synod if then 2 incr written 4 set a b sometimes"));
  }

  @Test
  void aFullStoreRunsAllOfABranchOrNothing() {
    CallLimits full = new CallLimits(1000, 1000, false);
    call("set job x");

    assertRefused("OOM", call("synod if then 2 del job 3 set written x", full));
    assertEquals("[1 [1]]", call("synod if value job x then 2 del job else 3 set a b", full));
  }

  @Test
  void theRepliesOfABranchHaveTheLimitOfATransaction() {
    call("set large " + "v".repeat(100_000));
    int reads = (int) (CommandLimits.DEFAULTS.maxReply() / 100_000 + 1);

    assertRefused("replies", call("synod if then 2 incr written" + " 2 get large".repeat(reads)));
  }

  @ParameterizedTest
  @CsvSource({
    "version secret 0 then 2 incr written",
    "value blind x then else 2 incr written",
    "then 2 incr written else 2 get secret",
    "then 2 incr written else 2 del written",
    "then 2 incr written else 3 publish news x",
    "not version written 0 then 2 incr secret else 2 incr written"
  })
  void theLogChecksTheRightsForComparisonsAndBothBranches(String request) {
    var rules = Optional.of(bytes("on ~written %W~blind +@all -del"));
    state.apply(new Command.ChangeUser(bytes("bob"), Optional.empty(), rules));
    CallLimits bob = new CallLimits(1000, 1000, true, bytes("bob"));

    assertRefused("NOPERM", call("synod if " + request, bob));
    assertEquals("[1 [1]]", call("synod if version written 0 then 2 incr written", bob));
  }

  @Test
  void aScriptCannotRunIt() {
    String script = "return(redis.call('synod','if','then','2','incr','written'))";

    assertRefused("not allowed from script", call("eval " + script + " 0"));
  }

  @Test
  void theLevelBeforeDoesNotKnowIt() {
    Command command = StateMachineFixture.command("synod if then 2 incr written");
    Command script = StateMachineFixture.command("eval return(redis.pcall('synod','if','then')) 0");
    String ofScript = applyAt(Level.COORDINATION - 1, script);

    assertRefused("unknown command", applyAt(Level.COORDINATION - 1, command));
    assertRefused("Unknown Redis command", ofScript);
  }
}
