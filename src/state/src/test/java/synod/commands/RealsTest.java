package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.commands.legacy.ByLevel;
import synod.store.StateMachineFixture;

/** Numbers have the same text on every JVM. */
class RealsTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "-0, -0",
    "3.0, 3",
    "0.1, 0.1",
    "-1.5, -1.5",
    "1e16, 10000000000000000",
    "1e17, 100000000000000000",
    "1e19, 1e+19",
    "12345678901234e7, 123456789012340000000",
    "1.25e-7, 1.25e-7",
    "0.00001234, 0.00001234",
    "0.000001234, 1.234e-6",
    "33533.82154687956, 33533.82154687956",
    "0.0001, 0.0001",
    "2e-323, 2e-323",
    "1.7976931348623157e308, 1.7976931348623157e+308",
    "inf, inf",
    "-Infinity, -inf"
  })
  void writesTheShortestText(String number, String text) {
    assertEquals(text, Reals.text(Reals.parse(Bytes.utf8(number)).orElseThrow()));
  }

  @ParameterizedTest
  @CsvSource({"1e17, 1e+17", "1.25e-7, 1.25e-07", "0.00001234, 0.00001234"})
  void olderLevelsKeepTheirText(double number, String text) {
    assertEquals(text, ByLevel.dialect(Rules.of(Level.EDGE_CASES - 1)).text(number));
  }

  @ParameterizedTest
  @CsvSource({
    "10.5, 0.1, 10.6, 10.6",
    "1000.1, 0.2, 1000.29999999999999999, 1000.3",
    "9223372036854775807, 0.5, 9223372036854775807.5, 9223372036854775808",
    "0, 1e30, 1000000000000000000024696061952, 1000000000000000000000000000000"
  })
  void addsAsRedisDoesOnX86(String number, String amount, String sum, String oldSum) {
    assertEquals(sum, sumAt(Level.NEWEST, number, amount));
    assertEquals(oldSum, sumAt(Level.EDGE_CASES - 1, number, amount));
  }

  private static String sumAt(int level, String number, String amount) {
    StateMachineFixture state = new StateMachineFixture();
    state.applyAt(level, StateMachineFixture.put("k", number));
    return StateMachineFixture.shown(
        state.applyAt(level, 0, StateMachineFixture.arguments("incrbyfloat", "k", amount)));
  }

  @ParameterizedTest
  @CsvSource({"''", "' 1'", "1x", "nan", "0x10", "1e", "--1", ".", "-", "-.", "1.2.3", "1-"})
  void refusesWhatIsNoNumber(String text) {
    assertEquals(OptionalDouble.empty(), Reals.parse(Bytes.utf8(text)));
  }

  @Test
  @Tag("slow")
  void readsBackWhatItWrites() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 100_000; i++) {
      double number = Double.longBitsToDouble(random.nextLong());
      if (!Double.isNaN(number)) {
        assertEquals(OptionalDouble.of(number), Reals.parse(Bytes.utf8(Reals.text(number))));
      }
    }
  }

  @Test
  void roundsAsBigDecimalsDo() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < Integer.getInteger("reals.count", 20_000); i++) {
      double number = nearAnEdge(random) * (random.nextBoolean() ? 1 : -1);
      int decimals = random.nextInt(Reals.DIGITS + 1);
      BigDecimal rounded = new BigDecimal(number).setScale(decimals, RoundingMode.HALF_EVEN);

      assertEquals(shortest(number), Reals.shortest(number));
      assertEquals(rounded, Reals.rounded(number, decimals));
      assertEquals(OptionalDouble.of(rounded.doubleValue()), parse(rounded.toPlainString()));
      assertEquals(OptionalDouble.of(number), parse(Reals.text(number)));
    }
  }

  /** Any number, a short decimal, a tie, or a neighbor of a power of two or ten. */
  private static double nearAnEdge(SplittableRandom random) {
    double decade = Double.parseDouble("1e" + random.nextInt(-8, 20));
    double number =
        switch (random.nextInt(5)) {
          case 0 -> random.nextDouble(1, 10) * decade;
          case 1 -> random.nextInt(1, 100_000) / decade;
          case 2 -> Math.scalb((double) (1 | random.nextLong() >>> 11), random.nextInt(-9, 0));
          case 3 -> Math.scalb((double) random.nextInt(1, 9), random.nextInt(-30, 65));
          default -> decade;
        };
    return random.nextBoolean() ? number : number + random.nextInt(-9, 10) * Math.ulp(number) / 2;
  }

  private static BigDecimal shortest(double number) {
    for (int digits = 15; ; digits++) {
      MathContext context = new MathContext(digits, RoundingMode.HALF_EVEN);
      BigDecimal rounded = new BigDecimal(number).round(context);
      if (rounded.doubleValue() == number) {
        return rounded.stripTrailingZeros();
      }
    }
  }

  private static OptionalDouble parse(String text) {
    return Reals.parse(Bytes.utf8(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "5.",
        ".5",
        "-.5",
        "-0.0",
        "007.50",
        "9007199254740993",
        "900719925474099.3",
        "9999999999999999999",
        ".000000000000000001"
      })
  void readsAsTheJdkDoes(String text) {
    assertEquals(OptionalDouble.of(Double.parseDouble(text)), parse(text));
  }

  /** A sign takes the way through a decimal. Beyond 2^53 both ways have to round alike. */
  @Test
  void aWholeNumberIsTheSameWithAPlusSign() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 20_000; i++) {
      String digits = "0".repeat(i % 3) + (random.nextLong() >>> random.nextInt(1, 64));

      assertEquals(Reals.parse(Bytes.utf8("+" + digits)), Reals.parse(Bytes.utf8(digits)), digits);
    }
  }
}
