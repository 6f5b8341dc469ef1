package synod.client.core;

import java.util.Optional;
import synod.client.core.Replies.Push;

/**
 * Chooses the connection for the renewals of locks and of queue positions, and for the notices of
 * hand-overs. A replica answers each connection in order, so on the first one they can wait behind
 * a large value or a long script. The client therefore opens a second one with its first lock.
 *
 * <p>They use the second connection whenever it is ready, and the first one at all other times.
 * Their session stays the same, so a request that moves still takes effect once. Requests that take
 * or release a lock stay on the first connection, in the application's order.
 */
final class Renewals implements Link.Listener {
  final Requests requests;

  private final ClientCore core;
  private final Environment environment;
  private final Route first;
  private final Route second;
  private Route current;
  private boolean isOpen;
  private boolean hasWarned;

  /** A connection, and the watches on it. */
  private record Route(Link link, Watches watches, HandOvers handOvers) {
    Route(Link link, Watches watches, Timers timers) {
      this(link, watches, new HandOvers(link, timers));
    }
  }

  Renewals(ClientCore core, ClientCore.Settings settings, Environment environment) {
    this.core = core;
    this.environment = environment;
    Link link = new Link(settings, environment, core.timers, this);
    this.first = new Route(core.link, core.watches, core.timers);
    this.second = new Route(link, new Watches(link), core.timers);
    this.current = first;
    this.requests = new Requests(core.link, core.timers, settings.timeout());
  }

  /** The client has got a lock, an ephemeral entry or a position in a queue. */
  void open() {
    if (isOpen) {
      second.link.resume();
    } else {
      isOpen = true;
      second.link.follow(first.link);
    }
  }

  HandOvers handOvers() {
    return current.handOvers;
  }

  Diagnosis diagnosis() {
    return current.link.diagnosis();
  }

  /** How long the renewals let the replica of the first connection be silent. */
  long maxSilenceOfFirst() {
    return current.equals(first) ? requests.maxSilence() : Long.MAX_VALUE;
  }

  void tick() {
    second.link.checkSilence(requests.maxSilence());
    requests.expire();
    first.handOvers.tick();
    second.handOvers.tick();
    // For example, the replica has its maximum of clients, or the password has changed.
    if (!hasWarned && isNeeded() && first.link.isReady() && second.link.hasFailedEverywhere()) {
      hasWarned = true;
      environment.warn(
          "Renewals have no connection of their own, so other requests can delay them"
              + second.link.diagnosis().details());
    }
  }

  private void use(Route next) {
    Route former = current;
    current = next;
    requests.moveTo(next.link);
    former.handOvers.moveTo(next.handOvers);
  }

  void close() {
    second.link.close();
  }

  // ---------------------------------------------------------------- the first connection

  /** An outage may have ended, or the members may have changed. */
  void firstConnected() {
    first.handOvers.connected();
    if (isOpen && !second.link.isActive()) {
      second.link.follow(first.link);
    }
  }

  void firstDisconnected() {
    if (current.equals(first)) {
      requests.disconnected();
    }
    first.handOvers.disconnected();
  }

  void pushedOnFirst(WatchEvent event) {
    first.handOvers.receive(event);
  }

  /** Only the first connection decides which store the client uses. */
  @Override
  public void storeReplaced() {
    if (isOpen) {
      second.link.drop(Connection.Fault.BROKEN, "the client uses another store now");
      second.link.follow(first.link);
      requests.storeReplaced();
      second.watches.storeReplaced();
    }
  }

  // ---------------------------------------------------------------- the second connection

  @Override
  public void connected() {
    hasWarned = false;
    use(second);
  }

  @Override
  public void disconnected() {
    second.handOvers.disconnected();
    use(first);
  }

  @Override
  public void pushed(Push message) {
    Optional<WatchEvent> event = Watches.eventOf(message);
    event.ifPresent(second.handOvers::receive);
    event.ifPresent(second.watches::receive);
  }

  /** The renewals of a waiter already show whether the replica has a quorum. */
  @Override
  public void heartbeat() {}

  @Override
  public boolean isNeeded() {
    return !core.locks.held.isEmpty()
        || !core.locks.claims.isEmpty()
        || !core.recipes.entries.isEmpty();
  }
}
