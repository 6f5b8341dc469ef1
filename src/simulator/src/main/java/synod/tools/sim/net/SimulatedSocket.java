package synod.tools.sim.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelId;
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
import java.net.UnknownHostException;
import java.util.function.Consumer;
import synod.paxos.ReplicaId;
import synod.server.net.TcpState;
import synod.tools.sim.script.WorldSettings;
import synod.tools.sim.world.SimulatedProcess;

/** The server's end of a {@link Wire}. It reads and writes as Netty's epoll socket does. */
@SuppressWarnings("FutureReturnValueIgnored") // the server hears of each failure by an event
final class SimulatedSocket extends AbstractChannel implements DuplexChannel, TcpState.Source {
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);
  private static final int MAX_BYTES_PER_READ = 32 << 10;
  private static final int MAX_READS_PER_PASS = 16;
  private static final int CLIENT_PORT = 40_000;
  private static final SocketAddress CLIENT = address(100, CLIENT_PORT);

  private final Wire wire;
  private final SimulatedProcess process;
  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final CountingAllocator buffers;
  private boolean isOpen = true;
  private boolean isReadPlanned;
  private boolean waitsForWindow;
  private boolean isInputShutdown;
  private boolean isOutputShutdown;

  SimulatedSocket(Wire wire, SimulatedProcess process) {
    super(null, new Id());
    this.wire = wire;
    this.process = process;
    this.buffers = new CountingAllocator(process.loop());
    config.setAllocator(buffers);
  }

  /** Netty's own ids come from the network interfaces of the machine. */
  private record Id() implements ChannelId {
    @Override
    public String asShortText() {
      return "simulated";
    }

    @Override
    public String asLongText() {
      return asShortText();
    }

    @Override
    public int compareTo(ChannelId other) {
      return 0;
    }
  }

  void accept(Consumer<Channel> port) {
    new ChannelLoop(process.loop()).register(this);
    port.accept(this);
  }

  SimulatedProcess process() {
    return process;
  }

  /** The buffers that the server has taken for this connection, and not released. */
  int buffersInUse() {
    return buffers.inUse();
  }

  @Override
  public TcpState tcpState() {
    return wire.state();
  }

  // ---------------------------------------------------------------- reading

  /** The kernel reports the end of the input also while the server reads nothing. */
  private boolean hasInput() {
    boolean hasEnd = wire.isReset() || (wire.hasEndArrived() && !isInputShutdown);
    return isOpen && (hasEnd || (config.isAutoRead() && wire.inbound.isReadable()));
  }

  void mayRead() {
    if (!isReadPlanned && hasInput()) {
      isReadPlanned = true;
      process.loop().inNextPass(this::readReady);
    }
  }

  @Override
  protected void doBeginRead() {
    mayRead();
  }

  private void readReady() {
    isReadPlanned = false;
    if (!hasInput()) {
      return;
    }
    if (wire.isReset() && !wire.inbound.isReadable()) {
      pipeline().fireExceptionCaught(new IOException("Connection reset"));
      close();
      return;
    }
    for (int i = 0; i < MAX_READS_PER_PASS && hasInput() && wire.inbound.isReadable(); i++) {
      int length = Math.min(MAX_BYTES_PER_READ, wire.inbound.readableBytes());
      ByteBuf bytes = alloc().buffer(length).writeBytes(wire.inbound, length);
      wire.serverHasRead();
      pipeline().fireChannelRead(bytes);
    }
    pipeline().fireChannelReadComplete();
    if (isOpen && wire.hasEndArrived() && !wire.inbound.isReadable()) {
      isInputShutdown = true;
      pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    }
    mayRead();
  }

  // ---------------------------------------------------------------- writing

  void mayWrite() {
    if (waitsForWindow) {
      waitsForWindow = false;
      process.loop().inNextPass(((SocketUnsafe) unsafe())::writeFlushed);
    }
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer flushed) throws IOException {
    if (wire.isReset()) {
      throw new IOException("Broken pipe");
    }
    while (flushed.current() instanceof ByteBuf next) {
      int length = Math.min(next.readableBytes(), wire.window() - wire.outbound.readableBytes());
      if (length == 0 && next.isReadable()) {
        waitsForWindow = true;
        return;
      } else if (length > 0) {
        wire.outbound.writeBytes(next, next.readerIndex(), length);
        wire.serverHasWritten(length);
      }
      flushed.removeBytes(length);
    }
  }

  private final class SocketUnsafe extends AbstractUnsafe {
    @Override
    public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
      promise.setFailure(new UnsupportedOperationException("a server never asks for this"));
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

  @Override
  protected void doClose() {
    isOpen = false;
    wire.serverCloses();
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected void doShutdownOutput() {
    isOutputShutdown = true;
    wire.serverEndsOutput();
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
    throw new UnsupportedOperationException("a server never asks for this");
  }

  @Override
  public ChannelFuture shutdown() {
    return shutdown(newPromise());
  }

  @Override
  public ChannelFuture shutdown(ChannelPromise promise) {
    throw new UnsupportedOperationException("a server never asks for this");
  }

  @Override
  protected void doBind(SocketAddress address) {
    throw new UnsupportedOperationException("a server never asks for this");
  }

  // ---------------------------------------------------------------- properties

  @Override
  protected boolean isCompatible(EventLoop other) {
    return other instanceof ChannelLoop;
  }

  @Override
  protected SocketAddress localAddress0() {
    ReplicaId self = process.machine().self();
    return address(self.number(), WorldSettings.addressOf(self).clientPort());
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return wire.isLocal() ? address(process.machine().self().number(), CLIENT_PORT) : CLIENT;
  }

  private static SocketAddress address(int machine, int port) {
    try {
      return new InetSocketAddress(
          InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) machine}), port);
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e);
    }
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
