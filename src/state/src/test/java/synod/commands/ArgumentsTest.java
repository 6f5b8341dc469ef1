package synod.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.base.Bytes;

class ArgumentsTest {
  private static Arguments of(String argument) {
    return new Arguments(List.of(Bytes.utf8(argument)));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, -1, 90, -90, Long.MAX_VALUE, Long.MIN_VALUE, Long.MIN_VALUE + 1})
  void readsIntegersOf64Bits(long number) {
    assertEquals(number, of(Long.toString(number)).integer(0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "-", "-0", "00", "01", "-01", "+1", "--1", " 1", "1/", "1:", "1.0", "\u0661"})
  void anIntegerHasOnlyOneText(String text) {
    assertThrows(CommandError.class, () -> of(text).integer(0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "9223372036854775808",
        "-9223372036854775809",
        "9999999999999999999",
        "-9999999999999999999",
        "18446744073709551617"
      })
  void refusesAnIntegerBeyond64Bits(String text) {
    assertThrows(CommandError.class, () -> of(text).integer(0));
  }
}
