package synod.store.keys;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.tables.KeyRecord;
import synod.store.tables.LongValue;
import synod.store.tables.PagedBuffer;
import synod.store.tables.Tables.Part;
import synod.store.tables.Undo;

/**
 * The value of a string that a slot changes in place. A record is immutable, so each small change
 * would copy a page of it, and keep the old one for an undo.
 *
 * <ol>
 *   <li>The drafts of one value share their buffer up to its capacity, even after a rename. Only
 *       the newest is valid, until an undo has made an older one valid again.
 *   <li>Zeros follow the value in the buffer.
 *   <li>The slot is charged for the capacity, although the buffer takes only the pages that change.
 *       The draft of {@link StoredPages} is charged for its growth instead.
 * </ol>
 */
final class Draft {
  private final PagedBuffer buffer;
  private final int length;
  private final int capacity;
  private final int chargedBytes;
  private final @Nullable StoredPages stored;

  private Draft(PagedBuffer buffer, int length, int capacity, int chargedBytes) {
    this.buffer = buffer;
    this.length = length;
    this.capacity = capacity;
    this.chargedBytes = chargedBytes;
    this.stored = null;
  }

  /** Creates a draft whose buffer shares these stored pages and may grow to any length. */
  Draft(PagedBuffer buffer, int length, StoredPages stored) {
    this.buffer = buffer;
    this.length = length;
    this.capacity = Integer.MAX_VALUE;
    // Page references count twice: for the buffer, and for the record that is built from it.
    this.chargedBytes = length - stored.length() + 2 * LongValue.bytesOfReferences(length);
    this.stored = stored;
  }

  /**
   * Creates a draft of a string. A growing value gets twice its old length as capacity, up to
   * {@code maxCapacity}, but at least {@code minLength}.
   */
  static Draft of(KeyRecord string, int minLength, int maxCapacity) {
    int before = string.valueLength();
    int length = Math.max(before, minLength);
    int capacity = (int) Math.max(length, length > before ? Math.min(2L * before, maxCapacity) : 0);
    return new Draft(string.edit(), length, capacity, capacity);
  }

  /**
   * Creates a draft without a charge for its buffer, since the slot was charged when it loaded the
   * record.
   */
  static Draft ofLoaded(KeyRecord string) {
    return new Draft(string.edit(), string.valueLength(), string.valueLength(), 0);
  }

  /** Returns this value padded with zeros to a length, or empty if that exceeds the capacity. */
  Optional<Draft> grownTo(int minLength) {
    if (stored != null) {
      return Optional.of(new Draft(buffer, Math.max(length, minLength), stored));
    }
    return minLength > capacity
        ? Optional.empty()
        : Optional.of(new Draft(buffer, Math.max(length, minLength), capacity, chargedBytes));
  }

  boolean sharesBufferWith(Draft other) {
    return buffer == other.buffer;
  }

  int length() {
    return length;
  }

  int chargedBytes() {
    return chargedBytes;
  }

  /** Returns the charged bytes plus the size of the record that the draft will become. */
  long heldBytes() {
    return (long) chargedBytes + (stored == null ? length : 0);
  }

  @Nullable StoredPages stored() {
    return stored;
  }

  /** Copies the value. */
  Bytes value() {
    return Bytes.of(buffer.read(0, length));
  }

  /**
   * Overwrites the value with {@code part}, starting at {@code offset}.
   *
   * @param isFirst whether this is the draft's first write. Undoing that write drops the whole
   *     draft, so the old bytes need not be saved
   */
  void write(int offset, byte[] part, Undo undo, boolean isFirst) {
    if (stored != null) {
      stored.willWrite(offset, part.length);
    }
    if (undo.isActive() && (stored == null || !isFirst)) {
      byte[] old = buffer.read(offset, offset + part.length);
      undo.add(old.length, () -> buffer.write(offset, old));
    }
    buffer.write(offset, part);
  }

  /** Returns a record that consists of this header and the draft's current value. */
  KeyRecord record(Bytes header) {
    return KeyRecord.ofString(header, buffer, length);
  }

  /** Returns a view that reads the header and the value as if they were one record. */
  StoredString.Source after(Bytes header) {
    int start = header.size();
    return (from, to) -> {
      byte[] part =
          from < start
              ? Arrays.copyOfRange(header.array(), from, to)
              : buffer.read(from - start, to - start);
      return Optional.of(new Part(part, start + length));
    };
  }
}
