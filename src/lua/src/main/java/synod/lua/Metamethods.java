package synod.lua;

import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/**
 * The operations whose meaning a metatable can change. Errors are open: the node or the library
 * function that needs the operation adds its position.
 */
public final class Metamethods {
  /** The longest chain of {@code __index} tables, as in Lua. */
  private static final int MAX_CHAIN_LENGTH = 100;

  /** Strings up to this size are keys without extra steps. */
  private static final int SHORT = 64;

  /** Frames of Java between an operation and the function that it calls. */
  private static final int FRAMES = 5;

  /** The name under which a metatable holds a handler. */
  public static final class Event {
    static final Event INDEX = new Event("__index");
    static final Event NEWINDEX = new Event("__newindex");
    static final Event CALL = new Event("__call");
    static final Event EQ = new Event("__eq");
    static final Event LT = new Event("__lt");
    static final Event LE = new Event("__le");
    static final Event CONCAT = new Event("__concat");
    static final Event ADD = new Event("__add");
    static final Event SUB = new Event("__sub");
    static final Event MUL = new Event("__mul");
    static final Event DIV = new Event("__div");
    static final Event MOD = new Event("__mod");
    static final Event POW = new Event("__pow");
    static final Event UNM = new Event("__unm");
    static final Event TOSTRING = new Event("__tostring");
    public static final Event METATABLE = new Event("__metatable");

    private final Bytes key;
    private final int hash;

    private Event(String name) {
      this.key = Bytes.utf8(name);
      this.hash = LuaTable.hash(key);
    }
  }

  private Metamethods() {}

  public static @Nullable LuaTable metatable(LuaRun run, Object value) {
    if (value instanceof LuaTable table) {
      return table.metatable;
    }
    return value instanceof Bytes ? run.strings : null;
  }

  /** The handler of the event, or nil. */
  public static Object handler(LuaRun run, Object value, Event event) {
    LuaTable metatable = metatable(run, value);
    return metatable == null ? Lua.NIL : metatable.find(event.key, event.hash);
  }

  /** The value at the key. The error for a value without keys names the source of the value. */
  public static Object index(LuaRun run, Object from, Object key, Expression source) {
    payFor(run, key);
    Object current = from;
    for (int link = 0; link < MAX_CHAIN_LENGTH; link++) {
      Object handler = handler(run, current, Event.INDEX);
      if (current instanceof LuaTable table) {
        Object value = table.get(key);
        if (value != Lua.NIL || handler == Lua.NIL) {
          return value;
        }
      } else if (handler == Lua.NIL) {
        throw (link == 0 ? source : Expression.Constant.NIL).cannot("index", current);
      }
      if (handler instanceof LuaFunction) {
        return call(run, handler, current, key);
      }
      run.charge(run.prices().scripts().link());
      current = handler;
    }
    throw LuaException.message("loop in gettable");
  }

  /** Assigns to a place, which is a table and a key. */
  static void setIndex(LuaRun run, Object[] place, Object value, Expression source) {
    Object key = place[1];
    payFor(run, key);
    Object current = place[0];
    for (int link = 0; link < MAX_CHAIN_LENGTH; link++) {
      Object handler = handler(run, current, Event.NEWINDEX);
      if (current instanceof LuaTable table) {
        if (table.readOnly) {
          throw LuaException.message("Attempt to modify a readonly table");
        }
        if (handler == Lua.NIL || table.get(key) != Lua.NIL) {
          table.set(key, value);
          return;
        }
      } else if (handler == Lua.NIL) {
        throw (link == 0 ? source : Expression.Constant.NIL).cannot("index", current);
      }
      if (handler instanceof LuaFunction) {
        call(run, handler, new Object[] {current, key, value}, Expression.Constant.NIL);
        return;
      }
      run.charge(run.prices().scripts().link());
      current = handler;
    }
    throw LuaException.message("loop in settable");
  }

  /** A long key takes time, because its hash is computed. */
  public static void payFor(LuaRun run, Object key) {
    if (key instanceof Bytes text && text.size() > SHORT) {
      run.step(text.size() / 8);
    }
  }

  /**
   * Calls a function, or a value whose metatable says how. All calls go through here but those that
   * a {@link FunctionCall} makes itself.
   */
  public static Object call(LuaRun run, Object callee, Object[] arguments, Expression source) {
    run.step(FRAMES);
    run.enter(FRAMES);
    try {
      if (callee instanceof LuaFunction function) {
        return function.call(run, arguments);
      }
      if (handler(run, callee, Event.CALL) instanceof LuaFunction function) {
        return function.call(run, Lua.prepend(callee, arguments));
      }
      throw source.cannot("call", callee);
    } finally {
      run.leave(FRAMES);
    }
  }

  /** Calls the handler that the first or else the second operand has; null without one. */
  static @Nullable Object binary(LuaRun run, Event event, Object a, Object b) {
    Object handler = handler(run, a, event);
    if (handler == Lua.NIL) {
      handler = handler(run, b, event);
    }
    return handler == Lua.NIL ? null : call(run, handler, a, b);
  }

  private static Object call(LuaRun run, Object handler, Object a, Object b) {
    return Lua.first(call(run, handler, new Object[] {a, b}, Expression.Constant.NIL));
  }

  static boolean equal(LuaRun run, Object a, Object b) {
    if (a instanceof Bytes text && text.size() > SHORT) {
      run.step(text.size() / SHORT);
    }
    if (Lua.same(a, b)) {
      return true;
    }
    if (!(a instanceof LuaTable && b instanceof LuaTable)) {
      return false;
    }
    Object handler = common(run, Event.EQ, a, b);
    return handler != Lua.NIL && Lua.isTrue(call(run, handler, a, b));
  }

  public static boolean less(LuaRun run, Object a, Object b) {
    if (a instanceof Double x && b instanceof Double y) {
      return x < y;
    }
    if (a instanceof Bytes x && b instanceof Bytes y) {
      run.step(Math.min(x.size(), y.size()) / SHORT);
      return x.compareTo(y) < 0;
    }
    Object handler = common(run, Event.LT, a, b);
    if (handler == Lua.NIL) {
      throw cannotCompare(a, b);
    }
    return Lua.isTrue(call(run, handler, a, b));
  }

  static boolean lessOrEqual(LuaRun run, Object a, Object b) {
    if (a instanceof Double x && b instanceof Double y) {
      return x <= y;
    }
    if (a instanceof Bytes && b instanceof Bytes) {
      return !less(run, b, a);
    }
    Object handler = common(run, Event.LE, a, b);
    if (handler != Lua.NIL) {
      return Lua.isTrue(call(run, handler, a, b));
    }
    if (common(run, Event.LT, b, a) == Lua.NIL) {
      throw cannotCompare(a, b);
    }
    return !less(run, b, a);
  }

  /** The handler of a comparison: both operands must have the same type and the same handler. */
  private static Object common(LuaRun run, Event event, Object a, Object b) {
    Object handler = handler(run, a, event);
    boolean isCommon =
        a instanceof LuaTable && b instanceof LuaTable && Lua.same(handler, handler(run, b, event));
    return isCommon ? handler : Lua.NIL;
  }

  private static LuaException cannotCompare(Object a, Object b) {
    String left = Lua.typeName(a);
    String right = Lua.typeName(b);
    return LuaException.message(
        left.equals(right)
            ? "attempt to compare two " + left + " values"
            : "attempt to compare " + left + " with " + right);
  }

  /** The text of any value, as the function {@code tostring} returns it. */
  public static Object text(LuaRun run, Object value) {
    Object handler = handler(run, value, Event.TOSTRING);
    if (handler != Lua.NIL) {
      return Lua.first(call(run, handler, new Object[] {value}, Expression.Constant.NIL));
    }
    Bytes text = Lua.string(run, value);
    if (text == null) {
      run.charge(run.prices().scripts().description());
      text = Bytes.utf8(describe(value));
    }
    run.allocate(run.prices().scripts().stringBytes() + text.size());
    return text;
  }

  private static String describe(Object value) {
    if (value == Lua.NIL || value instanceof Boolean) {
      return value == Lua.NIL ? "nil" : value.toString();
    }
    if (value == Lua.NULL) {
      return "userdata: (nil)";
    }
    int number = value instanceof LuaTable table ? table.number() : 0;
    if (value instanceof LuaClosure closure) {
      number = closure.number();
    } else if (value instanceof Lua.Numbered numbered) {
      number = numbered.number();
    }
    String digits = Integer.toHexString(number);
    return Lua.typeName(value) + ": 0x" + "0".repeat(12 - digits.length()) + digits;
  }
}
