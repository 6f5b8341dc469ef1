package synod.client.core;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.client.core.Replies.Failure;

/**
 * Gives each request one outcome within the timeout. Until then it sends the request again on each
 * new connection, and after each {@code BUSY}.
 *
 * <p>Only a window of requests is in flight, and the others wait here. Renewals ignore the window.
 *
 * <p>Each command names the one before it, so the store refuses all that follow a refused one. Once
 * their replies have come, they are sent again in order. Renewals have a session of their own.
 */
final class Requests {
  static final long RETRY = 50 * Timers.MILLISECOND;

  private static final int MAX_IN_FLIGHT = 1024;
  private static final long MAX_BYTES_IN_FLIGHT = 2 << 20;

  /** Time enough for replicas that start together with the application. */
  private static final long UNREACHABLE_TIMEOUT = 5 * Timers.SECOND;

  private final Timers timers;
  private final Session session;
  private final Timers.Timer delay;
  private final ReplySizes replySizes = new ReplySizes();
  private final long timeout;

  /** In the order of their submission, and thus of their deadlines. */
  private final Set<Request> open = new LinkedHashSet<>();

  private final NavigableSet<Request> unsent = new TreeSet<>(Request.SENDING_ORDER);

  /** How many open requests have each {@link Request#maxSilence}. */
  private final NavigableMap<Long, Integer> silences = new TreeMap<>();

  private Link link;
  private long lastId;

  /** The requests in the window, and their bytes with those of their replies. */
  private int inFlight;

  private long bytesInFlight;
  private long disconnects;
  private boolean isClosed;

  /** A command was refused. Nothing leaves until the window is empty, and the delay is over. */
  private boolean isDraining;

  private boolean isDelayed;

  /**
   * One sending of a request. After {@link #moveTo}, two copies can be in flight.
   *
   * @param connection the value of {@link #disconnects}
   * @param at by the monotonic clock
   * @param notBefore the {@link Request#sentAt} that holds for the reply to this copy
   */
  private record Copy(Link link, long connection, long at, long notBefore) {}

  Requests(Link link, Timers timers, long timeout) {
    this.link = link;
    this.timers = timers;
    this.timeout = timeout;
    this.delay = timers.timer(() -> isDelayed = false);
    this.session = new Session(link, timers, this::denyCommands);
  }

  /** The request leaves at the end of this step, or later. */
  Request submit(Request request) {
    if (isClosed) {
      request.listener.accept(Outcome.closed());
      return request;
    }
    request.id = ++lastId;
    request.submittedAt = timers.now();
    open.add(request);
    unsent.add(request);
    silences.merge(request.maxSilence, 1, Integer::sum);
    return request;
  }

  /** Sends no further copy of a request, and drops its outcome. Returns whether it was open. */
  boolean withdraw(Request request) {
    if (!open.remove(request)) {
      return false;
    }
    unsent.remove(request);
    session.acknowledge(request);
    silences.merge(request.maxSilence, -1, Integer::sum);
    silences.remove(request.maxSilence, 0);
    return true;
  }

  /** Repeats the open requests on another link. A result on the former one still counts. */
  void moveTo(Link next) {
    link = next;
    session.moveTo(next);
    disconnected();
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  void afterOpenOnes(Runnable task) {
    afterAllUpTo(lastId, task);
  }

  private void afterAllUpTo(long id, Runnable task) {
    if (open.isEmpty() || open.iterator().next().id > id) {
      task.run();
    } else {
      timers.after(Timers.MILLISECOND, () -> afterAllUpTo(id, task));
    }
  }

  /** How long the most urgent request lets a replica be silent. */
  long maxSilence() {
    return silences.isEmpty() ? Long.MAX_VALUE : silences.firstKey();
  }

  // ---------------------------------------------------------------- sending

  void flush() {
    isDraining &= isDelayed || inFlight > 0;
    while (link.isReady() && !unsent.isEmpty() && !isDraining) {
      Request next = unsent.first();
      next.replyBytes = replySizes.expected(next);
      if (next.mayHaveEffect() && !session.has(next)) {
        end(next, new Outcome.Unknown("the session has ended"));
      } else if (fitsWindow(next) && (!next.kind.isNumbered || session.confirm())) {
        send(next);
      } else {
        return;
      }
    }
  }

  private boolean fitsWindow(Request request) {
    boolean lacksNumber = request.kind.isNumbered && !session.fits(request);
    return request.kind.isRenewal()
        || (inFlight < MAX_IN_FLIGHT && bytesInFlight < MAX_BYTES_IN_FLIGHT && !lacksNumber);
  }

  private void send(Request request) {
    unsent.remove(request);
    if (!request.mayHaveEffect()) {
      request.sentAt = timers.elapsed();
    }
    request.copies++;
    countInFlight(request, 1);

    boolean follows = request.kind == Request.Kind.COMMAND;
    Copy copy = new Copy(link, disconnects, timers.now(), request.sentAt);
    link.send(
        request.kind.isNumbered ? session.numbered(request, follows) : request.words,
        reply -> answered(request, copy, reply));
  }

  private void countInFlight(Request request, int sign) {
    if (!request.kind.isRenewal()) {
      inFlight += sign;
      bytesInFlight += sign * (request.bytes + request.replyBytes);
    }
  }

  void storeReplaced() {
    session.forget();
  }

  void disconnected() {
    disconnects++;
    inFlight = 0;
    bytesInFlight = 0;
    isDraining = false;
    session.unconfirm();
    for (Request request : open) {
      request.busySince = Long.MAX_VALUE;
      if (request.copies > 0) {
        unsent.add(request);
      }
    }
  }

  // ---------------------------------------------------------------- replies

  private void answered(Request request, Copy copy, Object reply) {
    boolean isLatest = copy.connection == disconnects;
    if (isLatest) {
      countInFlight(request, -1);
    }
    replySizes.record(request, reply);
    if (!open.contains(request) || (!isLatest && reply instanceof Failure)) {
      return;
    }
    if (reply instanceof Failure failure && failure.asksForRetry()) {
      retryLater(request, failure);
    } else if (reply instanceof Failure failure && failure.is("EXPIRED")) {
      request.copies--;
      if (session.has(request)) {
        session.forget();
      }
      unsent.add(request);
    } else if (request.kind == Request.Kind.QUERY && hasOvertakenACommand(request)) {
      unsent.add(request);
    } else {
      copy.link.served(request, timers.now() - copy.at);
      end(request, request.outcomeOf(reply, copy.notBefore));
    }
  }

  /** A read must see the write before it, also if that one waits to be sent again. */
  private boolean hasOvertakenACommand(Request query) {
    Request earlier = unsent.lower(query);
    return earlier != null && !earlier.kind.isRenewal();
  }

  private void retryLater(Request request, Failure failure) {
    boolean isCommand = request.kind == Request.Kind.COMMAND;
    if (isCommand && isDraining) {
      unsent.add(request); // the refusal of the first one explains it
      return;
    }
    request.busySince = Math.min(request.busySince, timers.now());
    if (link.isAtFormerMember()
        || timers.now() - request.busySince > link.allowedSilence(request.maxSilence)) {
      link.drop(Connection.Fault.SILENT, failure.text());
      return;
    }
    link.note(failure.text());
    if (isCommand) {
      unsent.add(request);
      isDraining = true;
      isDelayed = true;
      delay.start(RETRY);
    } else {
      long connection = disconnects;
      timers.after(RETRY, () -> retry(request, connection));
    }
  }

  private void retry(Request request, long connection) {
    if (connection == disconnects && open.contains(request)) {
      unsent.add(request);
    }
  }

  // ---------------------------------------------------------------- outcomes

  private void end(Request request, Outcome outcome) {
    if (withdraw(request)) {
      request.listener.accept(outcome);
    }
  }

  private void giveUp(Request request, Outcome notDone) {
    end(request, request.mayHaveEffect() ? new Outcome.Unknown(notDone.reason()) : notDone);
  }

  private void denyCommands(Failure denial) {
    for (Request request : List.copyOf(unsent)) {
      if (request.kind.isNumbered) {
        giveUp(request, new Outcome.Refused(denial));
      }
    }
  }

  /**
   * Ends the requests that have taken too long. If the settings seem wrong, that is soon. But a
   * client that was connected before waits for the whole timeout.
   */
  void expire() {
    Diagnosis diagnosis = link.diagnosis();
    boolean isUnreachable = diagnosis.wasNeverReachable();
    long allowed = isUnreachable ? Math.min(timeout, UNREACHABLE_TIMEOUT) : timeout;
    while (!open.isEmpty() && timers.now() - open.iterator().next().submittedAt >= allowed) {
      String reason =
          (isUnreachable ? "no replica can be reached within " : "no answer within ")
              + allowed / Timers.MILLISECOND
              + " ms"
              + diagnosis.details();
      giveUp(open.iterator().next(), new Outcome.NotDone(reason, diagnosis.wasNeverAdmitted()));
    }
  }

  /** Ends the open requests and the session. {@code then} needs the answer of the replica. */
  void close(Runnable then) {
    if (!isClosed) {
      isClosed = true;
      List.copyOf(open).forEach(request -> giveUp(request, Outcome.closed()));
      session.close(then);
    }
  }
}
