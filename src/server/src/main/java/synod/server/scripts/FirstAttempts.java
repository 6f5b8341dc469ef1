package synod.server.scripts;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import synod.acl.Rights;
import synod.commands.table.RedisCommands;
import synod.commands.usage.Category;
import synod.commands.usage.RedisCommand;
import synod.commands.usage.Usage;
import synod.store.log.Outcome.Cause;
import synod.transport.EventLoop;

/**
 * Decides the budget of each first attempt, and so bounds the work that endless scripts waste in
 * the log.
 *
 * <p>A first attempt normally gets the full budget. A token bucket holds one such budget. An
 * attempt that exceeds it empties the bucket, until a trial shows that its script ends, or for
 * {@link #REFILL}. Meanwhile only scripts that are known to be ordinary get the full budget. The
 * others get the small one, and enter the log one at a time.
 *
 * <p>They cannot wait for that before they start. Any number of them may be in flight when the
 * first one exceeds its budget, and the log postpones them all.
 */
final class FirstAttempts {
  /**
   * Together with the steps that each call adds, this is enough for about 15,000 simple commands.
   */
  private static final long MIN_STEPS = 500_000;

  /** Enough for about 100,000 simple commands. */
  private static final long MAX_STEPS = 25_000_000;

  static final Duration REFILL = Duration.ofSeconds(30);

  /** After a small budget was wasted, the log serves other commands for about as long. */
  private static final Duration PAUSE = Duration.ofMillis(20);

  private static final List<Usage> WRITES =
      RedisCommands.all().stream()
          .map(RedisCommand::usage)
          .filter(usage -> usage.isIn(Category.WRITE) && !usage.isIn(Category.SCRIPTING))
          .toList();

  private final EventLoop loop;
  private final ScriptQueue<ScriptWrite> queue;

  /** Saves a search of all commands for each script. */
  private final Map<Rights, Boolean> writers = new WeakHashMap<>();

  private long emptyUntil;
  private @Nullable ScriptWrite emptiedBy;
  private boolean isInFlight;

  FirstAttempts(EventLoop loop, IntSupplier freeConnections) {
    this.queue = new ScriptQueue<>(freeConnections);
    this.loop = loop;
    this.emptyUntil = loop.now();
  }

  /**
   * Returns the steps of a first attempt: 0 for the small budget, or else the full one.
   *
   * <p>The full budget is twice the script's longest run. An endless loop of {@code SCAN} would
   * hold up replicas that share their cores for seconds, if it got the maximum at once. After a run
   * that no first attempt can cover, the script starts from the minimum, since it would only waste
   * more.
   *
   * @param limit the steps that a command may take
   */
  long steps(ScriptRecord script, Rights rights, long limit) {
    if (mustQueue(script) || !mayWrite(rights)) {
      return 0;
    }
    boolean isCovered = script.lastSteps() <= Math.min(MAX_STEPS, limit);
    return isCovered && raisesBudget(script)
        ? Math.min(MAX_STEPS, 2 * script.maxSteps())
        : MIN_STEPS;
  }

  /** Whether the script has needed so much that its full budget exceeds that of a new one. */
  static boolean raisesBudget(ScriptRecord script) {
    return 2 * script.maxSteps() > MIN_STEPS;
  }

  /** A user that may only read must not be able to hold up the writes. */
  private boolean mayWrite(Rights rights) {
    return rights.areUnlimited()
        || writers.computeIfAbsent(rights, each -> each.allowAWrite(WRITES));
  }

  boolean mustQueue(ScriptRecord script) {
    return switch (script.standing()) {
      case ORDINARY -> false;
      case UNKNOWN, LONG -> loop.now() - emptyUntil < 0;
      case FAILED -> true;
    };
  }

  /** An attempt has exceeded its budget, and was undone. */
  void wasted(ScriptWrite attempt) {
    if (loop.now() - emptyUntil >= 0) {
      emptiedBy = attempt;
      emptyUntil = loop.now() + REFILL.toNanos();
    }
  }

  /** A script that has ended by itself has done more work than it has wasted, and gets a refund. */
  void settle(ScriptWrite attempt, boolean hasEnded) {
    if (attempt.equals(emptiedBy)) {
      emptiedBy = null;
      emptyUntil = hasEnded ? loop.now() : emptyUntil;
    }
  }

  void add(ScriptWrite write) {
    queue.add(write);
    sendNext();
  }

  void giveUpAbandoned() {
    queue
        .removeAll(ScriptWrite::hasClientLeft)
        .forEach(write -> write.refuse(Cause.SCRIPT_DROPPED));
  }

  private void sendNext() {
    queue.dropAbandoned();
    if (!isInFlight && !queue.isEmpty()) {
      isInFlight = true;
      ScriptWrite write = queue.poll().orElseThrow();
      write.send(0, () -> loop.after(write.needsTrial() ? PAUSE : Duration.ZERO, this::returned));
    }
  }

  private void returned() {
    isInFlight = false;
    sendNext();
  }
}
