package synod.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.commands.Reply;
import synod.paxos.Batch;
import synod.store.log.Answer;
import synod.store.log.Answers;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.tables.StateSummary;

/**
 * Applies every command to every kind of key: missing, the number 7, the text ab, the text ab with
 * 100 ms to live, and expired. Each cell has the answer and the key after the command.
 */
class CommandEffectsTest {
  private static final CallLimits SHORT = new CallLimits(1000, 4, true);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // command | none, or gone | 7 | ab | ab for 100 ms
        "set k v                | OK > v          | OK > v       | OK > v          | OK > v",
        "del k                  | 0 > none        | 1 > none     | 1 > none        | 1 > none",
        "msetnx k v l v         | 1 > v           | 0 > 7        | 0 > ab          | 0 > ab 100",
        "incrby k 3             | 3 > 3           | 10 > 10      | NO NUMBER > ab  | NO NUMBER > ab 100",
        "append k cd            | 2 > cd          | 3 > 7cd      | 4 > abcd        | 4 > abcd 100",
        "append k cde           | 3 > cde         | 4 > 7cde     | TOO LONG > ab   | TOO LONG > ab 100",
        "getdel k               | - > none        | 7 > none     | ab > none       | ab > none",
        "set k v px 50          | OK > v 50       | OK > v 50    | OK > v 50       | OK > v 50",
        "set k v pxat 1         | OK > none       | OK > none    | OK > none       | OK > none",
        "set k v get keepttl    | - > v           | 7 > v        | ab > v          | ab > v 100",
        "set k v nx             | OK > v          | - > 7        | - > ab          | - > ab 100",
        "setnx k v              | 1 > v           | 0 > 7        | 0 > ab          | 0 > ab 100",
        "set k v xx get         | - > none        | 7 > v        | ab > v          | ab > v",
        "set k v ifeq ab        | - > none        | - > 7        | OK > v          | OK > v",
        "set k v ifne ab        | OK > v          | OK > v       | - > ab          | - > ab 100",
        "getset k v             | - > v           | 7 > v        | ab > v          | ab > v",
        "synod cas k 0 v px 50  | next > v 50  | [1 7] > 7    | [1 ab] > ab     | [1 ab] > ab 100",
        "synod cas k 1 v keepttl | [0 -] > none | next > v | next > v  | next > v 100",
        "synod cas k 9 v        | [0 -] > none    | [1 7] > 7    | [1 ab] > ab     | [1 ab] > ab 100",
        "pexpire k 70           | 0 > none        | 1 > 7 70     | 1 > ab 70       | 1 > ab 70",
        "pexpire k 0            | 0 > none        | 1 > none     | 1 > none        | 1 > none",
        "pexpire k 70 nx        | 0 > none        | 1 > 7 70     | 1 > ab 70       | 0 > ab 100",
        "pexpire k 70 xx        | 0 > none        | 0 > 7        | 0 > ab          | 1 > ab 70",
        "pexpire k 101 gt       | 0 > none        | 0 > 7        | 0 > ab          | 1 > ab 101",
        "pexpire k 100 gt       | 0 > none        | 0 > 7        | 0 > ab          | 0 > ab 100",
        "pexpire k 99 lt        | 0 > none        | 1 > 7 99     | 1 > ab 99       | 1 > ab 99",
        "pexpire k 100 lt       | 0 > none        | 1 > 7 100    | 1 > ab 100      | 0 > ab 100",
        "pexpire k 99 xx lt     | 0 > none        | 0 > 7        | 0 > ab          | 1 > ab 99",
        "pexpire k 100 xx lt    | 0 > none        | 0 > 7        | 0 > ab          | 0 > ab 100",
        "persist k              | 0 > none        | 0 > 7        | 0 > ab          | 1 > ab",
      })
  void appliesEveryCommandToEveryKindOfKey(
      String request, String none, String number, String text, String ending) {
    Command command = new Command.Call(StateMachineFixture.argumentsOf(request), SHORT);
    Map<Supplier<StateMachineFixture>, String> rows = new LinkedHashMap<>();
    rows.put(() -> fed(Batch.noOp(StateMachineFixture.NOW)), none);
    rows.put(CommandEffectsTest::gone, none);
    rows.put(() -> fed(StateMachineFixture.put("k", "7")), number);
    rows.put(() -> fed(StateMachineFixture.put("k", "ab")), text);
    rows.put(() -> fed(StateMachineFixture.putFor("k", "ab", 100)), ending);

    rows.forEach((begin, expected) -> assertEquals(expected, effect(begin.get(), command)));
  }

  private static StateMachineFixture fed(Command first) {
    StateMachineFixture feed = new StateMachineFixture();
    feed.apply(first);
    feed.noOp();
    return feed;
  }

  private static StateMachineFixture fed(Batch first) {
    StateMachineFixture feed = new StateMachineFixture();
    feed.apply(first);
    feed.noOp();
    return feed;
  }

  /** The key has just expired and is still stored. */
  private static StateMachineFixture gone() {
    return fed(StateMachineFixture.putFor("k", "ab", 100)).advance(101);
  }

  private static String effect(StateMachineFixture feed, Command command) {
    Batch batch = feed.batch(command);
    Answer answer = feed.apply(batch).get(0);
    boolean isNewVersion =
        ((Command.Call) command).arguments().get(1).utf8().equals("cas")
            && shown(answer).equals("" + feed.machine().tokenBound());
    String after = (isNewVersion ? "next" : shown(answer)) + " > " + feed.describe("k");
    StateSummary summary = feed.machine().summary();
    assertEquals(feed.machine().audit().counted(), summary);

    assertEquals(List.of(answer), feed.apply(batch), "a repeat gets the first answer");
    assertEquals(summary.digest(), feed.machine().summary().digest(), "and changes nothing");
    return after;
  }

  private static String shown(Answer answer) {
    if (answer instanceof Answer.Refused refused) {
      return refused.reason().contains("integer") ? "NO NUMBER" : "TOO LONG";
    }
    return StateMachineFixture.shown(((Answer.Replied) answer).reply());
  }

  @ParameterizedTest
  @CsvSource({
    "9223372036854775806, 1, 9223372036854775807",
    "9223372036854775807, 1, overflow",
    "-9223372036854775808, -1, overflow",
    "-9223372036854775807, -1, -9223372036854775808",
    "0, -9223372036854775808, -9223372036854775808",
    "-1, -9223372036854775808, overflow",
    "9223372036854775807, -9223372036854775808, -1",
    "9223372036854775808, 1, integer",
    "007, 1, integer",
    "-0, 1, integer",
    "+1, 1, integer",
    "' 1', 1, integer",
    "1.5, 1, integer",
    "'', 1, integer",
    "99999999999999999999999999999999, 1, integer",
  })
  void acceptsOnlyCanonical64BitIntegers(String number, long amount, String expected) {
    StateMachineFixture feed = fed(StateMachineFixture.put("k", number));

    Answer answer = feed.applyOne(StateMachineFixture.increment("k", amount));

    boolean refused = answer instanceof Answer.Refused;
    String said = refused ? ((Answer.Refused) answer).reason() : shown(answer);
    assertTrue(refused ? said.contains(expected) : said.equals(expected), said);
    assertEquals(refused ? number : expected, feed.describe("k"));
  }

  @Test
  void msetnxSetsNoKeyIfOneExists() {
    StateMachineFixture feed = fed(StateMachineFixture.put("l", "1"));

    assertEquals(new Reply.Int(0), feed.call("msetnx k v l v"));
    assertEquals("none", feed.describe("k"));
    assertEquals("1", feed.describe("l"));
  }

  @Test
  void aCommandSeesEarlierChangesOfItsSlot() {
    StateMachineFixture feed = new StateMachineFixture();

    List<Answer> answers =
        feed.apply(
            StateMachineFixture.increment("k", 5),
            StateMachineFixture.command("append k 0"),
            StateMachineFixture.increment("k", 1),
            StateMachineFixture.expire("k", 10),
            StateMachineFixture.expire("k", 0),
            StateMachineFixture.increment("k", 1));

    assertEquals(Stream.of(5, 2, 51, 1, 1, 1).map(Answers::integer).toList(), answers);
    assertEquals("1", feed.describe("k"));
  }

  /**
   * If both changes had the same version, the third command would overwrite the second one without
   * having seen it.
   */
  @Test
  void twoChangesInOneSlotHaveDifferentVersions() {
    StateMachineFixture feed = new StateMachineFixture();
    Answer told =
        feed.apply(StateMachineFixture.cas("k", 0, "mine"), StateMachineFixture.put("k", "theirs"))
            .get(0);
    long version = number(((Answer.Replied) told).reply());

    Reply reply = feed.call("synod cas k " + version + " lost");

    assertEquals("[" + (version + 1) + " theirs]", StateMachineFixture.shown(reply));
    assertEquals(reply, feed.call("synod version k"));
  }

  private static long number(Reply reply) {
    return assertInstanceOf(Reply.Int.class, reply).value();
  }

  @Test
  void aKeyThatIsDeletedAndSetAgainHasANewVersion() {
    StateMachineFixture feed = new StateMachineFixture();
    long told = number(feed.call("synod cas k 0 a"));

    feed.apply(StateMachineFixture.command("del k"), StateMachineFixture.put("k", "a"));

    assertInstanceOf(Reply.Array.class, feed.call("synod cas k " + told + " b"));
  }

  @Test
  void aNewLifetimeChangesTheVersion() {
    StateMachineFixture feed = new StateMachineFixture();
    long told = number(feed.call("synod cas k 0 a"));

    feed.apply(StateMachineFixture.expire("k", 10));

    assertInstanceOf(Reply.Array.class, feed.call("synod cas k " + told + " b"));
  }
}
