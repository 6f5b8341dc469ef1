package synod.store.keys;

import java.util.function.BiPredicate;
import synod.base.Bytes;
import synod.store.tables.Space;

/** Removes expired keys, up to the quota of one round of clean-up. */
public final class ExpiredKeys implements BiPredicate<Space, Bytes> {
  private final Keyspace keys;
  private long budget;

  ExpiredKeys(Keyspace keys, int commandsInSlot) {
    this.keys = keys;
    this.budget =
        (keys.prices().quotas().expiredKeys() + (long) commandsInSlot)
            * keys.prices().quotas().expiredKeyBytes();
  }

  boolean isExhausted() {
    return budget <= 0;
  }

  /** Removes the key, or returns false if the quota is used up. */
  @Override
  public boolean test(Space space, Bytes name) {
    if (keys.databases().isImporting(space)) {
      return true;
    }
    if (budget <= 0) {
      return false;
    }
    StagedKey key = keys.databases().in(space).key(name);
    budget -= Math.max(keys.prices().quotas().expiredKeyBytes(), key.record().size());
    key.end();
    return true;
  }
}
