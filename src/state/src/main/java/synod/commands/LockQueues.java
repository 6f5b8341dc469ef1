package synod.commands;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.DatabaseKey;

/**
 * The owners that wait for locks, in the order of their first requests. They are in no key. When a
 * command or an expiry has removed the key of a lock, the slot gives it to the first waiter. The
 * keys of a semaphore or a read-write lock share one queue, which {@link LockMode#queueOf} names.
 *
 * <p>{@code SWAPDB} swaps the queues along with the keys, and {@code FLUSHDB} deletes them. After
 * {@code RENAME} or {@code MOVE}, the queue stays at the old key, and its first waiter gets the
 * lock there.
 */
public interface LockQueues {
  /** An entry of a queue. It expires as a key does, and its lock inherits that expiry. */
  record Waiter(Bytes owner, Expiry expiry, LockMode mode) {}

  /**
   * Adds a waiter at the end, or gives its entry the new expiry. Returns its place, from 1. An
   * entry that has expired does not keep its place.
   */
  long join(DatabaseKey lock, Waiter waiter);

  /** Whether this owner has an entry that has not expired. */
  boolean isWaiting(DatabaseKey lock, Bytes owner);

  /** The number of entries, with those that have expired and are still to be removed. */
  long length(DatabaseKey lock);

  /** The waiters among the first {@code count} entries. It changes nothing. */
  List<Waiter> waiters(DatabaseKey lock, int count);

  /** Returns whether this owner was waiting. */
  boolean leave(DatabaseKey lock, Bytes owner);

  /** The first waiter that has not expired. It removes those before, so each is passed once. */
  Optional<Waiter> first(DatabaseKey lock);

  /**
   * The waiter to which a lock without a key is due. It gets the lock after the present command,
   * unless that creates the key.
   */
  Optional<Waiter> dueOwnerOf(DatabaseKey lock);
}
