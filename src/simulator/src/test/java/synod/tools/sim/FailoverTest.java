package synod.tools.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Event;
import synod.tools.sim.script.Script;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * What a change of the leader costs: round trips until it serves, and ms that the time of the log
 * loses. The manual has these figures. Replica 1 leads, and a message takes 10 ms.
 */
class FailoverTest {
  private static final long ROUND_TRIP_MS = 20;
  private static final long TICK_MS = 50;
  private static final long BEFORE_MS = 2_000;
  private static final String ALL_DOWN =
      "at 2100 kill 1; at 2100 kill 2; at 2100 kill 3;"
          + " at 62100 start 1; at 62100 start 2; at 62100 start 3; run 66000";

  @Test
  void withoutOpenSlotsALeaderServesAfterOneRoundTripAndTheElectionIsCounted() {
    Costs costs = run("at 2130 kill 1; run 6000");

    assertEquals(1, costs.roundTrips());
    assertTrue(costs.ledAt - 2_130 > 500);
    assertTrue(costs.lostMs() <= 2 * ROUND_TRIP_MS + TICK_MS, costs::toString);
  }

  @Test
  void openSlotsTakeOneMoreRoundTripAndTheElectionIsLost() {
    Costs costs = run("at 2100 put 1 k w; at 2105 kill 1; run 6000");

    assertEquals(2, costs.roundTrips());
    assertEquals(costs.ledAt - 2_100, costs.lostMs(), 2 * ROUND_TRIP_MS);
  }

  @Test
  void aMinuteWithoutAQuorumLosesFourSeconds() {
    Costs costs =
        run("at 2100 isolate 1; at 2100 isolate 2; at 2101 put 1 k w; at 62100 heal; run 70000");

    assertTrue(costs.lostMs() <= 4_000 + 2 * ROUND_TRIP_MS, costs::toString);
  }

  @Test
  void aMinuteOfDowntimeLosesFourSeconds() {
    assertEquals(4_000, run(ALL_DOWN).lostMs(), 2 * ROUND_TRIP_MS);
  }

  @Test
  void allDowntimeIsLostIfTheWallClocksDisagree() {
    Costs costs = run("at 0 wall-clock 2 3600000; at 0 wall-clock 3 7200000; " + ALL_DOWN);

    assertTrue(costs.lostMs() >= 60_000, costs::toString);
  }

  private static Costs run(String actions) {
    List<String> lines = new ArrayList<>();
    lines.add("world seed=1 replicas=3 phase1=2 phase2=2 clients=0 delay=10000 jitter=0 sync=100");
    lines.addAll(List.of("at 1000 take-over 1", "at 1900 put 1 k v"));
    lines.addAll(List.of(actions.split("; ")));
    Costs costs = new Costs();

    Simulation.Result result = new Simulation(Script.parse(lines), List.of(costs)).go();

    assertEquals(Optional.empty(), result.failure());
    assertTrue(costs.ledAt > 0, "no new leader");
    return costs;
  }

  /** Watches the first leader that serves after {@link #BEFORE_MS}. */
  private static final class Costs implements Observer {
    private Optional<World> world = Optional.empty();
    private long recoveredAt;
    private long ledAt;

    /** Real time less that of the log, when a slot was last applied for the first time. */
    private long lag;

    private long lagBefore;
    private long lagAfter;
    private long lastSlot;

    @Override
    public void worldStarts(World started) {
      world = Optional.of(started);
    }

    private long now() {
      return world.orElseThrow().timeline().now() / 1_000;
    }

    @Override
    public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
      if (slot > lastSlot) {
        lastSlot = slot;
        lag = now() - at.state().logTime().time();
        lagBefore = now() <= BEFORE_MS ? lag : lagBefore;
      }
    }

    @Override
    public void happened(SimulatedReplica at, Event event) {
      if (now() <= BEFORE_MS || ledAt > 0) {
        return;
      }
      if (event instanceof Event.Recovered) {
        recoveredAt = now();
      } else if (event instanceof Event.Led) {
        ledAt = now();
        lagAfter = lag;
      }
    }

    /** From the end of phase 1. */
    long roundTrips() {
      return Math.round((double) (ledAt - recoveredAt) / ROUND_TRIP_MS);
    }

    long lostMs() {
      return lagAfter - lagBefore;
    }

    @Override
    public String toString() {
      return roundTrips() + " round trips, " + lostMs() + " ms lost";
    }
  }
}
