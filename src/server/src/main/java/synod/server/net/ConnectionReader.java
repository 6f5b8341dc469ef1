package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.heap.Account;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Request;
import synod.server.net.RequestDecoder.ProtocolError;

/**
 * Parses the bytes of a client into calls, one at a time. Most libraries send a whole pipeline
 * before they read, so input may queue up here. The backlog stays unparsed, since a parsed request
 * takes up to twenty times as much memory.
 */
final class ConnectionReader {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionReader.class);

  /** The approximate number of backlog bytes that one time slice parses. */
  private static final int CHUNK_BYTES = 32 * 1024;

  private final ClientMemory memory;
  private final Connection connection;
  private final Lifecycle life;
  private final Shared shared;
  private final RequestReader reader;
  private final RequestDecoder decoder;
  private final Deque<ByteBuf> backlog = new ArrayDeque<>(0);
  private long backlogBytes;

  /** When the first bytes of each chunk in the backlog were read. */
  private final Deque<Long> readTimes = new ArrayDeque<>(0);

  private long readAt;
  private long departuresAtRead;
  private long parsedInputReadAt;

  /** The decoder has got input, and has not been asked for a request since. */
  private boolean isFresh;

  /** A synthetic call that follows the last request and closes the connection. */
  private @Nullable Call last;

  ConnectionReader(Connection connection, Lifecycle life, Shared shared) {
    this.connection = connection;
    this.life = life;
    this.shared = shared;
    this.readAt = connection.client().connectedAt();
    this.parsedInputReadAt = readAt;
    this.memory = connection.client().memory();
    this.reader =
        new RequestReader(
            shared.requestLimits(), memory, shared.events().loop(), shared.replica().writeBudget());
    this.decoder = new RequestDecoder(reader);
  }

  /** Null if no further request has arrived whole. */
  @Nullable Call next() {
    isFresh = false;
    if (decoder.isEmpty() && last == null) {
      return null;
    }
    shared.events().deliver();
    try {
      if (decoder.decode()) {
        Request request = reader.take();
        shared.stats().commands.increment();
        return new Call(connection, request, shared.commands().find(request.arguments().get(0)));
      }
      reader.countUnfinished();
    } catch (ProtocolError error) {
      clear();
      endWithError(error);
    }
    Call end = last == null || hasBacklog() || waitsForMemory() ? null : last;
    last = end == null ? last : null;
    return end;
  }

  /** The words of the requests that {@link #next} will return, as far as {@link LookAhead} goes. */
  List<List<Bytes>> lookAhead() {
    LookAhead ahead = reader.lookAhead(shared.settings().limits().maxKeyBytes());
    RequestDecoder fork = decoder.fork(ahead);
    try {
      for (var chunks = backlog.iterator(); !fork.decode() && chunks.hasNext(); ) {
        fork.append(chunks.next().retainedSlice());
      }
    } catch (ProtocolError invalid) {
      // No request behind it will run.
    }
    return ahead.requests();
  }

  /** Whether all input is parsed. */
  boolean isEmpty() {
    return decoder.isEmpty() && backlog.isEmpty();
  }

  boolean waitsForMemory() {
    return reader.isWaiting();
  }

  long unreadBytes() {
    return memory.held(Account.INPUT) + reader.unfinishedBytes();
  }

  boolean hasBacklog() {
    return !backlog.isEmpty();
  }

  /** When the input that is parsed now began to arrive. It may have waited in the backlog. */
  long parsedInputReadAt() {
    return parsedInputReadAt;
  }

  /** Whether input has arrived that may hold further requests. */
  boolean hasUnparsed() {
    return hasBacklog() || waitsForMemory() || isFresh;
  }

  /** See {@link Connection#readAt}. */
  long readAt() {
    return readAt;
  }

  /** See {@link Connection#departuresAtRead}. */
  long departuresAtRead() {
    return departuresAtRead;
  }

  /** Takes ownership of the buffer. {@code isWanted}: the decoder is ready for more input. */
  void add(ByteBuf bytes, long now, boolean isWanted) {
    readAt = now;
    departuresAtRead = shared.departedWrites().departures();
    if (isWanted && backlog.isEmpty()) {
      parsedInputReadAt = now;
      append(bytes);
      return;
    }
    if (backlog.isEmpty()
        || backlog.getLast().writerIndex() + bytes.readableBytes() > CHUNK_BYTES) {
      backlog.add(Unpooled.buffer(0));
      readTimes.add(now);
    }
    ByteBuf last = backlog.getLast();
    backlogBytes -= last.capacity();
    backlogBytes += last.writeBytes(bytes).capacity();
    bytes.release();
  }

  void advance() {
    backlogBytes -= backlog.element().capacity();
    parsedInputReadAt = readTimes.remove();
    append(backlog.remove());
    readAt = shared.events().loop().now();
  }

  private void append(ByteBuf bytes) {
    decoder.append(bytes);
    isFresh = true;
  }

  /** Frees the parsed bytes, and charges the rest to the client's account. */
  void trim() {
    memory.set(Account.INPUT, backlogBytes + decoder.trim());
  }

  void endWithError(Throwable cause) {
    shared.stats().protocolErrors.increment();
    LOG.debug("protocol error of {}: {}", connection.describe(), cause.getMessage());
    if (cause instanceof ProtocolError error && error.isHttp()) {
      shared.connections().warnOfHttp(connection.client());
    }
    endAfter(Reply.error("Protocol error: " + cause.getMessage()));
  }

  /** Queues a reply after all requests that have arrived, and returns its call. */
  Call endAfter(Reply reply) {
    life.endInput();
    last = new Call(connection, new Request(List.of(), 0, Optional.empty()), Optional.empty());
    last.afterAnswer(life::endOutput);
    last.answer(reply);
    return last;
  }

  /** Drops all input, and ignores what follows. */
  void clear() {
    life.endInput();
    last = null;
    isFresh = false;
    backlog.clear();
    readTimes.clear();
    backlogBytes = 0;
    decoder.clear();
    trim();
  }
}
