package synod.store.tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.StoreException;
import synod.commands.Database.InPlace;
import synod.store.tables.BPlusTree.Removal;

/**
 * The state in memory: tables of binary records, ordered by key. Safe for use by several threads. A
 * slot holds the lock while it {@linkplain #change changes} them, so other threads see whole slots
 * only.
 */
public final class Tables {
  /** The memory that a record takes beside its key and its value, in bytes. */
  public static final int RECORD_OVERHEAD = LeafNode.HEADER + 2 * Integer.BYTES;

  private static final List<Table> ALL = List.of(Table.values());

  /** In the order of {@link Table}. */
  private final BPlusTree[] trees = new BPlusTree[ALL.size()];

  private final List<FrozenLeaves> readers = new ArrayList<>();

  /**
   * A write-back cache for the record of {@link Table#STATE}. Each slot replaces the summary and
   * each read needs it, but few readers need its bytes. {@link #tree} writes it back, and {@link
   * #edit} drops it.
   */
  private @Nullable StateSummary summary;

  /** The tree has an older summary of the same length, so the sizes of the state are exact. */
  private boolean isSummaryDirty;

  /** Each write needs these sizes, so they are counted at each commit and read without the lock. */
  private volatile Sizes sizes = new Sizes();

  /**
   * The sizes of the tables that are unchanged since the last commit. A commit then has to visit
   * only the {@link #edited} trees.
   */
  private final Sizes ofUnedited = new Sizes();

  /** A bit for each table that may have changed since the last commit. */
  private int edited = (1 << ALL.size()) - 1;

  /** A bit for each table that may have records. Most have none, and each slot asks for several. */
  private volatile int filled;

  private long edits;

  /** A slot has failed after some of its changes. */
  private boolean isTorn;

  private final ReadAllowance allowance = new ReadAllowance();

  private boolean lacksKeys;

  /** Visits records in the order of their keys. */
  public interface Visitor {
    /** Returns whether to continue. */
    boolean visit(Bytes key, Bytes value);

    /** The same for a long value, which consists of {@code head} and {@code tail}. */
    default boolean visit(Bytes key, Bytes head, LongValue tail) {
      return visit(key, tail.after(head));
    }
  }

  public Tables() {
    for (Table table : ALL) {
      setTree(table, new BPlusTree(toReaders(table), table == Table.RUNS));
    }
    changed();
  }

  /** Creates an empty state whose next slot follows the given one. */
  public static Tables startingAfter(long slot) {
    Tables tables = new Tables();
    Changes changes = new Changes();
    StateSummary.EMPTY.skipTo(slot).stage(changes);
    tables.commit(changes);
    return tables;
  }

  /** The caller holds the lock. */
  @SuppressWarnings("EnumOrdinal") // the order is not stored
  BPlusTree tree(Table table) {
    if (table == Table.STATE && isSummaryDirty) {
      writeSummary(summary());
    }
    return trees[table.ordinal()];
  }

  @SuppressWarnings("EnumOrdinal")
  private void setTree(Table table, BPlusTree tree) {
    edit(table);
    trees[table.ordinal()] = tree;
  }

  /** Returns a tree for a change. All changes must use this method. The caller holds the lock. */
  @SuppressWarnings("NonAtomicVolatileUpdate")
  private BPlusTree edit(Table table) {
    BPlusTree tree = tree(table);
    int bit = table.bit();
    if ((edited & bit) == 0) {
      edited |= bit;
      tree.addTo(ofUnedited, -1, table);
      if ((filled & bit) == 0) {
        filled |= bit;
      }
    }
    if (table == Table.STATE) {
      summary = null;
    }
    return tree;
  }

  // ---------------------------------------------------------------- reads

  /** See {@link StateSummary#read}. */
  synchronized StateSummary summary() {
    if (summary == null) {
      Optional<Bytes> record = tree(Table.STATE).get(StateSummary.KEY);
      summary = record.map(StateSummary::decode).orElse(StateSummary.EMPTY);
    }
    return summary;
  }

  public synchronized Optional<Bytes> get(Table table, Bytes key) {
    allowance.search();
    Optional<Bytes> value = tree(table).get(key);
    allowance.copy(LoggedTable.sizeOf(value));
    return value;
  }

  /** The value of a record, and its place for a {@linkplain #set change}. */
  public record Found(Bytes value, Place place) {}

  /** Like {@link #get}, for a record that may change. */
  public synchronized Optional<Found> find(Table table, Bytes key) {
    allowance.search();
    Optional<Found> found = tree(table).find(key);
    allowance.copy(found.isPresent() ? found.get().value().size() : 0);
    return found;
  }

  /** The record of a key, and its place for a {@linkplain #setKey change} if it has one. */
  public record FoundKey(KeyRecord record, @Nullable Place place) {
    static final FoundKey NONE = new FoundKey(KeyRecord.NONE, null);
  }

  /** Like {@link #find}, in the table of a {@link Space}. It copies no long string. */
  public synchronized FoundKey findKey(Table table, Bytes key) {
    allowance.search();
    FoundKey found = tree(table).findKey(key);
    allowance.copy(found.record().size());
    return found;
  }

  /** Like {@link #get}, and copies only the bytes from one index of the value to before another. */
  public synchronized Optional<Part> part(Table table, Bytes key, int from, int to) {
    return tree(table).part(key, from, to);
  }

  /**
   * A part of a value.
   *
   * @param bytes a copy, with zeros where the value has ended
   */
  @SuppressWarnings("ArrayRecordComponent") // the caller owns the copy, and may change it
  public record Part(byte[] bytes, int wholeLength) {}

  /** Visits all records from this key on, atomically. The visitor must not change the tables. */
  public synchronized void scan(Table table, Bytes from, Visitor visitor) {
    scan(table, from, null, visitor);
  }

  /**
   * Like {@link #scan}, up to before a key.
   *
   * @param end null for the end of the table
   * @return false if the visitor has ended the scan
   */
  public synchronized boolean scan(Table table, Bytes from, @Nullable Bytes end, Visitor visitor) {
    return scan(table, TreeScan.copying(visitor)).up(from, end);
  }

  /** The same for the records before a key, the last one first. */
  synchronized boolean scanDown(Table table, Bytes before, Visitor visitor) {
    return scan(table, TreeScan.copying(visitor)).down(before);
  }

  /** Like {@link #scan} or {@link #scanDown}, and copies only long values. */
  synchronized void scanInPlace(Table table, Bytes start, boolean descending, InPlace visitor) {
    TreeScan scan =
        scan(table, (leaf, at) -> visitor.visit(leaf.keyInPlace(at), leaf.valueInPlace(at)));
    if (descending) {
      scan.down(start);
    } else {
      scan.up(start, null);
    }
  }

  private TreeScan scan(Table table, TreeScan.LeafVisitor visitor) {
    return tree(table).scanLeaves(allowance.charging(visitor));
  }

  /** Runs several reads between two slots. */
  public synchronized <T> T readAtomically(Function<Tables, T> reads) {
    requireWhole();
    return reads.apply(this);
  }

  /**
   * The same for reads that hold up the next slot for at most this many steps of a script.
   *
   * @throws TooLongForLock if they go on after that
   */
  public synchronized <T> T readWithin(long steps, Supplier<T> reads) {
    requireWhole();
    allowance.limitTo(steps);
    try {
      return reads.get();
    } finally {
      allowance.lift();
    }
  }

  /** Counts work of a read. Throws if that has used up its {@linkplain #readWithin allowance}. */
  public void spend(long steps) {
    allowance.spend(steps);
  }

  /**
   * Returns a copy-on-write view of the present state, in constant time. Its reader holds up no
   * slot. The view keeps the old version of each leaf that changes later: see {@link #unshared}.
   */
  public synchronized Tables freeze() {
    requireWhole();
    return freeze(table -> true);
  }

  /** The same for some of the tables. The others are empty in the result. */
  public synchronized Tables freeze(Predicate<Table> isWanted) {
    Tables frozen = new Tables();
    ALL.stream().filter(isWanted).forEach(table -> frozen.setTree(table, tree(table).freeze()));
    frozen.changed();
    return frozen;
  }

  /**
   * Returns what a replica keeps while it loads a newer state: its users, members and sessions. The
   * {@link #footprint} stays, since the newer state is about to take that memory.
   */
  public Tables withoutKeys() {
    Tables rest = freeze();
    rest.clearKeys();
    // The index of the caches has a record for each of their keys, after the one for all.
    Optional<Bytes> caches = rest.get(Table.CACHES, Bytes.EMPTY);
    rest.edit(Table.CACHES).clear();
    rest.set(Table.CACHES, Bytes.EMPTY, caches, null);
    rest.lacksKeys = true;
    return rest;
  }

  /** Whether these tables are {@link #withoutKeys}. No key may be read from them. */
  public boolean lacksKeys() {
    return lacksKeys;
  }

  /** A running total of the bytes of all replaced leaves and pages that frozen tables may keep. */
  public long unshared() {
    return sizes.unshared;
  }

  /** The number of records in a table. */
  public long size(Table table) {
    if ((filled & table.bit()) == 0) {
      return 0;
    }
    synchronized (this) {
      return tree(table).size();
    }
  }

  /** The key with this number in the order of a table; the first one has the number 0. */
  public synchronized Bytes keyAt(Table table, long number) {
    allowance.search();
    return tree(table).keyAt(number);
  }

  /** The number of records before a key. */
  public synchronized long rank(Table table, Bytes key) {
    return tree(table).rank(key);
  }

  /**
   * An item in {@link Table#RUNS}.
   *
   * @param before the items of its run that precede it
   * @param inRun all items of that run
   */
  public record Item(Bytes runKey, int before, int inRun) {}

  /** The number of items in the runs before a key. */
  synchronized long itemsBefore(Bytes key) {
    return tree(Table.RUNS).itemsBefore(key);
  }

  /** The item with this number in all runs. It must exist. */
  synchronized Item itemAt(long number) {
    allowance.search();
    return tree(Table.RUNS).itemAt(number);
  }

  /** The lowest key that is higher than this one. */
  public static Bytes after(Bytes key) {
    return Bytes.of(Arrays.copyOf(key.array(), key.size() + 1));
  }

  /** A count that grows with each changed record. */
  public synchronized long edits() {
    return edits;
  }

  /** How many searches, visits of records and changes of leaves the present trees have seen. */
  public synchronized long steps() {
    return Arrays.stream(trees).mapToLong(BPlusTree::steps).sum();
  }

  /** The number of records in all tables. */
  public synchronized long records() {
    return Arrays.stream(trees).mapToLong(BPlusTree::size).sum();
  }

  /** The size of all keys and values in all tables, in bytes. */
  public synchronized long bytes() {
    return Arrays.stream(trees).mapToLong(BPlusTree::bytes).sum();
  }

  /** The heap memory that all records take, in bytes. */
  public long memory() {
    return sizes.memory;
  }

  /**
   * What large records would take in addition in a heap of {@linkplain synod.heap.HeapPlan#REGION
   * regions}, if each were one array. It is the same for equal states. Version 0.3 kept them so,
   * and level 9 evicts keys to leave this memory free.
   */
  public long regionWaste() {
    return sizes.regionWaste;
  }

  /**
   * The sum of the {@link Footprint}s of all records. Unlike {@link #memory}, it is the same for
   * equal states. Saved answers count twice, since their sessions keep a copy. The objects of the
   * sessions of clients count too.
   */
  public long footprint() {
    return sizes.footprint;
  }

  /** The same with the changes since the last commit. */
  public synchronized long footprintWithinSlot() {
    Sizes all = new Sizes();
    ALL.forEach(table -> tree(table).addTo(all, 1, table));
    return all.footprint + sessionObjects();
  }

  private long sessionObjects() {
    long bytes =
        tree(Table.CLIENTS).size() * (long) Footprint.SESSION_OBJECTS
            + tree(Table.ANSWERS).size() * (long) Footprint.ANSWER_OBJECTS;
    return bytes > 0 && summary().rules().countsSessionObjects() ? bytes : 0;
  }

  /** The sum for the records of a table from one key to before another. */
  synchronized long footprint(Table table, Bytes from, Bytes end) {
    return tree(table).footprintBefore(end) - tree(table).footprintBefore(from);
  }

  /** Renews all that is derived from the trees. */
  private void changed() {
    int withRecords = filled & ~edited;
    for (; edited != 0; edited &= edited - 1) {
      int index = Integer.numberOfTrailingZeros(edited);
      Table table = ALL.get(index);
      BPlusTree tree = trees[index];
      tree.addTo(ofUnedited, 1, table);
      withRecords |= tree.size() > 0 ? table.bit() : 0;
    }
    if (withRecords != filled) {
      filled = withRecords;
    }
    Sizes all = ofUnedited.copy();
    all.footprint += sessionObjects();
    sizes = all;
  }

  // ---------------------------------------------------------------- changes

  /**
   * Runs a slot, which ends with a {@link #commit}. If it fails after a change, the tables hold a
   * state that no log leads to. They then refuse reads of keys, and snapshots.
   */
  public synchronized <T> T change(Supplier<T> slot) {
    long before = edits;
    boolean isDone = false;
    try {
      T result = slot.get();
      isDone = true;
      return result;
    } finally {
      isTorn |= !isDone && edits != before;
    }
  }

  private void requireWhole() {
    if (isTorn) {
      throw new StoreException("the state holds a part of a slot that has failed");
    }
  }

  /** Writes these records too, and renews the summary and the sizes of the state. */
  public synchronized void commit(Changes changes) {
    List<Changes.Change> records = changes.all();
    for (int i = 0, count = records.size(); i < count; i++) {
      Changes.Change change = records.get(i);
      write(change.table(), change.key(), change.value(), null);
    }
    StateSummary next = changes.summary();
    if (next != null) {
      setSummary(next);
    }
    changed();
    for (int i = 0; i < readers.size(); i++) {
      readers.get(i).committed(footprint());
    }
  }

  private void setSummary(StateSummary next) {
    edits++;
    if (summary != null && summary.hasFormatOf(next)) {
      summary = next;
      isSummaryDirty = true;
    } else {
      writeSummary(next);
    }
  }

  private void writeSummary(StateSummary next) {
    isSummaryDirty = false;
    edit(Table.STATE).put(StateSummary.KEY, next.encode(), Removal.UNSEEN);
    summary = next;
  }

  /**
   * Sets a record, or deletes it if there is no value.
   *
   * @param place where the record was {@linkplain #find found}, if it was
   */
  public synchronized void set(
      Table table, Bytes key, Optional<Bytes> value, @Nullable Place place) {
    write(table, key, value.orElse(null), place);
  }

  /** The same for the record of a key. The tables share its pages. */
  public synchronized void setKey(Table table, Bytes key, KeyRecord record, @Nullable Place place) {
    LongValue tail = record.tail();
    if (tail == null) {
      write(table, key, record.isPresent() ? record.head() : null, place);
    } else {
      edits++;
      edit(table).put(key, record.head(), tail, Removal.UNSEEN);
    }
  }

  private void write(Table table, Bytes key, @Nullable Bytes value, @Nullable Place place) {
    edits++;
    BPlusTree tree = edit(table);
    if (value == null) {
      tree.remove(key, key, Removal.UNSEEN);
    } else if (place == null || !tree.overwrite(place, key, value)) {
      tree.put(key, value, Removal.UNSEEN);
    }
  }

  /** Like {@link #set}, and returns the old value. It needs one search for both. */
  synchronized Optional<Bytes> exchange(Table table, Bytes key, Optional<Bytes> value) {
    edits++;
    Bytes[] old = new Bytes[1];
    Removal keep = (leaf, record, end) -> old[0] = Bytes.of(leaf.value(record));
    if (value.isPresent()) {
      edit(table).put(key, value.get(), keep);
    } else {
      edit(table).remove(key, key, keep);
    }
    return Optional.ofNullable(old[0]);
  }

  /**
   * Deletes the records from one key to another, both inclusive, and hands them over leaf by leaf.
   */
  synchronized void cut(Table table, Bytes first, Bytes last, Consumer<Records> gone) {
    BPlusTree tree = edit(table);
    long before = tree.size();
    edits++;
    tree.remove(
        first, last, (leaf, from, end) -> gone.accept(new Records(table, leaf.records(from, end))));
    edits += before - tree.size();
  }

  /** Adds records between which no other key lies. The tree may keep their array. */
  synchronized void putNew(Records records) {
    edits += records.count();
    putBack(records);
  }

  /** Undoes a {@link #cut}. Only a large run of records gets its own leaf. */
  synchronized void putBack(Records records) {
    if (records.packed().size() > LeafNode.MAX_BYTES / 2) {
      adopt(records);
    } else {
      putEach(records);
    }
  }

  /** Deletes all keys with their elements, at the same cost for any number. */
  public synchronized void clearKeys() {
    edits++;
    ALL.stream().filter(Table::isOfKeys).forEach(table -> edit(table).clear());
    readers.forEach(FrozenLeaves::keysWereCleared);
  }

  /** Freezes some tables, and returns how to take back all of their later changes. */
  public synchronized Runnable mark(Predicate<Table> isWanted) {
    Map<Table, BPlusTree> frozen = new EnumMap<>(Table.class);
    for (Table table : ALL) {
      if (isWanted.test(table) && tree(table).size() > 0) {
        frozen.put(table, tree(table).freeze());
      }
    }
    return () -> restore(isWanted, frozen);
  }

  private synchronized void restore(Predicate<Table> isWanted, Map<Table, BPlusTree> frozen) {
    for (Table table : ALL) {
      if (frozen.containsKey(table)) {
        edit(table).restore(frozen.get(table));
      } else if (isWanted.test(table)) {
        edit(table).clear();
      }
    }
  }

  /**
   * Adds records, and may keep and change their array. The leaves of a snapshot cost little in any
   * order, since no other key lies between theirs.
   */
  public synchronized void put(Records records) {
    if (!records.putIfSummed(edit(records.table()))) {
      adopt(records);
    }
    changed();
  }

  private void adopt(Records records) {
    if (LeafNode.of(records.packed().array()).filter(edit(records.table())::adopt).isEmpty()) {
      putEach(records);
    }
  }

  private void putEach(Records records) {
    records.forEach((key, value) -> {
      edit(records.table()).put(key, value, Removal.UNSEEN);
      return true;
    });
  }

  /** Returns an independent copy. */
  public Tables copy() {
    Tables copy = new Tables();
    try (FrozenLeaves leaves = leaves()) {
      leaves.forEach(copy::put);
    }
    return copy;
  }

  /** Freezes the present state for a reader of all its leaves. The caller has to close them. */
  public FrozenLeaves leaves() {
    return leaves(Long.MAX_VALUE);
  }

  /** The same with a bound for their {@link FrozenLeaves#backlog}. */
  public synchronized FrozenLeaves leaves(long maxBacklog) {
    requireWhole();
    FrozenLeaves leaves = new FrozenLeaves(this, maxBacklog);
    readers.add(leaves);
    return leaves;
  }

  synchronized void forget(FrozenLeaves closed) {
    readers.remove(closed);
  }

  private BPlusTree.Listener toReaders(Table table) {
    return new BPlusTree.Listener() {
      @Override
      public void beforeChange(LeafNode leaf) {
        readers.forEach(reader -> reader.copy(table, leaf));
      }

      @Override
      public void leftPages(long bytes) {
        readers.forEach(reader -> reader.keepPages(bytes));
      }
    };
  }
}
