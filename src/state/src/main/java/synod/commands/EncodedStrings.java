package synod.commands;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;

/**
 * Short strings of a reply in one array, as both versions of RESP write them. A range then needs no
 * object for each item, and goes to the socket in one copy.
 */
public final class EncodedStrings extends AbstractList<Reply> {
  /** The length of a string has at most three digits. */
  static final int MAX_STRING = 999;

  /** The most bytes around a string. */
  private static final int FRAME = 8;

  private byte[] array = new byte[256];

  /** Where each item begins, and where the last one ends. */
  private int[] starts = new int[16];

  private int count;
  private long stringBytes;

  void append(Slice string) {
    int size = string.size();
    int at = starts[count];
    if (at + size + FRAME > array.length) {
      array = Arrays.copyOf(array, Math.max(2 * array.length, at + size + FRAME));
    }
    if (count + 2 > starts.length) {
      starts = Arrays.copyOf(starts, 2 * starts.length);
    }
    array[at++] = '$';
    if (size >= 100) {
      array[at++] = (byte) ('0' + size / 100);
    }
    if (size >= 10) {
      array[at++] = (byte) ('0' + size / 10 % 10);
    }
    array[at++] = (byte) ('0' + size % 10);
    at = endLine(at);
    System.arraycopy(string.array(), string.from(), array, at, size);
    starts[++count] = endLine(at + size);
    stringBytes += size;
  }

  private int endLine(int at) {
    array[at] = '\r';
    array[at + 1] = '\n';
    return at + 2;
  }

  /** All items, without the header of their aggregate. */
  public Slice encoded() {
    return new Slice(array, 0, starts[count]);
  }

  /** The size of the strings themselves. */
  long stringBytes() {
    return stringBytes;
  }

  @Override
  public int size() {
    return count;
  }

  @Override
  public Reply get(int index) {
    int at = starts[Objects.checkIndex(index, count)];
    while (array[at] != '\n') {
      at++;
    }
    return new Reply.Bulk(new Slice(array, at + 1, starts[index + 1] - 2).bytes());
  }
}
