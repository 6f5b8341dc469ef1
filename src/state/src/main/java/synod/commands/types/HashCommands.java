package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Bulk;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.HashFields;
import synod.commands.Listing;
import synod.commands.MemoryLimit;
import synod.commands.Reals;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** The commands on hashes: maps from fields to values. */
public final class HashCommands {
  public static final List<RedisCommand> ALL =
      Category.HASH.of(
          reads("hget", 3, Keys.FIRST, O_1, "The value of a field", HashCommands::get).fast(),
          reads("hmget", -3, Keys.FIRST, O_M, "The values of fields", HashCommands::getSome).fast(),
          reads("hgetall", 2, Keys.FIRST, O_N, "All fields and values", HashCommands::getAll),
          reads("hkeys", 2, Keys.FIRST, O_N, "All fields", HashCommands::fields),
          reads("hvals", 2, Keys.FIRST, O_N, "All values", HashCommands::values),
          reads("hlen", 2, Keys.FIRST, O_1, "The number of fields", HashCommands::length)
              .fast()
              .tellsNoValue(),
          reads("hexists", 3, Keys.FIRST, O_1, "Whether a field exists", HashCommands::exists)
              .fast()
              .tellsNoValue(),
          reads("hstrlen", 3, Keys.FIRST, O_1, "The length of a value", HashCommands::valueLength)
              .fast()
              .tellsNoValue(),
          reads(
              "hscan",
              -3,
              Keys.FIRST,
              O_M,
              "key cursor [MATCH pattern] [COUNT n] [NOVALUES]: some fields and values",
              scan(Scan.PAGING)),
          reads(
                  "hrandfield",
                  -2,
                  Keys.FIRST,
                  O_M,
                  "[count [WITHVALUES]]: random fields",
                  HashCommands::some)
              .since(Level.DATA_COMMANDS),
          adds("hset", -4, Keys.FIRST, O_M, "Sets fields to values", HashCommands::set)
              .fast()
              .onlyWrites(),
          adds("hmset", -4, Keys.FIRST, O_M, "Sets fields to values", HashCommands::setOld)
              .fast()
              .onlyWrites(),
          adds(
                  "hsetnx",
                  4,
                  Keys.FIRST,
                  O_1,
                  "Sets a field that does not exist",
                  HashCommands::setNew)
              .fast()
              .onlyWrites(),
          adds("hincrby", 4, Keys.FIRST, O_1, "Adds to the number in a field", HashCommands::add)
              .accumulates()
              .fast(),
          adds(
                  "hincrbyfloat",
                  4,
                  Keys.FIRST,
                  O_1,
                  "Adds to the number in a field",
                  HashCommands::addReal)
              .accumulates()
              .fast(),
          removes("hdel", -3, Keys.FIRST, O_M, "Removes fields", HashCommands::delete)
              .fast()
              .onlyWrites());

  private HashCommands() {}

  private static HashFields hash(Arguments arguments, Database database) {
    return database.key(arguments.get(1)).fields();
  }

  // ---------------------------------------------------------------- reads

  private static Reply get(Arguments arguments, Database database) {
    return Reply.of(hash(arguments, database).get(arguments.get(2)));
  }

  private static Reply getSome(Arguments arguments, Database database) {
    HashFields hash = hash(arguments, database);
    return new Reply.Array(
        Listing.ofValues(database, MemoryLimit.ofReply(database), arguments.from(2), hash::get));
  }

  private static Reply getAll(Arguments arguments, Database database) {
    return new Reply.Pairs(gather(arguments, database, Parts.BOTH));
  }

  private static Reply fields(Arguments arguments, Database database) {
    return new Reply.Array(gather(arguments, database, Parts.FIELDS));
  }

  private static Reply values(Arguments arguments, Database database) {
    return new Reply.Array(gather(arguments, database, Parts.VALUES));
  }

  private enum Parts {
    FIELDS,
    VALUES,
    BOTH
  }

  /** The chosen parts of all elements. */
  private static List<Reply> gather(Arguments arguments, Database database, Parts parts) {
    HashFields hash = hash(arguments, database);
    return Listing.of(
        database,
        page ->
            hash.scan(
                page.from(),
                (field, value) -> {
                  if (parts != Parts.VALUES) {
                    page.add(field);
                  }
                  if (parts != Parts.FIELDS) {
                    page.add(value);
                  }
                  return page.next(field);
                }));
  }

  private static Reply length(Arguments arguments, Database database) {
    return new Reply.Int(hash(arguments, database).size());
  }

  private static Reply exists(Arguments arguments, Database database) {
    return Reply.of(hash(arguments, database).get(arguments.get(2)).isPresent());
  }

  private static Reply valueLength(Arguments arguments, Database database) {
    return new Reply.Int(
        hash(arguments, database).get(arguments.get(2)).map(Bytes::size).orElse(0));
  }

  public static RedisCommand.Function scan(Scan.Paging paging) {
    return (arguments, database) -> {
      Scan.checkCursor(arguments);
      HashFields hash = hash(arguments, database);
      return Scan.ofElements(arguments, hash.size(), database)
          .without(hash::hasExpired)
          .runWithValues(paging, hash.storedNames(), field -> hash.get(field).orElseThrow());
    };
  }

  private static Reply some(Arguments arguments, Database database) {
    Supplier<RandomElements.Source> open =
        () -> {
          HashFields hash = hash(arguments, database);
          return new RandomElements.Source(hash, field -> Reply.of(hash.get(field)));
        };
    return RandomElements.reply(arguments, "WITHVALUES", open, database);
  }

  // ---------------------------------------------------------------- writes

  private static Reply set(Arguments arguments, Database database) {
    arguments.checkPairs(2);
    return new Reply.Int(
        Bulk.byName(
            database, arguments.from(2), 2, pairs -> put(pairs, hash(arguments, database))));
  }

  /** Returns how many fields are new. */
  private static long put(List<Bytes> pairs, HashFields hash) {
    hash.expect(pairs.size() / 2);
    long added = 0;
    for (int i = 0; i < pairs.size(); i += 2) {
      added += hash.put(pairs.get(i), pairs.get(i + 1)) ? 1 : 0;
    }
    return added;
  }

  private static Reply setOld(Arguments arguments, Database database) {
    set(arguments, database);
    database.key(arguments.get(1)).emit("hset");
    return Reply.OK;
  }

  private static Reply setNew(Arguments arguments, Database database) {
    HashFields hash = hash(arguments, database);
    boolean isNew = hash.get(arguments.get(2)).isEmpty();
    if (isNew) {
      hash.put(arguments.get(2), arguments.get(3));
      database.key(arguments.get(1)).emit("hset");
    }
    return Reply.of(isNew);
  }

  private static Reply add(Arguments arguments, Database database) {
    long amount = arguments.integer(3);
    HashFields hash = hash(arguments, database);
    long before =
        hash.get(arguments.get(2))
            .map(Decimal::parse)
            .map(
                number -> number.orElseThrow(() -> CommandError.of("hash value is not an integer")))
            .orElse(0L);
    long sum = Decimal.add(before, amount);
    hash.update(arguments.get(2), Decimal.write(sum));
    return new Reply.Int(sum);
  }

  private static Reply addReal(Arguments arguments, Database database) {
    BigDecimal amount = Reals.finite(arguments.get(3), "value is NaN or Infinity");
    HashFields hash = hash(arguments, database);
    Bytes before = hash.get(arguments.get(2)).orElse(Decimal.write(0));
    Bytes sum =
        database
            .dialect()
            .sum(
                Reals.finite(before)
                    .orElseThrow(() -> CommandError.of("hash value is not a float")),
                amount,
                database);
    hash.update(arguments.get(2), sum);
    return new Reply.Bulk(sum);
  }

  private static Reply delete(Arguments arguments, Database database) {
    return new Reply.Int(
        Bulk.byName(
            database,
            arguments.from(2),
            1,
            fields ->
                fields.stream()
                    .map(hash(arguments, database)::remove)
                    .filter(Optional::isPresent)
                    .count()));
  }
}
