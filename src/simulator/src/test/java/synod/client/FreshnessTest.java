package synod.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.tools.sim.world.SimulatedReplica;

/** An idle client knows within 3 s that it is not connected, and that its map is not current. */
final class FreshnessTest extends ClientFixture {
  private static final long MAX_AGE_MS = 3_000;

  private final List<Boolean> connected = new ArrayList<>();
  private ConnectionWatch connection;
  private LiveMap map;

  /** The events are the map's calls, each with the value that the map has at that moment. */
  private void follow() {
    write("SET", "k", "old");
    connection = client.watchConnection(connected::add);
    map = client.liveMap("k").join();
    assertTrue(map.isCurrent());
    map.onCurrentChange(
        isCurrent -> events.add(isCurrent ? map.get("k").orElseThrow().text() : "stale"));
    pass(1_500);
  }

  private SimulatedReplica own() {
    return local.connected().orElseThrow();
  }

  @Test
  void nothingChangesWithoutAFault() {
    follow();
    pass(30_000);

    assertEquals(List.of(true), connected);
    assertEquals(List.of("old"), events);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void nothingChangesIfOneReplicaDiesEvenTheLeaderThatTheClientUses(int id) {
    follow();
    lead(own().self().number());

    machine(id).kill("it crashes");
    pass(10_000);

    assertEquals(List.of(true), connected);
    assertEquals(List.of("old"), events);
    machine(id).start(); // the fixture checks its replica at the end
    pass(1_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hangs", "is cut off"})
  void bothEndIfTheOnlyReplicaInReach(String fault) {
    follow();
    SimulatedReplica own = own();
    lead(own.self().number());
    local.cutOff(world.replicas().stream().filter(one -> !one.equals(own)).toList());

    if (fault.equals("hangs")) {
      own.pause(10_000_000);
    } else {
      world.network().isolate(own.self());
    }
    pass(MAX_AGE_MS + 1);

    assertFalse(connection.isConnected() || map.isCurrent());
    assertEquals(List.of(true, false), connected);
    assertEquals(List.of("old", "stale"), events);
    pass(6_000);
    assertEquals(List.of(true, false), connected);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMapIsCurrentAgainOnlyWhenItHasCaughtUp(boolean hasGap) {
    follow();
    local.cutOff(world.replicas());
    write("SET", "k", "new");
    pass(5_000);
    if (hasGap) {
      world.replicas().forEach(one -> one.state().forgetChanges());
    }

    local.resetConnections();
    local.heal();
    pass(TIMEOUT.toMillis());

    assertEquals(List.of(true, false, true), connected);
    assertEquals(List.of("old", "stale", "new"), events);
  }

  @Test
  void aMapThatCannotReloadIsNotCurrentThoughTheClientIsConnected() {
    follow();
    refuse(request -> request.matches("SYNOD (WATCH|ENTRIES).*"), "NOPERM no");

    local.resetConnections();
    pass(MAX_AGE_MS + 1);

    assertEquals(List.of(true), connected);
    assertEquals(List.of("old", "stale"), events);
  }

  @Test
  void aProbeDoesNotCountIfTheReplicaHoldsBackChanges() {
    follow();

    refuse(request -> request.equals("PING"), "BUSY some changes are not sent yet");
    pass(MAX_AGE_MS + 1);

    assertEquals(List.of("old", "stale"), events);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothHaveEndedAtTheFirstMomentAfterAPauseOrASleep(boolean sleeps) {
    follow();
    local.cutOff(world.replicas());

    if (sleeps) {
      local.sleep(MAX_AGE_MS);
    } else {
      local.pause(MAX_AGE_MS);
    }
    pass(MAX_AGE_MS);

    assertFalse(connection.isConnected() || map.isCurrent());
    pass(100);
    assertEquals(List.of(true, false), connected);
    assertEquals(List.of("old", "stale"), events);
  }

  @Test
  void aClientThatNeverConnectsIsToldSo() {
    local.cutOff(world.replicas());
    client.watchConnection(connected::add);

    pass(MAX_AGE_MS + 10);

    assertEquals(List.of(false), connected);
  }

  @Test
  void bothEndWithTheClient() {
    follow();

    client.close();
    pass(10);

    assertEquals(List.of(true, false), connected);
    assertEquals(List.of("old", "stale"), events);
  }

  @Test
  void aUserThatMayNotProbeIsWarnedOnce() {
    refuse(request -> request.contains("READY"), "NOPERM no permissions for 'synod|ready'");
    LiveMap unconfirmed = client.liveMap("k").join();

    pass(70_000);

    assertFalse(unconfirmed.isCurrent());
    assertEquals(1, local.warnings().size(), local.warnings()::toString);
  }

  @Test
  void theProbesEndWithTheLastFollower() {
    follow();
    connection.close();
    map.close();
    pass(10);
    int probes = sent("READY").size();

    pass(5_000);

    assertEquals(probes, sent("READY").size());
    assertEquals(List.of(true), connected);
    assertEquals(List.of("old", "stale"), events);
  }
}
