package synod.client;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import synod.client.RespSocket.Failure;

/**
 * The requests that have no outcome yet, and what each of them gets. The lock of {@link
 * RequestSender} guards all but {@link #settle}.
 */
final class OpenRequests {
  private final long timeout;

  /** In the order of their arrival, and thus of their deadlines. */
  private final Set<PendingRequest> open = new LinkedHashSet<>();

  /** What is to be done outside of all locks: completing futures, which runs foreign code. */
  private final Queue<Runnable> outcomes = new ConcurrentLinkedQueue<>();

  private String problem = "no replica could be reached";

  /** {@code timeout}: what each request has until its deadline, in nanoseconds. */
  OpenRequests(long timeout) {
    this.timeout = timeout;
  }

  /** A copy, so that the caller may end some of them. */
  List<PendingRequest> all() {
    return List.copyOf(open);
  }

  void add(PendingRequest request) {
    open.add(request);
  }

  boolean contains(PendingRequest request) {
    return open.contains(request);
  }

  /** The lowest number of a command without an outcome, or else {@code last}. */
  long lowestNumber(long last) {
    for (PendingRequest request : open) {
      if (request.isCommand && request.number > 0) {
        return request.number;
      }
    }
    return last;
  }

  // ---------------------------------------------------------------- outcomes

  void end(PendingRequest request, Object reply) {
    open.remove(request);
    if (reply instanceof Failure failure) {
      outcomes.add(() -> request.reply.completeExceptionally(exception(request, failure)));
    } else {
      outcomes.add(() -> request.reply.complete(reply));
    }
  }

  /**
   * The session forgets answers that are large or old, also those of commands that were done. A
   * client that may not use sessions any more does not learn what became of an earlier copy.
   */
  private static SynodException exception(PendingRequest request, Failure failure) {
    // A denial of the carried command is in the log, and final.
    boolean mayNotAsk =
        failure.is(ErrorCode.NOAUTH)
            || failure.is(ErrorCode.DENIED)
            || (failure.is(ErrorCode.NOPERM) && failure.names("synod|do"));
    return failure.is(ErrorCode.ANSWERLOST)
            || failure.is(ErrorCode.FORGOTTEN)
            || (mayNotAsk && request.isCommand && request.timesSent > 1)
        ? new UnknownOutcomeException(failure.text())
        : new NotDoneException(failure);
  }

  /** What the last connection has failed with. Requests that fail tell it. */
  void setProblem(String text) {
    problem = text;
  }

  void fail(PendingRequest request, String reason) {
    open.remove(request);
    String message = reason + "; " + problem;
    SynodException outcome =
        request.isCommand && request.timesSent > 0
            ? new UnknownOutcomeException(message)
            : new NotDoneException(message);
    outcomes.add(() -> request.reply.completeExceptionally(outcome));
  }

  /**
   * Fails the requests that are older than the timeout.
   *
   * @param reachable after so long it is clear that no replica can be reached
   */
  void expire(long now, long reachable) {
    long allowed = Math.min(timeout, reachable);
    String reason =
        reachable == Long.MAX_VALUE ? "no answer within " : "no replica can be reached within ";
    for (PendingRequest request : all()) {
      if (now - (request.deadline - timeout) < allowed) {
        return;
      }
      fail(request, reason + TimeUnit.NANOSECONDS.toMillis(allowed) + " ms");
    }
  }

  /** Completes the futures of all requests that have an outcome. */
  void settle() {
    for (Runnable next = outcomes.poll(); next != null; next = outcomes.poll()) {
      next.run();
    }
  }
}
