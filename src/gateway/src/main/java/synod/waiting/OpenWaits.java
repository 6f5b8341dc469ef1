package synod.waiting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.waiting.WaitingClient.Denied;

/**
 * The waits that have no reply yet, and the ways in which they end.
 *
 * <p>Invariant: a wait never ends while its attempt is in flight, since that may bring an element.
 */
final class OpenWaits {
  /**
   * Closes the connection without a reply when the server stops. An error would end the workers of
   * Celery and RQ, whereas all libraries survive a closed connection.
   */
  static final Reply STOPPED = Reply.NOTHING;

  /** Closes the connection without a reply when this replica cannot reach a majority. */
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

  int size() {
    return all.size();
  }

  void add(Waiter waiter, List<Wait.Source> sources) {
    all.put(waiter.client(), waiter);
    lines.add(waiter, sources);
  }

  Optional<Waiter> find(WaitingClient client) {
    return Optional.ofNullable(all.get(client));
  }

  List<Waiter> matching(Predicate<Waiter> which) {
    return all.values().stream().filter(which).toList();
  }

  /** Whether the client waits, and has no attempt in flight. */
  boolean isIdle(Waiter waiter) {
    return all.containsKey(waiter.client()) && !waiter.isTrying;
  }

  /**
   * Starts the client's timeout, once an up-to-date state had no data for it. {@code logTime} is
   * the time of the local state.
   */
  void beginTimeout(Waiter waiter, long logTime) {
    if (waiter.hasFoundNothing) {
      return;
    }
    waiter.hasFoundNothing = true;
    if (waiter.until() < Long.MAX_VALUE) {
      // Add 1 ms, because part of the current ms has passed and a timeout must not fire early.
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

  /** Answers a client, unless it has been answered already. It must have no attempt in flight. */
  void end(Waiter waiter, Reply reply) {
    if (all.remove(waiter.client(), waiter)) {
      lines.remove(waiter);
      waiter.timeout.ifPresent(timers::cancel);
      waiter.client().answer(reply);
    }
  }

  /**
   * Ends a wait with this reply. If an attempt is in flight, the wait ends only when that attempt
   * has its outcome. An attempt that is still queued in the {@link AttemptWindow} is cancelled at
   * once. When it reaches the head of that queue, the element reserved for it goes to the next
   * client.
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

  /** Ends the matching waits with this reply, and returns whether there were any. */
  boolean stopAll(Predicate<Waiter> which, Reply reply) {
    List<Waiter> stopped = matching(which);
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

  /** Ends all waits, because the server is shutting down. */
  void stopForGood() {
    isStopping = true;
    stopAll(waiter -> true, STOPPED);
  }

  boolean isStopping() {
    return isStopping;
  }
}
