package synod.store.elements;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.commands.Slice;
import synod.commands.StreamRecords.Entries;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;

/**
 * The entries of a stream from level 14 on. From the oldest to the newest, they are in three parts:
 *
 * <ol>
 *   <li>{@link StoredEntries}, which the stream had before that level. They stay until they are
 *       removed.
 *   <li>{@link EntryRuns}.
 *   <li>The last run, which is in the record of the key. So most new entries change no other one.
 * </ol>
 *
 * <p>The record has the sizes of the first two parts (varints), and then the third.
 */
final class PackedEntries implements Entries {
  /** Follows each id. */
  private static final Bytes END =
      new ByteWriter(2 * Long.BYTES + 1).putLong(-1).putLong(-1).putByte(0).done();

  private final ElementTables tables;
  private final StoredElements stream;
  private long oldCount;
  private long inRuns;
  private EntryRun last;

  PackedEntries(ElementTables tables, StoredElements stream, ElementsInfo before) {
    this.tables = tables;
    this.stream = stream;
    ByteReader from = ByteReader.of(before.packed());
    if (!from.atEnd()) {
      oldCount = from.readVarint();
      inRuns = from.readVarint();
    } else if (!before.form().isPacked()) {
      oldCount = old().rank(END);
    }
    this.last = new EntryRun(from.readSlice(from.remaining()));
  }

  private Entries old() {
    return new StoredEntries(stream);
  }

  private EntryRuns runs() {
    return new EntryRuns(tables.runs(), stream.id());
  }

  private void save() {
    int counts = ByteWriter.varintSize(oldCount) + ByteWriter.varintSize(inRuns);
    ByteWriter to = new ByteWriter(counts + last.bytes().size()).varint(oldCount).varint(inRuns);
    stream.setPacked(Slice.of(to.raw(last.bytes()).done()));
  }

  // ---------------------------------------------------------------- reads

  /** Whether no entry from this id on can be in the first two parts. */
  private boolean isOfLast(Bytes id) {
    tables.countPassed(last.count());
    return oldCount + inRuns == 0 || (last.count() > 0 && last.idAt(0).compareTo(id) <= 0);
  }

  @Override
  public Optional<Supplier<List<Bytes>>> get(Bytes id) {
    Optional<Supplier<List<Bytes>>> ofOld = oldCount > 0 ? old().get(id) : Optional.empty();
    return ofOld.isPresent()
        ? ofOld
        : (isOfLast(id) ? Optional.of(last) : runs().from(id)).flatMap(run -> get(run, id));
  }

  private static Optional<Supplier<List<Bytes>>> get(EntryRun run, Bytes id) {
    List<Supplier<List<Bytes>>> found = new ArrayList<>(1);
    run.scan(id, false, (other, fields) -> other.equals(id) && !found.add(fields));
    return found.isEmpty() ? Optional.empty() : Optional.of(found.get(0));
  }

  @Override
  public long rank(Bytes id) {
    if (isOfLast(id)) {
      return oldCount + inRuns + last.rank(id);
    }
    return (oldCount > 0 ? old().rank(id) : 0) + (inRuns > 0 ? runs().rank(id) : 0);
  }

  @Override
  public Bytes idAt(long rank) {
    if (rank < oldCount) {
      return old().idAt(rank);
    }
    long newer = rank - oldCount;
    return newer < inRuns ? runs().idAt(newer) : last.idAt((int) (newer - inRuns));
  }

  @Override
  public void scan(Bytes from, boolean descending, Visitor visitor) {
    Scan scan = new Scan(visitor);
    if (descending) {
      last.scan(from, true, scan);
      scanRuns(from, true, scan);
      scanOld(from, true, scan);
      return;
    }
    if (!isOfLast(from)) {
      scanOld(from, false, scan);
      scanRuns(from, false, scan);
    }
    if (scan.goesOn) {
      last.scan(from, false, scan);
    }
  }

  private void scanRuns(Bytes from, boolean descending, Scan scan) {
    if (scan.goesOn && inRuns > 0) {
      runs().scan(from, descending, scan);
    }
  }

  private void scanOld(Bytes from, boolean descending, Scan scan) {
    if (scan.goesOn && oldCount > 0) {
      old().scan(from, descending, scan);
    }
  }

  private final class Scan implements Visitor {
    private final Visitor visitor;
    private boolean goesOn = true;

    Scan(Visitor visitor) {
      this.visitor = visitor;
    }

    @Override
    public boolean visit(Bytes id, Supplier<List<Bytes>> fields) {
      tables.countVisited(1);
      goesOn = visitor.visit(id, fields);
      return goesOn;
    }
  }

  // ---------------------------------------------------------------- changes

  @Override
  public void add(Bytes id, List<Bytes> fields) {
    tables.countVisited(1);
    Optional<EntryRun> longer = last.with(id, fields);
    if (longer.isPresent()) {
      last = longer.get();
    } else {
      storeLast();
      last = EntryRun.of(id, fields);
      if (last.isLarge()) {
        storeLast();
      }
    }
    save();
  }

  @Override
  public boolean defersWrites() {
    return true;
  }

  private void storeLast() {
    if (last.count() > 0) {
      stream.ensureId();
      runs().add(last);
      inRuns += last.count();
      last = new EntryRun(Slice.EMPTY);
    }
  }

  @Override
  public boolean remove(Bytes id) {
    if (oldCount > 0 && old().remove(id)) {
      oldCount--;
    } else if (isOfLast(id)) {
      if (get(last, id).isEmpty()) {
        return false;
      }
      last = last.without(last.rank(id), 1);
    } else {
      Optional<EntryRun> run = runs().from(id).filter(some -> get(some, id).isPresent());
      if (run.isEmpty()) {
        return false;
      }
      runs().remove(run.get(), run.get().rank(id), 1);
      inRuns--;
    }
    save();
    return true;
  }

  /** Begins with the newest part, so that the ranks in the others stay valid. */
  @Override
  public void removeRange(long rank, long count) {
    long end = rank + count;
    long first = Math.max(rank, oldCount + inRuns);
    if (end > first) {
      last = last.without((int) (first - oldCount - inRuns), (int) (end - first));
      end = first;
    }
    first = Math.max(rank, oldCount);
    if (end > first) {
      runs().removeRange(first - oldCount, end - first);
      inRuns -= end - first;
      end = first;
    }
    if (end > rank) {
      old().removeRange(rank, end - rank);
      oldCount -= end - rank;
    }
    save();
  }
}
