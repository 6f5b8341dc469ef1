package synod.store.locks;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Lifetime;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.KeyRecord;
import synod.store.tables.LongValue;
import synod.store.tables.Space;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/**
 * Postpones the expiry of all locks and waiters by a downtime, before the slot that adds it to the
 * time of the log. Only wall clocks have measured that time, and they may have been stepped, while
 * an owner counts by its monotonic clock. No version changes, and no event arises.
 *
 * <p>It reads the header of every key. An index of the locks would cost each renewal a write, and
 * downtime follows a restart, which reads every key anyway.
 */
public final class LocksInDowntime {
  /** A scan ends after so many records, so that its list of locks stays small. */
  private static final int RECORDS_OF_SCAN = 1024;

  private final Tables tables;
  private final ExpiryIndex index;
  private final long ms;
  private final Runnable works;
  private long digestChange;

  /** {@code works} is called after each small amount of work. */
  public LocksInDowntime(Tables tables, ExpiryIndex index, long ms, Runnable works) {
    this.tables = tables;
    this.index = index;
    this.ms = ms;
    this.works = works;
  }

  /** Changes the tables, and returns the summary with their new digests. */
  public StateSummary postpone(StateSummary before) {
    if (tables.size(Table.EXPIRY) > 0) {
      postponeIn(Table.DATA);
    }
    if (tables.size(Table.OTHER_EXPIRY) > 0) {
      postponeIn(Table.OTHER_DATA);
    }
    var queues = new StoredLockQueues(tables, new Undo(), before.time(), steps -> works.run());
    queues.postponeAll(ms);
    return before.withCounts(
        before.keys(), before.digest() + digestChange, before.sessions() + queues.digestChange());
  }

  private void postponeIn(Table table) {
    for (Bytes from = Bytes.EMPTY; from != null; ) {
      Scan scan = new Scan();
      tables.scan(table, from, scan);
      for (Bytes stored : scan.locks) {
        postpone(table == Table.DATA ? Space.FIRST : Space.of(stored), stored);
      }
      works.run();
      from = scan.next;
    }
  }

  private void postpone(Space space, Bytes stored) {
    KeyRecord old = tables.findKey(space.table(), stored).record();
    if (StoredValue.isLock(old.head()) && old.expiresAt() != Lifetime.NEVER) {
      KeyRecord next = old.withHead(StoredValue.postponed(old.head(), ms));
      tables.setKey(space.table(), stored, next, null);
      index.move(space, stored, old.expiresAt(), next.expiresAt());
      digestChange += space.digestChange(stored, old, next);
    }
  }

  /** Collects the keys that may be locks. */
  private static final class Scan implements Tables.Visitor {
    private final List<Bytes> locks = new ArrayList<>();
    private int records;

    /** Where the next scan begins, or null at the end of the table. */
    private @Nullable Bytes next;

    @Override
    public boolean visit(Bytes key, Bytes record) {
      return visit(key, StoredValue.isLock(record));
    }

    /** The header of a long string may lie in its pages. */
    @Override
    public boolean visit(Bytes key, Bytes head, LongValue tail) {
      return visit(key, true);
    }

    private boolean visit(Bytes key, boolean mayBeLock) {
      if (mayBeLock) {
        locks.add(key);
      }
      if (++records == RECORDS_OF_SCAN) {
        next = Tables.after(key);
      }
      return next == null;
    }
  }
}
