package synod.store.elements;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Slice;
import synod.commands.StreamRecords.Entries;
import synod.store.encoding.ByteWriter;
import synod.store.tables.LoggedTable;
import synod.store.tables.Tables;

/**
 * The full {@link EntryRun}s of one stream, in the table of runs. The name of each is {@code e} and
 * the id of its last entry, so the first run from an id on is the only one that can hold it.
 */
record EntryRuns(LoggedTable table, long id) {
  /** Keeps the runs apart from the names that a stream may discard. */
  private static final int TAG = 'e';

  private Bytes key(Bytes entryId) {
    return new ByteWriter(Long.BYTES + 1 + entryId.size())
        .putLong(id)
        .putByte(TAG)
        .raw(entryId)
        .done();
  }

  private Bytes key(EntryRun run) {
    return key(run.idAt(run.count() - 1));
  }

  private Tables.Item find(long rank) {
    return table.itemAt(key(Bytes.EMPTY), rank);
  }

  private EntryRun get(Bytes key) {
    return new EntryRun(Slice.of(table.get(key).orElseThrow()));
  }

  /** The first run that has this id or a greater one. */
  Optional<EntryRun> from(Bytes entryId) {
    List<EntryRun> found = new ArrayList<>(1);
    table.countSearch(0);
    table.scanInPlace(
        key(entryId), false, (name, run) -> !found.add(new EntryRun(Slice.of(run.bytes()))));
    return found.isEmpty() ? Optional.empty() : Optional.of(found.get(0));
  }

  /** The number of entries with a lower id. */
  long rank(Bytes entryId) {
    return table.itemsBetween(key(Bytes.EMPTY), key(entryId))
        + from(entryId).map(run -> run.rank(entryId)).orElse(0);
  }

  Bytes idAt(long rank) {
    Tables.Item entry = find(rank);
    return get(entry.runKey()).idAt(entry.before());
  }

  /** The visitor keeps its own record of whether it has ended the scan. */
  void scan(Bytes from, boolean descending, Entries.Visitor visitor) {
    if (!descending || from(from).map(run -> run.scan(from, true, visitor)).orElse(true)) {
      table.scanInPlace(
          key(from), descending, (name, run) -> new EntryRun(run).scan(from, descending, visitor));
    }
  }

  // ---------------------------------------------------------------- changes

  void add(EntryRun run) {
    table.put(key(run), run.bytes().bytes());
  }

  /** Removes so many entries of a stored run from an index on. */
  void remove(EntryRun run, int index, int count) {
    if (index + count == run.count()) {
      table.delete(key(run));
    }
    if (count < run.count()) {
      add(run.without(index, count));
    }
  }

  /** Cuts out the runs that the range covers, and changes those at its ends. */
  void removeRange(long rank, long count) {
    for (long left = count; left > 0; ) {
      Tables.Item first = find(rank);
      if (first.before() > 0 || left <= first.inRun()) {
        int removed = (int) Math.min(left, first.inRun() - first.before());
        remove(get(first.runKey()), first.before(), removed);
        left -= removed;
      } else {
        Tables.Item last = find(rank + left - 1);
        int ofLast = last.before() + 1 == last.inRun() ? 0 : last.before() + 1;
        table.cut(first.runKey(), (ofLast == 0 ? last : find(rank + left - ofLast - 1)).runKey());
        left = ofLast;
      }
    }
  }
}
