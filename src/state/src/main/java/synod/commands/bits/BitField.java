package synod.commands.bits;

import java.util.Arrays;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Decimal;

/** An integer of 1 to 64 bits at an offset of a string. One without a sign has 63 at most. */
record BitField(boolean isSigned, int width, long offset) {
  /** What becomes of a number that does not fit. */
  enum Overflow {
    WRAP,
    SAT,
    FAIL
  }

  /**
   * Reads a type such as {@code i16}, and an offset: in bits, or in such fields after a {@code #}.
   */
  static BitField parse(Bytes type, Bytes offset) {
    boolean isSigned = startsWith(type, 'i');
    long width = isSigned || startsWith(type, 'u') ? Decimal.parse(rest(type)).orElse(0) : 0;
    if (width < 1 || width > (isSigned ? Long.SIZE : Long.SIZE - 1)) {
      throw CommandError.of(
          "Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.");
    }
    return new BitField(
        isSigned,
        (int) width,
        startsWith(offset, '#') ? Bits.offset(rest(offset), (int) width) : Bits.offset(offset, 1));
  }

  private static boolean startsWith(Bytes argument, char letter) {
    return argument.size() > 0 && argument.array()[0] == letter;
  }

  private static Bytes rest(Bytes argument) {
    return Bytes.of(Arrays.copyOfRange(argument.array(), 1, argument.size()));
  }

  /** The offset of the first bit after the field. */
  long end() {
    return offset + width;
  }

  long get(Bits bits) {
    return wrap(bits.get(offset, width));
  }

  /** What the field holds of a number; empty if the write fails. */
  OptionalLong fit(long number, Overflow overflow) {
    // Redis takes a negative number for a very large one if the field has no sign.
    return wrap(number) == number
        ? OptionalLong.of(number)
        : outside(number, number >= 0 || !isSigned, overflow);
  }

  /** The same for a sum. */
  OptionalLong fitSum(long value, long amount, Overflow overflow) {
    long sum = value + amount;
    boolean fits = wrap(sum) == sum && ((value ^ sum) & (amount ^ sum)) >= 0;
    return fits ? OptionalLong.of(sum) : outside(sum, amount > 0, overflow);
  }

  private OptionalLong outside(long number, boolean isAbove, Overflow overflow) {
    long max = (1L << (isSigned ? width - 1 : width)) - 1;
    long min = isSigned ? -max - 1 : 0;
    return switch (overflow) {
      case WRAP -> OptionalLong.of(wrap(number));
      case SAT -> OptionalLong.of(isAbove ? max : min);
      case FAIL -> OptionalLong.empty();
    };
  }

  /** The number that the lowest bits stand for. */
  private long wrap(long number) {
    int unused = Long.SIZE - width;
    return isSigned ? number << unused >> unused : number << unused >>> unused;
  }
}
