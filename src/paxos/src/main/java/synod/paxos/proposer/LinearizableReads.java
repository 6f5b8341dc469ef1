package synod.paxos.proposer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * Linearizable reads at a leader. A read takes no slot of its own. The leader answers it with a
 * read index: any state that has applied that slot may serve the read.
 *
 * <p>Before the leader answers, a phase-2 quorum proves that no higher ballot had a phase-1 quorum
 * when the read arrived. There are two ways:
 *
 * <ul>
 *   <li>A <em>confirmation</em> asks the acceptors to confirm the ballot. One confirmation serves
 *       all reads that were waiting when it began.
 *   <li>Reads are <em>piggybacked</em> on a slot that is proposed while they wait. An acceptor that
 *       accepts it has promised no higher ballot.
 * </ul>
 *
 * <p>If the quorum is near ({@link NetworkDelay}), reads gather while a confirmation or a slot is
 * open, which saves messages. If it is distant, a read begins a confirmation at once, and
 * confirmations overlap.
 *
 * <ol>
 *   <li>The confirmation begins, or the slot is proposed, after the read has arrived.
 *   <li>The read index is the last slot that had been proposed at that moment. Every write that was
 *       acknowledged before the read arrived is at or below it. This ballot proposed the write, or
 *       phase 1 saw it.
 *   <li>An answer to a confirmation counts for all earlier ones: their reads had arrived by then
 *       too.
 *   <li>The index is sent only when that slot or a later one is chosen. The next leader might leave
 *       it empty otherwise, and the read would wait for it.
 *   <li>At most {@link #MAX_WAITING} reads wait. A gateway asks once for all the reads that it has,
 *       and retries periodically, so requests beyond that bound are duplicates.
 * </ol>
 *
 * <p>Source: Ongaro, Consensus: Bridging Theory and Practice, 6.4.
 */
final class LinearizableReads {
  static final int MAX_WAITING = 4096;

  /**
   * With a distant quorum, this many confirmations may be open for each ms of the round trip. That
   * gives about the same rate as with a near quorum.
   */
  static final int CONFIRMATIONS_PER_MS = 8;

  /** At most this many confirmations are open, however distant the quorum is. */
  static final int MAX_OPEN = 256;

  private final ProposerSettings settings;
  private final QuorumSelector selector;
  private final NetworkDelay delay;

  /** Receives the number of each confirmation before its first request is sent. */
  private final LongConsumer onConfirmation;

  private final List<Read> waiting = new ArrayList<>();

  /** Reads that are answered when their index is chosen. */
  private final PriorityQueue<Group> awaitingIndex =
      new PriorityQueue<>(Comparator.comparingLong(Group::index));

  /** The confirmations that have no quorum yet, the oldest first. */
  private final ArrayDeque<Confirmation> open = new ArrayDeque<>();

  /** The number of the last confirmation. */
  private long lastNumber;

  /** The last confirmation that each acceptor has answered. */
  private final TreeMap<ReplicaId, Long> lastConfirmed = new TreeMap<>();

  private long repeatedAt = Long.MIN_VALUE;
  private long lastChosen;
  private LongSupplier time = () -> 0;

  private record Read(ReplicaId gateway, long id) {}

  /** Reads that are answered at the same time, with the same index. */
  private record Group(long index, List<Read> reads) {}

  /**
   * A confirmation that has no quorum yet.
   *
   * @param group the reads that it serves, possibly none
   * @param began the time before its first request was sent, by {@link NetworkDelay#now}
   * @param tick the time of the last tick before that
   */
  private record Confirmation(long number, Group group, long began, long tick) {}

  /**
   * The part of the leader's current state on which reads depend.
   *
   * @param lastProposed the last slot that was proposed at the ballot
   * @param isBusy whether reads have to wait for a slot instead of a confirmation
   * @param now as of the last tick
   */
  record LeaderState(Ballot ballot, long lastProposed, boolean isBusy, long now) {}

  LinearizableReads(
      ProposerSettings settings,
      QuorumSelector selector,
      NetworkDelay delay,
      LongConsumer onConfirmation) {
    this.onConfirmation = onConfirmation;
    this.settings = settings;
    this.selector = selector;
    this.delay = delay;
  }

  /**
   * Sets the source of the log time that each answer carries: see {@link Message.ReadIndex#time}.
   */
  LinearizableReads telling(LongSupplier timeOfLog) {
    time = timeOfLog;
    return this;
  }

  boolean areWaiting() {
    return !waiting.isEmpty();
  }

  /** Queues a read. Returns false if the queue is full. */
  boolean add(ReplicaId gateway, long id) {
    return waiting.size() < MAX_WAITING && waiting.add(new Read(gateway, id));
  }

  // ---------------------------------------------------------------- on a slot

  /** Piggybacks the waiting reads on the slot that is being proposed. */
  void piggyback(LeaderState leader, Outbox out) {
    if (!waiting.isEmpty()) {
      Group group = takeWaiting(leader);
      awaitingIndex.add(group);
      out.emit(new Event.ReadsRide(leader.ballot(), group.index(), group.reads().size()));
    }
  }

  /**
   * Answers the reads whose index is at most this chosen slot, which has confirmed the ballot for
   * them.
   */
  void chosen(long slot, Outbox out) {
    lastChosen = Math.max(lastChosen, slot);
    while (!awaitingIndex.isEmpty() && awaitingIndex.element().index() <= slot) {
      answer(awaitingIndex.remove(), out);
    }
  }

  // ---------------------------------------------------------------- by a confirmation

  /** Begins a confirmation if reads wait for one. */
  void serve(LeaderState leader, Outbox out) {
    if (!waiting.isEmpty() && mayBegin(leader)) {
      int reads = begin(leader);
      out.emit(new Event.ReadRound(leader.ballot(), lastNumber, reads));
      ask(selector.quorum(out.self(), leader.now()), leader, out);
    }
  }

  private boolean mayBegin(LeaderState leader) {
    long most =
        delay.isDistant() ? Math.min(CONFIRMATIONS_PER_MS * delay.roundTripMs(), MAX_OPEN) : 1;
    return open.size() < most && !leader.isBusy();
  }

  /**
   * Asks all acceptors to confirm the ballot, whether reads wait or not. Non-voting members do not
   * answer, but without the request they would suspect the leader.
   */
  void confirm(LeaderState leader, Outbox out) {
    if (open.isEmpty()) {
      begin(leader);
    }
    repeat(settings.everybody(), leader, out);
  }

  /** Opens a confirmation for the waiting reads, and returns their number. */
  private int begin(LeaderState leader) {
    Group group = takeWaiting(leader);
    open.addLast(new Confirmation(++lastNumber, group, delay.now(), leader.now()));
    onConfirmation.accept(lastNumber);
    return group.reads().size();
  }

  /** Sends the request of the latest confirmation. Its answers count for the earlier ones too. */
  private void ask(List<ReplicaId> acceptors, LeaderState leader, Outbox out) {
    out.sendAll(acceptors, new Message.Confirm(leader.ballot(), lastNumber));
  }

  private void repeat(List<ReplicaId> acceptors, LeaderState leader, Outbox out) {
    repeatedAt = leader.now();
    ask(acceptors, leader, out);
  }

  /** Returns when the request of the oldest open confirmation was sent, or last repeated, in ms. */
  private long askedAt() {
    return Math.max(open.getFirst().tick(), repeatedAt);
  }

  /**
   * Returns whether the selected quorum has failed to answer the oldest open confirmation in time.
   */
  boolean isOverdue(LeaderState leader) {
    return !open.isEmpty() && selector.isOverdue(askedAt(), leader.now());
  }

  /** Asks all acceptors about the open confirmations, if there are any. */
  void askAll(LeaderState leader, Outbox out) {
    if (!open.isEmpty()) {
      repeat(settings.replicas(), leader, out);
    }
  }

  /** Retransmits the request after the timeout, because it or its answer may have been lost. */
  void askAgain(LeaderState leader, Outbox out) {
    if (!open.isEmpty() && leader.now() - askedAt() >= settings.timing().retransmitMs()) {
      askAll(leader, out);
    }
  }

  /**
   * Records an acceptor's answer to the confirmation with this number. Returns whether an open
   * confirmation has now reached its quorum.
   */
  boolean confirmed(ReplicaId acceptor, long number, LeaderState leader, Outbox out) {
    if (open.isEmpty() || number > lastNumber) {
      return false;
    }
    lastConfirmed.merge(acceptor, number, Math::max);
    if (!hasQuorum(open.getFirst())) {
      return false;
    }
    do {
      complete(open.removeFirst(), out);
    } while (!open.isEmpty() && hasQuorum(open.getFirst()));
    serve(leader, out);
    return true;
  }

  private boolean hasQuorum(Confirmation asked) {
    int acceptors = 0;
    for (long last : lastConfirmed.values()) {
      if (last >= asked.number) {
        acceptors++;
      }
    }
    return settings.quorums().isPhase2(acceptors);
  }

  private void complete(Confirmation confirmed, Outbox out) {
    delay.confirmationEnded(confirmed.began());
    if (confirmed.group().index() <= lastChosen) {
      answer(confirmed.group(), out);
    } else {
      awaitingIndex.add(confirmed.group());
    }
  }

  // ---------------------------------------------------------------- both

  private Group takeWaiting(LeaderState leader) {
    Group group = new Group(leader.lastProposed(), List.copyOf(waiting));
    waiting.clear();
    return group;
  }

  private void answer(Group group, Outbox out) {
    for (Read read : group.reads()) {
      out.send(read.gateway(), new Message.ReadIndex(read.id(), group.index(), time.getAsLong()));
    }
  }

  /** Drops all reads when the ballot ends. The gateways retry them at the next leader. */
  void clear() {
    waiting.clear();
    awaitingIndex.clear();
    open.clear();
  }
}
