package synod.waiting;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.Wait;
import synod.commands.WaitingCommands;
import synod.gateway.Gateway;
import synod.paxos.Bytes;
import synod.store.keys.SlotEvents;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.waiting.WaitingClient.Denied;
import synod.waiting.WaitingClient.Granted;
import synod.waiting.WaitingClient.Permission;
import synod.waiting.WaitingClient.Presence;

/**
 * Owns the clients of one replica that wait until a key has something. A wait costs no slot. When a
 * slot fills a key, the role sends the command of the next client ({@link WaitingLines}) to the
 * log, and the first replica there gets what the key has.
 *
 * <pre>
 *   wait --(a key has something)--> try --(removed)--> reply written
 *     ^-----------(another was faster)---'        '--(client gone)--> {@link RemovedElements}
 * </pre>
 *
 * <p>Each public method that changes something is a step, and so is each callback of the {@link
 * WaitingHost}. The host runs one step at a time, and calls {@link #tick} before each.
 *
 * <ol>
 *   <li>Each wait gets one reply.
 *   <li>After each step, an attempt is on its way for each element that a present client waits for,
 *       unless the element is left to another replica for a moment.
 *   <li>A removed element is written to its client or put back, and never both.
 *   <li>The local state may be old. So a wait ends with "nothing" or with an error of its command
 *       only after a linearizable read or an attempt has confirmed the state.
 * </ol>
 */
public final class Waiters {
  /** How often the role makes sure that its clients wait for something that can come. */
  public static final long CHECK_MS = 1000;

  /** How long a replica leaves an element to another one. */
  private static final long YIELD_MS = 3;

  private static final Reply WRONG_TYPE = CommandError.wrongType().reply();

  private static final Reply STOPPED = unblocked("this replica stops: wait at another one");

  private static final Reply CUT_OFF =
      unblocked("this replica gets no answer from a majority: wait at another one");

  private final WaitingHost host;
  private final Timers timers = new Timers();
  private final WaitingLines lines = new WaitingLines(this::resumeSoon);
  private final RemovedElements removed;
  private final Set<Waiter> all = new LinkedHashSet<>();

  /** Keys that may have something for a client. Each step ends by serving them. */
  private final Set<Bytes> offered = new LinkedHashSet<>();

  private boolean isCheckPlanned;
  private boolean isStopping;

  public Waiters(WaitingHost host) {
    this.host = host;
    this.removed = new RemovedElements(host, timers);
  }

  /** Libraries recognise this code, and connect again. */
  private static Reply unblocked(String reason) {
    return new Reply.Failure("UNBLOCKED " + reason);
  }

  // ---------------------------------------------------------------- time

  /** Tells the time, in ms of a monotonic clock, and does what is due. */
  public void tick(long now) {
    timers.runDue(now);
    serve();
  }

  /** The time at which the next tick is needed; {@code MAX_VALUE} if none is. */
  public long nextTick() {
    return timers.nextDue();
  }

  // ---------------------------------------------------------------- the beginning

  /** Answers the client once there is something, or when its time is over. */
  public void begin(WaitingClient client, Wait request) {
    if (request.onlyReads()) {
      // The meaning of $ needs a confirmed state.
      read(() -> enter(client, request).ifPresent(this::confirm), client::answer);
    } else {
      enter(client, request).ifPresent(this::tryOrConfirm);
    }
  }

  private void tryOrConfirm(Waiter waiter) {
    offerKeysOf(waiter);
    serve();
    if (isIdle(waiter)) {
      read(() -> confirm(waiter), error -> stop(waiter, error));
    }
  }

  private void read(Runnable then, Consumer<Reply> ifFailed) {
    host.read(
        outcome -> {
          if (outcome instanceof Outcome.Done) {
            then.run();
          } else {
            ifFailed.accept(host.replyOf(outcome));
          }
        });
  }

  /** Empty if the client has its answer already. */
  private Optional<Waiter> enter(WaitingClient client, Wait request) {
    if (isStopping) {
      client.answer(STOPPED);
      return Optional.empty();
    }
    try {
      Waiter waiter = new Waiter(client, request, host.state());
      all.add(waiter);
      lines.add(waiter);
      planCheck();
      client.beginsToWait();
      return Optional.of(waiter);
    } catch (CommandError wrongKeyOrId) {
      client.answer(wrongKeyOrId.reply());
      return Optional.empty();
    }
  }

  private boolean isIdle(Waiter waiter) {
    return all.contains(waiter) && !waiter.isTrying;
  }

  /** The state is recent enough: what it lacks now comes with a later slot. */
  private void confirm(Waiter waiter) {
    offerKeysOf(waiter);
    serve();
    if (!isIdle(waiter)) {
      return;
    }
    if (readLocally(waiter.client(), waiter.command()) instanceof Reply.Failure error) {
      stop(waiter, error);
    } else if (host.state().inspect(waiter.request()::isOfNewConsumer)) {
      lines.beginAttempt(waiter);
      attempt(waiter);
    } else {
      beginTimeout(waiter);
    }
  }

  /** The reply of a command on the local state. Its changes are thrown away. */
  private Reply readLocally(WaitingClient client, List<Bytes> command) {
    Permission permission = client.permission();
    return permission instanceof Granted granted
        ? host.state().read(command, granted.limits())
        : ((Denied) permission).error();
  }

  private void beginTimeout(Waiter waiter) {
    waiter.isConfirmed = true;
    if (waiter.timeout.isEmpty() && waiter.until() < Long.MAX_VALUE) {
      // A part of the present ms has passed, and a timeout must not come early.
      long left = waiter.until() - host.state().time() + 1;
      waiter.timeout = Optional.of(timers.after(left, () -> stop(waiter, Reply.NO_ARRAY)));
    }
  }

  // ---------------------------------------------------------------- elements

  /** Whether the role has no use for the events of slots. Only {@link #begin} changes that. */
  public boolean isUnused() {
    return !isCheckPlanned;
  }

  /** A slot has been applied. The state may have later ones by now. */
  public void applied(SlotEvents events) {
    for (SlotEvents.Miss miss : events.misses()) {
      if (miss.replica() != host.self().number()) {
        lines.missed(miss.key());
      }
    }
    for (SlotEvents.KeyChange change : events.changes()) {
      if (change.isOfAllKeys()) {
        offered.addAll(lines.keys());
      } else if (lines.has(change.key())) {
        offered.add(change.key());
      }
    }
    serve();
  }

  /** Slots have changed the state, and their events are unknown. */
  public void skipped() {
    offered.addAll(lines.keys());
    serve();
  }

  private void resumeSoon(Wait.Source source) {
    timers.after(
        YIELD_MS,
        () -> {
          lines.resume(source);
          offered.add(source.key());
        });
  }

  private void offerKeysOf(Waiter waiter) {
    waiter.sources().forEach(source -> offered.add(source.key()));
  }

  private void serve() {
    while (!offered.isEmpty()) {
      Iterator<Bytes> first = offered.iterator();
      Bytes key = first.next();
      first.remove();
      lines.next(key, this::supply).forEach(this::attempt);
    }
  }

  private long supply(Wait.Source source) {
    return host.state().inspect(source::supply);
  }

  // ---------------------------------------------------------------- attempts

  private void attempt(Waiter waiter) {
    WaitingClient client = waiter.client();
    if (waiter.request().onlyReads()) {
      // One entry may wake thousands of readers, and their copies must not wait in memory.
      List<Bytes> take = take(waiter, Long.MAX_VALUE);
      endAttempt(waiter, new Reply.Deferred(() -> readLocally(client, take)));
      return;
    }
    Permission permission = client.permission();
    if (permission instanceof Granted granted) {
      Command take = new Command.Call(take(waiter, waiter.until()), granted.limits());
      host.write(take, outcome -> tried(waiter, outcome));
    } else {
      endAttempt(waiter, ((Denied) permission).error());
      offerKeysOf(waiter);
    }
  }

  private List<Bytes> take(Waiter waiter, long until) {
    return WaitingCommands.take(waiter.command(), until, host.self().number());
  }

  private void tried(Waiter waiter, Outcome outcome) {
    Reply reply = host.replyOf(outcome);
    if (WaitingCommands.isNothing(reply) || hasMetOtherType(waiter, reply)) {
      waitOn(waiter);
    } else if (!waiter.request().removes()) {
      endAttempt(waiter, reply);
    } else if (outcome instanceof Outcome.Unknown unknown) {
      endAttempt(waiter, CUT_OFF);
      removed.putBackIfRemoved(waiter.request(), unknown);
    } else {
      deliverOrPutBack(waiter, reply);
    }
    // An element that was meant for this client, and stayed there, belongs to the next one.
    offerKeysOf(waiter);
    serve();
  }

  private void deliverOrPutBack(Waiter waiter, Reply reply) {
    Optional<Reply> instead = waiter.denial.or(() -> replyIfLeft(waiter));
    if (instead.isPresent()) {
      removed.putBack(waiter.request(), reply);
    } else {
      removed.keep(waiter, reply);
    }
    endAttempt(waiter, instead.orElse(reply));
  }

  /** A server that stops reads no more from its clients, and still writes their replies. */
  private Optional<Reply> replyIfLeft(Waiter waiter) {
    Presence presence = waiter.client().presence();
    boolean hasLeft = isStopping ? presence == Presence.GONE : presence.hasLeft();
    return hasLeft ? Optional.of(Reply.NO_ARRAY) : Optional.empty();
  }

  /** A key got another type while the attempt was on its way. That ends no wait, as in Redis. */
  private boolean hasMetOtherType(Waiter waiter, Reply reply) {
    return reply.equals(WRONG_TYPE)
        && waiter.isConfirmed
        && waiter.sources().stream().allMatch(source -> supply(source) == 0);
  }

  private void waitOn(Waiter waiter) {
    lines.endAttempt(waiter, false);
    beginTimeout(waiter);
    if (waiter.end.isPresent() || waiter.until() < host.state().time()) {
      end(waiter, waiter.denial.or(() -> waiter.end).orElse(Reply.NO_ARRAY));
    }
  }

  private void endAttempt(Waiter waiter, Reply reply) {
    lines.endAttempt(waiter, !waiter.request().onlyReads());
    end(waiter, reply);
  }

  // ---------------------------------------------------------------- the end

  private void end(Waiter waiter, Reply reply) {
    if (all.remove(waiter)) {
      lines.remove(waiter);
      waiter.timeout.ifPresent(timers::cancel);
      waiter.client().answer(reply);
    }
  }

  /** Ends a wait, after the attempt that is on its way. */
  private void stop(Waiter waiter, Reply reply) {
    waiter.end = Optional.of(reply);
    if (!waiter.isTrying) {
      end(waiter, reply);
    }
  }

  /** Returns whether there was such a client. */
  private boolean stopAll(Predicate<WaitingClient> which, Reply reply) {
    List<Waiter> stopped = all.stream().filter(waiter -> which.test(waiter.client())).toList();
    stopped.forEach(waiter -> stop(waiter, reply));
    return !stopped.isEmpty();
  }

  /** The client's reply has been handed to the network. */
  public void written(WaitingClient client) {
    removed.written(client);
  }

  /** Ends the waits whose users may no longer run them. */
  public void rightsChanged() {
    for (Waiter waiter : List.copyOf(all)) {
      if (waiter.denial.isEmpty() && waiter.client().permission() instanceof Denied denied) {
        waiter.denial = Optional.of(denied.error());
        stop(waiter, denied.error());
      }
    }
  }

  /** {@code CLIENT UNBLOCK}. Returns whether the client waited. */
  public boolean unblock(long clientId, boolean isError) {
    return stopAll(
        client -> client.id() == clientId,
        isError ? unblocked("client unblocked via CLIENT UNBLOCK") : Reply.NO_ARRAY);
  }

  /** Ends all waits, and each that begins from now on. */
  public void stop() {
    isStopping = true;
    stopAll(client -> true, STOPPED);
  }

  // ---------------------------------------------------------------- checks

  private void planCheck() {
    if (!isCheckPlanned) {
      isCheckPlanned = true;
      timers.after(CHECK_MS, this::check);
    }
  }

  /**
   * Without a majority nothing can come, and another replica may have one. The read also makes the
   * leader tell this replica of each slot at once.
   */
  private void check() {
    isCheckPlanned = false;
    if (!all.isEmpty() || !lines.isEmpty() || !removed.isEmpty()) {
      planCheck();
    }
    removed.sweep();
    stopAll(client -> client.presence().hasLeft(), Reply.NO_ARRAY);
    lines.sweep();
    offered.addAll(lines.recallSilent());
    if (!all.isEmpty()) {
      host.read(this::checked);
    }
  }

  private void checked(Outcome outcome) {
    if (!(outcome instanceof Outcome.Done) && !Gateway.isOverload(outcome)) {
      stopAll(client -> true, CUT_OFF);
    }
  }
}
