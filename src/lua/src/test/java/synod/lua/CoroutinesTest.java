package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.lua.LuaRun.Limits;
import synod.lua.library.Library;

/** A program that pauses does what it does without a pause. {@code results.txt} has the library. */
final class CoroutinesTest {
  private static final Limits LIMITS = new Limits(100_000, 4 << 20, 1000);

  private static final String PLAIN = "if isPlain then y = note return main() end ";

  private static final String WITHOUT_PAUSES = "y = note return coroutine.wrap(main)()";

  /** Hands each value that the program yields back to it. */
  private static final String WITH_PAUSES =
      """
      y = coroutine.yield
      local co = coroutine.create(main)
      local function go(ok, ...)
        if not ok then error(..., 0) end
        if coroutine.status(co) == 'dead' then return ... end
        return go(coroutine.resume(co, note(...)))
      end
      return go(coroutine.resume(co))
      """;

  /** The literals that the program has evaluated, and how it has ended. Empty if it has not. */
  private static Optional<List<String>> trace(LuaScript script, boolean isPlain) {
    List<String> trace = new ArrayList<>();
    LuaRun run = LuaFixture.newRun(LIMITS, 0);
    LuaFunction note =
        (same, values) -> {
          trace.add(shown(values[0]));
          return values;
        };
    run.global(Bytes.utf8("note"), note);
    run.global(Bytes.utf8("isPlain"), isPlain);
    try {
      trace.add(shown(run.call(script)));
    } catch (LuaException error) {
      trace.add("error " + shown(error.value()).replaceFirst("^(user_script:1: )+", ""));
    } catch (BudgetExceeded endless) {
      return Optional.empty();
    }
    return Optional.of(trace);
  }

  private static String shown(Object value) {
    boolean isPlain = value instanceof Double || value instanceof Boolean;
    return value instanceof Bytes text ? text.utf8() : isPlain ? "" + value : Lua.typeName(value);
  }

  @Test
  @Tag("slow")
  void randomProgramsMayYieldAtEachLiteral() {
    int compared = 0;
    for (int seed = 0; seed < 13_000; seed++) {
      String program = new RandomLua(seed, literal -> "y(" + literal + ")").program();
      boolean mayYield = !program.contains("pcall") && !program.contains("setmetatable({}");
      String driver = PLAIN + (mayYield ? WITH_PAUSES : WITHOUT_PAUSES);
      LuaScript script;
      try {
        script = LuaFixture.compile("local y local function main() " + program + " end " + driver);
      } catch (LuaException wrongSyntax) {
        continue;
      }
      Optional<List<String>> plain = trace(script, true);
      Optional<List<String>> paused = trace(script, false);
      // The text of a table shows its number, and a coroutine takes one too.
      if (plain.isPresent() && paused.isPresent() && !program.contains("tostring(")) {
        assertEquals(plain, paused, program);
        compared++;
      }
    }
    assertTrue(compared > 5000, "only " + compared);
  }

  @Test
  void aSuspendedCoroutineTakesNoDepth() {
    String script =
        "local function down(n) if n == 0 then return coroutine.yield() end return 1 + down(n - 1)"
            + " end local all, sum = {}, 0 for i = 1, 100 do all[i] = coroutine.wrap(down)"
            + " all[i](100) end for i = 1, 100 do sum = sum + all[i](i) end return sum";

    assertEquals("15050", LuaFixture.result(script));
  }

  @Test
  @Tag("slow")
  void anErrorGivesTheDepthOfItsCoroutineBack() {
    String script =
        "local deepest local function f(n) deepest = n return 1 + f(n + 1) end pcall(f, 1) local"
            + " before = deepest coroutine.resume(coroutine.create(f), 1) pcall(f, 1) return"
            + " deepest - before";

    assertEquals("0", LuaFixture.result(script));
  }

  @Test
  void aGeneratorPaysForItsStackOnce() {
    String script =
        "local n = 0 for i in coroutine.wrap(function() for i = 1, 1e5 do coroutine.yield(i) end"
            + " end) do n = n + 1 end return n";
    LuaRun run = LuaFixture.newRun(new Limits(10_000_000, 20_000, 1000), 0);

    assertEquals(1e5, run.call(LuaFixture.compile(script)));
  }

  @Test
  void olderLevelsHaveNone() {
    LuaRun run = new LuaRun(LIMITS, 0, Rules.of(Level.COROUTINES - 1), Library.USUAL);

    LuaException error =
        assertThrows(LuaException.class, () -> run.call(LuaFixture.compile("return coroutine")));

    assertTrue(error.getMessage().endsWith("nonexistent global variable 'coroutine'"));
  }
}
