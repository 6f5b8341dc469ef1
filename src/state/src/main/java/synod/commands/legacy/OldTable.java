package synod.commands.legacy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import synod.base.Level;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;

/** The commands of each older level. They are built when the first of them runs. */
final class OldTable {
  private static final List<Map<String, RedisCommand>> BY_LEVEL =
      IntStream.range(Level.FIRST, Level.NEWEST).mapToObj(OldTable::commandsOf).toList();

  private OldTable() {}

  /** Empty if the level lacks the command. */
  static Optional<RedisCommand> find(String name, int level) {
    return Optional.ofNullable(BY_LEVEL.get(level - Level.FIRST).get(name));
  }

  private static List<Difference> differences() {
    List<Difference> all = new ArrayList<>();
    all.addAll(OldStrings.ALL);
    all.addAll(OldKeys.ALL);
    all.addAll(OldExpiries.ALL);
    all.addAll(OldLists.ALL);
    all.addAll(OldSets.ALL);
    all.addAll(OldSortedSets.ALL);
    all.addAll(OldRanges.ALL);
    all.addAll(OldScans.ALL);
    all.addAll(OldTrims.ALL);
    all.addAll(OldStreams.ALL);
    all.addAll(OldPayloads.ALL);
    all.addAll(OldScripts.ALL);
    return all;
  }

  /** Goes back from the present, level by level. Differences of one level keep their order. */
  private static Map<String, RedisCommand> commandsOf(int level) {
    Map<String, RedisCommand> commands = new LinkedHashMap<>();
    RedisCommands.all().forEach(command -> commands.put(command.usage().name(), command));
    differences().stream()
        .filter(difference -> level < difference.level())
        .sorted(Comparator.comparingInt(Difference::level).reversed())
        .forEachOrdered(difference -> apply(difference, commands));
    commands.values().removeIf(command -> level < command.level());
    return commands;
  }

  private static void apply(Difference difference, Map<String, RedisCommand> commands) {
    for (String name : difference.names()) {
      RedisCommand later = Objects.requireNonNull(commands.get(name), name);
      commands.put(name, difference.toOld().apply(later));
    }
  }
}
