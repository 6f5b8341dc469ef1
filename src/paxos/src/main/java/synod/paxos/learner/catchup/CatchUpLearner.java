package synod.paxos.learner.catchup;

import java.util.List;
import java.util.Optional;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.Snapshot;
import synod.paxos.flow.LinkView;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.learner.Learner;
import synod.paxos.learner.StateMachine;
import synod.paxos.time.LogClock;

/**
 * A learner that catches up. It fetches the slots that it has missed ({@link LogFetcher}), and
 * sends the slots that a peer has missed ({@link LogSender}). Where the log is truncated, a
 * snapshot takes the place of slots ({@link SnapshotTransfer}).
 *
 * <p>A snapshot replaces the state only by a later one (I7).
 */
public final class CatchUpLearner implements Role<Message.ToLearner> {
  /** A learner that lags by more than this many windows is behind. */
  static final int MANY_WINDOWS = 64;

  private final StateMachine machine;
  private final ProgressTracker tracker;
  private final Learner.Settings settings;
  private final Learner learner;
  private final LogSender sender;
  private final LogFetcher fetcher;
  private final SnapshotTransfer transfer;

  private long now;
  private long reported = -1;
  private long lastReport;
  private boolean reportedBehind;

  /** The parts of its replica that a learner uses. It shares the tracker with the proposer. */
  public record Host(StateMachine machine, LogClock clock, ProgressTracker tracker) {}

  /** Creates a learner with unlimited links, which shares nothing with a proposer. */
  public CatchUpLearner(
      JournalView journal, StateMachine machine, LogClock clock, Learner.Settings settings) {
    this(journal, new Host(machine, clock, new ProgressTracker(LinkView.UNLIMITED)), settings);
  }

  public CatchUpLearner(JournalView journal, Host host, Learner.Settings settings) {
    this.machine = host.machine();
    this.tracker = host.tracker();
    this.settings = settings;
    this.sender = new LogSender(journal, host, settings);
    this.learner = new Learner(machine, host.clock(), settings, sender::applied);
    this.fetcher = new LogFetcher(journal, host, learner, settings);
    this.transfer = new SnapshotTransfer(host, settings);
  }

  /**
   * Sets the replicas outside its epoch that the learner also asks while it hears no leader. That
   * epoch may be long over, and all its members gone.
   */
  public void addContacts(List<ReplicaId> replicas) {
    fetcher.addContacts(replicas);
  }

  @Override
  public void start(long time, Outbox out) {
    now = time;
    transfer.start(time, out);
    learner.start(time, out);
    sender.start(time);
    fetcher.start(time);
    reportProgress(out);
  }

  @Override
  public void receive(Envelope<Message.ToLearner> envelope, Outbox out) {
    learner.receive(envelope, out);
    ReplicaId from = envelope.from();
    Message.ToLearner message = envelope.message();
    switch (message) {
      case Message.Accepted vote -> tracker.accepted(from, vote);
      case Message.Fetch fetch -> sender.fetch(from, fetch.from(), out);
      case Message.PageRead page -> sender.send(page, out);
      case Message.Gap gap -> sender.gap(from, gap, out);
      case Message.FetchSnapshot fetch -> sender.fetchSnapshot(from, fetch, out);
      default -> catchUp(from, message, out);
    }
  }

  private void catchUp(ReplicaId from, Message.ToLearner message, Outbox out) {
    switch (message) {
      case Message.Learned page -> fetcher.learned(from, page, out);
      case Message.Recalled _ -> fetcher.recalled(out);
      case Message.GapAsked asked -> fetcher.answer(asked, out);
      case Message.SnapshotOffer offer -> transfer.offered(from, offer, out);
      case Message.SnapshotPiece piece -> transfer.piece(from, piece, out);
      case Message.FetchFrom ahead when !transfer.isInProgress() ->
          fetcher.fetchFromLaterEpoch(ahead.peer(), out);
      default -> {}
    }
  }

  @Override
  public void tick(long time, Outbox out) {
    now = time;
    learner.tick(time, out);
    boolean isInstalled = transfer.tick(time, out);
    Optional<Snapshot> incoming = machine.snapshots().incoming();
    if (isInstalled) {
      learner.installed(out);
      fetcher.start(time);
      transfer.source().ifPresent(source -> fetcher.installed(source, out));
    } else if (incoming.isPresent()) {
      fetcher.tickInTransfer(time, incoming.get(), transfer.source(), out);
    } else {
      fetcher.tick(time, out);
    }
    sender.tick(time, out);
    reportProgress(out);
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
}
