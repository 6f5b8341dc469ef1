package synod.store.tables;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Expiry;
import synod.commands.Lifetime;
import synod.store.tables.Tables.Part;

/**
 * The record of a key in the layout of {@link StoredValue}, or {@link #NONE}. It never changes.
 *
 * <p>The value of a long string stays in the pages that the tables have. So a slot copies none of
 * them to find, rename, expire or delete the key. A write copies only the pages that it changes.
 */
public final class KeyRecord {
  public static final KeyRecord NONE = new KeyRecord(Bytes.EMPTY, null);

  private final Bytes head;
  private final @Nullable LongValue tail;

  // Each access to a key needs these, so they are decoded once.
  private final boolean isPresent;
  private final boolean isPacked;
  private final boolean mayHaveFieldTimes;
  private final long expiresAt;

  private KeyRecord(Bytes head, @Nullable LongValue tail) {
    this.head = head;
    this.tail = tail;
    this.isPresent = head.size() > 0;
    this.isPacked = isPresent && StoredValue.isPacked(head);
    this.mayHaveFieldTimes = !isPacked && StoredValue.mayHaveFieldTimes(head);
    this.expiresAt = isPresent ? StoredValue.expiresAt(head) : Lifetime.NEVER;
  }

  /** Copies a long string into pages, and keeps any other record. */
  public static KeyRecord of(Bytes whole) {
    return whole.size() > LongValue.PAGE && StoredValue.isString(whole)
        ? of(Bytes.EMPTY, LongValue.of(whole.array(), 0))
        : new KeyRecord(whole, null);
  }

  /** {@code head} is the header of a string, or empty if the pages begin with that. */
  public static KeyRecord of(Bytes head, LongValue tail) {
    if (head.size() > 0) {
      return new KeyRecord(head, tail);
    }
    byte[] first = new byte[StoredValue.MAX_HEADER];
    tail.copy(0, first.length, first, 0);
    if (!StoredValue.isString(Bytes.of(first))) {
      return new KeyRecord(tail.after(Bytes.EMPTY), null);
    }
    int start = StoredValue.startOfString(Bytes.of(first));
    return new KeyRecord(Bytes.of(Arrays.copyOf(first, start)), tail.skip(start));
  }

  /** A new string. */
  public static KeyRecord ofString(long version, Expiry expiry, Bytes value) {
    return value.size() > LongValue.PAGE
        ? of(StoredValue.header(version, expiry, version), LongValue.of(value.array(), 0))
        : new KeyRecord(StoredValue.encode(version, expiry, value), null);
  }

  /** A string whose value is the first bytes of a buffer, as they are now. */
  public static KeyRecord ofString(Bytes header, PagedBuffer value, int length) {
    return length > LongValue.PAGE
        ? of(header, value.freeze(length))
        : new KeyRecord(value.after(header, length), null);
  }

  public boolean isPresent() {
    return isPresent;
  }

  /** Whether it holds the elements of a collection, or some of them. */
  public boolean isPacked() {
    return isPacked;
  }

  /** All that an event tells of a key: the value of a string, and the type of a collection. */
  public KeyRecord withoutElements() {
    return isPacked ? new KeyRecord(StoredValue.upToType(head), null) : this;
  }

  /** The time in the log at which the key expires, or {@link Lifetime#NEVER}. */
  public long expiresAt() {
    return expiresAt;
  }

  /** The same for the first field of a hash. */
  public long firstFieldExpiry() {
    return mayHaveFieldTimes ? StoredValue.firstFieldExpiry(head) : Lifetime.NEVER;
  }

  /** Whether the key or one of its fields may ever expire. */
  public boolean mayExpire() {
    return expiresAt != Lifetime.NEVER || mayHaveFieldTimes;
  }

  /**
   * The record without the value of a long string. {@link StoredValue} reads it as an empty one.
   */
  public Bytes head() {
    return head;
  }

  /** The value of a long string; null for any other record. */
  public @Nullable LongValue tail() {
    return tail;
  }

  /** In bytes; 0 for {@link #NONE}. */
  public int size() {
    return tail == null ? head.size() : head.size() + tail.length();
  }

  /**
   * The length of a value of more than one page, or 0. Unlike the presence of a {@link #tail}, it
   * is the same at all replicas.
   */
  public int longBytes() {
    return tail != null && tail.length() > LongValue.PAGE ? tail.length() : 0;
  }

  /** See {@link StoredValue#summed}. */
  boolean isSummed() {
    return tail != null && StoredValue.isSummed(head.array(), 0);
  }

  /** The bytes that a slot reads to find the stored record, and to take it out of the digest. */
  public int bytesToRead() {
    return isSummed() ? head.size() : size();
  }

  /** The record with a {@link #head} that {@link StoredValue} has made from the present one. */
  public KeyRecord withHead(Bytes next) {
    return new KeyRecord(next, tail);
  }

  /** Whether it is known to have the same bytes. It compares no pages. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isSame(KeyRecord other) {
    return tail == other.tail && head.equals(other.head);
  }

  // ---------------------------------------------------------------- strings

  /** Copies the value of a string. */
  public Bytes value() {
    return tail == null ? StoredValue.value(head) : tail.after(Bytes.EMPTY);
  }

  public int valueLength() {
    return size() - StoredValue.startOfString(head);
  }

  /** The value of a string, for changes that leave this record as it is. */
  public PagedBuffer edit() {
    return (tail == null ? LongValue.of(head.array(), StoredValue.startOfString(head)) : tail)
        .edit();
  }

  /** The same string with a part replaced, and a new version. {@link #NONE} counts as empty. */
  public KeyRecord overwritten(long version, int offset, byte[] part) {
    KeyRecord old = isPresent() ? this : ofString(version, Expiry.NONE, Bytes.EMPTY);
    int length = Math.max(old.valueLength(), offset + part.length);
    if (tail == null && length <= LongValue.PAGE) {
      return new KeyRecord(StoredValue.overwritten(old.head, version, offset, part), null);
    }
    PagedBuffer value = old.edit();
    value.write(offset, part);
    Bytes header = StoredValue.header(version, StoredValue.expiry(old.head), version);
    return ofString(header, value, length);
  }

  // ---------------------------------------------------------------- bytes

  /** See {@link Tables#part}. */
  public Optional<Part> part(int from, int to) {
    if (!isPresent()) {
      return Optional.empty();
    }
    byte[] part = new byte[to - from];
    copy(from, part);
    return Optional.of(new Part(part, size()));
  }

  /** Fills an array with the bytes from an index on, as far as there are any. Returns how many. */
  int copy(int from, byte[] target) {
    int count = Math.max(0, Math.min(target.length, size() - from));
    int ofHead = Math.max(0, Math.min(count, head.size() - from));
    System.arraycopy(head.array(), Math.min(from, head.size()), target, 0, ofHead);
    if (tail != null && ofHead < count) {
      tail.copy(from + ofHead - head.size(), from + count - head.size(), target, ofHead);
    }
    return count;
  }
}
