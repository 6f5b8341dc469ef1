package synod.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.util.ReferenceCountUtil;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import synod.paxos.Envelope;
import synod.paxos.Message;

/**
 * Encodes envelopes as frames. It keeps the last frame, since a message to all peers comes in
 * several envelopes, one after the other.
 */
final class FrameCodec {
  /** The bytes between the length and the message. */
  static final int HEADER = Integer.BYTES + 2 * Long.BYTES;

  private final TcpNetwork.MessageCodec codec;
  private @Nullable Message lastMessage;
  private long lastCluster;
  private long lastMembers;
  private ByteBuf lastFrame = Unpooled.EMPTY_BUFFER;

  FrameCodec(TcpNetwork.MessageCodec codec) {
    this.codec = codec;
  }

  /** The caller must release the buffer. */
  @SuppressWarnings("ReferenceEquality") // one object goes to several peers
  ByteBuf encode(Envelope<?> envelope, ByteBufAllocator buffers) {
    if (envelope.message() != lastMessage
        || envelope.cluster() != lastCluster
        || envelope.members() != lastMembers) {
      forget();
      byte[] bytes = codec.encode(envelope.message());
      lastFrame = buffers.buffer(Integer.BYTES + HEADER + bytes.length);
      write(envelope.cluster(), envelope.members(), bytes, lastFrame);
      lastMessage = envelope.message();
      lastCluster = envelope.cluster();
      lastMembers = envelope.members();
    }
    return lastFrame.retainedDuplicate();
  }

  static void write(long cluster, long members, byte[] message, ByteBuf out) {
    out.writeInt(HEADER + message.length).writeInt(checksum(cluster, members, message));
    out.writeLong(cluster).writeLong(members).writeBytes(message);
  }

  /** Releases the last frame. */
  void forget() {
    lastMessage = null;
    ReferenceCountUtil.release(lastFrame);
    lastFrame = Unpooled.EMPTY_BUFFER;
  }

  /** A decoded frame, with the fields of its {@link Envelope}. */
  record Frame(long cluster, long members, Message message) {}

  /**
   * Decodes a frame without its length.
   *
   * @throws RuntimeException with a message for the log if the frame is invalid
   */
  Frame decode(ByteBuf in) {
    if (in.readableBytes() < HEADER) {
      throw new IllegalArgumentException("a frame of " + in.readableBytes() + " bytes");
    }
    int checksum = in.readInt();
    long cluster = in.readLong();
    long members = in.readLong();
    byte[] bytes = new byte[in.readableBytes()];
    in.readBytes(bytes);
    if (checksum(cluster, members, bytes) != checksum) {
      throw new IllegalArgumentException("a frame whose checksum is wrong");
    }
    return new Frame(cluster, members, codec.decode(bytes));
  }

  /** The checksum of TCP has only 16 bits, and network hardware may recompute it. */
  private static int checksum(long cluster, long members, byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue() ^ Long.hashCode(31 * cluster + members);
  }
}
