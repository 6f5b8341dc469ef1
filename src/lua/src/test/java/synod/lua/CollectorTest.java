package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Level;
import synod.base.Rules;
import synod.lua.library.Library;

/** Each script makes 20 MB of strings with {@code big()}, and may keep 8 MiB. */
final class CollectorTest {
  private static final LuaRun.Limits LIMITS = new LuaRun.Limits(20_000_000, 8 << 20, 1600);
  private static final String BIG = "local function big() return ('x'):rep(1e5) end ";

  private static Object run(String script, int level) {
    return new LuaRun(LIMITS, 0, Rules.of(level), Library.USUAL)
        .call(LuaFixture.compile(BIG + script + " return true"));
  }

  private static void assertOutOfMemory(String script, int level) {
    assertTrue(assertThrows(BudgetExceeded.class, () -> run(script, level)).isOfMemory());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "for i = 1, 200 do local s = big() end",
        "local i = 0 while i < 200 do i = i + 1 big() end",
        "local i = 0 repeat i = i + 1 big() until i == 200",
        "for c in ('x'):rep(200):gmatch('.') do big() end",
        "for i = 1, 100 do for j = 1, 2 do big() end end",
        "local t = {} for i = 1, 200 do t.last = {big()} t[i] = i end",
        "for i = 1, 200 do local t = {big()} t.self = t t.f = function() return t end end",
        "local s = '' for i = 1, 200 do s = big() .. i end",
        "for i = 1, 200 do pcall(error, {big()}) end"
      })
  void aLoopDoesNotPayForWhatItHasDropped(String script) {
    assertEquals(true, run(script, Level.LONG_SCRIPTS));
    assertOutOfMemory(script, Level.LONG_SCRIPTS - 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local t = {} for i = 1, 200 do t[i] = big() end",
        "local t = {} for i = 1, 200 do t[big() .. i] = true end",
        "local t for i = 1, 200 do t = {t, big()} end",
        "local t = {} for i = 1, 200 do t = setmetatable({big()}, t) end",
        "local t = {} for i = 1, 200 do setmetatable(t, {getmetatable(t), big()}) end",
        "local f for i = 1, 200 do local g, s = f, big() f = function() return g, s end end",
        "local t local function add() t = {t, big()} end (function() for i = 1, 200 do add() "
            + "end end)()",
        "local t = {} for i = 1, 200 do t[i] = big():gmatch('.') end",
        "local t = {} for i = 1, 200 do t[i] = loadstring('return \"' .. big() .. '\"') end",
        "local t = {} for i = 1, 200 do t[i] = coroutine.wrap(function(s) coroutine.yield() "
            + "end) t[i](big()) end",
        "local n = 0 for t in function(_, t) return {t, big()} end do t = nil n = n + 1 if n > "
            + "200 then break end end",
        // Only the arguments of an unfinished call reach these tables.
        "local all = {} for i = 1, 4 do all[i] = {} end select(1, all[1], all[2], all[3], all[4], "
            + "(function() for i = 1, 4 do for j = 1, 50 do all[i][j] = big() end all[i] = nil end "
            + "end)())"
      })
  void aLoopPaysForAllThatItKeeps(String script) {
    assertOutOfMemory(script, Level.NEWEST);
  }
}
