package synod.waiting;

import synod.commands.Reply;
import synod.store.log.Command.CallLimits;

/** One blocking request and its connection, as {@link Waiters} sees them. No method throws. */
public interface WaitingClient {
  /** Whether a reply can reach the client. */
  enum Presence {
    PRESENT,
    /** Its machine does not answer at the moment. A reply would probably be lost. */
    SILENT,
    /** It has closed its side, or the server reads no more from it. It may still read. */
    LEAVING,
    /** The connection is closed. */
    GONE
  }

  /** Whether the client's user may run the request now. */
  sealed interface Permission {}

  /** {@code limits} go into the log with the command. */
  record Granted(CallLimits limits) implements Permission {}

  /** {@code error} ends the wait. */
  record Denied(Reply error) implements Permission {}

  /** The id of its connection, for {@code CLIENT UNBLOCK}. */
  long id();

  Presence presence();

  Permission permission();

  /** The client has its place in the lines, and misses no element from now on. */
  void beginsToWait();

  /**
   * Called once. The host reports what has become of the reply with {@link Waiters#sent}. For
   * {@link Reply#NOTHING} it closes the connection, and runs no later request.
   */
  void answer(Reply reply);
}
