package synod.store.encoding;

import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Slice;

/** Fills an array of a known size. {@link ByteSink.Counter} finds the size without a copy. */
public final class ByteWriter implements ByteSink {
  private final byte[] array;
  private int at;

  public ByteWriter(int size) {
    this.array = new byte[size];
  }

  /** Writes into an array from this position on. */
  public ByteWriter(byte[] array, int at) {
    this.array = array;
    this.at = at;
  }

  /** The number of bytes that {@link #varint} writes. */
  public static int varintSize(long value) {
    return Math.max(1, (70 - Long.numberOfLeadingZeros(value)) / 7);
  }

  /** The number of bytes that {@link #bytes} writes. */
  public static int bytesSize(Bytes bytes) {
    int size = bytes.size();
    return varintSize(size) + size;
  }

  @Override
  public ByteWriter putByte(int value) {
    array[at++] = (byte) value;
    return this;
  }

  @Override
  public ByteWriter putLong(long value) {
    ByteReader.LONG.set(array, at, value);
    at += Long.BYTES;
    return this;
  }

  /** Writes four bytes, big-endian. */
  public ByteWriter putInt(int value) {
    for (int shift = 24; shift >= 0; shift -= 8) {
      array[at++] = (byte) (value >>> shift);
    }
    return this;
  }

  @Override
  public ByteWriter varint(long value) {
    Invariant.check(value >= 0, "negative varint: %s", value);
    long rest = value;
    while (rest >= 0x80) {
      array[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[at++] = (byte) rest;
    return this;
  }

  @Override
  public ByteWriter bytes(Bytes bytes) {
    return varint(bytes.size()).raw(bytes);
  }

  @Override
  public ByteWriter raw(Bytes bytes) {
    byte[] source = bytes.array();
    System.arraycopy(source, 0, array, at, source.length);
    at += source.length;
    return this;
  }

  public ByteWriter raw(Slice slice) {
    System.arraycopy(slice.array(), slice.from(), array, at, slice.size());
    at += slice.size();
    return this;
  }

  public ByteWriter raw(Slice... parts) {
    for (Slice part : parts) {
      raw(part);
    }
    return this;
  }

  public Bytes done() {
    Invariant.check(at == array.length, "%s of %s bytes were written", at, array.length);
    return Bytes.of(array);
  }
}
