package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_N;
import static synod.commands.usage.RedisCommand.adds;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Databases;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.KeyAccess;
import synod.commands.usage.Keys;
import synod.commands.usage.NamedDatabases;
import synod.commands.usage.RedisCommand;

/** The commands that name a database. */
public final class DatabaseCommands {
  /** A server answers it by itself; the function is for transactions and scripts. */
  public static final RedisCommand SELECT =
      reads("select", 2, Keys.NONE, O_1, "index: changes the database", DatabaseCommands::select)
          .since(Level.ARGUMENTS)
          .uses(NamedDatabases.ARGUMENTS)
          .in(Category.CONNECTION)
          .fast();

  public static final List<RedisCommand> ALL =
      Category.KEYSPACE.of(
          removes(
                  "move",
                  3,
                  Keys.FIRST,
                  O_1,
                  "key index: moves a key to another database, if the name is free there",
                  DatabaseCommands::move)
              .since(Level.DATABASES)
              .uses(NamedDatabases.AFTER_KEY)
              .fast(),
          adds(
                  "copy",
                  -3,
                  Keys.FIRST_TWO,
                  O_N,
                  "source destination [DB index] [REPLACE]: copies a value and its time to live",
                  DatabaseCommands::copy)
              .since(Level.DATABASES)
              .uses(NamedDatabases.OPTION)
              .accesses(KeyAccess.STORES_IN_OTHERS)
              .mayTakeLong(),
          removes(
                  "swapdb",
                  3,
                  Keys.NONE,
                  O_1,
                  "index index: exchanges the keys of two databases",
                  DatabaseCommands::swap)
              .audited()
              .since(Level.DATABASES)
              .uses(NamedDatabases.ARGUMENTS)
              .in(Category.DANGEROUS)
              .fast());

  private DatabaseCommands() {}

  private static Reply select(Arguments arguments, Database database) {
    database.databases().select(number(arguments.get(1), database));
    return Reply.OK;
  }

  private static int number(Bytes argument, Database database) {
    return Databases.parse(argument, database.databases().count());
  }

  private static Reply move(Arguments arguments, Database database) {
    Database.Key to = target(number(arguments.get(2), database), 1, arguments, database);
    Database.Key from = database.key(arguments.get(1));
    boolean moves = from.type().isPresent() && to.type().isEmpty();
    if (moves) {
      from.renameTo(to);
      from.emit("move_from");
      to.emit("move_to");
    }
    return Reply.of(moves);
  }

  private static Reply copy(Arguments arguments, Database database) {
    int number = database.databases().selected();
    boolean replaces = false;
    for (int at = 3; at < arguments.size(); at++) {
      if (arguments.is(at, "REPLACE")) {
        replaces = true;
      } else if (arguments.is(at, "DB") && at + 1 < arguments.size()) {
        number = number(arguments.get(++at), database);
      } else {
        throw CommandError.syntax();
      }
    }
    Database.Key to = target(number, 2, arguments, database);
    Database.Key from = database.key(arguments.get(1));
    boolean copies = from.type().isPresent() && (replaces || to.type().isEmpty());
    if (copies) {
      from.copyTo(to);
      to.emit("copy_to");
    }
    return Reply.of(copies);
  }

  /** The key with the name in argument {@code at}. It must not be the first key of the command. */
  private static Database.Key target(int number, int at, Arguments arguments, Database database) {
    Databases databases = database.databases();
    if (number == databases.selected() && arguments.get(at).equals(arguments.get(1))) {
      throw CommandError.of("source and destination objects are the same");
    }
    return databases.key(number, arguments.get(at));
  }

  private static Reply swap(Arguments arguments, Database database) {
    Databases databases = database.databases();
    int one = index(arguments.get(1), "first");
    int other = index(arguments.get(2), "second");
    if (Databases.check(one, databases.count()) != Databases.check(other, databases.count())) {
      databases.swap(one, other);
    }
    return Reply.OK;
  }

  private static int index(Bytes argument, String position) {
    OptionalLong number = Decimal.parse(argument);
    if (number.isEmpty() || number.getAsLong() != (int) number.getAsLong()) {
      throw CommandError.of("invalid " + position + " DB index");
    }
    return (int) number.getAsLong();
  }
}
