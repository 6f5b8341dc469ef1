package synod.tools.offline.directories;

import java.util.OptionalInt;
import java.util.OptionalLong;
import synod.storage.files.DurableFiles.From;
import synod.storage.snapshots.SnapshotFile;
import synod.store.StateRepair;
import synod.store.caches.CacheTrim;
import synod.store.tables.StateSummary;
import synod.store.tables.Tables;

/**
 * The state of a backup file, without the cached keys for which a replica has no memory.
 *
 * @param step of the {@link CacheTrim}; empty if the state has no caches
 * @param leftOut the number of keys that it lacks
 */
record TrimmedBackup(Tables tables, OptionalInt step, long leftOut) {
  /** The cluster id has so many bits for the step. */
  static final int STEP_BITS = Integer.SIZE - Integer.numberOfLeadingZeros(CacheTrim.LAST_STEP);

  static TrimmedBackup whole(Tables tables) {
    return new TrimmedBackup(tables, OptionalInt.empty(), 0);
  }

  /**
   * @param limit the bytes that the state may take here
   * @param given the step that the first machine has chosen, in the lowest bits
   * @throws synod.store.encoding.MalformedException if the file is damaged
   */
  static TrimmedBackup read(SnapshotFile file, long limit, OptionalLong given) {
    CacheTrim trim = new CacheTrim(file::forEach);
    int step =
        given.isPresent() ? (int) (given.getAsLong() % (1 << STEP_BITS)) : trim.stepFor(limit);
    OptionalInt known = trim.hasCaches() ? OptionalInt.of(step) : OptionalInt.empty();
    if (known.orElse(0) == 0) {
      return new TrimmedBackup(file.load(From.CACHE, () -> false), known, 0);
    }
    file.verify(() -> false); // the recount would hide wrong checksums
    Tables tables = trim.load(step);
    long before = StateSummary.read(tables).keys();
    StateRepair.recount(tables);
    return new TrimmedBackup(tables, known, before - StateSummary.read(tables).keys());
  }

  /** Puts the step into the lowest bits of a number. */
  long mark(long number) {
    return step.isPresent() ? number >>> STEP_BITS << STEP_BITS | step.getAsInt() : number;
  }
}
