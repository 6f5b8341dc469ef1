package synod.server.call;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import synod.base.Emitted;
import synod.gateway.Pipeline;
import synod.transport.EventLoop;

/** The connection of a client, as commands see it. */
public interface Connection {
  Client client();

  /** The thread that owns this connection. */
  EventLoop loop();

  /** The reads of the store that have no reply yet. */
  Pipeline pipeline();

  /** Created on first use, since most clients never subscribe. */
  ClientSubscriptions subscriptions();

  boolean isSubscriber();

  /** Answers a write with these messages: at once, unless subscribers have fallen behind. */
  void answerPublisher(List<Emitted> messages, Runnable answer);

  /** The time of the last socket read. Every request parsed so far had arrived by then. */
  long readAt();

  /** How many clients had left this replica when the socket was last read. */
  long departuresAtRead();

  Client.Traffic traffic();

  /** Appends its line of CLIENT LIST, without the line break. */
  void describe(StringBuilder to);

  default String describe() {
    StringBuilder line = new StringBuilder();
    describe(line);
    return line.toString();
  }

  /** Thread-safe, so that a worker can skip the work for a client that has gone. */
  ConnectionState state();

  /** Records that a guard acts on this connection. A repeat by the same guard is not counted. */
  void guarded(Guards.Guard guard);

  /**
   * A started request is about to be answered after it has waited in vain, for a key or a quorum.
   * If the client has left, the guard drops the requests behind it.
   */
  void hasBlocked(Guards.Guard guard);

  /** The requests that have no reply yet, started or not. */
  Stream<Call> unanswered();

  /** Shortens the interval of TCP keep-alive probes: see {@code KeepAlive}. */
  void probeAsWorker();

  /** Whether the machine has stopped answering these probes. */
  boolean isSilent();

  /** A reply or an event is ready. */
  void wake();

  /** Only for {@link Call#followAfterAnswer}, which also records the request of the feed. */
  void follow(Feed events);

  void endFeed();

  /** Ignores all further requests. Run the result after the last reply to close the connection. */
  Runnable endInput();

  /**
   * Invalidates the client's cache, because its user has lost a right or is gone.
   *
   * @param mustClose whether the connection gets no further message, and is closed once the
   *     requests in flight are answered
   */
  void rightsChanged(boolean mustClose);

  /** Closes the connection if its idle, login or close timeout has expired. */
  void sweep(long now);

  /**
   * Ignores further requests. Closes the connection and completes once earlier ones are answered.
   */
  CompletableFuture<Void> finish();

  /** Unanswered requests get no reply. */
  void close();
}
