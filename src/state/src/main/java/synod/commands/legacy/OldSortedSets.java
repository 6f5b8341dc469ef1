package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.List;
import java.util.function.UnaryOperator;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.Database;
import synod.commands.Database.SortedSet;
import synod.commands.table.WaitingCommands;
import synod.commands.types.SortedSetCommands;
import synod.commands.types.SortedSetCommands.Scored;
import synod.commands.usage.RedisCommand;

/** The commands on sorted sets, without those of {@link OldRanges}. */
final class OldSortedSets {
  static final List<Difference> ALL =
      List.of(
          below(Level.REDIS_8, "zunion", "zinter").translates(withoutAggregateCount(1)),
          below(Level.REDIS_8, "zunionstore", "zinterstore").translates(withoutAggregateCount(2)),
          below(Level.RANKS, "zpopmin")
              .runs(SortedSetCommands.pop(false, OldSortedSets::removeEach)),
          below(Level.RANKS, "zpopmax")
              .runs(SortedSetCommands.pop(true, OldSortedSets::removeEach)),
          below(Level.RANKS, "zmpop").runs(popOfSeveral(1)),
          below(Level.RANKS, "bzmpop")
              .runs(popOfSeveral(2))
              .checks((arguments, database) -> WaitingCommands.checkTimeout(arguments)),
          below(Level.EDGE_CASES, "zpopmin", "zpopmax").checks(OldSortedSets::checkCount),
          below(Level.EDGE_CASES, "zmpop").translates(OldLists.endingWithCount(1)),
          below(Level.EDGE_CASES, "bzmpop").translates(OldLists.endingWithCount(2)));

  private OldSortedSets() {}

  /** {@code index} is that of the number of keys. */
  private static UnaryOperator<Arguments> withoutAggregateCount(int index) {
    return arguments ->
        Translations.replaceEach(
            arguments,
            Translations.afterKeys(arguments, index),
            at -> arguments.is(at, "COUNT"),
            Translations.UNKNOWN);
  }

  private static RedisCommand.Function popOfSeveral(int index) {
    return (arguments, database) ->
        SortedSetCommands.popOfSeveral(arguments, index, OldSortedSets::removeEach, database);
  }

  private static void removeEach(SortedSet set, List<Scored> members, boolean highest) {
    members.forEach(each -> set.remove(each.member()));
  }

  /** A count that is no number has the usual error. */
  private static void checkCount(Arguments arguments, Database database) {
    if (arguments.size() == 3) {
      arguments.integer(2);
    }
  }
}
