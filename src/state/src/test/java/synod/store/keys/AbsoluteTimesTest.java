package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Reply;
import synod.store.StateMachineFixture;
import synod.store.log.Command;

/** What clients read of an expiry while the time of day moves against the time of the log. */
class AbsoluteTimesTest {
  private static final long DAY = 1_800_000_000_000L;
  private static final long HOUR = 3_600_000;
  private static final long T = DAY + 2 * HOUR;

  private StateMachineFixture state = new StateMachineFixture();
  private int level = Level.NEWEST;
  private long today = DAY;

  /** Runs reads in a slot too, so that they see the time of day. */
  private String call(String request) {
    return shown(state.applyAt(level, today, command(request)));
  }

  /** The seconds are the answers of Valkey 9.1. */
  @ParameterizedTest
  @CsvSource({
    "33177117420499, 33177117420",
    "33177117420500, 33177117421",
    "9223372036854775307, 9223372036854775",
    "9223372036854775807, 9223372036854776"
  })
  void secondsAreRoundedToTheNearest(String ms, String seconds) {
    today = 5; // the log is ahead, so the latest times are beyond its end
    call("set k v pxat " + ms);
    call("hsetex h pxat " + ms + " fields 1 f v");

    assertEquals(ms, call("pexpiretime k"));
    assertEquals(seconds, call("expiretime k"));
    assertEquals("[" + ms + "]", call("hpexpiretime h fields 1 f"));
    assertEquals("[" + seconds + "]", call("hexpiretime h fields 1 f"));
  }

  @ParameterizedTest
  @ValueSource(longs = {-7, 7})
  void theSameTimeIsNeitherEarlierNorLater(long step) {
    call("set k v pxat " + T);
    call("hsetex h pxat " + T + " fields 1 f v");
    today += step;

    for (String condition : List.of(" lt", " gt")) {
      assertEquals("0", call("pexpireat k " + T + condition));
      assertEquals("[0]", call("hpexpireat h " + T + condition + " fields 1 f"));
    }
  }

  @Test
  void aStepOfTheWallClocksDoesNotLetGtShortenALock() {
    call("set lock me px 60000");
    today += HOUR;

    assertEquals("0", call("pexpire lock 1000 gt"));
    assertEquals("60000", call("pttl lock"));
  }

  /** The advice of the manual. */
  @Test
  void afterCorrectedClocksTheSameTimeSetsTheLifeRight() {
    call("set k v pxat " + T);
    call("hsetex h pxat " + T + " fields 1 f v");
    today += HOUR;
    assertEquals("" + 2 * HOUR, call("pttl k"));

    call("pexpireat k " + call("pexpiretime k"));
    call("hpexpireat h " + T + " fields 1 f");

    assertEquals("" + HOUR, call("pttl k"));
    assertEquals("[" + HOUR + "]", call("hpttl h fields 1 f"));
  }

  @Test
  void dumpAndRestoreKeepTheTimes() {
    call("hsetex h pxat " + T + " fields 1 f v");
    today += 7;
    call("del r");
    List<Bytes> restore = new ArrayList<>(argumentsOf("restore r " + (T + 1) + " absttl"));
    restore.add(3, ((Reply.Bulk) state.call("dump h")).bytes());

    state.applyAt(level, today + 7, new Command.Call(restore, LIMITS));

    assertEquals("" + (T + 1), call("pexpiretime r"));
    assertEquals("[" + T + "]", call("hpexpiretime r fields 1 f"));
  }

  @Test
  void aTimeOfLevelEightFollowsTheLogUntilItIsSetAgain() {
    level = 8;
    call("set k v pxat " + T);
    today -= 1;
    assertEquals("" + (T / 1000 - 1), call("expiretime k"));

    level = Level.NEWEST;
    assertEquals("" + (T - 1), call("pexpiretime k"));
    assertEquals("" + T / 1000, call("expiretime k"));

    call("pexpireat k " + T);
    today -= 1;
    assertEquals("" + T, call("pexpiretime k"));
  }

  @ParameterizedTest
  @CsvSource({"set k v, 0", "hset k f v, 0", "set k v ex 5, 7", "hsetex k ex 5 fields 1 f v, 7"})
  void onlyATimeToLiveTakesMoreMemory(String request, long bytes) {
    assertEquals(
        bytes, memoryAfter(request, Level.PACKED_COLLECTIONS - 1) - memoryAfter(request, 8));
  }

  private long memoryAfter(String request, int atLevel) {
    state = new StateMachineFixture();
    level = atLevel;
    call("del k");
    long before = state.machine().memory();
    call(request);
    return state.machine().memory() - before;
  }

  @ParameterizedTest
  @ValueSource(strings = {"set k v px 5000", "hsetex h px 5000 fields 1 f v"})
  void theDigestCoversTheTimeOfDay(String request) {
    call(request);
    long digest = state.machine().summary().digest();
    state = new StateMachineFixture();
    today++;

    call(request);

    assertNotEquals(digest, state.machine().summary().digest());
  }
}
