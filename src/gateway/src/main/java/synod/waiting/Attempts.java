package synod.waiting;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.CommandError;
import synod.commands.Reply;
import synod.commands.table.Wait;
import synod.commands.table.WaitingCommands;
import synod.store.log.Command;
import synod.store.log.Outcome;
import synod.waiting.Deliveries.Take;
import synod.waiting.WaitingClient.Denied;
import synod.waiting.WaitingClient.Granted;
import synod.waiting.WaitingClient.Permission;
import synod.waiting.WaitingClient.Presence;

/**
 * Sends the commands of blocked clients to the log when their keys have data, and handles the
 * outcomes. Each such try is an <em>attempt</em>.
 *
 * <p>Invariant: each attempt that {@link WaitingLines} has begun is ended, even if it is never
 * sent. Otherwise its element would stay reserved, and no other client could get it.
 */
final class Attempts {
  private static final Reply WRONG_TYPE = CommandError.wrongType().reply();

  private final WaitingHost host;
  private final Timers timers;
  private final WaitingLines lines;
  private final OpenWaits open;
  private final Deliveries deliveries;
  private final Consumer<Waiter> lookAgain;
  private final AttemptWindow window = new AttemptWindow();

  /** The lines whose sources may have data. */
  private final Set<WaitingLine> offered = new LinkedHashSet<>();

  /** The consumers whose empty polls wait for spare capacity. They stay idle meanwhile. */
  private final Queue<Waiter> unseen = new ArrayDeque<>();

  /**
   * {@code lookAgain} schedules another check for a client that keeps waiting, and whose keys have
   * not been seen empty yet.
   */
  Attempts(
      WaitingHost host,
      Timers timers,
      WaitingLines lines,
      OpenWaits open,
      Deliveries deliveries,
      Consumer<Waiter> lookAgain) {
    this.host = host;
    this.timers = timers;
    this.lines = lines;
    this.open = open;
    this.deliveries = deliveries;
    this.lookAgain = lookAgain;
  }

  // ---------------------------------------------------------------- keys

  /** Notes that the key may have data. The caller must call {@link #serve} before its step ends. */
  void offer(DatabaseKey key) {
    lines.of(key).forEach(this::offer);
  }

  private void offer(WaitingLine line) {
    line.isKnownEmpty = false;
    offered.add(line);
  }

  /**
   * Marks the keys of this client for the next {@link #serve}, but only for the {@linkplain
   * Wait.Source sources} that it waits on, such as its consumer group. A stream may have thousands
   * of other consumer groups that this client does not affect.
   */
  void offerKeysOf(Waiter waiter) {
    for (WaitingLine.Place place : waiter.places) {
      if (!place.line().isKnownEmpty) {
        offered.add(place.line());
      }
    }
  }

  /**
   * Checks the keys that were marked by {@link #offer} or {@link #offerKeysOf}, and begins an
   * attempt for each element in them that a client waits for.
   */
  void serve() {
    while (!offered.isEmpty()) {
      Iterator<WaitingLine> first = offered.iterator();
      WaitingLine line = first.next();
      first.remove();
      if (line.hasIdle()) {
        long elements = supply(line);
        line.isKnownEmpty = elements == 0;
        if (line.isKnownEmpty && line.source instanceof Wait.TimedSource source) {
          offerWhenDue(line, source);
        }
        lines.next(line, elements).forEach(this::attempt);
      }
    }
  }

  private long supply(WaitingLine line) {
    if (line.isKnownEmpty) {
      return 0;
    }
    long now = host.state().time();
    return host.state().inspect(line.key.database(), keys -> line.source.supply(keys, now));
  }

  /**
   * Checks an empty source again when time alone gives it an element. The local time of the log
   * jumps when this replica catches up, so the timer is short.
   */
  private void offerWhenDue(WaitingLine line, Wait.TimedSource source) {
    line.recheck.ifPresent(timers::cancel);
    line.recheck = Optional.empty();
    OptionalLong dueAt = host.state().inspect(line.key.database(), source::dueAt);
    if (dueAt.isPresent()) {
      long delay = Math.clamp(dueAt.getAsLong() - host.state().time(), 1, Waiters.CHECK_MS);
      line.recheck = Optional.of(timers.after(delay, () -> offer(line)));
    }
  }

  /**
   * Runs a command on the local state. For a write this is a dry run, which only reveals errors.
   */
  Reply readLocally(Waiter waiter, List<Bytes> command) {
    Permission permission = waiter.client().permission();
    return permission instanceof Granted granted
        ? host.state().read(command, granted.limits().in(waiter.request().database()), 0)
        : ((Denied) permission).error();
  }

  // ---------------------------------------------------------------- attempts

  /** Begins an attempt even though the keys have no data. */
  void tryNow(Waiter waiter) {
    lines.beginAttempt(waiter);
    attempt(waiter);
  }

  /** Tells the log that these consumers poll, but delays no client that has an element to get. */
  void reportPolls(List<Waiter> consumers) {
    unseen.clear();
    unseen.addAll(consumers);
    sendPolls();
  }

  private void sendPolls() {
    while (!unseen.isEmpty() && window.hasSpareCapacity()) {
      Waiter next = unseen.remove();
      if (next.isUnseen && open.isIdle(next) && next.isConnected()) {
        reportPoll(next);
      }
    }
  }

  /** The consumer existed when its poll began. If it is deleted, a report would create it again. */
  private void reportPoll(Waiter waiter) {
    if (idleMsOfConsumer(waiter) == Long.MAX_VALUE) {
      waiter.isUnseen = false;
    } else {
      tryNow(waiter);
    }
  }

  /** See {@link Wait#idleMsOfConsumer}. */
  long idleMsOfConsumer(Waiter waiter) {
    Wait request = waiter.request();
    long now = host.state().time();
    return host.state().inspect(request.database(), at -> request.idleMsOfConsumer(at, now));
  }

  private void attempt(Waiter waiter) {
    if (waiter.request().onlyReads()) {
      // One entry may wake thousands of readers, and their copies must not wait in memory.
      List<Bytes> take = take(waiter, Long.MAX_VALUE);
      endAttempt(waiter, new Reply.Deferred(() -> readLocally(waiter, take)));
    } else if (hasLostGroup(waiter)
        && readLocally(waiter, waiter.command()) instanceof Reply.Failure error) {
      // In the log, the command could meet a new group of that name, and add its consumer there.
      endAttempt(waiter, error);
      offerKeysOf(waiter);
    } else if (window.isOpen()) {
      send(waiter);
    } else {
      window.add(waiter);
    }
  }

  /**
   * A missing group has an endless supply. Unless the client has found nothing, the local state may
   * be older than the group.
   */
  private boolean hasLostGroup(Waiter waiter) {
    return waiter.hasFoundNothing
        && !waiter.request().removes()
        && waiter.places.stream().anyMatch(place -> supply(place.line()) == Long.MAX_VALUE);
  }

  private void sendWhatFits() {
    for (Optional<Waiter> next = window.next(); next.isPresent(); next = window.next()) {
      sendIfStillWanted(next.get());
    }
  }

  /**
   * Sends a queued attempt, unless its wait has ended, or its client or element has gone meanwhile.
   */
  private void sendIfStillWanted(Waiter waiter) {
    if (waiter.end.isPresent()) {
      offerKeysOf(waiter);
    } else if (!waiter.isPresent() || findsNothing(waiter)) {
      waitOn(waiter, false);
      offerKeysOf(waiter);
    } else {
      send(waiter);
    }
  }

  private void send(Waiter waiter) {
    Permission permission = waiter.client().permission();
    if (permission instanceof Granted granted) {
      List<Bytes> take =
          isReport(waiter)
              ? WaitingCommands.reportOfPoll(waiter.command(), waiter.until(), host.self().number())
              : take(waiter, waiter.until());
      waiter.isUnseen = false;
      window.sent(bytesPerElement(waiter));
      long sentAt = timers.now();
      Command.Call call = new Command.Call(take, granted.limits().in(waiter.request().database()));
      if (waiter.request().removes()) {
        deliveries.take(call, (pop, outcome) -> tried(waiter, sentAt, outcome, Optional.of(pop)));
      } else {
        host.write(call, outcome -> tried(waiter, sentAt, outcome, Optional.empty()));
      }
    } else {
      endAttempt(waiter, ((Denied) permission).error());
      offerKeysOf(waiter);
    }
  }

  /** The consumer may be deleted in a slot that this replica has not applied yet. */
  private boolean isReport(Waiter waiter) {
    return waiter.isUnseen && findsNothing(waiter);
  }

  private long bytesPerElement(Waiter waiter) {
    long most = 0;
    for (WaitingLine.Place place : waiter.places) {
      WaitingLine line = place.line();
      if (!line.isKnownEmpty) {
        most =
            Math.max(most, host.state().inspect(line.key.database(), line.source::bytesPerElement));
      }
    }
    return most;
  }

  private List<Bytes> take(Waiter waiter, long until) {
    return WaitingCommands.take(waiter.command(), until, host.self().number());
  }

  /** Handles the outcome of an attempt. {@code take} is present if the command removes elements. */
  private void tried(Waiter waiter, long sentAt, Outcome outcome, Optional<Take> take) {
    Reply reply = host.replyOf(outcome);
    boolean isNothing = WaitingCommands.isNothing(reply);
    boolean isFruitless = isNothing || hasTypeChanged(waiter, reply) || wasSlotFull(reply);
    window.answered(timers.now() - sentAt, outcome, reply, isFruitless);
    if (!(outcome instanceof Outcome.Done)) {
      waiter.client().hasFailed(outcome);
    }
    if (isFruitless) {
      // A CLAIM may have used up its slot to build its index. Its next attempt continues.
      waitOn(waiter, isNothing && (!waiter.request().claims() || areKeysEmpty(waiter)));
    } else if (take.isPresent() && !(outcome instanceof Outcome.NotDone)) {
      popped(waiter, take.get(), outcome, reply);
    } else {
      endAttempt(waiter, reply);
    }
    // If the attempt left its reserved element in the key, the next client gets that element.
    offerKeysOf(waiter);
    sendWhatFits();
    serve();
    sendPolls();
  }

  /** Handles a pop that may have removed elements: delivers them, or has them put back. */
  private void popped(Waiter waiter, Take take, Outcome outcome, Reply reply) {
    boolean hasElements = waiter.request().popped(reply).isPresent();
    Optional<Reply> instead = waiter.denial.or(() -> replyIfLeft(waiter));
    if (hasElements && instead.isEmpty() && !deliveries.isTooOld(take)) {
      deliveries.deliver(take, waiter.client());
      endAttempt(waiter, reply);
      return;
    }
    deliveries.withhold(take);
    if (outcome instanceof Outcome.Unknown) {
      endAttempt(
          waiter, waiter.end.filter(Reply.Failure.class::isInstance).orElse(OpenWaits.CUT_OFF));
    } else if (instead.isEmpty() && (hasElements || isLost(reply))) {
      waitOn(waiter, false);
    } else {
      endAttempt(waiter, instead.orElse(reply));
    }
  }

  /**
   * Returns whether the pop took effect, but its answer was dropped for lack of memory or was not
   * saved for a retry.
   */
  private static boolean isLost(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.hasCode("ANSWERLOST");
  }

  /**
   * Returns a nil reply if the client has left. During a shutdown only a closed connection counts,
   * because the server stops reading from all clients but still writes their replies.
   */
  private Optional<Reply> replyIfLeft(Waiter waiter) {
    boolean hasLeft =
        open.isStopping() ? waiter.client().presence() == Presence.GONE : waiter.hasLeft();
    return hasLeft ? Optional.of(Reply.NO_ARRAY) : Optional.empty();
  }

  /**
   * Returns whether a key changed its type while the attempt was in flight. As in Redis, the client
   * then keeps waiting.
   */
  private boolean hasTypeChanged(Waiter waiter, Reply reply) {
    return reply.equals(WRONG_TYPE) && findsNothing(waiter);
  }

  private boolean findsNothing(Waiter waiter) {
    return waiter.hasFoundNothing && areKeysEmpty(waiter);
  }

  /**
   * Returns whether the client's keys have no data for it in the local state. Elements that are
   * reserved for clients ahead of it count as data.
   */
  boolean areKeysEmpty(Waiter waiter) {
    return waiter.places.stream().allMatch(place -> supply(place.line()) == 0);
  }

  /**
   * Returns whether other commands used up the slot's memory budget. A later slot has a new budget.
   */
  private static boolean wasSlotFull(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.hasCode("TRYAGAIN");
  }

  /**
   * Lets the client keep waiting after an attempt without an element, unless its wait is over.
   * {@code wereEmpty} is true if the attempt found the keys empty.
   */
  private void waitOn(Waiter waiter, boolean wereEmpty) {
    lines.endAttempt(waiter, false);
    if (wereEmpty) {
      open.beginTimeout(waiter, host.state().time());
    }
    if (waiter.end.isPresent() || waiter.until() < host.state().time()) {
      open.end(waiter, waiter.denial.or(() -> waiter.end).orElse(Reply.NO_ARRAY));
    } else if (!waiter.hasFoundNothing) {
      lookAgain.accept(waiter);
    }
  }

  private void endAttempt(Waiter waiter, Reply reply) {
    lines.endAttempt(waiter, !waiter.request().onlyReads());
    open.end(waiter, reply);
  }
}
