package synod.commands;

import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import synod.base.Bytes;

/**
 * Decimal 64-bit integers as Redis reads and writes them ({@code string2ll} in its util.c): an
 * optional minus, then digits without a leading zero. Every number has exactly one text.
 */
public final class Decimal {
  private Decimal() {}

  /** Returns empty if the text is not such a number. */
  public static OptionalLong parse(Bytes text) {
    byte[] bytes = text.array();
    int first = bytes.length > 0 && bytes[0] == '-' ? 1 : 0;
    int digits = bytes.length - first;
    if (digits == 0 || digits > 19 || (bytes[first] == '0' && bytes.length > 1)) {
      return OptionalLong.empty();
    }
    long size = 0;
    for (int at = first; at < bytes.length; at++) {
      if (bytes[at] < '0' || bytes[at] > '9') {
        return OptionalLong.empty();
      }
      size = 10 * size + (bytes[at] - '0');
    }
    // 19 digits fit into 64 bits, so a number that is too large gets the wrong sign.
    boolean isNegative = first == 1;
    long number = isNegative ? -size : size;
    return (number < 0) == isNegative ? OptionalLong.of(number) : OptionalLong.empty();
  }

  /** Reads 64 bits without a sign. This text may begin with {@code +} or with zeros. */
  public static OptionalLong parseUnsigned(Bytes text) {
    try {
      return text.size() > 21
          ? OptionalLong.empty()
          : OptionalLong.of(
              Long.parseUnsignedLong(new String(text.array(), StandardCharsets.ISO_8859_1)));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  /** Throws a {@link CommandError} on overflow. */
  public static long add(long number, long amount) {
    long sum = number + amount;
    if (((number ^ sum) & (amount ^ sum)) < 0) {
      throw CommandError.of("increment or decrement would overflow");
    }
    return sum;
  }

  public static Bytes write(long number) {
    int digits = 1;
    for (long rest = number / 10; rest != 0; rest /= 10) {
      digits++;
    }
    byte[] text = new byte[digits + (number < 0 ? 1 : 0)];
    text[0] = '-';
    long rest = number;
    for (int at = text.length - 1; digits-- > 0; at--, rest /= 10) {
      text[at] = (byte) ('0' + Math.abs(rest % 10));
    }
    return Bytes.of(text);
  }
}
