package synod.store.encoding;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import synod.base.Bytes;
import synod.commands.Slice;

/**
 * Reads part of an array from start to end. The reader checks every length against the bytes that
 * are left, so damaged input causes a {@link MalformedException} and nothing worse.
 */
public final class ByteReader {
  /** Eight bytes of an array as one big-endian number. */
  public static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] array;
  private final int end;
  private int at;

  private ByteReader(byte[] array, int at, int end) {
    this.array = array;
    this.at = at;
    this.end = end;
  }

  public static ByteReader of(Bytes bytes) {
    byte[] array = bytes.array();
    return new ByteReader(array, 0, array.length);
  }

  public static ByteReader of(Slice slice) {
    return new ByteReader(slice.array(), slice.from(), slice.to());
  }

  /** Reads the first bytes of an array. */
  public static ByteReader of(byte[] array, int end) {
    return of(array, 0, end);
  }

  /** Reads the bytes from {@code start} up to {@code end}. */
  public static ByteReader of(byte[] array, int start, int end) {
    return new ByteReader(array, start, end);
  }

  /** Like {@link #readLong}, without a reader. A command looks at one header many times. */
  public static long longAt(Bytes bytes, int at) {
    byte[] array = bytes.array();
    if (array.length - at < Long.BYTES) {
      throw of(array, at, array.length).truncated(Long.BYTES);
    }
    return (long) LONG.get(array, at);
  }

  /** The first eight bytes of a slice. It must have them. */
  public static long longAt(Slice slice) {
    return (long) LONG.get(slice.array(), slice.from());
  }

  public boolean atEnd() {
    return at == end;
  }

  public int remaining() {
    return end - at;
  }

  /** Another reader of the last so many bytes, even if this one has read them. */
  public ByteReader last(int bytes) {
    return new ByteReader(array, end - bytes, end);
  }

  public int readByte() {
    if (at >= end) {
      throw truncated(1);
    }
    return array[at++] & 0xff;
  }

  public int readInt() {
    int from = claim(Integer.BYTES);
    int value = 0;
    for (int i = from; i < at; i++) {
      value = value << 8 | (array[i] & 0xff);
    }
    return value;
  }

  public long readLong() {
    return (long) LONG.get(array, claim(Long.BYTES));
  }

  /** Returns a number that is never negative. */
  public long readVarint() {
    long value = 0;
    for (int shift = 0; shift < 63; shift += 7) {
      int next = readByte();
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new MalformedException("varint exceeds 63 bits before byte " + at);
  }

  /** Reads a count of items that take at least {@code minBytes} each. */
  int readCount(int minBytes) {
    long count = readVarint();
    if (count > remaining() / minBytes) {
      throw new MalformedException(
          count + " items announced at byte " + at + ", but " + remaining() + " bytes left");
    }
    return (int) count;
  }

  /** Reads a count and then the items, which take at least {@code minBytes} each. */
  public <T> List<T> readList(int minBytes, Function<ByteReader, T> decoder) {
    int count = readCount(minBytes);
    List<T> items = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      items.add(decoder.apply(this));
    }
    return items;
  }

  /** Reads a byte that is a position in the list. */
  public <E> E readOneOf(List<E> all) {
    int position = readByte();
    if (position >= all.size()) {
      throw new MalformedException("position " + position + " in a list of " + all.size());
    }
    return all.get(position);
  }

  /** Reads a length (varint) and copies as many bytes. */
  public Bytes readBytes() {
    return readBytes(readVarint());
  }

  /** Copies this many bytes. */
  public Bytes readBytes(long length) {
    int from = claim(length);
    return Bytes.of(Arrays.copyOfRange(array, from, at));
  }

  /** The same without a copy. */
  public Slice readSlice(long length) {
    int from = claim(length);
    return new Slice(array, from, at);
  }

  /** Copies all bytes that are left. */
  public Bytes readRest() {
    return readBytes(remaining());
  }

  /** Reads a length (varint) and returns a reader of as many bytes, without a copy. */
  public ByteReader readPart() {
    int from = claim(readVarint());
    return new ByteReader(array, from, at);
  }

  public void expectEnd() {
    if (!atEnd()) {
      throw new MalformedException(remaining() + " unexpected bytes at byte " + at);
    }
  }

  private int claim(long bytes) {
    if (bytes > end - at) {
      throw truncated(bytes);
    }
    int from = at;
    at += (int) bytes;
    return from;
  }

  private MalformedException truncated(long bytes) {
    return new MalformedException(
        "truncated at byte " + at + ": " + bytes + " more bytes expected");
  }
}
