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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Numbers, switches, times and sizes. A text counts as much as a number, since the environment has
 * only texts: {@code client-port = ${PORT}}.
 */
final class Quantities {
  /** HOCON would read "100" as milliseconds or bytes, and "NaN s" as 0. */
  private static final Pattern WITH_UNIT = Pattern.compile("[0-9.]+\\h*[A-Za-z]+");

  private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3})\\h*%");

  private static final List<String> SIZE_UNITS = List.of("B", "KiB", "MiB", "GiB");

  /** Ends the allowed values of a setting that has a unit. */
  static final String UNITS = " (units are case-sensitive)";

  private Quantities() {}

  /** The text of a value, without spaces around it. Empty for a list or an object. */
  static Optional<String> word(ConfigValue value) {
    ConfigValueType type = value.valueType();
    return type == ConfigValueType.LIST || type == ConfigValueType.OBJECT
        ? Optional.empty()
        : Optional.of(String.valueOf(value.unwrapped()).strip());
  }

  /** {@link Config#getInt} would read 1.5 as 1. */
  static Optional<Integer> whole(ConfigValue value) {
    try {
      return word(value).map(text -> new BigDecimal(text).intValueExact());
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
    return parse(word(value).filter(WITH_UNIT.asMatchPredicate()), Quantities::duration);
  }

  static Optional<Long> size(ConfigValue value) {
    return parse(word(value).filter(WITH_UNIT.asMatchPredicate()), Quantities::size);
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
