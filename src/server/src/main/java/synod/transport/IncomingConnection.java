package synod.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.heap.HeapPlan;
import synod.paxos.Envelope;
import synod.paxos.ReplicaId;
import synod.system.LinkKey;
import synod.transport.Handshake.Challenge;
import synod.transport.Handshake.Transcript;
import synod.transport.PeerTrust.Standing;

/**
 * A connection from another replica: first its greeting, perhaps a {@link Handshake}, and then its
 * messages. Any other input closes the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel that fails is closed
final class IncomingConnection extends SimpleChannelInboundHandler<ByteBuf> {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingConnection.class);

  /**
   * The connection closes after this time without a message. Replicas ping several times a second.
   */
  private static final int IDLE_TIMEOUT_SECONDS = 30;

  /** A replica sends its greeting with the first packet, or right after the handshake of TLS. */
  private static final int GREETING_TIMEOUT_SECONDS = 5;

  private final TcpNetwork network;
  private final Channel channel;
  private @Nullable ReplicaId sender;
  private Optional<Greeting.Sender> announced = Optional.empty();

  /** Whether the sender is refused. Its messages are then dropped. */
  private boolean refused;

  /** The greeting with an offer, once it has arrived. */
  private @Nullable Greeting offered;

  /** The handshake, once the challenge has been sent. */
  private @Nullable Transcript transcript;

  private Standing standing = Standing.NOT_OFFERED;
  private long connection;

  /** The frames since the greeting. A trace identifies a message by its position. */
  private long frames;

  /** The position of the last mark. */
  private long marked;

  /** The signal that has announced the next frame as a piece, and the pieces before that one. */
  private @Nullable Signal piece;

  private @Nullable ByteBuf pieces;

  private int silentChecks;

  IncomingConnection(TcpNetwork network, Channel channel) {
    this.network = network;
    this.channel = channel;
  }

  /**
   * The bytes of a message beside its largest batch: names and numbers, and in an answer to a
   * prepare, the batches before the last one. An answer to a fetch with several batches is far
   * below {@link #MAX_FRAME_BYTES}.
   */
  private static final int MESSAGE_OVERHEAD = 1 << 20;

  /**
   * A slot that was accepted must reach every replica, whatever the limits were when it was
   * proposed. So only the heap bounds a message of a peer. It takes memory as its bytes arrive.
   */
  private static final int MAX_FRAME_BYTES =
      (int) Math.min(HeapPlan.largestMessage(Runtime.getRuntime().maxMemory()), 1 << 30);

  /** Splits a stream into frames of at most {@code maxLength} bytes. */
  static LengthFieldBasedFrameDecoder framing(int maxLength) {
    return new LengthFieldBasedFrameDecoder(maxLength + Integer.BYTES, 0, Integer.BYTES, 0, 4);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    silentChecks = 0;
    ReplicaId from = sender;
    if (refused) {
      return;
    }
    if (from == null && offered != null) {
      responded(context, offered, frame);
    } else if (from == null) {
      greeted(context, frame);
    } else if (isDistrusted(from)) {
      refused = true;
      channel.close();
    } else if (piece != null) {
      addPiece(from, frame, piece.value());
    } else {
      Signal.in(frame).ifPresentOrElse(this::signalled, () -> deliver(from, frame));
    }
  }

  private void signalled(Signal signal) {
    if (signal.kind() == Signal.Kind.PIECE) {
      piece = signal;
    } else {
      marked = signal.valueAs(Signal.Kind.MARK);
      channel.writeAndFlush(echo());
    }
  }

  private ByteBuf echo() {
    return new Signal(Signal.Kind.ECHO, marked).encode(channel.alloc());
  }

  /** The message takes memory as its pieces arrive, whatever size they announce. */
  private void addPiece(ReplicaId from, ByteBuf bytes, long rest) {
    piece = null;
    ByteBuf frame = pieces == null ? channel.alloc().buffer() : pieces;
    pieces = frame;
    if (rest < 0 || rest > maxFrame() - frame.readableBytes() - bytes.readableBytes()) {
      throw new IllegalArgumentException("a message of more than " + maxFrame() + " bytes");
    }
    frame.writeBytes(bytes);
    network.listener().receivedPiece(from, rest == 0);
    if (rest == 0) {
      deliver(from, frame.skipBytes(Integer.BYTES));
      releasePieces();
    }
  }

  private void releasePieces() {
    ReferenceCountUtil.release(pieces);
    pieces = null;
  }

  private int maxFrame() {
    return Math.max(MAX_FRAME_BYTES, network.maxMessage() + MESSAGE_OVERHEAD);
  }

  private void deliver(ReplicaId from, ByteBuf frame) {
    FrameCodec.Frame decoded = network.frames().decode(frame);
    frames++;
    network.listener().received(envelope(from, decoded), connection, frames);
  }

  private Envelope<?> envelope(ReplicaId from, FrameCodec.Frame frame) {
    return new Envelope<>(from, network.self(), frame.cluster(), frame.members(), frame.message());
  }

  private void greeted(ChannelHandlerContext context, ByteBuf frame) {
    Bytes bytes = Bytes.of(ByteBufUtil.getBytes(frame));
    Greeting greeting = Greeting.read(frame);
    if (!network.isGenuine(greeting, channel)) {
      throw new IllegalArgumentException(
          "its certificate does not name the host of replica " + greeting.from());
    }
    Optional<LinkKey> key = network.trust().keyFor(channel);
    if (!network.compatibility().mayAdmit(greeting)) {
      refuse(context, greeting);
    } else if (key.isPresent() && greeting.offer().isPresent()) {
      offered = greeting;
      network
          .trust()
          .pairWith(greeting.offer().get().location())
          .thenAcceptAsync(pair -> challenge(key.get(), pair, bytes), channel.eventLoop());
    } else {
      admit(context, greeting);
    }
  }

  private void challenge(LinkKey key, Optional<PairKey> pair, Bytes greeting) {
    if (channel.isActive()) {
      Challenge challenge =
          new Challenge(
              Handshake.Offer.of(key),
              network.trust().ownDemand(),
              Handshake.address(network.address().host(), network.address().linkPort()),
              Handshake.address(channel.localAddress()));
      transcript = new Transcript(pair, greeting, challenge);
      channel.writeAndFlush(transcript.challengeFrame());
    }
  }

  private void responded(ChannelHandlerContext context, Greeting greeting, ByteBuf frame) {
    if (transcript == null) {
      throw new IllegalArgumentException("a response before the challenge");
    }
    Optional<PeerTrust.Demand> proven = transcript.readResponse(frame);
    proven.ifPresent(network.trust()::heard);
    standing = proven.isPresent() ? Standing.PROVEN : Standing.FAILED;
    admit(context, greeting);
  }

  /** Whether the sender lacks a proof that it needs by now. If so, this records the refusal. */
  private boolean isDistrusted(ReplicaId from) {
    boolean refuses = network.trust().refuses(standing);
    if (refuses) {
      network.compatibility().refuse(from, standing.refusal());
    }
    return refuses;
  }

  private void admit(ChannelHandlerContext context, Greeting greeting) {
    if (isDistrusted(greeting.from()) || !network.admits(greeting)) {
      refuse(context, greeting);
      return;
    }
    sender = greeting.from();
    announced = Optional.of(greeting.sender());
    network.connectionsChanged();
    connection = greeting.connection();
    context.pipeline().replace(LengthFieldBasedFrameDecoder.class, "frames", framing(maxFrame()));
    channel.writeAndFlush(echo());
  }

  /**
   * Answers with the greeting of this replica. The sender then closes the connection. If this end
   * closed it at once, the operating system could discard the answer.
   */
  private void refuse(ChannelHandlerContext context, Greeting greeting) {
    refused = true;
    context.pipeline().remove(LengthFieldBasedFrameDecoder.class);
    ByteBuf answer = channel.alloc().buffer();
    network.compatibility().greeting(greeting.from(), greeting.connection()).write(answer);
    channel.writeAndFlush(answer);
  }

  /** Called once a second: sends a sign of life, or closes the connection. */
  void check() {
    int timeout = sender == null ? GREETING_TIMEOUT_SECONDS : IDLE_TIMEOUT_SECONDS;
    if (refused || ++silentChecks > timeout) {
      channel.close();
    } else if (announced.isPresent()) {
      channel.writeAndFlush(echo());
    }
  }

  /** The address of the other end; empty if it has gone. */
  String host() {
    return channel.remoteAddress() instanceof InetSocketAddress at ? at.getHostString() : "";
  }

  /** Empty if the other end has not said yet which replica it is, or is refused. */
  Optional<ReplicaId> sender() {
    return Optional.ofNullable(sender);
  }

  /** What the {@link #sender} has said about itself. */
  Optional<Greeting.Sender> announced() {
    return announced;
  }

  /** Whether this replica has connected, and was admitted without a proof. */
  boolean isUnproven(ReplicaId replica) {
    return replica.equals(sender) && standing != Standing.PROVEN;
  }

  /** Whether the other end has not said yet which replica it is. */
  boolean isStranger() {
    return sender == null;
  }

  void close() {
    channel.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    releasePieces();
    network.closed(this);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    // A peer that dies resets its connections. The elector reports that.
    if (!(cause instanceof IOException)
        && channel.remoteAddress() instanceof InetSocketAddress at) {
      Throwable reason = cause.getCause() instanceof SSLException tls ? tls : cause;
      String problem = at.getHostString() + ": " + Tls.reason(reason);
      if (network.isNew(problem)) {
        LOG.warn("closed the connection from {}", problem);
      }
    }
    context.close();
  }
}
