package synod.waiting;

import synod.commands.Reply;
import synod.store.log.Command.CallLimits;
import synod.store.log.Outcome;

/** One blocking request and its connection, as {@link Waiters} sees them. No method throws. */
public interface WaitingClient {
  /** Whether a reply can reach the client. */
  enum Presence {
    PRESENT,
    /**
     * No further input comes from the client, but the requests that have arrived still run. The
     * client may still read replies.
     */
    LEAVING,
    /** The server has given up the connection and its requests. */
    GONE
  }

  /** Whether the client's user may run the request now. */
  sealed interface Permission {}

  /** The user may run the request. {@code limits} go into the log with the command. */
  record Granted(CallLimits limits) implements Permission {}

  /** The user may not run the request, and the wait ends with {@code error}. */
  record Denied(Reply error) implements Permission {}

  /** The id of its connection, for {@code CLIENT UNBLOCK}. */
  long id();

  Presence presence();

  /**
   * Whether a client that is present gets no element at the moment: its machine does not answer, or
   * writes are paused. This costs more than {@link #presence}.
   */
  boolean isSilent();

  Permission permission();

  /** Called once the client is queued for its keys. It misses no element from then on. */
  void beginsToWait();

  /** Called before the answer if a read or an attempt for this request was not done. */
  void hasFailed(Outcome outcome);

  /**
   * Sends the only reply of this request. The host reports whether the reply was written with
   * {@link Waiters#sent}. For {@link Reply#NOTHING} it closes the connection, and runs no later
   * request.
   */
  void answer(Reply reply);
}
