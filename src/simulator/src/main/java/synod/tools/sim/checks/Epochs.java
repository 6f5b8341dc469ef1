package synod.tools.sim.checks;

import java.util.Optional;
import java.util.TreeMap;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.Quorums;
import synod.tools.sim.script.WorldSettings;

/** The epochs that the log of a run has had so far. */
final class Epochs {
  private final TreeMap<Integer, Epoch> all = new TreeMap<>();

  Epochs(WorldSettings settings) {
    all.put(0, WorldSettings.epochOf(settings.members()));
  }

  /** A replica has applied this slot. Returns the epoch that begins after it, if it is new. */
  Optional<Epoch> applied(long slot, Batch batch) {
    if (!batch.endsEpoch()) {
      return Optional.empty();
    }
    Epoch next = Epoch.decode(batch.commands()).after(slot);
    return all.putIfAbsent(next.number(), next) == null ? Optional.of(next) : Optional.empty();
  }

  /** The quorums at this ballot. */
  Quorums quorums(Ballot ballot) {
    Epoch epoch = all.get(ballot.epoch());
    if (epoch == null) {
      throw new IllegalStateException("no replica has come to the epoch of ballot " + ballot);
    }
    return epoch.quorums();
  }

  /** Whether what this ballot has in the slot counts for nothing: its epoch ended before. */
  boolean isVoid(Ballot ballot, long slot) {
    Epoch next = all.get(ballot.epoch() + 1);
    return next != null && slot >= next.first();
  }
}
