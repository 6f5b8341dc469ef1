package synod.store.keys;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Tables.Part;
import synod.store.tables.Undo;

/**
 * The value of a long string that a slot changes in place. A record is immutable, so each small
 * change would copy it, and keep the old one for an undo.
 *
 * <ol>
 *   <li>The drafts of one value share their array as long as it has room, also under another key.
 *       Only the newest is valid, until an undo has made an older one valid again.
 *   <li>Zeros follow the value in the array.
 *   <li>The array never leaves the slot: events and the tables get copies.
 * </ol>
 */
final class Draft {
  private final Buffer buffer;
  private final int length;

  private static final class Buffer {
    private final byte[] array;

    /** Of the value. A header precedes it in the array of a record. */
    private final int start;

    /** The part of the value that has changed since {@link #writer} gave it to the tables. */
    private int changedFrom = Integer.MAX_VALUE;

    private int changedTo;
    private @Nullable CachedRecord writer;

    Buffer(byte[] array, int start) {
      this.array = array;
      this.start = start;
    }

    void write(int offset, byte[] part) {
      System.arraycopy(part, 0, array, start + offset, part.length);
      if (part.length > 0) {
        changedFrom = Math.min(changedFrom, offset);
        changedTo = Math.max(changedTo, offset + part.length);
      }
    }
  }

  private Draft(Buffer buffer, int length) {
    this.buffer = buffer;
    this.length = length;
  }

  /** Copies a value. One that grows gets room to double, up to {@code most} bytes. */
  static Draft of(ByteBuffer value, int leastLength, int most) {
    int before = value.remaining();
    int length = Math.max(before, leastLength);
    byte[] array =
        new byte[(int) Math.max(length, length > before ? Math.min(2L * before, most) : 0)];
    value.get(array, 0, before);
    return new Draft(new Buffer(array, 0), length);
  }

  /** Changes the value within a record that nobody else has. Its header stays as it is. */
  static Draft within(Bytes record) {
    int start = StoredValue.startOfString(record);
    return new Draft(new Buffer(record.array(), start), record.size() - start);
  }

  /** The same value, with zeros up to a length. It is a copy only if the array is too short. */
  Draft grownTo(int leastLength, int most) {
    return leastLength > buffer.array.length - buffer.start
        ? of(value(), leastLength, most)
        : new Draft(buffer, Math.max(length, leastLength));
  }

  boolean sharesArrayWith(Draft other) {
    return buffer == other.buffer;
  }

  int length() {
    return length;
  }

  /** The size of the array, or 0 if a record owns the array. */
  int ownBytes() {
    return buffer.start == 0 ? buffer.array.length : 0;
  }

  /** Valid until the next change. */
  ByteBuffer value() {
    return ByteBuffer.wrap(buffer.array, buffer.start, length).slice();
  }

  /** Overwrites a part of the value. */
  void write(int offset, byte[] part, Undo undo) {
    if (undo.isActive()) {
      int from = buffer.start + offset;
      byte[] old = Arrays.copyOfRange(buffer.array, from, from + part.length);
      undo.add(old.length, () -> buffer.write(offset, old));
    }
    buffer.write(offset, part);
  }

  /** Updates a record that has an earlier draft with this array, and a header of the same size. */
  void patch(Tables tables, Table table, Bytes key, Bytes header) {
    int to = Math.min(buffer.changedTo, length);
    int from = Math.min(buffer.changedFrom, to);
    tables.patch(table, key, 0, ByteBuffer.wrap(header.array()));
    tables.patch(table, key, header.size() + from, value().slice(from, to - from));
    tables.patch(table, key, header.size() + length, ByteBuffer.allocate(0));
  }

  boolean wasWrittenBy(CachedRecord key) {
    return buffer.writer == key;
  }

  /** The tables have the present value under this key. */
  void markWrittenBy(CachedRecord key) {
    buffer.writer = key;
    buffer.changedFrom = Integer.MAX_VALUE;
    buffer.changedTo = 0;
  }

  /** Copies the value into a record. */
  Bytes record(Bytes header) {
    byte[] record = Arrays.copyOf(header.array(), header.size() + length);
    System.arraycopy(buffer.array, buffer.start, record, header.size(), length);
    return Bytes.of(record);
  }

  /** Reads the header or parts of the value, at the places that they have in a record. */
  StoredString.Source after(Bytes header) {
    int start = header.size();
    return (from, to) -> {
      byte[] part =
          from < start
              ? Arrays.copyOfRange(header.array(), from, to)
              : Part.of(value(), from - start, to - start).bytes();
      return Optional.of(new Part(part, start + length));
    };
  }
}
