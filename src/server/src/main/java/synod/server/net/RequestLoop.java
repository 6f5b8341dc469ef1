package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.heap.Account;
import synod.server.call.Client;
import synod.server.call.Connection;
import synod.server.call.ConnectionState;
import synod.transport.ClientScheduler;
import synod.transport.EventLoop;

/**
 * Does the work of one connection, in the time slices that the {@link ClientScheduler} gives it:
 * reads, starts the requests that may start, and writes the replies and messages that are ready.
 *
 * <ol>
 *   <li>The server reads from the client while no request waits. It also reads while replies are
 *       blocked, since the client may read only after it has sent its whole pipeline.
 *   <li>One flush covers all replies that are ready, up to one with a receipt.
 *   <li>Requests outlast the channel, until a guard drops them.
 * </ol>
 */
final class RequestLoop {
  private static final Logger LOG = LoggerFactory.getLogger(RequestLoop.class);

  private final Connection connection;
  private final Channel channel;
  private final Lifecycle life;
  private final Shared shared;
  private final EventLoop loop;
  private final ConnectionReader input;
  private final RequestQueue requests;
  private final ConnectionWriter writer;
  private final PushMessages pushes;
  private final Departure departure;
  private final ConnectionTimeouts timeouts;
  private final ClientScheduler.Job job;
  private final Runnable requestSlice;
  private final Runnable startAfterRead;
  private boolean wakeupPending;

  /** A batch of reads or a slice is in progress, and flushes at its end. */
  private boolean inBatch;

  /** The stages through which the requests of a connection pass. */
  record Stages(
      ConnectionReader input,
      RequestQueue requests,
      ConnectionWriter writer,
      PushMessages pushes,
      Departure departure,
      ConnectionTimeouts timeouts) {}

  RequestLoop(Connection connection, Lifecycle life, Stages stages, Shared shared) {
    this.connection = connection;
    this.channel = life.channel();
    this.life = life;
    this.shared = shared;
    this.loop = shared.events().loop();
    this.input = stages.input();
    this.requests = stages.requests();
    this.writer = stages.writer();
    this.pushes = stages.pushes();
    this.departure = stages.departure();
    this.timeouts = stages.timeouts();
    this.job = shared.scheduler().newJob(() -> guard(this::runSlice), pushes::mayHaveEvents);
    this.requestSlice = job::request;
    this.startAfterRead = () -> guard(this::startRequests);
  }

  ClientScheduler.Job job() {
    return job;
  }

  // ---------------------------------------------------------------- events

  /** Takes ownership of the buffer. The end of the batch of reads must request a slice. */
  void read(ByteBuf bytes) {
    inBatch = true;
    writer.receipts().check();
    long now = loop.now();
    timeouts.hasRead(now);
    job.hasRead(now);
    shared.stats().bytesIn.add(bytes.readableBytes());
    if (!life.takesInput()) {
      bytes.release();
      return;
    }
    input.add(bytes, now, parses() && !job.isWaiting());
    if (!job.tryToRun(startAfterRead)) {
      job.requestLater();
      input.trim();
    }
    updateAutoRead();
  }

  void becameWritable() {
    if (writer.isInPieces()) {
      job.requestLater();
    } else {
      wake();
    }
  }

  /** Requests a slice, because a reply or a message is ready, or a wait may have ended. */
  void wake() {
    loop.check();
    if (!inBatch && !wakeupPending) {
      wakeupPending = true;
      loop.post(requestSlice);
    }
  }

  /** Runs a task for this connection later. An exception in it closes only this connection. */
  void post(Runnable task) {
    loop.post(() -> guard(task));
  }

  private void guard(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException fault) {
      closeAfterFault(fault);
    }
  }

  void closeAfterFault(Throwable fault) {
    LOG.error("closing connection {} after an internal error", connection.describe(), fault);
    connection.close();
  }

  // ---------------------------------------------------------------- a slice

  void runSlice() {
    wakeupPending = false;
    inBatch = true;
    departure.shed();
    if (input.hasBacklog() && parses()) {
      input.advance();
    }
    writer.beginSlice();
    long finished = requests.finished();
    boolean hasReplied;
    do {
      pushes.writeInvalidations(); // the next request may end RESP3
      startRequests();
      pushes.writeInvalidations();
      pushes.writeEarlierMessages();
      boolean isGone = life.state() == ConnectionState.GONE;
      hasReplied = isGone ? requests.discardReply() : writer.writeReplies(requests);
    } while (hasReplied && !shared.scheduler().isSliceOver());
    pushes.writeEvents();
    inBatch = false;
    boolean isClosing = life.state().isClosing();
    if (isClosing) {
      departure.end();
    }
    if (writer.unsentBytes() > 0 || isClosing) {
      channel.flush();
    }
    updateAutoRead();
    boolean hasMoreInput = requests.isInterrupted() || (input.hasBacklog() && parses());
    if ((hasMoreInput && !isClosing) || hasReplied || writer.hasYielded()) {
      job.requestLater();
    }
    pushes.sliceEnded((job.isWaiting() || wakeupPending) && requests.finished() == finished);
  }

  private void startRequests() {
    shared.events().deliver();
    if (!life.state().isClosing()) {
      requests.start();
      departure.checkNext();
      input.trim();
      shared.events().deliver();
    }
  }

  // ---------------------------------------------------------------- backpressure

  /** Whether further bytes would be parsed now. */
  boolean parses() {
    return requests.takesAnother() && !input.waitsForMemory();
  }

  /** After a failed write no more input arrives, so the kernel's buffer bounds what is read. */
  void updateAutoRead() {
    if (writer.hasFailed() && !life.takesInput()) {
      writer.receipts().close();
    }
    boolean on =
        life.takesInput()
            && (writer.hasFailed() || (parses() && !input.hasBacklog()) || readsAhead());
    if (life.state().takesReplies() && channel.config().isAutoRead() != on) {
      if (on) {
        timeouts.resumesReading(loop.now());
      }
      channel.config().setAutoRead(on);
    }
  }

  /** Whether to buffer input that cannot be parsed yet. It leaves memory to run these requests. */
  private boolean readsAhead() {
    Client client = connection.client();
    boolean isWanted =
        writer.isBlocked()
            || client.isWaiting()
            || shared.holds().isWakingUp()
            || input.unreadBytes()
                < requests.reason().readAheadBytes(shared.overload().isLasting());
    long reserve = shared.settings().limits().maxPipelinedBytes();
    return isWanted && client.memory().admitOrQueue(Account.INPUT, reserve);
  }
}
