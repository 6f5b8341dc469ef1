package synod.store.encoding;

import java.util.List;
import java.util.function.BiConsumer;
import synod.base.Bytes;

/**
 * Takes the fields of an encoding. Every encoding runs twice: first into a {@link Counter} to learn
 * its size, then into a {@link ByteWriter} of that size.
 */
public interface ByteSink {
  ByteSink putByte(int value);

  /** Writes eight bytes, big-endian. Bytes and non-negative numbers have the same order. */
  ByteSink putLong(long value);

  /** Writes a non-negative number with 7 bits in each byte, the lowest bits first. */
  ByteSink varint(long value);

  /** Writes the length (varint), then the bytes. */
  ByteSink bytes(Bytes bytes);

  /** Writes the bytes without their length. */
  ByteSink raw(Bytes bytes);

  /** Writes the count (varint), then each item. */
  default <T> void list(List<T> items, BiConsumer<T, ByteSink> encoder) {
    varint(items.size());
    items.forEach(item -> encoder.accept(item, this));
  }

  /** Counts bytes without writing them. */
  final class Counter implements ByteSink {
    private long size;

    public int size() {
      return Math.toIntExact(size);
    }

    @Override
    public ByteSink putByte(int value) {
      return add(1);
    }

    @Override
    public ByteSink putLong(long value) {
      return add(Long.BYTES);
    }

    @Override
    public ByteSink varint(long value) {
      return add(ByteWriter.varintSize(value));
    }

    @Override
    public ByteSink bytes(Bytes bytes) {
      return add(ByteWriter.bytesSize(bytes));
    }

    @Override
    public ByteSink raw(Bytes bytes) {
      return add(bytes.size());
    }

    private ByteSink add(int bytes) {
      size += bytes;
      return this;
    }
  }
}
