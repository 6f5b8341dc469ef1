package synod.server.general;

import java.util.function.Predicate;
import synod.base.Bytes;
import synod.base.Level;
import synod.commands.CommandError;
import synod.replica.api.ReplicatedStore;
import synod.server.call.Call;
import synod.server.call.Connection;
import synod.server.call.Connections;
import synod.server.call.StoreEvents;
import synod.store.keys.ClientOrders;
import synod.store.log.Command.OfClients;

/** Passes a {@code CLIENT KILL} through the log to the other replicas, and obeys theirs. */
public final class Kills implements StoreEvents.Listener {
  /** The state keeps the filters of the last kills. */
  private static final int MAX_BYTES = 4096;

  private final ReplicatedStore store;
  private final Connections connections;
  private final ClientOrders orders;
  private long obeyed;

  public Kills(ReplicatedStore store, Connections connections) {
    this.store = store;
    this.connections = connections;
    this.orders = new ClientOrders(name -> store.state().setting(name));
  }

  /** The earlier kills concern no connection of this server. */
  public void start() {
    obeyed = orders.kills();
  }

  /** Runs {@code then} once the other replicas have had time to obey. */
  void passOn(Call call, Runnable then) {
    if (store.level() < Level.CLIENT_ORDERS) {
      then.run();
    } else if (call.arguments().stream().mapToLong(Bytes::size).sum() + call.size() > MAX_BYTES) {
      throw CommandError.of("the filters are too long for the other replicas");
    } else {
      Pause.announce(store, new OfClients.Kill(store.self(), call.arguments()), call, then);
    }
  }

  /** A replica that has missed more kills than the state keeps closes all its connections. */
  @Override
  public void usersChanged() {
    long last = orders.kills();
    if (last - obeyed > ClientOrders.KEPT_KILLS) {
      close(each -> true);
    } else {
      for (long number = obeyed + 1; number <= last; number++) {
        OfClients.Kill kill = orders.kill(number);
        if (!kill.replica().equals(store.self())) {
          close(ClientFilters.ofOtherReplica(kill.request()));
        }
      }
    }
    obeyed = Math.max(obeyed, last);
  }

  @Override
  public void skipped() {
    usersChanged();
  }

  private void close(Predicate<Connection> isMeant) {
    connections.present().filter(isMeant).forEach(Connection::close);
  }
}
