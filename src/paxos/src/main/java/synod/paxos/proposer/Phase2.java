package synod.paxos.proposer;

import java.util.List;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Progress;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.proposer.Followers.Follower;

/**
 * Runs phase 2 for one ballot. It tracks the open slots, sends accepts, asks for late votes, and
 * announces the chosen prefix. It does not choose the batches.
 */
final class Phase2 {
  /** After an idle period, this many slots in a row are announced to all replicas at once. */
  private static final int MAX_BURST = 5;

  /**
   * How long a replica is told of each slot at once after a read. This covers a replica with
   * blocked clients, which reads once a second.
   */
  private static final long LISTENS_MS = 1_500;

  /** No read waits for the confirmation with this number. */
  private static final long KEEP_ALIVE = 0;

  private final ProposerSettings settings;
  private final ProgressTracker tracker;
  private final QuorumSelector selector;
  private final NetworkDelay delay;
  private final BatchingPolicy batching;
  private Followers followers;
  private Ballot ballot = Ballot.NONE;
  private Window window;
  private long lastProposal;
  private long lastKeepAlive;

  /** The selected acceptors. Only {@link #select} sets this field and the next two. */
  private List<ReplicaId> quorum = List.of();

  private Follower[] inQuorum = {};

  /** The replicas that only get the batches: the other voters, and non-voting members. */
  private Follower[] outsideQuorum = {};

  /** When each slot of the window was proposed, by {@link NetworkDelay#now}. */
  private final long[] proposedAt;

  /** The earliest time at which {@link #tellSoon} may announce the chosen prefix again, in ms. */
  private long tellFrom = Long.MIN_VALUE;

  Phase2(
      ProposerSettings settings,
      QuorumSelector selector,
      NetworkDelay delay,
      ProgressTracker tracker) {
    this.tracker = tracker;
    this.settings = settings;
    this.selector = selector;
    this.delay = delay;
    this.proposedAt = new long[settings.sizes().window()];
    this.batching = new BatchingPolicy(settings.sizes(), delay);
    this.window = new Window(1, settings.sizes().window());
    this.followers = new Followers(ballot, settings.sizes().batchBytes(), window, tracker);
  }

  /** Starts phase 2 of a ballot, with an empty window that begins at slot {@code first}. */
  void begin(Ballot next, long first) {
    ballot = next;
    window = new Window(first, settings.sizes().window());
    tracker.lead(ballot, settings.everybody(), first);
    followers = new Followers(ballot, settings.sizes().batchBytes(), window, tracker);
    select(quorum);
  }

  Window window() {
    return window;
  }

  /** The time of the last proposal, in ms. */
  long lastProposal() {
    return lastProposal;
  }

  // ---------------------------------------------------------------- accepts

  void propose(Batch batch, long now, Outbox out) {
    Window.Open open = window.propose(batch, now);
    lastProposal = now;
    long time = delay.now();
    proposedAt[place(open.slot())] = time;
    batching.proposed(time);
    if (delay.takeReview()) {
      selector.selectAll(out.self(), now);
    }
    out.emit(new Event.Proposed(ballot, open.slot(), batch.size()));
    send(open, now, out);
  }

  /** Marks the slot as chosen by these acceptors. Returns whether the chosen prefix grew. */
  boolean choose(long slot, List<ReplicaId> acceptors) {
    if (window.isOpen(slot)) {
      followers.chosenBy(acceptors);
      delay.slotChosen(proposedAt[place(slot)]);
    }
    return window.choose(slot);
  }

  private int place(long slot) {
    return (int) (slot % proposedAt.length);
  }

  /** Whether this many bytes of commands should get a slot now: see {@link BatchingPolicy}. */
  boolean isWorthASlot(int bytes, Outbox out) {
    return batching.isOver(bytes, window, out);
  }

  /** The size of a full batch, while so many bytes of commands wait. */
  int maxBatchBytes(int waiting) {
    return batching.maxBytes(waiting, window);
  }

  void alarmRang() {
    batching.alarmRang();
  }

  private void send(Window.Open open, long now, Outbox out) {
    List<ReplicaId> selected = selector.quorum(out.self(), now);
    if (!selected.equals(quorum)) {
      select(selected);
    }
    Message.Accept accept = accept(open);
    for (Follower acceptor : inQuorum) {
      acceptor.requestVote(accept, out);
    }
    for (Follower other : outsideQuorum) {
      other.defer(open, accept.chosen(), out);
    }
  }

  private void select(List<ReplicaId> acceptors) {
    quorum = acceptors;
    inQuorum = acceptors.stream().map(followers::of).toArray(Follower[]::new);
    outsideQuorum =
        settings.everybody().stream()
            .filter(replica -> !acceptors.contains(replica))
            .map(followers::of)
            .toArray(Follower[]::new);
  }

  /** An accept that requests a vote. */
  private Message.Accept accept(Window.Open open) {
    return new Message.Accept(ballot, open.slot(), open.batch(), window.chosen(), true);
  }

  /** Whether the selected quorum is too slow for an open slot. */
  boolean isOverdue(long now) {
    return window.open().stream().anyMatch(open -> selector.isOverdue(open.sentAt(), now));
  }

  /**
   * Asks the acceptors outside the quorum for their votes, and begins a trial of the {@link
   * QuorumSelector}, during which all acceptors are asked to accept.
   */
  void askAll(long now, Outbox out) {
    List<ReplicaId> others = selector.others(out.self(), now);
    selector.selectAll(out.self(), now);
    for (ReplicaId other : others) {
      if (window.openSlots() > 0 && followers.of(other).takesAccepts()) {
        followers.of(other).requestVotes(out);
      }
    }
  }

  /**
   * Asks for the votes again if a slot has been open for long, since a message may be lost. A
   * replica that lags is asked only if the leader has made no progress since {@code lastProgress}
   * for as long.
   */
  void askAgain(long lastProgress, long now, Outbox out) {
    long since = now - settings.timing().retransmitMs();
    if (window.open().stream().noneMatch(open -> open.sentAt() <= since)) {
      return;
    }
    window.askedAgain(now);
    for (ReplicaId voter : settings.replicas()) {
      if (followers.of(voter).takesAccepts() || lastProgress <= since) {
        followers.of(voter).requestVotes(out);
      }
    }
    out.sendAll(settings.group().nonVoters(), new Message.Confirm(ballot, KEEP_ALIVE));
  }

  void sendMissing(ReplicaId acceptor, Message.Missing missing, Outbox out) {
    followers.of(acceptor).sendMissing(missing, out);
  }

  // ---------------------------------------------------------------- slow links and disks

  /** Sends keep-alives to the replicas that get no accepts, or get them slowly. */
  void keepAlive(long now, Outbox out) {
    if (now - lastKeepAlive >= settings.timing().keepAliveMs()) {
      lastKeepAlive = now;
      for (ReplicaId member : settings.everybody()) {
        if (followers.of(member).needsKeepAlive()) {
          out.send(member, new Message.Confirm(ballot, KEEP_ALIVE));
        }
      }
    }
  }

  /** Records that an acceptor has answered. That is progress if accepts are moving towards it. */
  void answered(ReplicaId acceptor, long now) {
    if (tracker.links().isSending(acceptor)) {
      works(acceptor, now);
    }
  }

  boolean lags(ReplicaId replica) {
    return tracker.of(replica).state() != Progress.State.REPLICATE
        || tracker.links().isFull(replica, window.openBytes());
  }

  void works(ReplicaId acceptor, long now) {
    followers.of(acceptor).works(now);
  }

  /**
   * Returns when the oldest open slot has last been on its way to a quorum, in ms: the leader's own
   * acceptor had accepted it, and enough others had accepted it or were working on it. So moving
   * bytes excuse neither a hung disk here nor acceptors that do not answer.
   *
   * @return {@link Long#MIN_VALUE} if that has never been so
   */
  long lastMoved() {
    long slot = window.chosen() + 1;
    if (window.openSlots() == 0 || !tracker.of(ballot.replica()).hasAccepted(slot)) {
      return Long.MIN_VALUE;
    }
    long[] times =
        settings.replicas().stream()
            .mapToLong(id -> followers.of(id).workedOn(slot))
            .sorted()
            .toArray();
    long ofQuorum = times[times.length - settings.quorums().phase2()];
    return ofQuorum == Long.MAX_VALUE ? Long.MIN_VALUE : ofQuorum;
  }

  // ---------------------------------------------------------------- the chosen prefix

  /** Marks the replica as waiting for the slot of the commands that it has sent. */
  void waits(ReplicaId replica) {
    followers.of(replica).waits();
  }

  /**
   * Records a read of this replica, which then hears of each slot at once for a while. Its client
   * may now wait for a change, such as for the next job of a queue.
   */
  void hasRead(ReplicaId replica, long now) {
    Follower reader = followers.of(replica);
    reader.waits();
    if (settings.timing().tellMs() > 0) {
      reader.listens(now + LISTENS_MS);
    }
  }

  /** Tells the chosen prefix to the waiting replicas, since no accept is about to carry it. */
  void tellWaiting(Outbox out) {
    followers.tellWaiting(window.chosen(), out);
  }

  /**
   * Clears the waiting flags of the replicas without a recent read. Called when the leader becomes
   * idle.
   */
  void noneWaits(long now) {
    followers.noneWaits(now);
  }

  /**
   * Announces a chosen slot to all replicas, with a rate limit. At any of them a client may wait
   * for the change, such as for a lock that was released.
   *
   * @param elapsed see {@link synod.paxos.time.LogClock.Source}; the time of the last tick would be
   *     too coarse
   */
  void tellSoon(long elapsed, Outbox out) {
    long pause = settings.timing().tellMs();
    tellFrom = Math.max(tellFrom, elapsed - (MAX_BURST - 1) * pause);
    if (pause > 0 && elapsed >= tellFrom) {
      tellFrom += pause;
      tellAll(out);
    }
  }

  /** Sends all deferred accepts, and announces the chosen prefix to all members. */
  void tellAll(Outbox out) {
    followers.tellAll(settings.everybody(), window.chosen(), out);
  }
}
