package synod.store;

import java.util.Optional;
import synod.base.Bytes;
import synod.paxos.Snapshot;
import synod.store.tables.Records;
import synod.store.tables.StateSummary;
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
   * @throws synod.store.tables.MalformedException if the snapshot is damaged
   */
  public void accept(Bytes bytes) {
    reader.accept(bytes);
  }

  /** Keeps the sessions, which can only be verified together. */
  private void add(Records records) {
    counter.add(records);
    if (!records.table().isOfKeys()) {
      besideKeys.put(records);
    }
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
