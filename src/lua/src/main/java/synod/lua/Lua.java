package synod.lua;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/**
 * The values of Lua as Java objects: {@link #NIL}, {@link Boolean}, {@link Double}, {@link Bytes},
 * {@link LuaTable}, {@link LuaFunction} and {@link Coroutine}. {@link #NULL} is the one other
 * value, {@code cjson.null}.
 *
 * <p>Several values, as a call returns them, are an {@code Object[]}. A single value needs no
 * array. Such an array never changes after it has been passed on.
 */
public final class Lua {
  public static final Object NIL = Special.NIL;

  /** The value {@code cjson.null}, of the type userdata. */
  public static final Object NULL = Special.NULL;

  public static final Object[] NONE = {};

  private enum Special {
    NIL,
    NULL
  }

  /** A coroutine or its function. The number stands for an address, as that of a table does. */
  public interface Numbered {
    int number();
  }

  private Lua() {}

  public static boolean isTrue(Object value) {
    return value != NIL && !Boolean.FALSE.equals(value);
  }

  /** The name of the value's type, as the function {@code type} returns it. */
  public static String typeName(Object value) {
    if (value == NIL) {
      return "nil";
    }
    if (value instanceof Boolean) {
      return "boolean";
    }
    if (value instanceof Double) {
      return "number";
    }
    if (value instanceof Bytes) {
      return "string";
    }
    if (value instanceof LuaTable) {
      return "table";
    }
    return value instanceof Coroutine ? "thread" : value == NULL ? "userdata" : "function";
  }

  /** The first of the values that a call returned, or nil. */
  public static Object first(Object results) {
    if (results instanceof Object[] several) {
      return several.length == 0 ? NIL : several[0];
    }
    return results;
  }

  public static Object[] all(Object results) {
    return results instanceof Object[] several ? several : new Object[] {results};
  }

  public static Object[] prepend(Object first, Object[] rest) {
    Object[] all = new Object[rest.length + 1];
    all[0] = first;
    System.arraycopy(rest, 0, all, 1, rest.length);
    return all;
  }

  /** The number that the value is or, for a string, denotes; null for all others. */
  public static @Nullable Double number(Budget budget, Object value) {
    if (value instanceof Double number) {
      return number;
    }
    if (value instanceof Bytes text) {
      budget.chargeParsing(text);
      return Numerals.parse(text);
    }
    return null;
  }

  /** The string that the value is or, for a number, is written as; null for all others. */
  public static @Nullable Bytes string(Budget budget, Object value) {
    if (value instanceof Double number) {
      budget.chargeFormatting(number);
      return Bytes.utf8(budget.format(number, Numerals.PRECISION));
    }
    return string(value);
  }

  /** As {@link #string(Budget, Object)}, for an error that ends the script. */
  public static @Nullable Bytes string(Object value) {
    if (value instanceof Bytes text) {
      return text;
    }
    return value instanceof Double number ? Bytes.utf8(Numerals.format(number)) : null;
  }

  /** A string, or a number as {@code tostring} writes it; empty for all other values. */
  public static Optional<Bytes> text(Budget budget, Object value) {
    return Optional.ofNullable(string(budget, value));
  }

  /** The steps of a run that it takes to write a number as text. */
  public static int costOfText(double number) {
    return Numerals.costOfFormatting(number);
  }

  /** Raw equality: without metamethods. */
  public static boolean same(Object a, Object b) {
    if (a instanceof Double x) {
      return b instanceof Double y && x.doubleValue() == y.doubleValue();
    }
    return a == b || (a instanceof Bytes && a.equals(b)) || (a instanceof Boolean && a.equals(b));
  }

  /** Converts as C does on x86-64: a number out of range becomes the smallest integer. */
  public static long integer(double number) {
    return number >= -0x1p63 && number < 0x1p63 ? (long) number : Long.MIN_VALUE;
  }

  /** The value with this number, counted from 1, or nil if there are not as many. */
  public static Object nth(Object[] values, int number) {
    return number > values.length ? NIL : values[number - 1];
  }
}
