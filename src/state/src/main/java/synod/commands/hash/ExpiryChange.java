package synod.commands.hash;

import java.util.List;
import synod.base.Bytes;
import synod.base.Prices;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Expiry;
import synod.commands.HashFields;
import synod.commands.Lifetime;
import synod.commands.types.ExpiryCondition;

/** One command that gives fields of a hash the same lifetime. */
final class ExpiryChange {
  private final Database.Key key;
  private final HashFields hash;
  private final Prices.Quotas quotas;
  private final Lifetime lifetime;
  private final Expiry expiry;
  private final boolean hasPassed;
  private boolean hasChanged;

  /** {@code lifetime} is not {@link Lifetime.Unchanged}. */
  ExpiryChange(Database.Key key, Lifetime lifetime, Database database) {
    this.key = key;
    this.hash = key.fields();
    this.quotas = database.prices().quotas();
    lifetime.checkTimeOfDay(database.timeOfDay());
    this.lifetime = lifetime;
    this.expiry = lifetime.expiry(Expiry.NONE, database);
    this.hasPassed = expiry.at() < database.now() && !database.isImporting();
  }

  /** Reads a lifetime for fields. It may have ended already, but may not be negative. */
  static Lifetime lifetime(Lifetime.Option unit, Bytes argument, String command) {
    if (Arguments.integer(argument) < 0) {
      throw CommandError.of("invalid expire time in '" + command + "' command");
    }
    return unit.read(argument, command);
  }

  /** The fields with the changes so far. */
  HashFields hash() {
    return hash;
  }

  /** Whether the condition allows the change of this field. */
  boolean meets(ExpiryCondition condition, Bytes field) {
    return condition.holds(hash.expiry(field), expiry, lifetime);
  }

  /** Whether the change removes its fields at once. */
  boolean hasPassed() {
    return hasPassed;
  }

  /**
   * Removes some fields that have expired earlier. A slot removes a fixed amount, and without this
   * a busy hash could get expired fields faster than it loses them.
   */
  void makeRoomFor(List<Bytes> items) {
    long bytes = items.stream().mapToLong(item -> quotas.expiredFieldBytes() + item.size()).sum();
    if (hash.removeExpired(quotas.expiredPerChanged() * bytes) > 0) {
      key.emit(HashFields.EXPIRED);
    }
  }

  /** Changes an existing field. Returns false if it has no expiry and gets none. */
  boolean apply(Bytes field) {
    if (expiry.isNever() && hash.expiry(field).isNever()) {
      return false;
    }
    hash.expire(field, expiry);
    hasChanged = true;
    return true;
  }

  /** Sends the notification for all fields that have changed. */
  void end() {
    if (hasChanged) {
      key.emit(hasPassed ? "hdel" : expiry.isNever() ? "hpersist" : "hexpire");
    }
  }
}
