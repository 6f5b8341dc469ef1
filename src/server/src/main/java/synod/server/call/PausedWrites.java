package synod.server.call;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.gateway.PiggybackedReads;
import synod.replica.api.ReplicatedStore;
import synod.store.log.Answer;
import synod.store.log.Answer.SessionAnswer;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * Sends the writes of clients to the log, and keeps those that had started before a {@code CLIENT
 * PAUSE} until it ends.
 *
 * <p>The log postpones such a write, and all later ones of this replica up to a {@link
 * Command.OfClients.Resume}. No write is sent while that is in flight. With its answer, all
 * postponed writes are back, and go on in their order.
 */
public final class PausedWrites {
  /** The answer to a numbered write whose predecessor has no outcome. */
  private static final Answer TOO_EARLY = new SessionAnswer.Refusal(SessionAnswer.Reason.TOO_EARLY);

  private final ReplicatedStore store;
  private final Predicate<Command> isPaused;
  private final Predicate<Connection> hasLeftInPause;
  private final SortedMap<Long, Write> held = new TreeMap<>();

  /** The connections with a write that waits for the end of the pause. */
  private final Set<Connection> paused = new HashSet<>();

  private long lastNumber;
  private boolean isResuming;

  private record Write(
      long number, Call call, Command command, PiggybackedReads reads, Consumer<Outcome> then) {}

  public PausedWrites(
      ReplicatedStore store, Predicate<Command> isPaused, Predicate<Connection> hasLeftInPause) {
    this.store = store;
    this.isPaused = isPaused;
    this.hasLeftInPause = hasLeftInPause;
  }

  /**
   * Writes a command, under the client's number if it has one. {@code then} gets one outcome, which
   * is never {@link Answer.Postponed#BY_PAUSE}.
   */
  public void write(Call call, Command command, PiggybackedReads reads, Consumer<Outcome> then) {
    offer(new Write(++lastNumber, call, command, reads, then));
  }

  private void offer(Write write) {
    Connection connection = write.call().connection();
    if ((!paused.isEmpty() && paused.contains(connection)) || isPaused.test(write.command())) {
      paused.add(connection);
      held.put(write.number(), write);
    } else if (isResuming) {
      held.put(write.number(), write);
    } else {
      var numbering = write.call().numbering();
      Command sent =
          numbering.isEmpty() ? write.command() : numbering.get().execute(write.command());
      store.write(sent, write.reads(), outcome -> returned(write, outcome));
    }
  }

  private void returned(Write write, Outcome outcome) {
    if (!(outcome instanceof Outcome.Done done && isPostponed(done.answer()))) {
      write.then().accept(outcome);
      return;
    }
    held.put(write.number(), write);
    if (!isResuming) {
      isResuming = true;
      store.write(new Command.OfClients.Resume(), this::resumed);
    }
  }

  private boolean isPostponed(Answer answer) {
    return Answer.Postponed.BY_PAUSE.equals(answer) || (isResuming && TOO_EARLY.equals(answer));
  }

  private void resumed(Outcome outcome) {
    isResuming = false;
    if (outcome instanceof Outcome.Done) {
      release();
    } else {
      refuseAll(outcome instanceof NotDone refusal ? refusal : NotDone.of(Cause.NO_QUORUM));
    }
  }

  /** Sends the writes that need not wait any more, and drops those whose clients have left. */
  public void release() {
    Set<Connection> left = new HashSet<>(paused);
    left.removeIf(hasLeftInPause.negate());
    for (Write write : takeAll()) {
      Connection connection = write.call().connection();
      if (left.contains(connection)) {
        connection.guarded(Guards.Guard.BLOCKED);
        connection.hasBlocked(Guards.Guard.BLOCKED);
        write.then().accept(NotDone.of(Cause.LEFT_IN_PAUSE));
      } else {
        offer(write);
      }
    }
  }

  public void refuseAll(NotDone refusal) {
    takeAll().forEach(write -> write.then().accept(refusal));
  }

  private List<Write> takeAll() {
    List<Write> all = List.copyOf(held.values());
    held.clear();
    paused.clear();
    return all;
  }
}
