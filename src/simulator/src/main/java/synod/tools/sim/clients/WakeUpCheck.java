package synod.tools.sim.clients;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.base.Invariant;
import synod.commands.Database;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.ReplicaId;
import synod.tools.sim.world.Observer;
import synod.tools.sim.world.SimulatedReplica;
import synod.tools.sim.world.Timeline;

/**
 * I41: {@code SYNOD ACQUIRE ... BLOCK} does not end in vain if its replica has applied the
 * hand-over well before the timeout. The owner would get its lock with the next request, so no
 * other check sees a lost wake-up.
 */
final class WakeUpCheck implements Observer {
  private final Timeline timeline;
  private final Map<Grant, Seen> grants = new HashMap<>();

  /** A blocked request. The times are in microseconds. */
  record Wait(SimulatedReplica at, String owner, long sentAt, long timeoutAt) {}

  private record Grant(ReplicaId at, String owner) {}

  /** When a replica first had an owner's grant with this token. */
  private record Seen(long token, long at) {}

  WakeUpCheck(Timeline timeline) {
    this.timeline = timeline;
  }

  @Override
  public void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {
    at.state().reader().inspect(0, keys -> note(at, keys.key(Bytes.utf8(LockClients.KEY))));
  }

  private Optional<Seen> note(SimulatedReplica at, Database.Key lock) {
    return lock.string()
        .map(owner ->
            grants.merge(
                new Grant(at.self(), owner.utf8()),
                new Seen(lock.token(), timeline.now()),
                (old, now) -> old.token() >= now.token() ? old : now));
  }

  /** The wait has ended without the lock. Its owner had joined the queue at this version. */
  void checkInVain(Wait wait, long version) {
    Seen grant = grants.get(new Grant(wait.at().self(), wait.owner()));
    if (grant != null && grant.token() > version && wait.at().state().changes().isKnown(version)) {
      // The clock of the replica may be fast.
      long margin = (wait.timeoutAt() - wait.sentAt()) / 4;
      Invariant.check(
          grant.at() > wait.timeoutAt() - margin,
          "I41: %s is not woken at %s for the token %s",
          wait.owner(),
          wait.at().self(),
          grant.token());
    }
  }
}
