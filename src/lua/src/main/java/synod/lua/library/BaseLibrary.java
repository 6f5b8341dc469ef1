package synod.lua.library;

import static synod.lua.library.Library.add;

import java.util.Arrays;
import synod.base.Bytes;
import synod.base.Level;
import synod.lua.Budget;
import synod.lua.ByteOutput;
import synod.lua.Expression.Constant;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaFunction;
import synod.lua.LuaRun;
import synod.lua.LuaScript;
import synod.lua.LuaTable;
import synod.lua.Metamethods;

/** The functions without a table of their own, such as {@code pairs} and {@code pcall}. */
final class BaseLibrary {
  /** The most values that {@code unpack} returns, as in Lua. */
  private static final int MAX_RESULTS = 8000;

  /** Frames of Java that the parser takes at most. */
  private static final int PARSER = 500;

  /**
   * The value below {@link Level#ARGUMENTS}. It exceeds the depth of a command's script, so
   * compiling in a script always failed.
   */
  private static final int OLD_PARSER = 1200;

  private static final LuaFunction NEXT = BaseLibrary::next;
  private static final LuaFunction NEXT_IN_LIST = BaseLibrary::nextInList;

  private BaseLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    library.put("_VERSION", Bytes.utf8("Lua 5.1"));
    add(library, "assert", BaseLibrary::check);
    add(library, "collectgarbage", BaseLibrary::collectGarbage);
    add(library, "error", BaseLibrary::error);
    add(library, "gcinfo", (run, arguments) -> Math.ceil(run.allocated() / 1024.0));
    add(library, "getmetatable", BaseLibrary::getMetatable);
    add(library, "ipairs", BaseLibrary::ipairs);
    add(library, "load", BaseLibrary::load);
    add(library, "loadstring", BaseLibrary::loadString);
    add(library, "next", NEXT);
    add(library, "pairs", BaseLibrary::pairs);
    add(library, "pcall", BaseLibrary::protectedCall);
    add(library, "rawequal", BaseLibrary::rawEqual);
    add(library, "rawget", BaseLibrary::rawGet);
    add(library, "rawset", BaseLibrary::rawSet);
    add(library, "select", BaseLibrary::select);
    add(library, "setmetatable", BaseLibrary::setMetatable);
    add(library, "tonumber", BaseLibrary::toNumber);
    add(library, "tostring", (run, values) -> Metamethods.text(run, LuaArguments.any(values, 1)));
    add(library, "type", BaseLibrary::typeOf);
    add(library, "unpack", BaseLibrary::unpack);
    add(library, "xpcall", BaseLibrary::protectedCallWithHandler);
    return library;
  }

  private static Object typeOf(LuaRun run, Object[] arguments) {
    run.allocate(run.prices().scripts().stringBytes());
    return Bytes.utf8(Lua.typeName(LuaArguments.any(arguments, 1)));
  }

  private static Object check(LuaRun run, Object[] arguments) {
    if (Lua.isTrue(LuaArguments.any(arguments, 1))) {
      return arguments;
    }
    throw LuaException.at(
        LuaArguments.string(run, arguments, 2, Bytes.utf8("assertion failed!")), 1);
  }

  private static Object error(LuaRun run, Object[] arguments) {
    int level = (int) LuaArguments.integer(run, arguments, 2, 1);
    Object value = LuaArguments.get(arguments, 1);
    if (value instanceof Bytes text) {
      run.allocate(text.size());
    }
    throw LuaException.at(value, Math.max(0, level));
  }

  /** There is nothing to collect, and "count" tells the memory that the run has allocated. */
  private static Object collectGarbage(LuaRun run, Object[] arguments) {
    String option =
        LuaArguments.isAbsent(arguments, 1) ? "collect" : LuaArguments.word(run, arguments, 1);
    return switch (option) {
      case "count" -> run.allocated() / 1024.0;
      case "collect", "stop", "restart", "setpause", "setstepmul" -> 0.0;
      case "step" -> true;
      default -> throw LuaException.argument(1, "invalid option '" + option + "'");
    };
  }

  private static Object getMetatable(LuaRun run, Object[] arguments) {
    Object value = LuaArguments.any(arguments, 1);
    Object shown = Metamethods.handler(run, value, Metamethods.Event.METATABLE);
    LuaTable metatable = Metamethods.metatable(run, value);
    return shown == Lua.NIL && metatable != null ? metatable : shown;
  }

  private static Object setMetatable(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    Object metatable = LuaArguments.get(arguments, 2);
    if (arguments.length < 2 || (metatable != Lua.NIL && !(metatable instanceof LuaTable))) {
      throw LuaException.argument(2, "nil or table expected");
    }
    if (Metamethods.handler(run, table, Metamethods.Event.METATABLE) != Lua.NIL) {
      throw LuaException.message("cannot change a protected metatable");
    }
    if (table.isReadOnly()) {
      throw LuaException.plain("Attempt to modify a readonly table");
    }
    table.setMetatable(metatable instanceof LuaTable found ? found : null);
    return table;
  }

  private static Object next(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    Object key = LuaArguments.get(arguments, 2);
    Metamethods.payFor(run, key);
    int place = table.next(run, table.place(key));
    return place < 0 ? Lua.NIL : new Object[] {table.key(place), table.value(place)};
  }

  private static Object pairs(LuaRun run, Object[] arguments) {
    return new Object[] {NEXT, LuaArguments.table(arguments, 1), Lua.NIL};
  }

  private static Object ipairs(LuaRun run, Object[] arguments) {
    return new Object[] {NEXT_IN_LIST, LuaArguments.table(arguments, 1), 0.0};
  }

  private static Object nextInList(LuaRun run, Object[] arguments) {
    double index = LuaArguments.number(run, arguments, 2) + 1;
    Object value = LuaArguments.table(arguments, 1).get(index);
    return value == Lua.NIL ? Lua.NONE : new Object[] {index, value};
  }

  private static Object protectedCall(LuaRun run, Object[] arguments) {
    Object function = LuaArguments.any(arguments, 1);
    Object[] rest = new Object[arguments.length - 1];
    System.arraycopy(arguments, 1, rest, 0, rest.length);
    try {
      return succeeded(run, Metamethods.call(run, function, rest, Constant.NIL));
    } catch (LuaException error) {
      payFor(run, error);
      return new Object[] {false, plain(error.value())};
    }
  }

  /** Charges for building the text of an error, which includes its position. */
  static void payFor(LuaRun run, LuaException error) {
    run.charge(
        run.prices().scripts().error()
            + (error.value() instanceof Bytes text ? text.size() / 16 : 0));
  }

  /** As in Redis 7, the error of a command is its text here, and a table in {@code xpcall}. */
  private static Object plain(Object error) {
    return error instanceof LuaTable table && table.get(Bytes.utf8("err")) instanceof Bytes text
        ? text
        : error;
  }

  static Object succeeded(LuaRun run, Object results) {
    Object[] values = Lua.all(results);
    run.step(values.length);
    return Lua.prepend(true, values);
  }

  private static Object protectedCallWithHandler(LuaRun run, Object[] arguments) {
    Object handler = LuaArguments.any(arguments, 2);
    try {
      return succeeded(run, Metamethods.call(run, arguments[0], Lua.NONE, Constant.NIL));
    } catch (LuaException error) {
      payFor(run, error);
      try {
        Object[] value = {error.value()};
        return new Object[] {false, Lua.first(Metamethods.call(run, handler, value, Constant.NIL))};
      } catch (LuaException second) {
        return new Object[] {false, Bytes.utf8("error in error handling")};
      }
    }
  }

  private static Object rawEqual(LuaRun run, Object[] arguments) {
    Object first = LuaArguments.any(arguments, 1);
    run.charge(first instanceof Bytes text ? text.size() / 64 : 0);
    return Lua.same(first, LuaArguments.any(arguments, 2));
  }

  private static Object rawGet(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    Object key = LuaArguments.any(arguments, 2);
    Metamethods.payFor(run, key);
    return table.get(key);
  }

  private static Object rawSet(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    Object key = LuaArguments.any(arguments, 2);
    Metamethods.payFor(run, key);
    table.put(key, LuaArguments.any(arguments, 3));
    return table;
  }

  private static Object select(LuaRun run, Object[] arguments) {
    if (LuaArguments.get(arguments, 1) instanceof Bytes text
        && text.size() > 0
        && text.array()[0] == '#') {
      return arguments.length - 1.0;
    }
    int number = (int) LuaArguments.integer(run, arguments, 1);
    int start = number < 0 ? arguments.length + number : Math.min(number, arguments.length);
    if (start < 1) {
      throw LuaException.argument(1, "index out of range");
    }
    run.step(arguments.length - start);
    return Arrays.copyOfRange(arguments, start, arguments.length);
  }

  private static Object unpack(LuaRun run, Object[] arguments) {
    LuaTable table = LuaArguments.table(arguments, 1);
    long first = (int) LuaArguments.integer(run, arguments, 2, 1);
    long last =
        isGiven(arguments, 3) ? (int) LuaArguments.integer(run, arguments, 3) : table.length();
    if (last - first + 1 > MAX_RESULTS - arguments.length) {
      throw LuaException.message("too many results to unpack");
    }
    Object[] values = new Object[(int) Math.max(0, last - first + 1)];
    run.step(values.length);
    for (int index = 0; index < values.length; index++) {
      values[index] = table.get((double) first + index);
    }
    return values;
  }

  private static boolean isGiven(Object[] arguments, int number) {
    return !LuaArguments.isAbsent(arguments, number);
  }

  private static Object toNumber(LuaRun run, Object[] arguments) {
    int base = (int) LuaArguments.integer(run, arguments, 2, 10);
    if (base == 10) {
      Double number = Lua.number(run, LuaArguments.any(arguments, 1));
      return number == null ? Lua.NIL : number;
    }
    String text = LuaArguments.word(run, arguments, 1).strip();
    if (base < 2 || base > 36) {
      throw LuaException.argument(2, "base out of range");
    }
    return integer(text, base);
  }

  /** As C reads it: a negative number wraps, and one that is too large is the largest. */
  private static Object integer(String text, int base) {
    boolean isNegative = text.startsWith("-");
    String digits = isNegative || text.startsWith("+") ? text.substring(1) : text;
    if (base == 16 && (digits.startsWith("0x") || digits.startsWith("0X"))) {
      digits = digits.substring(2);
    }
    long value = 0;
    for (int index = 0; index < digits.length(); index++) {
      int digit = Character.digit(digits.charAt(index), base);
      if (digit < 0 || digits.charAt(index) > 'z') {
        return Lua.NIL;
      }
      if (Long.compareUnsigned(value, Long.divideUnsigned(-1 - digit, base)) > 0) {
        return 0x1p64;
      }
      value = value * base + digit;
    }
    return digits.isEmpty() ? Lua.NIL : unsigned(isNegative ? -value : value);
  }

  private static double unsigned(long value) {
    return value >= 0 ? value : (value >>> 1 | (value & 1)) * 2.0;
  }

  private static Object loadString(LuaRun run, Object[] arguments) {
    Bytes source = LuaArguments.string(run, arguments, 1);
    return compile(run, source, LuaArguments.string(run, arguments, 2, source));
  }

  private static Object load(LuaRun run, Object[] arguments) {
    LuaFunction reader = LuaArguments.function(arguments, 1);
    Bytes chunkName = LuaArguments.string(run, arguments, 2, Bytes.utf8("=(load)"));
    try {
      return compile(run, readAll(run, reader), chunkName);
    } catch (LuaException error) {
      return new Object[] {Lua.NIL, error.value()};
    }
  }

  /** Calls the reader until it returns nothing more. */
  private static Bytes readAll(LuaRun run, LuaFunction reader) {
    ByteOutput source = new ByteOutput(run);
    while (true) {
      Object value = Lua.first(Metamethods.call(run, reader, Lua.NONE, Constant.NIL));
      Bytes piece = Lua.string(run, value);
      if (piece == null && value != Lua.NIL) {
        throw LuaException.message("reader function must return a string");
      }
      if (piece == null || piece.size() == 0) {
        return source.toBytes();
      }
      run.step(1);
      source.write(piece);
    }
  }

  private static Object compile(LuaRun run, Bytes source, Bytes chunkName) {
    run.step(source.size());
    run.allocate((long) run.prices().scripts().codeBytes() * source.size());
    run.charge(run.prices().scripts().compilation());
    int frames = run.rules.hasFullScriptApi() ? PARSER : OLD_PARSER;
    run.enter(frames);
    try {
      LuaScript script = LuaScript.compile(source, chunkName.utf8(), run);
      if (run.rules.chargesForCopies()) {
        run.allocate(script.memory());
      }
      run.keepAllMemory();
      return run.functionOf(script);
    } catch (LuaException error) {
      return new Object[] {Lua.NIL, error.value()};
    } finally {
      run.leave(frames);
    }
  }
}
