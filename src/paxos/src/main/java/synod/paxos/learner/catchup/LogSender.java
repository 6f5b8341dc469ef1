package synod.paxos.learner.catchup;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import synod.paxos.Batch;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Progress;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.learner.Learner;
import synod.paxos.learner.StateMachine;
import synod.paxos.time.LogClock;

/**
 * Sends the applied log to the peers that lag, page by page, as their {@link Progress} allows. A
 * peer whose cursor is truncated is offered a snapshot.
 *
 * <p>A peer repeats its fetch at each tick without progress. That never makes this class send a
 * page again. It asks the peer instead, and the question travels behind the pages.
 */
final class LogSender {
  /** The size of a page, unless a single batch is larger. */
  static final int PAGE_BYTES = 128 << 10;

  /** The log keeps slots for a silent peer for this many times {@code fetchMs}. */
  private static final int RETENTION_FACTOR = 60;

  private final JournalView journal;
  private final StateMachine machine;
  private final ProgressTracker tracker;
  private final SnapshotSender snapshots;
  private final LogRetention retention;
  private final LogClock.Source clock;
  private final long retentionMs;

  /** The peers for which the disk reads a page. */
  private final Set<ReplicaId> reading = new TreeSet<>();

  private long now;

  LogSender(JournalView journal, CatchUpLearner.Host host, Learner.Settings settings) {
    this.journal = journal;
    this.machine = host.machine();
    this.tracker = host.tracker();
    this.clock = host.clock().source();
    this.snapshots = new SnapshotSender(journal, machine, settings.fetchMs());
    this.retention = new LogRetention(journal, machine, settings.retain());
    this.retentionMs = RETENTION_FACTOR * settings.fetchMs();
  }

  void start(long time) {
    now = time;
  }

  void tick(long time, Outbox out) {
    now = time;
    for (ReplicaId peer : tracker.peers()) {
      readNextPage(peer, out);
    }
    retention.tick(now, out);
  }

  void applied(long slot, Batch batch) {
    retention.applied(slot, batch);
  }

  void fetch(ReplicaId peer, long from, Outbox out) {
    Progress progress = tracker.of(peer);
    if (from <= journal.truncated()) {
      progress.takesSnapshot();
      offerSnapshot(peer, out);
      return;
    }
    long acknowledged = progress.fetched(from, clock.elapsed());
    if (from > machine.applied()) {
      retention.releases(peer);
      out.send(peer, new Message.Learned(from, List.of(), machine.applied()));
    } else if (acknowledged > 0 && progress.hasCaughtUp()) {
      retention.releases(peer);
    } else {
      retention.fetches(peer, from, acknowledged, now + retentionMs);
      if (acknowledged == 0 && from < progress.next()) {
        out.send(peer, new Message.AskGap(progress.next(), progress.question()));
      }
    }
    readNextPage(peer, out);
  }

  void gap(ReplicaId peer, Message.Gap gap, Outbox out) {
    Progress progress = tracker.of(peer);
    if (gap.question() == progress.question() && gap.from() < progress.next()) {
      progress.lost(gap.from());
      readNextPage(peer, out);
    }
  }

  private void readNextPage(ReplicaId peer, Outbox out) {
    Progress progress = tracker.of(peer);
    long from = progress.next();
    if (!reading.contains(peer)
        && from > journal.truncated()
        && progress.owed(machine.applied(), clock.elapsed()) > 0
        && out.sendRead(out.self(), () -> Optional.of(read(peer, from)))) {
      reading.add(peer);
    }
  }

  /** Runs on the disk's thread. The page is empty if the log has been truncated meanwhile. */
  private Message read(ReplicaId peer, long from) {
    return new Message.PageRead(peer, from, journal.applied(from, PAGE_BYTES));
  }

  /** Sends a page that the disk has read, unless the peer's cursor has moved meanwhile. */
  void send(Message.PageRead read, Outbox out) {
    ReplicaId peer = read.peer();
    Progress progress = tracker.of(peer);
    if (!reading.remove(peer) || read.batches().isEmpty()) {
      return;
    }
    long owed =
        read.from() == progress.next() ? progress.owed(machine.applied(), clock.elapsed()) : 0;
    if (owed > 0) {
      List<Batch> page = read.batches().stream().limit(owed).toList();
      progress.sentPage(page, clock.elapsed());
      out.send(peer, new Message.Learned(read.from(), page, machine.applied()));
    }
    readNextPage(peer, out);
  }

  private void offerSnapshot(ReplicaId peer, Outbox out) {
    snapshots
        .offer(peer, now, out)
        .ifPresentOrElse(
            snapshot -> retention.takes(peer, snapshot, now + retentionMs),
            () -> retention.awaits(peer, now + retentionMs));
  }

  /**
   * Serves a piece of a snapshot. The peer will need the log after that snapshot, also if another
   * replica sends the pieces.
   */
  void fetchSnapshot(ReplicaId peer, Message.FetchSnapshot fetch, Outbox out) {
    tracker.of(peer).takesSnapshot();
    snapshots.serve(peer, fetch, out);
    if (fetch.snapshot().slot() >= journal.truncated()) {
      retention.takes(peer, fetch.snapshot(), now + retentionMs);
    }
  }
}
