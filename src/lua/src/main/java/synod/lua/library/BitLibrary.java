package synod.lua.library;

import static synod.lua.library.Library.add;

import java.util.Locale;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;
import synod.base.Bytes;
import synod.lua.Budget;
import synod.lua.LuaRun;
import synod.lua.LuaTable;

/** The table {@code bit}: operations on 32 bits, as in LuaBitOp. */
final class BitLibrary {
  /** Added to a number, it moves the lowest 32 bits of the integer to the end of the fraction. */
  private static final double ALIGNMENT = 0x1.8p52;

  private BitLibrary() {}

  static LuaTable create(Budget budget) {
    LuaTable library = new LuaTable(budget);
    addUnary(library, "tobit", bits -> bits);
    addUnary(library, "bnot", bits -> ~bits);
    addUnary(library, "bswap", Integer::reverseBytes);
    addFold(library, "band", (a, b) -> a & b);
    addFold(library, "bor", (a, b) -> a | b);
    addFold(library, "bxor", (a, b) -> a ^ b);
    addShift(library, "lshift", (bits, count) -> bits << count);
    addShift(library, "rshift", (bits, count) -> bits >>> count);
    addShift(library, "arshift", (bits, count) -> bits >> count);
    addShift(library, "rol", Integer::rotateLeft);
    addShift(library, "ror", Integer::rotateRight);
    add(library, "tohex", BitLibrary::toHexadecimal);
    return library;
  }

  private static int bits(LuaRun run, Object[] arguments, int number) {
    double aligned = LuaArguments.number(run, arguments, number) + ALIGNMENT;
    return run.rules.hidesBitsOfNans() ? (int) Double.doubleToLongBits(aligned) : ownBits(aligned);
  }

  /** The bits of a NaN may depend on the processor and on the compiler of the JVM. */
  private static int ownBits(double number) {
    return (int) Double.doubleToRawLongBits(number);
  }

  private static void addUnary(LuaTable library, String name, IntUnaryOperator operation) {
    add(library, name, (run, values) -> (double) operation.applyAsInt(bits(run, values, 1)));
  }

  private static void addShift(LuaTable library, String name, IntBinaryOperator operation) {
    add(
        library,
        name,
        (run, values) -> (double) operation.applyAsInt(bits(run, values, 1), bits(run, values, 2)));
  }

  private static void addFold(LuaTable library, String name, IntBinaryOperator operation) {
    add(
        library,
        name,
        (run, arguments) -> {
          int result = bits(run, arguments, 1);
          for (int number = arguments.length; number > 1; number--) {
            result = operation.applyAsInt(result, bits(run, arguments, number));
          }
          return (double) result;
        });
  }

  /** A negative number of digits asks for capital letters. */
  private static Object toHexadecimal(LuaRun run, Object[] arguments) {
    run.charge(20);
    String digits = Integer.toHexString(bits(run, arguments, 1));
    digits = "0".repeat(8 - digits.length()) + digits;
    int count = arguments.length < 2 ? 8 : bits(run, arguments, 2);
    int shown = count < 0 && count > -8 ? -count : Math.min(8, count < 0 ? 8 : count);
    String text = digits.substring(8 - shown);
    return Bytes.utf8(count < 0 ? text.toUpperCase(Locale.ROOT) : text);
  }
}
