package synod.store.tables;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import synod.base.Bytes;
import synod.heap.HeapPlan;

/**
 * A leaf of a {@link BPlusTree}. One array contains all records, in the order of their keys. A new
 * value of the same length overwrites the old one in place.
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

  /** A smaller record wastes next to nothing of a region. */
  private static final int LARGE_RECORD = 2 * MAX_BYTES;

  /** A page shrinks when it could hold its content, or a full leaf, and this many bytes more. */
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

  /** All keys begin with the same so many bytes. Their heads follow. */
  private int prefix;

  /** See {@link BPlusTree#freeze}. */
  private int generation;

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
    boolean isOne = leaf.count == 1 || (leaf.count > 1 && packed.length <= MAX_BYTES);
    return isOne ? Optional.of(leaf) : Optional.empty();
  }

  /** The length of {@link #entries} for so many records, with some room to grow. */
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
   * then has the lower records, and the other one the higher. If both are small, it has all.
   */
  void join(LeafNode other) {
    if (count == 0 || compare(0, other.key(0)) > 0) {
      swap(other);
    }
    if (other.count > 0 && bytes() + other.bytes() <= MAX_BYTES / 2) {
      append(other);
    }
  }

  /** Takes the records of a leaf with higher keys. That is empty then, so no {@link Place} fits. */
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
    page = other.page;
    entries = other.entries;
    prefix = other.prefix;
    count = other.count;
    other.page = ownPage;
    other.entries = ownEntries;
    other.prefix = ownPrefix;
    other.count = ownCount;
  }

  boolean isOf(int someGeneration) {
    return generation == someGeneration;
  }

  /** Returns this leaf in another generation, or a copy if it is older than {@code ownSince}. */
  LeafNode in(int wanted, int ownSince) {
    if (generation >= ownSince) {
      generation = wanted;
      return this;
    }
    LeafNode copy = new LeafNode();
    copy.generation = wanted;
    copy.page = page.clone();
    copy.entries = entries.clone();
    copy.prefix = prefix;
    copy.count = count;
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
  public int fill() {
    return bytes() / (MAX_BYTES / FULL);
  }

  int bytes() {
    return start(count);
  }

  /** The heap memory that the leaf takes, with the copy of its first key in the parent. */
  int memory() {
    int separator = count == 0 ? 0 : keyLength(0);
    return LEAF_OVERHEAD + separator + page.length + entries.length * Long.BYTES;
  }

  /**
   * What its large records take in addition in a heap of regions. Eviction depends on it, so it
   * follows from their lengths alone, and not from that of the page.
   */
  long regionWaste() {
    long sum = 0;
    for (int record = 0; bytes() > LARGE_RECORD && record < count; record++) {
      int bytes = start(record + 1) - start(record);
      sum += bytes > LARGE_RECORD ? HeapPlan.wasteInRegions(bytes) : 0;
    }
    return sum;
  }

  @Override
  public long footprint() {
    return footprint(0, count);
  }

  /** The sum of the {@link Footprint}s of the records from {@code first} to before {@code end}. */
  long footprint(int first, int end) {
    long sum = 0;
    for (int record = first; record < end; record++) {
      sum += Footprint.of(keyLength(record), start(record + 1) - valueAt(record));
    }
    return sum;
  }

  /** Copies all records, in the layout of {@link Records}. */
  Bytes records() {
    return records(0, count);
  }

  /** The same for those from one position to before another. */
  Bytes records(int first, int end) {
    return Bytes.of(Arrays.copyOfRange(page, start(first), start(end)));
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
    return Arrays.compareUnsigned(page, keyAt(record), valueAt(record), key, 0, key.length);
  }

  /** Whether there is such a record, with this key and a value of this length. */
  boolean holds(int record, byte[] key, int valueBytes) {
    return record < count
        && start(record + 1) - valueAt(record) == valueBytes
        && compare(record, key) == 0;
  }

  byte[] key(int record) {
    return Arrays.copyOfRange(page, keyAt(record), valueAt(record));
  }

  byte[] value(int record) {
    return Arrays.copyOfRange(page, valueAt(record), start(record + 1));
  }

  /** The value without a copy. */
  ByteBuffer view(int record) {
    return ByteBuffer.wrap(page).slice(valueAt(record), start(record + 1) - valueAt(record));
  }

  private int keyLength(int record) {
    return (int) INT.get(page, start(record));
  }

  private int keyAt(int record) {
    return start(record) + HEADER;
  }

  private int valueAt(int record) {
    return keyAt(record) + keyLength(record);
  }

  void replace(int record, byte[] value) {
    int at = valueAt(record);
    move(record + 1, at + value.length - start(record + 1));
    INT.set(page, start(record) + Integer.BYTES, value.length);
    System.arraycopy(value, 0, page, at, value.length);
  }

  /** The same for a value of the same length. The page stays. */
  void overwrite(int record, byte[] value) {
    System.arraycopy(value, 0, page, valueAt(record), value.length);
  }

  /**
   * See {@link Tables#patch}. A page that grows gets up to an eighth more, until its next change.
   */
  void patch(int record, int offset, ByteBuffer part) {
    int at = valueAt(record);
    int end = start(record + 1);
    int by = at + offset + part.remaining() - end;
    if (by > 0) {
      int needed = bytes() + by;
      move(record + 1, by, needed <= page.length ? page : new byte[needed + spareFor(needed)]);
      Arrays.fill(page, end, end + by, (byte) 0);
      INT.set(page, start(record) + Integer.BYTES, end + by - at);
    }
    part.get(page, at + offset, part.remaining());
  }

  /** A large page grows only into what its region would waste, which is counted already. */
  private static int spareFor(int bytes) {
    boolean isLarge = bytes > HeapPlan.REGION / 8;
    return (int) Math.min(bytes / 8, isLarge ? HeapPlan.wasteInRegions(bytes) : bytes);
  }

  void insert(int record, byte[] key, byte[] value) {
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
    boolean isInside = first > 0 && end < count;
    move(end, start(first) - start(end));
    System.arraycopy(entries, end, entries, first, count + 1 - end);
    count -= end - first;
    // A queue empties its leaf from one end. A leaf that loses other records may stay for long.
    boolean shrinks = isInside && page.length > bytes() + bytes() / 4 + SLACK;
    if (shrinks) {
      page = Arrays.copyOf(page, bytes() + Math.min(bytes(), MAX_BYTES) / 16);
    }
    if (shrinks || entries.length > 2 * lengthFor(count)) {
      entries = Arrays.copyOf(entries, lengthFor(count));
    }
  }

  /** Moves this record and all later ones by the given number of bytes. */
  private void move(int record, int by) {
    byte[] to = pageFor(bytes() + by);
    if (by != 0 || to != page) {
      move(record, by, to);
    }
  }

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
    boolean wasteful = page.length > bytes + Math.min(bytes, MAX_BYTES) + SLACK;
    if (bytes <= page.length && !wasteful) {
      return page;
    }
    int spare = bytes < MAX_BYTES ? Math.min(bytes / 4, MAX_BYTES - bytes) : 0;
    return new byte[bytes + spare];
  }

  /**
   * Moves the upper half of the records into a new leaf and returns it. If the last record is new,
   * it moves alone: keys that arrive in ascending order then leave full leaves behind.
   */
  LeafNode split(boolean lastIsNew) {
    int first = lastIsNew ? count - 1 : middle();
    LeafNode upper = copy(first, count);
    count = first;
    page = Arrays.copyOf(page, bytes());
    entries = Arrays.copyOf(entries, lengthFor(count));
    makeHeads();
    return upper;
  }

  private int middle() {
    int record = 1;
    while (record < count - 1 && start(record) < bytes() / 2) {
      record++;
    }
    return record;
  }
}
