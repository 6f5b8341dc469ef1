package synod.server.monitoring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.usage.LockClaim;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.transport.Clock;

/**
 * Remembers which client of this server took which lock. The store knows only the name that the
 * owner has given itself: the value of the key, or a field if the lock is a hash, as in Redisson.
 *
 * <p>A client holds a lock if it has sent that name with a command that takes or renews locks. So a
 * rival that tried in vain is never named, and a waiter only once the lock has its name.
 */
public final class LockHolders {
  private static final int MAX_HOLDERS = 10_000;
  private static final int MAX_BYTES = 256;

  /** A script may have thousands of arguments, and the owner is among the first. */
  private static final int MAX_OWNERS = 8;

  private final ReplicatedStore replica;
  private final Clock clock;
  private final Map<DatabaseKey, Holder> holders = new LinkedHashMap<>();
  private final Map<Waiter, Holder> waiters = new LinkedHashMap<>();

  private record Waiter(DatabaseKey lock, Bytes owner) {}

  /**
   * A client that has taken a lock.
   *
   * @param id the id of the client in {@code CLIENT LIST}
   * @param label its id, address and name
   * @param owner the name in the lock
   * @param atMs when it took or renewed the lock, in ms since 1970
   */
  record Holder(long id, String label, Bytes owner, long atMs) {}

  public LockHolders(ReplicatedStore replica, Clock clock) {
    this.clock = clock;
    this.replica = replica;
  }

  /** Looks at a call whose reply has been written. */
  public void answered(Call call) {
    Optional<LockClaim.Finder> claims = call.command().usage().claim();
    if (claims.isEmpty() || call.profile().written().isEmpty() || call.failure().isPresent()) {
      return;
    }
    LockClaim claim = claims.get().find(new Arguments(call.arguments()), call.reply()).orElse(null);
    if (claim != null && claim.key().size() <= MAX_BYTES && !claim.owners().isEmpty()) {
      remember(call.database(), claim, call.client());
    }
  }

  private void remember(int database, LockClaim claim, Client client) {
    DatabaseKey key = new DatabaseKey(database, claim.key());
    Optional<Bytes> owner =
        claim.waits()
            ? Optional.of(claim.owners().get(0)).filter(name -> name.size() <= MAX_BYTES)
            : owner(key, claim.owners());
    if (owner.isEmpty()) {
      return;
    }
    Holder holder = new Holder(client.id(), client.label(), owner.get(), clock.timeOfDayMs());
    if (claim.waits()) {
      put(waiters, new Waiter(key, owner.get()), holder);
    } else {
      put(holders, key, holder);
    }
  }

  /** Adds or renews an entry. The oldest one is forgotten first. */
  private static <K> void put(Map<K, Holder> known, K key, Holder holder) {
    known.remove(key);
    known.put(key, holder);
    if (known.size() > MAX_HOLDERS) {
      known.remove(known.keySet().iterator().next());
    }
  }

  /** The name that the lock has now, if it is among these. Each script asks, so this reads once. */
  private Optional<Bytes> owner(DatabaseKey lock, List<Bytes> names) {
    return replica.state().inspect(lock.database(), keys -> owner(keys.key(lock.name()), names));
  }

  private static Optional<Bytes> owner(Database.Key lock, List<Bytes> names) {
    if (lock.type().isEmpty()) {
      return Optional.empty();
    }
    DataType type = lock.type().get();
    Optional<Bytes> value = type == DataType.STRING ? lock.string() : Optional.empty();
    for (Bytes name : names.subList(0, Math.min(names.size(), MAX_OWNERS))) {
      if (name.size() <= MAX_BYTES
          && (type == DataType.HASH
              ? lock.fields().get(name).isPresent()
              : value.equals(Optional.of(name)))) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  /** The client that has this lock now, if it took, renewed or awaited it through this server. */
  Optional<Holder> find(DatabaseKey key) {
    return Optional.ofNullable(holders.get(key))
        .filter(one -> owner(key, List.of(one.owner())).isPresent())
        .or(() -> value(key).map(owner -> waiters.get(new Waiter(key, owner))));
  }

  private Optional<Bytes> value(DatabaseKey key) {
    return replica.state().inspect(key.database(), keys -> value(keys.key(key.name())));
  }

  private static Optional<Bytes> value(Database.Key lock) {
    return lock.type().filter(DataType.STRING::equals).flatMap(string -> lock.string());
  }
}
