package synod.store.keys;

import synod.base.Bytes;
import synod.base.Rules;
import synod.store.tables.LimitExceeded;
import synod.store.tables.Undo;

/**
 * The memory that the commands of one slot take for their output: replies, messages, and lists of
 * changes. A few bytes of a script can make megabytes of these.
 *
 * <p>Only commands that can be undone are refused. The output of any other command is about as
 * large as its request.
 */
final class OutputMemory {
  private final Undo undo;
  private final Rules rules;
  private long used;
  private long usedBeforeCommand;

  OutputMemory(Undo undo, Rules rules) {
    this.undo = undo;
    this.rules = rules;
  }

  void beginCommand() {
    usedBeforeCommand = used;
  }

  /**
   * Counts an answer twice in the slot's budget, because the gateway decodes it while the slot
   * still holds it.
   */
  void takeAnswer(Bytes answer) {
    undo.budget().hold(answer.size());
    take(answer.size() - 1);
  }

  /** Counts some bytes, before they are allocated if possible. */
  void take(long bytes) {
    used += bytes;
    undo.budget().hold(bytes);
    if (undo.isActive()) {
      undo.addCharged(rules.prices().heap().change(), 0, () -> used -= bytes);
      if (used > undo.maxBytes()) {
        boolean isAlone = rules.takesLargeCommands() && used - usedBeforeCommand > undo.maxBytes();
        throw isAlone ? undo.tooLarge() : LimitExceeded.ofSlot();
      }
    }
  }

  long used() {
    return used;
  }

  /** Returns an action that resets the count to its current value. */
  Runnable mark() {
    long last = used;
    return () -> used = last;
  }
}
