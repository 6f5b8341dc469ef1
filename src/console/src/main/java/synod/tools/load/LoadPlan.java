package synod.tools.load;

import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * The parameters of a run.
 *
 * @param valueBytes the size of each value
 */
public record LoadPlan(Kind kind, int clients, int seconds, int valueBytes) {
  public static final int MAX_CLIENTS = 1024;
  public static final int MAX_SECONDS = 3600;

  /** The largest value that a replica accepts by default. */
  public static final int MAX_VALUE_BYTES = 1 << 20;

  public static final int MAX_KEYS = 10_000;

  /** The prefix of all keys of the load generator. */
  public static final String KEY_PREFIX = "synod:load:";

  static final int KEY_DIGITS = 5;

  private static final int MAX_STORED_BYTES = 64 << 20;
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int MAX_INTERVALS = 1200;

  /** The requests that the clients send. */
  public enum Kind {
    PUT,
    GET,
    /** Puts and gets at random, half of each. */
    MIX;

    /** Whether the keys must exist before the run. */
    public boolean reads() {
      return this != PUT;
    }

    boolean isNextPut(SplittableRandom random) {
      return this == PUT || (this == MIX && random.nextBoolean());
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The number of keys, which is lower for large values: all values take 64 MiB at most. */
  public int keys() {
    return Math.min(MAX_KEYS, MAX_STORED_BYTES / valueBytes);
  }

  /** The name of a key; the first number is 0. */
  public static String keyName(int number) {
    StringBuilder name = new StringBuilder(KEY_PREFIX);
    for (int place = 0; place < KEY_DIGITS; place++) {
      name.append((char) keyDigit(number, place));
    }
    return name.toString();
  }

  /** One digit of a key's name, counted from the left. */
  static byte keyDigit(int number, int place) {
    int rest = number;
    for (int i = place + 1; i < KEY_DIGITS; i++) {
      rest /= 10;
    }
    return (byte) ('0' + rest % 10);
  }

  long durationNs() {
    return TimeUnit.SECONDS.toNanos(seconds);
  }

  /** The length of an interval: 100 ms, or a multiple if the chart would get too many points. */
  long intervalNs() {
    long longest = INTERVAL_NS * MAX_INTERVALS;
    return INTERVAL_NS * ((durationNs() + longest - 1) / longest);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%s by %s for %d s, values of %s",
        kind,
        counted(clients, "client"),
        seconds,
        counted(valueBytes, "byte"));
  }

  private static String counted(int count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
