package synod.store.elements;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Slice;
import synod.store.encoding.ByteWriter;
import synod.store.tables.ElementsInfo;
import synod.store.tables.ElementsInfo.Form;

/**
 * The elements of a small hash, set or sorted set, one after the other in the record of their key.
 * An element is its name as a {@link Pack} item, and for all but a set a second item. A
 * <em>position</em> is the number of bytes before an element.
 */
final class PackedRecord {
  /** The longest name, and the longest value of a field: the default of Redis and Valkey. */
  static final int MAX_STRING = 64;

  static final int MISSING = -1;

  private final ElementTables tables;
  private final StoredElements.Owner owner;
  private final ElementsInfo before;
  private final boolean hasValues;
  private byte[] array;
  private int start;
  private int end;
  private int size;

  /** A search begins at the last element that was found or visited, and wraps around. */
  private int recent;

  /** The last name that a search has not found. A command mostly adds that one next. */
  private @Nullable Bytes missing;

  /** Visits one element. */
  interface Visitor {
    /** Returns whether to continue. */
    boolean visit(int position);
  }

  PackedRecord(
      ElementTables tables, StoredElements.Owner owner, ElementsInfo before, boolean hasValues) {
    this.tables = tables;
    this.owner = owner;
    this.before = before.with(Form.PACKED, Slice.EMPTY);
    this.hasValues = hasValues;
    this.size = (int) before.size();
    setBytes(before.packed());
  }

  private void setBytes(Slice packed) {
    array = packed.array();
    start = packed.from();
    end = packed.to();
  }

  int size() {
    return size;
  }

  /** The position behind the last element. */
  int end() {
    return end - start;
  }

  int next(int position) {
    return after(start + position) - start;
  }

  private int after(int at) {
    int second = Pack.after(array, at);
    return hasValues ? Pack.after(array, second) : second;
  }

  Slice name(int position) {
    return Pack.string(array, start + position);
  }

  Slice value(int position) {
    return hasValues ? Pack.string(array, Pack.after(array, start + position)) : Slice.EMPTY;
  }

  double score(int position) {
    return Pack.score(array, Pack.after(array, start + position));
  }

  // ---------------------------------------------------------------- searches

  /** Returns the position of an element, or {@link #MISSING}. */
  int find(Bytes name) {
    if (size == 0 || name.size() > MAX_STRING || (missing != null && missing.equals(name))) {
      return MISSING;
    }
    byte[] item = Pack.write(new ByteWriter(Pack.sizeOf(name)), name).done().array();
    int found = find(item, start + recent, end);
    found = found == MISSING ? find(item, start, start + recent) : found;
    if (found == MISSING) {
      missing = name;
    } else {
      recent = found;
    }
    return found;
  }

  /** Items with the same first byte have the same length. Most names differ in the last one. */
  private int find(byte[] item, int from, int to) {
    int last = item.length - 1;
    int passed = 0;
    int at = from;
    while (at < to
        && !(array[at] == item[0]
            && array[at + last] == item[last]
            && Arrays.equals(array, at, at + last, item, 0, last))) {
      at = after(at);
      passed++;
    }
    tables.countPassed(passed);
    return at < to ? at - start : MISSING;
  }

  /** The position behind so many elements from this one on. */
  int skip(int position, long elements) {
    int at = start + position;
    for (long left = elements; left > 0; left--) {
      at = after(at);
    }
    tables.countPassed((int) elements);
    return at - start;
  }

  /** Visits the element with this rank, and then those after or before it. */
  void scanFrom(long rank, boolean descending, Visitor visitor) {
    int visited = 0;
    boolean goesOn = true;
    if (descending) {
      int[] positions = new int[(int) rank + 1];
      for (int i = 1; i <= rank; i++) {
        positions[i] = next(positions[i - 1]);
      }
      tables.countPassed((int) rank);
      while (goesOn && visited <= rank) {
        goesOn = visitor.visit(positions[(int) rank - visited++]);
      }
    } else {
      for (int at = skip(0, rank); goesOn && at < end(); at = next(at), visited++) {
        recent = at;
        goesOn = visitor.visit(at);
      }
    }
    tables.countVisited(visited);
  }

  // ---------------------------------------------------------------- changes

  /** Replaces the element from one position to before another, or inserts if they are equal. */
  void put(int from, int to, Slice element) {
    save(from, from == to ? 1 : 0, part(0, from), element, part(to, end()));
  }

  /** Removes the element at one position, and puts another before the one at {@code place}. */
  void move(int position, int place, Slice element) {
    int after = next(position);
    if (place <= position) {
      save(place, 0, part(0, place), element, part(place, position), part(after, end()));
    } else {
      save(position, 0, part(0, position), part(after, place), element, part(place, end()));
    }
  }

  void remove(int position, int count) {
    int after = count == 1 ? next(position) : skip(position, count);
    save(position, -count, part(0, position), part(after, end()));
  }

  private Slice part(int from, int to) {
    return new Slice(array, start + from, start + to);
  }

  /**
   * Gives the key its new record.
   *
   * @param changed the first position that differs
   * @param added the number of new elements, minus that of the old ones
   */
  private void save(int changed, int added, Slice... parts) {
    size += added;
    setBytes(owner.changed(before.with(ElementsInfo.NO_ID, size), parts));
    recent = changed;
    missing = null;
  }
}
