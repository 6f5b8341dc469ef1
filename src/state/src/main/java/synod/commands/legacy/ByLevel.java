package synod.commands.legacy;

import java.util.Optional;
import synod.base.Level;
import synod.base.Rules;
import synod.commands.Arguments;
import synod.commands.Dialect;
import synod.commands.table.RedisCommands;
import synod.commands.usage.RedisCommand;

/** The one place that chooses between the present commands and those of an older level. */
public final class ByLevel {
  private static final Dialect OF_LEVEL_14 = new DialectOfLevel14();
  private static final Dialect OF_LEVEL_13 = new DialectOfLevel13();
  private static final Dialect OF_LEVEL_8 = new DialectOfLevel8();
  private static final Dialect OF_LEVEL_7 = new DialectOfLevel7();
  private static final Dialect OF_LEVEL_1 = new DialectOfLevel1();

  private ByLevel() {}

  /** The command of a request; empty if a log with these rules lacks it. */
  public static Optional<RedisCommand> command(Arguments arguments, Rules rules) {
    Optional<RedisCommand> present = RedisCommands.find(arguments);
    return rules.level() == Level.NEWEST || present.isEmpty()
        ? present
        : OldTable.find(present.get().usage().name(), rules.level());
  }

  public static Dialect dialect(Rules rules) {
    return switch (rules.level()) {
      case 1, 2, 3, 4 -> OF_LEVEL_1;
      case 5, 6, 7 -> OF_LEVEL_7;
      case 8 -> OF_LEVEL_8;
      case 9, 10, 11, 12, 13 -> OF_LEVEL_13;
      case 14 -> OF_LEVEL_14;
      default -> Dialect.PRESENT;
    };
  }
}
