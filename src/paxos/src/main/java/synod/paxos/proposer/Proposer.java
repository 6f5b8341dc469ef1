package synod.paxos.proposer;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import synod.paxos.Ballot;
import synod.paxos.DiskStatus;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Event.StoodDown.Reason;
import synod.paxos.JournalView;
import synod.paxos.Lease;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.flow.LinkView;
import synod.paxos.flow.ProgressTracker;
import synod.paxos.time.LogClock;

/**
 * Makes ballots, and tries to lead with them: it runs phase 1, hands over to its {@link Leader},
 * and decides when a leadership ends.
 *
 * <ol>
 *   <li>A ballot is durable before the first prepare that carries it leaves. No other incarnation
 *       of the proposer uses it: each incarnation knows the last ballot, and makes a higher one
 *       (I2).
 *   <li>It proposes only after a phase-1 quorum has promised (I5).
 *   <li>It begins to propose only while the local log is in the epoch of its ballot. Then the
 *       change that ends the epoch is not applied here, so phase 1 finds it if it is chosen.
 *   <li>A rejection alone does not end a leadership: see {@link RejectedBallot}.
 * </ol>
 *
 * <p>In a server, {@code synod.replica.actors.RoleActor} runs this role as the Akka actor {@code
 * /user/proposer}. {@code Guardian} supervises it.
 *
 * <p>Source: Paxos Made Simple, 2.2 and 3.
 */
public final class Proposer implements Role<Message.ToProposer> {

  private enum State {
    /** It does not try to lead. */
    IDLE,
    /** It was asked to lead, and the local acceptor may not vote yet. */
    WAITING,
    /** It has sent prepares and waits for a phase-1 quorum. */
    PREPARING,
    /** Phase 1 is complete: its {@link Leader} proposes. */
    LEADING
  }

  /** A slot that no log reaches. */
  private static final long NO_SLOT = Long.MAX_VALUE;

  private final JournalView journal;
  private final ProposerSettings settings;
  private final IntSupplier epochOfLog;
  private final BusyReplicas busy;
  private final LinkView links;
  private final Leader leader;
  private final RejectedBallot rejections;

  /** Until when each acceptor counts as busy with a long write, in phase 1. */
  private final Map<ReplicaId, Long> writesUntil = new TreeMap<>();

  private State state = State.IDLE;
  private Ballot ballot;
  private Ballot highestSeen;
  private Optional<Message.Lead> wanted = Optional.empty();
  private Phase1 phase1;
  private long now;
  private long lastProgress;
  private long lastSent;
  private long excusedAt = Long.MIN_VALUE;

  /**
   * The parts of its replica that a proposer consults.
   *
   * @param epochOfLog the number of the {@link Epoch} that the applied log has reached
   * @param busy the proposer's leader timeout does not run while a replica is busy
   */
  public record Host(
      IntSupplier epochOfLog, Lease.Holder lease, BusyReplicas busy, ProgressTracker tracker) {}

  /** Creates a proposer with fixed members, unlimited links, no leases and no busy replicas. */
  public Proposer(JournalView journal, ProposerSettings settings, LogClock clock) {
    this(
        journal,
        settings,
        clock,
        new Host(
            settings.group()::epoch,
            Lease.Holder.NONE,
            BusyReplicas.NONE,
            new ProgressTracker(LinkView.UNLIMITED)));
  }

  /** Creates an idle proposer from the ballots in the journal. */
  public Proposer(JournalView journal, ProposerSettings settings, LogClock clock, Host host) {
    this.busy = host.busy();
    this.epochOfLog = host.epochOfLog();
    this.links = host.tracker().links();
    this.journal = journal;
    this.settings = settings;
    this.leader = new Leader(settings, clock, host.lease(), host.tracker());
    this.rejections = new RejectedBallot(settings.replicas().size(), settings.quorums());
    this.ballot = journal.ownBallot();
    this.highestSeen = journal.promised();
    this.phase1 = new Phase1(ballot, 1, settings.quorums());
  }

  @Override
  public void start(long time, Outbox out) {
    now = time;
    out.sendSelf(new Message.ProposerStarted());
  }

  @Override
  public void receive(Envelope<Message.ToProposer> envelope, Outbox out) {
    ReplicaId from = envelope.from();
    Message.ToProposer message = envelope.message();
    switch (message) {
      case Message.Submit submit -> submit(from, submit, out);
      case Message.SlotChosen chosen -> slotChosen(chosen, out);
      case Message.Read read -> read(from, read, out);
      case Message.Confirmed confirmed -> confirmed(from, confirmed, out);
      case Message.Alarm _ when state == State.LEADING -> leader.alarmRang(out);
      case Message.Promise promise -> promised(from, promise, out);
      case Message.Rejected rejected -> rejected(from, rejected, out);
      case Message.Missing missing when leadsAt(missing.ballot()) ->
          leader.missing(from, missing, out);
      case Message.Writing writing when writing.ballot().equals(ballot) -> writing(from);
      case Message.AskReceipt ask -> answer(from, ask, out);
      case Message.Lead lead -> lead(lead, out);
      case Message.HandOver handOver -> handOver(from, handOver, out);
      case Message.StepDown stepDown -> stepDown(stepDown, out);
      case Message.Change change when state == State.LEADING ->
          Epoch.read(change.epoch()).ifPresent(next -> leader.change(next, out));
      case Message.Alarm _, Message.Missing _, Message.Writing _, Message.Change _ -> {
        // It concerns a ballot at which this proposer does not lead.
      }
    }
  }

  @Override
  public void tick(long time, Outbox out) {
    now = time;
    if (state == State.IDLE) {
      return;
    }
    excusedAt = busy.isAnyInGracePeriod() ? now : excusedAt;
    if (now - lastProgress() >= settings.timing().leaderTimeoutMs()) {
      giveUp(out);
    } else if (state == State.WAITING) {
      wanted.ifPresent(lead -> lead(lead, out));
    } else if (state == State.PREPARING) {
      prepareAgain(out);
    } else {
      leader.tick(now, out);
    }
    if (rejections.isOpen()) {
      decide(out);
    }
  }

  private long lastProgress() {
    return Math.max(excusedAt, state == State.LEADING ? leader.lastProgress() : lastProgress);
  }

  /** Handles the notice of an acceptor whose disk is in a long write. */
  private void writing(ReplicaId acceptor) {
    if (state == State.LEADING) {
      leader.writing(acceptor);
    } else if (state == State.PREPARING && phase1.missingPage(acceptor).isPresent()) {
      writesUntil.put(acceptor, now + 2 * settings.timing().retransmitMs());
      phase1Moves();
    }
  }

  // ---------------------------------------------------------------- phase 1

  private void lead(Message.Lead lead, Outbox out) {
    if (state != State.IDLE && state != State.WAITING && ballot.round() > lead.above()) {
      return;
    }
    if (!journal.diskStatus().is(DiskStatus.Kind.VOTING)) {
      await(lead);
      return;
    }
    if (epochOfLog.getAsInt() > settings.group().epoch()) {
      // The log is in a later epoch. A disk that was added there does not know which ballots its
      // replica used in this epoch, and could reuse one.
      return;
    }
    long known = Math.max(highestSeen.round(), journal.ownBallot().round());
    long lowest = Math.max(ballot.round(), Ballot.roundBefore(settings.group().epoch()));
    long above = Math.max(Math.max(lead.above(), known), lowest);
    if (Ballot.epochOf(above + 1) != settings.group().epoch()) {
      return;
    }
    ballot = new Ballot(Math.addExact(above, 1), out.self());
    seen(ballot);
    out.makeBallot(ballot);
    out.emit(new Event.BallotMade(ballot));
    leader.prepare(lead.silent(), out);
    rejections.end();
    long from = Math.max(lead.chosen() + 1, settings.group().first());
    phase1 = new Phase1(ballot, from, settings.quorums());
    writesUntil.clear();
    state = State.PREPARING;
    lastProgress = now;
    prepare(out);
    out.emit(new Event.Prepared(ballot, from));
  }

  /**
   * Postpones phase 1 until the disk may vote. An untrusted disk may have lost ballots, which would
   * then be reused.
   */
  private void await(Message.Lead lead) {
    lastProgress = state == State.WAITING ? lastProgress : now;
    state = State.WAITING;
    wanted = Optional.of(lead);
  }

  private void prepare(Outbox out) {
    lastSent = now;
    for (ReplicaId acceptor : settings.replicas()) {
      requestPage(acceptor, out);
    }
  }

  private void requestPage(ReplicaId acceptor, Outbox out) {
    OptionalLong page = phase1.missingPage(acceptor);
    if (page.isPresent()) {
      out.send(acceptor, new Message.Prepare(ballot, page.getAsLong()));
    }
  }

  /**
   * Repeats the prepares. While a large page is arriving or waits for a slow disk, the acceptors
   * that owe no answer get a prepare for no slot. Otherwise they would suspect this candidate.
   */
  private void prepareAgain(Outbox out) {
    if (now - lastSent < settings.timing().retransmitMs()) {
      return;
    }
    if (settings.replicas().stream().noneMatch(this::isAnswering)) {
      prepare(out);
      return;
    }
    phase1Moves();
    lastSent = now;
    for (ReplicaId acceptor : settings.replicas()) {
      long page = isAnswering(acceptor) ? NO_SLOT : phase1.missingPage(acceptor).orElse(NO_SLOT);
      out.send(acceptor, new Message.Prepare(ballot, page));
    }
  }

  private boolean isAnswering(ReplicaId acceptor) {
    return phase1.missingPage(acceptor).isPresent()
        && (links.isReceiving(acceptor) || now < writesUntil.getOrDefault(acceptor, now));
  }

  /** Returns whether phase 1 only waits for promises that are on their way. */
  private boolean isQuorumAnswering() {
    return state == State.PREPARING
        && settings.replicas().stream()
                .filter(acceptor -> phase1.missingPage(acceptor).isEmpty() || isAnswering(acceptor))
                .count()
            >= settings.quorums().phase1();
  }

  private void phase1Moves() {
    lastProgress = phase1.isRepeated() ? lastProgress : now;
  }

  private void promised(ReplicaId acceptor, Message.Promise promise, Outbox out) {
    if (state != State.PREPARING || !phase1.add(acceptor, promise)) {
      return;
    }
    rejections.confirmed(acceptor, rejections.confirmation());
    if (phase1.complete()) {
      recover(out);
    } else {
      phase1Moves();
      requestPage(acceptor, out);
    }
  }

  /**
   * Completes phase 1. Slots that are truncated at an acceptor are chosen, and only a snapshot
   * still holds their effect. Nothing may be proposed there. So the local learner catches up first,
   * and phase 1 is repeated. If the replicas with that snapshot die meanwhile, the repeated phase 1
   * does without them. Repeated promises are no progress: a candidate that cannot catch up must
   * give up, or its prepares would keep the others from electing.
   */
  private void recover(Outbox out) {
    if (phase1.truncated() >= phase1.first()) {
      out.sendSelf(new Message.Chosen(Ballot.NONE, phase1.truncated()));
      phase1 = phase1.repeated();
      lastSent = now;
      return;
    }
    if (epochOfLog.getAsInt() != settings.group().epoch()) {
      // This role is about to be built again, for the next epoch.
      becomeIdle(out);
      return;
    }
    state = State.LEADING;
    rejections.end();
    leader.begin(ballot, phase1, now, out);
  }

  // ---------------------------------------------------------------- to the leader

  private void submit(ReplicaId from, Message.Submit submit, Outbox out) {
    if (state == State.IDLE) {
      out.send(from, new Message.NotLeading(highestSeen));
    } else if (!leader.add(submit.commands())) {
      out.send(from, new Message.Busy(ballot));
    } else if (state == State.LEADING) {
      leader.submitted(from, submit.commands(), out);
    }
  }

  private void answer(ReplicaId gateway, Message.AskReceipt ask, Outbox out) {
    if (state == State.IDLE) {
      out.send(gateway, new Message.NotLeading(highestSeen));
      return;
    }
    long slot = leader.slotFor(gateway, ask.question(), state == State.LEADING);
    boolean isMoving = areCommandsMoving() && !leader.isChosen(slot);
    out.send(gateway, new Message.Receipt(ask.question(), slot, isMoving));
  }

  /** New ballots and proposals need no quorum, so they must not stretch any timeout. */
  private boolean areCommandsMoving() {
    long since = now - 2 * settings.timing().retransmitMs();
    return state == State.LEADING
        ? Math.max(excusedAt, leader.lastMoved()) >= since
        : isQuorumAnswering() && lastProgress() >= since;
  }

  private void read(ReplicaId from, Message.Read read, Outbox out) {
    if (state == State.IDLE) {
      out.send(from, new Message.NotLeading(highestSeen));
      return;
    }
    if (state == State.LEADING && leader.readUnderLease(from, read.id(), out)) {
      return;
    }
    if (!leader.addRead(from, read.id())) {
      out.send(from, new Message.Busy(ballot));
    }
    if (state == State.LEADING) {
      leader.readArrived(from, out);
    }
  }

  private void slotChosen(Message.SlotChosen chosen, Outbox out) {
    if (leadsAt(chosen.ballot())) {
      leader.chosen(chosen.slot(), chosen.acceptors(), out);
    }
  }

  private void confirmed(ReplicaId acceptor, Message.Confirmed confirmed, Outbox out) {
    if (leadsAt(confirmed.ballot()) && rejections.isOpen()) {
      rejections.confirmed(acceptor, confirmed.number());
      decide(out);
    }
    if (leadsAt(confirmed.ballot())) {
      leader.confirmed(acceptor, confirmed.number(), out);
    }
  }

  private void handOver(ReplicaId to, Message.HandOver handOver, Outbox out) {
    if (leadsAt(handOver.ballot())) {
      leader.handOver(to, out);
    }
  }

  private boolean leadsAt(Ballot other) {
    return state == State.LEADING && other.equals(ballot);
  }

  // ---------------------------------------------------------------- the end of a leadership

  private void rejected(ReplicaId acceptor, Message.Rejected rejected, Outbox out) {
    seen(rejected.promised());
    if (state == State.IDLE || !rejected.ballot().equals(ballot)) {
      return;
    }
    if (rejected.promised().equals(ballot)) {
      standDown(ballot, Reason.OLD_COPY, out);
      return;
    }
    boolean first = rejections.rejected(acceptor, rejected.promised(), now);
    decide(out);
    if (first && state == State.LEADING) {
      out.sendAll(settings.replicas(), new Message.Confirm(ballot, rejections.confirmation()));
    }
  }

  /**
   * Decides what to do after acceptors have rejected the ballot: see {@link RejectedBallot}. The
   * proposer stands down if the ballot is lost. Otherwise the elector may ask for a higher ballot.
   * If it does not, a leader that has a quorum goes on without the acceptors that reject.
   */
  private void decide(Outbox out) {
    boolean leading = state == State.LEADING;
    boolean held = leading && rejections.isHeld();
    int quorum = leading ? settings.quorums().phase2() : settings.quorums().phase1();
    long retransmit = settings.timing().retransmitMs();
    if (leader.isHandingOver() || rejections.isLost(quorum)) {
      standDown(rejections.highest(), Reason.OUTBID, out);
    } else if (held || (rejections.age(now) >= retransmit / 4 && rejections.reachesQuorum())) {
      tellElector(out);
    }
    if (rejections.isOpen() && rejections.age(now) >= retransmit) {
      if (held) {
        rejections.end();
      } else {
        standDown(rejections.highest(), Reason.OUTBID, out);
      }
    }
  }

  private void tellElector(Outbox out) {
    if (rejections.isNews()) {
      out.emit(new Event.Outbid(ballot, rejections.highest()));
      out.sendSelf(new Message.Outbid(ballot, rejections.highest()));
    }
  }

  private void stepDown(Message.StepDown message, Outbox out) {
    seen(message.leader());
    if (state != State.IDLE && message.leader().isAbove(ballot)) {
      out.emit(new Event.StoodDown(ballot, message.leader(), Reason.OTHER_LEADER));
      becomeIdle(out);
    }
  }

  private void giveUp(Outbox out) {
    if (state == State.WAITING) {
      ballot = new Ballot(wanted.map(Message.Lead::above).orElse(0L) + 1, out.self());
      standDown(Ballot.NONE, Reason.NOT_VOTING, out);
    } else {
      standDown(Ballot.NONE, Reason.NOTHING_CHOSEN, out);
    }
  }

  private void standDown(Ballot rejectedBy, Reason reason, Outbox out) {
    out.emit(new Event.StoodDown(ballot, rejectedBy, reason));
    out.sendSelf(new Message.StoodDown(ballot, rejectedBy));
    becomeIdle(out);
  }

  private void becomeIdle(Outbox out) {
    state = State.IDLE;
    leader.end(out);
    rejections.end();
  }

  private void seen(Ballot other) {
    if (other.isAbove(highestSeen)) {
      highestSeen = other;
    }
  }
}
