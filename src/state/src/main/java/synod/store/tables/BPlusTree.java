package synod.store.tables;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.store.tables.Tables.Found;
import synod.store.tables.Tables.FoundKey;
import synod.store.tables.Tables.Part;

/**
 * An ordered map from bytes to bytes for millions of small, long-lived records. A {@link LeafNode}
 * packs its records into one array. The garbage collector therefore sees one object for dozens of
 * keys, and a changed value leaves no garbage in the old generation.
 *
 * <p>After any history, the tree takes at most a quarter more memory than the {@link Footprint} of
 * its records (rule 35). Three invariants ensure that:
 *
 * <ol>
 *   <li>No node is empty, and no two neighbours under one parent {@linkplain InnerNode#areThin are
 *       thin}. So the objects of a node are a small part of what it holds.
 *   <li>The arrays of a {@link LeafNode} shrink with its records, and a long value is in pages.
 *   <li>A long separator is a part of a key that the tree still has.
 * </ol>
 *
 * <p>Not safe for use by several threads.
 */
final class BPlusTree {
  private final Listener listener;

  /** Whether it is the tree of {@link Table#RUNS}. */
  private final boolean countsItems;

  private Node root = LeafNode.empty();
  private long size;
  private long bytes;
  private long memory;
  private long regionWaste;
  private long footprint;
  private long steps;
  private long merges;

  /**
   * Each long read takes a generation, so a replica can reach this one within weeks. Starting here
   * makes every test cross the range of an {@code int}.
   */
  private static final long FIRST_GENERATION = Integer.MAX_VALUE - 2;

  /** Counts the changes that may move records, so that a scan notices them. */
  private int edits;

  /** Nodes of another generation may belong to a {@linkplain #freeze frozen} tree too. */
  private long generation = FIRST_GENERATION;

  /**
   * Leaves of this generation or a later one belong to no other tree but a {@link #lend lent} one.
   */
  private long ownSince;

  /** The memory of all leaves and pages that this tree has replaced and frozen trees may keep. */
  private long unshared;

  /** Creates an empty tree. */
  BPlusTree(Listener listener, boolean countsItems) {
    this.countsItems = countsItems;
    this.listener = listener;
    this.memory = ((LeafNode) root).memory();
  }

  /** Is notified of the changes that concern a {@linkplain #lend lent} tree. */
  interface Listener {
    Listener NONE = new Listener() {};

    /** A generation is about to change this leaf for the first time. */
    default void beforeChange(LeafNode leaf) {}

    /** A leaf has replaced pages of the long value that it had before its first change. */
    default void leftPages(long bytes) {}
  }

  /** A leaf or an inner node. */
  sealed interface Node permits LeafNode, InnerNode {
    /** The number of records in this node, or below it. */
    long size();

    /** The sum of their {@link Footprint}s. */
    long footprint();

    /** The sum of their items, if they are runs. */
    long items();
  }

  /** Is called before a range of records leaves its leaf. The end of the range is exclusive. */
  interface Removal {
    Removal UNSEEN = (leaf, first, end) -> {};

    void accept(LeafNode leaf, int first, int end);
  }

  /**
   * Returns the present records as a tree of its own. The two share all nodes, and each copies a
   * node before its next change (Driscoll, Sarnak, Sleator and Tarjan, Making Data Structures
   * Persistent, 1989: path copying).
   */
  BPlusTree freeze() {
    BPlusTree frozen = lend();
    ownSince = generation;
    return frozen;
  }

  /**
   * Like {@link #freeze}, but this tree goes on changing its leaves in place. So its {@link
   * Listener} must {@link #drop} each leaf from the result.
   */
  BPlusTree lend() {
    BPlusTree lent = new BPlusTree(Listener.NONE, countsItems);
    lent.restore(this);
    lent.unshared = unshared;
    generation++;
    return lent;
  }

  /** Removes a leaf from a lent tree without changing the leaf. Returns whether the tree had it. */
  boolean drop(LeafNode leaf) {
    if (leaf.count() == 0) {
      return false;
    }
    byte[] key = leaf.key(0);
    if (leafOf(key) != leaf) {
      return false;
    }
    size -= leaf.count();
    footprint -= leaf.footprint();
    if (size == 0) {
      root = LeafNode.empty();
    } else {
      drop((InnerNode) ownRoot(), key);
    }
    return true;
  }

  /** Returns whether the node has become empty. */
  private boolean drop(InnerNode inner, byte[] key) {
    int child = inner.childOf(key);
    if (inner.child(child) instanceof LeafNode || drop((InnerNode) ownChild(inner, child), key)) {
      inner.remove(child);
    }
    return inner.count() == 0;
  }

  LeafNode firstLeaf() {
    return leafOf(new byte[0]);
  }

  /** Replaces all records by those of a frozen tree, whose nodes it shares. */
  void restore(BPlusTree frozen) {
    edits++;
    root = frozen.root;
    size = frozen.size;
    bytes = frozen.bytes;
    memory = frozen.memory;
    regionWaste = frozen.regionWaste;
    footprint = frozen.footprint;
    generation = Math.max(generation, frozen.generation) + 1;
    ownSince = generation;
  }

  /** Removes all records, and changes no node. */
  void clear() {
    if (size > 0) {
      unshared += memory;
      restore(new BPlusTree(listener, countsItems));
    }
  }

  /** Returns the node, or a copy that only this tree has. */
  private Node own(Node node) {
    if (node instanceof InnerNode inner) {
      return inner.in(generation);
    }
    LeafNode leaf = (LeafNode) node;
    if (leaf.isOf(generation)) {
      return leaf;
    }
    listener.beforeChange(leaf);
    LeafNode own = leaf.in(generation, ownSince);
    unshared += own == leaf ? 0 : own.memoryOfCopy();
    return own;
  }

  private Node ownRoot() {
    edits++;
    root = own(root);
    return root;
  }

  private Node ownChild(InnerNode inner, int child) {
    Node own = own(inner.child(child));
    if (own != inner.child(child)) {
      inner.replace(child, own);
    }
    return own;
  }

  /** The number of records. */
  long size() {
    return size;
  }

  /** The size of all keys and values, in bytes. */
  long bytes() {
    return bytes;
  }

  /** The heap memory that all leaves take, in bytes. */
  long memory() {
    return memory;
  }

  /** Adds the sizes of this tree to some sums (sign 1), or subtracts them (-1). */
  void addTo(Sizes sums, int sign, Table table) {
    int copies = table == Table.SESSIONS || table == Table.ANSWERS ? 2 : 1;
    sums.memory += sign * memory;
    sums.regionWaste += sign * regionWaste;
    sums.footprint += sign * footprint * copies;
    sums.unshared += sign * unshared;
  }

  private void count(LeafNode leaf) {
    int left = leaf.takeLeftPages();
    if (left > 0) {
      unshared += left;
      listener.leftPages(left);
    }
    addToSums(1, leaf);
  }

  private void discount(LeafNode leaf) {
    addToSums(-1, leaf);
  }

  private void addToSums(long sign, LeafNode leaf) {
    int recordBytes = leaf.recordBytes();
    bytes += sign * (recordBytes - (long) LeafNode.HEADER * leaf.count());
    memory += sign * leaf.memory();
    regionWaste += sign * LeafNode.regionWaste(recordBytes);
  }

  /** The sum of the {@link Footprint}s of all records. Each change must keep it exact. */
  long footprint() {
    return footprint;
  }

  /** The same for the records before a key. */
  long footprintBefore(Bytes key) {
    steps++;
    Node node = root;
    long before = 0;
    while (node instanceof InnerNode inner) {
      int child = inner.childOf(key.array());
      before += inner.footprintBefore(child);
      node = inner.child(child);
    }
    LeafNode leaf = (LeafNode) node;
    return before + leaf.footprint(0, leaf.rank(key.array()));
  }

  /** How many searches, visits of records and changes of leaves there were. */
  long steps() {
    return steps;
  }

  /** Returns a cursor that is valid for one scan. */
  TreeScan scan(Tables.Visitor visitor) {
    return scanLeaves(TreeScan.copying(visitor));
  }

  /** The same for a visitor that reads in the leaves. */
  TreeScan scanLeaves(TreeScan.LeafVisitor visitor) {
    steps++;
    int before = edits;
    return new TreeScan(
        root,
        visitor,
        () -> {
          steps++;
          return edits == before;
        });
  }

  /** The only leaf that may contain the key. */
  private LeafNode leafOf(byte[] key) {
    Node node = root;
    while (node instanceof InnerNode inner) {
      node = inner.child(inner.childOf(key));
    }
    return (LeafNode) node;
  }

  Optional<Bytes> get(Bytes key) {
    steps++;
    LeafNode leaf = leafOf(key.array());
    int record = leaf.find(key.array());
    return record < 0 ? Optional.empty() : Optional.of(Bytes.of(leaf.value(record)));
  }

  /** See {@link Tables#part}. */
  Optional<Part> part(Bytes key, int from, int to) {
    steps++;
    LeafNode leaf = leafOf(key.array());
    int record = leaf.find(key.array());
    return record < 0
        ? Optional.empty()
        : Optional.of(new Part(leaf.part(record, from, to), leaf.valueBytes(record)));
  }

  /** Finds a record for a slot that may change it later. */
  Optional<Found> find(Bytes key) {
    steps++;
    LeafNode leaf = leafOf(key.array());
    return found(leaf, leaf.find(key.array()));
  }

  private Optional<Found> found(LeafNode leaf, int record) {
    return record < 0
        ? Optional.empty()
        : Optional.of(new Found(Bytes.of(leaf.value(record)), new Place(this, leaf, record)));
  }

  /** The same for a {@link KeyRecord}. */
  FoundKey findKey(Bytes key) {
    steps++;
    LeafNode leaf = leafOf(key.array());
    int record = leaf.find(key.array());
    if (record < 0) {
      return FoundKey.NONE;
    }
    Bytes head = Bytes.of(leaf.head(record));
    LongValue tail = leaf.tail();
    return new FoundKey(
        tail == null ? KeyRecord.of(head) : KeyRecord.of(head, tail),
        new Place(this, leaf, record));
  }

  /** The number of records before a key. */
  long rank(Bytes key) {
    steps++;
    Node node = root;
    long before = 0;
    while (node instanceof InnerNode inner) {
      int child = inner.childOf(key.array());
      before += inner.sizeBefore(child);
      node = inner.child(child);
    }
    return before + ((LeafNode) node).rank(key.array());
  }

  /** The key with this number in their order; the first one has the number 0. */
  Bytes keyAt(long number) {
    steps++;
    Node node = root;
    long left = number;
    while (node instanceof InnerNode inner) {
      int child = 0;
      while (left >= inner.sizeOf(child)) {
        left -= inner.sizeOf(child++);
      }
      node = inner.child(child);
    }
    return Bytes.of(((LeafNode) node).key((int) left));
  }

  /** The number of items in the runs before a key. */
  long itemsBefore(Bytes key) {
    steps++;
    Node node = root;
    long before = 0;
    while (node instanceof InnerNode inner) {
      int child = inner.childOf(key.array());
      before += inner.itemsBefore(child);
      node = inner.child(child);
    }
    LeafNode leaf = (LeafNode) node;
    return before + leaf.itemsBefore(leaf.rank(key.array()));
  }

  /** Finds the item with this number in all runs; the first one has the number 0. */
  Tables.Item itemAt(long number) {
    steps++;
    Node node = root;
    long left = number;
    while (node instanceof InnerNode inner) {
      int child = 0;
      while (left >= inner.itemsOf(child)) {
        left -= inner.itemsOf(child++);
      }
      node = inner.child(child);
    }
    LeafNode leaf = (LeafNode) node;
    int record = 0;
    while (left >= leaf.itemsOf(record)) {
      left -= leaf.itemsOf(record++);
    }
    return new Tables.Item(Bytes.of(leaf.key(record)), (int) left, leaf.itemsOf(record));
  }

  void put(Bytes key, Bytes value, Removal gone) {
    if (value.size() > LongValue.PAGE) {
      put(key, Bytes.EMPTY, LongValue.of(value.array(), 0), gone);
    } else {
      put(key, value, null, gone);
    }
  }

  /**
   * The value consists of a short head and an optional tail. A value with a tail is too large to
   * share a leaf.
   */
  void put(Bytes key, Bytes head, @Nullable LongValue tail, Removal gone) {
    steps++;
    int valueBytes = head.size() + (tail == null ? 0 : tail.length());
    change(
        key.array(),
        leaf -> {
          int record = leaf.find(key.array());
          footprint += Footprint.of(key.size(), valueBytes);
          if (record >= 0) {
            gone.accept(leaf, record, record + 1);
            footprint -= leaf.footprint(record, record + 1);
          } else {
            size++;
          }
          return leaf.put(record, key.array(), head.array(), tail);
        });
  }

  /**
   * Replaces a short value without a search, if its record is still at this place and has the same
   * length. Then no count of the tree changes.
   *
   * @return whether it has replaced the value
   */
  boolean overwrite(Place place, Bytes key, Bytes value) {
    LeafNode leaf = place.leaf();
    boolean isOwn = place.tree() == this && leaf.isOf(generation) && !countsItems;
    if (!isOwn || !leaf.overwrite(place.record(), key.array(), value.array())) {
      return false;
    }
    steps++;
    return true;
  }

  /**
   * Makes a leaf a part of the tree if its records fit between two others, or at an end.
   *
   * @return whether it has adopted the leaf
   */
  boolean adopt(LeafNode more) {
    byte[] first = more.key(0);
    byte[] last = more.key(more.count() - 1);
    LeafNode neighbour = leafOf(first);
    int place = neighbour.find(first);
    boolean isAtAnEnd = place == -1 || place == -1 - neighbour.count();
    if (!isAtAnEnd || leafOf(last) != neighbour || neighbour.find(last) != place) {
      return false;
    }
    change(first, leaf -> adopt(leaf, more));
    return true;
  }

  private List<LeafNode> adopt(LeafNode leaf, LeafNode more) {
    size += more.count();
    footprint += more.footprint();
    leaf.join(more);
    return more.count() == 0 ? List.of() : List.of(more);
  }

  /** Changes a leaf and the size and footprint of the tree. Returns the new leaves after it. */
  private interface Change {
    List<LeafNode> apply(LeafNode leaf);
  }

  /** Changes the leaf of a key, and restores the invariants on the way back to the root. */
  private void change(byte[] key, Change change) {
    List<? extends Node> uppers = change(ownRoot(), key, change);
    if (!uppers.isEmpty()) {
      InnerNode above = InnerNode.above(root, uppers, countsItems).in(generation);
      mergeThin(above, 0, uppers.size());
      root = above;
    }
    shortenRoot();
  }

  /** Returns the new nodes that follow this one. */
  private List<? extends Node> change(Node node, byte[] key, Change change) {
    if (node instanceof LeafNode leaf) {
      discount(leaf);
      List<LeafNode> uppers = change.apply(leaf);
      count(leaf);
      for (int i = 0; i < uppers.size(); i++) {
        count(uppers.get(i));
      }
      return uppers;
    }
    InnerNode inner = (InnerNode) node;
    int child = inner.childOf(key);
    boolean isLast = child == inner.count() - 1;
    long before = size;
    long oldFootprint = footprint;
    long oldMerges = merges;
    List<? extends Node> uppers = change(ownChild(inner, child), key, change);
    inner.addToFootprint(child, footprint - oldFootprint);
    inner.addToSize(child, size - before);
    inner.recountItems(child);
    inner.insertAfter(child, uppers);
    if (!uppers.isEmpty() || footprint < oldFootprint || merges != oldMerges) {
      mergeThin(inner, child, child + uppers.size());
    }
    return inner.splitIfFull(isLast);
  }

  /** Removes the records from one key to another, both inclusive. It changes each leaf once. */
  void remove(Bytes first, Bytes last, Removal gone) {
    if (remove(ownRoot(), first.array(), last.array(), gone)) {
      root = root instanceof LeafNode ? root : LeafNode.empty();
      memory = ((LeafNode) root).memory();
    }
    shortenRoot();
  }

  private void shortenRoot() {
    while (root instanceof InnerNode inner && inner.count() == 1) {
      root = inner.child(0);
    }
  }

  /** Returns whether the node has become empty. */
  @SuppressWarnings("ReferenceEquality") // a range of one key passes it twice
  private boolean remove(Node node, byte[] first, byte[] last, Removal gone) {
    if (node instanceof LeafNode leaf) {
      return remove(leaf, first, last, gone);
    }
    InnerNode inner = (InnerNode) node;
    int lowest = inner.childOf(first);
    int highest = first == last ? lowest : inner.childOf(last);
    for (int child = highest; child >= lowest; child--) {
      long before = size;
      long oldFootprint = footprint;
      boolean isEmpty = remove(ownChild(inner, child), first, last, gone);
      inner.addToFootprint(child, footprint - oldFootprint);
      inner.addToSize(child, size - before);
      inner.recountItems(child);
      if (isEmpty) {
        if (inner.child(child) instanceof LeafNode leaf) {
          discount(leaf);
        }
        inner.remove(child);
      }
    }
    inner.renewSeparator(lowest);
    inner.renewSeparator(lowest + 1);
    mergeThin(inner, lowest, first == last ? lowest : lowest + 1);
    return inner.count() == 0;
  }

  /** Merges each child of a changed range with a neighbour if the two are thin. */
  private void mergeThin(InnerNode inner, int first, int last) {
    int at = Math.max(0, first - 1);
    for (int end = last; at <= end && at + 1 < inner.count(); ) {
      if (inner.areThin(at)) {
        merge(inner, at);
        end = Math.max(at, end - 1);
        at = Math.max(0, at - 1);
      } else {
        at++;
      }
    }
  }

  /** Merges the next child into this one. */
  private void merge(InnerNode inner, int child) {
    merges++;
    Node lower = ownChild(inner, child);
    Node upper = ownChild(inner, child + 1);
    if (lower instanceof InnerNode both) {
      int seam = both.count() - 1;
      inner.mergeWithNext(child);
      mergeThin(both, seam, seam);
    } else if (lower instanceof LeafNode leaf && upper instanceof LeafNode next) {
      discount(leaf);
      discount(next);
      leaf.append(next);
      count(leaf);
      inner.mergeWithNext(child);
    }
  }

  @SuppressWarnings("ReferenceEquality") // a range of one key passes it twice
  private boolean remove(LeafNode leaf, byte[] first, byte[] last, Removal gone) {
    steps++;
    int found = leaf.find(last);
    int end = found < 0 ? -1 - found : found + 1;
    int from = first == last ? (found < 0 ? end : found) : leaf.rank(first);
    if (from < end) {
      gone.accept(leaf, from, end);
      discount(leaf);
      footprint -= leaf.footprint(from, end);
      leaf.remove(from, end);
      count(leaf);
      size -= end - from;
    }
    return leaf.count() == 0;
  }
}
