package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.lua.LuaRun.Limits;

/** A script has one result, whatever the machine, the thread and the history of the process. */
final class DeterminismTest {
  private static final String SCRIPT =
      "local t = {} for i = 1, 50 do t[{}] = i t['k' .. i * 7 % 50] = i t[i / 2] = i end "
          + "local s = {tostring(t), tostring(function() end), math.random()} "
          + "for k, v in pairs(t) do s[#s + 1] = type(k) .. v end return table.concat(s, ',')";

  @Test
  void runsHaveTheSameResultInAllThreads() {
    LuaScript script = LuaFixture.compile(SCRIPT);
    Object first = LuaFixture.newRun(LuaFixture.SMALL, 3).call(script);

    IntStream.range(0, 500)
        .parallel()
        .forEach(run -> assertEquals(first, LuaFixture.newRun(LuaFixture.SMALL, 3).call(script)));
  }

  @Test
  void anotherSeedGivesOtherRandomNumbers() {
    LuaScript script = LuaFixture.compile("return math.random()");

    assertNotEquals(
        LuaFixture.newRun(LuaFixture.SMALL, 1).call(script),
        LuaFixture.newRun(LuaFixture.SMALL, 2).call(script));
  }

  @Test
  void numbersLookTheSameInEachLocale() {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      String script = "return string.format('%5.1f %d %g ', 1.5, 7, 1e10) .. 0.25 .. bit.tohex(9)";

      assertEquals("  1.5 7 1e+10 0.2500000009", LuaFixture.result(script));
      assertEquals("\"\\u0001\"", LuaFixture.result("return cjson.encode('\\1')"));
    } finally {
      Locale.setDefault(before);
    }
  }

  /** The steps, the memory and the depth that a run needs are the same each time. */
  @Test
  void budgetsEndAtTheSamePlace() {
    LuaScript script = LuaFixture.compile("local s = '' while true do s = s .. 'x' seen(#s) end");
    long[] seen = new long[2];
    for (int run = 0; run < 2; run++) {
      int index = run;
      LuaFunction remember =
          (self, arguments) -> {
            seen[index] = ((Double) arguments[0]).longValue();
            return Lua.NIL;
          };
      LuaRun limited = LuaFixture.newRun(new Limits(100_000, 1 << 20, 100), 0);
      limited.global(Bytes.utf8("seen"), remember);
      assertThrows(BudgetExceeded.class, () -> limited.call(script));
    }
    assertEquals(seen[0], seen[1]);
    assertNotEquals(0, seen[0]);
  }

  @Test
  @Tag("slow")
  void randomScriptsThrowNothingButTheirOwnErrors() {
    Limits limits = new Limits(200_000, 4 << 20, 500);
    for (int seed = 0; seed < 20_000; seed++) {
      String script = new RandomLua(seed).program();
      if (seed % 4 == 0) {
        script = spoil(script, new Random(seed));
      }
      try {
        LuaFixture.newRun(limits, seed).call(LuaFixture.compile(script));
      } catch (LuaException | BudgetExceeded expected) {
        // the script is wrong, or too much
      } catch (RuntimeException | Error unexpected) {
        fail("seed " + seed + ": " + script, unexpected);
      }
    }
  }

  /** Replaces, removes or repeats a few characters. */
  private static String spoil(String script, Random random) {
    StringBuilder text = new StringBuilder(script);
    for (int count = 0; count < 3; count++) {
      int at = random.nextInt(text.length());
      switch (random.nextInt(3)) {
        case 0 -> text.setCharAt(at, (char) random.nextInt(256));
        case 1 -> text.deleteCharAt(at);
        default -> text.insert(at, text.substring(at, Math.min(text.length(), at + 10)));
      }
    }
    return text.toString();
  }
}
