package synod.commands.types;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.LockMode;
import synod.commands.LockQueues.Waiter;
import synod.commands.Reply;

/**
 * Keeps a name to one kind of lock while it has owners or waiters: a plain lock, a semaphore or a
 * read-write lock. The kinds have different keys, so they would not exclude each other.
 *
 * <p>An owner that uses its lock in a wrong mode gets an error. The answer for a lost lock would
 * tell it to go on, and the lock would stay held.
 */
record LockKinds(Bytes lock, Database database) {
  /** Of the lock that a request names. */
  static LockKinds of(Arguments arguments, Database database) {
    return new LockKinds(arguments.get(2), database);
  }

  /**
   * Throws if the lock is in use as another kind.
   *
   * @param isRepeat an owner or waiter of an earlier level may be there beside the other kind
   */
  static void requireKind(
      LockMode mode,
      Arguments arguments,
      Database database,
      BiPredicate<Arguments, Database> isRepeat) {
    LockKinds kinds = of(arguments, database);
    Optional<LockMode.Kind> other =
        kinds
            .sharedKind()
            .filter(kind -> !nameOf(kind).equals(nameOf(mode.kind())))
            .or(() -> mode.isShared() ? kinds.plainKind() : Optional.empty());
    if (other.isPresent() && !isRepeat.test(arguments, database)) {
      throw kinds.inUseAs(other.get());
    }
  }

  /** Throws if a shared lock has owners, and so is not free. */
  void requireNoGrant() {
    Optional<LockMode.Kind> kind = grantedKind();
    if (kind.isPresent()) {
      throw inUseAs(kind.get());
    }
  }

  private CommandError inUseAs(LockMode.Kind kind) {
    return new CommandError(
        "WRONGTYPE the lock '" + Arguments.quoted(lock) + "' is in use as a " + nameOf(kind));
  }

  private Optional<LockMode.Kind> plainKind() {
    return database.isLock(lock)
        ? Optional.of(LockMode.Kind.EXCLUSIVE)
        : awaited(LockMode.EXCLUSIVE);
  }

  private Optional<LockMode.Kind> sharedKind() {
    return grantedKind().or(() -> awaited(LockMode.WRITE));
  }

  private Optional<LockMode.Kind> grantedKind() {
    return firstGrant(0, any -> true).map(key -> LockMode.kindOf(lock, key));
  }

  /** The mode of the first waiter in the queue that this mode uses. */
  private Optional<LockMode.Kind> awaited(LockMode mode) {
    Optional<Waiter> first =
        database.hasLockWaiters() ? database.lockQueues().first(queueOf(mode)) : Optional.empty();
    return first
        .map(Waiter::mode)
        .filter(one -> one.isShared() == mode.isShared())
        .map(LockMode::kind);
  }

  private DatabaseKey queueOf(LockMode mode) {
    return new DatabaseKey(database.databases().selected(), mode.queueOf(lock));
  }

  private Optional<Bytes> firstGrant(int skippedPermits, Predicate<Bytes> test) {
    List<Bytes> found = new ArrayList<>();
    database.lockGrants().scan(lock, skippedPermits, key -> !(test.test(key) && found.add(key)));
    return found.stream().findFirst();
  }

  // ---------------------------------------------------------------- wrong modes

  /**
   * Returns the reply to a release, unless the owner has the lock or waits for it in another mode.
   */
  Reply checkReleased(Bytes owner, Reply reply) {
    if (reply.equals(Reply.of(false))) {
      requireNoGrantOf(owner, 0);
      if (database.isLock(lock) && LockMode.isHeldBy(owner, lock, database)) {
        throw CommandError.of("the owner holds a plain lock: release it without a mode");
      }
      for (LockMode mode : List.of(LockMode.EXCLUSIVE, LockMode.WRITE)) {
        if (database.hasLockWaiters() && database.lockQueues().isWaiting(queueOf(mode), owner)) {
          awaited(mode).ifPresent(LockKinds::refuseWaiter);
        }
      }
    }
    return reply;
  }

  private static void refuseWaiter(LockMode.Kind kind) {
    String mode =
        switch (kind) {
          case EXCLUSIVE -> "without a mode";
          case PERMITS -> "with the mode PERMITS n";
          case READ, WRITE -> "with the mode READ or WRITE";
        };
    throw CommandError.of("the owner waits for a " + nameOf(kind) + ": use SYNOD RELEASE " + mode);
  }

  /**
   * Throws if the owner holds a key of the shared lock, other than the first permits. The search
   * ends at the readers, which come last: the key of a reader follows from its name.
   */
  void requireNoGrantOf(Bytes owner, int skippedPermits) {
    Predicate<Bytes> isReader = key -> LockMode.kindOf(lock, key) == LockMode.Kind.READ;
    Optional<Bytes> held =
        firstGrant(skippedPermits, isReader.or(key -> LockMode.isHeldBy(owner, key, database)));
    if (held.filter(isReader).isPresent()) {
      held = LockMode.READ.heldKey(lock, owner, database);
    }
    if (held.isPresent()) {
      LockMode.Kind kind = LockMode.kindOf(lock, held.get());
      throw CommandError.formatted(
          "the owner holds '%s' in the mode %s: renew that key, or release the lock with that mode",
          Arguments.quoted(held.get()),
          kind == LockMode.Kind.PERMITS
              ? "PERMITS " + LockMode.numberIn(lock, held.get()) + " or more"
              : kind);
    }
  }

  private static String nameOf(LockMode.Kind kind) {
    return switch (kind) {
      case EXCLUSIVE -> "plain lock";
      case PERMITS -> "semaphore";
      case READ, WRITE -> "read-write lock";
    };
  }
}
