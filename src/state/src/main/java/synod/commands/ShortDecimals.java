package synod.commands;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between doubles and decimals whose digits fit into a long. The arithmetic is exact, so
 * the results are those of {@link Reals} with its much slower big integers.
 *
 * <p>A double is {@code mantissa * 2^(exponent - 52)}. Its digits up to the decimal {@code d} are
 * therefore {@code mantissa * 5^d / 2^shift}, with {@code shift = 52 - exponent - d}.
 */
final class ShortDecimals {
  private static final int FRACTION_BITS = 52;

  /** A long holds any number with so many digits. */
  private static final int MAX_DIGITS = 18;

  /** The binary exponents for {@link #shortest}: from about 10^-5 to 10^14. */
  private static final int MIN_EXPONENT = -17;

  private static final int MAX_EXPONENT = 46;

  /** 5^0 to 5^22, which are all that a double holds exactly. */
  private static final long[] FIVES = LongStream.iterate(1, power -> 5 * power).limit(23).toArray();

  private ShortDecimals() {}

  /** Reads a few digits with an optional minus sign and point. Returns NaN for any other text. */
  static double parse(byte[] text) {
    boolean isNegative = text.length > 0 && text[0] == '-';
    long digits = 0;
    int count = 0;
    int point = -1;
    for (int at = isNegative ? 1 : 0; at < text.length; at++) {
      if (text[at] >= '0' && text[at] <= '9' && count < MAX_DIGITS) {
        digits = 10 * digits + (text[at] - '0');
        count++;
      } else if (text[at] == '.' && point < 0) {
        point = count;
      } else {
        return Double.NaN;
      }
    }
    if (count == 0) {
      return Double.NaN;
    }
    int decimals = point < 0 ? 0 : count - point;
    if (decimals > 0 && digits > 2L << FRACTION_BITS) { // the division would round a second time
      return Double.parseDouble(new String(text, StandardCharsets.US_ASCII));
    }
    double size = (double) digits / powerOfTen(decimals);
    return isNegative ? -size : size;
  }

  /**
   * Rounds to the fewest digits, from 15 on, that read as the same number. Returns null if the
   * number is very small or large.
   */
  static @Nullable BigDecimal shortest(double number) {
    int exponent = Math.getExponent(number);
    if (exponent < MIN_EXPONENT || exponent > MAX_EXPONENT) {
      return null;
    }
    // This gives 14 or 15 digits. If 14 read as the number, then the 15th is a zero.
    int decimals = 14 - (int) Math.floor((exponent + 1) * 0.30103); // log10(2)
    while (!readsBack(number, decimals)) { // 17 digits always do
      decimals++;
    }
    return decimal(number, decimals);
  }

  /** Rounds to at most 22 decimals. Returns null if the number is too small or large for that. */
  static @Nullable BigDecimal rounded(double number, int decimals) {
    int shift = shift(number, decimals);
    boolean fits =
        shift > 0 && shift < Long.SIZE - 1 && Math.abs(number) * powerOfTen(decimals) < 9e18;
    return fits ? decimal(number, decimals) : null;
  }

  private static BigDecimal decimal(double number, int decimals) {
    long digits = digits(number, decimals);
    return BigDecimal.valueOf(number < 0 ? -digits : digits, decimals);
  }

  /**
   * Whether the rounding moves the number by less than half the distance to the next double. Below
   * a power of two that distance is smaller, but the first digits that are tried hold such a number
   * exactly. Both products may overflow, since their difference is small.
   */
  private static boolean readsBack(double number, int decimals) {
    long rounded = digits(number, decimals) << shift(number, decimals);
    return 2 * Math.abs(rounded - mantissa(number) * FIVES[decimals]) < FIVES[decimals];
  }

  /** The digits up to this decimal, without a sign. A tie goes to the even number. */
  private static long digits(double number, int decimals) {
    int shift = shift(number, decimals);
    long high = Math.multiplyHigh(mantissa(number), FIVES[decimals]);
    long low = mantissa(number) * FIVES[decimals];
    long whole = (high << (Long.SIZE - shift)) | (low >>> shift);
    long rest = low & ((1L << shift) - 1);
    long half = 1L << (shift - 1);
    return rest + (whole & 1) > half ? whole + 1 : whole;
  }

  private static int shift(double number, int decimals) {
    return FRACTION_BITS - Math.getExponent(number) - decimals;
  }

  private static long mantissa(double number) {
    long leadingBit = 1L << FRACTION_BITS;
    return leadingBit | (Double.doubleToLongBits(number) & (leadingBit - 1));
  }

  private static double powerOfTen(int exponent) {
    return (double) FIVES[exponent] * (double) (1L << exponent);
  }
}
