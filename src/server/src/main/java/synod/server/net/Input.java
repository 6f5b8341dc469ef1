package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import synod.heap.Account;
import synod.heap.Share;

/**
 * The bytes of a client that are not parsed yet. Most libraries send a whole pipeline before they
 * read, so it may have to wait here. A parsed request takes up to twenty times as much memory.
 */
final class Input {
  /** One turn of a connection parses about so many bytes of the backlog. */
  private static final int CHUNK_BYTES = 32 * 1024;

  private final ByteBufAllocator allocator;
  private final Share memory;
  private final Deque<ByteBuf> backlog = new ArrayDeque<>(0);
  private long backlogBytes;
  private ByteBuf current = Unpooled.EMPTY_BUFFER;

  Input(ByteBufAllocator allocator, Share memory) {
    this.allocator = allocator;
    this.memory = memory;
  }

  /** The bytes that are parsed next. */
  ByteBuf current() {
    return current;
  }

  boolean hasBacklog() {
    return !backlog.isEmpty();
  }

  /** Takes over the buffer. {@code isWanted}: the current bytes hold no further request. */
  void add(ByteBuf bytes, boolean isWanted) {
    if (isWanted && backlog.isEmpty()) {
      append(bytes);
      return;
    }
    if (backlog.isEmpty()
        || backlog.getLast().writerIndex() + bytes.readableBytes() > CHUNK_BYTES) {
      backlog.add(Unpooled.buffer(0));
    }
    ByteBuf last = backlog.getLast();
    backlogBytes -= last.capacity();
    backlogBytes += last.writeBytes(bytes).capacity();
    bytes.release();
  }

  /** Adds the next chunk of the backlog to the current bytes. */
  void advance() {
    backlogBytes -= backlog.element().capacity();
    append(backlog.remove());
  }

  private void append(ByteBuf bytes) {
    current =
        ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(
            allocator, current.discardSomeReadBytes(), bytes);
  }

  /** Frees what has been parsed, and counts the rest. */
  void trim() {
    if (!current.isReadable()) {
      current.release();
      current = Unpooled.EMPTY_BUFFER;
    }
    memory.set(Account.INPUT, backlogBytes + current.capacity());
  }

  void clear() {
    backlog.clear();
    backlogBytes = 0;
    current.skipBytes(current.readableBytes());
    trim();
  }
}
