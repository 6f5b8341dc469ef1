package synod.tools.sim.checks;

import java.util.List;
import java.util.TreeMap;
import synod.base.Invariant;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.log.Outcome;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.World;

/**
 * I10 at the moment at which a wrong lease shows. As soon as any replica has applied a slot,
 * clients can read its effect there. So a read that begins then at a former leader must see the
 * slot too. Ordinary clients seldom hit these few ms.
 */
public final class FormerLeaderCheck implements Observer {
  /** In microseconds: much longer than a lease. */
  private static final long RECENT = 500_000;

  private final World world;

  /** When each replica has last received an answer that grants a lease. */
  private final TreeMap<ReplicaId, Long> granted = new TreeMap<>();

  private long lastApplied;

  public FormerLeaderCheck(World world) {
    this.world = world;
  }

  @Override
  public void received(SimulatedReplica at, Envelope<?> envelope, long number) {
    Message message = envelope.message();
    if (message instanceof Message.Accepted || message instanceof Message.Confirmed) {
      granted.put(at.self(), world.timeline().now());
    }
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    if (slot <= lastApplied) {
      return;
    }
    lastApplied = slot;
    granted.values().removeIf(time -> world.timeline().now() - time > RECENT);
    for (ReplicaId leader : granted.keySet()) {
      if (!leader.equals(at.self())) {
        world.timeline().in(1, () -> read(world.replica(leader), slot));
      }
    }
  }

  private void read(SimulatedReplica at, long slot) {
    if (at.isUp()) {
      at.read(outcome ->
          Invariant.check(
              !(outcome instanceof Outcome.Done) || at.state().applied() >= slot,
              "I10: %s serves a read at slot %s after another replica has applied slot %s",
              at.self(),
              at.state().applied(),
              slot));
    }
  }
}
