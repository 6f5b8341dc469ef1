package synod.store.members;

import java.util.Optional;
import synod.base.Bytes;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.store.tables.LoggedTable;
import synod.store.tables.Table;
import synod.store.tables.Tables;
import synod.store.tables.Undo;

/** The present {@link Epoch} in {@link Table#MEMBERS}. There is no record in the first one. */
public final class StoredEpoch {
  private static final Bytes KEY = Bytes.utf8("epoch");

  private StoredEpoch() {}

  public static Optional<Epoch> read(Tables tables) {
    return tables.get(Table.MEMBERS, KEY).map(Epoch::decode);
  }

  /** The log begins its first epoch again. Returns by how much the digest changes. */
  public static long forget(Tables tables) {
    LoggedTable members = new LoggedTable(tables, Table.MEMBERS, new Undo());
    members.delete(KEY);
    StoredCapacities.NONE.write(members);
    return members.digestChange();
  }

  /** The batch of this slot is a change. Returns by how much the digest changes. */
  public static long write(Batch change, long slot, Tables tables) {
    LoggedTable members = new LoggedTable(tables, Table.MEMBERS, new Undo());
    members.put(KEY, Epoch.decode(change.commands()).after(slot).encode());
    return members.digestChange();
  }
}
