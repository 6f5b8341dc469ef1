package synod.server.net;

import io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;
import synod.server.call.ConnectionState;
import synod.transport.EventLoop;

/** The {@link ConnectionState} of one connection. Only this class changes it. */
final class Lifecycle {
  private final Channel channel;
  private final EventLoop loop;
  private final Runnable closing;
  private final Runnable release;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile ConnectionState state = ConnectionState.OPEN;

  /**
   * @param closing runs when no further request starts
   * @param release runs once, when the connection is closed and its channel is inactive
   */
  Lifecycle(Channel channel, EventLoop loop, Runnable closing, Runnable release) {
    this.channel = channel;
    this.loop = loop;
    this.closing = closing;
    this.release = release;
  }

  Channel channel() {
    return channel;
  }

  /** Thread-safe. A channel reports its end by a later event, but the client is gone already. */
  ConnectionState state() {
    ConnectionState known = state;
    return known.takesReplies() && !channel.isActive() ? ConnectionState.GONE : known;
  }

  /** Until that event, TLS may still pass on input that it has buffered. */
  boolean takesInput() {
    return state == ConnectionState.OPEN;
  }

  void whenClosed(Runnable action) {
    var _ = closed.thenRun(action);
  }

  // ---------------------------------------------------------------- transitions

  /** The server ignores all further input. */
  void endInput() {
    moveTo(ConnectionState.ENDING);
  }

  /** The client has closed its side. */
  void inputEnded() {
    moveTo(ConnectionState.LEFT);
  }

  /** The reply that is being written is the last one. */
  void endOutput() {
    moveTo(state == ConnectionState.GONE ? ConnectionState.CLOSED : ConnectionState.CLOSING);
  }

  /** The channel has reported its end. {@code hasWork}: requests have arrived, and not finished. */
  void channelEnded(boolean hasWork) {
    if (hasWork && !state.isClosing()) {
      moveTo(ConnectionState.GONE);
    } else {
      moveTo(ConnectionState.CLOSED);
      release.run();
    }
  }

  /** The server gives up all requests. The caller closes the channel. */
  void close() {
    moveTo(ConnectionState.CLOSED);
  }

  private void moveTo(ConnectionState next) {
    ConnectionState before = state;
    if (next.compareTo(before) <= 0) {
      return;
    }
    state = next;
    if (next.isClosing() && !before.isClosing()) {
      closing.run();
    }
    if (next.isClosed()) {
      closed.complete(null);
    }
    if (before == ConnectionState.GONE) {
      loop.post(release); // the step that has closed the connection may still use its parts
    }
  }
}
