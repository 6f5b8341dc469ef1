package synod.commands;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import synod.base.Bytes;
import synod.lua.Lua;

/**
 * Floating-point numbers as Redis reads and writes them. The text of a number may get into the
 * state, so it must not depend on the JVM: {@link Double#toString} changed with Java 19.
 */
public final class Reals {
  /** Longer texts are no numbers: to read them would take more time than their length is worth. */
  private static final int MAX_LENGTH = 400;

  /** So many digits tell any two doubles apart. */
  public static final int DIGITS = 17;

  /** Redis writes all digits of an integer up to this size. */
  private static final double MAX_PLAIN_INTEGER = 0x1p62;

  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?([0-9]+[.]?[0-9]*|[.][0-9]+)(e[+-]?[0-9]{1,3})?");

  private Reals() {}

  /** Returns empty for NaN and for what is no number. */
  public static OptionalDouble parse(Bytes text) {
    double plain = ShortDecimals.parse(text.array());
    if (!Double.isNaN(plain)) {
      return OptionalDouble.of(plain);
    }
    String number = lowerCase(text);
    return switch (number) {
      case "inf", "+inf", "infinity", "+infinity" -> OptionalDouble.of(Double.POSITIVE_INFINITY);
      case "-inf", "-infinity" -> OptionalDouble.of(Double.NEGATIVE_INFINITY);
      default ->
          decimal(number)
              .map(value -> signed(value, number))
              .filter(Double::isFinite)
              .map(OptionalDouble::of)
              .orElse(OptionalDouble.empty());
    };
  }

  private static String lowerCase(Bytes text) {
    return text.size() > MAX_LENGTH ? "" : text.utf8().toLowerCase(Locale.ROOT);
  }

  /** Decimals have no -0. */
  private static double signed(BigDecimal value, String text) {
    return value.signum() == 0 && text.startsWith("-") ? -0.0 : value.doubleValue();
  }

  private static Optional<BigDecimal> decimal(String number) {
    if (!DECIMAL.matcher(number).matches()) {
      return Optional.empty();
    }
    return Optional.of(new BigDecimal(number.endsWith(".") ? number + "0" : number));
  }

  /** The steps of a script for {@link #text}, which tries several numbers of digits. */
  public static int costOf(double number) {
    return 3 * Lua.costOfText(number);
  }

  /** The shortest text that reads as the same number. */
  public static String text(double number) {
    if (Double.isNaN(number)) {
      return "-nan";
    }
    if (Double.isInfinite(number)) {
      return number > 0 ? "inf" : "-inf";
    }
    if (number == Math.rint(number) && Math.abs(number) <= MAX_PLAIN_INTEGER) {
      return number == 0 && 1 / number < 0 ? "-0" : Long.toString((long) number);
    }
    return compact(shortest(number));
  }

  /** The fewest digits that read as the same finite number. */
  public static BigDecimal shortest(double number) {
    BigDecimal digits = ShortDecimals.shortest(number);
    return (digits != null ? digits : shortestOfAnySize(number)).stripTrailingZeros();
  }

  private static BigDecimal shortestOfAnySize(double number) {
    BigDecimal exact = new BigDecimal(number);
    BigDecimal rounded = exact;
    int fewest = Math.abs(number) < Double.MIN_NORMAL ? 1 : DIGITS - 2;
    for (int digits = fewest; digits <= DIGITS; digits++) {
      rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
      if (rounded.doubleValue() == number) {
        break;
      }
    }
    return rounded;
  }

  /** Rounds a finite number to at most {@link #DIGITS} decimals. A tie goes to the even digit. */
  public static BigDecimal rounded(double number, int decimals) {
    BigDecimal digits = ShortDecimals.rounded(number, decimals);
    return digits != null
        ? digits
        : new BigDecimal(number).setScale(decimals, RoundingMode.HALF_EVEN);
  }

  /**
   * Redis writes up to 7 zeros after the digits. It gives some long fractions an exponent, such as
   * 3.353382154687956e+4; clients of Synod have always got these without one.
   */
  private static String compact(BigDecimal number) {
    boolean isPlain =
        number.scale() <= 0 ? number.scale() >= -7 : exponent(number) >= -5 || number.scale() < 7;
    return isPlain ? number.toPlainString() : scientific(number, "%d");
  }

  public static int exponent(BigDecimal number) {
    return number.precision() - number.scale() - 1;
  }

  public static String scientific(BigDecimal number, String formatOfExponent) {
    int exponent = exponent(number);
    String digits = number.unscaledValue().abs().toString();
    String fraction = digits.length() > 1 ? "." + digits.substring(1) : "";
    String sign = number.signum() < 0 ? "-" : "";
    String power = String.format(Locale.ROOT, formatOfExponent, Math.abs(exponent));
    return sign + digits.charAt(0) + fraction + (exponent < 0 ? "e-" : "e+") + power;
  }

  /** Returns empty for what has no end and for what is no number. */
  public static Optional<BigDecimal> finite(Bytes text) {
    return decimal(lowerCase(text));
  }

  /**
   * Reads a number to add.
   *
   * @param infinite the error if it has no end
   */
  public static BigDecimal finite(Bytes amount, String infinite) {
    return finite(amount)
        .orElseThrow(() ->
            CommandError.of(parse(amount).isPresent() ? infinite : "value is not a valid float"));
  }

  /** Writes a sum as Redis does: with at most 17 digits after the point, and no exponent. */
  public static Bytes plain(BigDecimal exact) {
    BigDecimal sum = exact.setScale(DIGITS, RoundingMode.HALF_EVEN);
    return Bytes.utf8(sum.signum() == 0 ? "0" : sum.stripTrailingZeros().toPlainString());
  }
}
