package synod.paxos.learner.catchup;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.paxos.Event;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.learner.Learner;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.StateMachine;
import synod.paxos.learner.catchup.CatchUpLearner.PeerRotation;

/**
 * Transfers a snapshot from a replica whose log is truncated to one that was away for longer than
 * the log reaches back. This class implements both the sender and the receiver.
 *
 * <p>The receiver pulls the pieces. It asks ahead for as many as have arrived in a tenth of {@code
 * fetchMs}, so a fast link stays busy, and heartbeats do not wait on a slow one. The snapshot at
 * the sender and the received pieces survive a restart. When a sender is silent, the other replicas
 * are asked for the same snapshot in turn. In the end any other snapshot will do.
 */
final class SnapshotTransfer {
  /** Bytes in a piece. */
  static final int PIECE_BYTES = 128 * 1024;

  /** The most pieces that are in flight at once. */
  static final int MAX_AHEAD = 16;

  private static final int PERIODS_PER_FETCH = 10;

  /**
   * After this many unanswered requests per replica, the transfer is abandoned for another
   * snapshot.
   */
  private static final int MAX_UNANSWERED = 3;

  /**
   * If no snapshot comes of a request to make one, it is repeated after this many times {@code
   * fetchMs}. The disk may have had no space for it.
   */
  private static final int PAUSE = 20;

  private final JournalView journal;
  private final StateMachine machine;
  private final Learner.Settings settings;
  private final PeerRotation peers;

  /** The replica that has sent the last piece. */
  private Optional<ReplicaId> source = Optional.empty();

  /** The replicas that do not have the snapshot. */
  private final Set<ReplicaId> lacking = new TreeSet<>();

  private long now;
  private long lastPiece;
  private int unanswered;

  /** The end of the last piece that was asked for. */
  private long askedUpTo;

  /** The pieces that have arrived since {@link #periodBegan}. */
  private int piecesInPeriod;

  private long periodBegan;

  /** The newest snapshot at the last request to make one, and the time of that request. */
  private Optional<Snapshot> outdated = Optional.empty();

  private long demandedAt = Long.MIN_VALUE / 2;

  SnapshotTransfer(JournalView journal, StateMachine machine, Learner.Settings settings) {
    this.journal = journal;
    this.machine = machine;
    this.settings = settings;
    this.peers = new PeerRotation(settings.replicas());
  }

  void start(long time, Outbox out) {
    now = time;
    lastPiece = time;
    snapshots()
        .incoming()
        .ifPresent(
            snapshot -> out.emit(new Event.SnapshotResumed(snapshot, snapshots().received())));
  }

  // ---------------------------------------------------------------- the sender

  /**
   * Offers a snapshot to a replica that asked for slots that are truncated here. The snapshot must
   * leave no gap before the log, which {@link LogRetention} keeps as it is until such a snapshot
   * has been made.
   *
   * @return the snapshot that was offered; empty while it is being made
   */
  Optional<Snapshot> offer(ReplicaId to, Outbox out) {
    Optional<Snapshot> newest = snapshots().newest();
    Optional<Snapshot> offered = newest.filter(made -> made.slot() >= journal.truncated());
    offered.ifPresentOrElse(
        snapshot -> out.send(to, new Message.SnapshotOffer(snapshot)), () -> demand(newest));
    return offered;
  }

  private void demand(Optional<Snapshot> newest) {
    if (!newest.equals(outdated) || now - demandedAt >= PAUSE * settings.fetchMs()) {
      outdated = newest;
      demandedAt = now;
      snapshots().make();
    }
  }

  /**
   * Sends the requested piece of a snapshot, or an empty piece if this replica does not have the
   * snapshot. Returns whether it has the snapshot.
   */
  boolean serve(ReplicaId to, Message.FetchSnapshot fetch, Outbox out) {
    Snapshots here = snapshots();
    out.sendRead(to, () -> Optional.of(piece(here, fetch)));
    return here.has(fetch.snapshot());
  }

  private static Message piece(Snapshots from, Message.FetchSnapshot fetch) {
    Optional<Bytes> bytes = from.read(fetch.snapshot(), fetch.offset(), PIECE_BYTES);
    return new Message.SnapshotPiece(fetch.snapshot(), fetch.offset(), bytes.orElse(Bytes.EMPTY));
  }

  // ---------------------------------------------------------------- the receiver

  /** The replica that has sent the last piece. */
  Optional<ReplicaId> source() {
    return source;
  }

  /** Whether a snapshot is being received, so that no slots have to be fetched. */
  boolean isInProgress() {
    return snapshots().incoming().isPresent();
  }

  void offered(ReplicaId from, Message.SnapshotOffer offer, Outbox out) {
    if (offer.snapshot().slot() <= machine.applied() || !isWanted(offer.snapshot())) {
      return;
    }
    if (!isInProgress()) {
      snapshots().receive(offer.snapshot());
      out.emit(new Event.SnapshotBegun(offer.snapshot(), from));
    }
    ask(from, out);
  }

  void piece(ReplicaId from, Message.SnapshotPiece piece, Outbox out) {
    boolean expected = isIncoming(piece.snapshot()) && piece.offset() == snapshots().received();
    if (!expected || !isMissingPieces()) {
      return;
    }
    if (piece.bytes().size() == 0) {
      lacks(from, out);
      return;
    }
    long before = snapshots().received();
    snapshots().append(piece.bytes());
    source = Optional.of(from);
    lacking.clear();
    lastPiece = now;
    unanswered = 0;
    if (snapshots().received() == before) {
      // While the disk is busy a piece is dropped. The next tick asks for it again.
      lastPiece = now - settings.fetchMs();
    } else if (isMissingPieces()) {
      askAhead(from, piece.snapshot(), out);
    }
  }

  private void askAhead(ReplicaId from, Snapshot snapshot, Outbox out) {
    if (now - periodBegan >= settings.fetchMs() / PERIODS_PER_FETCH) {
      periodBegan = now;
      piecesInPeriod = 0;
    }
    piecesInPeriod = Math.min(MAX_AHEAD, piecesInPeriod + 1);
    long received = snapshots().received();
    long end = Math.min(snapshot.bytes(), received + (long) piecesInPeriod * PIECE_BYTES);
    for (askedUpTo = Math.max(askedUpTo, received); askedUpTo < end; askedUpTo += PIECE_BYTES) {
      out.send(from, new Message.FetchSnapshot(snapshot, askedUpTo));
    }
  }

  /**
   * Records that the peer does not have the snapshot. The next replica is asked at once. The
   * transfer ends if no replica has the snapshot.
   */
  private void lacks(ReplicaId peer, Outbox out) {
    source = source.filter(sender -> !sender.equals(peer));
    if (lacking.add(peer)) {
      lastPiece = now - settings.fetchMs();
    }
    if (lacking.size() >= peers.size() - 1) {
      abandon(out);
    }
  }

  /** Advances the incoming transfer, if any. Returns whether the state has been replaced. */
  boolean tick(long time, Outbox out) {
    now = time;
    Optional<Snapshot> incoming = snapshots().incoming();
    return incoming.isPresent() && tick(incoming.get(), out);
  }

  private boolean tick(Snapshot incoming, Outbox out) {
    Snapshots.Stage stage = snapshots().stage();
    if (incoming.slot() <= machine.applied()) {
      abandon(out);
    } else if (stage == Snapshots.Stage.SOUND && machine.load()) {
      machine.install();
      out.install(machine.applied());
      out.emit(new Event.SnapshotInstalled(incoming.slot(), incoming.bytes()));
      return true;
    } else if (stage == Snapshots.Stage.DAMAGED) {
      out.emit(new Event.SnapshotDamaged(incoming));
      abandon(out);
    } else if (now - lastPiece >= settings.fetchMs()) {
      askAgain(stage, out);
    }
    return false;
  }

  /**
   * Repeats the request even after all pieces have arrived, because the sender retains its log only
   * while the receiver keeps asking.
   */
  private void askAgain(Snapshots.Stage stage, Outbox out) {
    if (stage == Snapshots.Stage.RECEIVING) {
      askAgain(out);
    } else {
      lastPiece = now;
      // After a restart nothing tells which replica was the sender.
      ask(source.orElseGet(() -> peers.next(out.self())), out);
    }
  }

  private void askAgain(Outbox out) {
    unanswered++;
    lastPiece = now;
    // If only the silent sender has this snapshot, starting another one is faster than waiting.
    boolean isLost = !lacking.isEmpty() && lacking.size() >= peers.size() - 2;
    if (unanswered > (isLost ? MAX_UNANSWERED : MAX_UNANSWERED * peers.size())) {
      abandon(out);
    } else {
      ask(
          source.filter(s -> unanswered < MAX_UNANSWERED).orElseGet(() -> peers.next(out.self())),
          out);
    }
  }

  private void ask(ReplicaId from, Outbox out) {
    askedUpTo = 0;
    snapshots()
        .incoming()
        .ifPresent(
            snapshot ->
                out.send(from, new Message.FetchSnapshot(snapshot, snapshots().received())));
  }

  private void abandon(Outbox out) {
    snapshots().incoming().ifPresent(gone -> out.emit(new Event.SnapshotAbandoned(gone)));
    snapshots().abandon();
    lacking.clear();
    source = Optional.empty();
    unanswered = 0;
  }

  private boolean isIncoming(Snapshot snapshot) {
    return snapshots().incoming().equals(Optional.of(snapshot));
  }

  private boolean isMissingPieces() {
    return snapshots().stage() == Snapshots.Stage.RECEIVING;
  }

  /**
   * Returns whether to accept an offer: if no transfer is in progress, or if that of this snapshot
   * has stalled. A second snapshot is refused while one is being received, however slowly. Each
   * replica offers its own, and the pieces of one are of no use for another.
   */
  private boolean isWanted(Snapshot snapshot) {
    boolean stuck = isIncoming(snapshot) && unanswered > 0;
    return stuck || !isInProgress();
  }

  private Snapshots snapshots() {
    return machine.snapshots();
  }
}
