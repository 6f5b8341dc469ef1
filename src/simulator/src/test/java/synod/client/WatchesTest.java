package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.base.Bytes;
import synod.tools.sim.machine.ClientMachine;
import synod.tools.sim.world.SimulatedReplica;

/** A watch continues at the right version. */
final class WatchesTest extends ClientFixture {
  private final WatchListener listener =
      new WatchListener() {
        @Override
        public void changed(String key, long version, Optional<Value> value) {
          events.add("set " + version);
        }

        @Override
        public void deleted(String key, long version) {
          events.add("gone " + version);
        }

        @Override
        public void lost(long version) {
          events.add("lost " + version);
        }
      };

  /** Returns the version. */
  private long set() {
    write("set", "k", "x");
    pass(200);
    return store().versions(List.of(Bytes.utf8("k"))).get(0);
  }

  private Watch watchAfterAGap() {
    long old = set();
    world.replicas().forEach(one -> one.state().forgetChanges());
    Watch watch = client.watch("k", old, listener);
    assertEquals(old, watch.version());
    pass(20);
    return watch;
  }

  @Test
  void goesOnAtTheNewestVersionIfItsOwnIsTooOld() {
    Watch watch = watchAfterAGap();
    long newest = store().tokenBound();
    local.resetConnections();
    pass(200);

    assertEquals(List.of("lost " + newest), events);
    assertEquals(newest, watch.version());
    assertEquals(
        List.of(true, false, true),
        sent("SYNOD WATCH").stream().map(request -> request.contains("FROM")).toList());
  }

  @Test
  void doesNotGoBackAtALaggingReplicaAfterItsVersionWasTooOld() {
    pass(20);
    SimulatedReplica first = local.connected().orElseThrow();
    lead(first.self().number());
    world.network().isolate(machine(first.self().number() % 3 + 1).self());
    client.put("k", "older").join();
    client.put("k", "newer").join();
    long version = client.get("k").join().orElseThrow().version();
    first.state().forgetChanges();
    refuse(request -> request.startsWith("SYNOD WATCH") && sent("SYNOD WATCH").size() == 2, "BUSY");

    client.watch("k", version, listener);
    pass(100);
    world.network().heal();
    pass(3_000);

    assertEquals(List.of("set " + version), events);
  }

  /** A replica that saw its peers exit cannot know that they serve, and keeps its clients. */
  @Test
  void leavesAReplicaWithoutAQuorum() {
    SynodClient watcher = local.newClient(ClientMachine.settingsFor(List.of(machine(3).self())));
    watcher.watch("k", listener);
    pass(200);
    List<SimulatedReplica> peers = List.of(machine(1), machine(2));
    peers.forEach(peer -> peer.kill("it restarts"));
    pass(1_000);
    world.network().isolate(machine(3).self());
    peers.forEach(SimulatedReplica::start);
    pass(15_000);
    events.clear();

    long version = client.compareAndSet("k", 0, "x").join().orElseThrow();
    pass(200);

    assertEquals(List.of("set " + version), events);
  }

  /** Another watch may have brought them, while this one still misses earlier ones. */
  @Test
  void ignoresChangesBeforeItsConfirmation() {
    long first = set();
    client.election("k", TIME_TO_LIVE).observe(leader -> {});
    pass(20);
    local.holdReplies();
    long second = set();

    client.watch("k", first, listener);
    local.heal();
    pass(200);

    assertEquals(List.of("set " + first, "set " + second), events);
  }

  @Test
  void seesAChangeWithTheVersionThatFollowsALoss() {
    long next = watchAfterAGap().version();
    write("del", "k");
    pass(200);

    assertEquals(List.of("lost " + next, "gone " + (next + 1)), events);
  }
}
