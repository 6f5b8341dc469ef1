package synod.store.tables;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Slice;
import synod.heap.HeapPlan;

/**
 * A leaf of a {@link BPlusTree}. One array contains all records, in the order of their keys. A new
 * value of the same length overwrites the old one in place.
 *
 * <ol>
 *   <li>A leaf has at most {@link #MAX_BYTES}, or only one record.
 *   <li>If the value of such a record is long, the array has at most its first few bytes. The rest
 *       is a {@link LongValue}.
 *   <li>Neither array is much more than a quarter larger than its content.
 * </ol>
 *
 * <pre>
 *   record   length of the key (4 bytes), length of the value (4), key, value
 *   entry    the upper half of the key's {@linkplain Heads head} (4 bytes), start of the record (4)
 * </pre>
 */
final class LeafNode implements BPlusTree.Node {
  /** The size of both lengths of a record, in bytes. */
  static final int HEADER = 2 * Integer.BYTES;

  /** A larger leaf is split, unless it has only one record. */
  static final int MAX_BYTES = 4096;

  /** Smaller records waste so little of a heap region that it is ignored. */
  private static final int LARGE_RECORD = 2 * MAX_BYTES;

  /** A page shrinks when it could hold its content, a quarter more, and this many bytes. */
  private static final int SLACK = 128;

  /** The part of an entry that is the head. */
  private static final long HEAD = -1L << Integer.SIZE;

  /** The objects of a leaf, and its key and reference in the parent, in bytes. */
  private static final int LEAF_OVERHEAD = 160;

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private byte[] page = new byte[0];

  /** An entry for each record, then the end of the last one. */
  private long[] entries = new long[lengthFor(0)];

  private int count;
  private @Nullable LongValue longValue;

  /** Null if the leaf had no long value when its generation began. */
  private @Nullable SharedPages shared;

  /** The length of the prefix that all keys share. The head of a key begins after it. */
  private int prefix;

  /** See {@link BPlusTree#freeze}. */
  private long generation;

  private LeafNode() {}

  static LeafNode empty() {
    return new LeafNode();
  }

  /**
   * A leaf with these records. It keeps the array, and changes it later.
   *
   * @param packed in the layout of a leaf; empty if they are damaged, not in order, or too many for
   *     one
   */
  static Optional<LeafNode> of(byte[] packed) {
    LeafNode leaf = new LeafNode();
    leaf.page = packed;
    for (int at = 0; at < packed.length; at = leaf.bytes()) {
      long left = (long) packed.length - at - HEADER;
      int key = left < 0 ? -1 : (int) INT.get(packed, at);
      int value = left < 0 ? -1 : (int) INT.get(packed, at + Integer.BYTES);
      if (key < 0 || value < 0 || (long) key + value > left) {
        return Optional.empty();
      }
      leaf.add(HEADER + key + value);
      if (leaf.count > 1 && leaf.compare(leaf.count - 2, leaf.count - 1) >= 0) {
        return Optional.empty();
      }
    }
    leaf.entries = Arrays.copyOf(leaf.entries, lengthFor(leaf.count));
    leaf.makeHeads();
    if (leaf.count == 1 && leaf.valueBytes(0) > LongValue.PAGE) {
      int value = leaf.valueAt(0);
      leaf.longValue = LongValue.of(packed, value);
      leaf.page = Arrays.copyOf(packed, value);
      leaf.entries[1] = value;
    }
    boolean isOne = leaf.count == 1 || (leaf.count > 1 && packed.length <= MAX_BYTES);
    return isOne ? Optional.of(leaf) : Optional.empty();
  }

  /** The length of {@link #entries} for this many records, with some spare capacity. */
  private static int lengthFor(int records) {
    return records + records / 8 + 3;
  }

  /** Counts one more record at the end of the page. It has no head yet. */
  private void add(int length) {
    if (count + 2 > entries.length) {
      entries = Arrays.copyOf(entries, 2 * entries.length);
    }
    entries[count + 1] = (long) bytes() + length;
    count++;
  }

  private int start(int record) {
    return (int) entries[record];
  }

  /** The keys are in order, so all share what the first and the last one share. */
  private void makeHeads() {
    prefix = count == 0 ? 0 : sharedPrefix();
    for (int record = 0; record < count; record++) {
      makeHead(record);
    }
  }

  private int sharedPrefix() {
    int last = count - 1;
    int shared = Arrays.mismatch(page, keyAt(0), valueAt(0), page, keyAt(last), valueAt(last));
    return shared < 0 ? keyLength(0) : shared;
  }

  private void makeHead(int record) {
    long head = Heads.of(page, keyAt(record) + prefix, valueAt(record));
    entries[record] = (head & HEAD) | start(record);
  }

  private int compare(int record, int other) {
    return Arrays.compareUnsigned(
        page, keyAt(record), valueAt(record), page, keyAt(other), valueAt(other));
  }

  /**
   * Becomes the neighbour of a new leaf, whose records all precede or all follow its own. This leaf
   * then has the lower records, and the other one the higher or none.
   */
  void join(LeafNode other) {
    if (count == 0 || compare(0, other.key(0)) > 0) {
      swap(other);
    }
  }

  /**
   * Takes the records of a leaf with higher keys. That leaf becomes empty, so no {@link Place} in
   * it stays valid.
   */
  void append(LeafNode other) {
    int end = bytes();
    page = Arrays.copyOf(page, end + other.bytes());
    System.arraycopy(other.page, 0, page, end, other.bytes());
    for (int i = 0; i < other.count; i++) {
      add(other.start(i + 1) - other.start(i));
    }
    other.count = 0;
    entries = Arrays.copyOf(entries, lengthFor(count));
    makeHeads();
  }

  private void swap(LeafNode other) {
    byte[] ownPage = page;
    long[] ownEntries = entries;
    int ownPrefix = prefix;
    int ownCount = count;
    LongValue ownValue = longValue;
    longValue = other.longValue;
    other.longValue = ownValue;
    SharedPages ownShared = shared;
    shared = other.shared;
    other.shared = ownShared;
    page = other.page;
    entries = other.entries;
    prefix = other.prefix;
    count = other.count;
    other.page = ownPage;
    other.entries = ownEntries;
    other.prefix = ownPrefix;
    other.count = ownCount;
  }

  boolean isOf(long someGeneration) {
    return generation == someGeneration;
  }

  /** Returns this leaf in another generation, or a copy if it is older than {@code ownSince}. */
  LeafNode in(long wanted, long ownSince) {
    LeafNode own = generation >= ownSince ? this : copy();
    own.generation = wanted;
    own.shared = longValue == null ? null : new SharedPages(longValue);
    return own;
  }

  /** The memory that a copy of the leaf takes. */
  long memoryOfCopy() {
    return memory() - (longValue == null ? 0 : longValue.bytesOfPages());
  }

  /** See {@link SharedPages#takeLeftBytes}. */
  int takeLeftPages() {
    int left = shared == null ? 0 : shared.takeLeftBytes();
    shared = longValue == null ? null : shared;
    return left;
  }

  private LeafNode copy() {
    LeafNode copy = new LeafNode();
    copy.page = page.clone();
    copy.entries = entries.clone();
    copy.prefix = prefix;
    copy.count = count;
    copy.longValue = longValue;
    return copy;
  }

  private LeafNode copy(int first, int end) {
    LeafNode copy = new LeafNode();
    copy.generation = generation;
    copy.count = end - first;
    copy.entries = new long[lengthFor(copy.count)];
    for (int i = 0; i <= copy.count; i++) {
      copy.entries[i] = (long) start(first + i) - start(first);
    }
    copy.page = Arrays.copyOfRange(page, start(first), start(end));
    copy.makeHeads();
    return copy;
  }

  int count() {
    return count;
  }

  @Override
  public long size() {
    return count;
  }

  @Override
  public long items() {
    return itemsBefore(count);
  }

  long itemsBefore(int end) {
    long sum = 0;
    for (int record = 0; record < end; record++) {
      sum += itemsOf(record);
    }
    return sum;
  }

  /** The first byte of a value of {@link Table#RUNS}. A long value is one item. */
  int itemsOf(int record) {
    return longValue == null ? page[valueAt(record)] & 0xff : 1;
  }

  /** The size of the page's content. */
  private int bytes() {
    return (int) entries[count];
  }

  /** The size of all records, in the layout of {@link Records}. */
  int recordBytes() {
    return bytes() + (longValue == null ? 0 : longValue.length());
  }

  /** The heap memory that the leaf takes, including the copy of its first key in the parent. */
  long memory() {
    int separator = count == 0 ? 0 : (int) INT.get(page, 0);
    long arrays = page.length + (long) entries.length * Long.BYTES;
    return LEAF_OVERHEAD + separator + arrays + (longValue == null ? 0 : longValue.memory());
  }

  /** See {@link Tables#regionWaste}. */
  static long regionWaste(int recordBytes) {
    return recordBytes > LARGE_RECORD ? HeapPlan.wasteInRegions(recordBytes) : 0;
  }

  @Override
  public long footprint() {
    return footprint(0, count);
  }

  /** The sum of the {@link Footprint}s of the records from {@code first} to before {@code end}. */
  long footprint(int first, int end) {
    long sum = 0;
    for (int record = first; record < end; record++) {
      sum += Footprint.of(keyLength(record), valueBytes(record));
    }
    return sum;
  }

  /** Copies the records from one position to before another, in the layout of {@link Records}. */
  Bytes records(int first, int end) {
    Bytes inPage = Bytes.of(Arrays.copyOfRange(page, start(first), start(end)));
    return longValue == null ? inPage : longValue.after(inPage);
  }

  /** Copies all records, without the {@link #tail}. */
  Bytes recordsInPage() {
    return Bytes.of(Arrays.copyOf(page, bytes()));
  }

  /** Returns the position of the key, or {@code -1 - n} if it is missing and belongs at n. */
  int find(byte[] key) {
    long head = Heads.of(key, prefix, key.length) & HEAD;
    int low = Heads.firstNotBelow(head, entries, 0, count);
    int high = Heads.firstNotBelow(head | ~HEAD, entries, low, count) - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = compare(middle, key);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    // The head says nothing about a key with another prefix, which belongs at an end.
    int side = count == 0 ? 0 : compareToPrefix(key);
    return -1 - (side == 0 ? low : side < 0 ? 0 : count);
  }

  /** 0 if the key begins with the prefix. */
  private int compareToPrefix(byte[] key) {
    int length = Math.min(key.length, prefix);
    return Arrays.compareUnsigned(key, 0, length, page, HEADER, HEADER + prefix);
  }

  /** The number of records before a key. */
  int rank(byte[] key) {
    int found = find(key);
    return found < 0 ? -1 - found : found;
  }

  int compare(int record, byte[] key) {
    int at = keyAt(record);
    return Arrays.compareUnsigned(page, at, endOfKey(at), key, 0, key.length);
  }

  byte[] key(int record) {
    return Arrays.copyOfRange(page, keyAt(record), valueAt(record));
  }

  byte[] value(int record) {
    return longValue == null ? head(record) : part(record, 0, valueBytes(record));
  }

  Slice keyInPlace(int record) {
    return new Slice(page, keyAt(record), valueAt(record));
  }

  /** Copies only a long value. */
  Slice valueInPlace(int record) {
    return longValue == null
        ? new Slice(page, valueAt(record), start(record + 1))
        : Slice.of(Bytes.of(value(record)));
  }

  /** Copies a value without its {@link #tail}. */
  byte[] head(int record) {
    return Arrays.copyOfRange(page, valueAt(record), start(record + 1));
  }

  /** The rest of the only value, if that is long. */
  @Nullable LongValue tail() {
    return longValue;
  }

  /** Copies the bytes of a value from one index to before another. Zeros follow its end. */
  byte[] part(int record, int from, int to) {
    byte[] part = new byte[to - from];
    int inPage = start(record + 1) - valueAt(record);
    if (from < inPage) {
      System.arraycopy(page, valueAt(record) + from, part, 0, Math.min(to, inPage) - from);
    }
    if (longValue != null && to > inPage) {
      int first = Math.max(from, inPage);
      longValue.copy(first - inPage, to - inPage, part, first - from);
    }
    return part;
  }

  int valueBytes(int record) {
    return start(record + 1) - valueAt(record) + (longValue == null ? 0 : longValue.length());
  }

  int keyLength(int record) {
    return (int) INT.get(page, start(record));
  }

  private int keyAt(int record) {
    return (int) entries[record] + HEADER;
  }

  private int valueAt(int record) {
    return endOfKey(keyAt(record));
  }

  private int endOfKey(int keyAt) {
    return keyAt + (int) INT.get(page, keyAt - HEADER);
  }

  // ---------------------------------------------------------------- changes

  /**
   * Adds a record, or replaces its value.
   *
   * @param found what {@link #find} has returned for the key
   * @return the new leaves that follow this one: up to two, if the records no longer fit
   */
  List<LeafNode> put(int found, byte[] key, byte[] head, @Nullable LongValue tail) {
    int at = found < 0 ? -1 - found : found;
    int others = found < 0 ? count : count - 1;
    long size = (long) HEADER + key.length + head.length + (tail == null ? 0 : tail.length());
    long last = found < 0 ? 0 : (long) HEADER + key.length + valueBytes(at);
    boolean fits = others == 0 || recordBytes() - last + size <= MAX_BYTES;
    if (!fits && (size > MAX_BYTES / 2 || recordBytes() > MAX_BYTES)) {
      LeafNode own = new LeafNode();
      own.generation = generation;
      own.put(-1, key, head, tail);
      return putApart(found, own);
    }
    if (found < 0) {
      insert(at, key, head);
    }
    if (found >= 0 || tail != null) {
      replace(at, head, tail);
    }
    boolean isLastAndNew = found < 0 && at == count - 1;
    return fits ? List.of() : List.of(split(isLastAndNew ? at : middle()));
  }

  /** Places a leaf with one record between the lower records and the higher ones. */
  private List<LeafNode> putApart(int found, LeafNode own) {
    int at = found < 0 ? -1 - found : found;
    if (found >= 0) {
      remove(at, at + 1);
    }
    if (at == 0) {
      swap(own);
    }
    return at == 0 || at == count ? List.of(own) : List.of(own, split(at));
  }

  private void replace(int record, byte[] head, @Nullable LongValue tail) {
    setTail(tail);
    int at = valueAt(record);
    move(record + 1, at + head.length - start(record + 1));
    INT.set(page, start(record) + Integer.BYTES, valueBytes(record));
    System.arraycopy(head, 0, page, at, head.length);
  }

  /** Replaces a short value in place, if this record has the key and a value of the same length. */
  boolean overwrite(int record, byte[] key, byte[] value) {
    if (record >= count || longValue != null) {
      return false;
    }
    int keyAt = keyAt(record);
    int valueAt = endOfKey(keyAt);
    boolean fits =
        start(record + 1) - valueAt == value.length
            && Arrays.equals(page, keyAt, valueAt, key, 0, key.length);
    if (fits) {
      System.arraycopy(value, 0, page, valueAt, value.length);
    }
    return fits;
  }

  private void setTail(@Nullable LongValue next) {
    if (longValue != null && shared != null) {
      shared.replaced(longValue, next);
    }
    longValue = next;
  }

  private void insert(int record, byte[] key, byte[] value) {
    boolean isAtAnEnd = record == 0 || record == count;
    boolean keepsPrefix = !isAtAnEnd || (count > 0 && compareToPrefix(key) == 0);
    if (count + 2 > entries.length) {
      entries = Arrays.copyOf(entries, lengthFor(count));
    }
    System.arraycopy(entries, record, entries, record + 1, count + 1 - record);
    count++;
    move(record + 1, HEADER + key.length + value.length);
    int at = start(record);
    INT.set(page, at, key.length);
    INT.set(page, at + Integer.BYTES, value.length);
    System.arraycopy(key, 0, page, at + HEADER, key.length);
    System.arraycopy(value, 0, page, at + HEADER + key.length, value.length);
    if (keepsPrefix) {
      makeHead(record);
    } else {
      makeHeads();
    }
  }

  /** Removes the records from one position to before another. */
  void remove(int first, int end) {
    move(end, start(first) - start(end));
    System.arraycopy(entries, end, entries, first, count + 1 - end);
    count -= end - first;
    setTail(null);
    if (entries.length > lengthFor(count) + count / 8 + 2) {
      entries = Arrays.copyOf(entries, lengthFor(count));
    }
  }

  /** Moves this record and all later ones by the given number of bytes. */
  @SuppressWarnings("ReferenceEquality") // the page may be changed in place
  private void move(int record, int by) {
    byte[] to = pageFor(bytes() + by);
    if (by != 0 || to != page) {
      move(record, by, to);
    }
  }

  @SuppressWarnings("ReferenceEquality") // the page may be changed in place
  private void move(int record, int by, byte[] to) {
    int from = start(record);
    int end = start(count);
    if (to != page) {
      System.arraycopy(page, 0, to, 0, Math.min(from, from + by));
    }
    System.arraycopy(page, from, to, from + by, end - from);
    page = to;
    for (int i = record; i <= count; i++) {
      entries[i] += by;
    }
  }

  /** Returns the present page if its size is adequate, else a new one. */
  private byte[] pageFor(int bytes) {
    if (bytes <= page.length && page.length <= bytes + Math.min(bytes, MAX_BYTES) / 4 + SLACK) {
      return page;
    }
    int spare = bytes < MAX_BYTES && page.length > 0 ? Math.min(bytes / 4, MAX_BYTES - bytes) : 0;
    return new byte[bytes + (bytes > page.length ? spare : spare / 4)];
  }

  /**
   * Moves this record and all later ones into a new leaf, and returns it. A new last record moves
   * alone: keys that arrive in ascending order then leave full leaves behind.
   */
  private LeafNode split(int first) {
    LeafNode upper = copy(first, count);
    count = first;
    page = Arrays.copyOf(page, bytes());
    entries = Arrays.copyOf(entries, lengthFor(count));
    makeHeads();
    return upper;
  }

  /** The record that begins nearest to the middle. It is not the first. */
  private int middle() {
    int record = 1;
    while (record < count - 1 && start(record) + start(record + 1) < bytes()) {
      record++;
    }
    return record;
  }

  /** The shortest key above all of this leaf, and not above the first of a later one. */
  byte[] separatorTo(LeafNode upper) {
    int last = count - 1;
    int shared =
        Arrays.mismatch(page, keyAt(last), valueAt(last), upper.page, HEADER, upper.valueAt(0));
    return Arrays.copyOfRange(upper.page, HEADER, HEADER + shared + 1);
  }
}
