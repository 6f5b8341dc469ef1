package synod.waiting;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import synod.base.Bytes;
import synod.base.DatabaseKey;
import synod.commands.CommandError;
import synod.commands.Popped;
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
 * Sends the commands of waiting clients to the log when their keys have something, and handles the
 * outcomes.
 *
 * <p>Invariant: each attempt that {@link WaitingLines} has begun is ended, also if it is never
 * sent. Otherwise its element would stay promised to it, and no other client would get that.
 */
final class Attempts {
  private static final Reply WRONG_TYPE = CommandError.wrongType().reply();

  private final WaitingHost host;
  private final WaitingLines lines;
  private final OpenWaits open;
  private final Deliveries deliveries;
  private final Consumer<Waiter> lookAgain;
  private final AttemptWindow window = new AttemptWindow();

  /** Keys that may have something for a client. */
  private final Set<Offer> offered = new LinkedHashSet<>();

  /** {@code only}: empty for all sources of the key. */
  private record Offer(DatabaseKey key, Optional<Wait.Source> only) {}

  /** {@code lookAgain} is told of a client that waits on, and whose keys may be empty. */
  Attempts(
      WaitingHost host,
      WaitingLines lines,
      OpenWaits open,
      Deliveries deliveries,
      Consumer<Waiter> lookAgain) {
    this.host = host;
    this.lines = lines;
    this.open = open;
    this.deliveries = deliveries;
    this.lookAgain = lookAgain;
  }

  // ---------------------------------------------------------------- keys

  /** The key may have something. The step must {@link #serve} before it ends. */
  void offer(DatabaseKey key) {
    offered.add(new Offer(key, Optional.empty()));
  }

  /** A stream may have thousands of other groups, for which this client changes nothing. */
  void offerKeysOf(Waiter waiter) {
    for (Wait.Source source : waiter.sources()) {
      offered.add(new Offer(waiter.keyOf(source), Optional.of(source)));
    }
  }

  /** Begins an attempt for each element of the offered keys that a client waits for. */
  void serve() {
    while (!offered.isEmpty()) {
      Iterator<Offer> first = offered.iterator();
      Offer offer = first.next();
      DatabaseKey key = offer.key();
      first.remove();
      lines
          .next(key, offer.only(), source -> supply(key.database(), source))
          .forEach(this::attempt);
    }
  }

  private long supply(int database, Wait.Source source) {
    return host.state().inspect(database, source::supply);
  }

  /**
   * The reply of a command on the local state. A write shows only its errors, and changes nothing.
   */
  Reply readLocally(Waiter waiter, List<Bytes> command) {
    Permission permission = waiter.client().permission();
    return permission instanceof Granted granted
        ? host.state().read(command, granted.limits().in(waiter.request().database()), 0)
        : ((Denied) permission).error();
  }

  // ---------------------------------------------------------------- attempts

  /** Begins an attempt although the keys have nothing. */
  void tryNow(Waiter waiter) {
    lines.beginAttempt(waiter);
    attempt(waiter);
  }

  private void attempt(Waiter waiter) {
    if (waiter.request().onlyReads()) {
      // One entry may wake thousands of readers, and their copies must not wait in memory.
      List<Bytes> take = take(waiter, Long.MAX_VALUE);
      endAttempt(waiter, new Reply.Deferred(() -> readLocally(waiter, take)));
    } else if (window.isOpen()) {
      send(waiter);
    } else {
      window.add(waiter);
    }
  }

  private void sendWhatFits() {
    for (Optional<Waiter> next = window.next(); next.isPresent(); next = window.next()) {
      sendIfStillWanted(next.get());
    }
  }

  /** While an attempt was queued, its wait may have ended, and its client or element have gone. */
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
      window.sent();
      Command.Call call =
          new Command.Call(
              take(waiter, waiter.until()), granted.limits().in(waiter.request().database()));
      if (waiter.request().removes()) {
        deliveries.take(call, (take, outcome) -> tried(waiter, outcome, Optional.of(take)));
      } else {
        host.write(call, outcome -> tried(waiter, outcome, Optional.empty()));
      }
    } else {
      endAttempt(waiter, ((Denied) permission).error());
      offerKeysOf(waiter);
    }
  }

  private List<Bytes> take(Waiter waiter, long until) {
    return WaitingCommands.take(waiter.command(), until, host.self().number());
  }

  /** {@code take}: empty unless the command removes its elements. */
  private void tried(Waiter waiter, Outcome outcome, Optional<Take> take) {
    Reply reply = host.replyOf(outcome);
    boolean isNothing = WaitingCommands.isNothing(reply);
    boolean isInVain = isNothing || hasMetOtherType(waiter, reply) || hasMetFullSlot(reply);
    window.answered(outcome, reply, isInVain);
    if (isInVain) {
      waitOn(waiter, isNothing);
    } else if (take.isPresent() && !(outcome instanceof Outcome.NotDone)) {
      popped(waiter, take.get(), outcome, reply);
    } else {
      endAttempt(waiter, reply);
    }
    // An element that was meant for this client, and stayed there, belongs to the next one.
    offerKeysOf(waiter);
    sendWhatFits();
    serve();
  }

  /** The take may have removed something. */
  private void popped(Waiter waiter, Take take, Outcome outcome, Reply reply) {
    Optional<Popped> elements = waiter.request().popped(reply);
    Optional<Reply> instead = waiter.denial.or(() -> replyIfLeft(waiter));
    if (elements.isPresent() && instead.isEmpty() && !deliveries.isTooOld(take)) {
      deliveries.deliver(take, elements.get(), waiter.client());
      endAttempt(waiter, reply);
      return;
    }
    deliveries.withhold(take, elements);
    if (outcome instanceof Outcome.Unknown) {
      endAttempt(
          waiter, waiter.end.filter(Reply.Failure.class::isInstance).orElse(OpenWaits.CUT_OFF));
    } else if (instead.isEmpty() && (elements.isPresent() || (take.isHeld() && isLost(reply)))) {
      waitOn(waiter, false);
    } else {
      endAttempt(waiter, instead.orElse(reply));
    }
  }

  /** The take was done, and its answer found no memory or was not kept for a repeat. */
  private static boolean isLost(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.hasCode("ANSWERLOST");
  }

  /** A server that stops reads no more from its clients, and still writes their replies. */
  private Optional<Reply> replyIfLeft(Waiter waiter) {
    boolean hasLeft =
        open.isStopping() ? waiter.client().presence() == Presence.GONE : waiter.hasLeft();
    return hasLeft ? Optional.of(Reply.NO_ARRAY) : Optional.empty();
  }

  /** A key got another type while the attempt was on its way. That ends no wait, as in Redis. */
  private boolean hasMetOtherType(Waiter waiter, Reply reply) {
    return reply.equals(WRONG_TYPE) && findsNothing(waiter);
  }

  private boolean findsNothing(Waiter waiter) {
    return waiter.hasFoundNothing && areKeysEmpty(waiter);
  }

  /** Whether the local state has nothing for the client, nor for those ahead of it. */
  boolean areKeysEmpty(Waiter waiter) {
    return waiter.sources().stream()
        .allMatch(source -> supply(waiter.request().database(), source) == 0);
  }

  /** Other commands have taken the memory of the slot. The next attempt gets another slot. */
  private static boolean hasMetFullSlot(Reply reply) {
    return reply instanceof Reply.Failure failure && failure.hasCode("TRYAGAIN");
  }

  /** {@code wereEmpty}: the attempt has found nothing in the keys. */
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
