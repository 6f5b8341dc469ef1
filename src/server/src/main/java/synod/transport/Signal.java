package synod.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.Optional;
import synod.paxos.flow.Link;

/**
 * A frame of a {@link Link} that is no message. It is shorter than the header of any message.
 *
 * @param value a position for {@link Kind#MARK} and {@link Kind#ECHO}; for {@link Kind#PIECE}, the
 *     bytes of the message that follow after that piece
 */
record Signal(Kind kind, long value) {
  private static final int BYTES = 1 + Long.BYTES;

  /** The ordinals are on the wire. */
  enum Kind {
    /** The receiver should echo the position. */
    MARK,
    ECHO,
    /** The next frame is a piece of a frame with a message. */
    PIECE
  }

  /** Returns the signal in a frame without its length; empty if the frame has another size. */
  static Optional<Signal> in(ByteBuf frame) {
    if (frame.readableBytes() != BYTES) {
      return Optional.empty();
    }
    int kind = frame.readUnsignedByte();
    if (kind >= Kind.values().length) {
      throw new IllegalArgumentException("an unknown signal: " + kind);
    }
    return Optional.of(new Signal(Kind.values()[kind], frame.readLong()));
  }

  /** Returns the value, and throws if the signal is of another kind. */
  long valueAs(Kind expected) {
    if (kind != expected) {
      throw new IllegalArgumentException("a signal " + kind + " in the wrong direction");
    }
    return value;
  }

  /** Returns the frame, in a buffer that has space for the length of a piece. */
  @SuppressWarnings("EnumOrdinal")
  ByteBuf encode(ByteBufAllocator buffers) {
    return buffers
        .buffer(2 * Integer.BYTES + BYTES)
        .writeInt(BYTES)
        .writeByte(kind.ordinal())
        .writeLong(value);
  }
}
