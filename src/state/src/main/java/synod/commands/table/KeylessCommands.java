package synod.commands.table;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.Complexity.O_M;
import static synod.commands.usage.RedisCommand.reads;
import static synod.commands.usage.RedisCommand.removes;

import java.util.List;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.types.DatabaseCommands;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/**
 * Commands that need no key. A server answers most of them by itself; these functions are for
 * transactions and scripts.
 */
final class KeylessCommands {
  static final List<RedisCommand> ALL =
      List.of(
          reads("ping", -1, Keys.NONE, O_1, "Answers PONG, or its argument", KeylessCommands::ping)
              .in(Category.CONNECTION)
              .fast(),
          reads("echo", 2, Keys.NONE, O_1, "Answers its argument", KeylessCommands::echo)
              .in(Category.CONNECTION)
              .fast(),
          DatabaseCommands.SELECT,
          removes(
                  "watch",
                  -2,
                  Keys.ALL,
                  O_M,
                  "Gives missing keys a version",
                  KeylessCommands::watch)
              .since(Level.WATCHED_ABSENCE)
              .tellsNoValue()
              .in(Category.TRANSACTION)
              .fast(),
          reads(
                  "unwatch",
                  1,
                  Keys.NONE,
                  O_1,
                  "Does nothing here",
                  (arguments, database) -> Reply.OK)
              .in(Category.TRANSACTION)
              .fast(),
          reads(
                  "time",
                  1,
                  Keys.NONE,
                  O_1,
                  "Seconds since 1970, and microseconds",
                  KeylessCommands::time)
              .fast());

  private KeylessCommands() {}

  private static Reply ping(Arguments arguments, Database database) {
    if (arguments.size() > 2) {
      throw arguments.wrongArity();
    }
    return arguments.size() == 1 ? new Reply.Simple("PONG") : echo(arguments, database);
  }

  /** Only a server sends it, for the keys of its client that it has not found. */
  private static Reply watch(Arguments arguments, Database database) {
    return new Reply.Array(arguments.map(1, name -> new Reply.Int(database.key(name).watch())));
  }

  private static Reply echo(Arguments arguments, Database database) {
    return new Reply.Bulk(arguments.get(1));
  }

  /** The time in the log: all replicas run a script at the same time. */
  private static Reply time(Arguments arguments, Database database) {
    long micros = database.nextTime().orElseThrow(CommandError::noTimeOfDay);
    return Reply.texts(
        List.of(Long.toString(micros / 1_000_000), Long.toString(micros % 1_000_000)));
  }
}
