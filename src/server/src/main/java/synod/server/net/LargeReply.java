package synod.server.net;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import synod.commands.Reply;
import synod.server.call.Call;
import synod.server.call.MemoryBudget;

/**
 * The reply at the head of a connection, if it takes more than one turn of the event loop.
 *
 * <pre>
 *   READING --(another thread has read the frozen state)--> WRITING --(last piece)--> DONE
 *                                                       \-> NO_ROOM, NEEDS_SLOT: it is read again
 * </pre>
 */
final class LargeReply {
  enum State {
    READING,
    WRITING,
    NO_ROOM,
    NEEDS_SLOT,
    DONE
  }

  private final BooleanSupplier isOutdated;
  private final Call call;
  private final MemoryBudget.Share memory;
  private @Nullable Reply reply;
  private @Nullable ReplyPieces pieces;

  /** The memory that the reply needs. That of a write has been counted before. */
  private long bytes;

  /** Begins the read if the reply is a {@link Reply.Slow}. */
  LargeReply(Reply first, Call call, Executor slowReads) {
    this.call = call;
    this.memory = call.client().memory();
    if (first instanceof Reply.Slow slow) {
      this.isOutdated = slow.isOutdated();
      call.compute(
          slowReads,
          () -> call.connection().isOpen() ? slow.read().get() : Reply.NIL,
          this::hasRead);
    } else {
      this.isOutdated = () -> false;
      this.reply = first;
    }
  }

  private void hasRead(Reply read) {
    reply = read instanceof Reply.Deferred rest ? rest.read().get() : read;
    call.connection().wake();
  }

  /** Whether the state that the reply shows keeps too much memory by now. */
  boolean isOutdated() {
    return isOutdated.getAsBoolean();
  }

  long bytes() {
    return bytes;
  }

  /** Writes until the buffer has about so many bytes. */
  State write(ByteBuf out, int pieceBytes) {
    if (pieces == null) {
      if (reply == null) {
        return State.READING;
      }
      if (reply instanceof Reply.NeedsSlot) {
        return State.NEEDS_SLOT;
      }
      boolean isRead = call.reply().orElseThrow() instanceof Reply.Deferred;
      bytes = isRead ? ReplyPieces.memoryOf(reply) : 0;
      if (!memory.tryBeginSending(bytes)) {
        return State.NO_ROOM;
      }
      pieces = new ReplyPieces(reply, call.protocol());
    }
    if (!pieces.write(out, pieceBytes)) {
      return State.WRITING;
    }
    memory.endSending();
    return State.DONE;
  }
}
