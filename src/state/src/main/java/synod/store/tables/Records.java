package synod.store.tables;

import java.util.Arrays;
import java.util.Optional;
import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.MalformedException;
import synod.store.tables.BPlusTree.Removal;
import synod.store.tables.Tables.Visitor;

/**
 * Some records of one table, in the layout of a {@link LeafNode}. Snapshots contain them in the
 * same layout.
 */
public record Records(Table table, Bytes packed) {
  /**
   * Visits the records in the order of their keys.
   *
   * @throws MalformedException if the bytes are damaged
   */
  public void forEach(Visitor visitor) {
    ByteReader from = ByteReader.of(packed);
    boolean more = true;
    while (more && !from.atEnd()) {
      long lengths = from.readLong();
      Bytes key = from.readBytes(length(lengths >>> Integer.SIZE));
      more = visitor.visit(key, from.readBytes(length(lengths & 0xffffffffL)));
    }
  }

  /**
   * The number of records.
   *
   * @throws MalformedException if their lengths are damaged
   */
  public int count() {
    int count = 0;
    for (int at = 0; at < packed.size(); at = end(at)) {
      long left = (long) packed.size() - at - LeafNode.HEADER;
      if (left < 0 || length(keyBytes(at)) + length(valueBytes(at)) > left) {
        throw new MalformedException("the record at byte " + at + " ends too early");
      }
      count++;
    }
    return count;
  }

  /** The sum of the digests of intact records. It copies none of them. */
  public long digest() {
    long seed = table == Table.DATA ? 0 : table.seed(); // as in StoredValue.digest
    long sum = 0;
    for (int at = 0; table.isInDigest() && at < packed.size(); at = end(at)) {
      int key = at + LeafNode.HEADER;
      int value = key + keyBytes(at);
      long hash = Hash64.mix(seed, packed.array(), key, value);
      sum += mixValue(hash, value, end(at));
    }
    return sum;
  }

  private long mixValue(long hash, int from, int to) {
    if (table.hasKeyRecords()) {
      return Hash64.mixRecord(hash, packed.array(), from, to);
    }
    return table == Table.RUNS
        ? Hash64.checksum(hash, packed.array(), from, to)
        : Hash64.mix(hash, packed.array(), from, to);
  }

  /** The same for their {@link Footprint}s. */
  public long footprint() {
    long sum = 0;
    for (int at = 0; at < packed.size(); at = end(at)) {
      sum += Footprint.of(keyBytes(at), valueBytes(at));
    }
    return sum;
  }

  /**
   * Puts a {@linkplain StoredValue#summed summed} string into a tree together with its sum, so that
   * no slot has to compute that. Returns false, and does nothing, for all other records.
   */
  boolean putIfSummed(BPlusTree tree) {
    if (!table.hasKeyRecords() || packed.size() <= LongValue.PAGE || count() != 1) {
      return false;
    }
    byte[] array = packed.array();
    int record = LeafNode.HEADER + keyBytes(0);
    Optional<Bytes> header = StoredValue.summedHeader(array, record, array.length);
    if (header.isPresent()) {
      int start = record + header.get().size();
      LongValue value = LongValue.of(array, start);
      value.setSum(WordSum.of(array, start, array.length));
      Bytes key = Bytes.of(Arrays.copyOfRange(array, LeafNode.HEADER, record));
      tree.put(key, header.get(), value, Removal.UNSEEN);
    }
    return header.isPresent();
  }

  private int keyBytes(int at) {
    return (int) ((long) ByteReader.LONG.get(packed.array(), at) >>> Integer.SIZE);
  }

  private int valueBytes(int at) {
    return (int) (long) ByteReader.LONG.get(packed.array(), at);
  }

  private int end(int at) {
    return at + LeafNode.HEADER + keyBytes(at) + valueBytes(at);
  }

  private static long length(long length) {
    if (length < 0 || length > Integer.MAX_VALUE) {
      throw new MalformedException("invalid record length " + length);
    }
    return length;
  }
}
