package synod.gateway;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import synod.commands.Reply;
import synod.heap.HeapPlan;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.flow.LinkView;
import synod.paxos.proposer.BusyReplicas;
import synod.store.InterimState;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.CommandCodec;
import synod.store.log.Outcome;
import synod.store.log.Outcome.Cause;
import synod.store.log.Outcome.NotDone;

/**
 * Owns all commands and reads of this replica's clients until they have an outcome. None is lost
 * when a role crashes or the leader changes.
 *
 * <pre>{@code
 * client          gateway                       leader            this replica's learner
 *   | write          |                             |                        |
 *   |--------------->| Submit (commands in order)  |                        |
 *   |                |---------------------------->| ...chosen, learned...  |
 *   |                |              Applied (results)                       |
 *   |<---------------|<-----------------------------------------------------|
 *   | read           | Read                        |                        |
 *   |--------------->|---------------------------->|                        |
 *   |                |    ReadIndex (slot, time)   |                        |
 *   |                |<----------------------------|                        |
 *   |<---------------| the local state has the slot: the client reads it
 * }</pre>
 *
 * <p>This class accepts or refuses requests, and gives them their outcomes. {@link Sender} lists
 * why an accepted command is not sent yet. {@link Retries} follows the leader, and recovers from
 * losses.
 *
 * <ol>
 *   <li>Every command and every read gets exactly one outcome.
 *   <li>A command that was sent is never reported as not done, unless the log has ruled it out.
 *   <li>The pending commands and reads stay within {@link Settings#pendingBytes}, and large
 *       commands within a part of the heap.
 * </ol>
 */
public final class Gateway implements Role<Message.ToGateway> {
  /** The outcome of a command or read that was not sent before its replica stopped. */
  public static final Outcome STOPPED = NotDone.of(Cause.STOPPING);

  private static final int READ_BYTES = 256;

  private final Parts parts;
  private final PendingCommands commands;
  private final PendingReads reads;
  private final Deadlines deadlines;
  private final Capacities capacities;
  private final MemberChange members;
  private final Sender sender;
  private final Retries retries;
  private long applied;

  /**
   * The configuration of a gateway.
   *
   * @param session the id of the first session; no other incarnation of any gateway uses it
   * @param submitBytes the greatest size of a message with commands, except for a single command
   *     that is larger
   * @param pendingBytes the greatest size of all pending commands; beyond it clients are refused
   * @param sessionLimits the limits under which the log saves outcomes that were reported as
   *     unknown
   */
  public record Settings(
      long session,
      int submitBytes,
      int pendingBytes,
      Timing timing,
      SessionRequest.Limits sessionLimits) {

    /**
     * The timeouts of a gateway.
     *
     * @param retryMs the time after which it asks for unanswered commands; doubles with every retry
     * @param timeoutMs the time after which a client gets an outcome in any case
     */
    public record Timing(long retryMs, long timeoutMs) {}
  }

  /** The conditions of the replica that delay requests, or let a read skip the quorum. */
  public interface Host {
    /** Tells which replicas are busy. The gateway does not retry while the leader is busy. */
    BusyReplicas busyReplicas();

    LinkView links();

    /**
     * Returns the log time in ms if this replica holds a lease that allows a local read now.
     * Otherwise it returns empty.
     */
    OptionalLong timeUnderLease();

    boolean isShortOfMemoryForAnswers();

    /** Whether the process was paused, and does not know yet which clients have left. */
    boolean isWakingUp();

    /** Whether the local state has reached a level of the log that this version serves. */
    boolean hasServedLevel();

    /** Discards the messages for a peer that have not left this machine. */
    void resetLink(ReplicaId peer);

    /** The gateway gives up the commands of clients that have timed out. */
    void givesUpTimedOut();
  }

  /** The objects that the classes of one gateway share. */
  record Parts(
      Settings settings,
      Host host,
      MemberView view,
      PendingCommands commands,
      PendingReads reads,
      Deadlines deadlines) {

    boolean isMember(Outbox out) {
      return view.epoch().member(out.self()).isPresent();
    }
  }

  public Gateway(Settings settings, MemberView view, Capacities capacities, Host host) {
    this.commands = new PendingCommands(settings.session(), settings.sessionLimits());
    this.reads = new PendingReads(settings.session());
    this.deadlines = new Deadlines(settings.timing());
    this.parts = new Parts(settings, host, view, commands, reads, deadlines);
    this.capacities = capacities;
    this.members = new MemberChange(view);
    this.sender = new Sender(parts, new OwnCommands(parts, capacities));
    this.retries = new Retries(parts, sender);
  }

  /**
   * Returns the observer that answers piggybacked reads. The caller must register it with the local
   * state machine.
   */
  public InterimState.Observer observer() {
    return commands;
  }

  @Override
  public void start(long time, Outbox out) {
    deadlines.advance(time, false);
  }

  // ---------------------------------------------------------------- requests

  /** Accepts a command of a client. The next {@link #flush} sends it. */
  public void write(Command command, Consumer<Outcome> then) {
    write(command, PiggybackedReads.NONE, then);
  }

  /**
   * Accepts a command on which earlier reads of its connection are piggybacked: see {@link
   * Pipeline}.
   */
  public void write(Command command, PiggybackedReads piggybacked, Consumer<Outcome> then) {
    if (isFull()) {
      then.accept(overload());
      return;
    }
    int size = CommandCodec.size(command);
    Optional<NotDone> tooLarge = capacities.refusal(size);
    if (tooLarge.isPresent()) {
      refuse(command, tooLarge.get(), then);
      return;
    }
    // Large commands have a separate quota, so they do not crowd out the others.
    if (Batch.isLarge(size)
        && commands.largeBytes() > HeapPlan.largestRequest(capacities.own().heap())) {
      then.accept(NotDone.of(Cause.OVERLOAD, commands.largeBytes()));
      return;
    }
    commands.add(command, size, deadlines.ofNewRequest(), then, piggybacked);
  }

  /**
   * Refuses a command. The refusal of a command in a client session goes through the log, because
   * another replica may have submitted a copy of that command.
   */
  private void refuse(Command command, NotDone reason, Consumer<Outcome> then) {
    SessionRequest.Refuse.inPlaceOf(command, reason)
        .ifPresentOrElse(
            refusal -> commands.add(refusal, deadlines.ofNewRequest(), then),
            () -> then.accept(reason));
  }

  /**
   * Accepts a read of a client. The next {@link #flush} asks the leader for its slot. Once the
   * outcome is a {@link Confirmation}, the state of this replica is recent enough.
   */
  public void read(Consumer<Outcome> then) {
    OptionalLong time = parts.host().timeUnderLease();
    if (time.isPresent()) {
      then.accept(Confirmation.at(time.getAsLong()));
    } else if (isFull()) {
      then.accept(overload());
    } else {
      reads.add(deadlines.ofNewRequest(), then);
    }
  }

  /**
   * Accepts a read that must run again after a new slot, because its reply was {@link
   * Reply#NEEDS_SLOT}. The next {@link #flush} sends one empty command for all such reads. The
   * leader timestamps that command's slot after the reads have arrived.
   */
  public void readAfterSlot(Consumer<Outcome> then) {
    if (isFull()) {
      then.accept(overload());
      return;
    }
    reads.addForSlot(deadlines.ofNewRequest(), then);
  }

  /**
   * Starts a membership change.
   *
   * @param wanted the result of {@link Epoch#next}, in which the members' disks are not filled in
   *     yet
   * @param needed the members that must answer, because their disks are new
   */
  public void change(
      Epoch wanted, Set<ReplicaId> needed, Consumer<ChangeOutcome> then, Outbox out) {
    members.begin(wanted, needed, then, out);
  }

  private boolean isFull() {
    return commands.bytes() - commands.largeBytes() + (long) READ_BYTES * reads.size()
        >= parts.settings().pendingBytes();
  }

  private NotDone overload() {
    return NotDone.of(Cause.OVERLOAD, parts.settings().pendingBytes());
  }

  /** Whether a request was refused because too many others wait, and not for want of a quorum. */
  public static boolean isOverload(Outcome outcome) {
    return outcome instanceof NotDone refusal && refusal.cause() == Cause.OVERLOAD;
  }

  /** Sends the commands and reads that have gathered, unless they have to wait. */
  public void flush(Outbox out) {
    sender.flush(out);
  }

  // ---------------------------------------------------------------- outcomes

  @Override
  public void receive(Envelope<Message.ToGateway> envelope, Outbox out) {
    Message.ToGateway message = envelope.message();
    switch (message) {
      case Message.Applied slot -> applied(slot, out);
      case Message.ReadIndex index -> {
        if (reads.index(index, applied)) {
          retries.oldestReadIsAnswered();
        }
      }
      case Message.Receipt receipt -> retries.received(receipt, applied, out);
      case Message.DiskIs disk -> members.answered(envelope.from(), disk);
      case Message.Leader changed -> retries.leaderChanged(changed.ballot(), out);
      case Message.NotLeading refusal -> retries.notLeading(refusal, out);
      case Message.Busy _ -> retries.leaderIsBusy();
    }
  }

  private void applied(Message.Applied message, Outbox out) {
    applied = Math.max(applied, message.slot());
    long session = commands.session();
    boolean isDeferred = false;
    for (CommandResult result : message.results()) {
      if (result.session() != commands.session()) {
        continue;
      }
      if (result.wasDeferred()) {
        isDeferred = true;
      } else if (commands.answer(result)) {
        retries.commandIsAnswered();
      }
    }
    reads.applied(applied);
    members.applied(applied);
    if (commands.session() != session) {
      retries.sessionChanged();
    }
    retries.applied(applied, isDeferred, out);
    sender.applied(out);
  }

  @Override
  public void tick(long time, Outbox out) {
    deadlines.advance(time, retries.areOutcomesLate());
    members.tick(time, sender.leader(), out);
    sender.followWakeup();
    giveUp(deadlines.passed(parts.isMember(out)), sender.hasLeader());
    retries.tick(out);
    sender.tick(out);
  }

  /** Ends every pending command and read as its timeout would. None of them is sent again. */
  public void giveUpAll() {
    giveUp(deadlines.ofNewRequest(), false);
  }

  private void giveUp(long passedDeadline, boolean isLeaderKnown) {
    commands.giveUp(passedDeadline, isLeaderKnown);
    reads.giveUp(passedDeadline);
  }

  /** Gives every pending command and read the outcome that is known now. */
  public void stop() {
    members.stop();
    commands.stop();
    reads.stop();
  }
}
