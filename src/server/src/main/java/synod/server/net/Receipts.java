package synod.server.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.commands.HeldPops.Orphans;
import synod.server.net.TcpState.Phase;
import synod.store.held.Holder;
import synod.transport.EventLoop;
import synod.transport.JavaSocket;
import synod.transport.JavaSocket.Peer;

/**
 * Tells calls whether their replies have reached the client's machine. Only the event loop uses it.
 *
 * <p>A reply counts once TCP has acknowledged its last byte. The client's next request carries that
 * acknowledgement, so the kernel is asked then. A request alone proves nothing: it may have been
 * pipelined.
 *
 * <p>There is one exception. A client that closes with {@code SO_LINGER} 0, as Jedis does, sends a
 * reset in place of its delayed acknowledgement. So a reply also counts if the client resets an
 * open connection before the first retransmission. Otherwise such a client would get each job
 * forever.
 *
 * <p>A client that has closed its side may still read, as {@code nc -N} does, or it may have gone.
 * Both look the same until they are sent something: one acknowledges it, and the other resets the
 * connection (RFC 9293, 3.6.1). Only the kernel knows whether the client has closed its side. The
 * channel learns it by a read, and a long slot or a pause may have delayed that read.
 *
 * <p>A {@link JavaSocket} shows no acknowledgements. There a reply counts once it is written, or,
 * if the client has closed its side, if no reset comes in time.
 *
 * <p>The client may have a reply whose acknowledgement never comes. With {@link Orphans#DROP} such
 * a reply counts, unless the client had closed before it was written, and resets the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel whose write fails becomes inactive
final class Receipts {
  /** Longer than Linux delays an acknowledgement, so a worker that is busy costs one check. */
  private static final Duration CHECK = Duration.ofMillis(50);

  /** The end of a connection waits for this check. */
  private static final Duration CHECK_AFTER_CLOSE = Duration.ofMillis(5);

  /** Linux and Windows delay an acknowledgement by 200 ms at most. */
  private static final Duration LAST_ACKNOWLEDGEMENT = Duration.ofMillis(250);

  /** A machine that acknowledges nothing for this long loses its connection, and so its job. */
  private static final long SILENT_MS = Holder.LAPSE_MS;

  /** How long to wait for a reset: a few retransmissions, and less than the close timeout. */
  private static final long RESET_NANOS = Duration.ofSeconds(2).toNanos();

  /** Each check of a {@link JavaSocket} opens a selector. */
  private static final Duration RESET_CHECK = Duration.ofMillis(50);

  private final Channel channel;
  private final EventLoop loop;
  private final boolean countsInDoubt;

  /** The listeners of the replies that end in the next buffer. */
  private List<Consumer<Boolean>> inBuffer = List.of();

  /** The number of buffers whose delivery is still unknown. */
  private int open;

  /** The buffers that the kernel has taken, and the client has not acknowledged. */
  private final Queue<Written> unacknowledged = new ArrayDeque<>(1);

  private Runnable afterAll = () -> {};
  private boolean isCheckPlanned;

  private static final class Written {
    private final List<Consumer<Boolean>> receipts;
    private final boolean hadClosed;

    /** The buffer ends within so many bytes of the connection; 0 until a check has learned it. */
    private long end;

    Written(List<Consumer<Boolean>> receipts, boolean hadClosed) {
      this.receipts = receipts;
      this.hadClosed = hadClosed;
    }

    boolean isAcknowledged(TcpState tcp) {
      return (end > 0 && tcp.acknowledgedBytes() >= end)
          || (tcp.phase() != Phase.OVER && !tcp.hasUnacknowledged());
    }
  }

  Receipts(Channel channel, EventLoop loop, Orphans orphans) {
    this.countsInDoubt = orphans == Orphans.DROP;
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
    check(); // before these bytes hide where the earlier ones end
    List<Consumer<Boolean>> receipts = inBuffer;
    if (receipts.isEmpty()) {
      return;
    }
    inBuffer = List.of();
    open++;
    boolean hadClosed = mayHaveClosed();
    written.addListener(done -> {
      if (!done.isSuccess() || !TcpState.isKnown(channel)) {
        end(receipts, done.isSuccess());
      } else if (!(channel instanceof JavaSocket socket)) {
        unacknowledged.add(new Written(receipts, hadClosed));
        planCheck();
      } else if (hadClosed || hasClosedSince()) {
        awaitReset(socket, receipts, loop.now());
      } else {
        end(receipts, true);
      }
    });
  }

  private boolean mayHaveClosed() {
    return channel instanceof JavaSocket socket
        ? socket.peer() != Peer.OPEN
        : TcpState.of(channel).filter(tcp -> tcp.phase() != Phase.OPEN).isPresent();
  }

  private boolean hasClosedSince() {
    return ((DuplexChannel) channel).isInputShutdown();
  }

  /** Asks the kernel for acknowledgements. It costs nothing if no reply waits for one. */
  void check() {
    if (!unacknowledged.isEmpty()) {
      TcpState tcp = TcpState.of(channel).orElseThrow();
      unacknowledged.forEach(each -> each.end = each.end == 0 ? tcp.writtenBytes() : each.end);
      while (!unacknowledged.isEmpty() && unacknowledged.element().isAcknowledged(tcp)) {
        end(unacknowledged.remove().receipts, true);
      }
      if (tcp.phase() == Phase.OVER) {
        boolean hasClosed = hasClosedSince();
        endAll(each -> countsAtTheEnd(each, tcp, hasClosed));
      } else if (tcp.owesAnswer() && tcp.sinceHeardMs() >= SILENT_MS && abort()) {
        channel.close();
      }
    }
  }

  /** Whether an unacknowledged reply counts, once a reset or a timeout has ended the connection. */
  private boolean countsAtTheEnd(Written reply, TcpState tcp, boolean hasClosed) {
    if (tcp.owesAnswer()) {
      return countsInDoubt;
    }
    return !reply.hadClosed && (countsInDoubt || !(hasClosed || tcp.hasUnacknowledged()));
  }

  /** Closes the channel, after which the kernel could not be asked. */
  void close() {
    check();
    abort();
    channel.close();
  }

  /**
   * The same if the server ends the connection. A worker may have its job while its kernel still
   * delays the acknowledgement, and the job would then run twice. So the close waits for that.
   */
  void closeWhenAcknowledged() {
    check();
    if (unacknowledged.isEmpty() || open > unacknowledged.size() || areInBuffer()) {
      close();
    } else {
      afterAll(channel::close);
      loop.after(LAST_ACKNOWLEDGEMENT, this::close);
    }
  }

  /**
   * Gives up the unacknowledged replies, and returns whether there were any. The close then resets
   * the connection, so that the kernel does not deliver them later.
   */
  private boolean abort() {
    boolean hasAny = !unacknowledged.isEmpty();
    if (hasAny && channel.isActive()) {
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
    }
    endAll(each -> countsInDoubt);
    return hasAny;
  }

  private void endAll(Predicate<Written> counts) {
    for (Written each = unacknowledged.poll(); each != null; each = unacknowledged.poll()) {
      end(each.receipts, counts.test(each));
    }
  }

  private void planCheck() {
    if (!isCheckPlanned && !unacknowledged.isEmpty()) {
      isCheckPlanned = true;
      loop.after(
          hasClosedSince() ? CHECK_AFTER_CLOSE : CHECK,
          () -> {
            isCheckPlanned = false;
            check();
            planCheck();
          });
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

  /** Runs the action once every buffer is delivered or lost. No further reply may be written. */
  void afterAll(Runnable action) {
    if (open == 0 && inBuffer.isEmpty()) {
      action.run();
    } else {
      Runnable before = afterAll;
      afterAll =
          () -> {
            before.run();
            action.run();
          };
    }
  }
}
