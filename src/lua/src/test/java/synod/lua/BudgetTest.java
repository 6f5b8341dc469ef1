package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No script runs for ever, takes all memory or overflows the stack. */
final class BudgetTest {
  private static final int STACK = 512 << 10;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "repeat until false",
        "for i = 1, math.huge do end",
        "for i = 2, 1, 0 do end",
        "local function f() return f() end f()",
        "for k in function() return 1 end do end",
        "while true do pcall(error) end",
        "pcall(function() while true do end end) return 1",
        "xpcall(function() while true do end end, function() end)",
        "local t = setmetatable({}, {__index = function(t, k) return t[k] end}) while true "
            + "do pcall(function() return t.x end) end",
        "load(function() return ' ' end)",
        "for k in coroutine.wrap(function() while true do coroutine.yield(1) end end) do end",
        "coroutine.resume(coroutine.create(function() while type(1) do end end)) return 1",
        "local function f() return f() end coroutine.wrap(f)()",
        "return ('a'):rep(1e5):find(('a*'):rep(20) .. 'b')",
        "return ('a'):rep(1e6):find('.-b')",
        "local s = ('x'):rep(1e6) while true do s = s:gsub('x', 'xx') end",
        "local t = {} for i = 1, 1e4 do t[i] = ('x'):rep(1000) end while true do "
            + "cjson.encode(t) end",
        "local s = ('x'):rep(1e6) while true do local u = s:upper() end",
        "local s = ('a'):rep(1e6) while true do s:find('b', 1, true) end",
        "local s, t = ('a'):rep(1e6), ('a'):rep(1e6) while true do local x = s == t end",
        "local s, t = ('a'):rep(1e6), {} while true do local x = t[s] end",
        "local t = {} for i = 1, 1e4 do t[i] = i end while true do table.sort(t) end",
        "local t = {} for i = 1, 1e4 do t[i] = i end while true do table.insert(t, 1, 1) end",
        "local t = {} for i = 1, 1e4 do t[i] = i end while true do cjson.encode(t) end"
      })
  @Tag("slow")
  void anEndlessScriptRunsOutOfSteps(String script) {
    assertFalse(
        assertThrows(BudgetExceeded.class, () -> LuaFixture.run(script)).isOfMemory(), script);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "return ('x'):rep(1e9)",
        "local s = 'x' while true do s = s .. s end",
        "local t = {} for i = 1, 1e9 do t[i] = i end",
        "local t = {} for i = 1, 1e9 do t['k' .. i] = i end",
        "local t = {} while true do t = {t} end",
        "local t = {('x'):rep(7000):byte(1, -1)} local function f(...) coroutine.yield() end for "
            + "i = 1, 200 do coroutine.wrap(f)(unpack(t)) end",
        "local f while true do local g = f f = function() return g end end",
        "local t = {} for i = 1, 1e5 do t[i] = ('x'):rep(1000) end return table.concat(t)",
        "return ('x'):rep(1e3):gsub('x', ('y'):rep(1e6))",
        "local t, s = {}, ('x'):rep(1e6) for i = 1, 100 do t[i] = s end return cjson.encode(t)",
        "local t, s = {}, ('x'):rep(1e6) for i = 1, 100 do t[i] = s:upper() end",
        "pcall(string.rep, 'x', 1e9) return 1"
      })
  @Tag("slow")
  void aLargeScriptRunsOutOfMemory(String script) {
    assertTrue(
        assertThrows(BudgetExceeded.class, () -> LuaFixture.run(script)).isOfMemory(), script);
  }

  /** Each recursion gets the error of Lua, at the same depth in each run, on a small stack. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "local function f(n) depth = n return 1 + f(n + 1) end",
        "local function f(n) depth = n local ok, e = pcall(f, n + 1) if not ok then "
            + "error(e, 0) end end",
        "local function f(n) depth = n return (('a'):gsub('a', function() return f(n + 1) "
            + "end)) end",
        "local function f(n) depth = n table.sort({1, 2}, function() return f(n + 1) end) end",
        "local function f(n) depth = n return #{f(n + 1), f(n + 1)} end",
        "local m = {} m.__add = function(a, n) depth = n return a + (n + 1) end local t = "
            + "setmetatable({}, m) local function f(n) return t + n end",
        "local m = {} m.__index = function(t, n) depth = n return t[n + 1] end local t = "
            + "setmetatable({}, m) local function f(n) return t[n] end",
        "local m = {} m.__tostring = function(t) depth = depth + 1 return tostring(t) .. "
            + "'' end local t = setmetatable({}, m) local function f(n) depth = 0 return "
            + "tostring(t) end",
        "local function f(n) depth = n if n then while true do for i = 1, 2 do do if n "
            + "then f(n + 1) end end end end end end",
        "local g = loadstring('local f, n = ... return 1 + f(n + 1)') local function f(n) depth "
            + "= n return g(f, n) end",
        "local m = {} m.__newindex = function(t, k, n) depth = n t[k] = n + 1 end local t = "
            + "setmetatable({}, m) local function f(n) t.x = n end",
        "local m = {} m.__concat = function(t, n) depth = n return t .. n + 1 end local t = "
            + "setmetatable({}, m) local function f(n) return t .. n end",
        "local m = {} m.__eq = function(a, b) depth = depth + 1 return a == b end local a, b "
            + "= setmetatable({}, m), setmetatable({}, m) local function f(n) depth = 0 return "
            + "a == b end",
        "local m = {} m.__call = function(t, n) depth = n return 1 + t(n + 1) end local f = "
            + "setmetatable({}, m)",
        "local function g(n) depth = n return 1 + g(n + 1) end local f = coroutine.wrap(g)",
        "local function f(n) depth = n return 1 + coroutine.wrap(f)(n + 1) end",
        "local function f(n) depth = n table.foreach({1}, function() f(n + 1) end) end"
      })
  @Tag("slow")
  void deepRecursionIsAnErrorOfTheScript(String function) throws InterruptedException {
    String script =
        "local depth = 0 " + function + " local ok, e = pcall(f, 1) return depth .. ' ' .. e";

    String first = onSmallStack(script);

    assertTrue(first.endsWith("stack overflow"), first);
    assertTrue(Integer.parseInt(first.split(" ", 2)[0]) > 40, first);
    assertEquals(first, onSmallStack(script));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(",
        "{",
        "{[",
        "f(",
        "f(1+",
        "a[",
        "not ",
        "- ",
        "#",
        "function() return ",
        "a.b{",
        "2 ^ "
      })
  void deepNestingIsAnErrorOfSyntax(String opening) throws InterruptedException {
    assertTrue(onSmallStack("return " + opening.repeat(20_000)).contains("too many syntax levels"));
  }

  /** The parser runs on the stack of the script that calls it. */
  @ParameterizedTest
  @ValueSource(strings = {"(", "{[", "f(1+", "a[", "not ", "function() return ", "2 ^ -"})
  void deepNestingIsOneAlsoWhereAScriptHasCalledDeeply(String opening) throws InterruptedException {
    String script =
        "local code = 'return ' .. ('"
            + opening
            + "'):rep(100) local last local function f(t) last = {loadstring(code)} return t.x"
            + " end local ok, e = pcall(f, setmetatable({}, {__index = f})) return last[2] .. e";

    String error = onSmallStack(script);

    assertTrue(error.contains("syntax") || error.contains("expected"), error);
    assertTrue(error.endsWith("stack overflow"), error);
  }

  @Test
  void aLongExpressionIsAnErrorOfSyntax() throws InterruptedException {
    assertTrue(onSmallStack("return 1" + " + 1".repeat(20_000)).contains("too many syntax levels"));
    assertEquals("20001", onSmallStack("return #('1'" + " .. 1".repeat(20_000) + ")"));
  }

  private static String onSmallStack(String script) throws InterruptedException {
    StringBuilder result = new StringBuilder();
    Runnable run = () -> result.append(LuaFixture.result(script));
    Thread thread = new Thread(null, run, "small stack", STACK);
    thread.start();
    thread.join();
    return result.toString();
  }
}
