package synod.store.tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import synod.base.Bytes;
import synod.commands.Slice;
import synod.store.encoding.ByteWriter;

/**
 * Packs the records of a new id into whole leaves, which the tree then adopts. The names must
 * ascend. The table does not change before {@link #store}, so a scan of it may add the records.
 *
 * <p>Each record is charged before it takes memory. No charge depends on the size of a leaf.
 */
public final class NewRecords {
  private final LoggedTable table;
  private final long id;
  private final List<Bytes> leaves = new ArrayList<>();

  /** The records of the next leaf. */
  private byte[] page = {};

  private int length;

  public NewRecords(LoggedTable table, long id) {
    this.table = table;
    this.id = id;
  }

  public void add(Slice name, Slice value) {
    begin(name.size(), value.size()).raw(name).raw(value);
  }

  /** Adds a record whose value is a number. */
  public void add(Bytes name, long value) {
    begin(name.size(), Long.BYTES).raw(name).putLong(value);
  }

  /** Adds a record without a value, whose name begins with a number. */
  public void addName(long start, Bytes rest) {
    begin(Long.BYTES + rest.size(), 0).putLong(start).raw(rest);
  }

  /** The caller writes the name and the value into the result. */
  private ByteWriter begin(int nameBytes, int valueBytes) {
    int keyBytes = Long.BYTES + nameBytes;
    table.countNew(keyBytes, valueBytes);
    int size = LeafNode.HEADER + keyBytes + valueBytes;
    if (size > Math.min(page.length, LeafNode.MAX_BYTES) - length) {
      endLeaf();
      page = new byte[Math.max(LeafNode.MAX_BYTES, size)];
    }
    length += size;
    return new ByteWriter(page, length - size).putInt(keyBytes).putInt(valueBytes).putLong(id);
  }

  private void endLeaf() {
    if (length > 0) {
      leaves.add(Bytes.of(length == page.length ? page : Arrays.copyOf(page, length)));
      length = 0;
    }
  }

  /** Puts all records into the table. It must have no others with this id. */
  public void store() {
    endLeaf();
    if (!leaves.isEmpty()) {
      table.putNew(id, leaves);
    }
  }
}
