package synod.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import java.util.concurrent.ThreadLocalRandom;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.flow.Link;

/**
 * Writes the messages of one connection through its {@link Link}. All methods run on the event
 * loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel whose write fails is closed
final class LinkWriter {
  private final Channel channel;
  private final FrameCodec frames;
  private final TcpNetwork.Listener listener;
  private final Link link;

  /** The name of the connection: see {@link TcpNetwork.Listener#received}. */
  private final long connection = ThreadLocalRandom.current().nextLong();

  /** The messages that have been written to their end. */
  private long messages;

  private boolean isFlushing;
  private long unflushedBytes;
  private long packets;

  /** The connection's maximum segment size: Ethernet's, until {@link #packets} asks the kernel. */
  private long segmentBytes = 1_448;

  LinkWriter(Channel channel, FrameCodec frames, TcpNetwork.Listener listener, int maxQueue) {
    this.channel = channel;
    this.frames = frames;
    this.listener = listener;
    this.link = new Link(position -> write(encode(Signal.Kind.MARK, position)), maxQueue);
  }

  long connection() {
    return connection;
  }

  Link link() {
    return link;
  }

  void send(Envelope<?> envelope, long now) {
    if (channel.isWritable()) {
      link.send(new Encoded(envelope), now);
    } else {
      listener.lost(envelope);
    }
  }

  private ByteBuf encode(Signal.Kind kind, long value) {
    return new Signal(kind, value).encode(channel.alloc());
  }

  private void write(ByteBuf bytes) {
    unflushedBytes += bytes.readableBytes();
    channel.write(bytes, channel.voidPromise());
    if (!isFlushing) {
      isFlushing = true;
      // Runs after the roles have sent all messages of this pass of the event loop.
      channel.eventLoop().execute(this::flush);
    }
  }

  void flush() {
    if (isFlushing) {
      isFlushing = false;
      packets += (unflushedBytes + segmentBytes - 1) / segmentBytes;
      unflushedBytes = 0;
      channel.flush();
    }
  }

  /** The count of sent packets is calculated from the sizes of the writes. */
  Packets packets() {
    if (!(channel instanceof EpollSocketChannel socket)) {
      return Packets.NONE;
    }
    try {
      segmentBytes = Math.max(1, socket.tcpInfo().sndMss());
      return new Packets(packets, Packets.lostBy(socket));
    } catch (ChannelException closedOrNotSupported) {
      return Packets.NONE;
    }
  }

  /**
   * Whether the peer's machine has left a retransmission or a probe of TCP unanswered. It answers
   * them also while its process is busy. Only epoll's sockets show this.
   */
  boolean isUnanswered() {
    if (!(channel instanceof EpollSocketChannel socket)) {
      return false;
    }
    try {
      EpollTcpInfo tcp = socket.tcpInfo();
      return tcp.retransmits() > 0 || tcp.probes() > 0;
    } catch (ChannelException closedOrNotSupported) {
      return false;
    }
  }

  private final class Encoded implements Link.Frame {
    private final Envelope<?> envelope;
    private final ByteBuf bytes;
    private final int size;

    Encoded(Envelope<?> envelope) {
      this.envelope = envelope;
      this.bytes = frames.encode(envelope, channel.alloc());
      this.size = bytes.readableBytes();
    }

    @Override
    public Message message() {
      return envelope.message();
    }

    @Override
    public int size() {
      return size;
    }

    @Override
    public void write(int offset, int length) {
      int rest = size - offset - length;
      if (length < size) {
        LinkWriter.this.write(encode(Signal.Kind.PIECE, rest).writeInt(length));
      }
      LinkWriter.this.write(
          rest == 0 ? bytes.readerIndex(offset) : bytes.retainedSlice(offset, length));
      if (rest == 0) {
        listener.sent(envelope, connection, ++messages);
      }
    }

    @Override
    public void drop() {
      bytes.release();
      listener.lost(envelope);
    }
  }
}
