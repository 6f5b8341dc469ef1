package synod.server.call;

/**
 * How far a connection has ended. It only moves to the right, and may skip states.
 *
 * <pre>
 *   OPEN --> ENDING --> LEFT --+--> CLOSING --+--> CLOSED
 *                              '--> GONE -----'
 * </pre>
 */
public enum ConnectionState {
  OPEN,

  /** The server takes no further input: after {@code QUIT} or invalid input, or in a stop. */
  ENDING,

  /** The client has closed its side. Its requests run, and their replies are written. */
  LEFT,

  /** The socket is closed. The requests that have arrived run, and their replies are discarded. */
  GONE,

  /** The last reply is written. The socket stays until the client has had time to read it. */
  CLOSING,

  /** The server has given up the socket and all requests. */
  CLOSED;

  /** Whether no further requests come. */
  public boolean hasEnded() {
    return this != OPEN;
  }

  public boolean takesReplies() {
    return compareTo(GONE) < 0;
  }

  /** Whether no further request starts. */
  public boolean isClosing() {
    return compareTo(CLOSING) >= 0;
  }

  public boolean isClosed() {
    return this == CLOSED;
  }
}
