package synod.lua;

import java.util.Arrays;

/**
 * The entries of a table in the order of their insertion, with an index by hash. A removed entry
 * keeps its key, and its value is nil.
 */
final class TableEntries {
  /** Its capacity is 0, so it never changes. */
  static final TableEntries NONE = new TableEntries(0);

  /** How many entries there may be; a power of two, or 0. */
  private final int capacity;

  /** Keys and values alternate. It holds twice the capacity, so that removed keys fit too. */
  private Object[] content;

  /** For each hash, the entry plus one. At most half of the places are in use. */
  private int[] places;

  /**
   * Until its first new key, a copy shares the index of its origin, and has no spare content. Each
   * run copies the globals, and only replaces a few values.
   */
  private boolean sharesIndex;

  private int used;
  private int live;

  TableEntries(int capacity) {
    this.capacity = capacity;
    this.content = capacity == 0 ? Lua.NONE : new Object[4 * capacity];
    this.places = new int[Math.max(1, 4 * capacity)];
  }

  /** The origin must not change any more. */
  TableEntries(TableEntries origin) {
    capacity = origin.capacity;
    content = Arrays.copyOf(origin.content, 2 * origin.used);
    places = origin.places;
    sharesIndex = true;
    used = origin.used;
    live = origin.live;
  }

  int capacity() {
    return capacity;
  }

  /** The number of entries, including the removed ones. */
  int used() {
    return used;
  }

  /** The number of entries, excluding the removed ones. */
  int live() {
    return live;
  }

  boolean isEmpty() {
    return live == 0;
  }

  boolean isFull() {
    return live >= capacity;
  }

  /** Whether removed entries fill the rest of {@link #content}. */
  boolean needsCleaning() {
    return used == 2 * capacity;
  }

  Object key(int entry) {
    return content[2 * entry];
  }

  Object value(int entry) {
    return content[2 * entry + 1];
  }

  void set(int entry, Object value) {
    live += (value == Lua.NIL ? 0 : 1) - (value(entry) == Lua.NIL ? 0 : 1);
    content[2 * entry + 1] = value;
  }

  /** Adds a key that is not here yet. The caller has checked the capacity. */
  void add(Object key, int hash, Object value) {
    if (sharesIndex) {
      content = Arrays.copyOf(content, 4 * capacity);
      places = places.clone();
      sharesIndex = false;
    }
    content[2 * used] = key;
    content[2 * used + 1] = value;
    used++;
    live++;
    int place = hash & (places.length - 1);
    while (places[place] != 0) {
      place = (place + 1) & (places.length - 1);
    }
    places[place] = used;
  }

  /**
   * The entry of the key, or -1. A script can choose keys with the same hash, so collisions are
   * charged.
   */
  int find(Budget payer, Object key, int hash) {
    int place = hash & (places.length - 1);
    int probes = 0;
    while (places[place] != 0) {
      if (++probes > payer.freeProbes) {
        payer.charge(1);
      }
      int entry = places[place] - 1;
      Object there = content[2 * entry];
      if (there == key || there.equals(key)) {
        return entry;
      }
      place = (place + 1) & (places.length - 1);
    }
    return -1;
  }
}
