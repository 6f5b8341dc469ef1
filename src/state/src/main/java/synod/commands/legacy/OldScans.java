package synod.commands.legacy;

import static synod.commands.legacy.Difference.below;

import java.util.List;
import java.util.function.BiConsumer;
import synod.base.Level;
import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.Database;
import synod.commands.Database.DataType;
import synod.commands.Decimal;
import synod.commands.types.HashCommands;
import synod.commands.types.KeyCommands;
import synod.commands.types.Scan;
import synod.commands.types.SetCommands;
import synod.commands.types.SortedSetCommands;

/** {@code SCAN}, {@code HSCAN}, {@code SSCAN} and {@code ZSCAN}. */
final class OldScans {
  private static final Scan.Paging BY_BLOCK = OldCursor.paging(true);
  private static final Scan.Paging BY_HASH = OldCursor.paging(false);

  static final List<Difference> ALL =
      List.of(
          below(Level.ENDING_SCANS, "scan").runs(KeyCommands.scan(BY_BLOCK)),
          below(Level.ENDING_SCANS, "hscan").runs(HashCommands.scan(BY_BLOCK)),
          below(Level.ENDING_SCANS, "sscan").runs(SetCommands.scan(BY_BLOCK)),
          below(Level.ENDING_SCANS, "zscan").runs(SortedSetCommands.scan(BY_BLOCK)),
          below(Level.RANKS, "scan").runs(KeyCommands.scan(BY_HASH)),
          below(Level.RANKS, "hscan").runs(HashCommands.scan(BY_HASH)),
          below(Level.RANKS, "sscan").runs(SetCommands.scan(BY_HASH)),
          below(Level.RANKS, "zscan").runs(SortedSetCommands.scan(BY_HASH)),
          below(Level.EDGE_CASES, "scan").checks((arguments, database) -> check(arguments, 1)),
          below(Level.EDGE_CASES, "hscan").checks(afterType(DataType.HASH)),
          below(Level.EDGE_CASES, "sscan").checks(afterType(DataType.SET)),
          below(Level.EDGE_CASES, "zscan").checks(afterType(DataType.SORTED_SET)));

  private OldScans() {}

  /** The type is checked before the cursor, and the options even for a missing key. */
  private static BiConsumer<Arguments, Database> afterType(DataType type) {
    return (arguments, database) -> {
      if (database.key(arguments.get(1)).type().orElse(type) != type) {
        throw CommandError.wrongType();
      }
      check(arguments, 2);
    };
  }

  /** The cursor at this index is an ordinary integer, and each option has a value. */
  private static void check(Arguments arguments, int index) {
    if (Decimal.parse(arguments.get(index)).orElse(-1) < 0) {
      throw CommandError.of("invalid cursor");
    }
    for (int at = index + 1; at < arguments.size(); at += 2) {
      boolean isValid =
          arguments.isOption(at, "MATCH")
              || (arguments.isOption(at, "COUNT") && arguments.integer(at + 1) > 0)
              || (arguments.isOption(at, "TYPE") && arguments.is(0, "SCAN"));
      if (!isValid) {
        throw CommandError.syntax();
      }
    }
  }
}
