package synod.lua;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Prices;

/**
 * A table: a list for the keys 1 to its capacity, and entries in the order of their insertion for
 * all other keys. So the order of a traversal depends on the operations only.
 *
 * <p>Both parts are resized when a new key does not fit, to the sizes that Lua 5.1 chooses. The
 * operator {@code #} therefore finds the same end as Lua in most lists with holes.
 *
 * <p>A removed entry keeps its key until the entries are rebuilt, which only a new key can cause. A
 * traversal can therefore remove keys.
 */
public final class LuaTable extends Collector.Traced {
  private final Budget budget;
  private final int number;

  /** Holes are null. */
  private @Nullable Object[] list = Lua.NONE;

  /** How many places of the list are in use, and an upper bound of the last one. */
  private int listed;

  private int top;

  private TableEntries entries = TableEntries.NONE;

  /** The entries are those of the origin, and are copied before their first change. */
  private boolean sharesEntries;

  /** The number of loops that the run had begun at the table's last change. */
  private long loopsAtChange;

  @Nullable LuaTable metatable;
  boolean readOnly;

  public LuaTable(Budget budget) {
    this(budget, 0, 0);
  }

  /** A table with capacity for a list and for other keys. */
  public LuaTable(Budget budget, int listed, int others) {
    budget.allocate(budget.prices().scripts().tableBytes());
    this.budget = budget;
    this.number = budget.nextNumber();
    budget.made(this);
    if (listed != 0 || others != 0) {
      resize(listed, others);
    }
  }

  /** A copy that scripts may change. It has the same metatable. The origin must not change. */
  public LuaTable(Budget budget, LuaTable origin) {
    this(budget);
    list = origin.list.clone();
    listed = origin.listed;
    top = origin.top;
    entries = origin.entries;
    sharesEntries = true;
    metatable = origin.metatable;
  }

  /** The number of this table among the tables and functions of its run. */
  int number() {
    return number;
  }

  /** The value of the key, or nil. Metamethods play no part. */
  public Object get(Object key) {
    return key instanceof Double index ? get(index.doubleValue()) : find(key, hash(key));
  }

  public Object get(String key) {
    return get(Bytes.utf8(key));
  }

  public Object get(double key) {
    int index = index(key);
    if (index >= 0) {
      Object value = list[index];
      return value == null ? Lua.NIL : value;
    }
    if (entries.isEmpty()) {
      return Lua.NIL;
    }
    Object number = key + 0.0; // -0 is the key 0
    return find(number, hash(number));
  }

  /** The value of a key that is not in the list and has this hash. */
  Object find(Object key, int hash) {
    int entry = entries.find(budget, key, hash);
    return entry < 0 ? Lua.NIL : entries.value(entry);
  }

  /** The place of the key in the list, or -1. */
  private int index(double key) {
    int index = (int) key - 1;
    return index + 1 == key && index >= 0 && index < list.length ? index : -1;
  }

  public void put(String key, Object value) {
    put(Bytes.utf8(key), value);
  }

  /** Sets the value of the key, or removes the key if the value is nil. */
  public void put(Object key, Object value) {
    if (readOnly) {
      throw LuaException.of(Bytes.utf8("Attempt to modify a readonly table"));
    }
    try {
      set(key, value);
    } catch (LuaException error) {
      throw error.closed();
    }
  }

  /** As {@link #put}, also if scripts may only read this table. Errors are open. */
  void set(Object key, Object value) {
    loopsAtChange = budget.loops;
    if (!(key instanceof Double number)) {
      if (key == Lua.NIL) {
        throw LuaException.message("table index is nil");
      }
      setEntry(key, value);
    } else if (index(number) >= 0) {
      setListed(index(number), value);
    } else if (number.isNaN()) {
      throw LuaException.message("table index is NaN");
    } else {
      setEntry(number + 0.0, value);
    }
  }

  private void setListed(int index, Object value) {
    boolean wasFree = list[index] == null;
    boolean isFree = value == Lua.NIL;
    list[index] = isFree ? null : value;
    if (wasFree && !isFree) {
      listed++;
      top = Math.max(top, index + 1);
    } else if (isFree && !wasFree) {
      listed--;
      top -= index == top - 1 ? 1 : 0;
    }
  }

  private void setEntry(Object key, Object value) {
    if (sharesEntries) {
      entries = new TableEntries(entries);
      sharesEntries = false;
    }
    int hash = hash(key);
    int entry = entries.find(budget, key, hash);
    if (entry >= 0) {
      entries.set(entry, value);
    } else if (value != Lua.NIL) {
      if (entries.isFull()) {
        makeRoom(key);
        set(key, value);
        return;
      }
      if (entries.needsCleaning()) {
        resize(list.length, entries.capacity());
      }
      entries.add(key, hash, value);
    }
  }

  /** A hash that is the same in every process: never the address of an object. */
  static int hash(Object key) {

    int hash =
        switch (key) {
          case LuaTable table -> table.number;
          case LuaClosure closure -> closure.number();
          case Bytes _, Double _, Boolean _ -> key.hashCode();
          case Lua.Numbered numbered -> numbered.number();
          default -> 0;
        };
    hash *= 0x9E3779B9;
    return hash ^ hash >>> 15;
  }

  /**
   * Grows for a new key. The list gets the largest power of two of which more than half is in use;
   * it may also shrink.
   */
  private void makeRoom(Object newKey) {
    int[] counts = new int[32]; // of the keys up to each power of two
    int total = count(newKey, counts);
    int keys = entries.live() + 1;
    for (int index = 0; index < list.length; index++) {
      if (list[index] != null) {
        counts[32 - Integer.numberOfLeadingZeros(index)]++;
        total++;
        keys++;
      }
    }
    for (int entry = 0; entry < entries.used(); entry++) {
      if (entries.value(entry) != Lua.NIL) {
        total += count(entries.key(entry), counts);
      }
    }
    int inList = 0;
    int size = 0;
    int below = 0;
    for (int power = 0; power < 31 && 1 << power < 2 * total; power++) {
      below += counts[power];
      if (below > (1 << power) / 2) {
        size = 1 << power;
        inList = below;
      }
    }
    resize(size, keys - inList);
  }

  private static int count(Object key, int[] counts) {
    if (key instanceof Double number && number >= 1 && number <= 1 << 30) {
      int index = (int) number.doubleValue() - 1;
      if (index + 1 == number) {
        counts[32 - Integer.numberOfLeadingZeros(index)]++;
        return 1;
      }
    }
    return 0;
  }

  /** Makes the list at least this long. */
  void reserve(int listed) {
    if (listed > list.length) {
      resize(listed, entries.capacity());
    }
  }

  /** Rebuilds both parts without the removed keys. */
  private void resize(int length, int others) {
    int room = others == 0 ? 0 : Integer.highestOneBit(2 * others - 1);
    budget.allocate(
        (length == list.length ? 0 : (long) budget.prices().scripts().itemBytes() * length)
            + (long) budget.prices().scripts().entryBytes() * room);
    @Nullable Object[] oldList = list;
    TableEntries oldEntries = entries;
    if (length != list.length) {
      list = new @Nullable Object[length];
      listed = 0;
      top = 0;
      for (int index = 0; index < Math.min(length, oldList.length); index++) {
        Object value = oldList[index];
        if (value != null) {
          setListed(index, value);
        }
      }
    }
    entries = room == 0 ? TableEntries.NONE : new TableEntries(room);
    for (int index = length; index < oldList.length; index++) {
      Object value = oldList[index];
      if (value != null) {
        Object key = index + 1.0;
        entries.add(key, hash(key), value);
      }
    }
    for (int entry = 0; entry < oldEntries.used(); entry++) {
      Object key = oldEntries.key(entry);
      Object value = oldEntries.value(entry);
      if (value != Lua.NIL) {
        int index = key instanceof Double number ? index(number) : -1;
        if (index >= 0) {
          setListed(index, value);
        } else {
          entries.add(key, hash(key), value);
        }
      }
    }
  }

  /** A border as the operator {@code #} returns it: a key with a value before one without. */
  public int length() {
    if (listed == top && top < list.length) {
      return top; // no holes, so there is only one border
    }
    budget.charge(budget.prices().scripts().border());
    int full = 0;
    int empty = list.length;
    if (empty == 0 || list[empty - 1] != null) {
      full = empty;
      empty++;
      while (entries.capacity() > 0 && empty < 1 << 30 && get(empty) != Lua.NIL) {
        full = empty;
        empty *= 2;
      }
    }
    while (empty - full > 1) {
      int middle = (full + empty) / 2;
      if (get(middle) == Lua.NIL) {
        empty = middle;
      } else {
        full = middle;
      }
    }
    return full;
  }

  /** Passes all keys and their values to the visitor, which must not change the table. */
  public void forEach(BiConsumer<Object, Object> visitor) {
    for (int place = next(budget, -1); place >= 0; place = next(budget, place)) {
      visitor.accept(key(place), value(place));
    }
  }

  /**
   * The next place in a traversal that holds a value, or -1 after the last. The first traversed
   * place comes after -1. A change of the table may move what is at a place. Free places are
   * charged too, because a table keeps its size when it becomes empty.
   */
  public int next(Budget payer, int place) {
    int end = list.length + entries.used();
    int next = place + 1;
    while (next < list.length && list[next] == null) {
      next++;
    }
    while (next >= list.length && next < end && value(next) == Lua.NIL) {
      next++;
    }
    payer.charge((next - place) / payer.prices().scripts().holesPerStep());
    return next < end ? next : -1;
  }

  public Object key(int place) {
    return place < list.length ? (Object) (place + 1.0) : entries.key(place - list.length);
  }

  public Object value(int place) {
    Object value = place < list.length ? list[place] : entries.value(place - list.length);
    return value == null ? Lua.NIL : value;
  }

  /**
   * The place of a key in a traversal, or -1 for nil.
   *
   * @throws LuaException if the key is not in the table
   */
  public int place(Object key) {
    if (key == Lua.NIL) {
      return -1;
    }
    int index = key instanceof Double number ? index(number) : -1;
    if (index >= 0) {
      return index;
    }
    int entry = entries.find(budget, key, hash(key));
    if (entry < 0) {
      throw LuaException.of(Bytes.utf8("invalid key to 'next'"));
    }
    return list.length + entry;
  }

  public boolean isReadOnly() {
    return readOnly;
  }

  /** No script can change the table from now on. */
  public void makeReadOnly() {
    readOnly = true;
  }

  public void setMetatable(@Nullable LuaTable other) {
    loopsAtChange = budget.loops;
    metatable = other;
  }

  @Override
  boolean mayHaveChangedIn(long loop) {
    return loopsAtChange >= loop;
  }

  @Override
  long trace(Collector.Trace trace, Prices.Scripts prices) {
    trace.reach(metatable);
    trace.reachAll(list);
    for (int entry = 0; entry < entries.used(); entry++) {
      trace.reach(entries.key(entry));
      trace.reach(entries.value(entry));
    }
    return prices.tableBytes()
        + (long) prices.itemBytes() * list.length
        + (long) prices.entryBytes() * entries.capacity();
  }
}
