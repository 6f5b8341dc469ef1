package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Expiry;
import synod.commands.Lifetime;
import synod.commands.LockMode;
import synod.commands.LockQueues;
import synod.commands.LockQueues.Waiter;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.LockClaim;
import synod.commands.usage.RedisCommand;

/**
 * Locks with fencing tokens. A lock is a key whose value names the owner, so {@code SET key owner
 * NX PX ms} takes the same lock.
 *
 * <p>A lock alone cannot protect a resource: its owner may be paused until after its time, and then
 * go on. So every owner gets a greater token than all before, and the resource refuses a token that
 * is lower than one it has seen (Kleppmann, How to do distributed locking, 2016).
 *
 * <p>With {@code WAIT}, an owner that does not get the lock joins its {@linkplain LockQueues
 * queue}. It repeats the request to keep its place, as it would renew the lock.
 */
public final class LockCommands {
  public static final String LOCK = "synod lock";
  private static final String RENEW = "synod renew";

  /** The position of the option {@code WAIT}. */
  private static final int WAIT = 6;

  public static final List<RedisCommand> ALL =
      Category.STRING.of(
          adds(
                  LOCK,
                  -6,
                  Keys.SECOND,
                  O_1,
                  "key owner PX ms [WAIT]: takes a lock, or joins its queue. Answers its fencing token,"
                      + " or else the present owner and the ms that are left",
                  LockCommands::checkedLock)
              .addsNothingIf(LockCommands::isRepeat)
              .claims(LockCommands::claim),
          removes(
                  RENEW,
                  6,
                  Keys.SECOND,
                  O_1,
                  "key owner PX ms: prolongs a lock. Answers its fencing token, or nil if it is lost",
                  LockCommands::checkedRenew)
              .passesPause()
              .claims(LockCommands::claim),
          removes(
              "synod unlock",
              4,
              Keys.SECOND,
              O_1,
              "key owner: releases a lock, or leaves its queue. Answers 0 if another owner has it, or none",
              LockCommands::checkedUnlock),
          reads(
              "synod token",
              3,
              Keys.SECOND,
              O_1,
              "key: the fencing token of a lock, its owner and the ms that are left",
              LockCommands::checkedToken));

  private LockCommands() {}

  private static Optional<LockClaim> claim(Arguments arguments, Reply reply) {
    return arguments.size() > WAIT && reply instanceof Reply.Array
        ? Optional.of(new LockClaim(arguments.get(2), List.of(arguments.get(3)), true))
        : LockClaim.at(2, arguments, reply instanceof Reply.Int);
  }

  /** The owner has the lock or waits for it. A standby must outlast a full store. */
  private static boolean isRepeat(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(2));
    return (isString(key) && isOwner(arguments, key))
        || database.lockQueues().isWaiting(lockOf(arguments, database), arguments.get(3));
  }

  private static Reply checkedLock(Arguments arguments, Database database) {
    LockKinds.requireKind(LockMode.EXCLUSIVE, arguments, database, LockCommands::isRepeat);
    return lock(arguments, database);
  }

  /** An owner that asks again gets the same token, so it can repeat a request without an answer. */
  public static Reply lock(Arguments arguments, Database database) {
    if (arguments.size() > WAIT + 1 || (arguments.size() > WAIT && !arguments.is(WAIT, "WAIT"))) {
      throw CommandError.syntax();
    }
    Lifetime lifetime = lifetime(arguments, LOCK);
    Database.Key key = database.key(arguments.get(2));
    Bytes owner = arguments.get(3);
    Optional<Bytes> holder = key.string();
    if (holder.isEmpty()) {
      Optional<Waiter> due =
          database.hasLockWaiters()
              ? database.lockQueues().dueOwnerOf(lockOf(arguments, database))
              : Optional.empty();
      if (due.isPresent() && !due.get().owner().equals(owner)) {
        long left = due.get().expiry().left(database.now());
        return taken(due.get().owner(), left, arguments, database);
      }
      PutCommands.put(key, owner, lifetime);
    } else if (holder.get().equals(owner)) {
      ExpiryCommands.change(key, lifetime);
    } else {
      return taken(holder.get(), key.timeToLive(), arguments, database);
    }
    leaveQueue(arguments, database);
    return held(key);
  }

  /** A waiter also gets its place, and a version from which a watch misses no hand-over. */
  private static Reply taken(Bytes holder, long left, Arguments arguments, Database database) {
    List<Reply> reply = new ArrayList<>(List.of(new Reply.Bulk(holder), new Reply.Int(left)));
    if (arguments.size() > WAIT) {
      Waiter waiter =
          new Waiter(
              arguments.get(3),
              lifetime(arguments, LOCK).expiry(Expiry.NONE, database),
              LockMode.EXCLUSIVE);
      reply.add(new Reply.Int(database.lockQueues().join(lockOf(arguments, database), waiter)));
      reply.add(new Reply.Int(database.nextVersion()));
    }
    return new Reply.Array(reply);
  }

  private static DatabaseKey lockOf(Arguments arguments, Database database) {
    return new DatabaseKey(database.databases().selected(), arguments.get(2));
  }

  /** Returns whether the owner was waiting. */
  private static boolean leaveQueue(Arguments arguments, Database database) {
    return database.hasLockWaiters()
        && database.lockQueues().leave(lockOf(arguments, database), arguments.get(3));
  }

  private static Reply checkedRenew(Arguments arguments, Database database) {
    Reply reply = renew(arguments, database);
    if (reply.equals(Reply.NIL)) {
      LockKinds.of(arguments, database).requireNoGrantOf(arguments.get(3), 0);
    }
    return reply;
  }

  public static Reply renew(Arguments arguments, Database database) {
    Lifetime lifetime = lifetime(arguments, RENEW);
    Database.Key key = database.key(arguments.get(2));
    if (!isOwner(arguments, key)) {
      return Reply.NIL;
    }
    ExpiryCommands.change(key, lifetime);
    return held(key);
  }

  static Reply held(Database.Key key) {
    key.markAsLock();
    return new Reply.Int(key.token());
  }

  /** A lock cannot end at a time of day: that may have passed already. */
  static Lifetime lifetime(Arguments arguments, String command) {
    boolean isInMs = arguments.is(4, "PX");
    if (!isInMs && !arguments.is(4, "EX")) {
      throw CommandError.syntax();
    }
    Lifetime.Option unit = isInMs ? Lifetime.Option.PX : Lifetime.Option.EX;
    return unit.readPositive(arguments.get(5), command);
  }

  private static Reply checkedUnlock(Arguments arguments, Database database) {
    Reply reply = unlock(arguments, database);
    return LockKinds.of(arguments, database).checkReleased(arguments.get(3), reply);
  }

  public static Reply unlock(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(2));
    boolean hasLeft = leaveQueue(arguments, database);
    // The error for another type would undo that.
    if (hasLeft && !isString(key)) {
      return Reply.of(false);
    }
    return Reply.of(isOwner(arguments, key) && key.delete());
  }

  private static boolean isOwner(Arguments arguments, Database.Key key) {
    return key.string().filter(arguments.get(3)::equals).isPresent();
  }

  private static boolean isString(Database.Key key) {
    return key.type().equals(Optional.of(Database.DataType.STRING));
  }

  private static Reply checkedToken(Arguments arguments, Database database) {
    Reply reply = token(arguments, database);
    if (reply.equals(Reply.NIL)) {
      LockKinds.of(arguments, database).requireNoGrant();
    }
    return reply;
  }

  public static Reply token(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(2));
    if (key.type().isEmpty()) {
      return Reply.NIL;
    }
    return new Reply.Array(
        List.of(
            new Reply.Int(key.token()),
            isString(key) ? Reply.of(key.string()) : Reply.NIL,
            new Reply.Int(key.timeToLive())));
  }
}
