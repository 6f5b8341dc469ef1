package synod.store.tables;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Prices;
import synod.base.Rules;
import synod.commands.CommandLimits;

/**
 * The undo log: it takes back the changes of an effect that fails, such as a script beyond its
 * limits. An entry is an action that restores an old record, a frozen tree, or a count of the slot.
 * The log is empty between two commands.
 */
public final class Undo {
  private static final Runnable[] EMPTY = {};

  private final Rules rules;
  private final Tariff tariff;
  private final MemoryBudget budget;
  private final int bytesPerAction;

  /** A stack of {@link #count} actions. A read leaves it empty. */
  private Runnable[] actions = EMPTY;

  private int count;

  /** The last of the actions that are dropped when their effect has succeeded. */
  private @Nullable Passing passing;

  private int depth;

  /** The number of actions added so far, and its values when the innermost two effects began. */
  private long added;

  private long startOfInner;
  private long startOfOuter;

  private long bytes;

  /** The price of the changes so far, beside their old values. */
  private long charged;

  /**
   * The bytes of the values that the command has put into tables, minus those that it has removed.
   */
  private long balance;

  /** The limit for old values, which stay in memory until the end of the command. */
  private long maxBytes = CommandLimits.INITIAL.maxMemory();

  /** Charges the changes of one table, after the tree has them, and adds them to the log. */
  public interface Charges {
    void replaced(Bytes key, Optional<Bytes> last, Optional<Bytes> next, Runnable putBack);

    /** {@code gone}: the records from one key to the other, if the log is active. */
    void cut(Bytes first, Bytes last, List<Records> gone, Runnable putBack);
  }

  /** Chooses the charges of a table, before its first change. */
  public interface Tariff {
    /** A command is charged for what the log keeps. */
    Tariff OF_LOG = (tables, table, undo) -> undo.new LogCharges();

    /** For a read, which shares the tables with the slots. */
    Tariff READ_ONLY =
        (tables, table, undo) -> {
          throw new ChangeInRead(table);
        };

    Charges of(Tables tables, Table table, Undo undo);
  }

  private final class LogCharges implements Charges {
    @Override
    public void replaced(Bytes key, Optional<Bytes> last, Optional<Bytes> next, Runnable putBack) {
      log(key.size(), LoggedTable.sizeOf(last), LoggedTable.sizeOf(next), putBack);
    }

    @Override
    public void cut(Bytes first, Bytes last, List<Records> gone, Runnable putBack) {
      long removed = 0;
      for (Records leaf : gone) {
        removed += leaf.packed().size();
      }
      log(first.size(), removed, 0, putBack);
    }

    private void log(int keyBytes, long removed, long put, Runnable putBack) {
      if (isActive()) {
        addCharged(prices().heap().oldRecord() + keyBytes, displaced(removed, put), putBack);
      }
    }
  }

  /**
   * An action that only frees memory. It runs as soon as a call ends, if it is due then. It is a
   * class because the test for an interface took a tenth of a long script's time.
   */
  public abstract static class Release implements Runnable {
    protected abstract boolean isDue();
  }

  private final class Passing implements Runnable {
    private final int ofDepth = depth;
    private final @Nullable Passing previous = passing;
    private final int price;
    private final long size;
    private Runnable action;
    private boolean isDropped;

    Passing(int price, long size, Runnable action) {
      this.price = price;
      this.size = size;
      this.action = action;
    }

    @Override
    public void run() {
      action.run();
    }

    void drop() {
      action = () -> {};
      isDropped = true;
      bytes -= size;
      charged -= rules.forgetsAfterCalls() ? price : 0;
    }
  }

  public Undo(Rules rules, Tariff tariff) {
    this.rules = rules;
    this.tariff = tariff;
    this.bytesPerAction = rules.prices().heap().undoAction();
    this.budget = new MemoryBudget(rules.prices());
  }

  /** For a table whose costs decide nothing. */
  public Undo() {
    this(Rules.NEWEST, Tariff.OF_LOG);
  }

  Charges chargesFor(Tables tables, Table table) {
    return tariff.of(tables, table, this);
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
  public MemoryBudget budget() {
    return budget;
  }

  /** The bytes that the log is charged for, without the price of its actions below level 9. */
  public long kept() {
    return bytes + charged;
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
    if (count == actions.length) {
      Runnable[] larger = new Runnable[count + count / 2 + 6];
      System.arraycopy(actions, 0, larger, 0, count);
      actions = larger;
    }
    actions[count++] = action;
    added++;
    keep(size);
  }

  /** Charges a new record that needs no action of its own. */
  void countNew(int valueBytes) {
    if (isActive()) {
      keep(displaced(0, valueBytes));
    }
  }

  /**
   * Returns the bytes to charge for a change. An old value only moves from the tree to the log. It
   * costs memory as far as new values take its place, so a command can remove more than it could
   * hold.
   */
  private long displaced(long removed, long put) {
    long surplus = Math.max(0, balance);
    balance += put - removed;
    return put - (Math.max(0, balance) - surplus);
  }

  private void keep(long size) {
    bytes += size;
    if (bytes > maxBytes) {
      throw tooLarge();
    }
    checkBudget();
  }

  /** Throws {@link LimitExceeded} if the slot and this log together exceed the slot's memory. */
  public void checkBudget() {
    budget.check(bytes + charged + (long) bytesPerAction * count);
  }

  /**
   * Like {@link #add}, and charges the price of a change. If several actions undo one change, only
   * one of them is added this way.
   */
  public void addCharged(int price, long size, Runnable action) {
    charged += price;
    add(size, action);
  }

  /** Whether the present effect is a part of another one, as a call in a script or transaction. */
  public boolean isNested() {
    return depth > 1;
  }

  /** The number of the next action, for {@link #isOfOuterEffect}. */
  public long nextNumber() {
    return added;
  }

  /** Whether an action that has not run was added since the present effect began. */
  public boolean isOfPresentEffect(long number) {
    return isActive() && number >= startOfInner;
  }

  /** Whether an action that has not run was added since the effect around the present one began. */
  public boolean isOfOuterEffect(long number) {
    return isNested() && number >= startOfOuter;
  }

  /**
   * Like {@link #addCharged}, for an action that only the present effect needs, because an earlier
   * action {@link #isOfOuterEffect of the outer effect} restores the same record. Its old value is
   * freed as soon as the present effect succeeds.
   */
  public void addPassing(int price, long size, Runnable action) {
    Passing entry = new Passing(price, size, action);
    passing = entry;
    addCharged(price, size, entry);
  }

  private void dropPassing() {
    while (passing != null && passing.ofDepth == depth) {
      passing.drop();
      passing = passing.previous;
    }
  }

  /**
   * Removes the actions from this place on that the effect around the present one does not need.
   */
  private void compactFrom(int first) {
    int kept = first;
    for (int place = first; place < count; place++) {
      Runnable action = actions[place];
      if (action instanceof Release release && release.isDue()) {
        release.run();
      } else if (!(action instanceof Passing entry && entry.isDropped)) {
        actions[kept++] = action;
      }
    }
    truncate(kept);
  }

  private void truncate(int kept) {
    Arrays.fill(actions, kept, count, null);
    count = kept;
  }

  /**
   * Returns how to drop the actions that follow, with the memory that their changes hold. An action
   * before them must take back all of these changes.
   */
  public Runnable forgetLater() {
    int lastCount = count;
    long lastBytes = bytes;
    long lastCharged = charged;
    long lastBalance = balance;
    long loaded = budget.loaded();
    long held = budget.held();
    return () -> {
      while (count > lastCount) {
        takeLast();
      }
      bytes = lastBytes;
      charged = lastCharged;
      balance = lastBalance;
      budget.release(loaded, held);
    };
  }

  private Runnable takeLast() {
    Runnable last = actions[count - 1];
    truncate(count - 1);
    if (last instanceof Passing entry && !entry.isDropped) {
      passing = entry.previous;
    }
    return last;
  }

  public <T> T atomically(Supplier<T> effect) {
    int before = count;
    long lastCharged = charged;
    long held = budget.held();
    long growth = budget.growth();
    long lastOuter = startOfOuter;
    startOfOuter = startOfInner;
    startOfInner = added;
    if (depth++ == 0) {
      budget.beginCommand();
    }
    try {
      T result = effect.get();
      dropPassing();
      if (isNested() && rules.forgetsAfterCalls()) {
        compactFrom(before);
      }
      return result;
    } catch (RuntimeException failure) {
      while (count > before) {
        takeLast().run();
        budget.wrote();
      }
      charged = lastCharged;
      budget.restore(held, growth);
      throw failure;
    } finally {
      startOfInner = startOfOuter;
      startOfOuter = lastOuter;
      depth--;
      if (depth == 0) {
        truncate(0);
        bytes = 0;
        charged = 0;
        balance = 0;
      }
    }
  }
}
