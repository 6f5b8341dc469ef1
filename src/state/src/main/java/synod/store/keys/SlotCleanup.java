package synod.store.keys;

import java.util.function.Supplier;
import synod.base.Prices;
import synod.commands.HashFields;
import synod.store.events.SlotEvents.KeyChange;
import synod.store.log.Command.SpacePressure;
import synod.store.tables.ExpiryIndex;
import synod.store.tables.MemoryBudget;

/**
 * Removes expired keys, fields and lock waiters, and the keys of flushed databases, in rounds of a
 * fixed size. Each slot has one round before its commands.
 *
 * <p>One transaction or script can add any number of keys, so no fixed quota keeps pace with it.
 * After the commands, further rounds therefore free twice the memory that the commands have added.
 * Their work is proportional to that of the commands:
 *
 * <pre>
 *   removals = 2 x added records + added bytes / 1 KiB
 * </pre>
 *
 * <p>That many removals cover whatever the commands have added, so the backlog does not grow. But
 * large values can expire behind many small keys, and take memory until those are gone. If that
 * fills the store, the rounds continue until it takes writes again.
 */
final class SlotCleanup {
  /** Writing this many bytes takes about as long as removing a small key. */
  private static final int BYTES_PER_REMOVAL = 1024;

  /** A round removes about this many lock waiters. Its own quota is in steps. */
  private static final int WAITERS_OF_ROUND = 3000;

  private final Keyspace keys;
  private final ExpiryIndex expiry;
  private final Supplier<LockHandOver> locks;

  // Whether the last round has stopped at its quota for this kind, so that more may remain.
  private boolean hasKeysLeft;
  private boolean hasFieldsLeft;
  private boolean hasWaitersLeft;
  private boolean hasDroppedLeft;

  private long growthBeforeCommands;
  private long recordsBeforeCommands;

  SlotCleanup(Keyspace keys, ExpiryIndex expiry, Supplier<LockHandOver> locks) {
    this.keys = keys;
    this.expiry = expiry;
    this.locks = locks;
  }

  /** Removes one round of expired keys and fields, and one more of each for each command. */
  void removeExpired(long version, int commandsInSlot) {
    EventCollector events = keys.events();
    ExpiredKeys ofKeys = new ExpiredKeys(keys, commandsInSlot);
    ExpiredFields ofFields = new ExpiredFields(keys, commandsInSlot);
    expiry.removeExpired(keys.now(), ofKeys);
    keys.useVersion(version);
    events.end(version, KeyChange.EXPIRED);
    expiry.removeExpiredFields(keys.now(), ofFields);
    hasKeysLeft = ofKeys.isExhausted();
    hasFieldsLeft = ofFields.isExhausted();
    events.end(version, HashFields.EXPIRED);
    events.notifications().forgetCommand();
    CachedKeys cached = keys.cached();
    if (cached != null) {
      cached.countGarbage();
    }
  }

  void removeExpiredWaiters() {
    hasWaitersLeft = locks.get().removeExpiredWaiters();
  }

  void deleteDropped() {
    hasDroppedLeft = DroppedKeys.deleteSome(keys.databases(), keys.prices());
  }

  /** The first round has ended, and the commands begin. */
  void beginCommands() {
    growthBeforeCommands = keys.budget().growth();
    if (hasWorkLeft() && keys.rules().boundsCleanup()) {
      recordsBeforeCommands = records();
    }
  }

  /** Whether the commands have added data while work is left. */
  boolean isBehindWrites() {
    return hasWorkLeft() && addedBytes() > 0 && keys.rules().pacesCleanup();
  }

  /**
   * Runs further rounds of clean-up after the slot's commands. The changes that these rounds make
   * get the given version.
   */
  void keepPace(long version) {
    MemoryBudget budget = keys.budget();
    long goal = budget.growth() - 2 * addedBytes();
    long removals = maxRemovals();
    keys.useVersion(version);
    while (hasWorkLeft()
        && budget.growth() > goal
        && budget.needed() < budget.maxBytes()
        && (removals > 0 || keys.limit().pressure() != SpacePressure.FREE)) {
      removals -= removalsOfNextRound();
      runRound(version);
    }
  }

  private long maxRemovals() {
    if (!keys.rules().boundsCleanup()) {
      return Long.MAX_VALUE;
    }
    long addedRecords = Math.max(0, records() - recordsBeforeCommands);
    return 2 * addedRecords + addedBytes() / BYTES_PER_REMOVAL;
  }

  private long removalsOfNextRound() {
    Prices.Quotas quotas = keys.prices().quotas();
    return (hasKeysLeft ? quotas.expiredKeys() : 0)
        + (hasFieldsLeft ? quotas.expiredFields() : 0)
        + (hasWaitersLeft ? WAITERS_OF_ROUND : 0)
        + (hasDroppedLeft ? quotas.flushedBytes() / quotas.flushedKeyBytes() : 0);
  }

  private void runRound(long version) {
    keys.writeKeys();
    if (hasKeysLeft || hasFieldsLeft) {
      removeExpired(version, 0);
    }
    if (hasWaitersLeft) {
      removeExpiredWaiters();
    }
    if (hasDroppedLeft) {
      deleteDropped();
    }
  }

  private boolean hasWorkLeft() {
    return hasKeysLeft || hasFieldsLeft || hasWaitersLeft || hasDroppedLeft;
  }

  private long addedBytes() {
    return keys.budget().growth() - growthBeforeCommands;
  }

  private long records() {
    keys.writeKeys();
    return keys.tables().records();
  }
}
