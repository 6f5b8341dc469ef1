package synod.commands.script;

import static synod.commands.usage.Complexity.O_1;
import static synod.commands.usage.RedisCommand.reads;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Reply;
import synod.commands.usage.Category;
import synod.commands.usage.Keys;
import synod.commands.usage.RedisCommand;

/**
 * The commands about the server, as a script sees them. Outside of scripts one replica answers them
 * from what it knows. A script runs at every replica, so it gets only what all of them agree on.
 */
public final class ServerInScripts {
  private static final Reply ZERO = new Reply.Int(0);
  private static final List<String> ALL_SECTIONS = List.of("default", "all", "everything");

  private static final Map<String, RedisCommand> COMMANDS =
      byName(
          command("info", -1, ServerInScripts::info).in(Category.DANGEROUS),
          command("lastsave", 1, ServerInScripts::lastSave).in(Category.ADMIN, Category.FAST),
          command("wait", 3, (arguments, database) -> await(arguments, ZERO))
              .in(Category.CONNECTION),
          command("waitaof", 4, (arguments, database) -> await(arguments, Reply.array(ZERO, ZERO)))
              .in(Category.CONNECTION));

  /** Redis refuses these in scripts, or their answer would differ between the replicas. */
  private static final Set<String> REFUSED =
      Collections.unmodifiableSet(
          new LinkedHashSet<>(
              List.of(
                  """
                  acl asking auth bgrewriteaof bgsave client cluster command config debug discard \
                  eval eval_ro evalsha evalsha_ro exec failover fcall fcall_ro function hello \
                  latency module monitor multi psubscribe psync punsubscribe quit readonly \
                  readwrite replconf replicaof reset role save script sentinel shutdown slaveof \
                  slowlog ssubscribe subscribe sunsubscribe sync unsubscribe watch\
                  """
                      .split(" ", -1))));

  private ServerInScripts() {}

  private static RedisCommand command(String name, int arity, RedisCommand.Function function) {
    return reads(name, arity, Keys.NONE, O_1, "For scripts", function);
  }

  private static Map<String, RedisCommand> byName(RedisCommand... commands) {
    Map<String, RedisCommand> all = new LinkedHashMap<>();
    List.of(commands).forEach(command -> all.put(command.usage().name(), command));
    return all;
  }

  public static Optional<RedisCommand> find(Arguments arguments) {
    return find(nameOf(arguments));
  }

  static Optional<RedisCommand> find(String name) {
    return Optional.ofNullable(COMMANDS.get(name));
  }

  static boolean isRefused(String name) {
    return REFUSED.contains(name);
  }

  static String nameOf(Arguments arguments) {
    return Arguments.quoted(arguments.get(0)).toLowerCase(Locale.ROOT);
  }

  /** A script cannot wait, so it learns of no replica that has its writes. */
  private static Reply await(Arguments arguments, Reply none) {
    int last = arguments.size() - 1;
    arguments.all().subList(1, last).forEach(Arguments::integer);
    if (arguments.integer(last, "timeout is not an integer or out of range") < 0) {
      throw CommandError.of("timeout is negative");
    }
    return none;
  }

  /** Everything before the script is on disk. */
  private static Reply lastSave(Arguments arguments, Database database) {
    return new Reply.Int(database.timeOfDay().orElseThrow(CommandError::noTimeOfDay) / 1000);
  }

  private static Reply info(Arguments arguments, Database database) {
    List<String> asked = arguments.map(1, section -> Arguments.lowerCase(section).utf8());
    boolean isAll = asked.isEmpty() || !Collections.disjoint(asked, ALL_SECTIONS);
    List<String> texts = new ArrayList<>();
    sections(database)
        .forEach((title, lines) -> {
          if (isAll || asked.contains(title.toLowerCase(Locale.ROOT))) {
            texts.add(("# " + title + "\n" + lines).replace("\n", "\r\n"));
          }
        });
    return new Reply.Verbatim(String.join("\r\n", texts));
  }

  private static Map<String, String> sections(Database database) {
    Map<String, String> sections = new LinkedHashMap<>();
    sections.put(
        "Server",
        "redis_version:" + RedisCommand.REDIS_VERSION + "\nredis_mode:standalone\narch_bits:64\n");
    sections.put(
        "Memory",
        "used_memory:"
            + database.scripts().usedMemory()
            + "\nmaxmemory_policy:"
            + database.evictionPolicy()
            + "\n");
    sections.put("Persistence", "loading:0\n");
    sections.put("Replication", "role:master\n");
    sections.put("Cluster", "cluster_enabled:0\n");
    return sections;
  }
}
