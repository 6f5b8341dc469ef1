package synod.store.tables;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The value of a long record, in pages. G1 gives a large array whole regions, so such an array can
 * take twice its size. Pages waste next to nothing.
 *
 * <p>It never changes. A new value shares its unchanged pages with the old one, so a snapshot or a
 * slow read keeps only the pages that have changed since it began.
 */
final class LongValue {
  /** A longer value is kept in pages of this size, in bytes. The last page may be shorter. */
  static final int PAGE = 16 << 10;

  /** The header of a page, and its reference. */
  private static final int PAGE_OVERHEAD = 24;

  private static final byte[] NO_PAGE = {};

  private final byte[][] pages;
  private final int length;

  private LongValue(byte[][] pages, int length) {
    this.pages = pages;
    this.length = length;
  }

  /** Copies the bytes of an array from an index on. {@code last}: the value that it replaces. */
  static LongValue of(byte[] array, int start, @Nullable LongValue last) {
    int length = array.length - start;
    byte[][] pages = new byte[pagesFor(length)][];
    for (int page = 0; page < pages.length; page++) {
      int from = start + page * PAGE;
      int to = from + Math.min(PAGE, array.length - from);
      byte[] old = last == null ? NO_PAGE : last.page(page);
      boolean isSame = Arrays.equals(old, 0, old.length, array, from, to);
      pages[page] = isSame ? old : Arrays.copyOfRange(array, from, to);
    }
    return new LongValue(pages, length);
  }

  private static int pagesFor(int length) {
    return (int) ((length + (PAGE - 1L)) / PAGE);
  }

  private byte[] page(int number) {
    return number < pages.length ? pages[number] : NO_PAGE;
  }

  int length() {
    return length;
  }

  /** The heap memory that it takes, in bytes. */
  long memory() {
    return length + (long) PAGE_OVERHEAD * pages.length;
  }

  /** Copies the bytes from one index to before another into an array, beginning at {@code at}. */
  void copy(int from, int to, byte[] target, int at) {
    for (int next = from; next < to; ) {
      int bytes = Math.min(to - next, PAGE - next % PAGE);
      System.arraycopy(pages[next / PAGE], next % PAGE, target, at + next - from, bytes);
      next += bytes;
    }
  }

  /** The same value with a part replaced. A value that is too short grows by zeros. */
  LongValue with(int offset, ByteBuffer part) {
    int end = offset + part.remaining();
    int nextLength = Math.max(length, end);
    byte[][] next = Arrays.copyOf(pages, pagesFor(nextLength));
    for (int page = Math.min(offset, length) / PAGE; page < pagesFor(end); page++) {
      int start = page * PAGE;
      next[page] = Arrays.copyOf(page(page), Math.min(PAGE, nextLength - start));
      int from = Math.max(offset, start);
      int to = Math.min(end, start + next[page].length);
      if (from < to) {
        part.get(next[page], from - start, to - from);
      }
    }
    return new LongValue(next, nextLength);
  }
}
