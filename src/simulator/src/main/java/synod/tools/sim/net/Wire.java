package synod.tools.sim.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import synod.server.net.TcpState;
import synod.tools.sim.world.SimulatedProcess;
import synod.tools.sim.world.World;

/**
 * One TCP connection, as its client uses it.
 *
 * <pre>{@code
 * client --send--> unsent --> inbound (one window) --> server
 * client <--------------- outbound (one window) <----- server
 * }</pre>
 *
 * Each side stops when the window is full. A reset loses all bytes that are on their way. As on
 * Linux, the server can still read what had arrived before its client closed.
 */
public final class Wire {
  /** Tiny segments would make the run of a large request too long. */
  private static final int MAX_SEGMENTS_PER_WINDOW = 16;

  /** In microseconds: the time of a keep-alive probe of a worker. */
  private static final long PROBE = 1_000_000;

  /** In microseconds: Linux's shortest retransmission timeout. */
  private static final long RETRANSMISSION = 200_000;

  private final World world;
  private final Line line;
  private final SplittableRandom random;
  private final Listener client;
  private final SimulatedSocket socket;
  private final Runnable atEndOfServer = this::serverCloses;
  private final ByteBuf unsent = Unpooled.buffer(0);
  final ByteBuf inbound = Unpooled.buffer(0);
  final ByteBuf outbound = Unpooled.buffer(0);

  private boolean isReading = true;
  private boolean isSendPlanned;
  private boolean isDeliveryPlanned;
  private boolean hasClientEnded;
  private boolean hasEndArrived;
  private boolean hasClientGone;
  private boolean hasServerEnded;
  private boolean hasServerGone;
  private boolean isReset;
  private boolean hasDied;
  private boolean isAcknowledged = true;
  private OptionalLong silentSince = OptionalLong.empty();
  private long deliveredAt;

  /** When the client's last data arrived, unless the server has written since. */
  private OptionalLong waitsSince = OptionalLong.empty();

  private long waited;
  private long unacknowledgedSince;
  private long writtenBytes;
  private long acknowledgedBytes;

  /** The program at the client's end. */
  public interface Listener {
    void received(byte[] bytes);

    /** Nothing more comes. It is not called after the client's own {@link #close}. */
    void ended();
  }

  /** {@code port} takes the server's end, in a task of the process. */
  Wire(
      SimulatedProcess server,
      Consumer<Channel> port,
      Line line,
      SplittableRandom random,
      Listener client) {
    this.world = server.machine().world();
    this.line = line;
    this.random = random;
    this.client = client;
    this.socket = new SimulatedSocket(this, server);
    server.loop().inNextPass(() -> socket.accept(port));
    server.atEnd(atEndOfServer);
  }

  // ---------------------------------------------------------------- the client

  /** The bytes wait at the client until the window has room. */
  public void send(byte[] bytes) {
    if (!hasClientEnded && !isReset) {
      unsent.writeBytes(bytes);
      planSend(line.latency());
    }
  }

  /** Whether a client that blocks in its writes could go on. */
  public boolean hasSentAll() {
    return !unsent.isReadable();
  }

  /** Whether the server has sent bytes that the client has not taken. */
  public boolean hasUnread() {
    return outbound.isReadable();
  }

  public void setReading(boolean on) {
    isReading = on;
    planDelivery(1);
  }

  /** The server gets the end of its input after the last byte. */
  public void closeItsSide() {
    hasClientEnded = true;
    planSend(line.latency());
  }

  /** Gives the client all that the server's socket has taken so far. */
  public void receiveAll() {
    if (outbound.isReadable() && !hasClientGone) {
      acknowledge();
      deliver(outbound.readableBytes());
    }
  }

  /** The client's process ends, also in the middle of a request or a reply. */
  public void close() {
    hasClientGone = true;
    hasClientEnded = true;
    silentSince = hasDied ? silentSince : OptionalLong.empty();
    unsent.clear();
    if (outbound.isReadable()) {
      reset();
    } else {
      endArrives();
      socket.mayRead();
    }
  }

  /** While it is silent, nothing arrives at either end, and neither is told. */
  public void setSilent(boolean on) {
    silentSince = on || hasDied ? OptionalLong.of(now()) : OptionalLong.empty();
    planSend(line.latency());
    planDelivery(line.latency());
  }

  /** The client's machine dies. It resets the connection when it is back, after this many µs. */
  public void die(long downtime) {
    hasDied = true;
    setSilent(true);
    world.timeline().in(downtime, this::reset);
  }

  /** Whether the server still has its end of the connection. */
  public boolean holdsASocket() {
    return !hasServerGone;
  }

  SimulatedSocket socket() {
    return socket;
  }

  // ---------------------------------------------------------------- the network

  private long now() {
    return world.timeline().now();
  }

  private boolean breaks() {
    boolean breaks = line.breaks() > 0 && !world.isCalm() && random.nextInt(1_000) < line.breaks();
    if (breaks) {
      reset();
    }
    return breaks;
  }

  private int segment(int ready) {
    int most = Math.max(line.segment(), ready / MAX_SEGMENTS_PER_WINDOW);
    return ready <= most ? ready : most / 2 + 1 + random.nextInt(most / 2);
  }

  private int room() {
    return Math.min(unsent.readableBytes(), line.window() - inbound.readableBytes());
  }

  private void planSend(long micros) {
    boolean hasEnd = hasClientEnded && !hasEndArrived && hasSentAll();
    if (!isSendPlanned && !isReset && (room() > 0 || hasEnd)) {
      isSendPlanned = true;
      world.timeline().in(micros, this::sendSegment);
    }
  }

  private void sendSegment() {
    isSendPlanned = false;
    if (silentSince.isPresent() || isReset || breaks()) {
      return;
    }
    if (hasServerGone && !hasSentAll()) {
      reset();
      return;
    }
    waitsSince = room() > 0 ? OptionalLong.of(now()) : waitsSince;
    inbound.writeBytes(unsent, segment(room()));
    unsent.discardSomeReadBytes();
    if (hasClientEnded && hasSentAll()) {
      endArrives();
    }
    socket.mayRead();
    planSend(1 + random.nextInt(20));
  }

  private void endArrives() {
    waited = hasEndArrived ? waited : now() - waitsSince.orElse(now());
    hasEndArrived = true;
  }

  private void planDelivery(long micros) {
    boolean hasNews = outbound.isReadable() || hasServerEnded;
    if (!isDeliveryPlanned && (!isAcknowledged || (hasNews && isReading && !hasClientGone))) {
      isDeliveryPlanned = true;
      world.timeline().in(micros, this::deliverSegment);
    }
  }

  private void deliverSegment() {
    isDeliveryPlanned = false;
    if (silentSince.isPresent() || (hasClientGone && isAcknowledged)) {
      return;
    }
    if (hasClientGone) {
      isAcknowledged = true;
      reset();
      return;
    }
    acknowledge();
    if (isReading && outbound.isReadable() && !breaks()) {
      deliver(segment(outbound.readableBytes()));
      planDelivery(1 + random.nextInt(20));
    } else if (isReading && hasServerEnded) {
      close();
      client.ended();
    }
  }

  private void acknowledge() {
    isAcknowledged = true;
    acknowledgedBytes = isReset ? acknowledgedBytes : writtenBytes;
  }

  private void deliver(int length) {
    byte[] bytes = new byte[length];
    outbound.readBytes(bytes).discardSomeReadBytes();
    deliveredAt = now();
    socket.mayWrite();
    client.received(bytes);
  }

  /** Both ends lose all bytes that are on their way. */
  public void reset() {
    if (!isReset) {
      isReset = true;
      hasServerEnded = true;
      unsent.clear();
      if (!hasClientGone || hasServerGone) {
        inbound.clear();
      }
      outbound.clear();
      socket.mayRead();
      planDelivery(line.latency());
    }
  }

  // ---------------------------------------------------------------- the server's kernel

  int window() {
    return line.window();
  }

  boolean isLocal() {
    return line.isLocal();
  }

  boolean isReset() {
    return isReset;
  }

  boolean hasEndArrived() {
    return hasEndArrived;
  }

  void serverHasRead() {
    inbound.discardSomeReadBytes();
    planSend(line.latency());
  }

  void serverHasWritten(int bytes) {
    writtenBytes += bytes;
    waitsSince = OptionalLong.empty();
    waited = 0;
    unacknowledgedSince = isAcknowledged ? now() : unacknowledgedSince;
    isAcknowledged = false;
    planDelivery(line.latency());
  }

  void serverEndsOutput() {
    hasServerEnded = true;
    planDelivery(line.latency());
  }

  /** Unread input makes the kernel reset the connection, and the client loses its last bytes. */
  void serverCloses() {
    socket.process().cancelAtEnd(atEndOfServer);
    hasServerGone = true;
    if (inbound.isReadable()) {
      reset();
    }
    serverEndsOutput();
  }

  TcpState state() {
    long silent = now() - silentSince.orElse(now());
    TcpState.Phase open = hasEndArrived ? TcpState.Phase.PEER_HAS_CLOSED : TcpState.Phase.OPEN;
    return new TcpState(
        hasServerEnded ? TcpState.Phase.OVER : open,
        !isAcknowledged && !isReset,
        silent > PROBE
            || (silent > 0 && !isAcknowledged && now() - unacknowledgedSince > RETRANSMISSION),
        (now() - deliveredAt) / 1_000,
        silent / 1_000,
        waited / 1_000,
        writtenBytes,
        acknowledgedBytes);
  }
}
