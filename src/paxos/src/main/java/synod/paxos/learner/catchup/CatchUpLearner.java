package synod.paxos.learner.catchup;

import java.util.List;
import java.util.Optional;
import synod.paxos.Batch;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.learner.Learner;
import synod.paxos.learner.StateMachine;
import synod.paxos.time.LogClock;

/**
 * A learner that catches up. It fetches the slots that it has missed from a peer, and serves the
 * slots that a peer has missed ({@link LogPieces}). Where the log is truncated, a snapshot takes
 * the place of slots ({@link SnapshotTransfer}).
 *
 * <p>A snapshot replaces the state only by a later one (I7).
 */
public final class CatchUpLearner implements Role<Message.ToLearner> {
  /** A learner that lags by more than this many windows is behind. */
  static final int MANY_WINDOWS = 64;

  /** The log keeps slots for a silent peer for this many times {@code fetchMs}. */
  private static final int RETENTION_FACTOR = 60;

  /** A fetch from a peer that is ahead times out after {@code fetchMs} divided by this number. */
  private static final int ANSWERS_PER_FETCH = 4;

  private final JournalView journal;
  private final StateMachine machine;
  private final Learner.Settings settings;
  private final Learner learner;
  private final LogPieces pieces;
  private final SnapshotTransfer transfer;
  private final LogRetention retention;
  private final PeerRotation peers;

  /** The peer that has sent missing slots or a snapshot last, and when. */
  private Optional<ReplicaId> helper = Optional.empty();

  private long lastHelp;

  /** The time at which the last fetch from a peer that is ahead times out. */
  private long answerDue = Long.MIN_VALUE;

  private Optional<PeerRotation> contacts = Optional.empty();

  private long now;
  private long lastFetch;

  /**
   * The last large slot that was applied. Fetches of it are ignored until {@link #largeUntil},
   * because its accept may still be in flight.
   */
  private long largeSlot;

  private long largeUntil;
  private long appliedAtTick;

  private long reported = -1;
  private long lastReport;
  private boolean reportedBehind;

  public CatchUpLearner(
      JournalView journal, StateMachine machine, LogClock clock, Learner.Settings settings) {
    this.journal = journal;
    this.machine = machine;
    this.settings = settings;
    this.pieces = new LogPieces(journal, settings);
    this.transfer = new SnapshotTransfer(journal, machine, settings);
    this.retention = new LogRetention(journal, machine, settings.retain());
    this.learner = new Learner(machine, clock, settings, this::applied);
    this.peers = new PeerRotation(settings.replicas());
  }

  /**
   * Sets the replicas outside its epoch that the learner also asks while it hears no leader. That
   * epoch may be long over, and all its members gone.
   */
  public void addContacts(List<ReplicaId> replicas) {
    contacts = replicas.isEmpty() ? Optional.empty() : Optional.of(new PeerRotation(replicas));
  }

  @Override
  public void start(long time, Outbox out) {
    now = time;
    lastFetch = time;
    transfer.start(time, out);
    learner.start(time, out);
    appliedAtTick = machine.applied();
    reportProgress(out);
  }

  @Override
  public void receive(Envelope<Message.ToLearner> envelope, Outbox out) {
    ReplicaId from = envelope.from();
    Message.ToLearner message = envelope.message();
    if (message instanceof Message.Fetch fetch) {
      serve(from, fetch, out);
    } else if (message instanceof Message.SnapshotOffer offer) {
      transfer.offered(from, offer, out);
    } else if (message instanceof Message.FetchSnapshot fetch) {
      serve(from, fetch, out);
    } else if (message instanceof Message.SnapshotPiece piece) {
      transfer.piece(from, piece, out);
    } else if (message instanceof Message.FetchFrom ahead) {
      fetchFromLaterEpoch(ahead.peer(), out);
    } else if (message instanceof Message.Learned) {
      long before = machine.applied();
      learner.receive(envelope, out);
      if (machine.applied() > before && learner.known() > machine.applied()) {
        fetchMore(from, out);
      }
    } else {
      learner.receive(envelope, out);
    }
  }

  @Override
  public void tick(long time, Outbox out) {
    now = time;
    learner.tick(time, out);
    if (transfer.tick(time, out)) {
      learner.installed(out);
      transfer.source().ifPresent(sender -> fetchMore(sender, out));
    } else if (!transfer.isInProgress()) {
      catchUp(out);
    }
    appliedAtTick = machine.applied();
    retention.tick(now, out);
    reportProgress(out);
  }

  // ---------------------------------------------------------------- fetching

  private void catchUp(Outbox out) {
    if (learner.known() > machine.applied() && machine.applied() == appliedAtTick) {
      recallFromDisk(out);
      fetchFromNext(out);
    } else if (now - Math.max(lastFetch, learner.announcedAt()) >= settings.fetchMs()) {
      fetchFromNext(out);
    }
  }

  /**
   * Reads the next slot's acceptance from the journal, and sends it to this learner. After a
   * restart of the role, the local disk may hold the batch that the leader has announced.
   */
  private void recallFromDisk(Outbox out) {
    long slot = machine.applied() + 1;
    out.sendRead(out.self(), () -> journal.accepted(slot).map(Message.Recalled::new));
  }

  /**
   * Fetches the next slots from the peer that supplied the last ones. Others may have truncated
   * them.
   */
  private void fetchMore(ReplicaId peer, Outbox out) {
    helper = Optional.of(peer);
    lastHelp = now;
    fetchFromAhead(peer, out);
  }

  /**
   * Fetches from a peer in a later epoch, unless a fetch is in flight. Each message from that epoch
   * triggers this call, and would otherwise fetch the same slots again.
   */
  private void fetchFromLaterEpoch(ReplicaId peer, Outbox out) {
    if (now >= answerDue && !transfer.isInProgress()) {
      fetchFromAhead(peer, out);
    }
  }

  private void fetchFromAhead(ReplicaId peer, Outbox out) {
    answerDue = now + settings.fetchMs() / ANSWERS_PER_FETCH;
    fetch(peer, out);
  }

  private void fetchFromNext(Outbox out) {
    Optional<ReplicaId> recent = helper.filter(peer -> now - lastHelp < settings.fetchMs());
    fetch(recent.orElseGet(() -> peers.next(out.self())), out);
    if (recent.isEmpty() && now - learner.announcedAt() >= settings.fetchMs()) {
      contacts.ifPresent(others -> fetch(others.next(out.self()), out));
    }
  }

  private void fetch(ReplicaId peer, Outbox out) {
    lastFetch = now;
    if (!peer.equals(out.self())) {
      out.send(peer, new Message.Fetch(machine.applied() + 1));
    }
  }

  // ---------------------------------------------------------------- serving peers

  private void applied(long slot, Batch batch) {
    retention.applied(slot, batch);
    if (Batch.isLarge(batch.commands().size())) {
      largeSlot = slot;
      largeUntil = now + Batch.transferMs(batch.commands().size());
    }
  }

  private void serve(ReplicaId from, Message.Fetch fetch, Outbox out) {
    long first = fetch.from();
    long applied = machine.applied();
    retention.fetches(from, first, retentionDeadline());
    if (first == largeSlot && now < largeUntil) {
      return;
    }
    if (first > applied) {
      out.send(from, new Message.Learned(first, List.of(), applied));
    } else if (first > journal.truncated()) {
      pieces.send(from, first, applied, now, out);
    } else {
      transfer
          .offer(from, out)
          .ifPresentOrElse(
              snapshot -> retention.takes(from, snapshot, retentionDeadline()),
              () -> retention.awaits(from, retentionDeadline()));
    }
  }

  private void serve(ReplicaId from, Message.FetchSnapshot fetch, Outbox out) {
    if (transfer.serve(from, fetch, out)) {
      retention.takes(from, fetch.snapshot(), retentionDeadline());
    }
  }

  private long retentionDeadline() {
    return now + RETENTION_FACTOR * settings.fetchMs();
  }

  // ---------------------------------------------------------------- progress

  /**
   * Reports the applied slot to the local elector and acceptor. It repeats the report periodically,
   * in case they have restarted.
   */
  private void reportProgress(Outbox out) {
    long applied = machine.applied();
    boolean behind = isBehind(applied);
    boolean changed = applied != reported || behind != reportedBehind;
    if (!changed && now - lastReport < settings.fetchMs()) {
      return;
    }
    lastReport = now;
    if (behind != reportedBehind) {
      out.emit(
          behind ? new Event.FellBehind(applied, learner.known()) : new Event.CaughtUp(applied));
    }
    out.sendSelf(new Message.Progress(applied, behind));
    out.sendSelf(new Message.Known(applied));
    reported = applied;
    reportedBehind = behind;
  }

  /**
   * Returns whether the learner lags far behind. It uses hysteresis, so that a short lag under load
   * does not count.
   */
  private boolean isBehind(long applied) {
    long allowed = reportedBehind ? settings.window() : (long) MANY_WINDOWS * settings.window();
    return learner.known() - applied > allowed;
  }

  /** Picks peers round-robin, so that a dead one is not asked forever. */
  static final class PeerRotation {
    private final List<ReplicaId> replicas;
    private int next;

    PeerRotation(List<ReplicaId> replicas) {
      this.replicas = replicas;
    }

    /** Returns the next peer to ask, or {@code self} if there is no other replica. */
    ReplicaId next(ReplicaId self) {
      next = (next + 1) % replicas.size();
      if (replicas.get(next).equals(self)) {
        next = (next + 1) % replicas.size();
      }
      return replicas.get(next);
    }

    int size() {
      return replicas.size();
    }
  }
}
