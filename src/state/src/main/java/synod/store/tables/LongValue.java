package synod.store.tables;

import java.util.Arrays;
import java.util.OptionalLong;
import synod.base.Bytes;

/**
 * Many bytes, in pages. G1 gives a large array whole regions, so such an array can take twice its
 * size. Pages waste next to nothing.
 *
 * <p>It never changes. A {@link PagedBuffer} makes a new value that shares the unchanged pages, so
 * a slot, a snapshot or a slow read keeps only the pages that have changed since it began.
 */
public final class LongValue {
  /** In bytes. The last page of a value may be shorter. */
  public static final int PAGE = 16 << 10;

  static final byte[] NO_PAGE = {};

  /** The header of a page, and its reference. */
  private static final int PAGE_OVERHEAD = 24;

  private final byte[][] pages;

  /** The number of bytes in the first page that precede the value. */
  private final int skipped;

  private final int length;

  private final Object origin;

  /** The {@link WordSum}, once it is known. Only the thread that changes the tables uses it. */
  private OptionalLong sum = OptionalLong.empty();

  LongValue(byte[][] pages, int skipped, int length, Object origin) {
    this.origin = origin;
    this.pages = pages;
    this.skipped = skipped;
    this.length = length;
  }

  /** Copies the bytes of an array from an index on. */
  static LongValue of(byte[] array, int start) {
    int length = array.length - start;
    byte[][] pages = new byte[pagesFor(length)][];
    for (int page = 0; page < pages.length; page++) {
      int from = start + page * PAGE;
      pages[page] = Arrays.copyOfRange(array, from, from + Math.min(PAGE, array.length - from));
    }
    return new LongValue(pages, 0, length, new Object());
  }

  static int pagesFor(int length) {
    return (int) ((length + (PAGE - 1L)) / PAGE);
  }

  public int length() {
    return length;
  }

  /**
   * The memory of the references to the pages of a value of this length. Each version has its own.
   */
  public static int bytesOfReferences(int length) {
    return Long.BYTES * pagesFor(length);
  }

  /** The same object for all values that were made from one another, and may share pages. */
  public Object origin() {
    return origin;
  }

  /** The bytes of the pages that it does not share with another value. */
  public int bytesNotIn(LongValue other) {
    int bytes = 0;
    for (int page = 0; page < pages.length; page++) {
      bytes += sharesPage(page, other) ? 0 : bytesOfPage(page);
    }
    return bytes;
  }

  /**
   * The {@link WordSum}. It reads all pages, unless this value or one that it was made from already
   * knows the sum.
   */
  long sum() {
    if (sum.isEmpty()) {
      setSum(WordSum.of(pages, skipped, 0, length));
    }
    return sum.getAsLong();
  }

  void setSum(long known) {
    sum = OptionalLong.of(known);
  }

  /** The heap memory that it takes, in bytes. */
  int memory() {
    return bytesOfPages() + PAGE_OVERHEAD * pages.length;
  }

  /** The part of {@link #memory} that the next value may share. */
  int bytesOfPages() {
    return skipped + length;
  }

  int pages() {
    return pages.length;
  }

  int bytesOfPage(int number) {
    return pages[number].length;
  }

  @SuppressWarnings("ReferenceEquality") // a page that is shared is unchanged
  boolean sharesPage(int number, LongValue other) {
    return pages[number] == pageOf(other.pages, number);
  }

  static byte[] pageOf(byte[][] pages, int number) {
    return number < pages.length ? pages[number] : NO_PAGE;
  }

  /** The same value without its first bytes, which must be few. It shares all pages. */
  LongValue skip(int bytes) {
    return new LongValue(pages, skipped + bytes, length - bytes, origin);
  }

  PagedBuffer edit() {
    return new PagedBuffer(pages.clone(), skipped, origin, sum);
  }

  /** Copies the bytes from one index to before another into an array, beginning at {@code at}. */
  void copy(int from, int to, byte[] target, int at) {
    copy(pages, skipped + from, target, at, to - from);
  }

  /** Like {@link System#arraycopy}. Zeros stand for what the pages lack. */
  static void copy(byte[][] pages, int from, byte[] target, int at, int count) {
    for (int done = 0; done < count; ) {
      byte[] page = pageOf(pages, (from + done) / PAGE);
      int offset = (from + done) % PAGE;
      int bytes = Math.min(count - done, PAGE - offset);
      int present = Math.max(0, Math.min(bytes, page.length - offset));
      System.arraycopy(page, Math.min(offset, page.length), target, at + done, present);
      Arrays.fill(target, at + done + present, at + done + bytes, (byte) 0);
      done += bytes;
    }
  }

  /** Copies some bytes, and the whole value after them. */
  public Bytes after(Bytes head) {
    byte[] all = Arrays.copyOf(head.array(), head.size() + length);
    copy(0, length, all, head.size());
    return Bytes.of(all);
  }
}
