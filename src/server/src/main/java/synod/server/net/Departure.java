package synod.server.net;

import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import synod.commands.Reply;
import synod.gateway.WriteBudget;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Guards.Guard;
import synod.server.call.WaitReason;

/**
 * Decides which requests of a client still run after it has left. A close, a half-close and a reset
 * count alike, since the first two look the same.
 *
 * <p><b>The requests run in order, up to the first one that blocks. That one and all later ones are
 * dropped.</b> Otherwise they could run at any later time, and overwrite what the client has
 * written elsewhere since. Valkey has the same result: it runs what it has read until the client
 * blocks, and frees the client when a read finds the end ({@code processInputBuffer} and {@code
 * handleReadResult} in its networking.c).
 *
 * <p>A request blocks if it finds its keys empty, if it fails in an outage, or if its {@link
 * WaitReason} says so. A wait for flow control or for a working quorum does not count: it ends by
 * itself, and Valkey would have run the request at once. The exceptions are an {@link Overload},
 * and a client that has timed out before the way to the leader fails.
 *
 * <p>These limits remain:
 *
 * <ul>
 *   <li>The replica sees a close only after all input before it. It reads that input while a
 *       request blocks, as far as the memory for clients allows.
 *   <li>A write that is already on its way to the log keeps the connection until it has an outcome.
 *       That takes {@code gateway.command-timeout} at most.
 *   <li>With {@code tls.clients = mutual}, a reset can overtake the check of the client's
 *       certificate. The client's requests are then lost ({@code guard_handshake}).
 *   <li>If a log-in waits for 60 s for the check of its password, the requests behind it are
 *       dropped ({@code guard_login}).
 *   <li>A client keeps its connection while its write waits for {@link DepartedWrites}. If such
 *       clients outnumber the free connections, their requests are dropped ({@code
 *       guard_overload}).
 *   <li>A waiting long script is dropped if the same script fails meanwhile, if 16 others wait that
 *       the replica has never seen end, or if such scripts outnumber the free connections ({@code
 *       guard_script}). {@code scripts.ScriptQueue} decides that.
 *   <li>A write in or behind a long trial is dropped if it could replace a newer one ({@code
 *       guard_script}). {@link DepartedWrites} decides that.
 * </ul>
 */
final class Departure {
  /** A client that has closed only its side reads this. */
  private static final Reply DROPPED =
      new Reply.Failure(
          "BUSY the client had closed during a pause or an outage of this replica; this request and"
              + " later ones have changed nothing");

  private static final Reply SHED =
      new Reply.Failure(
          "BUSY the client had closed while this replica was overloaded; this request and later"
              + " ones have changed nothing");

  private final Connection connection;
  private final ConnectionReader input;
  private final RequestQueue requests;
  private final ConnectionWriter writer;
  private final Shared shared;
  private final Overload overload;

  /** Present once the client has left. */
  private Overload.@Nullable Leaver leaver;

  /** The replies that had been written by then. */
  private long finishedBefore;

  /** {@link WriteBudget#losses} by then. */
  private long lossesBefore;

  /** {@link ConnectionWriter#lastProgressAt} by then. */
  private long progressBefore;

  /** Present while the writes of other clients may have to wait for those of this one. */
  private @Nullable UnfinishedWrites unfinished;

  /** At the last sweep, the client took no replies although its socket was open. */
  private boolean wasBlocked;

  Departure(
      Connection connection,
      ConnectionReader input,
      RequestQueue requests,
      ConnectionWriter writer,
      Shared shared) {
    this.connection = connection;
    this.input = input;
    this.requests = requests;
    this.writer = writer;
    this.shared = shared;
    this.overload = shared.overload();
  }

  /**
   * The client has left. A later reset calls it again.
   *
   * @param waited tells how many ns the kernel saw it wait for an answer. A busy replica may read a
   *     request together with the end, and would take a timeout for a client that expects no reply
   */
  void begin(LongSupplier waited) {
    if (leaver == null) {
      long readAt = input.parsedInputReadAt();
      long oldest = requests.oldest().map(Call::arrivedAt).orElse(readAt);
      boolean hasWork = !requests.isIdle() || input.hasUnparsed();
      long sentAt = hasWork ? connection.loop().now() - waited.getAsLong() : readAt;
      leaver = overload.leaves(earlier(sentAt, earlier(oldest, readAt)));
      finishedBefore = requests.finished();
      progressBefore = writer.lastProgressAt();
      lossesBefore = losses();
      unfinished = new UnfinishedWrites(connection, input, requests, shared, leaver.hasTimedOut());
      if (leaver.hasTimedOut()) {
        connection.pipeline().timeOut(this::stillReads);
      }
    }
    report(leaver); // by the next sweep, the request that it has waited for may have run
    connection.unanswered().toList().forEach(Call::inputEnded);
    connection.wake();
  }

  private static long earlier(long one, long other) {
    return one - other < 0 ? one : other;
  }

  /** Applies the rule to the request that starts next. */
  void checkNext() {
    Optional<Guard> guard = leaver == null ? Optional.empty() : requests.reason().droppedBy();
    if (guard.isPresent() && !connection.state().isClosing()) {
      drop(guard.get(), DROPPED);
      requests.start();
    }
    if (unfinished != null) {
      unfinished.update();
    }
  }

  /** No other write waits for those of this client any more. */
  void end() {
    if (unfinished != null) {
      unfinished.close();
      unfinished = null;
    }
  }

  private void drop(Guard guard, Reply last) {
    connection.guarded(guard);
    input.clear();
    requests.dropWaiting();
    input.endAfter(last);
    if (unfinished != null) {
      unfinished.update();
    }
  }

  void sweep() {
    if (leaver != null) {
      report(leaver);
      shed();
      // A client that had timed out would have reset the connection. This one may read for ever.
      boolean isBlocked = connection.state().takesReplies() && writer.isBlocked();
      if (isBlocked && wasBlocked) {
        end();
      }
      wasBlocked = isBlocked;
      if (unfinished != null) {
        unfinished.wakeIfStalled();
      }
    }
  }

  /** Whether only the end of the connection is left, for which no overload should delay it. */
  boolean isOver() {
    return leaver != null && overload.isLasting() && !hasQueuedWork();
  }

  /**
   * Reports to the {@link Overload} the requests that no client waits for. A client that has closed
   * only its side may still read, as {@code nc -N} does, so it counts only if it takes no reply.
   */
  private void report(Overload.Leaver left) {
    boolean isLone = requests.size() == 1 && !input.hasUnparsed();
    boolean isSilent =
        !connection.state().takesReplies() || left.nanosSinceLeaving() >= Overload.GRACE_NANOS;
    boolean isAbandoned =
        isLone ? hasQueuedWork() || requests.hasStartedLate() : isSilent && hasQueuedWork();
    if (isAbandoned && !stillReads()) {
      left.isQueued();
    }
  }

  /**
   * Drops the requests that have not run, under overload, if connections run out, or if the gateway
   * has given up the writes of such clients. A client that still takes replies keeps them.
   */
  void shed() {
    if (leaver == null || connection.state().isClosing() || stillReads() || !hasQueuedWork()) {
      return;
    }
    if (leaver.isShed() || crowdsOutOthers()) {
      drop(Guard.OVERLOAD, SHED);
      if (requests.hasReadToRun()) {
        connection.close();
      }
    } else if (leaver.hasTimedOut() && losses() != lossesBefore && requests.reason().isShed()) {
      drop(Guard.OUTAGE, DROPPED);
    }
  }

  private long losses() {
    return shared.replica().writeBudget().losses();
  }

  /** Retries that wait behind an endless script, and time out, could take all connections. */
  private boolean crowdsOutOthers() {
    return requests.reason() == WaitReason.DEPARTED_CLIENT
        && shared.departedWrites().size() > shared.connections().free();
  }

  /** A client that has closed both sides answers the first bytes of a reply with a reset. */
  private boolean stillReads() {
    return connection.state().takesReplies()
        && (writer.unsentBytes() > 0
            || writer.isInPieces()
            || writer.lastProgressAt() != progressBefore
            || requests.finished() > finishedBefore);
  }

  /** Whether a request waits for nothing but its share of the replica. */
  private boolean hasQueuedWork() {
    return !connection.state().isClosed()
        && (requests.reason().isShed() || requests.hasReadToRun());
  }

  /** Applies the rule to a started request that has blocked, and is about to be answered. */
  void hasBlocked(Guard guard) {
    if (leaver == null || connection.state().isClosed()) {
      return;
    }
    if (connection.unanswered().count() > 1 || input.hasBacklog() || input.waitsForMemory()) {
      connection.guarded(guard);
    }
    Runnable end = connection.endInput();
    if (connection.state().takesReplies()) {
      requests.lastStarted().ifPresentOrElse(last -> last.afterAnswer(end), connection::close);
    } else {
      connection.close();
    }
  }
}
