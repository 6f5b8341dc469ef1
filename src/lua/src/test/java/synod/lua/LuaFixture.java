package synod.lua;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.base.Rules;
import synod.lua.LuaRun.Limits;
import synod.lua.library.Library;

/** Runs scripts whose text holds one byte in each character. */
final class LuaFixture {
  static final Limits SMALL = new Limits(20_000_000, 64 << 20, Limits.DEFAULT.depth());

  /** The reply of a script that exceeds its budget. */
  static final String TOO_MUCH = "too much";

  private LuaFixture() {}

  static Bytes bytes(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static String string(Bytes bytes) {
    return new String(bytes.array(), StandardCharsets.ISO_8859_1);
  }

  static LuaScript compile(String script) {
    return LuaScript.compile(bytes(script), "@user_script");
  }

  static Object run(String script) {
    return newRun(SMALL, 0).call(compile(script));
  }

  /** The first result as the function {@code tostring} writes it, or the message of the error. */
  static String result(String script) {
    LuaRun run = newRun(SMALL, 0);
    try {
      return string((Bytes) Metamethods.text(run, run.call(compile(script))));
    } catch (LuaException error) {
      return "error: " + text(error.value());
    }
  }

  /** What EVAL replies: strings as they are, numbers and errors with the first byte of RESP. */
  static String reply(String script) {
    LuaScript compiled;
    try {
      compiled = compile(script);
    } catch (LuaException error) {
      return "-ERR Error compiling script (new function): " + text(error.value());
    }
    try {
      return reply(newRun(SMALL, 0).call(compiled));
    } catch (LuaException error) {
      return error.value() instanceof LuaTable table
          ? "-" + text(table.get("err"))
          : "-ERR " + text(error.value());
    } catch (BudgetExceeded tooMuch) {
      return TOO_MUCH;
    }
  }

  private static String reply(Object value) {
    if (value instanceof Double number) {
      return ":" + Lua.integer(number);
    }
    if (!(value instanceof LuaTable table)) {
      return value instanceof Bytes text ? string(text) : Boolean.TRUE.equals(value) ? ":1" : "nil";
    }
    if (table.get("err") instanceof Bytes error) {
      return "-" + string(error);
    }
    if (table.get("ok") instanceof Bytes status) {
      return "+" + string(status);
    }
    List<String> items = new ArrayList<>();
    for (double index = 1; table.get(index) != Lua.NIL; index++) {
      items.add(reply(table.get(index)));
    }
    return items.toString();
  }

  private static String text(Object value) {
    Bytes text = Lua.string(value);
    return text == null ? "(" + Lua.typeName(value) + ")" : string(text);
  }

  /** A run with the usual globals, by the newest rules. */
  static LuaRun newRun(LuaRun.Limits limits, long seed) {
    return new LuaRun(limits, seed, Rules.NEWEST, Library.USUAL);
  }
}
