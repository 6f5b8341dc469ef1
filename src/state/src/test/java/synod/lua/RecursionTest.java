package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static synod.store.StateMachineFixture.arguments;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.commands.Reply;
import synod.lua.LuaRun.Limits;
import synod.store.StateMachineFixture;
import synod.store.log.Command;

/** A recursion that is too deep for the Java stack goes on, and the script sees no difference. */
final class RecursionTest {
  private static final String COUNT =
      "local function f(n) if n == 0 then return 0 end return 1 + f(n - 1) end ";

  @Test
  void aScriptRecursesDeeplyFromLevel9On() {
    Command eval = arguments("eval", COUNT + "return f(15000)", "0");

    assertEquals(new Reply.Int(15_000), new StateMachineFixture().applyAt(9, 0, eval));
    assertTrue(new StateMachineFixture().applyAt(8, eval).toString().contains("stack overflow"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "return 1, nil, 3",
        "return",
        "error('here')",
        "error('at the caller', 2)",
        "error({})",
        "return nil + 1",
        "return coroutine.running()",
        "return coroutine.yield(1)",
        "return coroutine.wrap(function() coroutine.yield(5) end)()",
        "return pcall(function() error('inside') end)",
        "return (('ab'):gsub('.', function(c) return c .. c end))"
      })
  @Tag("slow")
  void theInnermostCallDoesTheSameAtEachDepth(String innermost) {
    String script =
        "local function all(...) return ... end local function f(n) if n == 0 then\n"
            + innermost
            + "\nend return all(f(n - 1)) end"
            + " local function show(...) local s = select('#', ...) for i = 1, s do"
            + " local v = select(i, ...) s = s .. (type(v) == 'table' and '{}' or tostring(v)) end"
            + " return s end local first = show(pcall(f, 1))"
            + " for n = 2, 300 do assert(show(pcall(f, n)) == first, n) end"
            + " return show(pcall(f, 5000)) == first";

    assertEquals("true", LuaFixture.result(script));
  }

  @Test
  void aCoroutineYieldsFromDeepCalls() {
    String script =
        "local function f(n) if n == 0 then return coroutine.yield(7) end return 1 + f(n - 1) end"
            + " local c = coroutine.wrap(f) return c(5000) + c(1)";

    assertEquals("5008", LuaFixture.result(script));
  }

  @Test
  void deepCallsTakeMemoryOnlyWhileTheyLast() {
    Limits limits = new Limits(20_000_000, 1 << 20, 1000);
    LuaScript often = LuaFixture.compile(COUNT + "for i = 1, 50 do f(1000) end return 1");
    LuaScript deep = LuaFixture.compile(COUNT + "return f(15000)");

    assertEquals(1.0, LuaFixture.newRun(limits, 0).call(often));
    assertThrows(BudgetExceeded.class, () -> LuaFixture.newRun(limits, 0).call(deep));
  }
}
