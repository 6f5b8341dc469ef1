package synod.lua;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/** Numbers as text, as C reads and prints them. No locale plays a part. */
public final class Numerals {
  /** The digits of a number that the conversion to a string keeps. */
  public static final int PRECISION = 14;

  /** The least integer with more digits than that. */
  static final long FIRST_SHORTENED = 100_000_000_000_000L;

  /** The steps to write a number with a fraction that is neither small nor large. */
  static final int COST_OF_FRACTION = 20;

  /** Longer texts are no numbers. It bounds the time of a conversion. */
  private static final int MAX_LENGTH = 1000;

  private static final double LOG_OF_2 = 0.30102999566398120;

  /** The powers of ten that are exact. */
  private static final double[] POWERS = new double[23];

  static {
    POWERS[0] = 1;
    for (int power = 1; power < POWERS.length; power++) {
      POWERS[power] = 10 * POWERS[power - 1];
    }
  }

  /** Texts up to this length are read quickly, and most numbers are that short. */
  private static final int SHORT = 15;

  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");
  private static final Pattern HEXADECIMAL =
      Pattern.compile("[+-]?0[xX](\\p{XDigit}+\\.?\\p{XDigit}*|\\.\\p{XDigit}+)([pP][+-]?\\d+)?");

  private Numerals() {}

  /** The steps of a run for {@link #parse}. */
  static int costOfParsing(Bytes text) {
    int size = text.size();
    boolean isPlain = size <= SHORT && !Double.isNaN(plain(text.array(), 0, size));
    return isPlain ? 3 : size > MAX_LENGTH ? 0 : 60 + 3 * size;
  }

  /** The steps of a run for {@link #format}. Small and large numbers have long exact values. */
  static int costOfFormatting(double number) {
    int exponent = Math.abs(Math.getExponent(number));
    return number == (long) number ? 2 : exponent < 28 ? COST_OF_FRACTION : 90 + exponent;
  }

  /** The number that the text denotes, with blanks around it; null if it is none. */
  static @Nullable Double parse(Bytes text) {
    byte[] bytes = text.array();
    if (bytes.length > MAX_LENGTH) {
      return null;
    }
    int end = 0;
    while (end < bytes.length && bytes[end] != 0) {
      end++;
    }
    int start = 0;
    while (start < end && isBlank(bytes[start])) {
      start++;
    }
    while (start < end && isBlank(bytes[end - 1])) {
      end--;
    }
    if (start == end) {
      return null;
    }
    double plain = end - start <= SHORT ? plain(bytes, start, end) : Double.NaN;
    if (!Double.isNaN(plain)) {
      return plain;
    }
    return parse(new String(bytes, start, end - start, StandardCharsets.ISO_8859_1));
  }

  /**
   * The value of digits with an optional point and minus sign, or NaN for any other text. Both
   * numbers of the division are exact, so that its result is the nearest one (Clinger, How to read
   * floating point numbers accurately, 1990).
   */
  private static double plain(byte[] text, int start, int end) {
    boolean isNegative = start < end && text[start] == '-';
    long digits = 0;
    int count = 0;
    int point = -1;
    for (int at = isNegative ? start + 1 : start; at < end; at++) {
      int digit = text[at] - '0';
      if (digit >= 0 && digit <= 9) {
        digits = 10 * digits + digit;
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
    double value = point < 0 ? digits : digits / POWERS[count - point];
    return isNegative ? -value : value;
  }

  private static @Nullable Double parse(String text) {
    if (DECIMAL.matcher(text).matches()) {
      return Double.valueOf(text);
    }
    if (HEXADECIMAL.matcher(text).matches()) {
      return Double.valueOf(text.indexOf('p') < 0 && text.indexOf('P') < 0 ? text + "p0" : text);
    }
    boolean isNegative = text.startsWith("-");
    String word = isNegative || text.startsWith("+") ? text.substring(1) : text;
    if (word.equalsIgnoreCase("inf") || word.equalsIgnoreCase("infinity")) {
      return isNegative ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    return word.equalsIgnoreCase("nan") ? Double.NaN : null;
  }

  public static boolean isBlank(int character) {
    return character == ' ' || (character >= '\t' && character <= '\r');
  }

  /** The text of a number, as {@code tostring} returns it. */
  public static String format(double number) {
    return format(number, PRECISION);
  }

  /** As C prints the number with {@code %.<precision>g}. */
  public static String format(double number, int precision) {
    long integer = (long) number;
    long limit = precision == PRECISION ? FIRST_SHORTENED : 10;
    if (integer == number && Math.abs(integer) < limit && integer != 0) {
      return Long.toString(integer);
    }
    return (isNegative(number) ? "-" : "") + general(number, precision, false);
  }

  /** Whether C prints a sign. Each NaN is printed as "-nan", as on x86-64. */
  public static boolean isNegative(double number) {
    return number < 0 || Double.isNaN(number) || 1 / number < 0;
  }

  /** Without its sign, as {@code %g}; all digits stay if the flag {@code #} is set. */
  public static String general(double number, int digits, boolean keepsZeros) {
    if (!Double.isFinite(number)) {
      return special(number);
    }
    int precision = Math.max(1, digits);
    BigDecimal rounded = rounded(number, precision);
    int exponent = number == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
    boolean isShort = exponent >= -4 && exponent < precision;
    String text =
        isShort
            ? rounded.setScale(precision - 1 - exponent, RoundingMode.UNNECESSARY).toPlainString()
            : exponential(number, precision - 1, keepsZeros);
    if (keepsZeros) {
      return isShort && text.indexOf('.') < 0 ? text + "." : text;
    }
    int end = isShort ? text.length() : text.indexOf('e');
    int last = end;
    if (text.indexOf('.') >= 0) {
      while (text.charAt(last - 1) == '0') {
        last--;
      }
      last -= text.charAt(last - 1) == '.' ? 1 : 0;
    }
    return text.substring(0, last) + text.substring(end);
  }

  /** Without its sign, as {@code %f}. */
  public static String fixed(double number, int decimals, boolean keepsPoint) {
    if (!Double.isFinite(number)) {
      return special(number);
    }
    String text =
        new BigDecimal(Math.abs(number)).setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
    return keepsPoint && decimals == 0 ? text + "." : text;
  }

  /** Without its sign, as {@code %e}. */
  public static String exponential(double number, int decimals, boolean keepsPoint) {
    if (!Double.isFinite(number)) {
      return special(number);
    }
    BigDecimal rounded = rounded(number, decimals + 1);
    int exponent = number == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
    String digits = rounded.unscaledValue().toString();
    digits += "0".repeat(Math.max(0, decimals + 1 - digits.length()));
    String point = decimals > 0 || keepsPoint ? "." : "";
    String size = String.valueOf(Math.abs(exponent));
    return digits.charAt(0)
        + point
        + digits.substring(1)
        + (exponent < 0 ? "e-" : "e+")
        + (size.length() < 2 ? "0" : "")
        + size;
  }

  private static BigDecimal rounded(double number, int precision) {
    double positive = Math.abs(number);
    int decimals = precision - 1 - (int) Math.floor(Math.getExponent(positive) * LOG_OF_2);
    if (precision <= PRECISION && decimals > 0 && decimals < POWERS.length) {
      decimals -= positive * POWERS[decimals] >= POWERS[precision] ? 1 : 0;
      double scaled = positive * POWERS[decimals];
      double digits = Math.floor(scaled);
      double fraction = scaled - digits;
      // The product is off by 0.012 at most, so the fraction tells how to round unless it is a
      // half.
      digits += fraction > 0.5 ? 1 : 0;
      if (Math.abs(fraction - 0.5) > 0.02
          && digits >= POWERS[precision - 1]
          && digits < POWERS[precision]) {
        return BigDecimal.valueOf((long) digits, decimals);
      }
    }
    return new BigDecimal(Math.abs(number))
        .round(new MathContext(precision, RoundingMode.HALF_EVEN));
  }

  private static String special(double number) {
    return Double.isNaN(number) ? "nan" : "inf";
  }
}
