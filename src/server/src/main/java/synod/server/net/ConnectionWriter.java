package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.ConnectionState;
import synod.server.call.Feed;
import synod.transport.EventLoop;

/**
 * Writes the replies and messages of one connection, as fast as its client reads them.
 *
 * <ol>
 *   <li>Nothing else is written between the start of a slow read and the end of its reply, or
 *       between the pieces of a reply or message.
 *   <li>A large reply of a read is kept only if there is memory for it. Otherwise the read is
 *       retried later.
 *   <li>A client that does not read gets further replies as long as they are smaller than their
 *       requests. So its writes take effect, and the smaller of the two waits in memory.
 *   <li>A reply with a {@linkplain Receipts receipt} ends its buffer, which is flushed at once.
 *       Otherwise a worker that has read its job would also have to acknowledge later replies.
 * </ol>
 */
@SuppressWarnings("FutureReturnValueIgnored") // a listener notices each failed write
final class ConnectionWriter {
  /** Replies are written in buffers of about this size. */
  private static final int BUFFER_BYTES = 64 * 1024;

  /** The buffer size under memory pressure. A connection then has one buffer at a time. */
  private static final int SHORT_BYTES = 8 * 1024;

  /** The memory of a buffer besides its bytes. */
  private static final int OVERHEAD = 256;

  /** A new buffer is this much larger than the content of the previous one. */
  private static final int SPARE_BYTES = 128;

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionWriter.class);
  private static final Reply FAULT = Reply.error("a fault of Synod, see its log file");

  private final Channel channel;
  private final Lifecycle life;
  private final ClientMemory memory;
  private final Shared shared;
  private final EventLoop loop;
  private final Runnable goOn;
  private final Receipts receipts;
  private long unsentBytes;
  private long lastProgressAt;

  /** Request bytes minus reply bytes since the channel was last writable: see invariant 3. */
  private long credit;

  /** The size of the next buffer for replies. A buffer that grows is copied at each doubling. */
  private int expectedBytes = SPARE_BYTES;

  /** The rest of a reply, or further messages, are left for the next time slice. */
  private boolean hasYielded;

  /** The next short buffer waits until the last one is sent. */
  private boolean waitsForNetwork;

  /** The memory for which the next reply waits. */
  private long wantedBytes;

  /** Present from the start of a slow read until the end of its reply. */
  private @Nullable LongSupplier frozenBytes;

  /** The result of that read, until it is written. */
  private @Nullable Reply slowReply;

  /** The reply or message that is partly written. */
  private @Nullable ReplyPieces pieces;

  /** Present if the pieces are of a message. */
  private @Nullable Feed source;

  private boolean hasFailed;

  /** {@code goOn} gives the connection another time slice. */
  ConnectionWriter(Lifecycle life, ClientMemory memory, Shared shared, Runnable goOn) {
    this.life = life;
    this.channel = life.channel();
    this.memory = memory;
    this.shared = shared;
    this.loop = shared.events().loop();
    this.goOn = goOn;
    this.receipts = new Receipts(channel, loop, shared.settings().orphans());
    this.lastProgressAt = loop.now();
  }

  Receipts receipts() {
    return receipts;
  }

  long unsentBytes() {
    return unsentBytes;
  }

  /** When a write to the channel last began or completed, by the event loop's clock. */
  long lastProgressAt() {
    return lastProgressAt;
  }

  /** Whether nothing more is written until the client reads. */
  boolean isBlocked() {
    return unsentBytes > 0 && nextBufferSize() == 0;
  }

  boolean hasYielded() {
    return hasYielded;
  }

  boolean isInPieces() {
    return pieces != null;
  }

  long frozenBytes() {
    return frozenBytes == null ? 0 : frozenBytes.getAsLong();
  }

  void beginSlice() {
    hasYielded = false;
    continueMessage();
  }

  /** The size of the next buffer; 0 if none may be written now. */
  private int nextBufferSize() {
    if (hasFailed || !life.state().takesReplies()) {
      return 0;
    }
    if (memory.accounts().hasCapacity(Account.OUTPUT, BUFFER_BYTES)) {
      return channel.isWritable() || credit >= 0 ? BUFFER_BYTES : 0;
    }
    waitsForNetwork = unsentBytes > 0;
    return waitsForNetwork ? 0 : SHORT_BYTES;
  }

  // ---------------------------------------------------------------- replies

  /** Writes the replies that are ready. Returns whether there were any. */
  boolean writeReplies(RequestQueue requests) {
    Call call = requests.ready();
    int bufferSize = call != null && source == null && !hasYielded ? nextBufferSize() : 0;
    if (bufferSize == 0) {
      return false;
    }
    ByteBuf out = channel.alloc().ioBuffer(expectedBytes);
    credit = channel.isWritable() ? 0 : credit;
    boolean any = false;
    while (call != null
        && out.readableBytes() < bufferSize
        && !receipts.areInBuffer()
        && !(any && (call.client().hasInvalidationsDue() || PushMessages.precede(call)))
        && !life.state().isClosing()
        && !hasYielded
        && writeReply(out, call, requests, bufferSize)) {
      any = true;
      call = shared.scheduler().isSliceOver() ? null : requests.ready();
    }
    expectedBytes = Math.min(out.readableBytes() + SPARE_BYTES, ClientMemory.SMALL);
    write(out);
    return any;
  }

  /** Returns false if the next reply has to wait. */
  private boolean writeReply(ByteBuf out, Call call, RequestQueue requests, int bufferSize) {
    if (pieces == null && !call.isSilent()) {
      boolean isReading = frozenBytes != null && slowReply == null;
      if (isReading || (wantedBytes > 0 && !reserve(wantedBytes))) {
        return false;
      }
      if (!begin(out, call)) {
        return true;
      }
    }
    if (pieces != null && !pieces.write(out, 2 * bufferSize)) {
      hasYielded = true;
      return true;
    }
    pieces = null;
    frozenBytes = null;
    memory.endReply();
    credit += call.request().bytes();
    call.afterSending().ifPresent(receipts::add);
    requests.finish();
    return true;
  }

  /** Writes a reply, or prepares its pieces. Returns false if it is not there yet. */
  private boolean begin(ByteBuf out, Call call) {
    int before = out.writerIndex();
    Reply answer = call.reply();
    try {
      Reply next = slowReply == null ? answer : slowReply;
      slowReply = null;
      Reply reply = next instanceof Reply.Deferred deferred ? deferred.read().get() : next;
      if (reply instanceof Reply.Slow slow) {
        readSlowly(call, slow);
        return false;
      }
      if (reply instanceof Reply.Pending pending) {
        frozenBytes = () -> 0;
        pending.start().accept(read -> call.post(() -> endSlowRead(call, read)));
        return false;
      }
      long bytes = Reply.memoryOf(reply);
      boolean isWhole = !ReplyPieces.isLarge(reply, bytes) && mayEncodeWhole(call, bytes);
      // After NEEDS_SLOT the call is answered again. A write's reply has its memory already.
      if (reply instanceof Reply.NeedsSlot
          || (!isWhole && answer instanceof Reply.Deferred && !isSent(reply) && !reserve(bytes))) {
        frozenBytes = null;
        return false;
      }
      if (isWhole) {
        if (bytes > BUFFER_BYTES) { // it would double
          out.capacity(Math.max(out.capacity(), before + (int) bytes + SPARE_BYTES));
        }
        ReplyEncoder.write(out, reply, call.protocol());
      } else if (answer instanceof Reply.Deferred && reply instanceof Reply.Bulk string) {
        pieces = new ReplyPieces(new Reply.Bulk(memory.send(string.bytes())), call.protocol());
      } else {
        pieces = new ReplyPieces(reply, call.protocol());
      }
    } catch (RuntimeException fault) { // reads run here, and the other replies must not be lost
      LOG.error("a fault of Synod, please report it", fault);
      out.writerIndex(before);
      ReplyEncoder.write(out, FAULT, call.protocol());
    }
    return true;
  }

  /**
   * Whether there is memory to encode the reply at once. A write's reply must not borrow any: it
   * stays in {@link Account#ANSWERS}, so that a slow reader causes backpressure at the gateway.
   */
  private boolean mayEncodeWhole(Call call, long bytes) {
    if (bytes <= ClientMemory.SMALL) {
      return true;
    }
    Accounts accounts = memory.accounts();
    return accounts.hasCapacity(Account.OUTPUT, bytes)
        && (call.reservation().answerBytes() == 0
            || accounts.used(Account.OUTPUT) + bytes <= accounts.own(Account.OUTPUT));
  }

  /** Whether the same value is being sent to another client, and so needs no more memory. */
  private boolean isSent(Reply reply) {
    return reply instanceof Reply.Bulk string && memory.accounts().isSending(string.bytes());
  }

  /**
   * Reserves memory for a reply. A retried read keeps its reservation, even if its size changes.
   */
  private boolean reserve(long bytes) {
    boolean isReserved =
        memory.held(Account.REPLIES) > 0 || memory.admitOrQueue(Account.REPLIES, bytes);
    memory.set(Account.REPLIES, isReserved ? bytes : 0);
    wantedBytes = isReserved ? 0 : bytes;
    return isReserved;
  }

  private void readSlowly(Call call, Reply.Slow slow) {
    frozenBytes = slow.frozenBytes();
    call.compute(
        shared.slowReads(),
        () -> call.connection().state().takesReplies() ? slow.read().get() : Reply.NIL,
        read -> endSlowRead(call, read));
  }

  private void endSlowRead(Call call, Reply read) {
    slowReply = read;
    call.connection().wake();
  }

  // ---------------------------------------------------------------- messages

  /** Writes messages until the time slice is over. */
  void writeEvents(Feed events, int protocol) {
    writeEvents(events, protocol, true);
  }

  /** Writes messages that no reply may overtake, even if that takes longer than the time slice. */
  void writeUrgentEvents(Feed events, int protocol) {
    writeEvents(events, protocol, false);
  }

  private void writeEvents(Feed events, int protocol, boolean mayYield) {
    boolean yields = false;
    while (!yields
        && pieces == null
        && frozenBytes == null
        && nextBufferSize() > 0
        && events.hasNext()) {
      int bufferSize = nextBufferSize();
      ByteBuf out = channel.alloc().ioBuffer();
      while (!yields && pieces == null && out.readableBytes() < bufferSize && events.hasNext()) {
        Reply message = events.next();
        if (Reply.memoryOf(message) <= bufferSize) {
          ReplyEncoder.write(out, message, protocol);
          events.written();
        } else { // a copy for each of its subscribers could be larger than the heap
          pieces = new ReplyPieces(message, protocol);
          source = events;
        }
        yields = mayYield && shared.scheduler().isSliceOver();
      }
      write(out);
      continueMessage();
    }
    hasYielded |= yields;
  }

  private void continueMessage() {
    while (source != null && pieces != null && nextBufferSize() > 0) {
      int bufferSize = nextBufferSize();
      ByteBuf out = channel.alloc().ioBuffer(bufferSize);
      if (pieces.write(out, bufferSize)) {
        source.written();
        source = null;
        pieces = null;
      }
      write(out);
    }
  }

  // ---------------------------------------------------------------- bytes

  private void write(ByteBuf out) {
    long bytes = out.readableBytes();
    long held = (long) out.capacity() + OVERHEAD;
    shared.stats().bytesOut.add(bytes);
    boolean isLast = life.state() == ConnectionState.CLOSING;
    if (bytes == 0 && !isLast && !receipts.areInBuffer()) { // the last reply may be empty
      out.release();
      return;
    }
    lastProgressAt = loop.now();
    memory.add(Account.OUTPUT, held);
    unsentBytes += bytes;
    credit -= bytes;
    ChannelFuture written =
        channel.write(out).addListener(done -> sent(bytes, held, done.isSuccess()));
    boolean hasReceipt = receipts.areInBuffer();
    receipts.follow(written);
    if (isLast) {
      written.addListener(done -> receipts.afterAll(() -> LingeringClose.begin(channel)));
    }
    if (hasReceipt) {
      channel.flush();
    }
  }

  private void sent(long bytes, long held, boolean isSuccess) {
    hasFailed |= !isSuccess;
    lastProgressAt = loop.now();
    unsentBytes -= bytes;
    memory.add(Account.OUTPUT, -held);
    if ((waitsForNetwork || hasFailed) && unsentBytes == 0) {
      waitsForNetwork = false;
      goOn.run();
    }
  }

  /** Whether a write has failed, so that the client gets nothing more. */
  boolean hasFailed() {
    return hasFailed;
  }
}
