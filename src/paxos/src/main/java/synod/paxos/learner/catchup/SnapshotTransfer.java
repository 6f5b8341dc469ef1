package synod.paxos.learner.catchup;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.base.Bytes;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.flow.Budget;
import synod.paxos.flow.LinkView;
import synod.paxos.flow.Progress;
import synod.paxos.learner.Learner;
import synod.paxos.learner.Snapshots;
import synod.paxos.learner.StateMachine;
import synod.paxos.time.LogClock;

/**
 * Receives a snapshot, at a replica that was away for longer than the log of its peers reaches
 * back.
 *
 * <p>The receiver pulls the pieces. It asks ahead as far as its {@link Budget} admits, and a piece
 * counts as delivered when the disk has taken it. The snapshot at the sender and the received
 * pieces survive a restart. When a sender is silent, the other replicas are asked for the same
 * snapshot in turn. In the end any other snapshot will do.
 */
final class SnapshotTransfer {
  private static final int PIECE_BYTES = SnapshotSender.PIECE_BYTES;

  /**
   * After this many unanswered requests per replica, the transfer is abandoned for another
   * snapshot.
   */
  private static final int MAX_UNANSWERED = 3;

  private final StateMachine machine;
  private final Learner.Settings settings;
  private final PeerRotation peers;
  private final LinkView links;
  private final LogClock.Source clock;

  /** The pieces that were asked for. A position is the offset of a piece. */
  private final Budget budget = new Budget(2 * PIECE_BYTES, Progress.MAX_BUDGET);

  /** The pieces that have arrived, and wait until the disk takes them. */
  private final Deque<Bytes> unwritten = new ArrayDeque<>();

  /** The replica that has sent the last piece. */
  private Optional<ReplicaId> source = Optional.empty();

  /** The replica that was last asked to begin or to resume. */
  private Optional<ReplicaId> asked = Optional.empty();

  /** The replicas that do not have the snapshot. */
  private final Set<ReplicaId> lacking = new TreeSet<>();

  private long now;
  private long lastPiece;
  private int unanswered;

  /** The end of the last piece that was asked for. */
  private long askedUpTo;

  SnapshotTransfer(CatchUpLearner.Host host, Learner.Settings settings) {
    this.machine = host.machine();
    this.links = host.tracker().links();
    this.clock = host.clock().source();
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
    boolean expected = isIncoming(piece.snapshot()) && piece.offset() == arrived();
    if (!expected || !isMissingPieces()) {
      return;
    }
    if (piece.bytes().size() == 0) {
      lacks(from, out);
      return;
    }
    unwritten.add(piece.bytes());
    source = Optional.of(from);
    lacking.clear();
    lastPiece = now;
    unanswered = 0;
    write();
    askAhead(from, piece.snapshot(), out);
  }

  /** The offset of the next piece. */
  private long arrived() {
    return snapshots().received() + unwritten.stream().mapToLong(Bytes::size).sum();
  }

  /** Gives the disk the pieces that have arrived, until it is busy. */
  private void write() {
    while (!unwritten.isEmpty()) {
      long offset = snapshots().received();
      snapshots().append(unwritten.element());
      if (snapshots().received() == offset) {
        return;
      }
      unwritten.remove();
      budget.delivered(offset, clock.elapsed());
    }
  }

  private void askAhead(ReplicaId from, Snapshot snapshot, Outbox out) {
    askedUpTo = Math.max(askedUpTo, arrived());
    while (askedUpTo < snapshot.bytes() && budget.admits(clock.elapsed())) {
      budget.sent(askedUpTo, PIECE_BYTES, clock.elapsed());
      out.send(from, new Message.FetchSnapshot(snapshot, askedUpTo));
      askedUpTo += PIECE_BYTES;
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
    if (!unwritten.isEmpty()) {
      lastPiece = now;
      write();
      source.ifPresent(sender -> askAhead(sender, incoming, out));
    } else if (isMissingPieces() && asked.filter(links::isReceiving).isPresent()) {
      lastPiece = now;
    }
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
    asked = Optional.of(from);
    askedUpTo = 0;
    budget.reset();
    snapshots()
        .incoming()
        .ifPresent(snapshot -> out.send(from, new Message.FetchSnapshot(snapshot, arrived())));
  }

  private void abandon(Outbox out) {
    snapshots().incoming().ifPresent(gone -> out.emit(new Event.SnapshotAbandoned(gone)));
    snapshots().abandon();
    unwritten.clear();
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
