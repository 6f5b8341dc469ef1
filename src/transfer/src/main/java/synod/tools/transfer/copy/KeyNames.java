package synod.tools.transfer.copy;

import java.util.Arrays;
import java.util.List;

/**
 * The keys of an RDB file, as hashes of eight bytes (FNV-1a). If two names have the same hash, a
 * key stays that could have been deleted; no key of the file is ever reported as missing.
 */
public final class KeyNames implements Leftovers.Source {
  private static final long BASIS = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;

  private long[] hashes = new long[1024];
  private int count;
  private boolean isSorted;

  void add(int database, String name) {
    if (count == hashes.length) {
      hashes = Arrays.copyOf(hashes, count + count / 2);
    }
    hashes[count++] = hash(database, name);
    isSorted = false;
  }

  /** {@code database}: its number in the store. */
  public boolean has(int database, String name) {
    if (!isSorted) {
      Arrays.sort(hashes, 0, count);
      isSorted = true;
    }
    return Arrays.binarySearch(hashes, 0, count, hash(database, name)) >= 0;
  }

  /** A file does not tell how many empty databases its server had. */
  @Override
  public boolean covers(int database) {
    return true;
  }

  @Override
  public List<String> missing(int database, List<String> names) {
    return names.stream().filter(name -> !has(database, name)).toList();
  }

  private static long hash(int database, String name) {
    long hash = (BASIS ^ database) * PRIME;
    for (int i = 0; i < name.length(); i++) {
      hash = (hash ^ name.charAt(i)) * PRIME;
    }
    return hash;
  }
}
