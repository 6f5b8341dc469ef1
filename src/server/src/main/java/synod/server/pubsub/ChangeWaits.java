package synod.server.pubsub;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import synod.server.call.Call;
import synod.server.call.StoreEvents;
import synod.server.call.Watch;
import synod.server.data.StoreAccess;
import synod.store.events.ChangeHistory;
import synod.store.events.InterimDeletions;
import synod.store.events.SlotEvents;
import synod.store.events.SlotEvents.KeyChange;

/**
 * The requests of this replica that wait for a change of keys. A change visits only those whose
 * watches cover it. {@link synod.waiting.Waiters} knows all other ways in which a wait ends.
 *
 * <p>A request may be woken in vain. It then finds nothing in the history, and waits again.
 */
public final class ChangeWaits implements StoreEvents.Listener {
  private final ChangeHistory history;
  private final StoreAccess store;
  private final Set<ChangeWait> all = new LinkedHashSet<>();
  private final Map<Integer, WatchIndex<Set<ChangeWait>>> byDatabase = new HashMap<>();

  /** The parked requests have been compared with all changes before this version. */
  private long passed;

  public ChangeWaits(ChangeHistory history, StoreAccess store) {
    this.history = history;
    this.store = store;
  }

  ChangeHistory history() {
    return history;
  }

  /** Parks a request that has just read the whole history. The result ends its wait. */
  Runnable park(ChangeWait wait, Call call, long timeoutMs) {
    all.add(wait);
    byDatabase
        .computeIfAbsent(wait.reader().database(), first -> new WatchIndex<>())
        .all()
        .computeIfAbsent(wait.reader().watch(), first -> new LinkedHashSet<>(2))
        .add(wait);
    return store.park(call, timeoutMs);
  }

  /** Does nothing unless the request is parked. */
  void wake(ChangeWait wait) {
    wake(wait, passed);
  }

  private void wake(ChangeWait wait, long version) {
    if (!all.remove(wait)) {
      return;
    }
    int database = wait.reader().database();
    Map<Watch, Set<ChangeWait>> watches = Objects.requireNonNull(byDatabase.get(database)).all();
    Set<ChangeWait> same = Objects.requireNonNull(watches.get(wait.reader().watch()));
    if (same.remove(wait) && same.isEmpty()) {
      watches.remove(wait.reader().watch());
    }
    if (watches.isEmpty()) {
      byDatabase.remove(database);
    }
    wait.wake(version);
  }

  /**
   * Answers the clients whose versions will soon drop out of the history. This replica no longer
   * needs those versions, but the next one would after a failover.
   */
  public void sweep() {
    for (ChangeWait wait : List.copyOf(all)) {
      if (!wait.reader().watch().kind().hasOwner() && history.isAging(wait.clientVersion())) {
        wait.expire();
        wake(wait);
      }
    }
  }

  // ---------------------------------------------------------------- events

  @Override
  public boolean wantsChanges() {
    return !all.isEmpty();
  }

  @Override
  public void applied(SlotEvents events) {
    List<KeyChange> changes = events.changes();
    if (all.isEmpty() || changes.isEmpty()) {
      return;
    }
    InterimDeletions interim = InterimDeletions.of(changes);
    for (KeyChange change : changes) {
      covering(change, interim).stream()
          .filter(wait -> wait.wants(change))
          .forEach(wait -> wake(wait, change.version()));
    }
    passed = changes.getLast().version() + 1;
  }

  private List<ChangeWait> covering(KeyChange change, InterimDeletions interim) {
    if (change.database() == KeyChange.ALL_DATABASES) {
      return new ArrayList<>(all);
    }
    List<ChangeWait> found = new ArrayList<>();
    WatchIndex<Set<ChangeWait>> index = byDatabase.get(change.database());
    if (index != null) {
      index.forEachCovering(change, interim, found::addAll);
    }
    return found;
  }

  /** A request checks its rights each time that it reads the history. */
  @Override
  public void usersChanged() {
    wakeAll();
  }

  @Override
  public void skipped() {
    wakeAll();
  }

  private void wakeAll() {
    List.copyOf(all).forEach(this::wake);
  }
}
