package synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.paxos.Snapshot;
import synod.store.tables.Records;
import synod.store.tables.Tables;

/**
 * Loads a snapshot in two stages, which may have a thread each. The first verifies the blocks and
 * counts their records, and the second adds them to the tables.
 */
public final class SnapshotLoader {
  private final Tables tables = new Tables();
  private final Audit.Counter counter = new Audit.Counter();
  private final List<Records> counted = new ArrayList<>();
  private final SnapshotReader reader = new SnapshotReader(counted::add);

  /**
   * Reads the next piece, and returns the second stage for it. These must run one after the other.
   *
   * @throws synod.store.encoding.MalformedException if the snapshot is damaged
   */
  public Runnable accept(Bytes piece) {
    reader.accept(piece);
    List<Records> leaves = List.copyOf(counted);
    counted.clear();
    leaves.forEach(counter::add);
    return () -> leaves.forEach(tables::put);
  }

  /** Returns whether the whole snapshot has been read. */
  public boolean isComplete() {
    return reader.isComplete();
  }

  /** The name of the snapshot. Valid once it is complete. */
  public Snapshot name() {
    return reader.name();
  }

  /** Valid once all stages have run. */
  public Tables tables() {
    return tables;
  }

  /** See {@link StateRepair#flawOf}. Valid once all stages have run. */
  public Optional<String> flaw() {
    return StateRepair.flawOf(counter.audit(), tables);
  }
}
