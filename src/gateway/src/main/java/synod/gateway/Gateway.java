package synod.gateway;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import synod.commands.Reply;
import synod.heap.HeapPlan;
import synod.paxos.Ballot;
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
 * <p><b>Commands.</b> If no answer arrives, the gateway asks the leader ({@link Inquiry}). If the
 * command is lost, the leader has changed, or a slot has deferred the command, the gateway sends it
 * again under the same number, together with all later ones. The state machine applies each number
 * once and in order. {@link CongestionWindow} limits the rate. {@link PendingCommands} chooses the
 * session.
 *
 * <p><b>Timeouts.</b> After its timeout the client learns that the outcome is unknown. The gateway
 * continues until the log has settled and saved the outcome. {@link Deadlines} stretches the
 * timeouts while the outcomes are only late.
 *
 * <p><b>Reads.</b> If no read index arrives for a read, the gateway sends an empty command in its
 * place and answers the read once that command is applied. It does the same for a read that touches
 * a key that is due to expire at the leader's time, since only a slot may delete a key.
 *
 * <p><b>Limits.</b> Every command passes through the gateway, so it refuses one that is too large
 * for the links. It also announces the size limits of its replica, ahead of the commands of its
 * clients.
 *
 * <p><b>Large answers.</b> While clients have not taken unexpectedly large answers and memory is
 * short, commands wait, for half of their timeout at most. An answer is dropped if there is no
 * memory for it.
 *
 * <p><b>At an old level</b> of the log, all commands wait. The level never falls, so no command of
 * this version enters a slot of a level that it does not serve.
 *
 * <p><b>After a pause</b> of its process, the commands of connections wait until the server knows
 * which clients have left. The gateway gives their commands up, and sends the others.
 *
 * <p><b>A client that has timed out</b> may have written elsewhere since. So its commands are given
 * up if they are lost, if the leader changes, or if they are stuck in a link.
 *
 * <p><b>After its replica has left the members</b>, no leader makes itself known here. The gateway
 * sends its last requests to the replica that should lead first, and soon gives up on them: its
 * clients have to find the new members before this replica is switched off.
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

  private final Settings settings;
  private final PendingCommands commands;
  private final PendingReads reads;
  private final MemberView view;
  private final MemberChange members;
  private final Capacities capacities;
  private final CongestionWindow window = new CongestionWindow();
  private final Inquiry inquiry;
  private final Deadlines deadlines;
  private final RetryTimer retry;
  private final Host host;
  private boolean wasWakingUp;
  private boolean isPaused;
  private Ballot leader = Ballot.NONE;

  /** The receiver of the last commands. It stays while no leader is known. */
  private ReplicaId submittedTo = leader.replica();

  private long applied;
  private long now;

  /** Earliest time of the next announcement; {@code Long.MAX_VALUE} while one is in flight. */
  private long nextAnnouncement = Long.MIN_VALUE;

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
  }

  public Gateway(Settings settings, MemberView view, Capacities capacities, Host host) {
    this.host = host;
    this.capacities = capacities;
    this.settings = settings;
    this.commands = new PendingCommands(settings.session(), settings.sessionLimits());
    this.reads = new PendingReads(settings.session());
    this.inquiry = new Inquiry(PendingReads.firstId(settings.session()));
    this.deadlines = new Deadlines(settings.timing());
    this.retry = new RetryTimer(settings.timing().retryMs());
    this.view = view;
    this.members = new MemberChange(view);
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
    now = time;
  }

  // ---------------------------------------------------------------- clients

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
    commands.add(command, size, deadline(), then, piggybacked);
  }

  /**
   * Refuses a command. The refusal of a command in a client session goes through the log, because
   * another replica may have submitted a copy of that command.
   */
  private void refuse(Command command, NotDone reason, Consumer<Outcome> then) {
    SessionRequest.Refuse.inPlaceOf(command, reason)
        .ifPresentOrElse(
            refusal -> commands.add(refusal, deadline(), then), () -> then.accept(reason));
  }

  /**
   * Accepts a read of a client. The next {@link #flush} asks the leader for its slot. Once the
   * outcome is a {@link Confirmation}, the state of this replica is recent enough.
   */
  public void read(Consumer<Outcome> then) {
    OptionalLong time = host.timeUnderLease();
    if (time.isPresent()) {
      then.accept(Confirmation.at(time.getAsLong()));
    } else if (isFull()) {
      then.accept(overload());
    } else {
      reads.add(deadline(), then);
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
    reads.addForSlot(deadline(), then);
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
        >= settings.pendingBytes();
  }

  private NotDone overload() {
    return NotDone.of(Cause.OVERLOAD, settings.pendingBytes());
  }

  /** Whether a request was refused because too many others wait, and not for want of a quorum. */
  public static boolean isOverload(Outcome outcome) {
    return outcome instanceof NotDone refusal && refusal.cause() == Cause.OVERLOAD;
  }

  /**
   * Sends all commands and reads that have gathered, if a leader is known. Reads go first, so that
   * they can share the slot of the commands.
   */
  public void flush(Outbox out) {
    if (leader.equals(Ballot.NONE)) {
      return;
    }
    announce(out);
    if (reads.hasUnasked()) {
      out.send(leader.replica(), new Message.Read(reads.ask()));
    }
    if (reads.needSlot()) {
      addEmptyCommand(reads.takeForSlot());
    }
    followWakeup();
    isPaused = commands.hasUnsent() && mustWait();
    while (!isPaused && commands.hasUnsent() && window.maySend()) {
      out.send(leader.replica(), new Message.Submit(commands.takeUnsent(settings.submitBytes())));
      window.sent(commands.lastSent());
      submittedTo = leader.replica();
    }
  }

  private boolean mustWait() {
    return !host.hasServedLevel()
        || (wasWakingUp && commands.hasAnyOfAConnection())
        || (host.isShortOfMemoryForAnswers()
            && commands.nextEndsAfter(deadline() - settings.timing().timeoutMs() / 2));
  }

  private void followWakeup() {
    boolean before = wasWakingUp;
    wasWakingUp = host.isWakingUp();
    if (before && !wasWakingUp) {
      commands.giveUpIf(PiggybackedReads::isAbandoned);
    }
  }

  /**
   * Queues an announcement of this replica's capacity if one is due, and returns whether it did.
   */
  private boolean announce(Outbox out) {
    Optional<Command> due =
        now < nextAnnouncement || !host.hasServedLevel()
            ? Optional.empty()
            : capacities.announcement(out.self(), view);
    if (due.isPresent()) {
      nextAnnouncement = Long.MAX_VALUE;
      commands.addFirst(
          due.get(), deadline(), outcome -> nextAnnouncement = now + settings.timing().retryMs());
    }
    return due.isPresent();
  }

  /** Ends every pending command and read as its timeout would. None of them is sent again. */
  public void giveUpAll() {
    commands.giveUp(deadline(), false);
    reads.giveUp(deadline());
  }

  /** Gives every pending command and read the outcome that is known now. */
  public void stop() {
    members.stop();
    commands.stop();
    reads.stop();
  }

  // ---------------------------------------------------------------- messages

  @Override
  public void receive(Envelope<Message.ToGateway> envelope, Outbox out) {
    Message.ToGateway message = envelope.message();
    if (message instanceof Message.Applied slot) {
      applied(slot, out);
    } else if (message instanceof Message.ReadIndex index) {
      if (reads.index(index, applied)) {
        retry.restartForReads(now);
      }
    } else if (message instanceof Message.Receipt receipt) {
      received(receipt, out);
    } else if (message instanceof Message.DiskIs disk) {
      members.answered(envelope.from(), disk);
    } else if (message instanceof Message.Leader changed) {
      leaderChanged(changed.ballot(), out);
    } else if (message instanceof Message.NotLeading refusal) {
      notLeading(refusal, out);
    } else if (message instanceof Message.Busy) {
      // An immediate retry would only add to the load: wait for the next regular one.
      window.closeUntil(commands.lastSent());
      window.answeredBelow(commands.answeredBelow());
    }
  }

  private void applied(Message.Applied message, Outbox out) {
    applied = Math.max(applied, message.slot());
    long session = commands.session();
    boolean wasOpen = commands.isOpen();
    boolean wasHeld = commands.isHeld();
    boolean isDeferred = false;
    for (CommandResult result : message.results()) {
      if (result.session() != commands.session()) {
        continue;
      }
      if (result.wasDeferred()) {
        isDeferred = true;
      } else if (commands.answer(result)) {
        retry.restartForCommands(now);
        retry.resetBackoff();
      }
    }
    reads.applied(applied);
    members.applied(applied);
    boolean sessionChanged = commands.session() != session;
    if (sessionChanged) {
      window.restart();
      inquiry.end();
    }
    inquiry.answeredBelow(commands.answeredBelow());
    boolean hasOpened = commands.isOpen() != wasOpen || commands.isHeld() != wasHeld;
    if (hasLostCommands()) {
      sendAgainAfterLoss(out);
    } else if (isDeferred) {
      sendAgain(out);
    } else if (window.answeredBelow(commands.answeredBelow())
        || sessionChanged
        || hasOpened
        || isPaused) {
      flush(out);
    }
  }

  private void received(Message.Receipt receipt, Outbox out) {
    if (!inquiry.take(receipt)) {
      return;
    }
    if (hasLostCommands()) {
      sendAgainAfterLoss(out);
    } else {
      retry.resetBackoff();
      if (receipt.isMoving()) {
        deadlines.commandsMove(now);
      }
    }
  }

  private boolean hasLostCommands() {
    return inquiry.showsLoss(applied) && !host.busyReplicas().isInGracePeriod(leader.replica());
  }

  /**
   * Handles a new leader, which gets everything again at once. After a restored link to the same
   * leader, the gateway asks at once.
   */
  private void leaderChanged(Ballot ballot, Outbox out) {
    boolean hasRetried = retry.hasBackedOff();
    retry.resetBackoff();
    if (!ballot.equals(leader)) {
      leader = ballot;
      sendAgainAfterLoss(out);
    } else if (hasRetried) {
      askAgain(out);
    }
  }

  /** Handles a refusal from a replica that does not lead. The next tick asks again. */
  private void notLeading(Message.NotLeading refusal, Outbox out) {
    if (refusal.promised().compareTo(leader) >= 0) {
      leader = isMember(out) ? leader : refusal.promised();
      retry.expire(now);
    }
  }

  // ---------------------------------------------------------------- time

  @Override
  public void tick(long time, Outbox out) {
    if (areOutcomesLate()) {
      deadlines.stretch(time - now);
    }
    now = time;
    members.tick(now, leader, out);
    boolean wasHeld = commands.isHeld();
    followWakeup();
    giveUp(isMember(out));
    if (commands.hasSent() && host.links().isStalled(submittedTo) && !areOutcomesLate()) {
      giveUpTimedOut();
    }
    if (!isMember(out)) {
      guessLeader(view.epoch(), out);
    }
    if (host.busyReplicas().isInGracePeriod(leader.replica()) || !reads.isAsking()) {
      retry.restartForReads(now);
    }
    if (commands.isEmpty()) {
      retry.restartForCommands(now);
    }
    if (commands.isEmpty() && !reads.isAsking()) {
      retry.resetBackoff();
    } else if (retry.isDue(now)) {
      if (retry.isDueForReads(now) && !leader.equals(Ballot.NONE) && host.hasServedLevel()) {
        // The leader may be reachable although its answers are lost, so confirm the reads by a
        // slot.
        reads.stopAsking();
      }
      retry.backOff();
      if (isMember(out)) {
        askAgain(out);
      } else {
        // A former member would not hear of the slot of a receipt before its short timeout.
        sendAgain(out);
      }
    } else if (wasHeld && !commands.isHeld()) {
      flush(out);
    }
    sendOwnCommands(out);
  }

  private void giveUpTimedOut() {
    if (commands.giveUpIf(PiggybackedReads::hasTimedOut) && host.links().isStalled(submittedTo)) {
      host.resetLink(submittedTo);
    }
  }

  private boolean areOutcomesLate() {
    return host.busyReplicas().holdUpSlots()
        || deadlines.areCommandsMoving(now)
        || (!commands.isEmpty() && host.links().isSending(leader.replica()));
  }

  /**
   * Sends a due capacity announcement, resumes paused commands, or acknowledges large answers with
   * an empty command. All replicas keep a session's last answers until its next command.
   */
  private void sendOwnCommands(Outbox out) {
    if (leader.equals(Ballot.NONE)) {
      return;
    }
    if (commands.isEmpty() && commands.hasLargeAnswers() && isMember(out)) {
      addEmptyCommand(outcome -> {});
      flush(out);
    } else if (announce(out) || isPaused) {
      flush(out);
    }
  }

  private boolean isMember(Outbox out) {
    return view.epoch().member(out.self()).isPresent();
  }

  /**
   * Guesses the leader once in each epoch, because a former member is not told. If the guess is
   * wrong, {@link #notLeading} corrects it.
   */
  private void guessLeader(Epoch epoch, Outbox out) {
    if (leader.epoch() < epoch.number()) {
      ReplicaId first = epoch.firstLeader(leader.replica());
      leaderChanged(new Ballot(Ballot.roundBefore(epoch.number()), first), out);
    }
  }

  /** Ends the requests that have timed out. */
  private void giveUp(boolean isMember) {
    long passed = deadlines.passed(now, isMember);
    commands.giveUp(passed, !leader.equals(Ballot.NONE));
    reads.giveUp(passed);
  }

  private long deadline() {
    return deadlines.ofNewRequest(now);
  }

  private void addEmptyCommand(Consumer<Outcome> then) {
    commands.add(PendingCommands.EMPTY, deadline(), then);
  }

  /** Asks the leader for the unanswered commands, and repeats the reads. */
  private void askAgain(Outbox out) {
    retry.restart(now);
    reads.askAllAgain();
    if (commands.hasSent() && !leader.equals(Ballot.NONE)) {
      out.send(leader.replica(), inquiry.ask(commands.lastSent()));
    }
    flush(out);
  }

  private void sendAgainAfterLoss(Outbox out) {
    giveUpTimedOut();
    sendAgain(out);
  }

  private void sendAgain(Outbox out) {
    inquiry.end();
    retry.restart(now);
    if (commands.sendAllAgain()) {
      window.restart();
    }
    reads.askAllAgain();
    flush(out);
  }
}
