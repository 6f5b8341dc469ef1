package synod.client.core;

import java.util.Optional;
import synod.client.core.Replies.Push;

/**
 * The second connection of a client, which opens with its first lock. It carries the renewals of
 * locks and of queue positions, and the notices of hand-overs. A replica answers each connection in
 * order, so on the first one they would wait behind a large value or a long script.
 *
 * <p>Requests that take or release a lock stay on the first connection, in the application's order.
 */
final class Renewals implements Link.Listener {
  final Link link;
  final Requests requests;
  final HandOvers handOvers;
  private final Link main;
  private final Watches watches;
  private boolean isOpen;

  Renewals(ClientCore.Settings settings, Environment environment, Timers timers, Link main) {
    this.main = main;
    this.link = new Link(settings, environment, timers, this);
    this.requests = new Requests(link, timers, settings.timeout());
    this.watches = new Watches(link);
    this.handOvers = new HandOvers(link, timers, watches);
  }

  void open() {
    if (!isOpen) {
      isOpen = true;
      link.follow(main);
    }
  }

  void tick() {
    link.checkSilence(requests.maxSilence());
    requests.expire();
    handOvers.tick();
  }

  @Override
  public void connected() {
    watches.connected();
    handOvers.connected();
  }

  @Override
  public void disconnected() {
    requests.disconnected();
    handOvers.disconnected();
  }

  /** Only the first connection decides which store the client uses. */
  @Override
  public void storeReplaced() {
    if (isOpen) {
      link.drop(Connection.Fault.BROKEN, "the client uses another store now");
      link.follow(main);
      requests.storeReplaced();
      watches.storeReplaced();
    }
  }

  @Override
  public void pushed(Push message) {
    Optional<WatchEvent> event = Watches.eventOf(message);
    event.ifPresent(handOvers::receive);
    event.ifPresent(watches::receive);
  }

  /** The renewals of a waiter already show whether the replica has a quorum. */
  @Override
  public boolean isWatching() {
    return false;
  }
}
