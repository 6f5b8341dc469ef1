package synod.paxos.learner;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import synod.paxos.Acceptance;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Quorums;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.flow.Progress;
import synod.paxos.time.LogClock;

/**
 * Learns which batch was chosen in each slot, and applies the batches in order.
 *
 * <p>A slot is known to be chosen in one of three ways:
 *
 * <ul>
 *   <li>This learner counted a quorum at one ballot. It does so while its own replica leads.
 *   <li>The leader at ballot b announced a chosen prefix, and the batch that is held here for the
 *       slot was proposed at the same b.
 *   <li>A peer that has applied the slot says so.
 * </ul>
 *
 * <ol>
 *   <li>A batch of another ballot than the announced one proves nothing, and is not applied.
 *   <li>Slots are applied in order, each once. The applied slot changes together with the state
 *       (I6).
 *   <li>After a membership change it applies only what a peer has applied: another leader may have
 *       had something accepted there, which is void. The learner of the next epoch goes on.
 *   <li>It holds a bounded number of bytes beyond the applied slot in memory. The journal and the
 *       peers hold the rest, and package {@code catchup} fetches it.
 * </ol>
 *
 * <p>In a server, {@code synod.replica.actors.RoleActor} runs this role, wrapped in {@code
 * CatchUpLearner}, as the Akka actor {@code /user/learner}. {@code Guardian} supervises it.
 */
public final class Learner implements Role<Message.ToLearner> {
  private final StateMachine machine;
  private final LogClock clock;
  private final Listener listener;
  private final AcceptanceCount count;

  private final int epoch;

  /** The number of slots beyond the applied one for which a counted quorum is remembered. */
  private final int reach;

  /** Batches that the local acceptor has accepted. */
  private final HeldSlots journaled = new HeldSlots(Progress.MAX_BUDGET);

  /** Batches that other acceptors accept. They are written to the log before they are applied. */
  private final HeldSlots proposed = new HeldSlots(Progress.MAX_BUDGET);

  /** Chosen batches from a peer, which wait for the disk. They have no ballot. */
  private final HeldSlots fetched = new HeldSlots(Progress.MAX_BUDGET);

  /** The ballot at which this learner has counted a quorum for a slot. */
  private final SlotRing<Ballot> counted;

  private Ballot announcedBy = Ballot.NONE;
  private long announced;
  private long known;

  private long now;
  private long announcedAt;

  /**
   * The configuration of a learner.
   *
   * @param replicas all replicas that can be asked for slots, this one too
   * @param epoch the number of the {@link Epoch} in which the learner counts and hears leaders
   * @param window as in {@link synod.paxos.proposer.ProposerSettings.Sizes}
   * @param fetchMs a learner that has heard no leader for this long asks a peer for missing slots
   * @param retain the part of the applied log that is kept for peers that were away
   */
  public record Settings(
      List<ReplicaId> replicas,
      Quorums quorums,
      int epoch,
      int window,
      long fetchMs,
      Retain retain) {
    public Settings {
      replicas = List.copyOf(replicas);
    }

    /** Creates the settings for the first epoch. */
    public Settings(
        List<ReplicaId> replicas, Quorums quorums, int window, long fetchMs, Retain retain) {
      this(replicas, quorums, 0, window, fetchMs, retain);
    }

    /**
     * The log is truncated when it exceeds either limit; up to a quarter more may stay.
     *
     * @param bytes the total size of the batches
     */
    public record Retain(long slots, long bytes) {
      public static final Retain ALL = new Retain(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);
    }
  }

  /** A callback that the learner calls after it has applied a slot. */
  public interface Listener {
    void applied(long slot, Batch batch);
  }

  public Learner(StateMachine machine, LogClock clock, Settings settings, Listener listener) {
    this.machine = machine;
    this.clock = clock;
    this.listener = listener;
    this.count = new AcceptanceCount(settings.quorums(), settings.window());
    this.epoch = settings.epoch();
    this.reach = 4 * settings.window();
    this.counted = new SlotRing<>(reach);
    this.known = machine.applied();
  }

  /** The last slot that is known to be chosen somewhere, applied here or not. */
  public long known() {
    return known;
  }

  /** The highest ballot at which a leader has announced a chosen prefix. */
  public Ballot announcedBy() {
    return announcedBy;
  }

  /** Returns whether the next slot is chosen somewhere, and its chosen batch is not held here. */
  public boolean lacksNext() {
    long slot = machine.applied() + 1;
    return slot <= known
        && fetched.get(slot) == null
        && (isOver()
            || Stream.of(journaled.get(slot), proposed.get(slot))
                .noneMatch(held -> held != null && isChosen(held)));
  }

  /** When a leader has last announced a chosen prefix, in ms. */
  public long announcedAt() {
    return announcedAt;
  }

  @Override
  public void start(long time, Outbox out) {
    now = time;
    announcedAt = time;
    tellClock(out);
    out.emit(new Event.Applied(machine.applied(), 0));
    // The gateway may wait for a slot whose results the previous incarnation has lost.
    out.sendSelf(new Message.Applied(machine.applied(), List.of()));
    if (isOver()) {
      // The previous incarnation of the learner applied the membership change, and then crashed.
      enterEpoch(out);
    }
  }

  /** Returns whether the applied log has reached a later epoch than this learner's. */
  private boolean isOver() {
    Optional<Epoch> ofLog = machine.epoch();
    return (ofLog.isPresent() ? ofLog.get().number() : 0) > epoch;
  }

  @Override
  public void tick(long time, Outbox out) {
    now = time;
    applyChosen(out);
  }

  @Override
  public void receive(Envelope<Message.ToLearner> envelope, Outbox out) {
    Message.ToLearner message = envelope.message();
    switch (message) {
      case Message.Accepted accepted -> accepted(envelope.from(), accepted, out);
      case Message.Journaled m ->
          take(new Acceptance(m.slot(), m.ballot(), m.batch()), journaled, m.chosen(), out);
      case Message.Proposed m ->
          take(new Acceptance(m.slot(), m.ballot(), m.batch()), proposed, m.chosen(), out);
      case Message.Recalled recalled -> {
        recalled.accepted().forEach(own -> hold(own, journaled));
        applyChosen(out);
      }
      case Message.Chosen chosen -> {
        announced(chosen.ballot(), chosen.chosen());
        applyChosen(out);
      }
      case Message.Learned learned -> learned(learned, out);
      default -> {}
    }
  }

  // ---------------------------------------------------------------- learning

  private void accepted(ReplicaId acceptor, Message.Accepted accepted, Outbox out) {
    if (!count.add(acceptor, accepted)) {
      return;
    }
    Ballot ballot = accepted.ballot();
    long slot = accepted.slot();
    List<ReplicaId> quorum = count.quorum(slot);
    out.emit(new Event.SlotChosen(ballot, slot, sorted(quorum)));
    out.sendSelf(new Message.SlotChosen(ballot, slot, quorum));
    if (isWithinReach(slot)) {
      counted.put(slot, ballot);
      // Delay a large slot until the next tick, so that the leader announces it first and all
      // replicas apply it in parallel.
      Acceptance own = journaled.get(slot);
      if (own == null || !Batch.isLarge(own.batch().commands().size())) {
        applyChosen(out);
      }
    }
  }

  private static List<ReplicaId> sorted(List<ReplicaId> replicas) {
    ReplicaId[] array = replicas.toArray(new ReplicaId[replicas.size()]);
    Arrays.sort(array);
    return List.of(array);
  }

  private void take(Acceptance heard, HeldSlots among, long chosen, Outbox out) {
    hold(heard, among);
    announced(heard.ballot(), chosen);
    applyChosen(out);
  }

  private void hold(Acceptance heard, HeldSlots among) {
    if (heard.slot() > machine.applied()) {
      among.put(heard);
    }
  }

  private boolean isWithinReach(long slot) {
    long applied = machine.applied();
    return slot > applied && slot <= applied + reach;
  }

  /** Records a chosen prefix that a leader has announced. The highest ballot takes precedence. */
  private void announced(Ballot ballot, long chosen) {
    if (ballot.equals(announcedBy)) {
      announced = Math.max(announced, chosen);
    } else if (ballot.isAbove(announcedBy)) {
      announcedBy = ballot;
      announced = chosen;
    }
    known = Math.max(known, chosen);
    announcedAt = now;
  }

  private void learned(Message.Learned learned, Outbox out) {
    known = Math.max(known, learned.chosen());
    long slot = learned.from();
    for (Batch batch : learned.batches()) {
      hold(new Acceptance(slot++, Ballot.NONE, batch), fetched);
    }
    applyChosen(out);
  }

  // ---------------------------------------------------------------- applying

  private void applyChosen(Outbox out) {
    while (applyNext(out)) {
      // each pass applies one slot
    }
  }

  private boolean applyNext(Outbox out) {
    if (machine.isLoading()) {
      return false;
    }
    long slot = machine.applied() + 1;
    Acceptance ofPeer = fetched.get(slot);
    if (ofPeer != null) {
      return learnAndApply(slot, ofPeer.batch(), out);
    }
    if (isOver()) {
      return false;
    }
    Acceptance own = journaled.get(slot);
    if (own != null && isChosen(own)) {
      apply(slot, own.batch(), out);
      return true;
    }
    Acceptance heard = proposed.get(slot);
    return heard != null && isChosen(heard) && applyProposed(heard, out);
  }

  /** The acceptor may have been asked for its vote meanwhile, and be writing the same batch. */
  private boolean applyProposed(Acceptance heard, Outbox out) {
    if (!out.isAccepted(heard.slot(), heard.ballot())) {
      return learnAndApply(heard.slot(), heard.batch(), out);
    }
    apply(heard.slot(), heard.batch(), out);
    return true;
  }

  /** Writes a chosen batch to the journal and applies it. Returns false if the journal is full. */
  private boolean learnAndApply(long slot, Batch batch, Outbox out) {
    if (out.isFull()) {
      return false;
    }
    out.learn(slot, batch);
    apply(slot, batch, out);
    return true;
  }

  /**
   * Returns whether this batch is known to be chosen. The leader at ballot b announces slots that
   * it proposed at b. Another ballot may have proposed another batch in the same slot, and applying
   * that one would violate agreement.
   */
  private boolean isChosen(Acceptance heard) {
    return heard.ballot().equals(counted.get(heard.slot()))
        || (heard.slot() <= announced && heard.ballot().equals(announcedBy));
  }

  private void apply(long slot, Batch batch, Outbox out) {
    out.apply(slot);
    List<CommandResult> results = machine.apply(slot, batch);
    listener.applied(slot, batch);
    forgetApplied();
    passed(slot, results, out);
    if (batch.endsEpoch()) {
      enterEpoch(out);
    }
  }

  /** Emits the event that makes the replica rebuild its roles with the new members. */
  private void enterEpoch(Outbox out) {
    machine
        .epoch()
        .ifPresent(next -> out.emit(new Event.EpochBegan(next, machine.applied() >= known)));
  }

  /**
   * Continues after a snapshot has replaced the state: drops the batches that it covers, and
   * applies the chosen slots that follow.
   */
  public void installed(Outbox out) {
    forgetApplied();
    passed(machine.applied(), List.of(), out);
    if (isOver()) {
      enterEpoch(out);
    }
    applyChosen(out);
  }

  private void forgetApplied() {
    journaled.removeUpTo(machine.applied());
    proposed.removeUpTo(machine.applied());
    fetched.removeUpTo(machine.applied());
  }

  private void passed(long slot, List<CommandResult> results, Outbox out) {

    known = Math.max(known, slot);
    tellClock(out);
    out.emit(new Event.Applied(slot, results.size()));
    out.sendSelf(new Message.Applied(slot, results));
  }

  private void tellClock(Outbox out) {
    if (clock.applied(machine.applied(), machine.logTime(), machine.level())) {
      out.sendSelf(new Message.Alarm(0));
    }
  }
}
