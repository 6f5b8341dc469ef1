package synod.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesTest {
  /** Logs of these levels exist, so no rule may move to another row. */
  @ParameterizedTest
  @CsvSource({
    "5, advancesTimeInSlot chargesForCopies endsExpiredSessions"
        + " hasFullScriptApi hidesBitsOfNans logsArguments repeatsIgnoreLimits",
    "7, removalsUseReserve",
    "8, abortsWithoutRoom boundsSlots chargesForActualWork"
        + " hasDatabases hasScriptApiOfValkey"
        + " sharesEdgeCases takesLargeCommands usesRanks"
  })
  void eachLevelChangesItsOwnRules(int level, String expected) throws ReflectiveOperationException {
    Set<String> changed = new TreeSet<>();
    for (Method rule : Rules.class.getDeclaredMethods()) {
      if (rule.getReturnType() == boolean.class
          && rule.getParameterCount() == 0
          && !rule.invoke(Rules.of(level - 1)).equals(rule.invoke(Rules.of(level)))) {
        changed.add(rule.getName());
      }
    }

    assertEquals(expected, String.join(" ", changed));
  }

  @Test
  void aLevelHasOneInstance() {
    for (int level = Level.FIRST; level <= Level.NEWEST; level++) {
      assertEquals(level, Rules.of(level).level());
      assertSame(Rules.of(level), Rules.of(level));
    }
  }

  @Test
  void anUnknownLevelHasTheRulesOfTheNearestOne() {
    assertSame(Rules.NEWEST, Rules.of(Level.NEWEST + 1));
    assertSame(Rules.of(Level.FIRST), Rules.of(0));
  }
}
