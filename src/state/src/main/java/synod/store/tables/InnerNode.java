package synod.store.tables;

import java.util.Arrays;
import java.util.List;
import synod.store.tables.BPlusTree.Node;

/**
 * An inner node of a {@link BPlusTree}: its children in order, and for each child but the first the
 * lowest key that it may contain, its <em>separator</em>. Unused array elements keep no garbage
 * alive.
 *
 * <p>A search compares the {@link Heads} of these keys.
 */
final class InnerNode implements Node {
  private static final int MAX_CHILDREN = 64;

  /** One put can split a leaf into three. */
  private static final int CAPACITY = MAX_CHILDREN + 2;

  /**
   * Two leaves with at most this {@link Footprint} are merged. The result is too small to split
   * soon.
   */
  private static final int MERGED_FOOTPRINT = LeafNode.MAX_BYTES;

  /** The same for the children of two inner nodes. */
  private static final int MERGED_CHILDREN = MAX_CHILDREN * 3 / 4;

  /** A separator of up to this many bytes may outlive its key. */
  private static final int SHORT_SEPARATOR = 64;

  private static final byte[] NO_KEY = {};

  private final Node[] children = new Node[CAPACITY];
  private final byte[][] lowest = new byte[CAPACITY][];
  private final long[] heads = new long[CAPACITY];

  /** The number of records below each child. A rank is their sum, and reads no other child. */
  private final long[] sizes = new long[CAPACITY];

  /** The same for their {@link Footprint}s. */
  private final long[] footprints = new long[CAPACITY];

  /** The same for the items of {@link Table#RUNS}. Empty in other tables. */
  private final long[] items;

  private byte[] prefix = NO_KEY;
  private int count;
  private long size;

  /** See {@link BPlusTree#freeze}. */
  private long generation;

  private InnerNode(boolean countsItems) {
    this.items = new long[countsItems ? CAPACITY : 0];
  }

  private boolean countsItems() {
    return items.length > 0;
  }

  /** Returns this node if it is of that generation, else a copy that is. */
  InnerNode in(long wanted) {
    if (generation == wanted) {
      return this;
    }
    InnerNode copy = new InnerNode(countsItems());
    System.arraycopy(items, 0, copy.items, 0, items.length);
    System.arraycopy(children, 0, copy.children, 0, count);
    System.arraycopy(lowest, 0, copy.lowest, 0, count);
    System.arraycopy(heads, 0, copy.heads, 0, count);
    System.arraycopy(sizes, 0, copy.sizes, 0, count);
    System.arraycopy(footprints, 0, copy.footprints, 0, count);
    copy.generation = wanted;
    copy.prefix = prefix;
    copy.count = count;
    copy.size = size;
    return copy;
  }

  /** The copy of a child takes its place. */
  void replace(int at, Node copy) {
    children[at] = copy;
  }

  /** Returns a new root for the old root and the nodes that have split off from it. */
  static InnerNode above(Node lower, List<? extends Node> uppers, boolean countsItems) {
    InnerNode root = new InnerNode(countsItems);
    root.children[0] = lower;
    root.count = 1;
    root.insertAfter(0, uppers);
    root.countRecords();
    return root;
  }

  /** The number of children. */
  int count() {
    return count;
  }

  Node child(int at) {
    return children[at];
  }

  @Override
  public long size() {
    return size;
  }

  /** Whether a child and the next one are so small that they must be merged. */
  boolean areThin(int at) {
    return children[at] instanceof InnerNode lower
        ? lower.count + ((InnerNode) children[at + 1]).count <= MERGED_CHILDREN
        : footprints[at] + footprints[at + 1] <= MERGED_FOOTPRINT;
  }

  /** A child has got more records, or fewer. */
  void addToSize(int child, long records) {
    if (records != 0) {
      size += records;
      sizes[child] += records;
    }
  }

  /** The number of records below a child. */
  long sizeOf(int child) {
    return sizes[child];
  }

  /** The number of records below the children before this one. */
  long sizeBefore(int child) {
    long sum = 0;
    for (int i = 0; i < child; i++) {
      sum += sizes[i];
    }
    return sum;
  }

  @Override
  public long footprint() {
    return footprintBefore(count);
  }

  void addToFootprint(int child, long bytes) {
    if (bytes != 0) {
      footprints[child] += bytes;
    }
  }

  /** The footprint of the records below the children before this one. */
  long footprintBefore(int child) {
    long sum = 0;
    for (int i = 0; i < child; i++) {
      sum += footprints[i];
    }
    return sum;
  }

  @Override
  public long items() {
    return itemsBefore(count);
  }

  long itemsOf(int child) {
    return items[child];
  }

  long itemsBefore(int child) {
    long sum = 0;
    for (int i = 0; i < child; i++) {
      sum += items[i];
    }
    return sum;
  }

  /** A child has changed. */
  void recountItems(int child) {
    if (countsItems()) {
      items[child] = children[child].items();
    }
  }

  private void countRecords() {
    size = 0;
    for (int i = 0; i < count; i++) {
      sizes[i] = children[i].size();
      size += sizes[i];
      recountItems(i);
    }
  }

  // ---------------------------------------------------------------- searching

  /** Returns the only child that may contain the key. */
  int childOf(byte[] key) {
    int side = compareToPrefix(key);
    if (side != 0) {
      return side < 0 ? 0 : count - 1;
    }
    long head = head(key);
    int low = Heads.firstNotBelow(head, heads, 1, count);
    int high = low == count || heads[low] != head ? low - 1 : count - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      if (heads[middle] == head && Arrays.compareUnsigned(lowest[middle], key) <= 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return high;
  }

  /** 0 if the key begins with the prefix. */
  private int compareToPrefix(byte[] key) {
    int length = Math.min(key.length, prefix.length);
    return Arrays.compareUnsigned(key, 0, length, prefix, 0, prefix.length);
  }

  private long head(byte[] key) {
    return Heads.of(key, prefix.length, key.length);
  }

  /** The keys are in order, so all share what the first and the last one share. */
  private void makeHeads() {
    prefix = NO_KEY;
    if (count > 1) {
      int shared = Arrays.mismatch(lowest[1], lowest[count - 1]);
      prefix = shared < 0 ? lowest[1] : Arrays.copyOf(lowest[1], shared);
    }
    for (int i = 1; i < count; i++) {
      heads[i] = head(lowest[i]);
    }
  }

  // ---------------------------------------------------------------- changes

  /** A child has given some of its records to these new nodes, which follow it. */
  void insertAfter(int child, List<? extends Node> uppers) {
    for (int i = 0; i < uppers.size(); i++) {
      insert(child + 1 + i, uppers.get(i));
    }
    if (!uppers.isEmpty()) {
      sizes[child] = children[child].size();
      footprints[child] = children[child].footprint();
    }
  }

  private void insert(int at, Node child) {
    byte[] key = separator(children[at - 1], child);
    move(at, at + 1);
    children[at] = child;
    lowest[at] = key;
    heads[at] = head(key);
    sizes[at] = child.size();
    footprints[at] = child.footprint();
    recountItems(at);
    count++;
    boolean isOnlyKey = count == 2;
    if (isOnlyKey || compareToPrefix(key) != 0) {
      makeHeads();
    }
  }

  private static byte[] separator(Node lower, Node upper) {
    if (lower instanceof InnerNode inner) {
      return separator(inner.children[inner.count - 1], ((InnerNode) upper).children[0]);
    }
    return ((LeafNode) lower).separatorTo((LeafNode) upper);
  }

  /**
   * The keys of a child have changed. A long separator must not outlive the key that it is from.
   */
  void renewSeparator(int at) {
    if (at > 0 && at < count && lowest[at].length > SHORT_SEPARATOR) {
      byte[] key = separator(children[at - 1], children[at]);
      if (!Arrays.equals(key, lowest[at])) {
        lowest[at] = key;
        makeHeads();
      }
    }
  }

  void remove(int at) {
    move(at + 1, at);
    count--;
    children[count] = this;
    lowest[count] = NO_KEY;
    lowest[0] = NO_KEY;
    if (prefix.length > SHORT_SEPARATOR) {
      makeHeads();
    }
  }

  /** Merges the next child into this one. For leaves, the caller has already moved the records. */
  void mergeWithNext(int at) {
    if (children[at] instanceof InnerNode lower && children[at + 1] instanceof InnerNode upper) {
      lower.append(upper, lowest[at + 1]);
    }
    sizes[at] += sizes[at + 1];
    footprints[at] += footprints[at + 1];
    recountItems(at);
    remove(at + 1);
  }

  private void append(InnerNode upper, byte[] itsLowest) {
    System.arraycopy(upper.children, 0, children, count, upper.count);
    System.arraycopy(upper.lowest, 0, lowest, count, upper.count);
    System.arraycopy(upper.footprints, 0, footprints, count, upper.count);
    lowest[count] = itsLowest;
    count += upper.count;
    countRecords();
    makeHeads();
  }

  /** Moves this child and all later ones. */
  private void move(int from, int to) {
    System.arraycopy(children, from, children, to, count - from);
    System.arraycopy(lowest, from, lowest, to, count - from);
    System.arraycopy(heads, from, heads, to, count - from);
    System.arraycopy(sizes, from, sizes, to, count - from);
    System.arraycopy(footprints, from, footprints, to, count - from);
    if (countsItems()) {
      System.arraycopy(items, from, items, to, count - from);
    }
  }

  /**
   * Returns a new neighbour if this node has too many children.
   *
   * @param lastIsNew this node then stays full, as a leaf does
   */
  List<InnerNode> splitIfFull(boolean lastIsNew) {
    if (count <= MAX_CHILDREN) {
      return List.of();
    }
    int first = lastIsNew ? MAX_CHILDREN : count / 2;
    InnerNode upper = new InnerNode(countsItems());
    upper.generation = generation;
    upper.count = count - first;
    System.arraycopy(children, first, upper.children, 0, upper.count);
    System.arraycopy(lowest, first + 1, upper.lowest, 1, upper.count - 1);
    System.arraycopy(footprints, first, upper.footprints, 0, upper.count);
    Arrays.fill(children, first, count, this);
    Arrays.fill(lowest, first, count, NO_KEY);
    count = first;
    for (InnerNode half : new InnerNode[] {this, upper}) {
      half.countRecords();
      half.makeHeads();
    }
    return List.of(upper);
  }
}
