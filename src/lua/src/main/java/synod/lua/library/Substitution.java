package synod.lua.library;

import synod.base.Bytes;
import synod.lua.ByteOutput;
import synod.lua.Expression.Constant;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaTable;
import synod.lua.Metamethods;
import synod.lua.Numerals;

/** The function {@code string.gsub}: replaces the matches of a pattern. */
final class Substitution {
  private final LuaRun run;
  private final Bytes text;
  private final PatternMatcher matcher;
  private final Object replacement;
  private final ByteOutput output;

  private Substitution(LuaRun run, Bytes text, PatternMatcher matcher, Object replacement) {
    this.run = run;
    this.text = text;
    this.matcher = matcher;
    this.replacement = replacement;
    this.output = new ByteOutput(run);
  }

  static Object substitute(LuaRun run, Object[] arguments) {
    Bytes text = LuaArguments.string(run, arguments, 1);
    PatternMatcher matcher =
        new PatternMatcher(run, text, LuaArguments.string(run, arguments, 2), true);
    long most = (int) LuaArguments.integer(run, arguments, 4, text.size() + 1L);
    Object replacement = LuaArguments.get(arguments, 3);
    if (replacement instanceof Double number) {
      replacement = Bytes.utf8(run.format(number, Numerals.PRECISION));
    }
    if (!(replacement instanceof Bytes
        || replacement instanceof LuaTable
        || replacement instanceof LuaFunction)) {
      throw LuaException.argument(3, "string/function/table expected");
    }
    return new Substitution(run, text, matcher, replacement).replace(most);
  }

  /** Returns the new text and the number of matches. */
  private Object replace(long most) {
    int at = 0;
    int count = 0;
    while (count < most) {
      int end = matcher.match(at);
      if (end >= 0) {
        count++;
        add(at, end);
      }
      if (end > at) {
        at = end;
      } else if (at < text.size()) {
        output.write(text.array()[at++]);
      } else {
        break;
      }
      if (matcher.isAnchored()) {
        break;
      }
    }
    output.write(text.array(), at, text.size() - at);
    return new Object[] {output.toBytes(), (double) count};
  }

  private void add(int start, int end) {
    if (replacement instanceof Bytes template) {
      fill(template.array(), start, end);
      return;
    }
    Object value =
        replacement instanceof LuaFunction
            ? Lua.first(
                Metamethods.call(run, replacement, matcher.captures(start, end), Constant.NIL))
            : Metamethods.index(run, replacement, matcher.capture(0, start, end), Constant.NIL);
    Bytes replaced = Lua.string(run, value);
    if (replaced != null) {
      output.write(replaced);
    } else if (Lua.isTrue(value)) {
      throw LuaException.message("invalid replacement value (a " + Lua.typeName(value) + ")");
    } else {
      output.write(text.array(), start, end - start);
    }
  }

  /** Writes the template, in which {@code %1} stands for the first capture. */
  private void fill(byte[] template, int start, int end) {
    int at = 0;
    while (at < template.length) {
      int first = template[at++];
      if (first != '%') {
        output.write(first);
        continue;
      }
      int next = at < template.length ? template[at] : 0;
      at++;
      if (next == '0') {
        output.write(text.array(), start, end - start);
      } else if (next > '0' && next <= '9') {
        Bytes capture = Lua.string(run, matcher.capture(next - '1', start, end));
        output.write(capture == null ? Bytes.EMPTY : capture);
      } else {
        output.write(next);
      }
    }
  }
}
