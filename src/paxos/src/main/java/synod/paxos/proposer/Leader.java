package synod.paxos.proposer;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import synod.base.Bytes;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Lease;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.time.LogClock;

/**
 * Leads at one ballot, from the end of phase 1 on: chooses the batch of each slot, and serves
 * reads. {@link Proposer} makes the ballots and decides when a leadership ends.
 *
 * <ol>
 *   <li>It first proposes what {@link Phase1} obliges it to: adopted batches, no-ops in gaps, and
 *       its own no-op after them. Commands come after that (I5).
 *   <li>Its own no-op waits until this replica has applied all slots before it: see {@link
 *       Stamper}. Nothing else takes that slot meanwhile.
 *   <li>At one ballot a slot is proposed with one batch.
 *   <li>It serves reads only once its own no-op is chosen.
 *   <li>It gives its {@link Lease} up before it prepares again, proposes a membership change or
 *       names a successor.
 * </ol>
 *
 * <p>A membership change ends the {@link Epoch}. Once it is proposed, new or adopted, this leader
 * proposes nothing after it and begins no confirmation of reads: another leader may already serve
 * the next epoch.
 *
 * <p>An operator, or the leader's own elector, can move the leadership to another replica (Ongaro,
 * Consensus: Bridging Theory and Practice, 3.10). No command fails: waiting commands are proposed
 * by the successor, or here if it does not take over in time.
 *
 * <pre>{@code
 * successor's elector      leader
 *    |-- HandOver(b) -------->|   proposes no new commands; open slots are finished
 *    |<- Successor(b) --------|   no slot is open
 *    |   prepares at once, above b
 * }</pre>
 */
final class Leader {
  private final ProposerSettings settings;
  private final LogClock.Source clock;
  private final Stamper stamper;
  private final CommandQueue commands;
  private final QueuePositions receipts;
  private final LinearizableReads reads;
  private final QuorumSelector selector;
  private final NetworkDelay delay;
  private final Phase2 phase2;
  private final Lease.Holder lease;

  private Ballot ballot = Ballot.NONE;
  private Phase1 phase1;

  /**
   * The slot of the no-op with which this leader begins its ballot: the first slot after those that
   * phase 1 has reported.
   */
  private long ownNoOp = 1;

  private boolean serving;

  /** The next epoch, if an operator wants one and it is not proposed yet. */
  private Optional<Epoch> wanted = Optional.empty();

  /** Whether a membership change has been proposed. Its slot is the last one of this epoch. */
  private boolean ending;

  private long now;
  private long lastProgress;
  private long lastChosen = Long.MIN_VALUE;
  private long lastKeepAlive;

  /** The replica that takes over, and until when it may do so. */
  private Optional<ReplicaId> successor = Optional.empty();

  private long successorUntil;

  Leader(ProposerSettings settings, LogClock clock, Lease.Holder lease, ProgressTracker tracker) {
    this.lease = lease;
    this.settings = settings;
    this.clock = clock.source();
    this.stamper = new Stamper(settings, clock);
    this.selector =
        new QuorumSelector(
            settings.replicas(), settings.quorums().phase2(), settings.timing().quorumTimeoutMs());
    this.delay = new NetworkDelay(clock.source(), settings.timing().distantMs());
    this.phase2 = new Phase2(settings, selector, delay, tracker);
    this.reads =
        new LinearizableReads(settings, selector, delay, lease::asking)
            .telling(stamper::timeOfRead);
    this.commands = new CommandQueue(settings.sizes().waitingBytes());
    this.receipts = new QueuePositions(commands);
    this.phase1 = new Phase1(ballot, 1, settings.quorums());
  }

  // ---------------------------------------------------------------- before it leads, and after

  /** Queues commands. Returns false if the queue is full. */
  boolean add(Bytes more) {
    return commands.offer(more);
  }

  /** Queues a read. Returns false if the queue is full. */
  boolean addRead(ReplicaId gateway, long id) {
    return reads.add(gateway, id);
  }

  /**
   * Resets the leader for phase 1 of a new ballot. Commands stay queued. Reads are dropped, and the
   * gateways repeat them.
   *
   * @param silent the unresponsive replicas, which the next quorum should avoid
   */
  void prepare(List<ReplicaId> silent, Outbox out) {
    lease.giveUp(out);
    selector.avoid(silent);
    reads.clear();
    receipts.clear();
    successor = Optional.empty();
  }

  /** Starts phase 2 of the ballot {@code next}, from the results of its completed phase 1. */
  void begin(Ballot next, Phase1 complete, long time, Outbox out) {
    ballot = next;
    phase1 = complete;
    ownNoOp = complete.last() + 1;
    now = time;
    serving = false;
    ending = false;
    wanted = Optional.empty();
    phase2.begin(ballot, phase1.first());
    lease.begin(ballot, ownNoOp);
    lastProgress = now;
    out.emit(
        new Event.Recovered(
            ballot, phase1.first(), phase1.adoptions(), phase1.gaps(), phase1.acceptors()));
    proposeWhatFits(out);
  }

  /**
   * Gives up the lease and drops the queued commands when the proposer stops trying to lead. The
   * gateways still own these commands, and send them to the next leader. Waiting reads are not
   * answered any more, and {@link #prepare} drops them.
   */
  void end(Outbox out) {
    lease.giveUp(out);
    commands.clear();
    successor = Optional.empty();
  }

  /**
   * Returns the time of the leader's last progress, in ms: when a slot was last chosen or
   * {@linkplain Phase2#lastMoved on its way} to a quorum, or when a quorum last confirmed the
   * ballot while no slot was open.
   */
  long lastProgress() {
    return Math.max(lastProgress, phase2.lastMoved());
  }

  /** Returns when a slot was last chosen or on its way to a quorum. A proposal does not count. */
  long lastMoved() {
    return Math.max(lastChosen, phase2.lastMoved());
  }

  /** Returns the {@link Message.Receipt#slot} for a gateway's question. */
  long slotFor(ReplicaId gateway, long question, boolean isLeading) {
    return receipts.slotFor(gateway, question, isLeading ? window().lastProposed() : 0);
  }

  boolean isChosen(long slot) {
    return slot <= window().chosen();
  }

  void tick(long time, Outbox out) {
    now = time;
    if (phase2.isOverdue(now) || reads.isOverdue(state())) {
      phase2.askAll(now, out);
      reads.askAll(state(), out);
    }
    phase2.askAgain(lastProgress(), now, out);
    phase2.keepAlive(now, out);
    reads.askAgain(state(), out);
    resumeIfOverdue(out);
    if (window().next() == ownNoOp) {
      // This leader has not proposed its own no-op yet. The learner sends an alarm once it has
      // applied the earlier slots, but it may have crashed before that, so each tick tries too.
      proposeWhatFits(out);
    } else {
      heartbeat(out);
    }
    phase2.tellAll(out);
  }

  /**
   * Sends the heartbeats of an idle leader. A no-op proves that the disks of a quorum work, the
   * leader's among them. Between two no-ops, a confirmation as for reads proves that a quorum is
   * alive, and shows the others that the leader is alive.
   */
  private void heartbeat(Outbox out) {
    if (window().openSlots() > 0 || isHandingOver() || ending) {
      return;
    }
    ProposerSettings.Timing timing = settings.timing();
    long lastSign = Math.max(phase2.lastProposal(), lastKeepAlive);
    if (now - phase2.lastProposal() >= timing.heartbeatMs()) {
      propose(stamper.noOp(), out);
    } else if (serving && now - lastSign >= timing.keepAliveMs()) {
      lastKeepAlive = now;
      reads.confirm(state(), out);
    }
  }

  // ---------------------------------------------------------------- slots

  /**
   * Proposes the batches that are ready after a replica's commands were queued. If {@code arrived}
   * is empty, the replica asks for a no-op.
   */
  void submitted(ReplicaId from, Bytes arrived, Outbox out) {
    if (arrived.size() == 0) {
      proposeNoOp(out);
    } else {
      phase2.waits(from);
      proposeWhatFits(out);
    }
  }

  /** See {@link Message.Alarm}. */
  void alarmRang(Outbox out) {
    phase2.alarmRang();
    proposeWhatFits(out);
  }

  /** Proposes a no-op for a replica that needs any new slot, unless a slot is open already. */
  private void proposeNoOp(Outbox out) {
    if (serving && window().openSlots() == 0 && !isHandingOver() && !ending) {
      propose(stamper.noOp(), out);
    }
  }

  /**
   * Proposes batches until the window is full or none is ready. Returns whether it proposed any.
   */
  private boolean proposeWhatFits(Outbox out) {
    boolean any = false;
    while (window().hasCapacity()) {
      Optional<Batch> batch = nextBatch(out);
      if (batch.isEmpty()) {
        break;
      }
      propose(batch.get(), out);
      any = true;
    }
    return any;
  }

  /** Returns the batch to propose in the next slot, or empty if nothing should be proposed yet. */
  private Optional<Batch> nextBatch(Outbox out) {
    if (ending) {
      return Optional.empty();
    }
    long slot = window().next();
    if (slot < ownNoOp) {
      return Optional.of(phase1.adopted(slot).orElseGet(() -> stamper.gap(phase1.lastAdopted())));
    }
    if (slot == ownNoOp) {
      return stamper.open(ballot, slot, out);
    }
    if (wanted.isPresent() && !isHandingOver()) {
      return wanted.map(stamper::change);
    }
    return isHandingOver() || commands.isEmpty() || !phase2.isWorthASlot(commands.bytes(), out)
        ? Optional.empty()
        : Optional.of(stamper.stamp(commands.take(phase2.maxBatchBytes(commands.bytes()))));
  }

  private void propose(Batch batch, Outbox out) {
    long slot = window().next();
    if (window().openSlots() == 0) {
      lastProgress = now;
    }
    if (slot < ownNoOp) {
      phase1.adoptedFrom(slot).ifPresent(from -> out.emit(new Event.Adopted(ballot, slot, from)));
    }
    lease.proposing(slot);
    phase2.propose(batch, now, out);
    ending = batch.endsEpoch();
    if (ending) {
      lease.giveUp(out);
    } else if (serving && reads.areWaiting()) {
      reads.piggyback(state(), out);
    }
  }

  void missing(ReplicaId acceptor, Message.Missing missing, Outbox out) {
    phase2.sendMissing(acceptor, missing, out);
  }

  /** See {@link Message.Writing}. */
  void writing(ReplicaId acceptor) {
    phase2.works(acceptor, now);
  }

  /** Proposes a membership change. Ignores it unless it leads to the very next epoch. */
  void change(Epoch next, Outbox out) {
    boolean fits =
        next.number() == settings.group().epoch() + 1
            && next.quorums().meet(next.voters().replicas().size());
    if (serving && !ending && fits) {
      wanted = Optional.of(next);
      proposeWhatFits(out);
    }
  }

  /**
   * Records that this quorum has accepted the slot. If the chosen prefix grows, announces it and
   * proposes further batches.
   */
  void chosen(long slot, List<ReplicaId> acceptors, Outbox out) {
    selector.chosenBy(out.self(), acceptors, now);
    reads.chosen(slot, out);
    boolean hasGrown = phase2.choose(slot, acceptors);
    lease.chosen(slot, window().chosen());
    if (!hasGrown) {
      return;
    }
    lastProgress = now;
    lastChosen = now;
    if (!serving && window().chosen() >= ownNoOp) {
      serve(out);
    }
    if (ending && window().openSlots() == 0) {
      phase2.tellAll(out);
      return;
    }
    if (!proposeWhatFits(out)) {
      phase2.tellWaiting(out);
      if (window().openSlots() == 0 && (commands.isEmpty() || isHandingOver())) {
        becomeIdle(out);
      }
    }
    phase2.tellSoon(clock.elapsed(), out);
  }

  private void serve(Outbox out) {
    serving = true;
    out.emit(new Event.Led(ballot, ownNoOp));
    out.sendSelf(new Message.Leading(ballot));
    reads.serve(state(), out);
  }

  /**
   * Serves waiting reads and continues a hand-over, once no slot is open or about to be proposed.
   */
  private void becomeIdle(Outbox out) {
    phase2.noneWaits(now);
    if (serving && reads.areWaiting()) {
      reads.serve(state(), out);
    }
    if (isHandingOver()) {
      nameSuccessor(out);
    }
  }

  private Window window() {
    return phase2.window();
  }

  // ---------------------------------------------------------------- reads

  /** Answers a read at once if the lease allows it. Returns whether it does. */
  boolean readUnderLease(ReplicaId from, long id, Outbox out) {
    OptionalLong index = lease.readIndex();
    if (index.isEmpty()) {
      return false;
    }
    out.send(from, new Message.ReadIndex(id, index.getAsLong(), stamper.timeOfRead()));
    phase2.hasRead(from, now);
    phase2.tellWaiting(out);
    if (lease.renew()) {
      reads.confirm(state(), out);
    }
    return true;
  }

  /** Starts to confirm a replica's queued read, unless this leader does not serve yet. */
  void readArrived(ReplicaId from, Outbox out) {
    if (!serving) {
      return;
    }
    phase2.hasRead(from, now);
    reads.serve(state(), out);
    phase2.tellWaiting(out);
  }

  /**
   * Counts an acceptor's answer to the confirmation with this number, for the lease and for waiting
   * reads.
   */
  void confirmed(ReplicaId acceptor, long confirmation, Outbox out) {
    phase2.answered(acceptor, now);
    if (!serving) {
      return;
    }
    lease.confirmed(acceptor, confirmation);
    boolean all = reads.confirmed(acceptor, confirmation, state(), out);
    // While slots are open, only a chosen slot is progress: the disks may hang.
    lastProgress = all && window().openSlots() == 0 ? now : lastProgress;
  }

  private LinearizableReads.LeaderState state() {
    boolean busy = ending || (window().openSlots() > 0 && !delay.isDistant());
    return new LinearizableReads.LeaderState(ballot, window().lastProposed(), busy, now);
  }

  // ---------------------------------------------------------------- a successor

  boolean isHandingOver() {
    return successor.isPresent();
  }

  /**
   * Begins to hand over to a replica, unless another one is taking over already. A replica that
   * lags has to ask again: it would get the log in phase 1, while no client is served.
   */
  void handOver(ReplicaId to, Outbox out) {
    if (!serving || ending || phase2.lags(to)) {
      return;
    }
    if (!isHandingOver()) {
      lease.giveUp(out);
      successor = Optional.of(to);
      successorUntil = now + settings.timing().leaderTimeoutMs() / 4;
      out.emit(new Event.HandsOver(ballot, to));
    }
    nameSuccessor(out);
  }

  private void nameSuccessor(Outbox out) {
    if (window().openSlots() == 0) {
      successor.ifPresent(to -> out.send(to, new Message.Successor(ballot)));
    }
  }

  private void resumeIfOverdue(Outbox out) {
    if (isHandingOver() && now >= successorUntil) {
      successor.ifPresent(to -> out.emit(new Event.GoesOn(ballot, to)));
      successor = Optional.empty();
      lastProgress = now;
      proposeWhatFits(out);
      if (lease.isGivenUp()) {
        out.sendSelf(new Message.ProposerStarted());
      }
    }
  }
}
