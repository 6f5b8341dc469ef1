package synod.waiting;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import synod.base.DatabaseKey;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.gateway.Confirmation;
import synod.gateway.Gateway;
import synod.store.events.SlotEvents;
import synod.store.log.Outcome;

/**
 * Owns the clients of one replica that wait until a key has data. A wait costs no slot. When a slot
 * fills a key, the role sends the command of the next client ({@link WaitingLines}) to the log, and
 * the replica whose command is applied first gets the data.
 *
 * <pre>
 *   wait --(a key has something)--> try --(removed)--> reply --> {@link Deliveries}
 *     ^-----------(another was faster)---'
 * </pre>
 *
 * <p>Each public method that changes something is a step, and so is each callback of the {@link
 * WaitingHost}. The host runs one step at a time, and calls {@link #tick} before each.
 *
 * <ol>
 *   <li>Each wait gets one reply.
 *   <li>After each step, an attempt is in flight for each element that a present client waits for,
 *       unless the element is left to another replica for a moment, or the {@link AttemptWindow} is
 *       full.
 *   <li>A timeout ends a wait only if its keys were empty at some moment of it. The local state may
 *       be old, so only a linearizable read or an attempt shows that, or an error of the command.
 * </ol>
 */
public final class Waiters {
  /**
   * The interval at which the role checks that its clients are connected and a quorum is reachable.
   */
  public static final long CHECK_MS = 1000;

  /**
   * The interval at which a client rechecks keys whose elements are all reserved for other clients.
   */
  private static final long LOOK_MS = 25;

  /**
   * About so many clients recheck within {@link #LOOK_MS}; a larger crowd does so less often. Due
   * timers run before each step, so rechecks that outlasted their interval would run in every step.
   */
  private static final int LOOKS_PER_INTERVAL = 128;

  /** The log does not hear of a consumer's empty poll within this time after its last one. */
  private static final long RECENTLY_SEEN_MS = CHECK_MS / 4;

  private final WaitingHost host;
  private final Timers timers = new Timers();
  private final WaitingLines lines = new WaitingLines(timers, this::offer);
  private final OpenWaits open = new OpenWaits(lines, timers);
  private final Deliveries deliveries;
  private final Attempts attempts;
  private int plannedLooks;
  private boolean isCheckPlanned;
  private boolean isEndingEarlierPops;

  public Waiters(WaitingHost host) {
    this.host = host;
    this.deliveries = new Deliveries(host, timers);
    this.attempts =
        new Attempts(
            host, timers, lines, open, deliveries, waiter -> lookAgain(waiter, this::tryOrConfirm));
  }

  // ---------------------------------------------------------------- time

  /** Advances the time, in ms of a monotonic clock, and runs the timers that are due. */
  public void tick(long now) {
    timers.runDue(now);
    attempts.serve();
  }

  /** The time at which the next tick is needed; {@code MAX_VALUE} if none is. */
  public long nextTick() {
    return timers.nextDue();
  }

  // ---------------------------------------------------------------- the beginning

  /** Starts a wait. The client is answered when a key has data, or when its timeout expires. */
  public void begin(WaitingClient client, Wait request) {
    if (request.onlyReads()) {
      // The stream id $ means the latest entry, so it must be resolved on an up-to-date state.
      read(client, request, () -> enter(client, request).ifPresent(this::confirm), client::answer);
    } else {
      enter(client, request).ifPresent(this::tryOrConfirm);
    }
  }

  /**
   * Starts a wait for an event that the host observes, and reports with {@link #release}. It can
   * also end in all other ways in which a wait for a key can. The local state must be up to date.
   *
   * @param timeoutMs 0 for ever
   */
  public void park(WaitingClient client, long timeoutMs) {
    enter(client, Wait.withoutKeys(timeoutMs))
        .ifPresent(waiter -> open.beginTimeout(waiter, host.state().time()));
  }

  /** Answers a {@linkplain #park parked} client with {@code OK}, unless its wait has ended. */
  public void release(WaitingClient client) {
    open.find(client).ifPresent(waiter -> open.end(waiter, Reply.OK));
  }

  private void tryOrConfirm(Waiter waiter) {
    attempts.offerKeysOf(waiter);
    attempts.serve();
    if (open.isIdle(waiter)) {
      read(
          waiter.client(),
          waiter.request(),
          () -> confirm(waiter),
          error -> open.stop(waiter, error));
    }
  }

  /**
   * Runs {@code then} once the local state allows a linearizable read, and the request's expired
   * keys have been deleted.
   */
  private void read(WaitingClient client, Wait request, Runnable then, Consumer<Reply> ifFailed) {
    Consumer<Outcome> end =
        outcome -> {
          if (outcome instanceof Outcome.Done) {
            then.run();
          } else {
            client.hasFailed(outcome);
            ifFailed.accept(host.replyOf(outcome));
          }
        };
    host.read(outcome -> {
      long time = Confirmation.timeOf(outcome);
      if (host.state().hasDueKey(request.database(), request.keys(), time)) {
        host.readAfterSlot(end);
      } else {
        end.accept(outcome);
      }
    });
  }

  /** Registers a wait. Returns empty if the client was answered at once instead. */
  private Optional<Waiter> enter(WaitingClient client, Wait request) {
    if (open.isStopping()) {
      client.answer(OpenWaits.STOPPED);
      return Optional.empty();
    }
    try {
      List<Wait.Source> sources = host.state().inspect(request.database(), request::sources);
      Waiter waiter = new Waiter(client, request, sources, host.state().time());
      open.add(waiter, sources);
      planCheck();
      client.beginsToWait();
      return Optional.of(waiter);
    } catch (CommandError wrongKeyOrId) {
      client.answer(wrongKeyOrId.reply());
      return Optional.empty();
    }
  }

  /**
   * Serves the client or starts its timeout, now that the local state is known to be up to date.
   * The dry run waits until the keys are empty: otherwise it would copy their elements.
   */
  private void confirm(Waiter waiter) {
    attempts.offerKeysOf(waiter);
    attempts.serve();
    if (!open.isIdle(waiter)) {
      return;
    }
    if (!attempts.areKeysEmpty(waiter)) {
      lookAgain(waiter, this::confirm);
    } else if (attempts.readLocally(waiter, waiter.command()) instanceof Reply.Failure error) {
      open.stop(waiter, error);
    } else {
      waitForData(waiter);
    }
  }

  /**
   * Programs remove consumers that are idle for long, so the log must hear of polls that find
   * nothing. The next {@link #check} sends them together, and they share their slots. Only a
   * consumer that is new, or has not waited during the last check, needs a slot of its own.
   */
  private void waitForData(Waiter waiter) {
    long now = host.state().time();
    long idle = attempts.idleMsOfConsumer(waiter);
    boolean isOverdue = idle == Long.MAX_VALUE || idle - CHECK_MS > waiter.request().timeoutMs();
    if (isOverdue && waiter.isConnected()) {
      attempts.tryNow(waiter);
    } else {
      waiter.isUnseen = idle >= RECENTLY_SEEN_MS;
      open.beginTimeout(waiter, now);
    }
  }

  private void lookAgain(Waiter waiter, Consumer<Waiter> look) {
    long delay = LOOK_MS * (1 + plannedLooks / LOOKS_PER_INTERVAL);
    plannedLooks++;
    timers.after(
        delay,
        () -> {
          plannedLooks--;
          if (open.isIdle(waiter) && !waiter.hasFoundNothing) {
            look.accept(waiter);
          }
        });
  }

  // ---------------------------------------------------------------- elements

  /**
   * Returns whether the role is idle, so that the host need not pass it the events of slots. An
   * idle role stays idle until the next call of {@link #begin} or {@link #park}.
   */
  public boolean isUnused() {
    return !isCheckPlanned;
  }

  public int waitingClients() {
    return open.size();
  }

  /** The number of keys for which clients wait. */
  public long awaitedKeys() {
    return lines.keysWithClients();
  }

  /** Serves the clients whose keys a slot has changed. Later slots may already be applied. */
  public void applied(SlotEvents events) {
    for (SlotEvents.Miss miss : events.misses()) {
      if (miss.replica() != host.self().number()) {
        lines.missed(miss.key());
      }
    }
    for (SlotEvents.KeyChange change : events.changes()) {
      if (change.isOfAllKeys()) {
        lines.keys().stream()
            .filter(key -> change.concerns(key.database()))
            .forEach(attempts::offer);
      } else if (lines.has(change.databaseKey())) {
        attempts.offer(change.databaseKey());
      }
    }
    attempts.serve();
  }

  /** Rechecks all keys, because slots have changed the state and their events are unknown. */
  public void skipped() {
    lines.keys().forEach(attempts::offer);
    attempts.serve();
  }

  private void offer(DatabaseKey key) {
    attempts.offer(key);
  }

  // ---------------------------------------------------------------- the end

  /**
   * Records whether a reply was delivered. The host calls this once for each reply to a command
   * that {@link Wait#removes}.
   *
   * @param isDelivered whether all of it has reached the client
   */
  public void sent(WaitingClient client, boolean isDelivered) {
    deliveries.sent(client, isDelivered);
  }

  /**
   * Returns whether the delivery of each pop has been reported to the log. If the server shuts down
   * before that, jobs may be delivered twice.
   */
  public boolean isSettled() {
    return deliveries.isSettled();
  }

  /**
   * Makes the log release the popped elements that it still holds for an earlier process of this
   * replica. Any command of this replica's new session has that effect, but there may be no client
   * to send one. The host therefore calls this method from time to time.
   */
  public void endEarlierPops() {
    if (!isEndingEarlierPops && isSettled() && holdsPops()) {
      isEndingEarlierPops = true;
      host.readAfterSlot(outcome -> isEndingEarlierPops = false);
    }
  }

  private boolean holdsPops() {
    return host.state().holdings().stream()
        .anyMatch(each -> each.pops() > 0 && each.holder().replica().equals(host.self()));
  }

  /**
   * Handles a client that has closed or half-closed its connection: ends its wait if it counts as
   * gone.
   */
  public void inputEnded(WaitingClient client) {
    open.stopIfLeft(client);
  }

  /** Ends the waits whose users may no longer run them. */
  public void rightsChanged() {
    open.stopDenied();
  }

  /** Implements {@code CLIENT UNBLOCK}, and returns whether the client was blocked. */
  public boolean unblock(long clientId, boolean isError) {
    return open.stopAll(
        waiter -> waiter.client().id() == clientId, isError ? OpenWaits.UNBLOCKED : Reply.NO_ARRAY);
  }

  /**
   * Ends the wait of a client with this error. If an attempt is in flight, the client may get the
   * result of that attempt instead.
   */
  public void refuse(long clientId, Reply error) {
    open.stopAll(waiter -> waiter.client().id() == clientId, error);
  }

  /** Ends all waits, and each that begins from now on. */
  public void stop() {
    open.stopForGood();
  }

  // ---------------------------------------------------------------- checks

  private void planCheck() {
    if (!isCheckPlanned) {
      isCheckPlanned = true;
      timers.after(CHECK_MS, this::check);
    }
  }

  /**
   * Runs the periodic check. A read tests for a quorum: without one no data can arrive, so clients
   * should try another replica. The read also makes the leader announce each slot here at once.
   */
  private void check() {
    isCheckPlanned = false;
    if (!open.isEmpty() || !lines.isEmpty() || !deliveries.isSettled()) {
      planCheck();
    }
    deliveries.renew();
    open.stopAll(Waiter::hasLeft, Reply.NO_ARRAY);
    lines.sweep();
    lines.recallSilent().forEach(attempts::offer);
    if (!open.isEmpty()) {
      host.read(this::checked);
    }
  }

  private void checked(Outcome outcome) {
    if (outcome instanceof Outcome.Done) {
      attempts.reportPolls(open.matching(waiter -> waiter.isUnseen));
    } else if (!Gateway.isOverload(outcome)) {
      open.stopAll(waiter -> true, OpenWaits.CUT_OFF);
    }
  }
}
