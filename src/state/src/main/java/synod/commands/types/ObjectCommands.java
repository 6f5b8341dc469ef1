package synod.commands.types;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.RedisCommand.reads;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Decimal;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/** What a value is like: the commands {@code OBJECT} and {@code MEMORY}. */
public final class ObjectCommands {
  private static final Reply NO_FREQUENCY =
      Reply.error(
          "An LFU maxmemory policy is not selected, access frequency not tracked. Please note that"
              + " when switching between policies at runtime LRU and LFU data will take some time"
              + " to adjust.");

  public static final List<RedisCommand> ALL =
      List.of(
          reads(
                  "memory usage",
                  -3,
                  Keys.SECOND,
                  O_1,
                  "key [SAMPLES n]: the memory that it takes, in bytes",
                  ObjectCommands::memory)
              .in(Category.READ)
              .tellsNoValue()
              .leavesIdle(),
          reads(
                  "object encoding",
                  3,
                  Keys.SECOND,
                  O_1,
                  "key: how it is stored, by the name that Redis has for that form",
                  (arguments, database) ->
                      ofKey(key -> Reply.text(encoding(key, database))).run(arguments, database))
              .in(Category.KEYSPACE)
              .tellsNoValue()
              .leavesIdle(),
          reads(
                  "object refcount",
                  3,
                  Keys.SECOND,
                  O_1,
                  "key: always 1",
                  ofKey(key -> new Reply.Int(1)))
              .in(Category.KEYSPACE)
              .tellsNoValue()
              .leavesIdle(),
          reads(
                  "object idletime",
                  3,
                  Keys.SECOND,
                  O_1,
                  "key: the seconds since a cached key was used; 0 for other keys",
                  ObjectCommands::idleTime)
              .in(Category.KEYSPACE)
              .tellsNoValue()
              .leavesIdle(),
          reads(
                  "object freq",
                  3,
                  Keys.SECOND,
                  O_1,
                  "key: how often a cached key was used, on a logarithmic scale",
                  ObjectCommands::frequency)
              .in(Category.KEYSPACE)
              .tellsNoValue()
              .leavesIdle());

  private ObjectCommands() {}

  /** The estimate needs no samples. */
  private static Reply memory(Arguments arguments, Database database) {
    for (int at = 3; at < arguments.size(); at += 2) {
      if (!arguments.isOption(at, "SAMPLES") || arguments.integer(at + 1) < 0) {
        throw CommandError.syntax();
      }
    }
    return ofKey(key -> new Reply.Int(key.memory())).run(arguments, database);
  }

  private static Reply idleTime(Arguments arguments, Database database) {
    long ms = database.useOf(arguments.get(2)).map(Database.Use::idleMs).orElse(0L);
    return ofKey(key -> new Reply.Int(ms / 1000)).run(arguments, database);
  }

  private static Reply frequency(Arguments arguments, Database database) {
    OptionalInt counter =
        database.useOf(arguments.get(2)).map(Database.Use::frequency).orElse(OptionalInt.empty());
    return ofKey(key -> counter.isPresent() ? new Reply.Int(counter.getAsInt()) : NO_FREQUENCY)
        .run(arguments, database);
  }

  /** Answers nil for a key that does not exist. */
  private static RedisCommand.Function ofKey(Function<Database.Key, Reply> reply) {
    return (arguments, database) -> {
      Database.Key key = database.key(arguments.get(2));
      return key.type().isEmpty() ? Reply.NIL : reply.apply(key);
    };
  }

  private static boolean isInteger(Database.Key key, Database database) {
    boolean isTooLong =
        database.string(key.name()).length() > Long.toString(Long.MIN_VALUE).length();
    return !isTooLong
        && key.string().map(Decimal::parse).filter(OptionalLong::isPresent).isPresent();
  }

  private static String encoding(Database.Key key, Database database) {
    return switch (key.encoding()) {
      case PACKED -> "listpack";
      case INTEGERS -> "intset";
      case PLAIN -> plainEncoding(key, database);
    };
  }

  private static String plainEncoding(Database.Key key, Database database) {
    return switch (key.type().orElseThrow()) {
      case STRING -> isInteger(key, database) ? "int" : "raw";
      case SORTED_SET -> "skiplist";
      case HASH, SET -> "hashtable";
      case LIST -> "quicklist";
      case STREAM -> "stream";
    };
  }
}
