package synod.server.net;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/**
 * Keeps the requests of a client that leaves before the server has finished the handshake. In TLS
 * 1.3 they may follow the client's last handshake message at once (RFC 8446, 2).
 *
 * <p>{@link SslHandler} decrypts nothing while a step of the handshake runs, and discards its input
 * when the connection ends. So this handler precedes it, and delays the end until no step runs.
 * Netty closes a channel after a reset without asking. Only a step on the event loop finishes
 * before that, so the last step runs there if it is cheap.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
public final class TlsHandshake extends ChannelDuplexHandler {
  private final SSLEngine engine;
  private final Executor worker;
  private final Runnable lost;
  private final Queue<Runnable> delayed = new ArrayDeque<>(2);
  private int runningSteps;

  /** The running step checks the client's answer to the server's hello, which requests follow. */
  private boolean checksAnswer;

  private boolean isDone;

  /**
   * @param worker runs the steps that compute with public keys
   * @param lost is called if the connection closes while the worker checks a client's certificate
   */
  public TlsHandshake(SSLEngine engine, Executor worker, Runnable lost) {
    this.engine = engine;
    this.worker = worker;
    this.lost = lost;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    SslHandler tls = new SslHandler(engine, step -> run(context, step));
    tls.handshakeFuture().addListener(result -> isDone = true);
    context.pipeline().addAfter(context.name(), "tls", tls);
  }

  private void run(ChannelHandlerContext context, Runnable step) {
    SSLSession session = engine.getHandshakeSession();
    checksAnswer = session != null && session.getProtocol().equals("TLSv1.3");
    runningSteps++;
    Executor executor = checksAnswer && !engine.getNeedClientAuth() ? Runnable::run : worker;
    executor.execute(
        () -> {
          step.run(); // It posts its continuation, which may begin the next step.
          context.executor().execute(this::stepEnded);
        });
  }

  private void stepEnded() {
    runningSteps--;
    while (runningSteps == 0 && !delayed.isEmpty()) {
      delayed.remove().run();
    }
  }

  private void afterSteps(Runnable event) {
    if (runningSteps == 0) {
      event.run();
    } else {
      delayed.add(event);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      afterSteps(() -> context.fireUserEventTriggered(event));
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    afterSteps(() -> context.fireExceptionCaught(cause));
  }

  /** Hides a failure. The handshake would close the socket, which may still hold requests. */
  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (isDone) {
      context.write(message, promise);
    } else {
      context.write(message).addListener(written -> promise.trySuccess());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (!isDone && runningSteps > 0 && checksAnswer) {
      lost.run();
    }
    delayed.clear();
    context.fireChannelInactive();
  }
}
