package synod.benchmarks.stores;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import synod.benchmarks.Cluster;
import synod.benchmarks.Load;
import synod.benchmarks.Store;
import synod.benchmarks.Store.Driver;
import synod.benchmarks.Turn;
import synod.benchmarks.Workload;

/** The clients of a running store. They connect again if another server leads. */
final class Clients {
  private final Contender contender;
  private final Store store;
  private final Route route;
  private Driver driver;
  private int leader;
  private int leaderChanges;

  /** The servers that the clients use. */
  enum Route {
    LEADER("at the leader"),

    /** The leader comes last, so a lone client uses a follower. */
    SPREAD("spread");

    private final String title;

    Route(String title) {
      this.title = title;
    }

    private List<Integer> servers(int leader) {
      return this == LEADER
          ? List.of(leader)
          : IntStream.rangeClosed(1, Cluster.SIZE)
              .mapToObj(step -> (leader + step) % Cluster.SIZE)
              .toList();
    }
  }

  Clients(Contender contender, Store store, Route route) throws Exception {
    this.contender = contender;
    this.store = store;
    this.route = route;
    Driver scout = contender.connect(store, 1, Cluster.ALL);
    leader = store.cluster().await(scout::leader);
    scout.close();
    driver = connect();
  }

  private Driver connect() throws Exception {
    return contender.connect(store, Workload.PUT_256.clients, route.servers(leader));
  }

  Contender contender() {
    return contender;
  }

  Route route() {
    return route;
  }

  String title() {
    return contender.title() + ", " + route.title;
  }

  void fill() throws Exception {
    Contender.fill(driver);
  }

  Turn turn(Workload workload, Duration length) throws Exception {
    followLeader();
    return Load.turn(store.cluster(), driver, workload, length);
  }

  /** How often another server has led than before the previous turn. */
  int leaderChanges() throws Exception {
    followLeader();
    return leaderChanges;
  }

  private void followLeader() throws Exception {
    int now = store.cluster().await(driver::leader);
    if (now != leader) {
      leader = now;
      leaderChanges++;
      driver.close();
      driver = connect();
    }
  }

  void close() throws Exception {
    driver.close();
  }
}
