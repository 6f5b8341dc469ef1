package synod.store;

import java.util.Optional;
import synod.base.Bytes;
import synod.paxos.Snapshot;
import synod.store.tables.Records;
import synod.store.tables.StateSummary;
import synod.store.tables.Table;
import synod.store.tables.Tables;

/**
 * Reads a snapshot piece by piece, and verifies it as a replica does that begins with it. It keeps
 * no keys, so a large state is not in memory twice.
 */
public final class SnapshotAudit {
  private final Audit.Counter counter = new Audit.Counter();
  private final Tables besideKeys = new Tables();
  private final SnapshotReader reader = new SnapshotReader(this::add);

  /**
   * Reads the next piece.
   *
   * @throws synod.store.encoding.MalformedException if the snapshot is damaged
   */
  public void accept(Bytes bytes) {
    reader.accept(bytes);
  }

  /** Keeps the sessions, which can only be verified together. */
  private void add(Records records) {
    counter.add(records);
    // The index of the caches can be nearly half of the state.
    if (!records.table().isOfKeys() && records.table() != Table.CACHES) {
      besideKeys.put(records);
    }
  }

  /** The bytes of the records that it keeps. */
  public long memory() {
    return besideKeys.footprint();
  }

  /** Returns whether the whole snapshot has been read. */
  public boolean isComplete() {
    return reader.isComplete();
  }

  /** The name of the snapshot. Valid once it is complete. */
  public Snapshot name() {
    return reader.name();
  }

  /** The summary that the snapshot contains. Valid once it is complete. */
  public StateSummary summary() {
    return StateSummary.read(besideKeys);
  }

  /** See {@link StateRepair#flawOf}. Valid once the snapshot is complete. */
  public Optional<String> flaw() {
    return StateRepair.flawOf(counter.audit(), besideKeys);
  }
}
