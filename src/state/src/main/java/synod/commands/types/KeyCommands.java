package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_LOG_N;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.Bulk;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Glob;
import synod.commands.HeldPops;
import synod.commands.Listing;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.NamedDatabases;
import synod.commands.usage.RedisCommand;

/** The commands on keys of any type. */
public final class KeyCommands {
  public static final List<RedisCommand> ALL =
      Category.KEYSPACE.of(
          reads("dbsize", 1, Keys.NONE, O_1, "The number of keys", KeyCommands::count).fast(),
          reads("exists", -2, Keys.ALL, O_M, "The number of keys that exist", KeyCommands::exist)
              .fast()
              .tellsNoValue()
              .leavesIdle(),
          reads("touch", -2, Keys.ALL, O_M, "The number of keys that exist", KeyCommands::exist)
              .fast()
              .tellsNoValue(),
          removes("del", -2, Keys.ALL, O_M, "Removes keys, atomically", KeyCommands::delete)
              .onlyWrites(),
          removes("unlink", -2, Keys.ALL, O_M, "Removes keys, atomically", KeyCommands::delete)
              .fast()
              .onlyWrites(),
          reads("type", 2, Keys.FIRST, O_1, "The type of a value", KeyCommands::type)
              .fast()
              .tellsNoValue()
              .leavesIdle(),
          reads("keys", 2, Keys.NONE, O_N, "All keys that match a pattern", KeyCommands::keys)
              .in(Category.DANGEROUS),
          reads(
              "scan",
              -2,
              Keys.NONE,
              O_M,
              "cursor [MATCH pattern] [COUNT n] [TYPE type]: some of the keys",
              scan(Scan.PAGING)),
          reads("randomkey", 1, Keys.NONE, O_LOG_N, "Any key", KeyCommands::randomKey),
          adds("rename", 3, Keys.FIRST_TWO, O_1, "Renames a key", KeyCommands::rename)
              .accesses(KeyAccess.MOVES),
          adds(
                  "renamenx",
                  3,
                  Keys.FIRST_TWO,
                  O_1,
                  "Renames a key if the new name is free",
                  KeyCommands::renameIfFree)
              .fast()
              .accesses(KeyAccess.MOVES),
          removes("flushdb", -1, Keys.NONE, O_1, "Empties this database", KeyCommands::clear)
              .audited()
              .in(Category.DANGEROUS),
          removes("flushall", -1, Keys.NONE, O_1, "Empties all databases", KeyCommands::clearAll)
              .audited()
              .uses(NamedDatabases.EVERY)
              .in(Category.DANGEROUS));

  private KeyCommands() {}

  /** With keys that have expired and are still to be removed, as in Redis. */
  private static Reply count(Arguments arguments, Database database) {
    return new Reply.Int(database.count());
  }

  /** A key that is named twice counts twice. */
  private static Reply exist(Arguments arguments, Database database) {
    return new Reply.Int(
        arguments.from(1).stream().filter(key -> database.key(key).type().isPresent()).count());
  }

  private static Reply delete(Arguments arguments, Database database) {
    HeldPops held = database.heldPops();
    if (held.mayHaveAny()) { // a list whose last item is held does not exist
      arguments.from(1).forEach(key -> held.dropOf(database.databases().selected(), key));
    }
    return new Reply.Int(Bulk.delete(database, arguments.from(1)));
  }

  private static Reply type(Arguments arguments, Database database) {
    return new Reply.Simple(
        database.key(arguments.get(1)).type().map(Database.DataType::text).orElse("none"));
  }

  private static Reply clear(Arguments arguments, Database database) {
    checkFlushMode(arguments);
    database.clear();
    return Reply.OK;
  }

  private static Reply clearAll(Arguments arguments, Database database) {
    checkFlushMode(arguments);
    database.databases().clearAll();
    return Reply.OK;
  }

  private static void checkFlushMode(Arguments arguments) {
    if (arguments.size() > 2
        || (arguments.size() == 2 && !arguments.is(1, "ASYNC") && !arguments.is(1, "SYNC"))) {
      throw CommandError.syntax();
    }
  }

  private static Reply keys(Arguments arguments, Database database) {
    Predicate<Bytes> listable = database.listableKeys();
    return new Reply.Array(
        Listing.of(database, page -> keys(arguments.get(1), listable, page, database)));
  }

  private static void keys(
      Bytes glob, Predicate<Bytes> listable, Listing.Page page, Database database) {
    Glob pattern = Glob.of(glob, database);
    Candidates names = new Candidates(database.names(), database.dialect().soughtPrefix(glob));
    names.scan(
        page.from(),
        name -> {
          if (pattern.matches(name) && listable.test(name)) {
            page.add(name);
          }
          return page.next(name);
        });
    pattern.check();
  }

  public static RedisCommand.Function scan(Scan.Paging paging) {
    return (arguments, database) -> {
      Scan scan = new Scan(arguments, 1, true, database);
      Optional<String> type = scan.type().map(Bytes::utf8);
      Predicate<Bytes> listable = database.listableKeys();
      return scan.run(
          paging,
          database.names(),
          (name, items) -> {
            boolean isOfType = type.isEmpty() || hasType(database.key(name), type.get());
            if (isOfType && listable.test(name)) {
              items.accept(name);
            }
          });
    };
  }

  private static boolean hasType(Database.Key key, String type) {
    return key.type().filter(found -> found.text().equalsIgnoreCase(type)).isPresent();
  }

  private static Reply randomKey(Arguments arguments, Database database) {
    return keyFrom(database.randomPlace(), database);
  }

  /** The first key from a place on, or else the first of all. */
  public static Reply keyFrom(Bytes place, Database database) {
    Optional<Reply> found = firstFrom(place, database);
    return found.or(() -> firstFrom(Bytes.EMPTY, database)).orElse(Reply.NIL);
  }

  private static Optional<Reply> firstFrom(Bytes place, Database database) {
    List<Reply> found = new ArrayList<>();
    Predicate<Bytes> listable = database.listableKeys();
    database.scan(
        place,
        key -> {
          if (listable.test(key.name())) {
            found.add(new Reply.Bulk(key.name()));
          }
          return found.isEmpty();
        });
    return found.stream().findFirst();
  }

  private static Reply rename(Arguments arguments, Database database) {
    move(existing(arguments, database), database.key(arguments.get(2)));
    return Reply.OK;
  }

  private static Reply renameIfFree(Arguments arguments, Database database) {
    Database.Key from = existing(arguments, database);
    Database.Key to = database.key(arguments.get(2));
    boolean free = to.type().isEmpty();
    if (free) {
      move(from, to);
    }
    return Reply.of(free);
  }

  private static Database.Key existing(Arguments arguments, Database database) {
    Database.Key key = database.key(arguments.get(1));
    if (key.type().isEmpty()) {
      throw CommandError.of("no such key");
    }
    return key;
  }

  private static void move(Database.Key from, Database.Key to) {
    if (!from.name().equals(to.name())) {
      from.renameTo(to);
      from.emit("rename_from");
      to.emit("rename_to");
    }
  }
}
