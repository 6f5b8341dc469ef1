package synod.base;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Sorts many strings. A comparison of two strings misses the processor's cache twice, so this class
 * sorts numbers that hold four bytes of a string and its position, and looks at the next bytes only
 * where these are equal (a radix sort from the most significant digit).
 */
public final class StringSorter {
  private static final int DIGIT = Integer.BYTES;

  /** Shorter runs, and those that are equal for more digits, are sorted by comparisons. */
  private static final int SHORT_RUN = 8;

  private static final int MAX_DIGITS = 16;

  private final IntFunction<Bytes> strings;

  /** A digit, and the position of its string in the lower half. */
  private final long[] entries;

  private StringSorter(int count, IntFunction<Bytes> strings) {
    this.strings = strings;
    this.entries = new long[count];
    Arrays.setAll(entries, position -> position);
  }

  /** Returns the positions of the strings in their order. Equal strings keep theirs. */
  public static int[] of(int count, IntFunction<Bytes> strings) {
    StringSorter order = new StringSorter(count, strings);
    order.sort(0, count, 0, MAX_DIGITS);
    return Arrays.stream(order.entries).mapToInt(entry -> (int) entry).toArray();
  }

  private Bytes string(int entry) {
    return strings.apply((int) entries[entry]);
  }

  /** The strings of these entries are equal before the offset, if zeros follow their ends. */
  private void sort(int from, int to, int offset, int digits) {
    if (to - from <= SHORT_RUN || digits == 0) {
      compare(from, to);
      return;
    }
    int at = firstDifference(from, to, offset);
    for (int i = from; i < to; i++) {
      entries[i] =
          (digit(string(i).array(), at) << Integer.SIZE | (int) entries[i]) ^ Long.MIN_VALUE;
    }
    Arrays.sort(entries, from, to);
    int run = from;
    for (int i = from + 1; i <= to; i++) {
      if (i == to || entries[i] >>> Integer.SIZE != entries[run] >>> Integer.SIZE) {
        if (i - run > 1) {
          sort(run, i, at + DIGIT, i - run == to - from ? 0 : digits - 1);
        }
        run = i;
      }
    }
  }

  private int firstDifference(int from, int to, int offset) {
    byte[] first = string(from).array();
    int end = first.length;
    for (int i = from + 1; i < to && end > offset; i++) {
      byte[] other = string(i).array();
      end = Math.min(end, other.length);
      int differs = end > offset ? Arrays.mismatch(first, offset, end, other, offset, end) : -1;
      end = differs < 0 ? end : offset + differs;
    }
    return Math.max(offset, end);
  }

  private static long digit(byte[] string, int offset) {
    long digit = 0;
    for (int at = offset; at < offset + DIGIT; at++) {
      digit = digit << Byte.SIZE | (at < string.length ? Byte.toUnsignedInt(string[at]) : 0);
    }
    return digit;
  }

  private void compare(int from, int to) {
    Integer[] positions =
        IntStream.range(from, to).mapToObj(i -> (int) entries[i]).toArray(Integer[]::new);
    Arrays.sort(positions, Comparator.comparing(strings::apply));
    for (int i = from; i < to; i++) {
      entries[i] = positions[i - from];
    }
  }
}
