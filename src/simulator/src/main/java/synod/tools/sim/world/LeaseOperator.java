package synod.tools.sim.world;

import java.util.List;
import synod.paxos.Epoch;

/**
 * An operator who turns leases on or off. A change may fail, so the operator tries one replica
 * after the other until the log has the wish, or the first phase of the run ends.
 */
public final class LeaseOperator {
  /** In microseconds. */
  private static final long RETRY = 100_000;

  private final World world;
  private boolean wantsLeases;
  private boolean isTrying;
  private int attempts;

  LeaseOperator(World world) {
    this.world = world;
  }

  public void turn(boolean on) {
    wantsLeases = on;
    if (!isTrying) {
      attempt();
    }
  }

  private void attempt() {
    isTrying = !world.isCalm() && world.epoch().leases() != wantsLeases;
    if (!isTrying) {
      return;
    }
    List<SimulatedReplica> informed =
        world.alive().stream().filter(one -> one.leader().isPresent() && one.votes()).toList();
    if (!informed.isEmpty() && !world.isChanging()) {
      SimulatedReplica at = informed.get(attempts++ % informed.size());
      Epoch now = at.epoch();
      Epoch next = now.next(now.level(), now.members(), now.quorums()).withLeases(wantsLeases);
      at.process().orElseThrow().change(next);
    }
    world.timeline().in(RETRY, this::attempt);
  }
}
