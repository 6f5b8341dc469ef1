package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import java.util.function.LongUnaryOperator;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.Expiry;
import synod.commands.Lifetime;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on the time that a key has left. */
public final class ExpiryCommands {
  public static final List<RedisCommand> ALL =
      Category.KEYSPACE.of(
          expire("expire", "[NX|XX|GT|LT]: removes a key after seconds", Lifetime.Option.EX),
          expire("pexpire", "[NX|XX|GT|LT]: removes a key after ms", Lifetime.Option.PX),
          expire(
              "expireat",
              "[NX|XX|GT|LT]: removes a key at a time in seconds",
              Lifetime.Option.EXAT),
          expire("pexpireat", "[NX|XX|GT|LT]: removes a key at a time in ms", Lifetime.Option.PXAT),
          removes(
                  "persist",
                  2,
                  Keys.FIRST,
                  O_1,
                  "Removes the expiry of a key",
                  ExpiryCommands::persist)
              .fast()
              .onlyWrites()
              .notifies("expire"),
          reads(
                  "ttl",
                  2,
                  Keys.FIRST,
                  O_1,
                  "The remaining seconds of a key",
                  left(ms -> (ms + 500) / 1000))
              .fast()
              .leavesIdle(),
          reads("pttl", 2, Keys.FIRST, O_1, "The remaining ms of a key", left(ms -> ms))
              .fast()
              .leavesIdle(),
          reads("expiretime", 2, Keys.FIRST, O_1, "The second when a key expires", expiry(1000))
              .fast()
              .leavesIdle(),
          reads("pexpiretime", 2, Keys.FIRST, O_1, "The ms when a key expires", expiry(1))
              .fast()
              .leavesIdle());

  private ExpiryCommands() {}

  // ---------------------------------------------------------------- changes

  private static RedisCommand expire(String name, String summary, Lifetime.Option unit) {
    return removes(
            name,
            -3,
            Keys.FIRST,
            O_1,
            summary,
            (arguments, database) -> {
              ExpiryCondition condition = ExpiryCondition.of(arguments.from(3));
              return expire(arguments, unit.read(arguments.get(2), name), condition, database);
            })
        .fast()
        .onlyWrites()
        .notifies("expire");
  }

  private static Reply persist(Arguments arguments, Database database) {
    return expire(arguments, new Lifetime.Unlimited(), ExpiryCondition.HAS_EXPIRY, database);
  }

  private static Reply expire(
      Arguments arguments, Lifetime lifetime, ExpiryCondition condition, Database database) {
    lifetime.checkTimeOfDay(database.timeOfDay());
    Database.Key key = database.key(arguments.get(1));
    Expiry current = key.expiry();
    boolean holds =
        key.type().isPresent()
            && condition.holds(current, lifetime.expiry(current, database), lifetime);
    if (holds) {
      change(key, lifetime);
    }
    return Reply.of(holds);
  }

  /** Gives an existing key another lifetime, with the notification of {@code EXPIRE}. */
  static void change(Database.Key key, Lifetime lifetime) {
    boolean isLimited = !(lifetime instanceof Lifetime.Unlimited);
    boolean persists = !isLimited && !key.expiry().isNever();
    key.expire(lifetime);
    if (isLimited) {
      key.emit(key.type().isPresent() ? "expire" : "del");
    } else if (persists) {
      key.emit("persist");
    }
  }

  // ---------------------------------------------------------------- reads

  /** Negative numbers are codes and stay. */
  private static RedisCommand.Function left(LongUnaryOperator unit) {
    return (arguments, database) -> {
      long ms = database.key(arguments.get(1)).timeToLive();
      return new Reply.Int(ms < 0 ? ms : unit.applyAsLong(ms));
    };
  }

  private static RedisCommand.Function expiry(int unitMs) {
    return (arguments, database) -> {
      Database.Key key = database.key(arguments.get(1));
      Expiry expiry = key.expiry();
      if (expiry.isNever()) {
        return new Reply.Int(key.timeToLive());
      }
      return new Reply.Int(Expiry.rounded(expiry.timeOfDay(database), unitMs));
    };
  }
}
