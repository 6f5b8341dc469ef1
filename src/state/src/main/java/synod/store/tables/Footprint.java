package synod.store.tables;

/**
 * The heap memory that a record counts for. It depends on the lengths of the record alone, and not
 * on the shape of a tree, so all replicas count the same for the same state. The limit of memory is
 * decided by it: another formula needs another {@link synod.base.Level}.
 */
public final class Footprint {
  /** The lengths of a record and its place in the index of its leaf. */
  private static final int RECORD = 16;

  /** The objects of a leaf. Its parent holds a copy of its first key in addition. */
  private static final int LEAF = 192;

  /** The content of a leaf that has just been split. A larger record has a leaf of its own. */
  private static final int HALF_A_LEAF = 2048;

  /** The objects of a client's session, and its entries in three indexes. */
  public static final int SESSION_OBJECTS = 288;

  /** What the objects of a saved answer take beyond a second copy of its record. */
  public static final int ANSWER_OBJECTS = 96;

  private Footprint() {}

  /** The record itself, its share of a leaf, and an eighth of a page that has room to grow. */
  public static long of(int keyBytes, int valueBytes) {
    long record = (long) RECORD + keyBytes + valueBytes;
    long inLeaf = Math.min(record, HALF_A_LEAF);
    return record + inLeaf / 8 + (LEAF + keyBytes) * inLeaf / HALF_A_LEAF;
  }
}
