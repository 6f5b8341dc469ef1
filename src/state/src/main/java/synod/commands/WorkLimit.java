package synod.commands;

import synod.base.Prices;

/**
 * Limits the work of a command that can do much more than its keys hold: it names a key many times,
 * or compares each part of one value with each part of another. The methods throw a {@link
 * CommandError} past the limit, and the store then takes the changes of the command back.
 */
public final class WorkLimit {
  private final Database database;
  private final long most;
  private final long end;

  /** Counts from now on. */
  public WorkLimit(Database database) {
    this(database, database.maxSteps());
  }

  /** The same with another limit. */
  public WorkLimit(Database database, long most) {
    this.database = database;
    this.most = most;
    this.end = database.work() + most;
  }

  /**
   * For a command that stores a collection. Its client cannot do that in parts and stay atomic, so
   * it may take as long as a million members need (rule 36).
   */
  public static WorkLimit ofStoring(Database database) {
    return new WorkLimit(database, database.maxStepsToStore());
  }

  public Prices prices() {
    return database.prices();
  }

  /** Pays for work that the database does not see, before it is done. Returns true. */
  public boolean spend(long steps) {
    if (steps > end - database.work()) {
      throw RefusalCode.COMMAND_STEPS.error(most);
    }
    database.addWork(steps);
    return true;
  }

  /** Checks the work that the database has counted. Returns true. */
  public boolean check() {
    return spend(0);
  }

  /** Pays for sorting so many items. */
  public void spendOnSorting(int items) {
    int depth = Integer.SIZE - Integer.numberOfLeadingZeros(items);
    spend(prices().steps().comparison() * items * depth);
  }
}
