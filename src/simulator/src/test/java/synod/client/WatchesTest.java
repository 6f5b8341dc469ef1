package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
    long newest = store().tokenBound() + 1;
    local.resetConnections();
    pass(200);

    assertEquals(List.of("lost " + newest), events);
    assertEquals(newest, watch.version());
    assertEquals(
        List.of(true, false, true),
        sent("SYNOD WATCH").stream().map(request -> request.contains("FROM")).toList());
  }

  @Test
  void reportsAGapAndGoesOnIfItsVersionIsOfAnotherStore() {
    client.watch("k", set() + 1_000_000, listener);
    pass(200);
    long next = store().tokenBound() + 1;

    long written = set();

    assertEquals(List.of("lost " + next, "set " + written), events);
    assertEquals(2, sent("SYNOD WATCH").size());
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
    pass(400);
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

    assertEquals(List.of("lost " + next, "gone " + next), events);
  }

  // ---------------------------------------------------------------- the beginning

  /** A client whose first connection needs longer than a write of another client. */
  private SynodClient slowToConnect() {
    ClientMachine slow = newMachine();
    slow.pause(500);
    return slow.newClient(clientSettings());
  }

  private long nowMs() {
    return world.timeline().now() / 1_000;
  }

  @Test
  void reportsAWriteThatBeginsAfterItHasReturned() {
    long past = set();
    SynodClient watcher = slowToConnect();
    watcher.watch("k", past + 1, listener);
    watcher.watch("k", listener);

    long version = set();
    pass(1_000);

    assertEquals(List.of("set " + version, "set " + version), events);
  }

  @Test
  void anObserverLearnsOfALeaderThatCampaignsAfterItHasReturned() {
    slowToConnect().election("e", TIME_TO_LIVE).observe(leader -> events.add(leader.orElse("-")));

    client.election("e", TIME_TO_LIVE).campaign("first").join();
    pass(1_000);

    assertEquals(List.of("first"), events);
  }

  @Test
  void aLiveMapGetsAWriteThatBeginsAfterItIsOpen() {
    LiveMap map = slowToConnect().liveMap("k").join();

    long version = set();

    assertEquals(version, map.get("k").orElseThrow().version());
  }

  @Test
  void beginsWithoutALossAfterItsFirstConnectionHasBroken() {
    pass(200);
    refuse(request -> request.contains("WATCH") && sent("SYNOD WATCH").size() == 1, "BUSY");
    client.watch("k", listener);

    long version = set();

    assertEquals(List.of("set " + version), events);
  }

  @Test
  void beginsInAListenerAndInAContinuation() {
    CompletableFuture<Watch> ofListener = new CompletableFuture<>();
    client
        .election("e", TIME_TO_LIVE)
        .observe(leader -> ofListener.complete(client.watch("k", listener)));
    var ofContinuation = client.put("e", "x").thenApply(done -> client.watch("k", listener));
    pass(100);
    assertTrue(ofListener.isDone() && ofContinuation.isDone());

    long version = set();

    assertEquals(List.of("set " + version, "set " + version), events);
  }

  @Test
  void returnsAfterTheTimeoutIfTheReplicasAreSilentAndThenReportsALoss() {
    pass(200);
    local.cutOff(world.replicas());
    long began = nowMs();
    Watch watch = client.watch("k", listener);
    assertEquals(TIMEOUT.toMillis(), nowMs() - began, 100);
    long missed = set();

    local.heal();
    pass(6_000);

    assertEquals(List.of("lost " + watch.version()), events);
    assertTrue(watch.version() > missed);
  }

  @Test
  void returnsSoonIfAllReplicasAreDownAndThenReportsALoss() {
    world.replicas().forEach(one -> one.kill("it restarts"));
    long began = nowMs();
    for (int i = 0; i < 100; i++) {
      client.watch("other" + i, listener).close();
    }
    Watch watch = client.watch("k", listener);
    assertTrue(nowMs() - began < 1_000);

    world.replicas().forEach(SimulatedReplica::start);
    pass(6_000);

    assertEquals(List.of("lost " + watch.version()), events);
  }

  @Test
  void anInterruptEndsTheWaitAndStaysSet() {
    pass(200);
    local.cutOff(world.replicas());
    local.start(() -> {
      Thread.currentThread().interrupt();
      client.watch("k", listener);
      events.add("interrupted " + Thread.interrupted());
    });
    pass(100);
    assertEquals(List.of("interrupted true"), events);

    local.heal();
    pass(6_000);

    assertTrue(events.get(1).startsWith("lost"));
  }

  @Test
  void waitsNeitherForARefusalNorForAClosedClient() {
    refuse(request -> request.startsWith("SYNOD WATCH"), "NOPERM no");
    long began = nowMs();
    client.watch("k", listener);
    local.cutOff(world.replicas());
    local.start(() -> events.add("returned " + client.watch("k", listener).version()));
    pass(100);

    client.close();
    client.watch("k", listener);
    pass(100);

    assertEquals(List.of("returned 0"), events);
    assertTrue(nowMs() - began < 2_000);
  }
}
