package synod.commands;

import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * The long double of x86, with which Redis calculates {@code INCRBYFLOAT}: a binary number with a
 * mantissa of 64 bits. Its exponent is wide enough for all numbers that {@link Reals} reads.
 */
final class LongDouble {
  private static final int BITS = 64;
  private static final BigInteger FIVE = BigInteger.valueOf(5);

  private LongDouble() {}

  /** The steps of a script for one term of a sum. The time grows with the square of its digits. */
  static long costOf(BigDecimal term) {
    long digits = (long) term.precision() + Math.abs(term.scale());
    return 400 + 10 * digits + digits * digits / 20;
  }

  /** The exact value of the sum. */
  static BigDecimal add(BigDecimal one, BigDecimal other) {
    return nearest(nearest(one).add(nearest(other)));
  }

  /** Rounds to the nearest long double, and a tie to the even one (IEEE 754, 4.3.1). */
  private static BigDecimal nearest(BigDecimal number) {
    BigDecimal plain = number.scale() < 0 ? number.setScale(0) : number;
    BigInteger top = plain.unscaledValue().abs();
    BigInteger bottom = BigInteger.TEN.pow(plain.scale());
    int shift = BITS - (top.bitLength() - bottom.bitLength());
    if (top.shiftLeft(Math.max(0, shift)).divide(bottom.shiftLeft(Math.max(0, -shift))).bitLength()
        > BITS) {
      shift--;
    }
    BigInteger mantissa =
        quotient(top.shiftLeft(Math.max(0, shift)), bottom.shiftLeft(Math.max(0, -shift)));
    BigDecimal size =
        shift > 0
            ? new BigDecimal(mantissa.multiply(FIVE.pow(shift)), shift)
            : new BigDecimal(mantissa.shiftLeft(-shift));
    return number.signum() < 0 ? size.negate() : size;
  }

  private static BigInteger quotient(BigInteger top, BigInteger bottom) {
    BigInteger[] parts = top.divideAndRemainder(bottom);
    int rest = parts[1].shiftLeft(1).compareTo(bottom);
    return rest > 0 || (rest == 0 && parts[0].testBit(0)) ? parts[0].add(BigInteger.ONE) : parts[0];
  }
}
