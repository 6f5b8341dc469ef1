package synod.paxos.learner.catchup;

import java.util.Optional;
import synod.base.Bytes;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.StateMachine;

/** Offers snapshots to peers that need truncated slots, and serves the pieces that they ask for. */
final class SnapshotSender {
  /** Bytes in a piece. */
  static final int PIECE_BYTES = 128 * 1024;

  /**
   * If no snapshot comes of a request to make one, it is repeated after this many times {@code
   * fetchMs}. The disk may have had no space for it.
   */
  private static final int PAUSE = 20;

  private final JournalView journal;
  private final StateMachine machine;
  private final long fetchMs;

  /** The newest snapshot at the last request to make one, and the time of that request. */
  private Optional<Snapshot> outdated = Optional.empty();

  private long demandedAt = Long.MIN_VALUE / 2;

  SnapshotSender(JournalView journal, StateMachine machine, long fetchMs) {
    this.journal = journal;
    this.machine = machine;
    this.fetchMs = fetchMs;
  }

  /**
   * Offers a snapshot to a replica that asked for slots that are truncated here. The snapshot must
   * leave no gap before the log, which {@link LogRetention} keeps as it is until such a snapshot
   * has been made.
   *
   * @return the snapshot that was offered; empty while it is being made
   */
  Optional<Snapshot> offer(ReplicaId to, long now, Outbox out) {
    Optional<Snapshot> newest = machine.snapshots().newest();
    Optional<Snapshot> offered = newest.filter(made -> made.slot() >= journal.truncated());
    offered.ifPresentOrElse(
        snapshot -> out.send(to, new Message.SnapshotOffer(snapshot)), () -> demand(newest, now));
    return offered;
  }

  private void demand(Optional<Snapshot> newest, long now) {
    if (!newest.equals(outdated) || now - demandedAt >= PAUSE * fetchMs) {
      outdated = newest;
      demandedAt = now;
      machine.snapshots().make();
    }
  }

  /** Sends the requested piece, or an empty piece if this replica does not have the snapshot. */
  void serve(ReplicaId to, Message.FetchSnapshot fetch, Outbox out) {
    Snapshots here = machine.snapshots();
    out.sendRead(to, () -> Optional.of(piece(here, fetch)));
  }

  private static Message piece(Snapshots from, Message.FetchSnapshot fetch) {
    Optional<Bytes> bytes = from.read(fetch.snapshot(), fetch.offset(), PIECE_BYTES);
    return new Message.SnapshotPiece(fetch.snapshot(), fetch.offset(), bytes.orElse(Bytes.EMPTY));
  }
}
