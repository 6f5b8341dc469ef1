package synod.store.keys;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.LockMode;
import synod.commands.LockQueues.Waiter;
import synod.commands.types.LockCommands;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.locks.DeferredLocks;
import synod.store.locks.StoredLockQueues;

/**
 * Gives each lock whose key is gone to its first waiter, between two commands of a slot.
 *
 * <ol>
 *   <li>A hand-over has a version of its own, which is the token of the new owner. So a watch gets
 *       the end of the old owner and the beginning of the new one as two changes. Exclusive locks
 *       that end together share that version, but two owners of a shared lock never do.
 *   <li>Only the first waiter of a queue is served. If it cannot get a key, those behind it wait.
 *   <li>The lock gets the expiry of the waiter. That lies at least its time to live after its last
 *       request was sent (rule 13), and at most that long after the request was applied.
 *   <li>No limit refuses it: the lock takes about the memory that the waiter did.
 *   <li>The memory of the slot bounds each round of hand-overs. The locks that are left at the end
 *       of the slot become {@link DeferredLocks}, and {@code SYNOD LOCK} reserves each for its
 *       first waiter.
 * </ol>
 */
final class LockHandOver {
  /**
   * The work, in script steps, that one round of hand-overs or removals may do regardless of the
   * slot's free memory.
   */
  private static final long MAX_STEPS = 250_000;

  private final Keyspace keys;
  private final StoredLockQueues queues;
  private final DeferredLocks deferred;

  /** The number of the slot's changes that have been searched for ended locks. */
  private int searched;

  /** For each shared queue, where the search for a free key goes on after its last hand-over. */
  private final Map<DatabaseKey, Integer> nextIndex = new TreeMap<>();

  /**
   * For each shared queue, how many changes the slot had when a search last found no free key. They
   * need no further search. Otherwise each reader that expires would cost a scan of all others.
   */
  private final Map<DatabaseKey, Integer> searchedInVain = new TreeMap<>();

  /** The first waiter of a queue, and the free key that it gets. */
  record Due(DatabaseKey queue, Waiter waiter, Bytes key) {}

  LockHandOver(Keyspace keys) {
    this.keys = keys;
    this.queues = keys.lockQueues();
    this.deferred = new DeferredLocks(keys.tables(), keys.undo());
  }

  /**
   * Removes expired waiters, so that dead clients take no memory while a lock stays held. Returns
   * whether it has stopped at its work quota, so that some may remain.
   */
  boolean removeExpiredWaiters() {
    long maxWork = keys.work() + MAX_STEPS;
    boolean hasRemoved = true;
    while (hasRemoved && keys.work() < maxWork) {
      hasRemoved = queues.removeOneExpired();
    }
    return hasRemoved;
  }

  /** Returns the next lock to hand over, if there is one. */
  Optional<Due> next() {
    return nextOf(this::nextEnded).or(() -> nextOf(deferred::take));
  }

  private Optional<Due> nextOf(Supplier<Optional<DatabaseKey>> locks) {
    for (Optional<DatabaseKey> lock = locks.get(); lock.isPresent(); lock = locks.get()) {
      Optional<Due> due = dueAt(lock.get());
      if (due.isPresent()) {
        return due;
      }
    }
    return Optional.empty();
  }

  /** Returns the next key that the slot has deleted, or that a command has found missing. */
  private Optional<DatabaseKey> nextEnded() {
    List<KeyChange> changes = keys.events().changes();
    while (searched < changes.size()) {
      KeyChange change = changes.get(searched++);
      if (!change.isOfAllKeys() && !change.record().isPresent()) {
        return Optional.of(change.databaseKey());
      }
    }
    return queues.takeDue();
  }

  /**
   * Returns a hand-over that this missing key, or the queue with this name, allows. There is none
   * during an import, which alone may write to its database.
   */
  private Optional<Due> dueAt(DatabaseKey lock) {
    if (keys.versionOf(lock.database(), lock.name()) > 0
        || keys.side().isImporting(lock.database())) {
      return Optional.empty();
    }
    Optional<Waiter> first = queues.first(lock);
    if (first.isEmpty()) {
      return keys.rules().sharesLockQueues() ? dueInSharedQueue(lock) : Optional.empty();
    }
    return first.get().mode().isShared()
        ? search(lock, first.get(), nextIndex.getOrDefault(lock, 0))
        : Optional.of(new Due(lock, first.get(), lock.name()));
  }

  private Optional<Due> dueInSharedQueue(DatabaseKey free) {
    Optional<DatabaseKey> queue =
        LockMode.sharedQueueOf(free.name())
            .map(name -> new DatabaseKey(free.database(), name))
            .filter(shared -> searched > searchedInVain.getOrDefault(shared, 0));
    Optional<Waiter> first = queue.flatMap(queues::first).filter(one -> one.mode().isShared());
    if (first.isEmpty()) {
      return Optional.empty();
    }
    OptionalInt index = indexOf(free.name(), queue.orElseThrow(), first.get());
    return index.isEmpty() ? Optional.empty() : search(queue.get(), first.get(), index.getAsInt());
  }

  private OptionalInt indexOf(Bytes key, DatabaseKey queue, Waiter waiter) {
    LockMode mode = keys.rules().indexesGrants() ? waiter.mode().widest() : waiter.mode();
    return mode.indexOf(mode.lockOf(queue.name()), key);
  }

  /** No command runs now, and the next one selects its own database. */
  private Optional<Due> search(DatabaseKey queue, Waiter waiter, int start) {
    LockMode mode = waiter.mode();
    keys.databases().select(queue.database());
    Optional<Bytes> free = mode.freeKey(mode.lockOf(queue.name()), waiter.owner(), start, keys);
    if (free.isEmpty()) {
      searchedInVain.put(queue, keys.events().changes().size());
    }
    return free.map(key -> new Due(queue, waiter, key));
  }

  /**
   * Gives this lock to its first waiter. It then does the same for the other locks that are due, as
   * far as the slot's work and memory limits allow.
   */
  void giveFrom(Due first) {
    long maxWork = keys.work() + MAX_STEPS;
    give(first);
    while (keys.work() < maxWork || hasMemory()) {
      Optional<Due> due = next();
      if (due.isEmpty()) {
        return;
      }
      if (due.get().waiter().mode().isShared()) {
        keys.useVersion(keys.versions().take());
      }
      give(due.get());
    }
  }

  /**
   * Whether the slot has memory for more hand-overs. A quarter is reserved for its next commands.
   */
  private boolean hasMemory() {
    return keys.rules().handsOverAllLocks()
        && keys.budget().needed() < keys.budget().maxBytes() / 4 * 3;
  }

  /** Defers the remaining hand-overs to later slots, when this slot ends. */
  void deferRest() {
    Stream.generate(() -> nextOf(this::nextEnded))
        .takeWhile(Optional::isPresent)
        .forEachOrdered(due -> deferred.add(due.orElseThrow().queue()));
  }

  /** Returns the amount that the deferred locks add to the digest of the state. */
  long digestChange() {
    return deferred.digestChange();
  }

  private void give(Due due) {
    queues.leave(due.queue(), due.waiter().owner());
    if (due.waiter().mode().isShared()) {
      nextIndex.put(due.queue(), indexOf(due.key(), due.queue(), due.waiter()).orElseThrow() + 1);
    }
    StagedKey key = keys.databases().key(due.queue().database(), due.key());
    key.set(due.waiter().owner());
    key.restore(due.waiter().expiry());
    key.markAsLock();
    if (due.waiter().mode().isShared()) {
      keys.lockGrants().add(due.key());
    }
    key.emit("set");
    key.emit("expire");
    keys.events().end(keys.nextVersion(), LockCommands.LOCK);
    keys.events().notifications().forgetCommand();
  }
}
