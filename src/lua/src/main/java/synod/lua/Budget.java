package synod.lua;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Prices;
import synod.base.Rules;

/**
 * The time and the memory that a run may still use, in units that are the same on every machine:
 *
 * <ul>
 *   <li>A step is a node of the program that is evaluated, or as much work of a library as takes
 *       about the same time, some 20 ns.
 *   <li>Memory is the estimated size of all strings, tables and functions that the run has made.
 *       Only a {@link Collector} gives back what the run has dropped.
 *   <li>Depth is an upper bound of the Java frames on the stack. Past it a script gets the error
 *       "stack overflow", which it can catch. Before that, calls move to the heap: see {@link
 *       Coroutine#callOnHeap}.
 * </ul>
 */
public class Budget {
  /** No string and no table is larger, whatever the budget. */
  private static final long MAX_OBJECT_BYTES = 1 << 30;

  /** The heap that an element of {@link #versions} takes. */
  private static final int VERSION_BYTES = 64;

  /** A lap: the number of steps between two reports to the listener. */
  private static final long LAP = 1 << 18;

  /**
   * The largest single allocation. Borrowed memory is meant for many values, since the heap may
   * have no contiguous space for one array of that size.
   */
  private final long largest;

  private long limit;
  private long maxSteps;

  /** The rules of the log by which the script runs. */
  public final Rules rules;

  private final Prices prices;

  /** Copied from the prices, because each access to a table reads it. */
  final int freeProbes;

  /**
   * The steps that are left in this {@link #LAP}, and after it. With this split, one comparison
   * checks both the limit and whether a report is due.
   */
  private long steps;

  private long laterSteps;
  private LongConsumer listener = taken -> {};
  private LongUnaryOperator lender = missing -> 0;
  private long memory;
  private long maxAllocated;
  private int depth;
  private int numbers;

  /**
   * If less depth than this is left, Lua functions are called on the heap. The reserve is for
   * functions in Java.
   */
  int reserve;

  /** The number of loops that have begun. */
  long loops;

  /** See {@link #keepDigitsOf}. Null while there are none. */
  private @Nullable Set<Double> versions;

  public Budget(long steps, long memory, int depth, Rules rules) {
    this.rules = rules;
    this.prices = rules.prices();
    this.freeProbes = prices.scripts().freeProbes();
    this.largest = Math.min(memory, MAX_OBJECT_BYTES);
    this.limit = memory;
    this.maxSteps = steps;
    this.steps = Math.min(steps, LAP);
    this.laterSteps = steps - this.steps;
    this.memory = memory;
    this.depth = depth;
    this.reserve = rules.callsOnHeap() ? depth / 2 : 0;
  }

  public final Prices prices() {
    return prices;
  }

  /** For a script that is compiled before it runs. */
  public static Budget ofCompiler(long steps) {
    return new Budget(steps, Long.MAX_VALUE, 0, Rules.NEWEST);
  }

  /**
   * Takes steps off the budget.
   *
   * @throws BudgetExceeded if there are not as many left
   */
  public final void step(long count) {
    steps -= count;
    if (steps < 0) {
      nextLap();
    }
  }

  private void nextLap() {
    long left = laterSteps + steps;
    steps = Math.max(0, Math.min(left, LAP));
    laterSteps = Math.max(0, left - steps);
    if (left < 0) {
      throw BudgetExceeded.ofSteps();
    }
    listener.accept(steps());
  }

  /** Adds steps to the budget. A negative number removes them. */
  public final void grant(long more) {
    maxSteps += more;
    laterSteps += more;
    if (laterSteps < 0) {
      steps += laterSteps;
      laterSteps = 0;
    }
  }

  /**
   * Sets the source of further memory. It is called with the bytes that the run lacks, and returns
   * at least as many, or 0 to refuse.
   */
  public final void borrowFrom(LongUnaryOperator other) {
    lender = other;
  }

  /** During a long run, the listener gets the steps so far from time to time. */
  public final void reportTo(LongConsumer other) {
    listener = other;
  }

  /**
   * Charges steps for copying, searching, converting or compiling. Such work is free below {@link
   * Level#ARGUMENTS}.
   */
  public final void charge(long count) {
    if (rules.chargesForCopies()) {
      step(count);
    }
  }

  /** Charges the steps for reading a text as a number. */
  final void chargeParsing(Bytes text) {
    if (rules.chargesForCopies()) {
      int cost = Numerals.costOfParsing(text);
      step(cost + cost / 2 + 8);
    }
  }

  /** Charges the steps for writing a number as text. */
  public final void chargeFormatting(double number) {
    int cost = Numerals.costOfFormatting(number);
    charge(cost >= Numerals.COST_OF_FRACTION ? 2L * cost : cost);
  }

  /**
   * Makes the rest of the run write this number with all of its digits, where Lua writes only 14.
   * It is a version or a fencing token, which must differ from the next one also as text.
   */
  public final void keepDigitsOf(long version) {
    if (version < Numerals.FIRST_SHORTENED || !rules.printsWholeVersions()) {
      return;
    }
    if (versions == null) {
      versions = new TreeSet<>();
    }
    if (versions.add((double) version)) {
      allocate(VERSION_BYTES);
    }
  }

  /** As {@link Numerals#format(double, int)}, but see {@link #keepDigitsOf}. */
  public final String format(double number, int precision) {
    return versions != null && versions.contains(number)
        ? Long.toString((long) number)
        : Numerals.format(number, precision);
  }

  /**
   * Takes memory off the budget. Called before the memory is allocated.
   *
   * @throws BudgetExceeded if there is not as much left
   */
  public final void allocate(long bytes) {
    if (bytes > Math.min(memory, largest)) {
      borrow(bytes);
    }
    memory -= bytes;
  }

  private void borrow(long needed) {
    long loan = needed > largest ? 0 : lender.applyAsLong(needed - memory);
    if (loan == 0) {
      memory = 0;
      throw BudgetExceeded.ofMemory();
    }
    limit += loan;
    memory += loan;
  }

  /** Gives back memory that nothing can refer to any more. */
  final void release(long bytes) {
    maxAllocated = maxAllocated();
    memory += bytes;
  }

  public final long maxSteps() {
    return maxSteps;
  }

  /** The steps that the run has taken so far. */
  public final long steps() {
    return maxSteps - steps - laterSteps;
  }

  /** The bytes that the run has allocated so far. */
  public final long allocated() {
    return limit - memory;
  }

  /** The greatest value that {@link #allocated} has had. */
  public final long maxAllocated() {
    return Math.max(maxAllocated, allocated());
  }

  /** Counts frames on the Java stack. A successful call needs a call of {@link #leave}. */
  public final void enter(int frames) {
    if (frames > depth) {
      throw LuaException.message("stack overflow");
    }
    depth -= frames;
  }

  final boolean isDeep() {
    return depth < reserve;
  }

  public final void leave(int frames) {
    depth += frames;
  }

  /** Called for each new table or function, after its memory was charged. */
  void made(Collector.Traced value) {}

  /** Numbers tables and functions in the order of their creation. */
  final int nextNumber() {
    return ++numbers;
  }
}
