package synod.store.keys;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Tables.Part;
import synod.store.tables.Undo;

/**
 * The value of a long string that a slot changes in place. A record is immutable, so each small
 * change would copy it, and keep the old one for an undo.
 *
 * <ol>
 *   <li>The drafts of one key share their array as long as it has room. Only the newest is valid,
 *       until an undo has made an older one valid again.
 *   <li>Zeros follow the value in the array.
 *   <li>The array never leaves the slot: events and the tables get copies.
 * </ol>
 */
final class Draft {
  private final byte[] array;
  private final Range unwritten;
  private final int length;

  /** The part of an array that has changed since the tables got it. */
  private static final class Range {
    private int from = Integer.MAX_VALUE;
    private int to;
    private @Nullable StagedKey writer;
  }

  private Draft(byte[] array, Range unwritten, int length) {
    this.array = array;
    this.unwritten = unwritten;
    this.length = length;
  }

  /** Copies a value. One that grows gets room to double, up to {@code most} bytes. */
  static Draft of(ByteBuffer value, int leastLength, int most) {
    int before = value.remaining();
    int length = Math.max(before, leastLength);
    byte[] array =
        new byte[(int) Math.max(length, length > before ? Math.min(2L * before, most) : 0)];
    value.get(array, 0, before);
    return new Draft(array, new Range(), length);
  }

  /** The same value, with zeros up to a length. It is a copy only if the array is too short. */
  Draft grownTo(int leastLength, int most) {
    return leastLength > array.length
        ? of(value(), leastLength, most)
        : new Draft(array, unwritten, Math.max(length, leastLength));
  }

  boolean sharesArrayWith(Draft other) {
    return array == other.array;
  }

  int length() {
    return length;
  }

  int capacity() {
    return array.length;
  }

  /** Valid until the next change. */
  ByteBuffer value() {
    return ByteBuffer.wrap(array, 0, length).slice();
  }

  /** Overwrites a part of the value. */
  void write(int offset, byte[] part, Undo undo) {
    if (undo.isActive()) {
      byte[] old = Arrays.copyOfRange(array, offset, offset + part.length);
      undo.add(old.length, () -> write(offset, old));
    }
    write(offset, part);
  }

  private void write(int offset, byte[] part) {
    System.arraycopy(part, 0, array, offset, part.length);
    if (part.length > 0) {
      unwritten.from = Math.min(unwritten.from, offset);
      unwritten.to = Math.max(unwritten.to, offset + part.length);
    }
  }

  /** Updates a record that has an earlier draft with this array, and a header of the same size. */
  void patch(Tables tables, Table table, Bytes key, Bytes header) {
    int to = Math.min(unwritten.to, length);
    int from = Math.min(unwritten.from, to);
    tables.patch(table, key, 0, ByteBuffer.wrap(header.array()));
    tables.patch(table, key, header.size() + from, ByteBuffer.wrap(array, from, to - from));
    tables.patch(table, key, header.size() + length, ByteBuffer.allocate(0));
  }

  boolean wasWrittenBy(StagedKey key) {
    return unwritten.writer == key;
  }

  /** The tables have the present value under this key. */
  void markWrittenBy(StagedKey key) {
    unwritten.writer = key;
    unwritten.from = Integer.MAX_VALUE;
    unwritten.to = 0;
  }

  /** Copies the value into a record. */
  Bytes record(Bytes header) {
    byte[] record = Arrays.copyOf(header.array(), header.size() + length);
    System.arraycopy(array, 0, record, header.size(), length);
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
