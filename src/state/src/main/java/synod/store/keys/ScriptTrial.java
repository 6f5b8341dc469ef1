package synod.store.keys;

import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import synod.base.Bytes;
import synod.commands.Arguments;
import synod.commands.CalledCommands;
import synod.commands.CommandError;
import synod.commands.Refusal;
import synod.commands.Reply;
import synod.store.caches.Caches;
import synod.store.log.Answer;
import synod.store.log.AnswerCodec;
import synod.store.log.Command;
import synod.store.log.ScriptGrant;
import synod.store.scripts.GrantedCredit;
import synod.store.tables.LimitExceeded;
import synod.store.tables.MemoryBudget;
import synod.store.tables.ReadNeedsSlot;
import synod.store.tables.Tables;

/**
 * One run of a request with scripts on a frozen copy of the state. Any thread may run it, once. It
 * changes only the copy, so its outcome may depend on this replica's heap and on an operator.
 */
public final class ScriptTrial {
  /** The result of a trial that an operator has killed. */
  public static final Result KILLED =
      Result.of(
          End.FAILED,
          new Answer.Refused("ERR Script killed by user with SCRIPT KILL, so nothing has changed"));

  /** The trial checks the real heap each time its estimated memory has grown by this many bytes. */
  private static final long STEP_BYTES = 2 << 20;

  private final Keyspace keys;
  private final Supplier<Answer> request;
  private final Heap heap;
  private long nextHeapCheck;

  /** Set when the run is stopped from outside. The copy may then be inconsistent. */
  private @Nullable Result stop;

  /**
   * The heap of this replica. Any thread may call these functions.
   *
   * @param frozenBytes the memory that only the frozen state keeps by now
   * @param hasFree whether this many bytes are free. It may collect garbage to find out
   */
  public record Heap(LongSupplier frozenBytes, LongPredicate hasFree) {}

  /** How a trial has ended. */
  public enum End {
    /** It has exceeded a limit, or was killed. */
    FAILED,
    /** It has changed nothing, so its answer is that of the request. */
    ANSWERED,
    /** It has called a write, so the request has to run in the log. */
    WROTE
  }

  /**
   * The outcome and the cost of a trial.
   *
   * @param steps of its scripts
   * @param work of the whole request, as a slot counts it
   * @param heap the bytes that a slot needs for the same run
   */
  public record Result(
      End end, Answer answer, long steps, long work, long heap, CalledCommands called) {
    public static Result of(End end, Answer answer) {
      return new Result(end, answer, 0, 0, 0, new CalledCommands());
    }

    /**
     * Returns a grant for the measured cost plus a margin, since the state may change before the
     * command is applied.
     */
    public ScriptGrant grant() {
      return ScriptGrant.of(2 * steps + 1, heap + heap / 8);
    }
  }

  private ScriptTrial(Keyspace keys, Supplier<Answer> request, Heap heap) {
    this.keys = keys;
    this.request = request;
    this.heap = heap;
  }

  public static ScriptTrial ofRead(Arguments script, Keyspace frozen, Heap heap) {
    return new ScriptTrial(frozen, () -> new Answer.Replied(Calls.run(script, frozen)), heap);
  }

  public static ScriptTrial ofWrite(Command command, StagedSlot onCopy, Heap heap) {
    Keyspace keys = onCopy.keys();
    Supplier<Answer> request =
        () -> {
          Bytes answer = onCopy.runAlone(command);
          return AnswerCodec.decode(keys.rights().writes() ? AnswerCodec.DONE : answer);
        };
    return new ScriptTrial(keys, request, heap);
  }

  /**
   * Runs the trial. A failure is returned as a result, and never thrown.
   *
   * @param divisor the memory that is available to a trial is divided by this number
   * @param isKilled is polled about once a millisecond
   */
  public Result run(int divisor, BooleanSupplier isKilled) {
    MemoryBudget budget = keys.budget();
    nextHeapCheck = budget.maxBytes() / 4;
    budget.limitTo(Math.max(budget.maxBytes(), memoryWithoutCaches()) / divisor);
    budget.watchWith(
        new MemoryBudget.Watcher() {
          @Override
          public void grown(MemoryBudget slot) {
            check(isKilled);
          }

          @Override
          public void works(boolean isFirst) {
            check(isKilled);
          }
        });
    Result result = runToEnd();
    return stop == null ? result : stop;
  }

  /**
   * Returns the memory that a slot would have after evicting the caches, but at most half of the
   * heap that the state leaves free now.
   */
  private long memoryWithoutCaches() {
    long all = keys.limit().capacities().agreed().heap();
    long used = keys.tables().footprint();
    long fixed = Math.max(0, used - Caches.read(keys.tables()).spareBytes());
    return Math.min(keys.prices().heap().roomOfSlot(all, fixed), (all - used) / 2);
  }

  private Result runToEnd() {
    try {
      Answer answer = request.get();
      return result(keys.rights().writes() ? End.WROTE : End.ANSWERED, answer);
    } catch (CommandError error) {
      return Calls.withEffectiveLimit(error, keys)
          .refusal()
          .map(this::failure)
          .orElseGet(() -> result(End.ANSWERED, new Answer.Refused(error.text())));
    } catch (LimitExceeded limit) {
      return failure(limit.refusal());
    } catch (ReadNeedsSlot due) {
      return Result.of(End.ANSWERED, new Answer.Replied(Reply.NEEDS_SLOT));
    } catch (RuntimeException fault) {
      return result(End.FAILED, new Answer.Replied(Calls.fault(fault)));
    }
  }

  private Result failure(Refusal refusal) {
    keys.accounting().refused(refusal);
    return result(End.FAILED, new Answer.Refused(refusal.sentence()));
  }

  private Result result(End end, Answer answer) {
    long steps = keys.accounting().granted().map(GrantedCredit::extraSteps).orElse(0L);
    long needed = Math.max(memoryOfValues(), keys.budget().maxNeeded());
    return new Result(end, answer, steps, keys.work(), needed, keys.accounting().called());
  }

  /**
   * Returns the peak memory of the script's values, without the borrowed bytes that the slot's
   * budget already counts.
   */
  private long memoryOfValues() {
    return Math.min(
        keys.workingMemory(),
        keys.accounting().granted().map(GrantedCredit::peakMemory).orElse(0L));
  }

  private void check(BooleanSupplier isKilled) {
    if (stop == null && isKilled.getAsBoolean()) {
      stop = KILLED;
    } else if (stop == null && lacksHeap()) {
      stop = failure(LimitExceeded.ofHeap(keys.budget().maxBytes()).refusal());
    }
    if (stop != null) {
      throw LimitExceeded.ofSlot(); // no script can catch it
    }
  }

  /**
   * Whether the real heap is running out. No budget covers the leaves that the store and the trial
   * copy, or a slot that runs during the trial.
   */
  private boolean lacksHeap() {
    Tables copy = keys.tables();
    long copied = Math.min(copy.memory(), copy.edits() * keys.prices().heap().copiedPerItem());
    long values = keys.prices().credit().heapPerByte() * memoryOfValues();
    long estimate = heap.frozenBytes().getAsLong() + copied + values + keys.budget().maxNeeded();
    if (estimate < nextHeapCheck) {
      return false;
    }
    nextHeapCheck = estimate + STEP_BYTES;
    return !heap.hasFree().test(keys.prices().heap().minRoom());
  }
}
