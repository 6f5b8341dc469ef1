package synod.waiting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import synod.commands.Reply;
import synod.waiting.WaitingClient.Denied;

/**
 * The waits that have no reply yet, and the ways in which they end.
 *
 * <p>Invariant: a wait never ends while its attempt is on its way, since that may bring an element.
 */
final class OpenWaits {
  /** An error would end the workers of Celery and RQ. All libraries survive a closed connection. */
  static final Reply STOPPED = Reply.NOTHING;

  /** The same for a replica that gets no answer from a majority. */
  static final Reply CUT_OFF = Reply.NOTHING;

  static final Reply UNBLOCKED = new Reply.Failure("UNBLOCKED client unblocked via CLIENT UNBLOCK");

  private final WaitingLines lines;
  private final Timers timers;
  private final Map<WaitingClient, Waiter> all = new LinkedHashMap<>();
  private boolean isStopping;

  OpenWaits(WaitingLines lines, Timers timers) {
    this.lines = lines;
    this.timers = timers;
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  void add(Waiter waiter) {
    all.put(waiter.client(), waiter);
    lines.add(waiter);
  }

  /** Whether the client waits, and has no attempt on its way. */
  boolean isIdle(Waiter waiter) {
    return all.containsKey(waiter.client()) && !waiter.isTrying;
  }

  /** A recent state had nothing for the client. {@code logTime}: of the local state. */
  void beginTimeout(Waiter waiter, long logTime) {
    if (waiter.hasFoundNothing) {
      return;
    }
    waiter.hasFoundNothing = true;
    if (waiter.until() < Long.MAX_VALUE) {
      // A part of the present ms has passed, and a timeout must not come early.
      long left = waiter.until() - logTime + 1;
      waiter.timeout = Optional.of(timers.after(left, () -> stop(waiter, Reply.NO_ARRAY)));
    }
    stopIfLeft(waiter.client());
  }

  /** Ends the wait of a client that has left, unless the wait is ending for another reason. */
  void stopIfLeft(WaitingClient client) {
    Waiter waiter = all.get(client);
    if (waiter != null && waiter.end.isEmpty() && waiter.hasLeft()) {
      stop(waiter, Reply.NO_ARRAY);
    }
  }

  /** Answers a client that has no attempt on its way, unless it has its reply. */
  void end(Waiter waiter, Reply reply) {
    if (all.remove(waiter.client(), waiter)) {
      lines.remove(waiter);
      waiter.timeout.ifPresent(timers::cancel);
      waiter.client().answer(reply);
    }
  }

  /**
   * Ends a wait, after the attempt that is on its way. A queued attempt ends at once, and its
   * element is offered to the next client when its turn comes.
   */
  void stop(Waiter waiter, Reply reply) {
    waiter.end = Optional.of(reply);
    if (waiter.isQueued) {
      waiter.isQueued = false;
      lines.endAttempt(waiter, false);
    }
    if (!waiter.isTrying) {
      end(waiter, reply);
    }
  }

  /** Returns whether there was such a client. */
  boolean stopAll(Predicate<Waiter> which, Reply reply) {
    List<Waiter> stopped = all.values().stream().filter(which).toList();
    stopped.forEach(waiter -> stop(waiter, reply));
    return !stopped.isEmpty();
  }

  /** Ends the waits whose users may no longer run them. */
  void stopDenied() {
    for (Waiter waiter : List.copyOf(all.values())) {
      if (waiter.denial.isEmpty() && waiter.client().permission() instanceof Denied denied) {
        waiter.denial = Optional.of(denied.error());
        stop(waiter, denied.error());
      }
    }
  }

  /** The server stops. */
  void stopForGood() {
    isStopping = true;
    stopAll(waiter -> true, STOPPED);
  }

  boolean isStopping() {
    return isStopping;
  }
}
