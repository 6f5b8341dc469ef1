package synod.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.CodecException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Emitted;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.gateway.Pipeline;
import synod.heap.Account;
import synod.heap.Accounts;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.CommandTable;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.Feed;
import synod.server.call.Guards.Guard;
import synod.server.call.Hold;
import synod.server.call.RequestLimits;
import synod.server.call.ServerSettings;
import synod.server.call.ServerStats;
import synod.server.call.StoreEvents;
import synod.server.net.ConnectionTimeouts.Timeout;
import synod.server.pubsub.PubSub;
import synod.server.pubsub.Subscriptions;
import synod.server.tracking.Tracking;
import synod.transport.ClientScheduler;
import synod.transport.EventLoop;

/**
 * Reacts to the events of one client's channel: passes its bytes to the {@link ConnectionReader},
 * starts the {@link RequestQueue}, and has the {@link ConnectionWriter} write the replies and
 * {@link PushMessages} that are ready.
 *
 * <p>Invariants: 1. the server reads from the client while no request waits, and also while replies
 * are blocked, since the client may read only after it has sent its whole pipeline; 2. one flush
 * covers all replies that are ready; 3. requests outlast the channel, until {@link Departure} or
 * another {@link Guard} drops them.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a channel whose write fails becomes inactive
public final class ConnectionHandler extends ChannelInboundHandlerAdapter
    implements Connection, ClientMemory.Owner {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);

  private final Channel channel;
  private final Shared shared;
  private final EventLoop loop;
  private final Client client;
  private final Pipeline pipeline;
  private final Admission admission;
  private final ConnectionReader input;
  private final RequestQueue requests;
  private final Departure departure;
  private final ClientMemory memory;
  private final ConnectionWriter writer;
  private final PushMessages pushes;
  private final ConnectionTimeouts timeouts;
  private final KeepAlive keepAlive;
  private final ClientScheduler.Job job;
  private final Runnable requestSlice;
  private final Runnable startAfterRead;
  private boolean wakeupPending;

  /** This connection's event loop is inside a batch of reads, and flushes at its end. */
  private boolean inBatch;

  /** The client has reset the connection, so replies are discarded. */
  private boolean isDraining;

  /** Completes when no further request will run. */
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  private @Nullable Guard lastGuard;
  private long readAt;

  /** What all connections of a server share. */
  public record Shared(
      ServerSettings settings,
      Connections connections,
      CommandTable commands,
      Hold holds,
      Dispatcher executor,
      PubSub pubSub,
      Tracking tracking,
      StoreEvents events,
      ServerStats stats,
      RequestLimits requestLimits,
      Executor slowReads,
      ClientScheduler scheduler,
      Overload overload,
      PipelineLimits pipelines,
      Accounts accounts) {}

  public ConnectionHandler(Channel channel, Shared shared) {
    this.channel = channel;
    this.shared = shared;
    this.loop = shared.events().loop();
    this.readAt = loop.now();
    this.memory = shared.accounts().newClient();
    this.job = shared.scheduler().newJob(() -> guard(this::process));
    this.requestSlice = job::request;
    this.startAfterRead = () -> guard(this::startRequests);
    this.writer = new ConnectionWriter(channel, memory, shared, job::requestLater);
    this.client =
        new Client(
            shared.connections().nextId(),
            channel.remoteAddress(),
            channel.localAddress(),
            memory,
            readAt);
    this.input = new ConnectionReader(this, shared);
    this.pipeline = new Pipeline(memory);
    this.admission = new Admission(shared.pipelines(), shared.holds(), memory, pipeline);
    this.requests = new RequestQueue(input, admission, shared);
    this.departure = new Departure(this, input, requests, writer, shared);
    this.pushes =
        new PushMessages(client, requests, writer, () -> new Subscriptions(shared.pubSub(), this));
    this.keepAlive = new KeepAlive(channel, shared.settings().keepAlive());
    this.timeouts = new ConnectionTimeouts(channel, client, requests, writer);
  }

  // ---------------------------------------------------------------- what commands see

  @Override
  public Client client() {
    return client;
  }

  @Override
  public EventLoop loop() {
    return loop;
  }

  @Override
  public Pipeline pipeline() {
    return pipeline;
  }

  @Override
  public Subscriptions subscriptions() {
    return pushes.subscriptions();
  }

  @Override
  public boolean isSubscriber() {
    return pushes.isSubscriber();
  }

  @Override
  public void answerPublisher(List<Emitted> messages, Runnable answer) {
    shared.pubSub().answerPublisher(this, messages, answer);
  }

  @Override
  public long readAt() {
    return readAt;
  }

  @Override
  public Client.Traffic traffic() {
    int patterns = pushes.subscriptionCount(Topic.Kind.PATTERN);
    int shards = pushes.subscriptionCount(Topic.Kind.SHARD);
    return new Client.Traffic(
        TimeUnit.NANOSECONDS.toSeconds(loop.now() - client.connectedAt()),
        TimeUnit.NANOSECONDS.toSeconds(loop.now() - timeouts.lastReadAt()),
        pushes.subscriptionCount() - patterns - shards,
        patterns,
        shards,
        input.unreadBytes(),
        writer.unsentBytes(),
        memory.held());
  }

  @Override
  public void describe(StringBuilder to) {
    client.describe(traffic(), to);
    // Some libraries reject unknown fields in CLIENT INFO. Its caller never waits at a gate.
    Admission.Gate gate = admission.closedGate();
    if (gate != null) {
      to.append(" waits-for=").append(gate.label());
    }
  }

  @Override
  public void follow(Feed events) {
    pushes.follow(events);
  }

  @Override
  public void endFeed() {
    pushes.endFeed();
  }

  // ---------------------------------------------------------------- events of the channel

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    memory.belongTo(this);
    // After a failed write, the kernel may still have requests.
    channel.config().setAutoClose(false);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    inBatch = true;
    writer.receipts().check();
    readAt = loop.now();
    timeouts.hasRead(readAt);
    job.hasRead(readAt);
    ByteBuf bytes = (ByteBuf) message;
    shared.stats().bytesIn.add(bytes.readableBytes());
    if (input.hasEnded()) {
      bytes.release();
    } else {
      input.add(bytes, parses() && !job.isWaiting());
      if (!job.tryToRun(startAfterRead)) {
        job.requestLater();
        input.trim();
      }
      updateAutoRead();
    }
  }

  /** Whether further bytes would be parsed now. */
  private boolean parses() {
    return requests.takesAnother() && !input.waitsForMemory();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    job.request();
  }

  /** A client that has closed its side still gets its answers. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent) {
      writer.receipts().check();
      departure.begin();
    }
    updateAutoRead();
    context.fireUserEventTriggered(event);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable() && writer.isInPieces()) {
      job.requestLater();
    } else if (channel.isWritable()) {
      wake();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    boolean hasWork = !requests.isIdle() || input.hasUnparsed();
    isDraining = isOpen() && hasWork && !writer.hasEnded();
    if (isDraining) {
      departure.begin();
      job.requestLater();
    } else {
      release();
    }
  }

  private void release() {
    isDraining = false;
    closed.complete(null);
    input.clear();
    writer.end();
    unanswered().toList().forEach(Call::inputEnded);
    requests.clear();
    pipeline.close();
    client.transaction().end();
    pushes.stopListening();
    shared.tracking().closed(client);
    memory.close();
    shared.connections().remove(this);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof IOException) {
      writer.receipts().close();
    } else if (!(cause instanceof CodecException)) {
      closeAfterFault(cause);
    } else if (!input.hasEnded()) {
      input.endWithError(cause);
      departure.begin();
    }
  }

  private void closeAfterFault(Throwable fault) {
    LOG.error("closing connection {} after an internal error", describe(), fault);
    close();
  }

  // ---------------------------------------------------------------- requests and replies

  /** Schedules {@link #process} because a reply or an event is ready. */
  @Override
  public void wake() {
    loop.check();
    if (!inBatch && !wakeupPending) {
      wakeupPending = true;
      loop.post(requestSlice);
    }
  }

  private void post(Runnable task) {
    loop.post(() -> guard(task));
  }

  private void guard(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException fault) {
      closeAfterFault(fault);
    }
  }

  private void process() {
    wakeupPending = false;
    inBatch = true;
    departure.shed();
    if (input.hasBacklog() && parses()) {
      input.advance();
      readAt = loop.now();
    }
    writer.beginSlice();
    long finished = requests.finished();
    boolean hasReplied;
    do {
      startRequests();
      pushes.writeInvalidations();
      pushes.writeEarlierMessages();
      hasReplied = isDraining ? discardReplies() : writer.writeReplies(requests);
    } while (hasReplied && !shared.scheduler().isSliceOver());
    if (isDraining && writer.hasEnded()) {
      release();
    }
    pushes.writeEvents();
    job.setSubscriber(pushes.isListening());
    inBatch = false;
    if (writer.unsentBytes() > 0 || writer.hasEnded()) {
      channel.flush();
    }
    updateAutoRead();
    boolean hasMoreInput = requests.isInterrupted() || (input.hasBacklog() && parses());
    if ((hasMoreInput && !writer.hasEnded()) || hasReplied || writer.hasYielded()) {
      job.requestLater();
    }
    pushes.sliceEnded((job.isWaiting() || wakeupPending) && requests.finished() == finished);
  }

  private boolean discardReplies() {
    Call call = requests.ready();
    if (call == null || writer.hasEnded()) {
      return false;
    }
    call.afterSending().ifPresent(receipt -> receipt.accept(false));
    requests.finish();
    return true;
  }

  private void startRequests() {
    shared.events().deliver();
    if (!writer.hasEnded()) {
      requests.start();
      departure.checkNext();
      input.trim();
      shared.events().deliver();
    }
  }

  /** After a failed write no more input arrives, so the kernel's buffer bounds what is read. */
  private void updateAutoRead() {
    if (writer.hasFailed() && (input.hasEnded() || writer.hasEnded())) {
      writer.receipts().close();
    }
    boolean on =
        !input.hasEnded()
            && (writer.hasFailed() || (parses() && !input.hasBacklog()) || readsAhead());
    if (!writer.hasEnded() && channel.isActive() && channel.config().isAutoRead() != on) {
      if (on) {
        timeouts.resumesReading(loop.now());
      }
      channel.config().setAutoRead(on);
    }
  }

  /** Whether to buffer input that cannot be parsed yet. It leaves memory to run these requests. */
  private boolean readsAhead() {
    return (writer.isBlocked() || departure.needsInput())
        && memory.admitOrQueue(Account.INPUT, shared.settings().limits().maxPipelinedBytes());
  }

  // ---------------------------------------------------------------- memory

  @Override
  public void resume() {
    job.runNow(); // its place at the head of the queue holds only during this call
  }

  @Override
  public boolean isStalled() {
    return !job.isWaiting()
        && timeouts.isStalled(loop.now(), pushes.isListening() || input.waitsForMemory())
        && !(writer.unsentBytes() > 0 && keepAlive.hasSentWithin(ConnectionTimeouts.STALL_NANOS));
  }

  @Override
  public long frozenBytes() {
    return Math.max(writer.frozenBytes(), pipeline().frozenBytes());
  }

  @Override
  public void evict() {
    shared.stats().evictedClients.increment();
    LOG.warn(
        "closed a connection to free the memory for clients: {} held {} KiB, mostly as {}",
        client.label(),
        memory.held() >> 10,
        memory.mostlyIn().label());
    close();
    pushes.stopListening();
  }

  // ---------------------------------------------------------------- the end

  @Override
  public Runnable endInput() {
    input.clear();
    requests.dropWaiting();
    return this::beginClose;
  }

  @Override
  public CompletableFuture<Void> finish() {
    CompletableFuture<Void> finished = new CompletableFuture<>();
    closed.thenRun(() -> finished.complete(null));
    post(
        () -> {
          if (!input.hasEnded()) {
            Reply last = new Reply.Deferred(() -> shared.tracking().lastMessages(client));
            input
                .endAfter(last)
                .afterAnswer(() -> writer.receipts().afterAll(() -> finished.complete(null)));
          }
        });
    return finished;
  }

  void beginClose() {
    writer.end();
    shared.connections().markClosing(this);
    pushes.stopListening();
  }

  @Override
  public Stream<Call> unanswered() {
    return requests.all().filter(call -> !call.answered());
  }

  @Override
  public boolean isClosing() {
    return writer.hasEnded();
  }

  @Override
  public void rightsChanged(boolean mustClose) {
    if (mustClose) {
      pushes.mute();
    }
    post(
        () -> {
          if (client.tracker().isPresent()) {
            client.tracker().get().distrust();
            process();
          }
          if (mustClose) {
            guarded(Guard.RIGHTS);
            requests
                .lastStarted()
                .ifPresentOrElse(call -> call.afterAnswer(endInput()), this::close);
          }
        });
  }

  @Override
  public void sweep(long now) {
    departure.sweep();
    if (job.isWaiting() && departure.isOver()) {
      job.runNow(); // behind all newer jobs, it would keep its place among the connections
    }
    boolean waitsForMessages = pushes.isListening() || client.invalidations().isPresent();
    long idleLimit = shared.connections().idleLimit().toNanos();
    Optional<Timeout> timeout = timeouts.expired(now, idleLimit, waitsForMessages);
    if (timeout.isPresent()) {
      if (timeout.get() != Timeout.CLOSE) {
        shared.stats().stalledConnections.increment();
        guarded(timeout.get() == Timeout.IDLE ? Guard.IDLE : Guard.LOGIN);
      }
      close();
    } else if (client.isWaiting() || !parses()) {
      wake();
    }
  }

  @Override
  public boolean hasEnded() {
    return input.hasEnded() || !channel.isActive();
  }

  @Override
  public void hasBlocked(Guard guard) {
    departure.hasBlocked(guard);
  }

  @Override
  public void probeAsWorker() {
    keepAlive.probeAsWorker();
  }

  @Override
  public boolean isSilent() {
    return keepAlive.isSilent(loop.now() - timeouts.lastReadAt());
  }

  @Override
  public boolean isOpen() {
    return !closed.isDone();
  }

  @Override
  public boolean takesReplies() {
    return channel.isActive();
  }

  @Override
  public void guarded(Guard guard) {
    if (guard != lastGuard) {
      lastGuard = guard;
      shared.stats().guards.record(guard, client);
    }
  }

  @Override
  public void close() {
    closed.complete(null);
    writer.receipts().close();
    if (isDraining) {
      writer.end();
      shared.connections().markClosing(this);
      job.requestLater();
    }
  }
}
