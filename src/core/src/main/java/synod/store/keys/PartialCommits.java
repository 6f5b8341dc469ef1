package synod.store.keys;

import synod.commands.Database;
import synod.store.tables.SlotBudget;
import synod.store.tables.Undo;

/**
 * Runs one command {@linkplain Database#inParts in parts}. Staged changes take hundreds of bytes
 * each, and the garbage collector copies them again and again. So the slot commits them from time
 * to time to a fork of the tables, which nobody else sees before the slot ends.
 *
 * <ol>
 *   <li>The command stays atomic: if it fails, the slot goes on with the tables before the fork.
 *   <li>The log alone decides where the commits are.
 *   <li>The tables keep the leaves that the fork has changed. Without room for that there is no
 *       fork, and the command runs as any other.
 * </ol>
 */
final class PartialCommits {
  private final Keyspace slot;
  private final SlotBudget budget;
  private final Undo undo;

  private PartialCommits(Keyspace slot) {
    this.slot = slot;
    this.budget = slot.budget();
    this.undo = slot.undo();
  }

  static long run(Keyspace slot, int count, int step, Database.Part part) {
    boolean mayFork =
        count > step
            && slot.rules().takesLargeCommands()
            && slot.limit().hasRoomForCopies(count * slot.prices().heap().copiedPerItem());
    return mayFork ? new PartialCommits(slot).run(count, step, part) : part.run(0, count);
  }

  private long run(int count, int step, Database.Part part) {
    long sum = 0;
    long before = budget.staged();
    Runnable commit = null;
    for (int from = 0; from < count; from += step) {
      if (budget.staged() - before > slot.prices().heap().part()) {
        if (commit == null) {
          commit = fork();
        } else {
          commit.run();
        }
        before = budget.staged();
      }
      sum += part.run(from, Math.min(count, from + step));
    }
    return sum;
  }

  /** Makes the first commit, and returns how to make the next ones. */
  private Runnable fork() {
    budget.report();
    slot.commitPart(true);
    undo.add(0, slot.events().mark());
    undo.add(0, slot.memory().mark());
    Runnable forget = undo.forgetLater();
    long used = slot.memory().used();
    return () -> {
      slot.commitPart(false);
      forget.run();
      budget.hold(slot.memory().used() - used);
    };
  }
}
