package synod.server.tracking;

import java.util.Arrays;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;

/** Finds the ids of the clients that have asked for a key, or for one of its prefixes. */
final class KeyIndex {
  /** The memory of an entry besides the bytes of its name, with the client's own note of it. */
  private static final int OVERHEAD = 160;

  /** One set of pairs takes half the memory of a set of clients for each name. */
  private final NavigableSet<Entry> entries =
      new TreeSet<>(Comparator.comparing(Entry::name).thenComparingLong(Entry::client));

  private long bytes;

  private record Entry(Bytes name, long client) {}

  static long memoryOf(Bytes name) {
    return (long) OVERHEAD + name.size();
  }

  private static int commonLength(Bytes one, Bytes other) {
    int mismatch = Arrays.mismatch(one.array(), other.array());
    return mismatch < 0 ? one.size() : mismatch;
  }

  void add(Bytes name, long client) {
    bytes += entries.add(new Entry(name, client)) ? memoryOf(name) : 0;
  }

  void remove(Bytes name, long client) {
    bytes -= entries.remove(new Entry(name, client)) ? memoryOf(name) : 0;
  }

  int size() {
    return entries.size();
  }

  long bytes() {
    return bytes;
  }

  /** Adds the clients of this very name. */
  void find(Bytes name, Set<Long> clients) {
    for (Entry at = last(name); at != null && at.name().equals(name); at = entries.lower(at)) {
      clients.add(at.client());
    }
  }

  /** Adds the clients of all names that the key begins with. */
  void findPrefixes(Bytes key, Set<Long> clients) {
    Entry at = last(key);
    while (at != null) {
      int common = commonLength(key, at.name());
      if (common == at.name().size()) {
        clients.add(at.client());
        at = entries.lower(at);
      } else { // a prefix that sorts before this name is no longer than the common part
        at = last(Bytes.of(Arrays.copyOf(key.array(), common)));
      }
    }
  }

  private @Nullable Entry last(Bytes atMost) {
    return entries.floor(new Entry(atMost, Long.MAX_VALUE));
  }
}
