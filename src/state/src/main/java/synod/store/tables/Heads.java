package synod.store.tables;

import synod.store.encoding.ByteReader;

/**
 * Lets a node of a {@link BPlusTree} find a key without reading the others, each of which would
 * miss the processor's cache. The <em>head</em> of a key is its first bytes after the prefix that
 * all keys of the node share, as one number. A search reads a key only if its head is the one that
 * it seeks.
 *
 * <pre>
 *   key      user:1042:cart   user:1077:name   user:13
 *   prefix   user:1
 *   head     042:cart         077:name         3, and seven zeros
 * </pre>
 *
 * <p>Source: "poor man's normalized keys", Graefe and Larson, B-tree Indexes and CPU Caches (ICDE
 * 2001).
 */
final class Heads {
  /** The heads in a line of the cache. */
  private static final int LINE = 8;

  private Heads() {}

  /**
   * The head of the bytes from one index to before another. Of two keys with the same prefix, the
   * lower one never has the higher head.
   */
  static long of(byte[] array, int from, int to) {
    long head = 0;
    if (to - from >= Long.BYTES) {
      head = (long) ByteReader.LONG.get(array, from);
    } else {
      for (int at = from, shift = Long.SIZE - Byte.SIZE; at < to; at++, shift -= Byte.SIZE) {
        head |= (array[at] & 0xffL) << shift;
      }
    }
    return head ^ Long.MIN_VALUE; // bytes have no sign
  }

  /**
   * The first index from {@code from} on whose head is not below this one, or {@code to}. A binary
   * search would wait for one line of the cache after the other. Here they load side by side.
   */
  static int firstNotBelow(long head, long[] heads, int from, int to) {
    int at = from;
    while (at + LINE <= to && heads[at + LINE - 1] < head) {
      at += LINE;
    }
    while (at < to && heads[at] < head) {
      at++;
    }
    return at;
  }
}
