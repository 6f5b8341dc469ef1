package synod.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import synod.client.RespSocket.Failure;
import synod.client.RespSocket.Push;

/**
 * Sends requests to one replica, and to the next one if that fails. Commands travel in a session:
 * {@code SYNOD DO session number ACKED below command}.
 *
 * <ol>
 *   <li>A request without an outcome is sent again on each new connection, under the same number.
 *   <li>Replies come in the order of {@link #onWire}.
 *   <li>Futures are completed on the thread of this sender, which must not wait for anything else.
 * </ol>
 */
final class RequestSender implements AutoCloseable {
  private static final int POLL_MS = 50;
  private static final int FAREWELL_MS = 1000;

  /** Of the timeout, one silent replica may use up a third. */
  private static final int PARTS = 3;

  private static final int MAX_PASSES = 10;

  /** Time enough for replicas that start together with the application. */
  private static final long UNREACHABLE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** An idle session ends after an hour, unless the cluster is configured otherwise. */
  private static final long KEEP_ALIVE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ClientSettings settings;
  private final Addresses addresses;
  private final MemberPoll members;
  private final Watches watches;
  private final Machine machine;
  private final ElapsedTime elapsed;
  private final long silence;
  private final Thread thread;

  private final OpenRequests open;

  /** The requests whose replies are still to come on this connection, in order. */
  private final Deque<PendingRequest> onWire = new ArrayDeque<>();

  private Optional<ReplicaConnection> connection = Optional.empty();
  private long session;
  private long lastNumber;
  private long lastReply;
  private long lastSent;
  private boolean isClosed;

  /** So many connections have failed since the last reply. */
  private int failures;

  /** So many connections in a row were refused at once, and none was ever made. */
  private int refusals;

  private boolean wasConnected;

  /** The address of the present or last connection. */
  private String replica = "";

  RequestSender(ClientSettings settings, Watches watches, Machine machine, ElapsedTime elapsed) {
    this.settings = settings;
    this.addresses = new Addresses(settings.addresses());
    this.members = new MemberPoll(addresses, machine);
    this.watches = watches;
    this.machine = machine;
    this.elapsed = elapsed;
    this.open = new OpenRequests(settings.timeout().toNanos());
    this.silence =
        Math.min(settings.silence().toNanos(), settings.timeout().dividedBy(PARTS).toNanos());
    this.lastReply = machine.monotonicTime();
    this.thread = machine.thread(this::run);
    thread.start();
  }

  // ---------------------------------------------------------------- sending

  PendingRequest command(Object... arguments) {
    return submit(true, Long.MAX_VALUE, arguments);
  }

  /** A command for which a replica has no more than this time, if that is less than usual. */
  PendingRequest urgent(Duration patience, Object... arguments) {
    return submit(true, patience.toNanos(), arguments);
  }

  PendingRequest query(Object... arguments) {
    return submit(false, Long.MAX_VALUE, arguments);
  }

  private synchronized PendingRequest submit(
      boolean isCommand, long patience, Object... arguments) {
    long deadline = machine.monotonicTime() + settings.timeout().toNanos();
    PendingRequest request =
        new PendingRequest(PendingRequest.arguments(arguments), isCommand, deadline);
    request.patience = patience;
    if (isClosed) {
      request.reply.completeExceptionally(new NotDoneException("the client is closed"));
    } else {
      open.add(request);
      connection.ifPresent(socket -> send(request, socket));
    }
    return request;
  }

  private void send(PendingRequest request, ReplicaConnection socket) {
    List<byte[]> arguments = request.arguments;
    if (request.isCommand) {
      request.number = request.number == 0 ? ++lastNumber : request.number;
      arguments =
          PendingRequest.arguments(
              "SYNOD", "DO", session, request.number, "ACKED", open.lowestNumber(lastNumber));
      arguments.addAll(request.arguments);
    }
    request.firstSent = request.timesSent == 0 ? elapsed.now() : request.firstSent;
    request.timesSent++;
    request.isOnWire = true;
    request.sentAt = machine.monotonicTime();
    onWire.add(request);
    send(arguments, socket);
  }

  private void send(List<byte[]> arguments, ReplicaConnection socket) {
    lastSent = machine.monotonicTime();
    if (onWire.size() == 1) {
      socket.sendAlone(arguments);
    } else {
      socket.send(arguments);
    }
  }

  synchronized void begin(Watches.Entry entry) {
    watches.add(entry);
    watch(entry);
  }

  synchronized void end(Watches.Entry entry) {
    if (watches.remove(entry)) {
      connection.ifPresent(socket -> sendInternal(entry.end(), socket));
    }
  }

  private synchronized void watch(Watches.Entry entry) {
    connection.ifPresent(socket -> sendInternal(watches.request(entry), socket));
  }

  private void sendInternal(PendingRequest request, ReplicaConnection socket) {
    request.sentAt = machine.monotonicTime();
    onWire.add(request);
    send(request.arguments, socket);
  }

  // ---------------------------------------------------------------- connections

  private void run() {
    addresses.beginAt(machine.random().nextInt(settings.replicas().size()));
    while (!isClosed()) {
      replica = addresses.next();
      long begun = machine.monotonicTime();
      int silenceMs = (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(patience()));
      try (ReplicaConnection socket =
          machine.connect(replica, settings.accessInEffect(), silenceMs)) {
        begin(socket, begun);
        read(socket);
      } catch (ConnectException | UnknownHostException e) {
        refusals++;
        end(replica + ": " + e.getMessage());
      } catch (IOException | IllegalStateException e) {
        refusals = 0;
        end(replica + ": " + e.getMessage());
      }
      open.settle();
      machine.pause(POLL_MS);
    }
  }

  private synchronized boolean isClosed() {
    return isClosed;
  }

  private synchronized boolean isFinished() {
    return isClosed && onWire.isEmpty();
  }

  /** {@code begun}: when the client began to connect. */
  private void begin(ReplicaConnection socket, long begun) throws IOException {
    socket.send(PendingRequest.arguments("HELLO", 3));
    socket.send(MemberPoll.QUESTION);
    answer(socket, begun);
    members.learn(answer(socket, begun), replica);
    int database = settings.database();
    if (database != 0 && call(socket, begun, "SELECT", database) instanceof Failure failure) {
      throw new IOException("it refuses database " + database + ": " + failure.text());
    }
    if (session != 0
        && call(socket, begun, "SYNOD", "SESSION", "RESUME", session) instanceof Failure failure) {
      if (!failure.is(ErrorCode.EXPIRED)) {
        throw new IOException(failure.text());
      }
      forgetSession();
    }
    if (session == 0) {
      Object opened = call(socket, begun, "SYNOD", "SESSION", "OPEN");
      if (!(opened instanceof Long id)) {
        throw new IOException("no session: " + opened);
      }
      session = id;
      lastNumber = 0;
    }
    synchronized (this) {
      wasConnected = true;
      addresses.worked(replica);
      connection = Optional.of(socket);
      onWire.clear();
      watches.all().forEach(this::watch);
      open.all().forEach(request -> send(request, socket));
    }
  }

  private Object call(ReplicaConnection socket, long begun, Object... arguments)
      throws IOException {
    socket.send(PendingRequest.arguments(arguments));
    return answer(socket, begun);
  }

  private Object answer(ReplicaConnection socket, long begun) throws IOException {
    while (machine.monotonicTime() - begun < patience()) {
      try {
        return socket.read(POLL_MS);
      } catch (SocketTimeoutException e) {
        expire();
        open.settle();
      }
    }
    throw new IOException("it does not answer");
  }

  /** How long a replica may take until it is ready. */
  private synchronized long patience() {
    return stretched(
        open.all().stream().mapToLong(request -> request.patience).reduce(silence, Math::min));
  }

  /** If no replica has answered in time, all may be slow. So they get twice as long. */
  private long stretched(long patience) {
    int passes = failures / addresses.count();
    return Math.min(
        settings.silence().toNanos(), Math.min(silence, patience) << Math.min(passes, MAX_PASSES));
  }

  private synchronized void end(String problem) {
    failures++;
    open.setProblem(problem);
    connection = Optional.empty();
    onWire.forEach(request -> request.isOnWire = false);
    onWire.clear();
    expire();
  }

  /** Without the session nobody can tell whether a command that was sent has taken effect. */
  private synchronized void forgetSession() {
    session = 0;
    for (PendingRequest request : open.all()) {
      if (request.isCommand && request.timesSent > 0) {
        open.fail(request, "the session has ended");
      }
      request.number = 0;
    }
  }

  // ---------------------------------------------------------------- replies

  private void read(ReplicaConnection socket) throws IOException {
    while (!isFinished()) {
      try {
        Object reply = socket.read(POLL_MS);
        receive(reply);
      } catch (SocketTimeoutException none) {
        check(socket);
      }
      open.settle();
    }
  }

  private synchronized void check(ReplicaConnection socket) throws IOException {
    long now = machine.monotonicTime();
    expire();
    if (onWire.stream().anyMatch(this::isOverdue)) {
      throw new IOException("it does not answer");
    }
    for (PendingRequest request : open.all()) {
      if (!request.isOnWire && request.notBefore.filter(time -> now - time < 0).isEmpty()) {
        send(request, socket);
      }
    }
    if (now - lastSent > KEEP_ALIVE_NANOS) {
      sendInternal(PendingRequest.internal("SYNOD", "SESSION", "RESUME", session), socket);
    }
    askForMembers(now, socket);
  }

  private boolean isOverdue(PendingRequest request) {
    long now = machine.monotonicTime();
    return Math.min(now - lastReply, now - request.sentAt) > stretched(request.patience);
  }

  private void receive(Object reply) throws IOException {
    if (reply instanceof Push push && !Watches.isConfirmation(push)) {
      watches.receive(push);
      return;
    }
    synchronized (this) {
      lastReply = machine.monotonicTime();
      failures = 0;
      PendingRequest request = onWire.poll();
      if (request == null) {
        throw new IOException("a reply without a request: " + reply);
      }
      request.isOnWire = false;
      if (members.isQuestion(request)) {
        members.learn(reply, replica);
      }
      connection.ifPresent(socket -> askForMembers(lastReply, socket));
      if (!open.contains(request)) {
        if (request.watch.isPresent() && watches.mustRepeat(request.watch.get(), reply)) {
          watch(request.watch.get());
        }
        return;
      }
      if (reply instanceof Failure failure && isRetried(request, failure)) {
        return;
      }
      open.end(request, reply);
    }
  }

  /** This does not keep the session alive, so it does not count as {@link #lastSent}. */
  private void askForMembers(long now, ReplicaConnection socket) {
    if (members.isDue(now)) {
      onWire.add(members.ask(now));
      socket.send(MemberPoll.QUESTION);
    }
  }

  // ---------------------------------------------------------------- failures

  /** Whether the same request has to be sent again. */
  private boolean isRetried(PendingRequest request, Failure failure) throws IOException {
    if (failure.is(ErrorCode.EXPIRED)) {
      request.timesSent--;
      forgetSession();
      throw new IOException("the session has ended");
    }
    boolean retries = failure.is(ErrorCode.BUSY) || failure.is(ErrorCode.UNKNOWN);
    request.notBefore = Optional.of(machine.monotonicTime() + RETRY_NANOS);
    return retries;
  }

  /**
   * Ends the requests that have taken too long. If all addresses are wrong, that is soon. But a
   * client that was connected before waits until its replicas are back.
   */
  private synchronized void expire() {
    boolean isHopeless = !wasConnected && refusals >= settings.replicas().size();
    open.expire(machine.monotonicTime(), isHopeless ? UNREACHABLE_NANOS : Long.MAX_VALUE);
  }

  /** Requests without an outcome get one now. Waits a moment for the end of the session. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      open.all().forEach(request -> open.fail(request, "the client is closed"));
      connection.ifPresent(
          socket ->
              sendInternal(PendingRequest.internal("SYNOD", "SESSION", "CLOSE", session), socket));
    }
    open.settle();
    try {
      thread.join(FAREWELL_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
