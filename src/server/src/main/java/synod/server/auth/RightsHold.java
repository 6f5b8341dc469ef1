package synod.server.auth;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import synod.commands.usage.Trait;
import synod.diagnostics.Subscription;
import synod.replica.api.Diagnostics;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Client;
import synod.server.call.Connection;
import synod.server.call.Hold;
import synod.server.call.StoreEvents;
import synod.server.call.WaitReason;
import synod.store.log.Outcome;
import synod.transport.EventLoop;

/**
 * Holds a request back until this replica knows each change of users that was acknowledged before
 * the request arrived. One linearizable read proves that for all requests that wait. {@link
 * Freshness} says which requests wait, and for how long.
 *
 * <p>A log-in that stops waiting is provisional. Its connection neither reads nor writes the store
 * before such a read, and closes if the password turns out to have changed.
 *
 * <p>Waiting is counted in checks, so a pause of this process does not end it.
 */
public final class RightsHold implements Hold, AutoCloseable {
  private static final Duration CHECK = Duration.ofMillis(100);

  /** The wait of {@link Freshness#PREFERRED}. */
  private static final int CHECKS = 20;

  /**
   * The same during an election, and for a log-in. The console gives a replica half a second to
   * answer, and libraries give a sentinel a second.
   */
  private static final int URGENT_CHECKS = 3;

  private final ReplicatedStore store;
  private final Diagnostics replica;
  private final StoreEvents events;
  private final EventLoop loop;
  private final Users users;
  private final Subscription pauses;
  private final Set<Connection> waiting = new LinkedHashSet<>();

  /** The users have each change that was acknowledged before this time. */
  private long confirmedUpTo;

  private long wantedUpTo;
  private boolean isReading;
  private boolean wasPaused;
  private int checks;
  private Optional<EventLoop.Timer> nextCheck = Optional.empty();
  private Optional<Failure> failure = Optional.empty();

  /** A read that has failed. It settles the requests that were waiting at that time. */
  private record Failure(long at, Outcome outcome) {}

  public RightsHold(ReplicatedStore store, Diagnostics replica, StoreEvents events, Users users) {
    this.store = store;
    this.replica = replica;
    this.events = events;
    this.loop = events.loop();
    this.users = users;
    this.confirmedUpTo = loop.now() - 1;
    this.wantedUpTo = confirmedUpTo;
    this.pauses = replica.wakeup().follow(() -> wasPaused = true);
  }

  /** Ends the provisional state of the client's log-in, if a read has followed it. */
  public void confirm(Client client) {
    client.login().confirmUpTo(confirmedUpTo);
  }

  // ---------------------------------------------------------------- requests

  @Override
  public WaitReason reasonToWait(Call call) {
    return admits(call) ? WaitReason.NONE : WaitReason.SHORT_HOLD;
  }

  private boolean admits(Call call) {
    Freshness missing = missing(call);
    if (missing == Freshness.ANY || failureOf(call).isPresent()) {
      return true;
    }
    if (call.arrivedAt() - wantedUpTo > 0) {
      wantedUpTo = call.arrivedAt();
      read();
    }
    // Under a lease, or at a replica that serves no client, the read has ended already.
    if (isConfirmed(call.arrivedAt()) || failureOf(call).isPresent() || isExcused(call, missing)) {
      return true;
    }
    waiting.add(call.connection());
    return false;
  }

  @Override
  public Optional<Outcome> refusal(Call call) {
    if (failure.isEmpty()) {
      return Optional.empty();
    }
    Freshness missing = missing(call);
    return missing == Freshness.PREFERRED || isExcused(call, missing)
        ? Optional.empty()
        : failureOf(call);
  }

  /** The freshness that the request still has to wait for. Ordinary reads and writes need none. */
  private Freshness missing(Call call) {
    Client client = call.client();
    confirm(client);
    boolean isProvisional = !client.login().isConfirmed() && !client.login().isAnonymous();
    boolean isOfStore =
        call.kind().isWrite() ? !call.has(Trait.USES_SESSION) : call.has(Trait.RIDES);
    if ((isOfStore && !isProvisional) || call.answered() || isConfirmed(call.arrivedAt())) {
      return Freshness.ANY;
    }
    if (!call.has(Trait.LOGS_IN) && (client.user().isEmpty() || users.isRescue(client))) {
      return Freshness.ANY;
    }
    wasPaused |= replica.wakeup().isInProgress(call.arrivedAt());
    Freshness needed = Freshness.of(call, users.areStored(), wasPaused);
    if (needed == Freshness.OF_LOGIN) {
      return isProvisional ? Freshness.REQUIRED : Freshness.ANY;
    }
    return needed;
  }

  private boolean isConfirmed(long time) {
    return time - confirmedUpTo <= 0;
  }

  private boolean isExcused(Call call, Freshness missing) {
    boolean isUrgent = (replica.leader().isEmpty() || call.has(Trait.LOGS_IN)) && !wasPaused;
    return switch (missing) {
      case ANY -> true;
      case PREFERRED -> checks >= (isUrgent ? URGENT_CHECKS : CHECKS) || replica.lacksQuorum();
      case UNLESS_REPAIR -> replica.lacksQuorum();
      case OF_LOGIN, REQUIRED -> false;
    };
  }

  private Optional<Outcome> failureOf(Call call) {
    return failure.filter(last -> call.arrivedAt() - last.at() <= 0).map(Failure::outcome);
  }

  // ---------------------------------------------------------------- reads

  private void read() {
    if (!isReading && !isConfirmed(wantedUpTo)) {
      isReading = true;
      long beganAt = loop.now();
      store.catchUp(events.after(outcome -> end(outcome, beganAt)));
    }
    if (nextCheck.isEmpty() && !isConfirmed(wantedUpTo)) {
      nextCheck = Optional.of(loop.after(CHECK, this::check));
    }
  }

  /** The next check retries a read that has failed. After a pause, one may time out at once. */
  private void end(Outcome outcome, long beganAt) {
    isReading = false;
    if (outcome instanceof Outcome.Done) {
      confirmedUpTo = beganAt;
      failure = Optional.empty();
      wasPaused = false;
      checks = 0;
      read();
    } else if (checks >= CHECKS || replica.lacksQuorum()) {
      failure = Optional.of(new Failure(loop.now(), outcome));
    }
    wakeWaiting();
  }

  /** A replica that regains its quorum gets the whole time to catch up. */
  private void check() {
    nextCheck = Optional.empty();
    checks = isConfirmed(wantedUpTo) || replica.lacksQuorum() ? 0 : Math.min(checks + 1, CHECKS);
    read();
    wakeWaiting();
  }

  private void wakeWaiting() {
    List<Connection> woken = List.copyOf(waiting);
    waiting.clear();
    woken.forEach(Connection::wake);
  }

  @Override
  public void close() {
    wantedUpTo = confirmedUpTo;
    nextCheck.ifPresent(EventLoop.Timer::cancel);
    pauses.close();
  }
}
