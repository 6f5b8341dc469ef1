package synod.waiting;

import synod.commands.Reply;
import synod.store.log.Command.CallLimits;

/** One blocking request and its connection, as {@link Waiters} sees them. No method throws. */
public interface WaitingClient {
  /** Whether a reply can reach the client. */
  enum Presence {
    PRESENT,
    /** The client's machine does not answer at the moment, so a reply would probably be lost. */
    SILENT,
    /**
     * The client has half-closed the connection, or the server has stopped reading from it. The
     * client may still read replies.
     */
    LEAVING,
    /** The connection is closed. */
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

  Permission permission();

  /** Called once the client is queued for its keys. It misses no element from then on. */
  void beginsToWait();

  /**
   * Sends the only reply of this request. The host reports whether the reply was written with
   * {@link Waiters#sent}. For {@link Reply#NOTHING} it closes the connection, and runs no later
   * request.
   */
  void answer(Reply reply);
}
