package synod.server.simulated;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;

/**
 * The server's end of a TCP connection on a {@link SimulatedLoop}. As with a kernel, it reads only
 * while the server asks for that, and takes only so many bytes that the client has not read.
 */
@SuppressWarnings("FutureReturnValueIgnored")
final class SimulatedSocket extends AbstractChannel implements DuplexChannel {
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);

  private final SimulatedLoop loop;
  private final int window;
  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final ByteBuf toServer = Unpooled.buffer();
  private final ByteBuf toClient = Unpooled.buffer();
  private boolean isOpen = true;
  private boolean isReadPlanned;
  private boolean hasClientEnded;
  private boolean isReset;
  private boolean isInputShutdown;
  private boolean isOutputShutdown;

  /** {@code window}: the most bytes of one read, and of those on their way to the client. */
  SimulatedSocket(SimulatedLoop loop, int window) {
    super(null);
    this.loop = loop;
    this.window = window;
    config.setAllocator(new UnpooledByteBufAllocator(false));
  }

  // ---------------------------------------------------------------- the client

  /** The bytes wait at the client until the server reads them. */
  void clientSends(byte[] bytes) {
    toServer.writeBytes(bytes);
    doBeginRead();
  }

  int unsentByClient() {
    return toServer.readableBytes();
  }

  void clientClosesItsSide() {
    hasClientEnded = true;
    doBeginRead();
  }

  /** What is on its way is lost, and the next read or write of the server fails. */
  void clientResets() {
    isReset = true;
    toServer.clear();
    toClient.clear();
    doBeginRead();
    loop.after(Duration.ZERO, this::writeMore);
  }

  /** Takes the bytes that have arrived at the client. */
  byte[] clientReads() {
    byte[] bytes = new byte[toClient.readableBytes()];
    toClient.readBytes(bytes).clear();
    if (bytes.length > 0) {
      loop.after(Duration.ZERO, this::writeMore);
    }
    return bytes;
  }

  // ---------------------------------------------------------------- the server

  @Override
  protected void doBeginRead() {
    if (!isReadPlanned) {
      isReadPlanned = true;
      loop.after(Duration.ZERO, this::readOnce);
    }
  }

  private void readOnce() {
    isReadPlanned = false;
    // The end of the input follows the last byte into the kernel, and epoll then reports it anyway.
    boolean hasEndArrived = isReset || (hasClientEnded && toServer.readableBytes() <= window);
    if (!isOpen || !(config.isAutoRead() || hasEndArrived)) {
      return;
    }
    if (isReset) {
      pipeline().fireExceptionCaught(new IOException("Connection reset"));
      close();
    } else if (toServer.isReadable()) {
      int length = Math.min(window, toServer.readableBytes());
      pipeline().fireChannelRead(alloc().buffer(length).writeBytes(toServer, length));
      toServer.discardSomeReadBytes();
      pipeline().fireChannelReadComplete();
      if (hasClientEnded) {
        doBeginRead();
      }
    } else if (hasClientEnded && !isInputShutdown) {
      isInputShutdown = true;
      pipeline().fireChannelReadComplete();
      pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }
  }

  private void writeMore() {
    ((SocketUnsafe) unsafe()).writeFlushed();
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer flushed) throws IOException {
    if (isReset) {
      throw new IOException("Broken pipe");
    }
    while (flushed.current() instanceof ByteBuf next && toClient.readableBytes() < window) {
      int length = Math.min(next.readableBytes(), window - toClient.readableBytes());
      toClient.writeBytes(next, next.readerIndex(), length);
      flushed.removeBytes(length);
    }
  }

  private final class SocketUnsafe extends AbstractUnsafe {
    @Override
    public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
      promise.setFailure(new UnsupportedOperationException());
    }

    void writeFlushed() {
      flush0();
    }
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new SocketUnsafe();
  }

  // ---------------------------------------------------------------- the end

  /** Unread input makes the kernel reset the connection, and the client loses its last bytes. */
  @Override
  protected void doClose() {
    if (toServer.isReadable()) {
      toClient.clear();
    }
    isOpen = false;
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected void doShutdownOutput() {
    isOutputShutdown = true;
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public boolean isActive() {
    return isOpen;
  }

  @Override
  public boolean isInputShutdown() {
    return isInputShutdown || !isOpen;
  }

  @Override
  public boolean isOutputShutdown() {
    return isOutputShutdown || !isOpen;
  }

  @Override
  public boolean isShutdown() {
    return isInputShutdown() && isOutputShutdown();
  }

  @Override
  public ChannelFuture shutdownOutput() {
    return shutdownOutput(newPromise());
  }

  @Override
  public ChannelFuture shutdownOutput(ChannelPromise promise) {
    ((SocketUnsafe) unsafe()).shutdownOutput(promise);
    return promise;
  }

  // ---------------------------------------------------------------- what a server never asks for

  @Override
  public ChannelFuture shutdownInput() {
    return shutdownInput(newPromise());
  }

  @Override
  public ChannelFuture shutdownInput(ChannelPromise promise) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ChannelFuture shutdown() {
    return shutdown(newPromise());
  }

  @Override
  public ChannelFuture shutdown(ChannelPromise promise) {
    throw new UnsupportedOperationException();
  }

  @Override
  protected void doBind(SocketAddress address) {
    throw new UnsupportedOperationException();
  }

  // ---------------------------------------------------------------- properties

  @Override
  protected boolean isCompatible(EventLoop other) {
    return other instanceof ChannelLoop;
  }

  @Override
  protected SocketAddress localAddress0() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 7001);
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), 40_000);
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }
}
