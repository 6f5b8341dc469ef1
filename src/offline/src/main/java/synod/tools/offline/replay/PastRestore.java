package synod.tools.offline.replay;

import java.util.OptionalLong;
import java.util.function.Consumer;
import synod.base.StoreException;
import synod.tools.offline.directories.BackupRestore;

/**
 * The restore of a past state, and the id of its new cluster. That cluster continues above every
 * slot in the backup directory, so it repeats no fencing token that was given out after the
 * restored slot.
 */
public final class PastRestore {
  private final Catalog catalog;
  private final PastState state;
  private final BackupRestore restoration;

  /** Replays the backups, as {@link PastState#at} does. */
  public PastRestore(Catalog catalog, RestoreTarget target, Consumer<String> notes) {
    this.catalog = catalog;
    this.state = PastState.at(target, catalog, notes);
    this.restoration = new BackupRestore(state.tables());
  }

  public PastState state() {
    return state;
  }

  public BackupRestore restoration() {
    return restoration;
  }

  /**
   * Checks the id that the operator has given, or makes one.
   *
   * @throws StoreException if the cluster would not continue above the backups
   */
  public long clusterId(OptionalLong given, BackupRestore.Known known) {
    return restoration.clusterId(given, known.withSlot(catalog.highestSlotExcept(given.orElse(0))));
  }
}
