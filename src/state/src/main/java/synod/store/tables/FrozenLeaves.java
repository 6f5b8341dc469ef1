package synod.store.tables;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/**
 * Frozen {@link Tables} for a reader that needs each leaf once, in any order: a snapshot or an
 * audit. It drops each leaf from its trees when it has copied the records.
 *
 * <p>A leaf that is about to change is copied and dropped first. The tables can then change it in
 * place, and only the copies that the reader has not taken yet need memory. Such a copy shares the
 * pages of a long value until the tables replace them. The reader does not need the lock of the
 * tables, and so waits for no slot.
 */
public final class FrozenLeaves implements AutoCloseable {
  private final Tables tables;
  private final Map<Table, BPlusTree> unread = new EnumMap<>(Table.class);
  private final Deque<Copy> copied = new ArrayDeque<>();
  private final long maxBacklog;
  private volatile long backlog;
  private boolean isOvertaken;

  /** The memory of the unread copies: without their long values, and of those values. */
  private long copiedBytes;

  private long longBytes;

  /** An upper bound of the part of {@link #longBytes} that only the copies still hold. */
  private long keptBytes;

  /** The {@link Tables#footprint} at the beginning, and after the last slot. */
  private final long stateBefore;

  private long state;

  /** The tables have dropped all keys since the beginning, without changing a leaf. */
  private boolean hasOldKeys;

  private record Copy(Table table, Bytes head, @Nullable LongValue tail) {
    Records records() {
      return new Records(table, tail == null ? head : tail.after(head));
    }
  }

  /** The copies have outgrown their bound, and were dropped. */
  public static final class Overtaken extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Overtaken() {
      super("the keys change faster than they can be written");
    }
  }

  /** The caller holds the lock of the tables. */
  FrozenLeaves(Tables tables, long maxBacklog) {
    this.tables = tables;
    this.maxBacklog = maxBacklog;
    this.stateBefore = tables.footprint();
    for (Table table : Table.values()) {
      if (tables.tree(table).size() > 0) {
        unread.put(table, tables.tree(table).lend());
      }
    }
  }

  public void forEach(Consumer<Records> reader) {
    for (Optional<Records> some = next(); some.isPresent(); some = next()) {
      reader.accept(some.get());
    }
  }

  /**
   * Returns the records of one more leaf, or empty at the end.
   *
   * @throws Overtaken if the reader was too slow
   */
  public Optional<Records> next() {
    return take().map(Copy::records);
  }

  private synchronized Optional<Copy> take() {
    if (isOvertaken) {
      throw new Overtaken();
    }
    if (copied.isEmpty() && !unread.isEmpty()) {
      Map.Entry<Table, BPlusTree> first = unread.entrySet().iterator().next();
      copy(first.getKey(), first.getValue().firstLeaf());
    }
    Optional<Copy> next = Optional.ofNullable(copied.poll());
    next.ifPresent(copy -> count(-1, copy));
    return next;
  }

  /** Does nothing if the leaf was copied before, or is newer than the frozen trees. */
  synchronized void copy(Table table, LeafNode leaf) {
    BPlusTree tree = unread.get(table);
    if (tree == null || !tree.drop(leaf)) {
      return;
    }
    if (tree.size() == 0) {
      unread.remove(table);
    }
    if (keepsUp()) {
      copied.add(new Copy(table, leaf.recordsInPage(), leaf.tail()));
      count(1, copied.getLast());
    }
  }

  /** The tables have replaced pages, which a copy may have. */
  synchronized void keepPages(long bytes) {
    if (keepsUp()) {
      keptBytes += bytes;
      renewBacklog();
    }
  }

  synchronized void keysWereCleared() {
    hasOldKeys = true;
  }

  /** Called after each slot, with the new footprint of the state. */
  synchronized void committed(long footprint) {
    state = footprint;
    if (hasOldKeys) {
      renewBacklog();
      keepsUp();
    }
  }

  /** Drops everything if the backlog is beyond its bound. */
  private boolean keepsUp() {
    if (backlog > maxBacklog) {
      isOvertaken = true;
      unread.clear();
      copied.clear();
    }
    return !isOvertaken;
  }

  private void count(int sign, Copy copy) {
    LongValue tail = copy.tail();
    copiedBytes += (long) sign * copy.head().size();
    longBytes += tail == null ? 0 : (long) sign * tail.memory();
    renewBacklog();
  }

  private void renewBacklog() {
    keptBytes = Math.min(keptBytes, longBytes);
    backlog = copiedBytes + keptBytes + (hasOldKeys ? surplusOfOldKeys() : 0);
  }

  /** The memory of the dropped keys beyond the amount by which the state has shrunk. */
  private long surplusOfOldKeys() {
    long old = longBytes - keptBytes;
    for (BPlusTree tree : unread.values()) {
      old += tree.footprint();
    }
    return Math.max(0, old - Math.max(0, stateBefore - state));
  }

  /** The bytes that wait for the reader, less the memory that the state has freed for them. */
  public long backlog() {
    return backlog;
  }

  @Override
  public void close() {
    tables.forget(this);
  }
}
