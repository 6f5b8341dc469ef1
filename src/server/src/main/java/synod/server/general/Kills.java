package synod.server.general;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.List;
import java.util.function.BooleanSupplier;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandError;
import synod.gateway.Confirmation;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.StoreEvents;
import synod.store.events.SlotEvents;
import synod.store.keys.ClientOrders;
import synod.store.log.Command.OfClients;
import synod.store.log.Outcome;
import synod.transport.Clock;

/**
 * Passes a {@code CLIENT KILL} through the log to the other replicas, and obeys theirs.
 *
 * <p>A replica may apply a kill long after it was sent, and closes only connections that are older
 * than the kill. It takes the kill's age from the time of the log, which never runs ahead. So an
 * older connection is never spared.
 */
public final class Kills implements StoreEvents.Listener {
  /** The state keeps the filters of the last kills. */
  private static final int MAX_BYTES = 4096;

  private final ReplicatedStore store;
  private final BooleanSupplier lacksQuorum;
  private final Clock clock;
  private final Connections connections;
  private final ClientOrders orders;
  private long obeyed;

  public Kills(
      ReplicatedStore store, BooleanSupplier lacksQuorum, Clock clock, Connections connections) {
    this.store = store;
    this.lacksQuorum = lacksQuorum;
    this.clock = clock;
    this.connections = connections;
    this.orders = new ClientOrders(name -> store.state().setting(name));
  }

  /** The earlier kills concern no connection of this server. */
  public void start() {
    obeyed = orders.kills();
  }

  /**
   * Runs {@code then} once the other replicas have had time to obey.
   *
   * @param closeOwn runs just before the reply, also before an error. A client that was closed
   *     earlier could connect to another replica, and be closed again by the same kill
   */
  void passOn(Call call, Runnable closeOwn, Runnable then) {
    if (call.arguments().stream().mapToLong(Bytes::size).sum() + call.size() > MAX_BYTES) {
      throw CommandError.of("the filters are too long for the other replicas");
    }
    if (lacksQuorum.getAsBoolean()) {
      closeOwn.run();
    } else {
      call.continueWith(reply -> {
        closeOwn.run();
        call.answer(reply);
      });
    }
    long waitedMs =
        store.level() < Level.DATED_KILLS
            ? 0
            : NANOSECONDS.toMillis(clock.now() - call.arrivedAt());
    Pause.announce(store, new OfClients.Kill(store.self(), call.arguments(), waitedMs), call, then);
  }

  @Override
  public void killed(SlotEvents.Kill kill) {
    if (kill.number() > obeyed && !kill.replica().equals(store.self())) {
      List<Connection> found =
          connections.present().filter(ClientFilters.ofOtherReplica(kill.request())).toList();
      if (!found.isEmpty()) {
        // The first read waits for the rest of a catch-up, so the time that it tells may be old.
        store.read(caughtUp -> store.read(confirmed -> closeOlder(found, kill, confirmed)));
      }
    }
    obeyed = Math.max(obeyed, kill.number());
  }

  private void closeOlder(List<Connection> found, SlotEvents.Kill kill, Outcome ofRead) {
    long time = Math.max(Confirmation.timeOf(ofRead), store.state().time());
    long ageMs = Math.max(0, time - kill.sentAt() - 1); // both times are whole milliseconds
    long sentAt = clock.now() - MILLISECONDS.toNanos(ageMs);
    List<Connection> older =
        found.stream().filter(each -> each.client().connectedAt() - sentAt <= 0).toList();
    // The gateway calls back, and no code of a connection may run within it.
    older.forEach(each -> each.loop().post(each::close));
  }

  @Override
  public void skipped() {
    long last = orders.kills();
    for (long n = Math.max(obeyed, last - ClientOrders.KEPT_KILLS) + 1; n <= last; n++) {
      killed(orders.kill(n, store.state().time()));
    }
  }

  /** The queue of events drops no kill. */
  @Override
  public void overflowed() {}
}
