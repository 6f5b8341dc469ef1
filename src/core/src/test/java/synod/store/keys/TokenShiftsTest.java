package synod.store.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.LIMITS;
import static synod.store.StateMachineFixture.argumentsOf;
import static synod.store.StateMachineFixture.shown;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.store.StateMachineFixture;
import synod.store.StateRepair;
import synod.store.log.Command;
import synod.store.sessions.RestoreOffset;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;

/** {@code SYNOD FENCE}, by which a store continues the fencing tokens of another one. */
class TokenShiftsTest {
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
    assertEquals(Long.toString(later), call("synod renew later ann px 60000"));
    assertTrue(lock("last") > 2 * HIGH);
  }

  @Test
  void holdsForTheRestOfItsTransaction() {
    var requests = Stream.of("synod fence " + HIGH, "synod lock k ann px 60000");
    state.applyOne(
        new Command.Transaction(
            List.of(), requests.map(StateMachineFixture::argumentsOf).toList(), LIMITS));

    assertEquals(HIGH + 1, lock("k"));
  }

  @Test
  void storesNothingForATokenThatIsPassed() {
    assertEquals("OK", call("synod fence " + lock("k")));

    assertEquals(0, state.store.tables().size(Table.TOKEN_SHIFTS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "9223372036854775807", "9000000000000000000", "1e3"})
  void refusesATokenAboveWhichNoRestoreCouldContinue(String token) {
    assertTrue(call("synod fence " + token).startsWith("ERR"));

    assertEquals(0, state.store.tables().size(Table.TOKEN_SHIFTS));
  }

  @Test
  void isUnknownAtLevel9() {
    var fence = new Command.Call(argumentsOf("synod fence " + HIGH), LIMITS);

    assertTrue(shown(state.applyAt(Level.NEWEST - 1, 0, fence)).startsWith("ERR"));
    assertEquals(0, state.store.tables().size(Table.TOKEN_SHIFTS));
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

  /** A lock keeps its token, and later tokens are versions again. */
  private void restore() {
    long held = lock("held");
    long used = StoredValue.slotOf(state.machine().tokenBound());
    RestoreOffset offset = RestoreOffset.farAbove(used).orElseThrow();
    long slot = StateRepair.startEpoch(offset, state.store.tables()).applied();
    state.reopen();

    assertEquals(held, lock("held"));
    assertEquals(StoredValue.versionBefore(slot + 2), state.machine().tokenBound());
    call("synod unlock held ann");
  }
}
