package synod.server.data;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.commands.HeldPops.Orphans;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.paxos.ReplicaId;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Outcomes;
import synod.server.call.StoreEvents;
import synod.store.StoreReader;
import synod.store.events.SlotEvents;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.transport.EventLoop;
import synod.waiting.Waiters;
import synod.waiting.WaitingClient;
import synod.waiting.WaitingHost;

/**
 * Runs the role {@link Waiters} on the event loop, and connects it with the replica and the clock.
 * Each step passes through {@link StoreEvents}, which runs one at a time.
 */
public final class BlockedClients implements StoreEvents.Listener, WaitingHost {
  private final ReplicatedStore replica;
  private final EventLoop loop;
  private final StoreEvents events;
  private final Orphans orphans;
  private final Waiters role = new Waiters(this);
  private final long startedAt;
  private long plannedTick = Long.MAX_VALUE;
  private long nextReadAt;
  private Optional<CompletableFuture<Void>> settled = Optional.empty();
  private boolean isInUse;
  private boolean isClosed;

  public BlockedClients(ReplicatedStore replica, StoreEvents events, Orphans orphans) {
    this.replica = replica;
    this.loop = events.loop();
    this.startedAt = loop.now();
    this.orphans = orphans;
    this.events = events;
  }

  // ---------------------------------------------------------------- clients

  /** Blocks the call until a key can serve it, or until its timeout. */
  void begin(Call call, WaitingClient client, Wait request) {
    if (!request.onlyReads()) {
      call.connection().probeAsWorker();
    }
    if (request.removes()) {
      call.afterSending(isDelivered -> run(() -> role.sent(client, isDelivered)));
    }
    call.whenInputEnds(() -> run(() -> role.inputEnded(client)));
    Runnable begin = () -> call.run(() -> role.begin(client, request));
    if (request.removes()) {
      // Each worker's request acknowledges its last job. Once the loop has read all of them, one
      // report covers these jobs. Otherwise each pop would need a report of its own.
      loop.post(() -> run(call.answered() ? () -> {} : begin));
    } else {
      run(begin);
    }
  }

  /** See {@link StoreAccess#park}. */
  Runnable park(Call call, WaitingClient client, long timeoutMs) {
    expectChange();
    call.whenInputEnds(() -> run(() -> role.inputEnded(client)));
    events.post(() -> step(() -> role.park(client, timeoutMs)));
    return () -> run(() -> role.release(client));
  }

  /** See {@link StoreAccess#expectChange}. */
  void expectChange() {
    if (elapsedMs() >= nextReadAt) {
      nextReadAt = elapsedMs() + Waiters.CHECK_MS;
      replica.read(outcome -> {});
    }
  }

  /** {@code CLIENT UNBLOCK}: answers the call with whether that client waited. */
  public void unblock(Call call, long clientId, boolean isError) {
    run(() -> call.answer(Reply.of(role.unblock(clientId, isError))));
  }

  /** Refuses a call. A pop in flight gets this error only if its outcome stays unknown. */
  public void refuse(Call call, Reply error) {
    if (call.client().isWaiting()) {
      run(() -> role.refuse(call.client().id(), error));
    } else {
      call.reject(error);
    }
  }

  public int waitingClients() {
    return role.waitingClients();
  }

  public long awaitedKeys() {
    return role.awaitedKeys();
  }

  /** Ends all waits, and each that begins from now on. */
  public void stop() {
    run(role::stop);
  }

  public void sweep() {
    run(role::endEarlierPops);
  }

  /** Completes when the log has recorded for each pop whether it was delivered. */
  public CompletableFuture<Void> settled() {
    CompletableFuture<Void> result = new CompletableFuture<>();
    run(() -> settled = Optional.of(result));
    return result;
  }

  public void close() {
    isClosed = true;
  }

  // ---------------------------------------------------------------- steps

  private void run(Runnable step) {
    events.run(() -> step(step));
  }

  private void step(Runnable step) {
    // Set first: the step may apply a slot synchronously, and the role needs its events.
    isInUse = true;
    long now = elapsedMs();
    try {
      role.tick(now);
      step.run();
    } finally {
      isInUse = !role.isUnused();
      planTick(now);
      if (settled.isPresent() && role.isSettled()) {
        settled.get().complete(null);
      }
    }
  }

  private long elapsedMs() {
    return TimeUnit.NANOSECONDS.toMillis(loop.now() - startedAt);
  }

  private void planTick(long now) {
    long due = role.nextTick();
    if (due < plannedTick && !isClosed) {
      plannedTick = due;
      loop.after(Duration.ofMillis(due - now), () -> run(() -> ticked(due)));
    }
  }

  private void ticked(long due) {
    if (plannedTick == due) {
      plannedTick = Long.MAX_VALUE;
    }
  }

  @Override
  public boolean wantsChanges() {
    return isInUse;
  }

  @Override
  public void applied(SlotEvents slot) {
    if (isInUse) {
      step(() -> role.applied(slot));
    }
  }

  @Override
  public void usersChanged() {
    step(role::rightsChanged);
  }

  @Override
  public void skipped() {
    step(role::rightsChanged);
    step(role::skipped);
  }

  // ---------------------------------------------------------------- the replica

  @Override
  public ReplicaId self() {
    return replica.self();
  }

  @Override
  public Orphans orphans() {
    return orphans;
  }

  @Override
  public StoreReader state() {
    return replica.state();
  }

  @Override
  public void write(Command command, Consumer<Outcome> then) {
    replica.write(command, outcome -> run(() -> then.accept(outcome)));
  }

  @Override
  public void read(Consumer<Outcome> then) {
    replica.read(outcome -> run(() -> then.accept(outcome)));
  }

  @Override
  public void readAfterSlot(Consumer<Outcome> then) {
    replica.readAfterSlot(outcome -> run(() -> then.accept(outcome)));
  }

  @Override
  public Reply replyOf(Outcome outcome) {
    return Outcomes.ofOutcome(outcome, answer -> Outcomes.ofAnswer(answer, reply -> reply));
  }
}
