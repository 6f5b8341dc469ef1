package synod.commands;

import synod.base.Bytes;

/**
 * Versions and fencing tokens as clients see them. Lua and JavaScript keep each number in a double,
 * which is exact only below {@link #FIRST_INEXACT} (rule 52).
 *
 * <p>A store that has passed that limit gives only odd versions. Each double of that size is even,
 * and so is its shortest decimal form. Therefore a rounded version never equals a real one.
 */
public final class Versions {
  /** 2^53. A double holds this number, but also rounds the next one to it. */
  public static final long FIRST_INEXACT = 1L << 53;

  private Versions() {}

  /** Reads a version or a token. Lua writes a number of many digits with an exponent. */
  public static long parse(Bytes argument) {
    return Decimal.parse(argument)
        .orElseThrow(() -> hasExponent(argument) ? rounded() : CommandError.notAnInteger());
  }

  private static boolean hasExponent(Bytes argument) {
    return argument.size() < 32 && argument.utf8().matches("[1-9](\\.[0-9]+)?e\\+1[4-8]");
  }

  /** Refuses an argument that a double has made of the actual version. */
  public static void requireUnrounded(long given, long actual) {
    boolean isOfDouble = given >= FIRST_INEXACT && given % 2 == 0;
    if (isOfDouble && given != actual && Double.compare((double) given, (double) actual) == 0) {
      throw rounded();
    }
  }

  private static CommandError rounded() {
    return CommandError.of(
        "the version or token was rounded by a floating-point number: keep all of its digits in a"
            + " string or a 64-bit integer");
  }

  /** Replaces each integer that a double would round by a string. */
  static Reply exact(Reply reply) {
    if (reply instanceof Reply.Int integer && integer.value() >= FIRST_INEXACT) {
      return Reply.text(Long.toString(integer.value()));
    }
    return reply instanceof Reply.Array array
        ? new Reply.Array(array.items().stream().map(Versions::exact).toList())
        : reply;
  }
}
