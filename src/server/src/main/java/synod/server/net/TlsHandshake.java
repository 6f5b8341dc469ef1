package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import synod.server.call.Guards.Guard;
import synod.server.net.HandshakeEngine.Result;
import synod.server.net.TcpState.Phase;
import synod.transport.EventLoop;

/**
 * Runs the TLS handshake of a client, and then puts {@link TlsRecords} in its own place. The costly
 * steps wait for the {@link HandshakeWorker}.
 *
 * <p>A client that leaves before the server has answered its hello has sent no request, so its step
 * is dropped. Later, requests may follow the client's last handshake message at once (RFC 8446, 2).
 * So this handler delays the end of the input until the step has run. Netty closes a channel after
 * a reset without asking. Only a step on the event loop finishes before that, so the last step runs
 * there if it is cheap.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
public final class TlsHandshake extends ChannelDuplexHandler {
  /** For a client's hello, and again for all that follows the first step. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** With this much input, the server stops reading until a step has ended. */
  private static final int MAX_WAITING_BYTES = 16 * 1024;

  private final HandshakeEngine handshake;
  private final HandshakeWorker worker;
  private final Consumer<Guard> guards;

  /** On the heap, so it needs no release. */
  private final ByteBuf input = Unpooled.buffer(0);

  /** The events that end the input, while they wait for a step. */
  private final List<Runnable> delayed = new ArrayList<>(0);

  /** While there is a step, {@link #handshake} belongs to the worker. */
  private @Nullable Step step;

  private EventLoop.Timer timeout = () -> {};
  private boolean isClosed;

  /**
   * @param engines is called by the worker, when the handshake begins
   * @param guards learns why the handshake is dropped
   */
  public TlsHandshake(Supplier<SSLEngine> engines, HandshakeWorker worker, Consumer<Guard> guards) {
    this.handshake = new HandshakeEngine(engines);
    this.worker = worker;
    this.guards = guards;
  }

  private final class Step implements HandshakeWorker.Step {
    private final ChannelHandlerContext context;
    private final byte[] bytes = ByteBufUtil.getBytes(input);
    private final boolean isFirst = !handshake.hasBegun();
    private final boolean mayPrecedeRequests = handshake.hasAnswered();

    Step(ChannelHandlerContext context) {
      this.context = context;
    }

    @Override
    public Runnable run() {
      Result result = handshake.step(bytes);
      return () -> stepEnded(this, result);
    }

    @Override
    public void expire() {
      drop(context, Guard.TLS_QUEUE);
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    startTimeout(context);
  }

  private void startTimeout(ChannelHandlerContext context) {
    timeout = worker.loop().after(TIMEOUT, () -> drop(context, Guard.LOGIN));
  }

  // ---------------------------------------------------------------- steps

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!isClosed) {
      input.writeBytes((ByteBuf) message);
    }
    ReferenceCountUtil.release(message);
    if (step == null) {
      advance(context);
    } else if (input.readableBytes() >= MAX_WAITING_BYTES) {
      context.channel().config().setAutoRead(false);
    }
  }

  /** The next handler has got nothing yet. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {}

  private void advance(ChannelHandlerContext context) {
    if (isClosed) {
      return;
    }
    if (!HandshakeEngine.isEnoughForAStep(input)) {
      if (!delayed.isEmpty()) {
        close(context);
      }
    } else if (handshake.isRestCheap()) {
      apply(context, handshake.step(ByteBufUtil.getBytes(input)));
    } else if (!handshake.hasBegun() && hasLeft(context)) {
      drop(context, Guard.TLS_QUEUE);
    } else {
      submit(new Step(context));
    }
  }

  /** The client may have given up in the kernel's backlog. Netty reports that after the hello. */
  private static boolean hasLeft(ChannelHandlerContext context) {
    return TcpState.of(context.channel()).filter(tcp -> tcp.phase() != Phase.OPEN).isPresent();
  }

  private void submit(Step next) {
    step = next;
    if (next.isFirst) {
      timeout.cancel();
      worker.submitNew(next);
    } else {
      worker.submitBegun(next);
    }
  }

  private void stepEnded(Step ended, Result result) {
    step = null;
    if (isClosed) {
      return;
    }
    if (ended.isFirst) {
      startTimeout(ended.context);
    }
    ended.context.channel().config().setAutoRead(true);
    apply(ended.context, result);
  }

  private void apply(ChannelHandlerContext context, Result result) {
    input.skipBytes(result.consumed()).discardReadBytes();
    if (result.output().isReadable()) {
      // A failure closes nothing: the socket may still hold requests.
      context.writeAndFlush(result.output());
    }
    if (result.failure().isPresent()) {
      context.fireExceptionCaught(new DecoderException(result.failure().get()));
      close(context);
    } else if (!handshake.isFinished()) {
      advance(context);
    } else if (!isClosed) {
      finish(context);
    }
  }

  private void finish(ChannelHandlerContext context) {
    timeout.cancel();
    context.pipeline().replace(this, "tls", new TlsRecords(handshake.engine()));
    if (input.isReadable()) {
      context.fireChannelRead(input).fireChannelReadComplete();
    }
    delayed.forEach(Runnable::run);
  }

  // ---------------------------------------------------------------- the end

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      inputEnded(context, () -> context.fireUserEventTriggered(event));
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    inputEnded(context, () -> context.fireExceptionCaught(cause));
  }

  private void inputEnded(ChannelHandlerContext context, Runnable event) {
    if (step != null && step.mayPrecedeRequests) {
      delayed.add(event);
    } else if (abandonStep()) {
      drop(context, Guard.TLS_QUEUE);
    } else {
      close(context);
    }
  }

  private boolean abandonStep() {
    boolean hasWaited = step != null && worker.abandon(step);
    if (hasWaited) {
      step = null;
    }
    return hasWaited;
  }

  /** The server has no reply before a request, so it is closing. Nothing may leave as plaintext. */
  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    ReferenceCountUtil.release(message);
    promise.tryFailure(new SSLException("the handshake has not finished"));
    close(context);
  }

  private void drop(ChannelHandlerContext context, Guard guard) {
    if (!isClosed) {
      guards.accept(guard);
      close(context);
    }
  }

  private void close(ChannelHandlerContext context) {
    end();
    context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (!isClosed && step != null && step.mayPrecedeRequests) {
      guards.accept(Guard.HANDSHAKE);
    }
    end();
    context.fireChannelInactive();
  }

  private void end() {
    if (!isClosed) {
      isClosed = true;
      timeout.cancel();
      abandonStep();
    }
  }
}
