package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.Reply;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.Count;
import synod.server.call.Feed;
import synod.server.call.MemoryBudget;

/**
 * Writes the replies and events of one connection. It charges the bytes that the network has not
 * taken yet to the connection's share of the memory budget. Only the connection's event loop uses
 * it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel whose write fails becomes inactive
final class ConnectionWriter {
  /** Replies are written in buffers of about this size. */
  private static final int BUFFER_BYTES = 64 * 1024;

  /** Other clients have their turn after so many bytes of a large reply. */
  private static final int PIECE_BYTES = 128 * 1024;

  /** After a read that took longer, other clients have their turn. */
  private static final long LONG_READ_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** Replies of at most this size are sent even when the memory budget is full. */
  private static final int SMALL_REPLY = 16 * 1024;

  /** A buffer has room for so many bytes more than the last one took. */
  private static final int SPARE_BYTES = 128;

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionWriter.class);
  private static final Reply FAULT = Reply.error("a fault of Synod, see its log file");

  private final Channel channel;
  private final MemoryBudget.Share memory;
  private final Count bytesOut;
  private final Executor slowReads;
  private long unsentBytes;
  private long lastProgressAt = System.nanoTime();

  /** The size of the next buffer for replies. A buffer that grows is copied at each doubling. */
  private int expectedBytes = SPARE_BYTES;

  /** A large reply waits until the memory budget has room. */
  private boolean hasPostponed;

  /** The last reply took long to make. */
  private boolean hasHadTurn;

  /** The reply that has begun. Nothing else may be written before its end. */
  private @Nullable LargeReply large;

  /** The memory that a postponed reply in pieces needs. */
  private long wantedBytes;

  /** The last reply has been written. */
  private boolean hasEnded;

  /** {@code bytesOut} counts the bytes of all connections. */
  ConnectionWriter(Channel channel, MemoryBudget.Share memory, Count bytesOut, Executor slowReads) {
    this.slowReads = slowReads;
    this.bytesOut = bytesOut;
    this.channel = channel;
    this.memory = memory;
  }

  long unsentBytes() {
    return unsentBytes;
  }

  boolean isWritable() {
    return !hasEnded && channel.isWritable();
  }

  boolean hasPostponed() {
    return hasPostponed;
  }

  /** Whether other clients come first now. */
  boolean hasHadTurn() {
    return hasHadTurn;
  }

  boolean isInLargeReply() {
    return large != null;
  }

  /** Whether a large reply waits for others to be sent. */
  boolean waitsForRoom() {
    return hasPostponed && wantedBytes > 0;
  }

  /** See {@link LargeReply#isOutdated}. */
  boolean isOutdated() {
    return large != null && large.isOutdated();
  }

  void beginTurn() {
    hasHadTurn = false;
  }

  /** Whether unsent bytes have made no progress for so many nanoseconds. */
  boolean isStalled(long now, long nanos) {
    return unsentBytes > 0 && now - lastProgressAt > nanos;
  }

  // ---------------------------------------------------------------- replies and events

  /** Writes the replies that are ready. Returns whether there were any. */
  boolean writeReplies(RequestQueue requests) {
    if (!isWritable() || !requests.isReady() || hasHadTurn) {
      return false;
    }
    ByteBuf out = channel.alloc().ioBuffer(expectedBytes);
    hasPostponed = false;
    boolean any = false;
    Client client = requests.next().client();
    while (out.readableBytes() < BUFFER_BYTES
        && !(any && client.hasInvalidationsDue())
        && isWritable()
        && !hasPostponed
        && !hasHadTurn
        && requests.isReady()) {
      if (large == null) {
        writeReply(out, requests);
      }
      if (large != null && !writePiece(out, large, requests)) {
        break;
      }
      any |= !hasPostponed;
    }
    expectedBytes = Math.min(out.readableBytes() + SPARE_BYTES, SMALL_REPLY);
    if (out.isReadable() || hasEnded) { // the last reply may be empty
      write(out);
    } else {
      out.release();
    }
    return any;
  }

  /**
   * Drops a large encoded reply while the memory budget is full; a later sweep encodes it again.
   */
  private void writeReply(ByteBuf out, RequestQueue requests) {
    if (!memory.budget().maySend(wantedBytes)) {
      hasPostponed = true;
      return;
    }
    wantedBytes = 0;
    Call call = requests.next();
    int before = out.writerIndex();
    try {
      if (!call.isSilent()) {
        Reply answer = call.reply().orElseThrow();
        Reply reply = answer instanceof Reply.Deferred deferred ? deferred.read().get() : answer;
        if (reply instanceof Reply.NeedsSlot) {
          return; // the call gets another answer
        }
        if (reply instanceof Reply.Slow || ReplyPieces.isLarge(reply)) {
          large = new LargeReply(reply, call, slowReads);
          return;
        }
        ReplyEncoder.write(out, reply, call.protocol());
      }
    } catch (RuntimeException fault) { // reads run here, and the other replies must not be lost
      LOG.error("a fault of Synod, please report it", fault);
      out.writerIndex(before);
      ReplyEncoder.write(out, FAULT, call.protocol());
    }
    hasPostponed = out.writerIndex() - before > SMALL_REPLY && memory.budget().isFull();
    hasHadTurn = !hasPostponed && call.readNanos() > LONG_READ_NANOS;
    if (hasPostponed) {
      out.writerIndex(before);
    } else {
      requests.finish();
    }
  }

  /** Returns whether the writer is through with the reply, for now or for good. */
  private boolean writePiece(ByteBuf out, LargeReply reply, RequestQueue requests) {
    LargeReply.State state = reply.write(out, PIECE_BYTES);
    hasHadTurn = state == LargeReply.State.WRITING;
    hasPostponed = state == LargeReply.State.NO_ROOM;
    wantedBytes = hasPostponed ? reply.bytes() : 0;
    boolean isDone = state == LargeReply.State.DONE;
    boolean isDropped = state == LargeReply.State.NEEDS_SLOT;
    large = isDone || isDropped || hasPostponed ? null : reply;
    if (isDone) {
      requests.finish();
    }
    return isDone || isDropped;
  }

  void writeEvents(Feed events, int protocol) {
    while (large == null && isWritable() && events.hasNext()) {
      ByteBuf out = channel.alloc().ioBuffer();
      while (out.readableBytes() < BUFFER_BYTES && events.hasNext()) {
        ReplyEncoder.write(out, events.next(), protocol);
      }
      write(out);
    }
  }

  // ---------------------------------------------------------------- bytes

  private void write(ByteBuf out) {
    long bytes = out.readableBytes();
    bytesOut.add(bytes);
    if (hasEnded) {
      channel.writeAndFlush(out).addListener(done -> LingeringClose.begin(channel));
    } else {
      lastProgressAt = System.nanoTime();
      memory.charge(bytes);
      unsentBytes += bytes;
      channel.write(out).addListener(done -> sent(bytes));
    }
  }

  private void sent(long bytes) {
    lastProgressAt = System.nanoTime();
    unsentBytes -= bytes;
    memory.release(bytes);
  }

  /** The reply that is being written is the last one: the connection closes after it. */
  void end() {
    hasEnded = true;
  }

  boolean hasEnded() {
    return hasEnded;
  }
}
