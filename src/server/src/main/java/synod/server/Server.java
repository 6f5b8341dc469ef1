package synod.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import synod.replica.api.Replica;
import synod.server.call.ServerSettings;
import synod.server.call.ServerSettings.Encryption;
import synod.server.monitoring.MetricsFile;
import synod.server.net.ConnectionHandler;
import synod.server.net.TlsDetector;
import synod.server.settings.Host;
import synod.server.settings.RunningSettings;
import synod.transport.EventLoopThread;
import synod.transport.Sockets;
import synod.transport.Tls;

/** Serves Redis clients over TCP, in front of a replica. */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
public final class Server implements AutoCloseable {
  /** The most bytes of one read. After each read the server checks its limits. */
  private static final int MAX_READ = 32 * 1024;

  /** Unread replies fill the client's and the kernel's buffers first, then this one. */
  private static final WriteBufferWaterMark WRITE_BUFFER =
      new WriteBufferWaterMark(64 * 1024, 128 * 1024);

  /** Events that a client follows can fill all buffers, and replies come after them. */
  private static final int MAX_UNSENT = 128 * 1024;

  /** So long the end of a server waits for the last replies. */
  private static final long MAX_FAREWELL_MS = 1000;

  /** So long it then waits until the log has the reports on pops. An election fits into it. */
  private static final long MAX_REPORT_MS = 3000;

  private static final long SWEEP_MS = 500;

  private final EventLoopThread loop;
  private final Future<?> sweeps;
  private final ServerParts parts;
  private final Channel channel;
  private final Optional<Tls> tls;
  private final Optional<MetricsFile> metrics;
  private final Optional<Sentinel> sentinel;

  /** The port that is only a sentinel, and its socket. */
  private record Sentinel(SentinelPort port, Channel channel) {}

  private Server(
      ServerParts parts, Channel channel, Optional<Sentinel> sentinel, Optional<Tls> tls) {
    this.loop = parts.shared().events().loop();
    this.sentinel = sentinel;
    this.parts = parts;
    this.channel = channel;
    this.tls = tls;
    this.metrics = parts.writeMetrics();
    sentinel.ifPresent(open -> parts.running().follow(open.port().shared().connections()::apply));
    this.sweeps =
        loop.group()
            .scheduleWithFixedDelay(
                () -> sweep(System.nanoTime()), SWEEP_MS, SWEEP_MS, MILLISECONDS);
  }

  /** The server cannot listen. The message says where, why, and what to do. */
  public static final class StartException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private StartException(String message, Throwable cause) {
      super(message, cause);
    }

    private static StartException of(ServerSettings settings, Throwable cause) {
      InetSocketAddress address = new InetSocketAddress(settings.host(), settings.port());
      String reason = Sockets.bindError(address, cause);
      String advice =
          reason.contains("in use")
              ? "stop the process that listens there (ss -ltnp names it), or choose another host or"
                  + " port"
              : "choose a host that is an address of this machine, and a port that you may use";
      String where = settings.host() + " port " + settings.port();
      return new StartException(
          "the server cannot listen at " + where + ": " + reason + "; " + advice, cause);
    }
  }

  /**
   * Starts a server. When this method returns, the event loop serves clients.
   *
   * @throws StartException if the server cannot listen at its address
   * @throws synod.tls.CertificateFileException if its certificate cannot be used
   */
  public static Server open(ServerSettings settings, EventLoopThread loop, Replica replica) {
    return open(settings, loop, replica, Host.NONE);
  }

  /** The same in a process whose other settings can change, too. */
  public static Server open(
      ServerSettings settings, EventLoopThread loop, Replica replica, Host host) {
    String name =
        replica
            .members()
            .member(replica.self())
            .map(self -> replica.announced(self).host())
            .orElse(settings.host());
    Optional<Tls> tls =
        settings.access().encryption().map(encryption -> Tls.forClients(encryption.files(), name));
    ServerParts parts = new ServerParts(settings, replica, loop, host);
    loop.await(() -> parts.start(replica));
    Channel channel = null;
    try {
      channel = listen(loop.group(), parts.shared(), tls);
      Optional<Sentinel> sentinel =
          settings
              .ofSentinelPort()
              .map(own -> loop.call(() -> new SentinelPort(own, replica, parts.shared().events())))
              .map(port -> new Sentinel(port, listen(loop.group(), port.shared(), tls)));
      Channel listener = channel;
      return loop.call(() -> new Server(parts, listener, sentinel, tls));
    } catch (StartException e) {
      if (channel != null) {
        channel.close().awaitUninterruptibly();
      }
      tls.ifPresent(Tls::close);
      throw e;
    }
  }

  private static Channel listen(
      EventLoopGroup loops, ConnectionHandler.Shared shared, Optional<Tls> tls) {
    ServerSettings settings = shared.settings();
    ServerBootstrap listener =
        new ServerBootstrap()
            .group(loops)
            .channel(Sockets.serverChannel())
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.SO_BACKLOG, 511)
            .option(ChannelOption.RECVBUF_ALLOCATOR, Sockets.acceptingMany())
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WRITE_BUFFER)
            .childOption(
                ChannelOption.RECVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator(512, 4096, MAX_READ))
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel accepted) {
                    accept(accepted, shared, tls);
                  }
                });
    ChannelFuture bound =
        listener
            .bind(new InetSocketAddress(settings.host(), settings.port()))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw StartException.of(settings, bound.cause());
    }
    return bound.channel();
  }

  private static void accept(Channel channel, ConnectionHandler.Shared shared, Optional<Tls> tls) {
    Sockets.limitUnsentBytes(channel, MAX_UNSENT);
    ConnectionHandler connection = new ConnectionHandler(channel, shared);
    Optional<String> refusal = shared.executor().greet(connection.client());
    if (tls.isEmpty() && refusal.isPresent()) {
      refuse(channel, refusal.get());
    } else if (shared.connections().add(connection)) {
      if (tls.isPresent()) {
        Supplier<SslHandler> handshake = () -> handshake(tls.get(), shared.settings());
        channel.pipeline().addLast(new TlsDetector(handshake, connection.client()));
      }
      channel.pipeline().addLast(connection);
    } else {
      refuse(channel, "ERR max number of clients reached");
    }
  }

  private static SslHandler handshake(Tls tls, ServerSettings settings) {
    boolean isMutual = settings.access().encryption().filter(Encryption::isMutual).isPresent();
    return tls.handler(isMutual ? tls.fromKnownClient() : tls.fromClient());
  }

  private static void refuse(Channel channel, String error) {
    byte[] line = ("-" + error + "\r\n").getBytes(StandardCharsets.US_ASCII);
    channel
        .writeAndFlush(channel.alloc().buffer(line.length).writeBytes(line))
        .addListener(ChannelFutureListener.CLOSE);
  }

  /** Does all that depends on time. {@code now}: by {@link System#nanoTime}. */
  void sweep(long now) {
    parts.sweep(now);
    sweep(parts.shared(), now);
    sentinel.ifPresent(open -> sweep(open.port().shared(), now));
  }

  private static void sweep(ConnectionHandler.Shared shared, long now) {
    shared.connections().all().forEach(connection -> connection.sweep(now));
    shared.accounts().sweep();
  }

  /** The settings that can change while the server runs. */
  public RunningSettings settings() {
    return parts.running();
  }

  /** The port that clients connect to. */
  public int port() {
    return portOf(channel);
  }

  /** The port that is only a sentinel, if there is one. */
  public Optional<Integer> sentinelPort() {
    return sentinel.map(open -> portOf(open.channel()));
  }

  private static int portOf(Channel listener) {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /**
   * Refuses new clients, answers the requests that have arrived if that is possible soon, closes
   * all connections, and reports on their pops.
   */
  @Override
  public void close() {
    if (sweeps.isCancelled()) {
      return;
    }
    metrics.ifPresent(MetricsFile::close);
    sweeps.cancel(false);
    channel.close().awaitUninterruptibly();
    sentinel.ifPresent(open -> open.channel().close().awaitUninterruptibly());
    loop.call(this::finishConnections)
        .completeOnTimeout(null, MAX_FAREWELL_MS, MILLISECONDS)
        .join();
    loop.call(parts::closeConnections).completeOnTimeout(null, MAX_REPORT_MS, MILLISECONDS).join();
    loop.await(parts::close);
    tls.ifPresent(Tls::close);
  }

  private CompletableFuture<Void> finishConnections() {
    sentinel.ifPresent(open -> open.port().close());
    return parts.finish();
  }
}
