package synod.server.net;

import io.netty.channel.Channel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.Emitted;
import synod.commands.Reply;
import synod.commands.Topic;
import synod.gateway.Pipeline;
import synod.heap.ClientMemory;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.Connection;
import synod.server.call.ConnectionState;
import synod.server.call.Feed;
import synod.server.call.Guards.Guard;
import synod.server.net.ConnectionTimeouts.Timeout;
import synod.server.pubsub.Subscriptions;
import synod.transport.EventLoop;

/** The connection of one client. It owns the stages of its requests, and ends them. */
final class ClientConnection implements Connection, ClientMemory.Owner {
  private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

  private final Shared shared;
  private final EventLoop loop;
  private final ClientMemory memory;
  private final Client client;
  private final Lifecycle life;
  private final Pipeline pipeline;
  private final ConnectionReader input;
  private final RequestQueue requests;
  private final ConnectionWriter writer;
  private final PushMessages pushes;
  private final Departure departure;
  private final ConnectionTimeouts timeouts;
  private final KeepAlive keepAlive;
  private final RequestLoop slices;
  private @Nullable Guard lastGuard;

  ClientConnection(Channel channel, Shared shared) {
    this.shared = shared;
    this.loop = shared.events().loop();
    this.memory = shared.accounts().newClient();
    this.client =
        new Client(
            shared.connections().nextId(),
            channel.remoteAddress(),
            channel.localAddress(),
            memory,
            loop.now());
    this.life = new Lifecycle(channel, loop, this::closing, this::release);
    this.pipeline = new Pipeline(memory);
    this.input = new ConnectionReader(this, life, shared);
    var admission = new Admission(shared, memory, pipeline);
    this.requests = new RequestQueue(input, admission, shared);
    this.writer = new ConnectionWriter(life, memory, shared, () -> slices().job().requestLater());
    this.pushes =
        new PushMessages(client, requests, writer, () -> new Subscriptions(shared.pubSub(), this));
    this.departure = new Departure(this, input, requests, writer, shared);
    this.timeouts = new ConnectionTimeouts(life, client, requests, writer);
    this.keepAlive = new KeepAlive(channel, shared.settings().keepAlive());
    var stages = new RequestLoop.Stages(input, requests, writer, pushes, departure, timeouts);
    this.slices = new RequestLoop(this, life, stages, shared);
  }

  RequestLoop slices() {
    return slices;
  }

  // ---------------------------------------------------------------- what commands see

  @Override
  public Client client() {
    return client;
  }

  @Override
  public ConnectionState state() {
    return life.state();
  }

  @Override
  public void wake() {
    slices.wake();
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
    return input.readAt();
  }

  @Override
  public long departuresAtRead() {
    return input.departuresAtRead();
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
    // Some libraries reject unknown fields in CLIENT INFO. Its caller never waits.
    requests.reason().label().ifPresent(label -> to.append(" waits-for=").append(label));
  }

  @Override
  public void follow(Feed events) {
    pushes.follow(events);
  }

  @Override
  public void endFeed() {
    pushes.endFeed();
  }

  @Override
  public Stream<Call> unanswered() {
    return requests.all().filter(call -> !call.answered());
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
  public void guarded(Guard guard) {
    if (guard != lastGuard) {
      lastGuard = guard;
      shared.stats().guards.record(guard, client);
    }
  }

  // ---------------------------------------------------------------- memory

  @Override
  public void resume() {
    slices.job().runNow(); // its place at the head of the queue holds only during this call
  }

  @Override
  public boolean isStalled() {
    return !slices.job().isWaiting()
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
    life.close();
    writer.receipts().close(); // only that frees the memory
    pushes.stopListening();
  }

  // ---------------------------------------------------------------- the client ends it

  /** The client has closed its side, and still gets its replies. */
  void inputEnded() {
    writer.receipts().check();
    endAfterRequests();
    life.inputEnded();
    departure.begin(this::waitedNanos);
  }

  /** TLS has found invalid input. */
  void inputFailed(Throwable cause) {
    if (life.takesInput()) {
      input.endWithError(cause);
      life.inputEnded();
      departure.begin(this::waitedNanos);
    }
  }

  /** The channel reports its end later, and a newer write may be read before that. */
  void socketFailed() {
    writer.receipts().close();
    if (state() == ConnectionState.GONE && hasWork()) {
      departure.begin(this::waitedNanos);
    }
  }

  private long waitedNanos() {
    return TimeUnit.MILLISECONDS.toNanos(
        TcpState.of(life.channel()).map(TcpState::waitedMs).orElse(0L));
  }

  private boolean hasWork() {
    return !requests.isIdle() || input.hasUnparsed();
  }

  void channelEnded() {
    boolean hasWork = hasWork();
    if (hasWork) {
      endAfterRequests();
    }
    life.channelEnded(hasWork);
    if (state() == ConnectionState.GONE) {
      departure.begin(this::waitedNanos);
      slices.job().requestLater();
    }
  }

  private void endAfterRequests() {
    if (life.takesInput()) {
      input.endAfter(Reply.NOTHING);
    }
  }

  @Override
  public void hasBlocked(Guard guard) {
    departure.hasBlocked(guard);
  }

  // ---------------------------------------------------------------- the server ends it

  @Override
  public Runnable endInput() {
    input.clear();
    requests.dropWaiting();
    return life::endOutput;
  }

  @Override
  public CompletableFuture<Void> finish() {
    CompletableFuture<Void> finished = new CompletableFuture<>();
    life.whenClosed(() -> finished.complete(null));
    slices.post(() -> {
      if (life.takesInput()) {
        Reply last = new Reply.Deferred(() -> shared.tracking().lastMessages(client));
        input
            .endAfter(last)
            .afterAnswer(() -> writer.receipts().afterAll(() -> finished.complete(null)));
      }
    });
    return finished;
  }

  @Override
  public void rightsChanged(boolean mustClose) {
    if (mustClose) {
      pushes.mute();
    }
    slices.post(() -> {
      if (client.tracker().isPresent()) {
        client.tracker().get().distrust();
        slices.runSlice();
      }
      if (mustClose) {
        guarded(Guard.RIGHTS);
        requests.lastStarted().ifPresentOrElse(call -> call.afterAnswer(endInput()), this::close);
      }
    });
  }

  @Override
  public void sweep(long now) {
    departure.sweep();
    if (slices.job().isWaiting() && departure.isOver()) {
      slices.job().runNow(); // behind all newer jobs, it would keep its place among the connections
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
    } else if (client.isWaiting() || !slices.parses()) {
      wake();
    }
  }

  @Override
  public void close() {
    life.close();
    writer.receipts().closeWhenAcknowledged();
  }

  private void closing() {
    shared.connections().markClosing(this);
    if (state() == ConnectionState.CLOSING) {
      pushes.stopListening();
    }
  }

  private void release() {
    departure.end();
    input.clear();
    unanswered().toList().forEach(Call::inputEnded);
    requests.clear();
    pipeline.close();
    client.transaction().end();
    pushes.stopListening();
    shared.tracking().closed(client);
    memory.close();
    shared.connections().remove(this);
  }
}
