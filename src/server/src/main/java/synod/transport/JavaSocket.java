package synod.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * An accepted socket of Java that can tell whether its peer has closed. Only the event loop uses
 * it.
 *
 * <p>Java has no {@code TCP_INFO}, and only a read shows the end of the input. So this socket reads
 * ahead. The pipeline gets those bytes later, in their order and under its own backpressure.
 */
public final class JavaSocket extends NioSocketChannel {
  private static final int MAX_READ_AHEAD = 32 * 1024;
  private static final int FIRST_READ = 64;

  /** On the heap, so it needs no release. */
  private final ByteBuf ahead = Unpooled.buffer(0);

  private boolean isDeliveryScheduled;
  private boolean isInputShutdown;

  /** The kernel reports an error to only one read. */
  private boolean hasFailed;

  /** The state of the other end. */
  public enum Peer {
    OPEN,
    /** Too much input is unread to see whether its end follows. */
    UNKNOWN,
    /** It has closed its side, and may still read. */
    CLOSED,
    RESET
  }

  /** Accepts connections as {@link JavaSocket}s. */
  public static final class Listener extends NioServerSocketChannel {
    /** A closed socket keeps its port until its selector has let go of it. */
    boolean holdsPort() {
      return javaChannel().isRegistered();
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
      SocketChannel socket = javaChannel().accept();
      if (socket == null) {
        return 0;
      }
      accepted.add(new JavaSocket(this, socket));
      return 1;
    }
  }

  private JavaSocket(Channel listener, SocketChannel socket) {
    super(listener, socket);
  }

  /** Asks the kernel. It never blocks, and calls no handler. Any error counts as a reset. */
  public Peer peer() {
    if (hasFailed || !isActive()) {
      return Peer.RESET;
    }
    try {
      Peer peer = readAhead();
      return peer != Peer.OPEN && hasPendingError() ? Peer.RESET : peer;
    } catch (IOException reset) {
      hasFailed = true;
      return Peer.RESET;
    } finally {
      scheduleDelivery();
    }
  }

  private Peer readAhead() throws IOException {
    ahead.discardReadBytes();
    while (ahead.readableBytes() < MAX_READ_AHEAD) {
      int unread = ahead.readableBytes();
      int wanted = Math.min(Math.max(FIRST_READ, unread), MAX_READ_AHEAD - unread);
      int read = ahead.writeBytes(javaChannel(), wanted);
      if (read <= 0) {
        return read == 0 ? Peer.OPEN : Peer.CLOSED;
      }
    }
    return Peer.UNKNOWN;
  }

  /**
   * On Linux, a read does not report a reset that follows the end of the input. But a connected
   * socket is ready for {@link SelectionKey#OP_CONNECT} exactly if it has an error pending.
   */
  private boolean hasPendingError() {
    try (Selector selector = Selector.open()) {
      javaChannel().register(selector, SelectionKey.OP_CONNECT);
      return selector.selectNow() > 0;
    } catch (IOException noFreeFile) {
      return true;
    }
  }

  /**
   * Netty calls this at the end of the input. Java's own shutdown would keep further reads from the
   * kernel, and macOS reports a reset through them.
   */
  @Override
  public ChannelFuture shutdownInput() {
    isInputShutdown = true;
    return newSucceededFuture();
  }

  @Override
  public boolean isInputShutdown() {
    return isInputShutdown || super.isInputShutdown();
  }

  @Override
  protected int doReadBytes(ByteBuf to) throws Exception {
    if (!ahead.isReadable()) {
      return super.doReadBytes(to);
    }
    int bytes = Math.min(ahead.readableBytes(), to.writableBytes());
    to.writeBytes(ahead, bytes);
    if (!ahead.isReadable()) {
      ahead.clear().capacity(FIRST_READ);
    }
    return bytes;
  }

  /** Netty calls this when backpressure ends, and after each batch of reads without it. */
  @Override
  protected void doBeginRead() throws Exception {
    super.doBeginRead();
    scheduleDelivery();
  }

  /** The selector does not know of bytes that have left the kernel. */
  private void scheduleDelivery() {
    if (!isDeliveryScheduled && canDeliver()) {
      isDeliveryScheduled = true;
      eventLoop().execute(this::deliver);
    }
  }

  private void deliver() {
    isDeliveryScheduled = false;
    if (canDeliver()) {
      unsafe().read();
    }
  }

  private boolean canDeliver() {
    return ahead.isReadable() && config().isAutoRead() && !isInputShutdown();
  }
}
