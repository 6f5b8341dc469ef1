package synod.tools.sim.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import synod.tools.sim.world.SimulatedLoop;

/** A {@link SimulatedLoop} as Netty's channels need it. It has no timers, and never ends. */
final class ChannelLoop extends AbstractEventExecutor implements EventLoop {
  private final SimulatedLoop loop;

  ChannelLoop(SimulatedLoop loop) {
    this.loop = loop;
  }

  @Override
  public void execute(Runnable task) {
    loop.post(task);
  }

  @Override
  public boolean inEventLoop(Thread thread) {
    return loop.isCurrent();
  }

  @Override
  public ChannelFuture register(Channel channel) {
    return register(new DefaultChannelPromise(channel, this));
  }

  @Override
  public ChannelFuture register(ChannelPromise promise) {
    promise.channel().unsafe().register(this, promise);
    return promise;
  }

  @Override
  @SuppressWarnings("deprecation") // the interface demands it
  public ChannelFuture register(Channel channel, ChannelPromise promise) {
    return register(promise);
  }

  @Override
  public EventLoopGroup parent() {
    return this;
  }

  @Override
  public EventLoop next() {
    return this;
  }

  @Override
  public Future<?> terminationFuture() {
    return newPromise();
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    throw new UnsupportedOperationException("the loop ends with its process");
  }

  @Override
  @Deprecated
  public void shutdown() {
    throw new UnsupportedOperationException("the loop ends with its process");
  }

  @Override
  public boolean isShuttingDown() {
    return false;
  }

  @Override
  public boolean isShutdown() {
    return false;
  }

  @Override
  public boolean isTerminated() {
    return false;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return false;
  }
}
