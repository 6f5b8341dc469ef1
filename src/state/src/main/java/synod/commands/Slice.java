package synod.commands;

import java.util.Arrays;
import synod.base.Bytes;

/**
 * A part of an array, from one index to before another. A slice that a visitor gets is valid only
 * during the visit, since the array may be a leaf of the tables.
 */
public final class Slice {
  public static final Slice EMPTY = of(Bytes.EMPTY);

  private final byte[] array;
  private final int from;
  private final int to;

  public Slice(byte[] array, int from, int to) {
    this.array = array;
    this.from = from;
    this.to = to;
  }

  public static Slice of(Bytes bytes) {
    return new Slice(bytes.array(), 0, bytes.size());
  }

  /** The sum of the sizes. */
  public static int sizeOf(Slice... parts) {
    int size = 0;
    for (Slice part : parts) {
      size += part.size();
    }
    return size;
  }

  /** The whole array. It must not be changed. */
  public byte[] array() {
    return array;
  }

  public int from() {
    return from;
  }

  public int to() {
    return to;
  }

  public int size() {
    return to - from;
  }

  /** The same without its first bytes. */
  public Slice skip(int bytes) {
    return new Slice(array, from + bytes, to);
  }

  /** The bytes from one index of this slice to before another. */
  public Slice part(int first, int end) {
    return new Slice(array, from + first, from + end);
  }

  public boolean is(Bytes other) {
    return Arrays.equals(array, from, to, other.array(), 0, other.size());
  }

  public boolean startsWith(Bytes prefix) {
    return size() >= prefix.size() && new Slice(array, from, from + prefix.size()).is(prefix);
  }

  /** As {@link Bytes#compareTo}. */
  public int compareWith(Bytes other) {
    return Arrays.compareUnsigned(array, from, to, other.array(), 0, other.size());
  }

  /** Copies the bytes, unless they are the whole array. */
  public Bytes bytes() {
    return Bytes.of(size() == array.length ? array : Arrays.copyOfRange(array, from, to));
  }
}
