package synod.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Numbers, switches, times and sizes. A text counts as much as a number, since the environment has
 * only texts: {@code client-port = ${PORT}}.
 */
final class Quantities {
  /** HOCON would read "100" as milliseconds or bytes, and "NaN s" as 0. */
  private static final Pattern WITH_UNIT = Pattern.compile("([0-9.]+)\\h*([A-Za-z]+)");

  /** In many countries, this point separates thousands. */
  private static final Pattern GROUPED =
      Pattern.compile("\\+?([1-9][0-9]{0,2})\\.([0-9]{3})\\h*([A-Za-z]*)");

  /** HOCON has these units only as kB, MB and so on, for powers of 1000. Redis means 1024. */
  private static final Pattern OF_REDIS =
      Pattern.compile("([0-9.]+)\\h*(?!kB|[MGT]B)(?i:([kmgt])b)");

  private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3})\\h*%");

  private static final List<String> SIZE_UNITS = List.of("B", "KiB", "MiB", "GiB");

  private Quantities() {}

  /** The text of a value, without spaces around it. Empty for a list or an object. */
  static Optional<String> word(ConfigValue value) {
    ConfigValueType type = value.valueType();
    return type == ConfigValueType.LIST || type == ConfigValueType.OBJECT
        ? Optional.empty()
        : Optional.of(String.valueOf(value.unwrapped()).strip());
  }

  /** Like {@link #word}, but a number has the digits that the file has. */
  static Optional<String> written(ConfigValue value) {
    return value.valueType() == ConfigValueType.NUMBER
        ? Optional.of(value.atKey("x").getString("x"))
        : word(value);
  }

  /** For a number or a unit with two meanings, a spelling that has only one for each. */
  static List<String> meanings(ConfigValue value) {
    String text = written(value).orElse("");
    Matcher grouped = GROUPED.matcher(text);
    if (grouped.matches()) {
      String unit = (" " + grouped.group(3)).stripTrailing();
      BigDecimal fraction =
          new BigDecimal(grouped.group(1) + "." + grouped.group(2)).stripTrailingZeros();
      return List.of(
          grouped.group(1) + grouped.group(2) + unit,
          fraction.toPlainString() + (fraction.scale() == 3 ? "0" : "") + unit);
    }
    Matcher size = OF_REDIS.matcher(text);
    if (size.matches()) {
      String prefix = size.group(1) + " " + size.group(2).toUpperCase(Locale.ROOT);
      return List.of(prefix + "iB", prefix.replace('K', 'k') + "B");
    }
    return List.of();
  }

  private static Optional<String> unambiguous(ConfigValue value) {
    return written(value).filter(_ -> meanings(value).isEmpty());
  }

  /** {@link Config#getInt} would read 1.5 as 1. */
  static Optional<Integer> whole(ConfigValue value) {
    try {
      return unambiguous(value).map(text -> new BigDecimal(text).intValueExact());
    } catch (NumberFormatException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  static Optional<Boolean> flag(ConfigValue value) {
    return parse(word(value), text -> asKey(text.toLowerCase(Locale.ROOT)).getBoolean("x"));
  }

  /** The number before a percent sign. */
  static Optional<Integer> percent(ConfigValue value) {
    return word(value)
        .map(PERCENT::matcher)
        .filter(Matcher::matches)
        .map(matcher -> Integer.valueOf(matcher.group(1)));
  }

  static Optional<Duration> duration(ConfigValue value) {
    return parse(withUnit(value, unit -> unit.toLowerCase(Locale.ROOT)), Quantities::duration);
  }

  static Optional<Long> size(ConfigValue value) {
    return parse(withUnit(value, Quantities::sizeUnit), Quantities::size);
  }

  /** {@code spelling} gives a unit the letter case that HOCON requires. */
  private static Optional<String> withUnit(ConfigValue value, UnaryOperator<String> spelling) {
    return unambiguous(value)
        .map(WITH_UNIT::matcher)
        .filter(Matcher::matches)
        .map(parts -> parts.group(1) + " " + spelling.apply(parts.group(2)));
  }

  private static String sizeUnit(String unit) {
    if (unit.matches("(?i)[kmgt]ib?")) {
      return unit.substring(0, 1).toUpperCase(Locale.ROOT) + "iB";
    }
    return unit.length() > 2 ? unit.toLowerCase(Locale.ROOT) : unit;
  }

  static Duration duration(String text) {
    return asKey(text).getDuration("x");
  }

  static long size(String text) {
    return asKey(text).getBytes("x");
  }

  private static Config asKey(String text) {
    return ConfigValueFactory.fromAnyRef(text).atKey("x");
  }

  private static <T> Optional<T> parse(Optional<String> text, Function<String, T> parser) {
    try {
      return text.map(parser);
    } catch (ConfigException e) {
      return Optional.empty();
    }
  }

  static String show(Duration duration) {
    long millis = duration.toMillis();
    if (duration.toNanosPart() % 1_000_000 != 0) {
      return duration.toNanos() / 1000 + " us";
    }
    return millis >= 10_000 && millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
  }

  /** In the largest unit that divides the size. */
  static String show(long bytes) {
    long left = bytes;
    int unit = 0;
    while (left > 0 && left % 1024 == 0 && unit < 3) {
      left /= 1024;
      unit++;
    }
    return left + " " + SIZE_UNITS.get(unit);
  }
}
