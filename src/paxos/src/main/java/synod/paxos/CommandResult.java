package synod.paxos;

import java.util.List;
import synod.base.Bytes;
import synod.base.Clearing;
import synod.base.Emitted;

/**
 * The answer to one command, which (session, number) identifies.
 *
 * @param work the cost of the command, in script steps; 0 if it was at most {@link #MIN_WORK}
 * @param clearings what the command has done to whole databases, for the audit log
 * @param emitted its messages, and its notifications if this replica collects them
 */
public record CommandResult(
    long session,
    long number,
    Bytes answer,
    long work,
    List<Clearing> clearings,
    List<Emitted> emitted) {
  /**
   * Work up to this many steps is not reported, because it does not delay other commands
   * noticeably.
   */
  public static final long MIN_WORK = 10_000;

  public CommandResult(long session, long number, Bytes answer, long work) {
    this(session, number, answer, work, List.of(), List.of());
  }

  public CommandResult(long session, long number, Bytes answer) {
    this(session, number, answer, 0);
  }

  /**
   * Marks a command as deferred: the slot had no budget left for it, or for later commands of its
   * session.
   */
  public static CommandResult deferred(long session, long number) {
    return new CommandResult(session, number, Bytes.EMPTY);
  }

  public CommandResult withWork(long steps) {
    return steps > MIN_WORK
        ? new CommandResult(session, number, answer, steps, clearings, emitted)
        : this;
  }

  public CommandResult with(List<Clearing> done, List<Emitted> messages) {
    return done.equals(clearings) && messages.equals(emitted)
        ? this
        : new CommandResult(session, number, answer, work, done, messages);
  }

  /**
   * Returns the work plus one step for each 8 bytes of the answer, or 0 up to {@link #MIN_WORK}.
   */
  public long cost() {
    long steps = work + answer.size() / 8;
    return steps > MIN_WORK ? steps : 0;
  }

  /**
   * Returns whether the command was {@linkplain #deferred deferred}. It then has no answer, and has
   * to be sent again.
   */
  public boolean wasDeferred() {
    return answer.size() == 0;
  }
}
