package synod.tools.offline.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import synod.base.Bytes;
import synod.base.Level;
import synod.paxos.Ballot;
import synod.paxos.Batch;

/**
 * The slots after a state, from the logs of the stopped acceptors. This is phase 1 of Paxos for
 * somebody who reads the disks (Paxos Made Simple, 2.2): if the logs are those of a phase-1 quorum,
 * the batch at the highest ballot is the only one that can have been chosen. A slot without an
 * accepted batch was not chosen, so a no-op fills it.
 */
final class ChosenSlots {
  private final long applied;
  private final SortedMap<Long, Accepted> highest = new TreeMap<>();

  /** What an acceptor has accepted in a slot. */
  record Accepted(long slot, Ballot ballot, Batch batch) {}

  /** Begins after the state that has this slot. */
  ChosenSlots(long applied) {
    this.applied = applied;
  }

  void add(Accepted accepted) {
    if (accepted.slot() > applied) {
      highest.merge(
          accepted.slot(),
          accepted,
          (known, other) -> other.ballot().isAbove(known.ballot()) ? other : known);
    }
  }

  /** A batch of a log without levels, whose only time was the time of day. */
  static Batch batch(long time, Bytes commands) {
    return new Batch(Level.FIRST, time, time, commands);
  }

  /** The batches of all slots up to the last one that anybody has accepted. */
  List<Batch> batches() {
    List<Batch> batches = new ArrayList<>();
    long last = highest.isEmpty() ? applied : highest.lastKey();
    for (long slot = applied + 1; slot <= last; slot++) {
      Accepted accepted = highest.get(slot);
      batches.add(accepted == null ? batch(0, Bytes.EMPTY) : accepted.batch());
    }
    return batches;
  }
}
