package synod.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import synod.client.core.ClientCore;
import synod.client.core.LockTerms;
import synod.client.core.Outcome;
import synod.client.core.Participant;
import synod.client.core.Wait;

/**
 * Lets a fixed number of members begin a computation together, and end it together. Each object is
 * one member. After {@link #leave} it can enter the next round.
 *
 * <p>A round has exactly the given number of members, and further ones wait for the next round. A
 * member that has died, or was cut off for its time to live, counts as gone. If a round has counted
 * it before, it still passes when it returns, unless another round has opened or a day has passed.
 *
 * <p>The waits continue during an outage, and while the store is full. They fail only if the client
 * is closed, or for a mistake such as a missing permission. To give up, cancel the future. If a
 * round has just counted a member that gives up, the others go on as if it had entered and left.
 */
public final class DoubleBarrier {
  /** Each member follows the entries of all others. */
  private static final int MAX_MEMBERS = 1_000;

  private final Context context;
  private final LockTerms terms;
  private final int members;

  /** Used only inside a step. */
  private Optional<Participant> participant = Optional.empty();

  DoubleBarrier(Context context, LockTerms terms, int members) {
    if (members < 1 || members > MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "a double barrier needs 1 to " + MAX_MEMBERS + " members, not " + members);
    }
    this.context = context;
    this.terms = terms;
    this.members = members;
  }

  /**
   * Waits until all members of a round have entered. The future fails with a {@link
   * NotDoneException} if this member has entered before, and has not left.
   */
  public CompletableFuture<Void> enter() {
    return enter(Long.MAX_VALUE, _ -> null);
  }

  /**
   * Waits like {@link #enter()}, but only until the timeout. Even with a shorter timeout, it waits
   * up to a second for the store to answer whether this member completes a round.
   *
   * @return false if the time is over. The member has then withdrawn
   */
  public CompletableFuture<Boolean> enter(Duration timeout) {
    return enter(TimeUnit.NANOSECONDS.convert(timeout), Boolean.class::cast);
  }

  /**
   * Waits until all members of this round have left or died. A member that is not inside waits for
   * nobody, and its open {@link #enter} fails.
   */
  public CompletableFuture<Void> leave() {
    return leave(Long.MAX_VALUE, _ -> null);
  }

  /**
   * Waits like {@link #leave()}, but only until the timeout. Even with a shorter timeout, it waits
   * up to a second for the store to answer whether the others have left.
   *
   * @return false if the time is over. This member has left in either case
   */
  public CompletableFuture<Boolean> leave(Duration timeout) {
    return leave(TimeUnit.NANOSECONDS.convert(timeout), Boolean.class::cast);
  }

  private <T> CompletableFuture<T> enter(long nanos, Function<Object, T> conversion) {
    return WaitFuture.of(context, (core, listener) -> enter(core, nanos, listener), conversion);
  }

  private Runnable enter(ClientCore core, long nanos, Consumer<Outcome> listener) {
    if (participant.filter(Participant::isMember).isPresent()) {
      String reason = "this member has entered the barrier " + terms.name() + ", and has not left";
      listener.accept(new Outcome.NotDone(reason, true));
      return () -> {};
    }
    Participant next = core.recipes().participant(terms, members);
    participant = Optional.of(next);
    Wait wait = next.enter(listener).endingAfter(nanos);
    return () -> {
      wait.giveUp();
      next.close();
    };
  }

  private <T> CompletableFuture<T> leave(long nanos, Function<Object, T> conversion) {
    return WaitFuture.of(context, (core, listener) -> leave(core, nanos, listener), conversion);
  }

  private Runnable leave(ClientCore core, long nanos, Consumer<Outcome> listener) {
    Participant last = participant.orElseGet(() -> core.recipes().participant(terms, members));
    participant = Optional.empty();
    return last.leave(listener).endingAfter(nanos)::giveUp;
  }
}
