package synod.lua.library;

import synod.base.Bytes;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** Reads the arguments of a library function. The first argument has the number 1. */
final class LuaArguments {
  private LuaArguments() {}

  static boolean isAbsent(Object[] arguments, int number) {
    return number > arguments.length || arguments[number - 1] == Lua.NIL;
  }

  /** The argument, or nil if there are not as many. */
  static Object get(Object[] arguments, int number) {
    return Lua.nth(arguments, number);
  }

  /** The argument, which may be nil but not missing. */
  static Object any(Object[] arguments, int number) {
    if (number > arguments.length) {
      throw LuaException.argument(number, "value expected");
    }
    return arguments[number - 1];
  }

  static double number(LuaRun run, Object[] arguments, int number) {
    Double value = Lua.number(run, get(arguments, number));
    if (value == null) {
      throw wrongType(arguments, number, "number");
    }
    return value;
  }

  static long integer(LuaRun run, Object[] arguments, int number) {
    return Lua.integer(number(run, arguments, number));
  }

  static long integer(LuaRun run, Object[] arguments, int number, long otherwise) {
    return isAbsent(arguments, number) ? otherwise : integer(run, arguments, number);
  }

  static Bytes string(LuaRun run, Object[] arguments, int number) {
    Bytes value = Lua.string(run, get(arguments, number));
    if (value == null) {
      throw wrongType(arguments, number, "string");
    }
    return value;
  }

  static Bytes string(LuaRun run, Object[] arguments, int number, Bytes otherwise) {
    return isAbsent(arguments, number) ? otherwise : string(run, arguments, number);
  }

  /** A text that is to be one of some words. */
  static String word(LuaRun run, Object[] arguments, int number) {
    Bytes text = string(run, arguments, number);
    run.step(text.size());
    run.allocate(2L * text.size());
    return text.utf8();
  }

  static LuaTable table(Object[] arguments, int number) {
    if (get(arguments, number) instanceof LuaTable table) {
      return table;
    }
    throw wrongType(arguments, number, "table");
  }

  static LuaFunction function(Object[] arguments, int number) {
    if (get(arguments, number) instanceof LuaFunction function) {
      return function;
    }
    throw wrongType(arguments, number, "function");
  }

  private static LuaException wrongType(Object[] arguments, int number, String expected) {
    String found = number > arguments.length ? "no value" : Lua.typeName(get(arguments, number));
    return LuaException.argument(number, expected + " expected, got " + found);
  }
}
