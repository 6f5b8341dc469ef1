package synod.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.socket.DuplexChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import synod.server.net.TcpState.Phase;
import synod.transport.EventLoop;
import synod.transport.JavaSocket;
import synod.transport.JavaSocket.Peer;

/**
 * Tells calls whether their replies have reached the socket. Only the event loop uses it.
 *
 * <p>A client that has closed its side may still read, as {@code nc -N} does, or it may have gone.
 * Both look the same until they are sent something: one acknowledges it, and the other resets the
 * connection (RFC 9293, 3.6.1). So a reply to such a client counts only once it is acknowledged. A
 * {@link JavaSocket} shows only the reset, so there the reply counts if none comes in time.
 *
 * <p>Only the kernel knows whether the client has closed its side. The channel learns it by a read,
 * and a long slot or a pause may have delayed that read.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel whose write fails becomes inactive
final class Receipts {
  private static final long LOOK_MS = 5;

  /** How long to wait for a reset: a few retransmissions, and less than the close timeout. */
  private static final long RESET_NANOS = Duration.ofSeconds(2).toNanos();

  /** Each check of a {@link JavaSocket} opens a selector. */
  private static final Duration RESET_CHECK = Duration.ofMillis(50);

  private final Channel channel;
  private final EventLoop loop;

  /** The listeners of the replies that end in the next buffer. */
  private List<Consumer<Boolean>> inBuffer = List.of();

  /** The number of buffers whose delivery is still unknown. */
  private int open;

  private Runnable afterAll = () -> {};

  Receipts(Channel channel, EventLoop loop) {
    this.loop = loop;
    this.channel = channel;
  }

  void add(Consumer<Boolean> receipt) {
    inBuffer = inBuffer.isEmpty() ? new ArrayList<>(1) : inBuffer;
    inBuffer.add(receipt);
  }

  boolean areInBuffer() {
    return !inBuffer.isEmpty();
  }

  /** Tracks the delivery of a buffer. Call it after the write and before the flush. */
  void follow(ChannelFuture written) {
    List<Consumer<Boolean>> receipts = inBuffer;
    if (receipts.isEmpty()) {
      return;
    }
    inBuffer = List.of();
    open++;
    boolean hadClosed = mayHaveClosed();
    written.addListener(
        done -> {
          if (!done.isSuccess() || !(hadClosed || hasClosedSince())) {
            end(receipts, done.isSuccess());
          } else if (channel instanceof JavaSocket socket) {
            awaitReset(socket, receipts, loop.now());
          } else {
            awaitAcknowledgement(receipts);
          }
        });
  }

  private boolean mayHaveClosed() {
    return channel instanceof JavaSocket socket
        ? socket.peer() != Peer.OPEN
        : TcpState.of(channel).filter(tcp -> tcp.phase() != Phase.OPEN).isPresent();
  }

  private boolean hasClosedSince() {
    return TcpState.isKnown(channel) && ((DuplexChannel) channel).isInputShutdown();
  }

  /** Polls for the TCP acknowledgement. {@link ConnectionTimeouts} bounds the wait. */
  private void awaitAcknowledgement(List<Consumer<Boolean>> receipts) {
    TcpState tcp = TcpState.of(channel).orElseThrow();
    boolean mayRead = channel.isActive() && tcp.phase() == Phase.PEER_HAS_CLOSED;
    if (mayRead && tcp.hasUnacknowledged()) {
      loop.after(Duration.ofMillis(LOOK_MS), () -> awaitAcknowledgement(receipts));
    } else {
      end(receipts, mayRead);
    }
  }

  private void awaitReset(JavaSocket socket, List<Consumer<Boolean>> receipts, long writtenAt) {
    boolean isOverdue = loop.now() - writtenAt >= RESET_NANOS;
    Peer peer = socket.peer();
    if (isOverdue || peer == Peer.OPEN || peer == Peer.RESET) {
      end(receipts, peer != Peer.RESET);
    } else {
      loop.after(RESET_CHECK, () -> awaitReset(socket, receipts, writtenAt));
    }
  }

  private void end(List<Consumer<Boolean>> receipts, boolean isDelivered) {
    receipts.forEach(receipt -> receipt.accept(isDelivered));
    if (--open == 0) {
      afterAll.run();
    }
  }

  /** Runs the action once every buffer is delivered or lost. No further buffer may be written. */
  void afterAll(Runnable action) {
    if (open == 0) {
      action.run();
    } else {
      afterAll = action;
    }
  }
}
