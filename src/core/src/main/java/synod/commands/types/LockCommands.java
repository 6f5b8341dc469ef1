package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import java.util.Optional;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Lifetime;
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
 */
public final class LockCommands {
  public static final List<RedisCommand> ALL =
      Category.STRING.of(
          adds(
                  "synod lock",
                  6,
                  Keys.SECOND,
                  O_1,
                  "key owner PX ms: takes a lock. Answers its fencing token, or else the present owner"
                      + " and the ms that are left",
                  LockCommands::lock)
              .claims(LockCommands::claim),
          removes(
                  "synod renew",
                  6,
                  Keys.SECOND,
                  O_1,
                  "key owner PX ms: prolongs a lock. Answers its fencing token, or nil if it is lost",
                  LockCommands::renew)
              .claims(LockCommands::claim),
          removes(
              "synod unlock",
              4,
              Keys.SECOND,
              O_1,
              "key owner: releases a lock. Answers 0 if another owner has it, or none",
              LockCommands::unlock),
          reads(
              "synod token",
              3,
              Keys.SECOND,
              O_1,
              "key: the fencing token of a lock, its owner and the ms that are left",
              LockCommands::token));

  private LockCommands() {}

  private static Optional<LockClaim> claim(Arguments arguments, Reply reply) {
    return LockClaim.at(2, arguments, reply instanceof Reply.Int);
  }

  /** An owner that asks again gets the same token, so it can repeat a request without an answer. */
  private static Reply lock(Arguments arguments, Database database) {
    Lifetime lifetime = lifetime(arguments);
    Database.Key key = database.key(arguments.get(2));
    Optional<Bytes> owner = key.string();
    if (owner.isEmpty()) {
      PutCommands.put(key, arguments.get(3), lifetime);
    } else if (owner.get().equals(arguments.get(3))) {
      ExpiryCommands.change(key, lifetime);
    } else {
      return new Reply.Array(List.of(Reply.of(owner), new Reply.Int(key.timeToLive())));
    }
    return held(key);
  }

  private static Reply renew(Arguments arguments, Database database) {
    Lifetime lifetime = lifetime(arguments);
    Database.Key key = database.key(arguments.get(2));
    if (!isOwner(arguments, key)) {
      return Reply.NIL;
    }
    ExpiryCommands.change(key, lifetime);
    return held(key);
  }

  private static Reply held(Database.Key key) {
    key.markAsLock();
    return new Reply.Int(key.token());
  }

  /** A lock cannot end at a time of day: that may have passed already. */
  private static Lifetime lifetime(Arguments arguments) {
    return Lifetime.Option.find(arguments.get(4))
        .filter(List.of(Lifetime.Option.EX, Lifetime.Option.PX)::contains)
        .orElseThrow(CommandError::syntax)
        .readPositive(arguments.get(5), arguments.name());
  }

  private static Reply unlock(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(2));
    return Reply.of(isOwner(arguments, key) && key.delete());
  }

  private static boolean isOwner(Arguments arguments, Database.Key key) {
    return key.string().filter(arguments.get(3)::equals).isPresent();
  }

  private static Reply token(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(2));
    if (key.type().isEmpty()) {
      return Reply.NIL;
    }
    boolean isString = key.type().equals(Optional.of(Database.DataType.STRING));
    return new Reply.Array(
        List.of(
            new Reply.Int(key.token()),
            isString ? Reply.of(key.string()) : Reply.NIL,
            new Reply.Int(key.timeToLive())));
  }
}
