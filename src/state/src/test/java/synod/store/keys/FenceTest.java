package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.command;
import static synod.store.StateMachineFixture.shown;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.VersionCounter;

/** {@code SYNOD FENCE}, by which a store continues the versions and tokens of another one. */
class FenceTest {
  private static final long HIGH = 1L << 60;

  private final StateMachineFixture state = new StateMachineFixture();

  @AfterEach
  void theSummaryAgreesWithTheRecords() {
    assertTrue(state.machine().audit().isConsistent(), () -> state.machine().audit().toString());
  }

  private String call(String request) {
    return shown(state.call(request));
  }

  private long lock(String key) {
    return Long.parseLong(call("synod lock " + key + " ann px 60000"));
  }

  @Test
  void aNewLockGetsAGreaterTokenAndAHeldOneKeepsItsOwn() {
    long held = lock("held");

    assertEquals("OK", call("synod fence " + HIGH));
    long later = lock("later");
    assertEquals("OK", call("synod fence " + 2 * HIGH));

    assertTrue(later > HIGH);
    assertEquals(List.of(held, later), List.of(lock("held"), lock("later")));
    assertTrue(lock("last") > 2 * HIGH);
  }

  @Test
  void holdsForTheVersionOfTheNextCommandInItsSlot() {
    state.apply(command("set before 1"), command("synod fence " + HIGH), command("set after 1"));

    assertTrue(state.version("before") < HIGH && HIGH < state.version("after"));
    long next = Long.parseLong(call("synod cas before " + state.version("before") + " 2"));
    assertTrue(next > state.version("after"));
  }

  @Test
  void holdsForTheRestOfItsScript() {
    String script =
        "redis.call('synod','fence',5000)return(redis.call('synod','lock','k','a','px',9))";

    assertEquals("5001", call("eval " + script + " 0"));
    assertEquals(5002, lock("next"));
  }

  @Test
  void storesNothingForATokenThatIsPassed() {
    long token = lock("k");

    assertEquals("OK", call("synod fence " + token));

    assertEquals(new VersionCounter(token + 2, 0), state.machine().summary().versions());
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "9223372036854775807", "8600000000000000001", "1e3"})
  void refusesAnInvalidToken(String token) {
    assertTrue(call("synod fence " + token).startsWith("ERR"));

    assertEquals(2, lock("k"));
  }

  @Test
  void aRestoreFindsSlotsEightYearsAfterTheGreatestToken() {
    assertEquals("OK", call("synod fence 8600000000000000000"));

    long slots = 8L * 365 * 24 * 3600 * 1000;
    assertTrue(RestoreOffset.farAbove(StoredValue.slotOf(lock("k")) + slots).isPresent());
  }

  @Test
  void isUnknownAtLevel9() {
    String reply =
        shown(state.applyAt(Level.VERSION_OFFSET - 1, 0, command("synod fence " + HIGH)));

    assertTrue(reply.startsWith("ERR"), reply);
    assertEquals(0, state.store.tables().size(Table.VERSION_OFFSET));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void tokensRiseThroughAnyHistory(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    long highest = 0;
    for (int step = 0; step < 200; step++) {
      switch (random.nextInt(5)) {
        case 0 -> call("flushall");
        case 1 -> state.reopen();
        case 2 -> restore();
        default -> {
          long token = random.nextLong(highest + (1L << random.nextInt(54)));
          assertEquals("OK", call("synod fence " + token));
          highest = Math.max(highest, token);
        }
      }
      long bound = state.machine().tokenBound();
      long token = lock("k");
      assertTrue(highest <= bound && bound < token, highest + ", " + bound + ", " + token);
      highest = token;
      call("synod unlock k ann");
    }
  }

  private void restore() {
    RestoreOffset offset = RestoreOffset.farAbove(state.machine().applied()).orElseThrow();
    StateRepair.startEpoch(offset, state.store.tables());
    state.reopen();
  }
}
