package synod.store.tables;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import synod.base.Prices;
import synod.base.Rules;
import synod.commands.CommandLimits;

/**
 * Takes back the changes of an effect that fails, such as a script beyond its limits. Only commands
 * that come as arguments need it; all others check everything before they change anything.
 */
public final class Undo {
  private final Rules rules;
  private final SlotBudget budget;
  private final List<Runnable> actions = new ArrayList<>();
  private int depth;
  private long bytes;

  /** The price of the changes so far, beside their old values. */
  private long charged;

  /** For old values, which stay in memory until the end of the command. */
  private long maxBytes = CommandLimits.INITIAL.maxMemory();

  public Undo(Rules rules) {
    this.rules = rules;
    this.budget = new SlotBudget(rules.prices());
  }

  /** For a table whose costs decide nothing. */
  public Undo() {
    this(Rules.NEWEST);
  }

  Rules rules() {
    return rules;
  }

  public Prices prices() {
    return rules.prices();
  }

  /** From now on the members' setting limits the memory of a command. */
  public void limitTo(long most) {
    maxBytes = most;
  }

  public long maxBytes() {
    return maxBytes;
  }

  /** The refusal of a command that needs more than {@link #maxBytes}. */
  public LimitExceeded tooLarge() {
    return LimitExceeded.ofMemory(maxBytes);
  }

  /** The memory of the slot. A command that exceeds it is taken back. */
  public SlotBudget budget() {
    return budget;
  }

  /** Whether changes have to be registered. Most commands need no undo. */
  public boolean isActive() {
    return depth > 0;
  }

  /**
   * Registers how to take back the next change.
   *
   * @param size of the old value that the action keeps
   */
  public void add(long size, Runnable action) {
    actions.add(action);
    bytes += size;
    if (bytes > maxBytes) {
      throw tooLarge();
    }
    budget.check(bytes + charged + (long) prices().heap().undoAction() * actions.size());
  }

  /** The same for the one action that pays for a change, however many take it back. */
  public void addCharged(int price, long size, Runnable action) {
    charged += price;
    add(size, action);
  }

  /**
   * Returns how to drop the actions that follow, with the memory that their changes hold. An action
   * before them must take back all of these changes.
   */
  public Runnable forgetLater() {
    int count = actions.size();
    long lastBytes = bytes;
    long lastCharged = charged;
    long loaded = budget.loaded();
    long held = budget.held();
    return () -> {
      while (actions.size() > count) {
        takeLast();
      }
      bytes = lastBytes;
      charged = lastCharged;
      budget.release(loaded, held);
    };
  }

  private Runnable takeLast() {
    return actions.remove(actions.size() - 1);
  }

  public <T> T atomically(Supplier<T> effect) {
    int before = actions.size();
    long lastCharged = charged;
    long held = budget.held();
    long growth = budget.growth();
    if (depth++ == 0) {
      budget.beginCommand();
    }
    try {
      return effect.get();
    } catch (RuntimeException failure) {
      while (actions.size() > before) {
        takeLast().run();
      }
      charged = lastCharged;
      budget.restore(held, growth);
      throw failure;
    } finally {
      depth--;
      if (depth == 0) {
        actions.clear();
        bytes = 0;
        charged = 0;
      }
    }
  }
}
