package synod.store.tables;

import static synod.store.tables.LongValue.PAGE;

import java.util.Arrays;
import java.util.BitSet;
import java.util.OptionalLong;
import synod.base.Bytes;

/**
 * Bytes that change in place, followed by any number of zeros. It shares its pages with {@link
 * LongValue}s, and copies each before it first writes to it.
 */
public final class PagedBuffer {
  private final int skipped;
  private final Object origin;

  /** The pages that it shares with no {@link LongValue}, and so may change in place. */
  private final BitSet own = new BitSet();

  private byte[][] pages;

  /** The {@link WordSum}. Each write updates it, if the first value had one. */
  private OptionalLong sum;

  PagedBuffer(byte[][] pages, int skipped, Object origin, OptionalLong sum) {
    this.origin = origin;
    this.sum = sum;
    this.pages = pages;
    this.skipped = skipped;
  }

  /** Copies the bytes from one index to before another. */
  public byte[] read(int from, int to) {
    byte[] part = new byte[to - from];
    LongValue.copy(pages, skipped + from, part, 0, part.length);
    return part;
  }

  /** Returns {@code head} followed by the first {@code length} bytes of this buffer. */
  Bytes after(Bytes head, int length) {
    byte[] all = Arrays.copyOf(head.array(), head.size() + length);
    LongValue.copy(pages, skipped, all, head.size(), length);
    return Bytes.of(all);
  }

  public void write(int offset, byte[] part) {
    addToSum(-1, offset, part.length);
    for (int done = 0; done < part.length; ) {
      int at = skipped + offset + done;
      int bytes = Math.min(part.length - done, PAGE - at % PAGE);
      System.arraycopy(part, done, ownPage(at / PAGE, at % PAGE + bytes), at % PAGE, bytes);
      done += bytes;
    }
    addToSum(1, offset, part.length);
  }

  private void addToSum(int sign, int offset, int bytes) {
    if (sum.isPresent()) {
      long ofPart = WordSum.of(pages, skipped, offset, offset + bytes);
      sum = OptionalLong.of(sum.getAsLong() + sign * ofPart);
    }
  }

  /** A page that grows doubles its capacity, so that appending takes linear time. */
  private byte[] ownPage(int number, int minLength) {
    if (number >= pages.length) {
      int count = pages.length;
      pages = Arrays.copyOf(pages, Math.max(number + 1, 2 * count));
      Arrays.fill(pages, count, pages.length, LongValue.NO_PAGE);
    }
    byte[] page = pages[number];
    boolean grows = page.length < minLength;
    if (grows || !own.get(number)) {
      int length = grows ? Math.max(minLength, Math.min(PAGE, 2 * page.length)) : page.length;
      pages[number] = Arrays.copyOf(page, length);
      own.set(number);
    }
    return pages[number];
  }

  /**
   * The first bytes, at least one, as a value that no later write changes. It has no spare
   * capacity.
   */
  LongValue freeze(int length) {
    int end = skipped + length;
    byte[][] frozen = new byte[LongValue.pagesFor(end)][];
    for (int number = 0; number < frozen.length; number++) {
      int bytes = Math.min(PAGE, end - number * PAGE);
      byte[] page = LongValue.pageOf(pages, number);
      page = page.length < bytes ? ownPage(number, bytes) : page;
      frozen[number] = page.length > bytes ? Arrays.copyOf(page, bytes) : page;
    }
    own.clear();
    LongValue value = new LongValue(frozen, skipped, length, origin);
    sum.ifPresent(value::setSum);
    return value;
  }
}
