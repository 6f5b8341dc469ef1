package synod.server.net;

import java.util.Optional;
import synod.commands.Reply;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Guards.Guard;
import synod.server.call.Hold;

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
 * <p>A request blocks if it finds its keys empty, if a hold {@linkplain Hold#blocks blocks} it, or
 * if it fails in an outage. A wait for flow control or for a working quorum does not count: it ends
 * by itself, and Valkey would have run the request at once.
 */
final class Departure {
  /** A client that has closed only its side reads this. */
  private static final Reply DROPPED =
      new Reply.Failure(
          "BUSY the client had closed during a pause or an outage of this replica; this request and"
              + " later ones have changed nothing");

  private final Connection connection;
  private final ConnectionReader input;
  private final RequestQueue requests;
  private final Hold holds;
  private boolean hasLeft;

  Departure(Connection connection, ConnectionReader input, RequestQueue requests, Hold holds) {
    this.connection = connection;
    this.input = input;
    this.requests = requests;
    this.holds = holds;
  }

  /** No further input comes from the client. */
  void begin() {
    hasLeft = true;
    if (!input.hasEnded()) {
      input.endAfter(Reply.NOTHING);
    }
    connection.unanswered().toList().forEach(Call::inputEnded);
    connection.wake();
  }

  /** Whether the connection must read on without parsing: the end follows all unread input. */
  boolean needsInput() {
    return connection.client().isWaiting()
        || holds.needsInput()
        || requests.waitsForThroughput()
        || blockingHold().isPresent();
  }

  private Optional<Guard> blockingHold() {
    Call held = requests.held();
    return held == null ? Optional.empty() : holds.blocks(held);
  }

  /** Applies the rule to the request that starts next. */
  void checkNext() {
    Optional<Guard> guard = hasLeft ? blockingHold() : Optional.empty();
    if (guard.isPresent()) {
      connection.guarded(guard.get());
      input.clear();
      requests.dropWaiting();
      input.endAfter(DROPPED);
      requests.start();
    }
  }

  /** Applies the rule to a started request that has blocked, and is about to be answered. */
  void hasBlocked(Guard guard) {
    if (!hasLeft || !connection.isOpen()) {
      return;
    }
    if (connection.unanswered().count() > 1 || input.hasBacklog() || input.waitsForMemory()) {
      connection.guarded(guard);
    }
    Runnable end = connection.endInput();
    if (connection.takesReplies()) {
      requests.lastStarted().ifPresentOrElse(last -> last.afterAnswer(end), connection::close);
    } else {
      connection.close();
    }
  }
}
