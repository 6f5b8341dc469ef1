package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Bulk;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Lifetime;
import synod.commands.Reply;
import synod.commands.Versions;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.LockClaim;
import synod.commands.usage.RedisCommand;

/**
 * {@code SET} and its older forms, {@code SYNOD VERSION} and {@code SYNOD CAS}. Each change of a
 * key gives it a new version, which no other change of the key has. {@code CAS} sets a value if the
 * version is still the same.
 */
public final class PutCommands {
  public static final List<RedisCommand> ALL =
      Category.STRING.of(
          adds(
                  "set",
                  -3,
                  Keys.FIRST,
                  O_1,
                  "[NX|XX|IFEQ value|IFNE value|IFDEQ digest|IFDNE digest] [GET] [EX s|PX ms|EXAT"
                      + " s|PXAT ms|KEEPTTL]: sets a key to a value",
                  PutCommands::set)
              .accesses(readsWith("GET", "IFEQ", "IFNE", "IFDEQ", "IFDNE"))
              .claims(PutCommands::claimOfSet),
          adds("setnx", 3, Keys.FIRST, O_1, "Sets a key that does not exist", PutCommands::setNew)
              .claims(
                  (arguments, reply) -> LockClaim.at(1, arguments, reply.equals(new Reply.Int(1))))
              .fast()
              .onlyWrites()
              .notifies("set"),
          adds(
                  "getset",
                  3,
                  Keys.FIRST,
                  O_1,
                  "Sets a key, answers its old value",
                  PutCommands::getAndSet)
              .returningData()
              .fast()
              .notifies("set"),
          setFor("setex", "Sets a key for seconds", Lifetime.Option.EX),
          setFor("psetex", "Sets a key for ms", Lifetime.Option.PX),
          adds("mset", -3, Keys.PAIRS, O_M, "Sets keys to values, atomically", PutCommands::setAll)
              .onlyWrites()
              .notifies("set"),
          adds(
                  "msetnx",
                  -3,
                  Keys.PAIRS,
                  O_M,
                  "Sets keys if none of them exists",
                  PutCommands::setAllNew)
              .onlyWrites()
              .notifies("set"),
          adds(
                  "msetex",
                  -4,
                  Keys.COUNTED_PAIRS,
                  O_M,
                  "numkeys key value ... [NX|XX] [EX s|PX ms|EXAT s|PXAT ms|KEEPTTL]: sets all keys or none",
                  PutCommands::setAllFor)
              .onlyWrites()
              .notifies("set")
              .since(Level.DATA_COMMANDS),
          reads(
              "synod version",
              3,
              Keys.SECOND,
              O_1,
              "key: its version and its value",
              (arguments, database) -> versionAndValue(database.key(arguments.get(2)))),
          adds(
                  "synod cas",
                  -5,
                  Keys.SECOND,
                  O_1,
                  "key version value [EX s|PX ms|EXAT s|PXAT ms|KEEPTTL]: sets the key if it still"
                      + " has that version (0: does not exist). Answers the new version, or else"
                      + " the current version and value",
                  PutCommands::setIfUnchanged)
              .notifies("set"));

  private PutCommands() {}

  // ---------------------------------------------------------------- one key

  private static Reply set(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(1));
    if (arguments.size() == 3) {
      key.set(arguments.get(2));
      return Reply.OK;
    }
    PutOptions options = new PutOptions("set", arguments, 3, database);
    Lifetime lifetime = options.lifetime();
    lifetime.checkTimeOfDay(database.timeOfDay());
    Optional<Bytes> before = options.returnsOld() ? key.string() : Optional.empty();
    boolean holds = options.allow(key);
    if (holds) {
      put(key, arguments.get(2), lifetime);
    }
    if (options.returnsOld()) {
      return Reply.of(before);
    }
    return holds ? Reply.OK : Reply.NIL;
  }

  /** Sets a key with the notifications of {@code SET}. A lifetime in the past deletes the key. */
  static void put(Database.Key key, Bytes value, Lifetime lifetime) {
    key.set(value, lifetime);
    if (key.type().isPresent()) {
      key.emit("set");
      if (lifetime instanceof Lifetime.For || lifetime instanceof Lifetime.Until) {
        key.emit("expire");
      }
    }
  }

  /** Options that compare or return the old value read it. */
  public static KeyAccess.OfKeys readsWith(String... options) {
    List<String> reading = List.of(options);
    int longest = reading.stream().mapToInt(String::length).max().orElseThrow();
    return (place, arguments) -> {
      boolean reads =
          arguments.size() > 3
              && arguments.from(3).stream()
                  .map(each -> each.size() <= longest ? each.utf8() : "")
                  .anyMatch(each -> reading.contains(each.toUpperCase(Locale.ROOT)));
      return reads ? EnumSet.allOf(KeyAccess.class) : EnumSet.of(KeyAccess.WRITE);
    };
  }

  private static Optional<LockClaim> claimOfSet(Arguments arguments, Reply reply) {
    boolean isIfNew = false;
    for (int i = 3; i < arguments.size(); i++) {
      isIfNew |= arguments.is(i, "NX");
    }
    return LockClaim.at(1, arguments, isIfNew && !reply.equals(Reply.NIL));
  }

  private static Reply setNew(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(1));
    boolean isNew = key.type().isEmpty();
    if (isNew) {
      key.set(arguments.get(2));
    }
    return Reply.of(isNew);
  }

  private static Reply getAndSet(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(1));
    Optional<Bytes> before = key.string();
    key.set(arguments.get(2));
    return Reply.of(before);
  }

  private static RedisCommand setFor(String name, String summary, Lifetime.Option unit) {
    return adds(
            name,
            4,
            Keys.FIRST,
            O_1,
            summary,
            (arguments, database) -> {
              Lifetime lifetime = unit.readPositive(arguments.get(2), name);
              put(database.key(arguments.get(1)), arguments.get(3), lifetime);
              return Reply.OK;
            })
        .onlyWrites()
        .notifies("set");
  }

  // ---------------------------------------------------------------- versions

  private static Reply setIfUnchanged(Arguments arguments, Database database) {
    long expected = Versions.parse(arguments.get(3));
    Reply reply = setIfVersion(expected, arguments, database);
    if (reply instanceof Reply.Array) {
      database.dialect().requireUnrounded(expected, database.key(arguments.get(2)).version());
    }
    return reply;
  }

  /** {@code SYNOD CAS} for the version that its request names. */
  public static Reply setIfVersion(long expected, Arguments arguments, Database database) {
    if (expected < 0) {
      throw CommandError.of("a version is never negative");
    }
    PutOptions options = new PutOptions("synod|cas", arguments, 5, database);
    if (options.returnsOld() || options.hasCondition()) {
      throw CommandError.syntax();
    }
    Lifetime lifetime = options.lifetime();
    lifetime.checkTimeOfDay(database.timeOfDay());
    Database.Key key = database.key(arguments.get(2));
    Reply present = versionAndValue(key);
    if (key.version() != expected) {
      return present;
    }
    put(key, arguments.get(4), lifetime);
    return new Reply.Int(database.nextVersion());
  }

  private static Reply versionAndValue(Database.Key key) {
    Optional<Bytes> value = key.string();
    return new Reply.Array(List.of(new Reply.Int(key.version()), Reply.of(value)));
  }

  // ---------------------------------------------------------------- several keys

  private static Reply setAll(Arguments arguments, Database database) {
    arguments.checkPairs(1);
    Bulk.byName(database, arguments.from(1), 2, pairs -> setAll(pairs, database));
    return Reply.OK;
  }

  private static long setAll(List<Bytes> pairs, Database database) {
    for (int i = 0; i < pairs.size(); i += 2) {
      Database.Key key = database.key(pairs.get(i));
      key.set(pairs.get(i + 1));
      key.emit("set");
    }
    return pairs.size() / 2;
  }

  private static Reply setAllFor(Arguments arguments, Database database) {
    long count = Decimal.parse(arguments.get(1)).orElse(0);
    if (count < 1 || count > Integer.MAX_VALUE) {
      throw CommandError.of("invalid numkeys value or out of range");
    }
    if (2 + 2 * count > arguments.size()) {
      throw CommandError.syntax();
    }
    int end = 2 + 2 * (int) count;
    PutOptions options = new PutOptions("msetex", arguments, end, database);
    if (options.returnsOld() || options.compares()) {
      throw CommandError.syntax();
    }
    Lifetime lifetime = options.lifetime();
    lifetime.checkTimeOfDay(database.timeOfDay());
    boolean holds =
        Keys.COUNTED_PAIRS.of(arguments).stream().map(database::key).allMatch(options::allow);
    for (int i = 2; holds && i < end; i += 2) {
      put(database.key(arguments.get(i)), arguments.get(i + 1), lifetime);
    }
    return Reply.of(holds);
  }

  private static Reply setAllNew(Arguments arguments, Database database) {
    arguments.checkPairs(1);
    for (int i = 1; i < arguments.size(); i += 2) {
      if (database.key(arguments.get(i)).type().isPresent()) {
        return Reply.of(false);
      }
    }
    setAll(arguments, database);
    return Reply.of(true);
  }
}
