package synod.store.elements;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ObjLongConsumer;
import synod.base.Bytes;
import synod.commands.Database.DataType;
import synod.commands.Database.Items;
import synod.commands.Slice;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;
import synod.store.tables.ElementsInfo.ListPlaces;
import synod.store.tables.Tables;

/**
 * A list as a sequence of {@link ItemRun}s. The runs at both ends are in the record of the key, and
 * may be empty. So a short list is one record, and most pushes and pops change no other. The runs
 * between them are the items of a {@link StoredList}. The place of an item is its index.
 *
 * <pre>
 *   the number of runs between the ends (varint), and their {@link ListPlaces} if there are any
 *   the size of the first run (varint), the first run, the last run
 * </pre>
 */
public final class PackedList implements Items, StoredElements.Owner {
  private static final ElementsInfo NO_RUNS = ElementsInfo.empty(DataType.LIST, Form.PACKED);

  private final ElementTables tables;
  private final StoredElements.Owner key;
  private final StoredList inner;
  private ElementsInfo ofInner;
  private ItemRun first;
  private ItemRun last;
  private long size;

  /** An item of an inner run, with so many items between it and the end at which a search began. */
  private record Found(long place, int skipped) {}

  public PackedList(ElementTables tables, StoredElements.Owner key, ElementsInfo before) {
    this.tables = tables;
    this.key = key;
    this.size = before.size();
    ByteReader from = ByteReader.of(before.packed());
    long runs = size == 0 ? 0 : from.readVarint();
    this.ofInner =
        runs == 0 ? NO_RUNS : NO_RUNS.with(before.id(), runs).with(ListPlaces.read(from));
    this.first = size == 0 ? ItemRun.EMPTY : new ItemRun(from.readSlice(from.readVarint()));
    this.last = new ItemRun(from.readSlice(from.remaining()));
    this.inner = new StoredList(tables, tables.runs(), this, ofInner);
  }

  @Override
  public long newId() {
    return key.newId();
  }

  /** The inner runs have changed. */
  @Override
  public void changed(ElementsInfo now) {
    ofInner = now;
  }

  private void save() {
    long runs = inner.size();
    int firstBytes = first.bytes().size();
    int header =
        ByteWriter.varintSize(runs)
            + (runs == 0 ? 0 : ListPlaces.BYTES)
            + ByteWriter.varintSize(firstBytes);
    ByteWriter to = new ByteWriter(header).varint(runs);
    if (runs > 0) {
      ofInner.list().write(to);
    }
    long id = runs == 0 ? ElementsInfo.NO_ID : ofInner.id();
    key.changed(
        NO_RUNS.with(id, size),
        Slice.of(to.varint(firstBytes).done()),
        first.bytes(),
        last.bytes());
  }

  @Override
  public long size() {
    return size;
  }

  private long innerItems() {
    return size - first.count() - last.count();
  }

  // ---------------------------------------------------------------- ends

  private ItemRun runAt(End end) {
    return end == End.FIRST ? first : last;
  }

  private void setRun(End end, ItemRun run) {
    if (end == End.FIRST) {
      first = run;
    } else {
      last = run;
    }
  }

  @Override
  public void add(End end, Bytes item) {
    append(end, item);
    save();
  }

  @Override
  public void addAll(End end, List<Bytes> items) {
    for (int next = 0; next < items.size(); next++) {
      append(end, items.get(next));
      if (end == End.LAST && last.count() == 1 && next > 0) {
        next += fillLastRun(items.subList(next, items.size()));
      }
    }
    save();
  }

  /** The last run has only the first of these items. Adds those that fit, and returns how many. */
  private int fillLastRun(List<Bytes> items) {
    last = ItemRun.ofFirst(items);
    int added = last.count() - 1;
    size += added;
    tables.countVisited(added);
    return added;
  }

  private void append(End end, Bytes item) {
    boolean isLarge = ItemRun.isLarge(item);
    if (isLarge || !runAt(end).takes(item)) {
      storeRunAt(end);
    }
    if (isLarge) {
      inner.add(end, ItemRun.EMPTY.with(end, item).bytes().bytes());
    } else {
      setRun(end, runAt(end).with(end, item));
    }
    size++;
    tables.countVisited(1);
  }

  /** Makes the run at an end an inner one. */
  private void storeRunAt(End end) {
    if (runAt(end).count() > 0) {
      inner.add(end, runAt(end).bytes().bytes());
      setRun(end, ItemRun.EMPTY);
    }
  }

  @Override
  public Bytes remove(End end) {
    if (runAt(end).count() == 0 && inner.size() > 0) {
      setRun(end, new ItemRun(Slice.of(inner.remove(end))));
    }
    End nearest = runAt(end).count() > 0 ? end : end.other();
    Bytes item = runAt(nearest).item(end);
    dropFrom(nearest, end, 1);
    save();
    return item;
  }

  @Override
  public void remove(End end, long count) {
    if (count > 0) {
      drop(end, count);
      save();
    }
  }

  @Override
  public void keep(long from, long count) {
    drop(End.LAST, size - from - count);
    drop(End.FIRST, from);
    save();
  }

  private void drop(End end, long count) {
    long left = count - dropFrom(end, end, count);
    long dropped = Math.min(left, innerItems());
    if (dropped == innerItems()) {
      inner.clear();
    } else if (dropped > 0) {
      Found kept = find(end, dropped);
      inner.removeBeyond(kept.place(), end);
      if (kept.skipped() > 0) {
        setRun(end, new ItemRun(Slice.of(inner.remove(end))).without(end, kept.skipped()));
      }
    }
    size -= dropped;
    dropFrom(end.other(), end, left - dropped);
  }

  /** Removes at most so many items from one side of the run at an end, and returns how many. */
  private int dropFrom(End end, End side, long most) {
    int count = (int) Math.min(most, runAt(end).count());
    setRun(end, runAt(end).without(side, count));
    size -= count;
    tables.countPassed(runAt(end).count());
    return count;
  }

  // ---------------------------------------------------------------- scans

  /** Finds the item behind so many items of the inner runs. */
  private Found find(End from, long skipped) {
    if (skipped == 0) {
      return new Found(inner.placeAt(from), 0);
    }
    long index = from == End.FIRST ? skipped : innerItems() - 1 - skipped;
    Tables.Item item = tables.runs().itemAt(ElementTables.key(ofInner.id(), Bytes.EMPTY), index);
    int outside = from == End.FIRST ? item.before() : item.inRun() - 1 - item.before();
    return new Found(ByteReader.longAt(item.runKey(), Long.BYTES), outside);
  }

  @Override
  public void scan(End from, long skipped, ItemVisitor visitor) {
    Scan scan = new Scan(from, skipped, visitor);
    long behindEnd = Math.max(0, skipped - runAt(from).count());
    scan.visit(runAt(from), skipped);
    if (scan.goesOn && behindEnd < innerItems()) {
      Found start = find(from, behindEnd);
      inner.visit(
          start.place(),
          from.other(),
          (place, run) ->
              scan.visit(new ItemRun(run), place == start.place() ? start.skipped() : 0));
    }
    scan.visit(runAt(from.other()), Math.max(0, behindEnd - innerItems()));
  }

  private final class Scan {
    private final boolean isUp;
    private final ItemVisitor visitor;
    private long index;
    private boolean goesOn = true;

    Scan(End from, long skipped, ItemVisitor visitor) {
      this.isUp = from == End.FIRST;
      this.visitor = visitor;
      this.index = isUp ? skipped : size - 1 - skipped;
    }

    boolean visit(ItemRun run, long skipped) {
      if (goesOn && skipped < run.count()) {
        int[] starts = run.starts();
        int passed = (int) skipped;
        for (; goesOn && passed < starts.length; passed++, index += isUp ? 1 : -1) {
          goesOn =
              visitor.visit(index, run.itemAt(starts[isUp ? passed : starts.length - 1 - passed]));
        }
        tables.countVisited(passed - (int) skipped);
      }
      return goesOn;
    }
  }

  // ---------------------------------------------------------------- between the ends

  @Override
  public void set(long index, Bytes item) {
    edit(index, (items, start) -> items.set((int) (index - start), ItemRun.packed(item)));
    save();
  }

  @Override
  public void insert(long index, End side, Bytes item) {
    edit(
        index,
        (items, start) ->
            items.add((int) (index - start) + (side == End.LAST ? 1 : 0), ItemRun.packed(item)));
    save();
  }

  /** Changes each run once, the last one first, so that the other indexes stay valid. */
  @Override
  public void removeAll(List<Long> indexes) {
    List<Long> left = new ArrayList<>(indexes);
    left.sort(Comparator.naturalOrder());
    while (!left.isEmpty()) {
      edit(
          left.getLast(),
          (items, start) -> {
            while (!left.isEmpty() && left.getLast() >= start) {
              items.remove((int) (left.removeLast() - start));
            }
          });
    }
    if (!indexes.isEmpty()) {
      save();
    }
  }

  /** Changes the items of the run that has an index. The change also gets the run's first index. */
  private void edit(long index, ObjLongConsumer<List<Slice>> change) {
    if (index < first.count()) {
      editEnd(End.FIRST, 0, change);
    } else if (index >= size - last.count()) {
      editEnd(End.LAST, size - last.count(), change);
    } else {
      Found found = find(End.FIRST, index - first.count());
      ItemRun run = new ItemRun(Slice.of(inner.get(found.place())));
      List<Bytes> runs = new ArrayList<>(2);
      edited(run, index - found.skipped(), change).forEach(each -> runs.add(each.bytes().bytes()));
      inner.replace(found.place(), runs);
    }
  }

  /** Only the outermost of the resulting runs stays at the end, unless it is a long item. */
  private void editEnd(End end, long start, ObjLongConsumer<List<Slice>> change) {
    List<ItemRun> runs = edited(runAt(end), start, change);
    setRun(end, ItemRun.EMPTY);
    for (ItemRun run : end == End.LAST ? runs : runs.reversed()) {
      storeRunAt(end);
      setRun(end, run);
    }
    if (runAt(end).isLong()) {
      storeRunAt(end);
    }
  }

  private List<ItemRun> edited(ItemRun run, long start, ObjLongConsumer<List<Slice>> change) {
    List<Slice> items = run.packedItems();
    change.accept(items, start);
    size += items.size() - run.count();
    tables.countVisited(items.size());
    return ItemRun.split(items);
  }
}
