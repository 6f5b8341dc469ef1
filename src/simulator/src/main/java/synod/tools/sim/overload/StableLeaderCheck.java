package synod.tools.sim.overload;

import synod.base.Invariant;
import synod.paxos.Event;
import synod.tools.sim.saturation.LockHolder;
import synod.tools.sim.saturation.Testbed;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;

/** Holds a lock at the busy replica, and checks that the leadership does not move. */
final class StableLeaderCheck implements Observer {
  StableLeaderCheck(Testbed bed, int at) {
    bed.world().addObserver(this);
    new LockHolder(bed, at);
  }

  @Override
  public void happened(SimulatedReplica at, Event event) {
    Invariant.check(!(event instanceof Event.BallotMade), "I46: %s is a candidate", at.self());
  }
}
