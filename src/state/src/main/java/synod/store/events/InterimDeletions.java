package synod.store.events;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.base.DatabaseKey;
import synod.store.events.SlotEvents.KeyChange;

/**
 * Deletions after which the same slot has changed the key again, such as the end of a lock that is
 * handed over.
 */
public final class InterimDeletions {
  private static final Comparator<KeyChange> ORDER =
      Comparator.comparingLong(KeyChange::version).thenComparing(KeyChange::databaseKey);

  /** The shared empty instance, which is never modified. */
  private static final InterimDeletions NONE = new InterimDeletions();

  private final Set<KeyChange> deletions = new TreeSet<>(ORDER);

  InterimDeletions() {}

  /** Finds the interim deletions among all changes of one slot. */
  public static InterimDeletions of(List<KeyChange> changes) {
    if (!hasDeletionBeforeLast(changes)) {
      return NONE;
    }
    InterimDeletions found = new InterimDeletions();
    Map<DatabaseKey, KeyChange> missing = new TreeMap<>();
    for (KeyChange change : changes) {
      if (change.isOfAllKeys()) {
        continue;
      }
      KeyChange earlier = missing.isEmpty() ? null : missing.remove(change.databaseKey());
      if (earlier != null) {
        found.add(earlier);
      }
      if (change.isDeletion()) {
        missing.put(change.databaseKey(), change);
        found.deletions.remove(change); // one command may delete a key twice
      }
    }
    return found;
  }

  private static boolean hasDeletionBeforeLast(List<KeyChange> changes) {
    for (int i = changes.size() - 2; i >= 0; i--) {
      if (changes.get(i).isDeletion()) {
        return true;
      }
    }
    return false;
  }

  void add(KeyChange deletion) {
    deletions.add(deletion);
  }

  public boolean contains(KeyChange change) {
    return change.isDeletion() && deletions.contains(change);
  }
}
