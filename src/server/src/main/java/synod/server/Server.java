package synod.server;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import synod.replica.api.Replica;
import synod.server.call.ServerSettings;
import synod.server.monitoring.MetricsFile;
import synod.server.settings.Host;
import synod.server.settings.RunningSettings;
import synod.transport.EventLoopThread;
import synod.transport.Sockets;
import synod.transport.Tls;

/** Listens for Redis clients on TCP, and gives their sockets to a {@link ClientService}. */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
public final class Server implements AutoCloseable {
  /** The maximum size of one read. After each read the server checks its limits. */
  private static final int MAX_READ = 32 * 1024;

  /**
   * Limits the unsent bytes in the kernel. A feed of events could otherwise fill a large buffer,
   * and delay the replies behind it.
   */
  private static final int MAX_UNSENT = 128 * 1024;

  /**
   * The length of the kernel's queue of new connections. Beyond it the kernel ignores a connection,
   * and its client retries after a second. So 4,000 clients that come at once need three retries at
   * most. The queue is first in, first out, and keeps clients that have given up. If it were
   * longer, a slow event loop would accept only those.
   */
  private static final int BACKLOG = 1024;

  private final EventLoopThread loop;
  private final ClientService service;
  private final Optional<Tls> tls;

  /** The client port, and then the one that is only a sentinel. */
  private final List<Channel> listeners = new ArrayList<>();

  private Optional<MetricsFile> metrics = Optional.empty();
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private Server(EventLoopThread loop, ClientService service, Optional<Tls> tls) {
    this.loop = loop;
    this.service = service;
    this.tls = tls;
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

  /** Starts a server that can also change the settings of the process around it. */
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
    Server server = new Server(loop, loop.call(() -> new ClientService(parts, replica, tls)), tls);
    try {
      server.listen(settings, server.service::accept);
      settings
          .ofSentinelPort()
          .ifPresent(own -> server.listen(own, server.service::acceptAsSentinel));
    } catch (StartException e) {
      server.close();
      throw e;
    }
    server.metrics = loop.call(parts::writeMetrics);
    return server;
  }

  @SuppressWarnings("deprecation") // Netty 4.1 has only the old name RCVBUF_ALLOCATOR
  private void listen(ServerSettings settings, Consumer<Channel> accept) {
    ServerBootstrap listener =
        new ServerBootstrap()
            .group(loop.group())
            .channel(loop.sockets().serverChannel())
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.RCVBUF_ALLOCATOR, Sockets.acceptingMany())
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childOption(
                ChannelOption.RCVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator(512, 4096, MAX_READ))
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel accepted) {
                    Sockets.limitUnsentBytes(accepted, MAX_UNSENT);
                    accept.accept(accepted);
                  }
                });
    ChannelFuture bound =
        listener
            .bind(new InetSocketAddress(settings.host(), settings.port()))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw StartException.of(settings, bound.cause());
    }
    listeners.add(bound.channel());
  }

  /** The settings that can change while the server runs. */
  public RunningSettings settings() {
    return service.settings();
  }

  /** The encryption of the client port, if it has any. */
  Optional<Tls> tls() {
    return tls;
  }

  /** The port that clients connect to. */
  public int port() {
    return portOf(listeners.get(0));
  }

  /** The port that is only a sentinel, if there is one. */
  public Optional<Integer> sentinelPort() {
    return listeners.stream().skip(1).map(Server::portOf).findAny();
  }

  private static int portOf(Channel listener) {
    return ((InetSocketAddress) listener.localAddress()).getPort();
  }

  /** Refuses new clients, and waits for {@link ClientService#stop}. */
  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    metrics.ifPresent(MetricsFile::close);
    listeners.forEach(Sockets::closeListener);
    loop.call(service::stop).join();
    tls.ifPresent(Tls::close);
  }
}
