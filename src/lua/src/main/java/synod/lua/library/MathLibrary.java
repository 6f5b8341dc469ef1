package synod.lua.library;

import static synod.lua.library.Library.add;

import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import synod.lua.Arithmetic;
import synod.lua.Budget;
import synod.lua.Lua;
import synod.lua.LuaException;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** The table {@code math}. It computes with {@link StrictMath}, which is the same everywhere. */
final class MathLibrary {
  private MathLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    library.put("huge", Double.POSITIVE_INFINITY);
    library.put("pi", Math.PI);
    addSimple(library, "abs", Math::abs);
    addSimple(library, "acos", StrictMath::acos);
    addSimple(library, "asin", StrictMath::asin);
    addSimple(library, "atan", StrictMath::atan);
    addSimple(library, "ceil", Math::ceil);
    addSimple(library, "cos", StrictMath::cos);
    addSimple(library, "cosh", StrictMath::cosh);
    addSimple(library, "deg", number -> number / (Math.PI / 180));
    addSimple(library, "exp", StrictMath::exp);
    addSimple(library, "floor", Math::floor);
    addSimple(library, "log", StrictMath::log);
    addSimple(library, "log10", StrictMath::log10);
    addSimple(library, "rad", number -> number * (Math.PI / 180));
    addSimple(library, "sin", StrictMath::sin);
    addSimple(library, "sinh", StrictMath::sinh);
    addSimple(library, "sqrt", Math::sqrt);
    addSimple(library, "tan", StrictMath::tan);
    addSimple(library, "tanh", StrictMath::tanh);
    addBinary(library, "atan2", StrictMath::atan2);
    add(library, "fmod", MathLibrary::remainder);
    add(library, "frexp", MathLibrary::split);
    addBinary(library, "ldexp", (fraction, exponent) -> Math.scalb(fraction, (int) exponent));
    add(library, "max", (run, values) -> extreme(run, values, 1));
    add(library, "min", (run, values) -> extreme(run, values, -1));
    add(library, "mod", MathLibrary::remainder);
    add(library, "modf", MathLibrary::integerAndFraction);
    addBinary(library, "pow", Arithmetic::power);
    add(library, "random", MathLibrary::random);
    add(library, "randomseed", MathLibrary::seed);
    return library;
  }

  private static void addSimple(LuaTable library, String name, DoubleUnaryOperator function) {
    add(library, name, (run, arguments) -> function.applyAsDouble(first(run, arguments)));
  }

  /** Checks the second argument first, as Redis does. */
  private static void addBinary(LuaTable library, String name, DoubleBinaryOperator function) {
    add(
        library,
        name,
        (run, arguments) -> {
          double second = LuaArguments.number(run, arguments, 2);
          return function.applyAsDouble(first(run, arguments), second);
        });
  }

  /**
   * Processors compute a remainder a few bits at a time, so it is slow if one number is much larger
   * than the other.
   */
  private static Object remainder(LuaRun run, Object[] arguments) {
    double divisor = LuaArguments.number(run, arguments, 2);
    double number = first(run, arguments);
    run.charge(Math.max(0, Math.getExponent(number) - Math.getExponent(divisor)) / 4);
    return number % divisor;
  }

  private static double first(LuaRun run, Object[] arguments) {
    return LuaArguments.number(run, arguments, 1);
  }

  private static Object extreme(LuaRun run, Object[] arguments, int sign) {
    double extreme = first(run, arguments);
    for (int number = 2; number <= arguments.length; number++) {
      double other = LuaArguments.number(run, arguments, number);
      extreme = sign * other > sign * extreme ? other : extreme;
    }
    return extreme;
  }

  /** A fraction from 0.5 to 1 and an exponent of two, whose product is the number. */
  private static Object split(LuaRun run, Object[] arguments) {
    double number = first(run, arguments);
    if (number == 0 || !Double.isFinite(number)) {
      return new Object[] {number, 0.0};
    }
    boolean isTiny = Math.abs(number) < Double.MIN_NORMAL;
    double normal = isTiny ? number * 0x1p54 : number;
    int exponent = Math.getExponent(normal) + 1;
    return new Object[] {Math.scalb(normal, -exponent), exponent - (isTiny ? 54.0 : 0)};
  }

  private static Object integerAndFraction(LuaRun run, Object[] arguments) {
    double number = first(run, arguments);
    double integer = number < 0 ? Math.ceil(number) : Math.floor(number);
    double fraction = Double.isInfinite(number) ? 0 : number - integer;
    return new Object[] {integer, Math.copySign(fraction, number)};
  }

  private static Object random(LuaRun run, Object[] arguments) {
    double random = Library.stateOf(run).random().next();
    if (arguments.length == 0) {
      return random;
    }
    if (arguments.length > 2) {
      throw LuaException.message("wrong number of arguments");
    }
    boolean hasBoth = arguments.length == 2;
    double low = hasBoth ? (int) LuaArguments.integer(run, arguments, 1) : 1;
    double high = (int) LuaArguments.integer(run, arguments, arguments.length);
    if (low > high) {
      throw LuaException.argument(arguments.length, "interval is empty");
    }
    return Math.floor(random * (high - low + 1)) + low;
  }

  private static Object seed(LuaRun run, Object[] arguments) {
    Library.stateOf(run).random().seed(LuaArguments.integer(run, arguments, 1));
    return Lua.NONE;
  }

  /** The generator behind {@code math.random}: the {@code lrand48} of POSIX, as in Redis. */
  static final class Random {
    private static final long MASK = (1L << 48) - 1;

    private long state;

    Random(long seed) {
      seed(seed);
    }

    void seed(long seed) {
      state = (seed << 16 | 0x330E) & MASK;
    }

    /** The next number from 0 to 1, without 1. */
    double next() {
      state = state * 0x5DEECE66DL + 0xB & MASK;
      int number = (int) (state >>> 17);
      return number % Integer.MAX_VALUE / (double) Integer.MAX_VALUE;
    }
  }
}
