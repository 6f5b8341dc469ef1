package synod.store.keys;

import java.util.function.BiPredicate;
import synod.base.Bytes;
import synod.commands.HashFields;
import synod.store.tables.Space;

/** Removes expired hash fields, up to the quota of one round of clean-up. */
final class ExpiredFields implements BiPredicate<Space, Bytes> {
  private final Keyspace keys;

  /** The remaining quota in bytes, as {@link HashFields#removeExpired} counts them. */
  private long budget;

  ExpiredFields(Keyspace keys, int commandsInSlot) {
    this.keys = keys;
    this.budget =
        (keys.prices().quotas().expiredFields() + (long) commandsInSlot)
            * keys.prices().quotas().expiredFieldBytes();
  }

  boolean isExhausted() {
    return budget <= 0;
  }

  /**
   * Removes the expired fields of a hash. Returns false if some remain because the quota is used
   * up.
   */
  @Override
  public boolean test(Space space, Bytes name) {
    if (keys.databases().isImporting(space)) {
      return true;
    }
    if (budget <= 0) {
      return false;
    }
    StagedKey key = keys.databases().in(space).key(name);
    budget -= keys.prices().quotas().expiredFieldBytes() + name.size();
    if (key.exists()) {
      budget -= key.fields().removeExpired(budget);
      key.emit(HashFields.EXPIRED);
    } else {
      key.delete();
    }
    return !key.hasExpiredFields();
  }
}
