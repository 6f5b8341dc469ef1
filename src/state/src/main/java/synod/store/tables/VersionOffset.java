package synod.store.tables;

import synod.base.Bytes;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;

/**
 * Before {@code Level.COUNTED_VERSIONS}, a version is the slot of the change times 2^20, plus the
 * position of the command in its slot.
 *
 * <p>The offset says how many slots the versions of such a store are ahead of its log. It is 0
 * unless the store continues the versions and fencing tokens of another one. It falls only in a
 * restore, which skips more slots than that.
 */
public final class VersionOffset {
  private final Tables tables;
  private final LoggedTable record;

  public VersionOffset(Tables tables, Undo undo) {
    this.tables = tables;
    this.record = new LoggedTable(tables, Table.VERSION_OFFSET, undo);
  }

  /** Adds the offset to a slot of the log. The result is the slot number in its versions. */
  public static long addTo(long slot, Tables state) {
    if (state.size(Table.VERSION_OFFSET) == 0) {
      return slot;
    }
    return slot + ByteReader.longAt(state.get(Table.VERSION_OFFSET, Bytes.EMPTY).orElseThrow(), 0);
  }

  /** Deletes the offset, and returns the change of the digest. */
  public static long forget(Tables state) {
    VersionOffset offset = new VersionOffset(state, new Undo());
    offset.record.deleteAll();
    return offset.digestChange();
  }

  /** Makes the versions of the rest of this slot, and of all later slots, greater than a token. */
  public void raise(long slot, long token) {
    long first = StoredValue.slotOf(token) + 1;
    if (addTo(slot, tables) < first) {
      record.put(Bytes.EMPTY, new ByteWriter(Long.BYTES).putLong(first - slot).done());
    }
  }

  /** What the changes so far add to the digest of the state. */
  public long digestChange() {
    return record.digestChange();
  }
}
