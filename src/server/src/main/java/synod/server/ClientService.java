package synod.server;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.WriteBufferWaterMark;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import synod.replica.api.Replica;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.ServerSettings;
import synod.server.call.ServerSettings.Encryption;
import synod.server.net.ConnectionHandler;
import synod.server.net.HandshakeWorker;
import synod.server.net.Shared;
import synod.server.net.TlsDetector;
import synod.server.net.TlsHandshake;
import synod.server.settings.Host;
import synod.server.settings.RunningSettings;
import synod.transport.EventLoop;
import synod.transport.Tls;

/**
 * Serves the Redis protocol on the channels that it is given. It opens no port and waits for
 * nothing, so it runs on any {@link EventLoop}: {@link Server} gives it real sockets. Only tasks of
 * that loop may use it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
public final class ClientService {
  /** Unread replies fill the client's and the kernel's buffers first, then this one. */
  private static final WriteBufferWaterMark WRITE_BUFFER =
      new WriteBufferWaterMark(64 * 1024, 128 * 1024);

  private static final Duration SWEEP = Duration.ofMillis(500);

  /** How long a stop waits for the last replies. */
  private static final Duration LAST_REPLIES = Duration.ofSeconds(1);

  /** How long it then waits until the log has the reports on pops. This covers an election. */
  private static final Duration LAST_REPORTS = Duration.ofSeconds(3);

  private final EventLoop loop;
  private final ServerParts parts;
  private final Optional<Tls> tls;
  private final Optional<HandshakeWorker> handshakes;
  private final Optional<SentinelPort> sentinel;
  private EventLoop.Timer nextSweep;

  ClientService(ServerParts parts, Replica replica, Optional<Tls> tls) {
    this.parts = parts;
    this.tls = tls;
    this.loop = parts.shared().events().loop();
    this.handshakes = tls.map(port -> new HandshakeWorker(loop, port.worker()));
    tls.ifPresent(port -> replica.watchClientCertificate(port::expires));
    parts.start(replica);
    this.sentinel =
        parts
            .shared()
            .settings()
            .ofSentinelPort()
            .map(own -> new SentinelPort(own, replica, parts.shared()));
    sentinel.ifPresent(port -> parts.running().follow(port.shared().connections()::apply));
    this.nextSweep = loop.after(SWEEP, this::sweep);
  }

  /** Starts a service without TLS. */
  public static ClientService start(
      ServerSettings settings, EventLoop loop, Replica replica, Host host) {
    ServerParts parts = new ServerParts(settings, replica, loop, host);
    return new ClientService(parts, replica, Optional.empty());
  }

  /** A client has connected. The channel must report the end of its input by an event. */
  public void accept(Channel channel) {
    accept(channel, parts.shared());
  }

  /** The same for the port that is only a sentinel. The settings must have one. */
  public void acceptAsSentinel(Channel channel) {
    accept(channel, sentinel.orElseThrow().shared());
  }

  private void accept(Channel channel, Shared shared) {
    channel.config().setWriteBufferWaterMark(WRITE_BUFFER);
    ConnectionHandler handler = new ConnectionHandler(channel, shared);
    Connection connection = handler.connection();
    Optional<String> refusal = shared.executor().greet(connection.client());
    if (tls.isEmpty() && refusal.isPresent()) {
      refuse(channel, refusal.get());
    } else if (shared.connections().add(connection, () -> refuse(channel, Connections.FULL))) {
      if (tls.isPresent()) {
        Supplier<SSLEngine> engines = () -> engine(tls.get(), shared.settings());
        Supplier<TlsHandshake> handshake =
            () -> new TlsHandshake(engines, handshakes.orElseThrow(), connection::guarded);
        channel.pipeline().addLast(new TlsDetector(handshake, connection.client()));
      }
      channel.pipeline().addLast(handler);
    } else {
      refuse(channel, Connections.FULL);
    }
  }

  private static SSLEngine engine(Tls tls, ServerSettings settings) {
    boolean isMutual = settings.access().encryption().filter(Encryption::isMutual).isPresent();
    return isMutual ? tls.fromKnownClient() : tls.fromClient();
  }

  private static void refuse(Channel channel, String error) {
    channel
        .writeAndFlush(ByteBufUtil.writeAscii(channel.alloc(), "-" + error + "\r\n"))
        .addListener(ChannelFutureListener.CLOSE);
  }

  /** Runs the periodic work, such as checks of timeouts. */
  private void sweep() {
    nextSweep = loop.after(SWEEP, this::sweep);
    long now = loop.now();
    parts.sweep(now);
    sweep(parts.shared(), now);
    parts.shared().overload().sweep(now);
    sentinel.ifPresent(SentinelPort::publishChanges);
    sentinel.ifPresent(port -> sweep(port.shared(), now));
  }

  private static void sweep(Shared shared, long now) {
    shared.connections().all().forEach(connection -> connection.sweep(now));
    shared.accounts().sweep();
  }

  /** The settings that can change while it runs. */
  public RunningSettings settings() {
    return parts.running();
  }

  /**
   * Answers the requests that have arrived if that is possible soon, closes all connections, and
   * reports on their pops. Each step has a time limit, so the result always completes.
   */
  public CompletableFuture<Void> stop() {
    nextSweep.cancel();
    sentinel.ifPresent(SentinelPort::close);
    return atMost(LAST_REPLIES, parts.finish())
        .thenCompose(answered -> atMost(LAST_REPORTS, parts.closeConnections()))
        .thenRun(parts::close);
  }

  /** Completes in a separate task, when the step has ended or timed out. */
  private CompletableFuture<Void> atMost(Duration time, CompletableFuture<Void> step) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    EventLoop.Timer limit = loop.after(time, () -> end.complete(null));
    step.thenRun(() -> loop.post(() -> end.complete(null)));
    return end.thenRun(limit::cancel);
  }
}
