package synod.server.auth;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import synod.commands.usage.Trait;
import synod.commands.usage.Usage.Kind;
import synod.diagnostics.TakeoverOutcome;
import synod.replica.api.Administration;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Hold;
import synod.server.call.StoreEvents;
import synod.server.call.WaitReason;
import synod.store.log.Outcome;

/**
 * Holds commands back until this replica has caught up after its start. Until then, it may not know
 * that a user was deleted, or that there is a password now. Commands that need no other replica run
 * at once, since an operator needs them when too few replicas run.
 *
 * <p>The hold also lasts while a leader of the last release keeps the log below {@link
 * synod.base.Level#OLDEST_SPOKEN}. A voter then takes over, and its first no-op raises the level.
 */
public final class StartupHold implements Hold {
  private static final Outcome OLD_LEVEL = Outcome.NotDone.of(Outcome.Cause.OLD_LEVEL);
  private static final Duration TAKEOVER_RETRY = Duration.ofSeconds(1);

  private final ReplicatedStore store;
  private final Administration replica;
  private final StoreEvents events;
  private final Runnable ended;
  private Consumer<Runnable> lastStep = Runnable::run;
  private boolean isDone;
  private Optional<Failure> failure = Optional.empty();
  private boolean isReading;

  /** A failed attempt. It settles all requests that had arrived when it began. */
  private record Failure(long beganAt, Outcome outcome) {
    boolean settles(Call call) {
      return call.arrivedAt() - beganAt <= 0;
    }
  }

  /**
   * @param ended is called after each attempt, on the event loop
   */
  public StartupHold(
      ReplicatedStore store, Administration replica, StoreEvents events, Runnable ended) {
    this.events = events;
    this.store = store;
    this.replica = replica;
    this.ended = ended;
  }

  /** Sets a step that follows the catch-up. The hold ends when the step runs its argument. */
  public void endAfter(Consumer<Runnable> step) {
    lastStep = step;
  }

  public boolean isDone() {
    return isDone;
  }

  @Override
  public WaitReason reasonToWait(Call call) {
    if (admits(call)) {
      return WaitReason.NONE;
    }
    // Catching up may outlast the timeout of a client, and Valkey refuses requests while it loads.
    // But only a request repeats a failed attempt, so the replica may be healthy by then.
    boolean isStarting = failure.isEmpty() || replica.leader().isEmpty();
    return isStarting ? WaitReason.STARTUP : WaitReason.SHORT_HOLD;
  }

  private boolean admits(Call call) {
    if (isDone || needsNoOther(call) || failureOf(call).isPresent()) {
      return true;
    }
    // A replica that serves no client refuses at once, and a running connection is not woken.
    return tryAgain() || failureOf(call).isPresent();
  }

  private static boolean needsNoOther(Call call) {
    return call.kind() == Kind.LOCAL || call.has(Trait.PASSES_CATCH_UP);
  }

  /** If {@code MULTI} were refused, the commands after it in a pipeline could run one by one. */
  @Override
  public Optional<Outcome> refusal(Call call) {
    return isDone || needsNoOther(call) || call.is(0, "multi") || call.is(0, "discard")
        ? Optional.empty()
        : failureOf(call);
  }

  private Optional<Outcome> failureOf(Call call) {
    return failure.filter(last -> last.settles(call)).map(Failure::outcome);
  }

  /** Confirms that this replica is up to date, unless a confirmation is in flight. */
  public boolean tryAgain() {
    if (isReading || isDone) {
      return isDone;
    }
    isReading = true;
    confirm(events.loop().now());
    return isDone;
  }

  private void confirm(long beganAt) {
    store.read(events.after(outcome -> read(outcome, beganAt)));
  }

  private void read(Outcome outcome, long beganAt) {
    if (outcome instanceof Outcome.Done) {
      lastStep.accept(() -> end(outcome, beganAt));
    } else if (outcome.equals(OLD_LEVEL) && isVoter()) {
      replica.lead(takeover -> events.loop().post(() -> tookOver(takeover, beganAt)));
    } else {
      end(outcome, beganAt);
    }
  }

  private boolean isVoter() {
    return replica.members().voters().replicas().contains(replica.self());
  }

  /** A takeover can fail for a moment, for example until the peers have admitted the acceptor. */
  private void tookOver(TakeoverOutcome takeover, long beganAt) {
    if (takeover instanceof TakeoverOutcome.Done) {
      confirm(beganAt);
    } else {
      end(OLD_LEVEL, beganAt);
      var _ = events.loop().after(TAKEOVER_RETRY, this::tryAgain);
    }
  }

  private void end(Outcome outcome, long beganAt) {
    isReading = false;
    isDone = outcome instanceof Outcome.Done;
    failure = Optional.of(new Failure(beganAt, outcome));
    ended.run();
  }
}
