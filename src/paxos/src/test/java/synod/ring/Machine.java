package synod.ring;

import java.util.List;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;

/** Describes a machine whose links are all alike. Times are in ms. */
record Machine(long sync, long delay, long stall, long roundTrip, Figures.Loss loss) {
  static final Machine FAST = new Machine(1, 0, 0, 1, Figures.Loss.NONE);

  Machine withSync(long ms) {
    return new Machine(ms, delay, stall, roundTrip, loss);
  }

  Machine busyFor(long ms) {
    return new Machine(sync, ms, stall, roundTrip, loss);
  }

  Machine stalledFor(long ms) {
    return new Machine(sync, ms, ms, roundTrip, loss);
  }

  Machine withRoundTrip(long ms) {
    return new Machine(sync, delay, stall, ms, loss);
  }

  Machine losing(int perMille) {
    var lost = new Figures.Loss(perMille, perMille >= Figures.Loss.HIGH_PER_MILLE);
    return new Machine(sync, delay, stall, roundTrip, lost);
  }

  Figures figures(List<ReplicaId> peers) {
    return new Figures(
        true,
        1_000 * sync,
        new Figures.Loop(1_000 * delay, 1_000 * stall, 0),
        0,
        peers.stream().map(id -> new Figures.Peer(id, roundTrip, 0, 0, false, loss)).toList());
  }
}
