package synod.server;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.Wait;
import synod.commands.WaitingCommands;
import synod.gateway.Gateway;
import synod.paxos.Bytes;
import synod.replica.Replica;
import synod.store.KvStateMachine;
import synod.store.keys.SlotEvents;
import synod.store.log.Command;
import synod.store.log.Command.CallLimits;
import synod.store.log.Outcome;

/**
 * The clients of this server that wait until a key has something. A client that waits costs no
 * slot. When a slot fills a key, the replica sends the command of the next client ({@link
 * WaitingLines}) to the log, and the first replica there gets what the key has.
 *
 * <pre>
 *   wait --(a key has something)--> try --(removed)--> reply written
 *     ^-----------(another was faster)---'        '--(client gone)--> {@link RemovedElements}
 * </pre>
 *
 * <p>The state of this replica may be old. So a wait ends with "nothing" or with an error of its
 * command only after a linearizable read or an attempt has confirmed the state.
 *
 * <p>Thread-safe. No command is sent while the lock is held.
 */
final class Waiters implements KvStateMachine.Follower, AutoCloseable {
  /** How long a replica leaves an element to another one. */
  private static final long YIELD_MS = 3;

  /** How often the replica makes sure that its clients wait for something that can come. */
  private static final long CHECK_MS = 1000;

  private static final Reply WRONG_TYPE = CommandError.wrongType().reply();

  private static final Reply STOPPED = unblocked("this replica stops: wait at another one");

  private static final Reply CUT_OFF =
      unblocked("this replica gets no answer from a majority: wait at another one");

  private final Replica replica;
  private final WaitingTimer timer = new WaitingTimer();
  private final WaitingLines lines = new WaitingLines(this::resumeSoon);
  private final RemovedElements removed;
  private final Set<Waiter> all = new HashSet<>();

  /** Some client waits, or has waited lately. Then a check is due. */
  private volatile boolean isInUse;

  private volatile boolean isStopping;

  Waiters(Replica replica) {
    this.replica = replica;
    this.removed = new RemovedElements(replica, timer);
  }

  /** Libraries recognise this code, and connect again. */
  private static Reply unblocked(String reason) {
    return new Reply.Failure("UNBLOCKED " + reason);
  }

  // ---------------------------------------------------------------- the beginning

  /** Answers the call once there is something, or when its time is over. */
  void begin(Call call, Wait wait, Supplier<CallLimits> limits) {
    Supplier<Waiter> enter = () -> enter(new Waiter(call, wait, limits, replica.state()));
    if (wait.onlyReads()) {
      // The meaning of $ needs a confirmed state.
      read(() -> call.run(() -> confirm(enter.get())), call::answer);
      return;
    }
    call.afterAnswer(() -> removed.written(call));
    Waiter waiter = enter.get();
    offerKeysOf(waiter);
    if (isIdle(waiter)) {
      read(() -> call.run(() -> confirm(waiter)), error -> stop(waiter, error));
    }
  }

  private void read(Runnable then, Consumer<Reply> ifFailed) {
    replica.read(
        outcome -> {
          if (outcome instanceof Outcome.Done) {
            then.run();
          } else {
            ifFailed.accept(replyOf(outcome));
          }
        });
  }

  private synchronized Waiter enter(Waiter waiter) {
    all.add(waiter);
    lines.add(waiter);
    waiter.call().client().setWaiting(true);
    if (!isInUse) {
      isInUse = true;
      timer.after(CHECK_MS, this::check);
    }
    if (isStopping) {
      end(waiter, STOPPED);
    }
    return waiter;
  }

  private synchronized boolean isIdle(Waiter waiter) {
    return all.contains(waiter) && !waiter.isTrying;
  }

  /** The state is recent enough: what it lacks now comes with a later slot. */
  private void confirm(Waiter waiter) {
    offerKeysOf(waiter);
    if (!isIdle(waiter)) {
      return;
    }
    // The effect of the command on a state that is thrown away.
    if (replica.state().read(waiter.command(), waiter.limits()) instanceof Reply.Failure error) {
      stop(waiter, error);
    } else if (replica.state().inspect(waiter.wish()::isOfNewConsumer) && beginAttempt(waiter)) {
      attempt(waiter);
    } else {
      beginTimeout(waiter);
    }
  }

  private synchronized boolean beginAttempt(Waiter waiter) {
    boolean isIdle = isIdle(waiter);
    if (isIdle) {
      lines.beginAttempt(waiter);
    }
    return isIdle;
  }

  private synchronized void beginTimeout(Waiter waiter) {
    waiter.isConfirmed = true;
    if (all.contains(waiter) && waiter.timeout.isEmpty() && waiter.until() < Long.MAX_VALUE) {
      long left = waiter.until() - replica.state().time();
      waiter.timeout = timer.after(left, () -> stop(waiter, Reply.NO_ARRAY));
    }
  }

  // ---------------------------------------------------------------- elements

  @Override
  public void applied(SlotEvents events) {
    if (isInUse) {
      awaitedKeys(events).forEach(this::offer);
    }
  }

  private synchronized Set<Bytes> awaitedKeys(SlotEvents events) {
    for (SlotEvents.Miss miss : events.misses()) {
      if (miss.replica() != replica.self().number()) {
        lines.missed(miss.key());
      }
    }
    Set<Bytes> keys = new LinkedHashSet<>();
    for (SlotEvents.KeyChange change : events.changes()) {
      if (change.isOfAllKeys()) {
        return new LinkedHashSet<>(lines.keys());
      }
      if (lines.has(change.key())) {
        keys.add(change.key());
      }
    }
    return keys;
  }

  /** This replica does not know what has changed. */
  @Override
  public void skipped() {
    allKeys().forEach(this::offer);
  }

  private synchronized List<Bytes> allKeys() {
    return lines.keys();
  }

  private void resumeSoon(Wait.Source source) {
    timer.after(
        YIELD_MS,
        () -> {
          synchronized (this) {
            lines.resume(source);
          }
          offer(source.key());
        });
  }

  private void offerKeysOf(Waiter waiter) {
    waiter.sources().forEach(source -> offer(source.key()));
  }

  /** The key may have something. */
  private void offer(Bytes key) {
    List<Waiter> next;
    synchronized (this) {
      next = lines.next(key, this::supply);
    }
    next.forEach(this::attempt);
  }

  private long supply(Wait.Source source) {
    return replica.state().inspect(source::supply);
  }

  // ---------------------------------------------------------------- attempts

  private void attempt(Waiter waiter) {
    boolean onlyReads = waiter.wish().onlyReads();
    long until = onlyReads ? Long.MAX_VALUE : waiter.until();
    List<Bytes> take = WaitingCommands.take(waiter.command(), until, replica.self().number());
    if (onlyReads) {
      // One entry may wake thousands of readers, and their copies must not wait in memory.
      endAttempt(waiter, new Reply.Deferred(() -> replica.state().read(take, waiter.limits())));
    } else {
      replica.write(new Command.Call(take, waiter.limits()), outcome -> tried(waiter, outcome));
    }
  }

  private void tried(Waiter waiter, Outcome outcome) {
    Reply reply = replyOf(outcome);
    if (WaitingCommands.isNothing(reply) || hasMetOtherType(waiter, reply)) {
      waitOn(waiter);
    } else if (!waiter.wish().removes()) {
      endAttempt(waiter, reply);
    } else if (outcome instanceof Outcome.Unknown unknown) {
      endAttempt(waiter, CUT_OFF);
      removed.putBackIfRemoved(waiter.call(), unknown);
    } else if (waiter.isThere() || (isStopping && waiter.call().connection().isOpen())) {
      removed.keep(waiter.call(), reply);
      endAttempt(waiter, reply);
    } else {
      endAttempt(waiter, Reply.NO_ARRAY);
      removed.putBack(waiter.call(), reply);
    }
    // What was meant for this client, and stayed there, belongs to the next one.
    if (outcome instanceof Outcome.Done) {
      offerKeysOf(waiter);
    } else {
      timer.after(0, () -> offerKeysOf(waiter)); // a refusal may come at once, for each client
    }
  }

  /** A key got another type while the attempt was on its way. That ends no wait, as in Redis. */
  private boolean hasMetOtherType(Waiter waiter, Reply reply) {
    return reply.equals(WRONG_TYPE)
        && waiter.isConfirmed
        && waiter.sources().stream().allMatch(source -> supply(source) == 0);
  }

  private synchronized void waitOn(Waiter waiter) {
    lines.endAttempt(waiter, false);
    beginTimeout(waiter);
    if (waiter.end.isPresent() || waiter.until() < replica.state().time()) {
      end(waiter, waiter.end.orElse(Reply.NO_ARRAY));
    }
  }

  private synchronized void endAttempt(Waiter waiter, Reply reply) {
    lines.endAttempt(waiter, !waiter.wish().onlyReads());
    end(waiter, reply);
  }

  private static Reply replyOf(Outcome outcome) {
    return Outcomes.ofOutcome(outcome, answer -> Outcomes.ofAnswer(answer, reply -> reply));
  }

  // ---------------------------------------------------------------- the end

  private synchronized void end(Waiter waiter, Reply reply) {
    if (all.remove(waiter)) {
      lines.remove(waiter);
      waiter.timeout.ifPresent(timeout -> timeout.cancel(false));
      waiter.call().client().setWaiting(false);
      waiter.call().endWait();
      waiter.call().answer(reply);
    }
  }

  /** Ends a wait, after the attempt that is on its way. */
  private synchronized void stop(Waiter waiter, Reply reply) {
    waiter.end = Optional.of(reply);
    if (!waiter.isTrying) {
      end(waiter, reply);
    }
  }

  /** Returns whether there was such a client. */
  private synchronized boolean stopAll(Predicate<Waiter> which, Reply reply) {
    List<Waiter> stopped = all.stream().filter(which).toList();
    stopped.forEach(waiter -> stop(waiter, reply));
    return !stopped.isEmpty();
  }

  /** {@code CLIENT UNBLOCK}. Returns whether the client waited. */
  boolean unblock(String clientId, boolean isError) {
    return stopAll(
        waiter -> Long.toString(waiter.call().client().id()).equals(clientId),
        isError ? unblocked("client unblocked via CLIENT UNBLOCK") : Reply.NO_ARRAY);
  }

  /**
   * Without a majority nothing can come, and another replica may have one. The read also makes the
   * leader tell this replica of each slot at once.
   */
  private void check() {
    removed.sweep();
    if (sweep()) {
      replica.read(this::checked);
    }
  }

  private void checked(Outcome outcome) {
    if (!(outcome instanceof Outcome.Done) && !Gateway.isOverload(outcome)) {
      stopAll(waiter -> true, CUT_OFF);
    }
  }

  /** Returns whether any client still waits. */
  private synchronized boolean sweep() {
    stopAll(waiter -> !waiter.isThere(), Reply.NO_ARRAY);
    lines.sweep();
    isInUse = !all.isEmpty() || !lines.isEmpty() || !removed.isEmpty();
    if (isInUse) {
      timer.after(CHECK_MS, this::check);
    }
    return !all.isEmpty();
  }

  /** Ends all waits, and each that begins from now on. */
  void stop() {
    isStopping = true;
    stopAll(waiter -> true, STOPPED);
  }

  @Override
  public void close() {
    timer.close();
  }
}
