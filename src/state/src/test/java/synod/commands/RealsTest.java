package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalDouble;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
  @CsvSource({"''", "' 1'", "1x", "nan", "0x10", "1e", "--1", "."})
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
