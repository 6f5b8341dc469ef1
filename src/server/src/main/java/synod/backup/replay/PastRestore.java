package synod.backup.replay;

import java.util.OptionalLong;
import java.util.function.Consumer;
import synod.base.StoreException;
import synod.storage.BackupRestore;

/**
 * The restore of a past state, and the id of its new cluster.
 *
 * <ol>
 *   <li>The cluster continues above every slot in the backup directory, so it repeats no fencing
 *       token that was given out after the restored slot.
 *   <li>Machines with different copies of the log, or in different zones, restore the same slot or
 *       refuse. The id that the first one prints tells the others whether they have its state.
 * </ol>
 */
public final class PastRestore {
  /** What follows from a cluster id that does not fit the state. */
  public static final String FOREIGN_ID =
      "All replicas must be restored to the same slot by the same version, and fencing tokens"
          + " rise only with an id that the first restore has printed";

  private final Catalog catalog;
  private final Target target;
  private final Consumer<String> notes;
  private final PastState state;
  private final BackupRestore restoration;

  /** Replays the backups, as {@link PastState#at} does. */
  public PastRestore(Catalog catalog, Target target, Consumer<String> notes) {
    this.catalog = catalog;
    this.target = target;
    this.notes = notes;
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
   * @throws StoreException if that id would break one of the rules above
   */
  public long clusterId(OptionalLong given, BackupRestore.Known known) {
    if (given.isEmpty()) {
      return restoration.newClusterId(known.withSlot(catalog.highestSlotExcept(0)));
    }
    long id = given.getAsLong();
    if (id == state.history().clusterId()) {
      throw new StoreException(
          "--cluster-id names the cluster that wrote these backups. A restore makes a new one:"
              + " leave the option out on the first machine");
    }
    requireSameSlot(id);
    restoration.requireAbove(known.withSlot(catalog.highestSlotExcept(id)), id);
    return id;
  }

  /** An operator may also choose an id, and then name the slot on each machine. */
  private void requireSameSlot(long id) {
    if (restoration.fits(id)) {
      return;
    }
    String problem = "no restore of slot " + state.point().slot() + " has printed this cluster id";
    if (!target.isExact()) {
      throw new StoreException(
          problem + ": add --until-slot with the slot that the first restore has printed");
    }
    notes.accept("warning: " + problem + ". " + FOREIGN_ID);
  }
}
