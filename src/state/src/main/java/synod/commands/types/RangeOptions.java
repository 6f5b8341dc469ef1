package synod.commands.types;

import synod.commands.Arguments;
import synod.commands.CommandError;
import synod.commands.types.MemberRange.By;

/** The options of {@code ZRANGE}, of its older forms, and of {@code ZRANGESTORE}. */
final class RangeOptions {
  private static final int FIRST_OPTION = 4;

  private By by = By.RANK;
  private boolean descending;
  private boolean withScores;
  private boolean hasLimit;
  private long offset;
  private long count = -1;

  RangeOptions(Arguments arguments) {
    for (int i = FIRST_OPTION; i < arguments.size(); i++) {
      if (arguments.is(i, "WITHSCORES")) {
        withScores = true;
      } else if (arguments.is(i, "REV") && !descending) {
        descending = true;
      } else if (arguments.is(i, "BYSCORE") && by == By.RANK) {
        by = By.SCORE;
      } else if (arguments.is(i, "BYLEX") && by == By.RANK) {
        by = By.MEMBER;
      } else if (arguments.is(i, "LIMIT") && i + 2 < arguments.size()) {
        offset = arguments.integer(++i);
        count = arguments.integer(++i);
        // Redis takes a count of -1 for no limit, and then allows it in a range of ranks.
        hasLimit = count != -1;
      } else {
        throw CommandError.syntax();
      }
    }
  }

  /** The older forms have these options in their names. */
  RangeOptions with(By limits, boolean isDescending) {
    if (by != By.RANK || descending) {
      throw CommandError.syntax();
    }
    by = limits;
    descending = isDescending;
    return this;
  }

  /** Checks that the options go together, and reads the limits of the range. */
  MemberRange range(Arguments arguments) {
    if (hasLimit && by == By.RANK) {
      throw CommandError.of(
          "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
    }
    if (withScores && by == By.MEMBER) {
      throw CommandError.of("syntax error, WITHSCORES not supported in combination with BYLEX");
    }
    return MemberRange.parse(arguments, by, descending);
  }

  boolean descending() {
    return descending;
  }

  boolean withScores() {
    return withScores;
  }

  /** How many members of the range to skip. */
  long offset() {
    return by == By.RANK ? 0 : offset;
  }

  /** The most members to return. */
  long count() {
    if (offset() < 0) {
      return 0;
    }
    return count < 0 ? Long.MAX_VALUE : count;
  }
}
