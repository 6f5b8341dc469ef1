package synod.lua;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import synod.base.Level;
import synod.base.Rules;

/**
 * A table with which each run begins. It is made once for each {@link Level}, since making it takes
 * longer than a short script. A run is charged for its copy as if it had made the table itself.
 */
public final class TableTemplate {
  private final List<Made> byLevel;

  private record Made(LuaTable table, long steps, long bytes) {}

  /** {@code maker} makes one table and no other, with values that no script can change. */
  public TableTemplate(BiFunction<Budget, Rules, LuaTable> maker) {
    this.byLevel =
        IntStream.rangeClosed(Level.FIRST, Level.NEWEST)
            .mapToObj(level -> make(maker, Rules.of(level)))
            .toList();
  }

  private static Made make(BiFunction<Budget, Rules, LuaTable> maker, Rules rules) {
    Budget budget = new Budget(Long.MAX_VALUE, Long.MAX_VALUE, 0, rules);
    LuaTable table = maker.apply(budget, rules);
    return new Made(table, budget.steps(), budget.allocated());
  }

  /**
   * Returns a table that belongs to this run alone.
   *
   * @throws BudgetExceeded if the copy exceeds the run's budget
   */
  public LuaTable copyFor(Budget run) {
    Made made = byLevel.get(run.rules.level() - Level.FIRST);
    LuaTable copy = new LuaTable(run, made.table());
    run.allocate(made.bytes() - run.prices().scripts().tableBytes());
    run.step(made.steps());
    return copy;
  }
}
