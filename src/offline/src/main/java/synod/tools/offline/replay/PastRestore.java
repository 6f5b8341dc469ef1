package synod.tools.offline.replay;

import java.util.OptionalLong;
import java.util.function.Consumer;
import synod.backup.BackupHistory;
import synod.tools.offline.directories.BackupRestore;

/**
 * The restore of a past state. Its new cluster continues above every slot and version in the backup
 * directory, so it repeats no fencing token that was given out after the restored slot.
 */
public final class PastRestore {
  private final Catalog catalog;
  private final ReachedVersions versions;
  private final PastState state;
  private final BackupRestore restoration;

  /** Replays the backups, as {@link PastState#at} does. */
  public PastRestore(Catalog catalog, RestoreTarget target, Consumer<String> notes) {
    this.catalog = catalog;
    Span span = PastState.spanOf(target, catalog, notes);
    this.versions = versionsAfter(target, span, catalog, notes);
    this.state = PastState.in(span, target, catalog.times(), notes);
    this.restoration = new BackupRestore(state.tables());
  }

  /** The newest state of a history tells its versions itself. */
  private static ReachedVersions versionsAfter(
      RestoreTarget target, Span span, Catalog catalog, Consumer<String> notes) {
    ReachedVersions versions = new ReachedVersions(notes);
    BackupHistory own = span.history();
    if (!(target instanceof RestoreTarget.Newest)) {
      versions.add(own);
    }
    ReachedVersions.newestOf(catalog.ofSameStore(own))
        .filter(newest -> newest.clusterId() != own.clusterId())
        .ifPresent(versions::add);
    return versions;
  }

  public PastState state() {
    return state;
  }

  public BackupRestore restoration() {
    return restoration;
  }

  /** Adds what the backups know, apart from those of the new cluster with a given id. */
  public BackupRestore.Known addTo(BackupRestore.Known known, OptionalLong given) {
    long own = given.orElse(0);
    return known.withSlot(catalog.highestSlotExcept(own)).with(versions.except(own));
  }
}
