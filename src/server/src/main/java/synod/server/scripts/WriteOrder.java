package synod.server.scripts;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import synod.server.call.Connection;
import synod.store.log.Outcome.Cause;

/**
 * The writes of one connection, from a script until all have their outcomes.
 *
 * <ol>
 *   <li>All writes in flight have the same generation. So the log postpones all that follow a
 *       postponed one.
 *   <li>After that, none is sent until all have returned.
 *   <li>A write in the queue of {@link FirstAttempts} or in a trial is the only active one.
 * </ol>
 */
final class WriteOrder {
  private static final Comparator<ScriptWrite> BY_NUMBER =
      Comparator.comparingLong(write -> write.number);

  private final ScriptWrites shared;
  private final Connection connection;
  private final Queue<ScriptWrite> waiting = new PriorityQueue<>(1, BY_NUMBER);
  private long lastNumber;
  private long generation;
  private int active;
  private boolean isAbandoned;

  /** No further write starts while any is active. */
  private boolean isHeld;

  /** A refusal calls back at once. */
  private boolean isAdvancing;

  WriteOrder(ScriptWrites shared, Connection connection) {
    this.shared = shared;
    this.connection = connection;
  }

  void add(ScriptWrite.Started write) {
    waiting.add(new ScriptWrite(write, ++lastNumber, this, shared));
    advance();
  }

  void postponed(ScriptWrite write) {
    waiting.add(write);
    isHeld = true;
    ended();
  }

  /** Whether the log has postponed an earlier write, which has not been sent again yet. */
  boolean hasPostponedBefore(ScriptWrite write) {
    return !waiting.isEmpty() && waiting.element().number < write.number;
  }

  /** The writes that wait are not sent. */
  void abandon() {
    isAbandoned = true;
  }

  void ended() {
    active--;
    advance();
  }

  private void advance() {
    if (isAdvancing) {
      return;
    }
    isAdvancing = true;
    while (!waiting.isEmpty() && (active == 0 || !(isHeld || waiting.element().runsAlone()))) {
      start(waiting.remove());
    }
    isAdvancing = false;
    if (active == 0) {
      shared.forget(connection);
    }
  }

  private void start(ScriptWrite write) {
    generation = active++ == 0 ? shared.generation() : generation;
    isHeld = write.runsAlone();
    if (shared.retries.join(write)) {
      isHeld = true;
    } else if (write.needsTrial()) {
      write.obtainGrant();
    } else if (isAbandoned || connection.state().isClosed()) {
      write.refuse(Cause.SCRIPT_DROPPED);
    } else if (isHeld) {
      shared.firstAttempts.add(write);
    } else {
      write.send(generation, () -> {});
    }
  }
}
