package synod.store.elements;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.commands.CommandError;
import synod.commands.Database.Items;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.ListPlaces;
import synod.store.tables.LoggedTable;

/**
 * A list with a record for each item: one of an earlier level, or the runs of a {@link PackedList}.
 * Each item has a place, and the places have the order of the list. The key knows the places of
 * both ends, so these cost the same however long the list is.
 *
 * <p>New items are {@link #GAP} away from their neighbours. While no item came or went between
 * others, the index of an item tells its place. Afterwards it is a search by rank; before {@link
 * synod.base.Level#RANKS} a scan counted from the nearer end.
 */
public final class StoredList implements Items {
  /** Leaves room on both sides for more items than a store takes in a century. */
  private static final long MIDDLE = 1L << 62;

  /** Leaves room for 16 items that are each inserted beside the last one. */
  private static final long GAP = 1 << 16;

  /** What is at least between items that were moved apart. */
  private static final long MIN_GAP = 1 << 8;

  /** In bytes. */
  private static final long MAX_COPIED = 64L << 20;

  /** A trim copies the items that stay if it removes this many times more. */
  private static final int REMOVED_PER_COPIED = 64;

  /** In bytes. More are not copied for that reason. */
  private static final long MAX_COPIED_BY_CHOICE = 1 << 20;

  /** To count more items for an index would hold up all other commands. */
  private static final long MAX_COUNTED = 1_000_000;

  private final ElementTables tables;
  private final LoggedTable table;
  private final StoredElements.Owner owner;
  private final ElementsInfo before;
  private long id;
  private long size;
  private long first;
  private long last;
  private boolean isEven;

  public StoredList(ElementTables tables, StoredElements.Owner owner, ElementsInfo before) {
    this(tables, tables.elements(), owner, before);
  }

  StoredList(
      ElementTables tables, LoggedTable table, StoredElements.Owner owner, ElementsInfo before) {
    this.tables = tables;
    this.table = table;
    this.before = before;
    this.owner = owner;
    this.id = before.id();
    this.size = before.size();
    this.first = before.list().first();
    this.last = before.list().last();
    this.isEven = before.list().isEven();
  }

  @Override
  public long size() {
    return size;
  }

  private Bytes key(long place) {
    return new ByteWriter(2 * Long.BYTES).putLong(id).putLong(place).done();
  }

  private void changed() {
    owner.changed(before.with(id, size).with(new ListPlaces(first, last, isEven)));
  }

  // ---------------------------------------------------------------- ends

  @Override
  public void add(End end, Bytes item) {
    append(end, item);
    changed();
  }

  private void append(End end, Bytes item) {
    if (size == 0) {
      id = id == ElementsInfo.NO_ID ? owner.newId() : id;
      first = MIDDLE;
      last = MIDDLE;
      isEven = true;
    } else if (end == End.FIRST) {
      first -= GAP;
    } else {
      last += GAP;
    }
    table.put(key(end == End.FIRST ? first : last), item);
    size++;
  }

  @Override
  public Bytes remove(End end) {
    long place = end == End.FIRST ? first : last;
    Bytes item = table.get(key(place)).orElseThrow();
    remove(place);
    return item;
  }

  @Override
  public void remove(End end, long count) {
    if (!tables.hasRanks()) {
      for (long left = count; left > 0; left--) {
        remove(end);
      }
    } else if (count > 0) {
      cut(end, count);
      changed();
    }
  }

  private void cut(End end, long count) {
    long inner = placeOf(end, count - 1);
    long newEnd = count < size ? placeOf(end, count) : inner;
    if (end == End.FIRST) {
      table.cut(key(first), key(inner));
      first = newEnd;
    } else {
      table.cut(key(inner), key(last));
      last = newEnd;
    }
    size -= count;
  }

  private void remove(long place) {
    table.delete(key(place));
    size--;
    if (size > 0) {
      if (place == first) {
        first = next(place, End.LAST);
      } else if (place == last) {
        last = next(place, End.FIRST);
      } else {
        isEven = false;
      }
    }
    changed();
  }

  /** The place beside this one, which may be empty. There must be an item on that side. */
  private long next(long place, End side) {
    if (isEven) {
      return side == End.LAST ? place + GAP : place - GAP;
    }
    long[] found = {place};
    visit(
        place,
        side,
        (other, item) -> {
          found[0] = other;
          return other == place;
        });
    return found[0];
  }

  // ---------------------------------------------------------------- scans

  @Override
  public void scan(End from, long skipped, ItemVisitor visitor) {
    if (skipped < size) {
      visit(placeOf(from, skipped), from.other(), visitor);
    }
  }

  private long placeOf(End end, long index) {
    if (isEven) {
      return end == End.FIRST ? first + index * GAP : last - index * GAP;
    }
    if (tables.hasRanks()) {
      return placeAt(table.rank(key(first)) + (end == End.FIRST ? index : size - 1 - index));
    }
    boolean isNear = index <= size / 2;
    if (Math.min(index, size - 1 - index) > MAX_COUNTED) {
      throw CommandError.of(
          "an item between others was added or removed: now only a million from each end have an"
              + " index");
    }
    End from = isNear ? end : end.other();
    long[] left = {isNear ? index : size - 1 - index};
    long[] found = {0};
    visit(
        from == End.FIRST ? first : last,
        from.other(),
        (place, item) -> {
          found[0] = place;
          return left[0]-- > 0;
        });
    return found[0];
  }

  /** The place of the item with this rank in the whole table. */
  private long placeAt(long rank) {
    ByteReader key = ByteReader.of(table.keyAt(rank));
    key.readLong();
    return key.readLong();
  }

  /** Visits the items from a place on, towards this end. */
  void visit(long place, End towards, ItemVisitor visitor) {
    table.scanInPlace(
        key(towards == End.LAST ? place : place + 1),
        towards == End.FIRST,
        (name, item) -> visitor.visit(ByteReader.longAt(name), item));
  }

  // ---------------------------------------------------------------- between the ends

  @Override
  public void set(long place, Bytes item) {
    table.put(key(place), item);
    changed();
  }

  @Override
  public void removeAll(List<Long> places) {
    if (!tables.hasRanks() || places.size() < 2) {
      places.forEach(this::remove);
      return;
    }
    long rank = table.rank(key(first));
    table.delete(places.stream().map(this::key).toList());
    size -= places.size();
    if (size > 0) {
      first = placeAt(rank);
      last = placeAt(rank + size - 1);
      isEven &= last - first == (size - 1) * GAP;
    }
    changed();
  }

  @Override
  public void insert(long place, End side, Bytes item) {
    if (place == (side == End.FIRST ? first : last)) {
      add(side, item);
      return;
    }
    long other = next(place, side);
    long lower = Math.min(place, other);
    long after = Math.max(place, other);
    isEven = false;
    long free = after - lower > 1 ? lower + (after - lower) / 2 : makeRoom(lower);
    table.put(key(free), item);
    size++;
    changed();
  }

  /** Moves the items after a place apart, and returns a free place between it and them. */
  private long makeRoom(long lower) {
    List<Long> places = new ArrayList<>();
    List<Bytes> moved = new ArrayList<>();
    long[] end = {Long.MAX_VALUE};
    visit(
        lower + 1,
        End.LAST,
        (place, item) -> {
          // The more items there are, the wider the gaps, so that the next insertions move few.
          long items = moved.size() + 2L;
          if (place - lower >= items * MIN_GAP * (Long.SIZE - Long.numberOfLeadingZeros(items))) {
            end[0] = place;
            return false;
          }
          places.add(place);
          return moved.add(item.bytes());
        });
    boolean isLast = end[0] == Long.MAX_VALUE;
    long gap = isLast ? GAP : (end[0] - lower) / (moved.size() + 2);
    places.forEach(place -> table.delete(key(place)));
    for (int i = 0; i < moved.size(); i++) {
      table.put(key(lower + (i + 2) * gap), moved.get(i));
    }
    last = isLast ? lower + (moved.size() + 1) * gap : last;
    return lower + gap;
  }

  /** Removes the others, or lets a later slot do it and copies those that stay. */
  @Override
  public void keep(long from, long count) {
    if (tables.hasRanks()) {
      if (count > size / REMOVED_PER_COPIED || !copy(from, count, MAX_COPIED_BY_CHOICE)) {
        remove(End.LAST, size - from - count);
        remove(End.FIRST, from);
      }
    } else if (count >= size - count) {
      for (long i = size - from - count; i > 0; i--) {
        remove(last);
      }
      for (long i = from; i > 0; i--) {
        remove(first);
      }
    } else if (!copy(from, count, MAX_COPIED)) {
      throw CommandError.of("the items that stay are larger than 64 MiB: trim in parts");
    }
  }

  // ---------------------------------------------------------------- for runs

  long placeAt(End end) {
    return end == End.FIRST ? first : last;
  }

  Bytes get(long place) {
    return table.get(key(place)).orElseThrow();
  }

  /** Puts any number of items in the place of one. */
  void replace(long place, List<Bytes> items) {
    if (items.isEmpty()) {
      remove(place);
    } else {
      set(place, items.get(0));
    }
    for (int i = items.size() - 1; i > 0; i--) {
      insert(place, End.LAST, items.get(i));
    }
  }

  /** Removes the items between an end and the item at a place. */
  void removeBeyond(long place, End end) {
    if (place != placeAt(end)) {
      long index = isEven ? (place - first) / GAP : table.rank(key(place)) - table.rank(key(first));
      keep(end == End.FIRST ? index : 0, end == End.FIRST ? size - index : index + 1);
    }
  }

  /** Removes all items. Later slots delete the records of many. */
  void clear() {
    if (size > REMOVED_PER_COPIED) {
      discard();
      changed();
    } else {
      remove(End.FIRST, size);
    }
  }

  private void discard() {
    tables.discard(id);
    id = ElementsInfo.NO_ID;
    size = 0;
  }

  /** Makes a new list of these items, unless they are too large. Returns whether it did. */
  private boolean copy(long from, long count, long maxBytes) {
    List<Bytes> kept = new ArrayList<>();
    int overhead = tables.hasRanks() ? tables.prices().heap().element() : 0;
    long[] left = {maxBytes};
    scan(
        End.FIRST,
        from,
        (place, item) -> {
          left[0] -= overhead + item.size();
          return left[0] >= 0 && kept.add(item.bytes()) && kept.size() < count;
        });
    if (left[0] < 0) {
      return false;
    }
    discard();
    kept.forEach(item -> append(End.LAST, item));
    changed();
    return true;
  }
}
