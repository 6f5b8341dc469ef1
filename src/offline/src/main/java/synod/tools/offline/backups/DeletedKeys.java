package synod.tools.offline.backups;

import java.util.Optional;
import java.util.Set;
import synod.backup.ChosenSlot;
import synod.backup.RestorePoint;
import synod.backup.SlotReader;
import synod.base.DatabaseKey;
import synod.base.StoreException;
import synod.store.KvStateMachine;
import synod.tools.console.keys.KeySelection;
import synod.tools.offline.directories.BackupReader;
import synod.tools.offline.replay.PastState;

/** Finds the keys that one write has deleted, without those of the other writes in its slot. */
public final class DeletedKeys {
  private DeletedKeys() {}

  /**
   * Applies the slot that follows a state. The caller cannot use that state afterwards.
   *
   * @param write its place among the writes of that slot, from 1, as a search prints it
   * @throws StoreException if the slot is missing, or that write has deleted no selected key
   */
  public static Set<DatabaseKey> after(PastState state, int write, KeySelection keys) {
    long slot = state.point().slot() + 1;
    KvStateMachine machine = BackupReader.open(state.tables());
    var query = new SearchQuery(keys, Optional.empty(), true, Optional.empty(), Optional.empty());
    SlotMatcher matcher = SlotMatcher.follow(machine, query);
    Set<DatabaseKey> deleted = matcher.collectDeletions(write);
    try (SlotReader slots = state.history().slotsAfter(slot - 1)) {
      ChosenSlot next =
          slots.next().orElseThrow(() -> new StoreException("the backups lack slot " + slot));
      machine.apply(slot, next.batch());
      matcher.after(new RestorePoint(slot, next.time()));
    }
    if (deleted.isEmpty()) {
      throw new StoreException(
          "write "
              + write
              + " of slot "
              + slot
              + " has deleted none of these keys: 'backups DIR --deleted' finds the write");
    }
    return deleted;
  }
}
