package synod.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslHandler;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.paxos.Envelope;
import synod.paxos.flow.Link;
import synod.transport.Handshake.Challenge;
import synod.transport.Handshake.Transcript;
import synod.transport.PeerTrust.Standing;

/**
 * The connection to one peer. It reconnects until it is closed. Messages are lost while there is no
 * connection, or while its queue is full. All methods run on the event loop.
 *
 * <p>It also reconnects if the peer shows no sign of life. After a network partition, the kernel
 * would retry on the old connection for minutes.
 *
 * <p>A connection always ends with a reset, also if this process is killed. After an orderly close
 * the kernel would deliver its buffer once a partition ends. An old write in that buffer would then
 * replace what its client has written elsewhere since.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed, and opened again
final class OutgoingConnection {
  private static final Logger LOG = LoggerFactory.getLogger(OutgoingConnection.class);
  private static final int CONNECT_MS = 1000;
  private static final long RECONNECT_MS = 200;

  /** Long enough for a machine under load. */
  private static final long HANDSHAKE_MS = 5000;

  /**
   * After a lost connection, the first attempts follow each other quickly, to find out whether the
   * process of the peer has ended. There are several, since the operating system closes the
   * listening socket of a dying process some time after its connections.
   */
  private static final int QUICK_ATTEMPTS = 10;

  private static final long QUICK_RECONNECT_MS = 10;

  private static final int PEER_TIMEOUT_SECONDS = 3;

  private final EventLoop loop;
  private final Sockets sockets;
  private final TransportSettings settings;
  private final TransportSettings.Member peer;
  private final FrameCodec frames;
  private final PeerCompatibility compatibility;
  private final TcpNetwork.Listener listener;

  /** Resolves the peer's name. A lookup can hang, so no other link shares this thread. */
  private final WorkerThread lookups;

  private @Nullable Channel channel;

  /** The writer of {@link #channel}, once a {@link Handshake} is over. */
  private @Nullable LinkWriter writer;

  /** The writer while the handshake lasts. */
  private @Nullable LinkWriter held;

  /** The greeting with an offer, until the peer has answered it. */
  private @Nullable Bytes offered;

  private Standing standing = Standing.NOT_OFFERED;

  /** The result of the last complete handshake. Unlike {@link #standing}, it outlasts the link. */
  private boolean isUnproven;

  private boolean hostResolves = true;

  /** Whether the peer has accepted the greeting on this connection. */
  private boolean accepted;

  /** Whether this is one of the {@link SideLinks}. */
  private boolean asGuest;

  /** The last message of a side link that is not open yet. */
  private @Nullable Envelope<?> waiting;

  private boolean connecting;
  private boolean closed;
  private long lastSignOfLife;
  private int silentChecks;
  private boolean hasEnded;

  /** The attempts since the last sign of life, at most {@link #QUICK_ATTEMPTS}. */
  private int attempts = QUICK_ATTEMPTS;

  OutgoingConnection(
      EventLoopThread loop,
      TransportSettings settings,
      TransportSettings.Member peer,
      FrameCodec frames,
      PeerCompatibility compatibility,
      TcpNetwork.Listener listener) {
    this.loop = loop.group().next();
    this.sockets = loop.sockets();
    this.settings = settings;
    this.peer = peer;
    this.frames = frames;
    this.compatibility = compatibility;
    this.listener = listener;
    this.lookups = new WorkerThread("lookup-of-replica-" + peer.id(), 1);
  }

  // ---------------------------------------------------------------- messages

  void send(Envelope<?> envelope) {
    if (writer == null || closeIfDistrusted()) {
      listener.lost(envelope);
    } else {
      writer.send(envelope, Clock.MACHINE.nowMs());
    }
  }

  Optional<Link> link() {
    return writer == null ? Optional.empty() : Optional.of(writer.link());
  }

  boolean isUnanswered() {
    return writer != null && writer.isUnanswered();
  }

  Packets packets() {
    return writer == null ? Packets.NONE : writer.packets();
  }

  /** Sends the message on a side link, which connects once for it if necessary. */
  void sendAsGuest(Envelope<?> envelope) {
    asGuest = true;
    if (writer == null) {
      waiting = envelope;
      connect();
    } else {
      send(envelope);
    }
  }

  void flush() {
    if (writer != null) {
      writer.flush();
    }
  }

  // ---------------------------------------------------------------- the connection

  /** Whether there is a connection, and the peer has accepted it. */
  boolean isUp() {
    return channel != null && accepted;
  }

  /** Whether the peer has closed the connection and refused the next, and was not heard since. */
  boolean hasEnded() {
    return hasEnded;
  }

  /** Whether the peer gave no proof on the last connection. False before the first one. */
  boolean isUnproven() {
    return isUnproven;
  }

  /** Connects now, unless there is a connection. */
  void connect() {
    if (channel != null || connecting || closed) {
      return;
    }
    connecting = true;
    CompletableFuture.supplyAsync(() -> new InetSocketAddress(peer.host(), peer.port()), lookups)
        .whenCompleteAsync(
            (address, failure) -> {
              boolean resolved = failure == null && !address.isUnresolved();
              reportHost(resolved);
              if (resolved) {
                open(address);
              } else {
                reconnect();
              }
            },
            loop);
  }

  /** Logs when the host stops or starts to resolve. */
  private void reportHost(boolean resolved) {
    if (resolved != hostResolves) {
      hostResolves = resolved;
      if (resolved) {
        LOG.info("the host {} of replica {} resolves again", peer.host(), peer.id());
      } else {
        LOG.warn("the host {} of replica {} does not resolve", peer.host(), peer.id());
      }
    }
  }

  private void open(InetSocketAddress address) {
    new Bootstrap()
        .group(loop)
        .channel(sockets.clientChannel())
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.SO_LINGER, 0)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS)
        .option(
            ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(settings.maxQueue() - 1, settings.maxQueue()))
        .handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel opening) {
                settings.tls().ifPresent(tls -> opening.pipeline().addLast(handler(tls)));
                opening
                    .pipeline()
                    .addLast(IncomingConnection.framing(Greeting.MAX_LENGTH))
                    .addLast(new ReplyHandler());
              }
            })
        .connect(address)
        .addListener(connected -> connected(((ChannelFuture) connected)));
  }

  private SslHandler handler(Tls tls) {
    SslHandler handler = tls.handler(tls.toReplica(peer.host(), peer.port()));
    handler.setHandshakeTimeoutMillis(HANDSHAKE_MS);
    return handler;
  }

  private void connected(ChannelFuture attempt) {
    if (!attempt.isSuccess()) {
      if (!asGuest && isConnectionRefused(attempt.cause()) && attempts < QUICK_ATTEMPTS) {
        attempts = QUICK_ATTEMPTS;
        // A firewall can refuse too, but the link falls silent first.
        long silence = System.nanoTime() - lastSignOfLife;
        hasEnded = silence < TimeUnit.SECONDS.toNanos(PEER_TIMEOUT_SECONDS);
        listener.stopped(peer.id());
      }
      reconnect();
      return;
    }
    Channel opened = attempt.channel();
    SslHandler handshake = opened.pipeline().get(SslHandler.class);
    if (handshake == null) {
      greet(opened);
    } else {
      handshake.handshakeFuture().addListener(done -> encrypted(opened, done.cause()));
    }
  }

  /** The handshake has ended, with a failure or none. */
  private void encrypted(Channel opened, @Nullable Throwable failure) {
    if (failure == null) {
      greet(opened);
      return;
    }
    if (failure instanceof SSLException) {
      compatibility.refuse(peer.id(), "no TLS with it: " + Tls.reason(failure));
    }
    opened.close();
    reconnect();
  }

  private void greet(Channel opened) {
    connecting = false;
    if (closed || !opened.isActive()) {
      opened.close();
      reconnect();
      return;
    }
    held = new LinkWriter(opened, frames, listener, settings.maxQueue());
    long connection = held.connection();
    accepted = false;
    standing = Standing.NOT_OFFERED;
    ByteBuf greeting = opened.alloc().buffer();
    Greeting own =
        asGuest
            ? compatibility.greetingAsGuest(peer.id(), connection)
            : compatibility.greeting(peer.id(), connection);
    Optional<Handshake.Offer> offer = settings.trust().keyFor(opened).map(Handshake.Offer::of);
    own.with(offer).write(greeting);
    byte[] bytes = ByteBufUtil.getBytes(greeting.duplicate().skipBytes(Integer.BYTES));
    offered = offer.isPresent() ? Bytes.of(bytes) : null;
    opened.writeAndFlush(greeting);
    channel = opened;
    signOfLife();
    if (offer.isEmpty()) {
      begin(Standing.NOT_OFFERED, Optional.empty());
    }
  }

  private void challenged(Channel opened, Bytes greeting, ByteBuf frame) {
    Challenge challenge = Challenge.read(frame);
    ByteBuf mac = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(frame));
    settings
        .trust()
        .pairWith(challenge.offer().location())
        .thenAcceptAsync(
            pair -> respond(opened, new Transcript(pair, greeting, challenge), mac), loop)
        .exceptionally(malformed -> {
          opened.close();
          return null;
        });
  }

  private void respond(Channel opened, Transcript transcript, ByteBuf mac) {
    if (!opened.equals(channel)) {
      return;
    }
    PeerTrust trust = settings.trust();
    Challenge challenge = transcript.challenge();
    if (transcript.provesListener(mac) && challenge.isFrom(peer, opened.remoteAddress())) {
      trust.heard(challenge.demand());
      opened.writeAndFlush(transcript.responseFrame(trust.ownDemand()));
      begin(Standing.PROVEN, transcript.key());
      return;
    }
    opened.writeAndFlush(transcript.withoutKey().responseFrame(trust.ownDemand()));
    if (challenge.demand() == PeerTrust.Demand.NONE) {
      begin(Standing.FAILED, Optional.empty());
    } else {
      distrust(Standing.FAILED);
    }
  }

  /** Begins to send messages, unless the peer lacks a proof that it needs. */
  private void begin(Standing found, Optional<PairKey> key) {
    standing = found;
    isUnproven = found != Standing.PROVEN;
    if (closeIfDistrusted()) {
      return;
    }
    if (!asGuest) {
      settings.trust().linked(peer.id(), key);
    }
    writer = held;
    if (waiting != null) {
      send(waiting);
      waiting = null;
    }
  }

  private boolean closeIfDistrusted() {
    boolean refuses = settings.trust().refuses(standing);
    if (refuses) {
      distrust(standing);
    }
    return refuses;
  }

  private void distrust(Standing found) {
    attempts = QUICK_ATTEMPTS;
    compatibility.refuse(peer.id(), found.refusal());
    if (channel != null) {
      channel.close();
    }
  }

  /** Whether the machine answers that no process listens there, as opposed to a timeout. */
  private static boolean isConnectionRefused(Throwable cause) {
    return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
  }

  private void reconnect() {
    connecting = false;
    if (!closed && !asGuest) {
      long wait = attempts < QUICK_ATTEMPTS ? QUICK_RECONNECT_MS : RECONNECT_MS;
      attempts = Math.min(attempts + 1, QUICK_ATTEMPTS);
      loop.schedule(this::connect, wait, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Called once a second: closes the connection if the peer shows no sign of life. A busy peer
   * shows none, but its kernel still answers. A new connection would carry nothing until that peer
   * answers the handshake, not even the busy notices of this replica. Without epoll, a partition
   * from a busy peer shows only when its notice has expired.
   */
  void check() {
    if (listener.isBusy(peer.id()) && !isUnanswered()) {
      signOfLife();
    } else if (++silentChecks > PEER_TIMEOUT_SECONDS) {
      abort();
    }
  }

  private void signOfLife() {
    lastSignOfLife = System.nanoTime();
    silentChecks = 0;
  }

  /** Discards all bytes that have not left this machine, and connects again. */
  void reset() {
    attempts = QUICK_ATTEMPTS; // a refusal that follows may be that of a firewall
    abort();
  }

  void close() {
    closed = true;
    lookups.close();
    abort();
  }

  /** Closes below the first handler, since TLS would wait for its {@code close_notify} to leave. */
  private void abort() {
    if (channel != null && channel.isOpen()) {
      channel.pipeline().firstContext().close();
    }
  }

  /**
   * Receives echoes, which are also the signs of life, a challenge, or the greeting of a peer that
   * refuses.
   */
  private final class ReplyHandler extends SimpleChannelInboundHandler<ByteBuf> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
      signOfLife();
      Bytes greeting = offered;
      offered = null;
      if (greeting != null && Challenge.isIn(frame)) {
        challenged(context.channel(), greeting, frame);
        return;
      }
      long now = Clock.MACHINE.nowMs();
      Optional<Signal> echo = Signal.in(frame);
      if (greeting != null && echo.isPresent()) {
        begin(Standing.NOT_OFFERED, Optional.empty());
      }
      if (echo.isPresent()) {
        long position = echo.get().valueAs(Signal.Kind.ECHO);
        accepted();
        link().ifPresent(link -> link.echoed(position, now));
      } else {
        attempts = QUICK_ATTEMPTS;
        refused(frame);
        context.close();
      }
    }

    private void accepted() {
      if (writer == null) {
        return;
      }
      attempts = 0;
      hasEnded = false;
      if (!accepted) {
        accepted = true;
        compatibility.accept(peer.id());
      }
    }

    private void refused(ByteBuf frame) {
      if (standing == Standing.FAILED) {
        distrust(standing);
        return;
      }
      try {
        compatibility.refusedBy(peer.id(), Greeting.read(frame));
      } catch (IllegalArgumentException e) {
        compatibility.refuse(peer.id(), String.valueOf(e.getMessage()));
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      if (context.channel().equals(channel)) {
        link().ifPresent(Link::close);
        channel = null;
        writer = null;
        held = null;
        reconnect();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      // In TLS 1.3 the peer judges the certificate of this replica after the handshake.
      // A failure of the handshake itself has been reported already.
      if (context.channel().equals(channel) && cause.getCause() instanceof SSLException refusal) {
        compatibility.refuse(peer.id(), "it refuses this replica: " + refusal.getMessage());
      }
      context.close();
    }
  }
}
