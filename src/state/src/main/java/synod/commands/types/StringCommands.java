package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Lifetime;
import synod.commands.Listing;
import synod.commands.MemoryLimit;
import synod.commands.Reals;
import synod.commands.Reply;
import synod.commands.StringParts;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on strings, without those that only set a value: {@link PutCommands}. */
public final class StringCommands {
  private static final Opener STORED = Database::string;

  public static final List<RedisCommand> ALL =
      Category.STRING.of(
          reads("get", 2, Keys.FIRST, O_1, "The value of a key", StringCommands::get).fast(),
          reads(
                  "mget",
                  -2,
                  Keys.ALL,
                  O_M,
                  "The values of keys, read atomically",
                  StringCommands::getAll)
              .fast(),
          reads("strlen", 2, Keys.FIRST, O_1, "The length of a value", length(STORED))
              .fast()
              .tellsNoValue(),
          removes(
                  "getdel",
                  2,
                  Keys.FIRST,
                  O_1,
                  "Removes a key, answers its value",
                  StringCommands::take)
              .returningData()
              .fast(),
          adds("append", 3, Keys.FIRST, O_1, "Appends to a value", append(STORED))
              .accumulates()
              .fast()
              .onlyWrites(),
          adder("incr", 2, "Adds one to a number", arguments -> 1),
          adder("decr", 2, "Subtracts one from a number", arguments -> -1),
          adder("incrby", 3, "Adds to a number", arguments -> arguments.integer(2)),
          adder("decrby", 3, "Subtracts from a number", arguments -> negated(arguments.integer(2))),
          reads("getrange", 4, Keys.FIRST, O_1, "start end: a part of a value", part(STORED)),
          reads("substr", 4, Keys.FIRST, O_1, "start end: a part of a value", part(STORED)),
          adds("setrange", 4, Keys.FIRST, O_1, "offset part: overwrites a part", setPart(STORED))
              .onlyWrites()
              .mayTakeLong(),
          adds("incrbyfloat", 3, Keys.FIRST, O_1, "Adds to a number", StringCommands::addReal)
              .accumulates()
              .fast(),
          removes(
                  "getex",
                  -2,
                  Keys.FIRST,
                  O_1,
                  "[EX s|PX ms|EXAT s|PXAT ms|PERSIST]: a value, with another time to live",
                  StringCommands::getAndExpire)
              .returningData()
              .notifiesNothing()
              .fast(),
          removes(
                  "delex",
                  -2,
                  Keys.FIRST,
                  O_1,
                  "[IFEQ value|IFNE value|IFDEQ digest|IFDNE digest]: removes a key if its value is as"
                      + " expected",
                  StringCommands::deleteIf)
              .fast(),
          reads(
                  "digest",
                  2,
                  Keys.FIRST,
                  O_1,
                  "The hash of a value, for IFDEQ and IFDNE",
                  StringCommands::digest)
              .fast()
              .since(Level.REDIS_8),
          removes(
                  "delifeq",
                  3,
                  Keys.FIRST,
                  O_1,
                  "Removes a key if it has this value",
                  (arguments, database) ->
                      delete(
                          key(arguments, database),
                          ValueCondition.IFEQ,
                          arguments.get(2),
                          database))
              .fast());

  private StringCommands() {}

  private static Database.Key key(Arguments arguments, Database database) {
    return database.key(arguments.get(1));
  }

  /** Opens the string of a key, as {@link Database#string} does. */
  public interface Opener {
    StringParts open(Database database, Bytes name);
  }

  // ---------------------------------------------------------------- whole values

  private static Reply get(Arguments arguments, Database database) {
    return Reply.of(key(arguments, database).string());
  }

  /** Gives nil for a key that holds no string. A single value may have any size. */
  private static Reply getAll(Arguments arguments, Database database) {
    MemoryLimit limit = arguments.size() > 2 ? MemoryLimit.ofValues(database) : MemoryLimit.none();
    return new Reply.Array(
        Listing.ofValues(
            database,
            limit,
            arguments.from(1),
            name -> {
              Database.Key key = database.key(name);
              boolean isString = key.type().equals(Optional.of(Database.DataType.STRING));
              return isString ? key.string() : Optional.empty();
            }));
  }

  public static RedisCommand.Function length(Opener strings) {
    return (arguments, database) ->
        new Reply.Int(strings.open(database, arguments.get(1)).length());
  }

  private static Reply take(Arguments arguments, Database database) {
    Database.Key key = key(arguments, database);
    Optional<Bytes> value = key.string();
    key.delete();
    return Reply.of(value);
  }

  public static RedisCommand.Function append(Opener strings) {
    return (arguments, database) -> {
      Database.Key key = key(arguments, database);
      int length = strings.open(database, key.name()).length();
      byte[] suffix = arguments.get(2).array();
      if ((long) length + suffix.length > database.maxValueBytes()) {
        throw CommandError.tooLong();
      }
      key.overwrite(length, suffix);
      return new Reply.Int((long) length + suffix.length);
    };
  }

  // ---------------------------------------------------------------- integers

  private static RedisCommand adder(
      String name, int arity, String summary, ToLongFunction<Arguments> amount) {
    return adds(
            name,
            arity,
            Keys.FIRST,
            O_1,
            summary,
            (arguments, database) -> add(key(arguments, database), amount.applyAsLong(arguments)))
        .accumulates()
        .fast()
        .notifies("incrby");
  }

  /** A missing key counts as 0. */
  private static Reply add(Database.Key key, long amount) {
    long before = key.string().map(Arguments::integer).orElse(0L);
    long sum = Decimal.add(before, amount);
    key.set(Decimal.write(sum), new Lifetime.Unchanged());
    return new Reply.Int(sum);
  }

  private static long negated(long amount) {
    if (amount == Long.MIN_VALUE) {
      throw CommandError.of("decrement would overflow");
    }
    return -amount;
  }

  // ---------------------------------------------------------------- parts

  /** Negative positions count from the end. */
  public static RedisCommand.Function part(Opener strings) {
    return (arguments, database) -> {
      long start = arguments.integer(2);
      long end = arguments.integer(3);
      StringParts value = strings.open(database, arguments.get(1));
      long first = Math.max(0, start < 0 ? start + value.length() : start);
      long last = Math.min(value.length() - 1, Math.max(0, end < 0 ? end + value.length() : end));
      boolean isEmpty = first > last || (start < 0 && end < 0 && start > end);
      return new Reply.Bulk(
          isEmpty ? Bytes.EMPTY : Bytes.of(value.read((int) first, (int) last + 1)));
    };
  }

  /** Fills a gap with zeros. */
  public static RedisCommand.Function setPart(Opener strings) {
    return (arguments, database) -> {
      long offset = arguments.integer(2);
      byte[] part = arguments.get(3).array();
      if (offset < 0) {
        throw CommandError.of("offset is out of range");
      }
      Database.Key key = key(arguments, database);
      int length = strings.open(database, key.name()).length();
      if (part.length == 0) {
        return new Reply.Int(length);
      }
      if (offset > database.maxValueBytes() - part.length) {
        throw CommandError.tooLong();
      }
      key.overwrite((int) offset, part);
      return new Reply.Int(Math.max(length, offset + part.length));
    };
  }

  // ---------------------------------------------------------------- others

  private static Reply addReal(Arguments arguments, Database database) {
    Database.Key key = key(arguments, database);
    BigDecimal before =
        Reals.finite(key.string().orElse(Decimal.write(0)), "value is not a valid float");
    BigDecimal amount = Reals.finite(arguments.get(2), "increment would produce NaN or Infinity");
    Bytes sum = database.dialect().sum(before, amount, database);
    key.set(sum, new Lifetime.Unchanged());
    return new Reply.Bulk(sum);
  }

  private static Reply getAndExpire(Arguments arguments, Database database) {
    Optional<Lifetime> lifetime = lifetime(withoutRepeats(arguments));
    Database.Key key = key(arguments, database);
    Optional<Bytes> value = key.string();
    if (value.isPresent()) {
      lifetime.ifPresent(next -> ExpiryCommands.change(key, next));
    }
    return Reply.of(value);
  }

  /** The last one counts if the option of {@code GETEX} is repeated. */
  private static Arguments withoutRepeats(Arguments arguments) {
    int length = arguments.size() > 2 && arguments.is(2, "PERSIST") ? 1 : 2;
    int last = 2;
    while (last + length < arguments.size() && arguments.is(last + length, arguments.keyword(2))) {
      last += length;
    }
    List<Bytes> kept = new ArrayList<>(arguments.all().subList(0, 2));
    kept.addAll(arguments.from(last));
    return new Arguments(kept);
  }

  private static Optional<Lifetime> lifetime(Arguments arguments) {
    if (arguments.size() == 2) {
      return Optional.empty();
    }
    if (arguments.size() == 3 && arguments.is(2, "PERSIST")) {
      return Optional.of(new Lifetime.Unlimited());
    }
    Lifetime.Option option =
        Lifetime.Option.find(arguments.get(2))
            .filter(found -> arguments.size() == 4)
            .orElseThrow(CommandError::syntax);
    return Optional.of(option.readPositive(arguments.get(3), "getex"));
  }

  private static Reply digest(Arguments arguments, Database database) {
    return Reply.of(
        key(arguments, database).string().map(value -> ValueCondition.digest(value, database)));
  }

  /** Redis looks at the key before the condition, and has errors of its own for both. */
  private static Reply deleteIf(Arguments arguments, Database database) {
    if (arguments.size() == 2) {
      return Reply.of(key(arguments, database).delete());
    }
    if (arguments.size() != 4) {
      throw arguments.wrongArity();
    }
    Database.Key key = key(arguments, database);
    if (key.type().isEmpty()) {
      return Reply.of(false);
    }
    if (key.type().get() != Database.DataType.STRING) {
      throw CommandError.of("Key should be of string type if conditions are specified");
    }
    Optional<ValueCondition> condition = arguments.choice(2, ValueCondition.values());
    if (condition.isEmpty()) {
      throw CommandError.of("Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
    }
    return delete(key, condition.get(), arguments.get(3), database);
  }

  private static Reply delete(
      Database.Key key, ValueCondition condition, Bytes expected, Database database) {
    Optional<Bytes> value = key.string();
    return Reply.of(
        value.isPresent() && condition.holds(value, expected, database) && key.delete());
  }
}
