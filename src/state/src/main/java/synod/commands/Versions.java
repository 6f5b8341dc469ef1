package synod.commands;

import synod.base.Bytes;

/**
 * Versions and fencing tokens as clients see them. Lua and JavaScript keep each number in a double,
 * which is exact only below {@link #FIRST_INEXACT} (rule 52).
 *
 * <p>A store that has passed that limit gives only odd versions. Each double of that size is even,
 * and so is each decimal form of it. Therefore a rounded version never equals a real one.
 */
public final class Versions {
  /** 2^53. A double holds this number, but also rounds the next one to it. */
  public static final long FIRST_INEXACT = 1L << 53;

  /**
   * node-redis and ioredis round again after each digit that they read. So their result is up to
   * 3.8 doubles away from the number, in either direction.
   */
  private static final int DOUBLES_IN_GAP = 8;

  private Versions() {}

  /**
   * The distance at which a greater version is greater for each client that rounds both; 0 for an
   * exact version. It is at most 8,192.
   */
  public static long gapAfter(long version) {
    // The greater version may lie beyond a power of two, where doubles are twice as far apart.
    return version < FIRST_INEXACT ? 0 : DOUBLES_IN_GAP * (long) Math.ulp(version * 1.000001);
  }

  /** Reads a version or a token. Lua writes a number of many digits with an exponent. */
  public static long parse(Bytes argument) {
    return Decimal.parse(argument)
        .orElseThrow(() -> hasExponent(argument) ? rounded() : CommandError.notAnInteger());
  }

  private static boolean hasExponent(Bytes argument) {
    return argument.size() < 32 && argument.utf8().matches("[1-9](\\.[0-9]+)?e\\+1[4-8]");
  }

  /**
   * Whether the number can be a rounded version, with all of its digits or with fewer ones. Below
   * 2^54, an odd number lies midway between two doubles, and is rounded to the multiple of 4.
   */
  public static boolean mayBeRounded(long given) {
    boolean isDouble = (long) (double) given == given && given % 4 == 0;
    return given >= FIRST_INEXACT && (isDouble || given % 10 == 0);
  }

  public static CommandError rounded() {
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
