package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.Database.Elements;
import synod.commands.MemoryLimit;
import synod.commands.Reply;
import synod.commands.types.RandomElements;
import synod.commands.types.SetCommands;
import synod.commands.types.SetOperation;
import synod.commands.usage.RedisCommand;

/** The commands on sets. */
final class OldSets {
  static final List<Difference> ALL =
      List.of(
          below(Level.PACKED_COLLECTIONS, "sunionstore").runs(stored(SetOperation.UNION)),
          below(Level.PACKED_COLLECTIONS, "sinterstore").runs(stored(SetOperation.INTERSECTION)),
          below(Level.PACKED_COLLECTIONS, "sdiffstore").runs(stored(SetOperation.DIFFERENCE)),
          below(Level.RANKS, "srandmember").runs(OldSets::some),
          below(Level.RANKS, "spop").runs(OldSets::pop),
          below(Level.RANKS, "sunion").runs(SetCommands.combined(SetMerge.UNION)),
          below(Level.RANKS, "sinter").runs(SetCommands.combined(SetMerge.INTERSECTION)),
          below(Level.RANKS, "sdiff").runs(SetCommands.combined(SetMerge.DIFFERENCE)),
          below(Level.RANKS, "sunionstore").runs(stored(SetMerge.UNION)),
          below(Level.RANKS, "sinterstore").runs(stored(SetMerge.INTERSECTION)),
          below(Level.RANKS, "sdiffstore").runs(stored(SetMerge.DIFFERENCE)));

  /** Even of empty members, no more fit into a reply. */
  private static final int MAX_CHOSEN = 1 << 20;

  private OldSets() {}

  /** It adds the members one by one, and pays for one more search of each. */
  private static RedisCommand.Function stored(SetCommands.Combiner operation) {
    return (arguments, database) -> {
      List<Bytes> result = operation.apply(arguments.from(2), database);
      database.key(arguments.get(1)).delete();
      Elements to = database.key(arguments.get(1)).members();
      result.forEach(member -> SetCommands.add(member, to));
      return new Reply.Int(result.size());
    };
  }

  /** The lowest count is no error, and draws nothing. */
  private static Reply some(Arguments arguments, Database database) {
    SetCommands.checkOneOption(arguments);
    long count = arguments.size() > 2 ? arguments.integer(2) : 1;
    Elements set = database.key(arguments.get(1)).members();
    List<Bytes> chosen = choose(count == Long.MIN_VALUE ? 0 : count, set, database);
    return arguments.size() > 2
        ? new Reply.Array(SetCommands.replies(chosen, database))
        : Reply.of(chosen.stream().findFirst());
  }

  /** It removes the members one by one. */
  private static Reply pop(Arguments arguments, Database database) {
    SetCommands.checkOneOption(arguments);
    String problem = "value is out of range, must be positive";
    long count = arguments.size() > 2 ? arguments.atLeast(2, 0, problem) : 1;
    Elements set = database.key(arguments.get(1)).members();
    List<Bytes> chosen = choose(count, set, database);
    chosen.forEach(set::remove);
    return arguments.size() > 2
        ? new Reply.Members(SetCommands.replies(chosen, database))
        : Reply.of(chosen.stream().findFirst());
  }

  /** Always by a scan, which is all that the command pays for. */
  private static List<Bytes> choose(long count, Elements set, Database database) {
    int drawn = RandomElements.howMany(count, MAX_CHOSEN, set);
    int[] places = RandomElements.places(drawn, count < 0, set, database);
    return RandomElements.at(places, set, 0, MemoryLimit.none());
  }
}
