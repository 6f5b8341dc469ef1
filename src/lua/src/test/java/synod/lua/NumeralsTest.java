package synod.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;

/** Numbers that are converted quickly are the same as those that are converted exactly. */
class NumeralsTest {
  private static final int MANY = 200_000;

  private final Random random = new Random(1);

  private double number(int at) {
    double some = random.nextInt(1_000_000) / Math.pow(10, random.nextInt(12));
    return switch (at % 4) {
      case 0 -> Double.longBitsToDouble(random.nextLong());
      case 1 -> some;
      case 2 -> some + 0.5 * Math.pow(10, -random.nextInt(14));
      default -> random.nextDouble() * Math.pow(10, random.nextInt(20) - 5);
    };
  }

  @Test
  @Tag("slow")
  void aNumberIsRoundedToTheNearestText() {
    for (int i = 0; i < MANY; i++) {
      double number = number(i);
      if (Double.isFinite(number)) {
        int digits = 1 + random.nextInt(Numerals.PRECISION);
        MathContext rounding = new MathContext(digits, RoundingMode.HALF_EVEN);
        BigDecimal written = new BigDecimal(Numerals.general(number, digits, false));

        assertEquals(0, written.compareTo(new BigDecimal(Math.abs(number)).round(rounding)));
      }
    }
  }

  @Test
  @Tag("slow")
  void aTextIsReadAsTheNearestNumber() {
    for (int i = 0; i < MANY; i++) {
      String text = new BigDecimal(number(4 * i + 1)).round(new MathContext(14)).toPlainString();
      String signed = (i % 2 == 0 ? "-" : "") + text;

      assertEquals(Double.valueOf(signed), Numerals.parse(Bytes.utf8(signed)), signed);
    }
  }
}
