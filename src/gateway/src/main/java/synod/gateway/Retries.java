package synod.gateway;

import synod.paxos.Ballot;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * Follows the leader, and decides when a gateway sends its requests again.
 *
 * <p>If no answer arrives, the gateway asks the leader ({@link Inquiry}). If a command is lost, the
 * leader has changed, or a slot has deferred the command, the gateway sends it again under the same
 * number, together with all later ones. The state machine applies each number once and in order.
 *
 * <p>A client that has timed out may have written elsewhere since. So its commands are given up if
 * they are lost, if the leader changes, or if they are stuck in a link. A refusal by a busy leader
 * is flow control, and no loss.
 */
final class Retries {
  private static final long NONE = -1;

  private final Gateway.Parts parts;
  private final Gateway.Host host;
  private final PendingCommands commands;
  private final PendingReads reads;
  private final Sender sender;
  private final Inquiry inquiry;
  private final RetryTimer timer;

  /** The leader has refused commands up to this number, and they have not been sent again. */
  private long refusedUpTo = NONE;

  Retries(Gateway.Parts parts, Sender sender) {
    this.parts = parts;
    this.host = parts.host();
    this.commands = parts.commands();
    this.reads = parts.reads();
    this.sender = sender;
    this.inquiry = new Inquiry(PendingReads.firstId(parts.settings().session()));
    this.timer = new RetryTimer(parts.settings().timing().retryMs());
  }

  // ---------------------------------------------------------------- answers

  void commandIsAnswered() {
    timer.restartForCommands(now());
    timer.resetBackoff();
  }

  void oldestReadIsAnswered() {
    timer.restartForReads(now());
  }

  void sessionChanged() {
    sender.restartWindow();
    inquiry.end();
    refusedUpTo = NONE;
  }

  void leaderIsBusy() {
    refusedUpTo = commands.lastSent();
    sender.leaderIsBusy();
  }

  /** Sends again if the applied slots show a loss or a deferral. */
  void applied(long applied, boolean isDeferred, Outbox out) {
    inquiry.answeredBelow(commands.answeredBelow());
    if (hasLostCommands(applied)) {
      sendAgainAfterLoss(out);
    } else if (isDeferred) {
      sendAgain(out);
    }
  }

  void received(Message.Receipt receipt, long applied, Outbox out) {
    if (!inquiry.take(receipt)) {
      return;
    }
    if (hasLostCommands(applied)) {
      sendAgainAfterLoss(out);
    } else {
      timer.resetBackoff();
      if (receipt.isMoving()) {
        parts.deadlines().commandsMove();
      }
    }
  }

  private boolean hasLostCommands(long applied) {
    return inquiry.showsLoss(applied) && !host.busyReplicas().isInGracePeriod(leader());
  }

  /** Whether a long slot, a slow link or a slow disk explains why outcomes are missing. */
  boolean areOutcomesLate() {
    return host.busyReplicas().holdUpSlots()
        || parts.deadlines().areCommandsMoving()
        || (!commands.isEmpty() && host.links().isSending(leader()));
  }

  // ---------------------------------------------------------------- the leader

  /**
   * Handles a new leader, which gets everything again at once. After a restored link to the same
   * leader, the gateway asks at once.
   */
  void leaderChanged(Ballot ballot, Outbox out) {
    boolean hasRetried = timer.hasBackedOff();
    timer.resetBackoff();
    if (!ballot.equals(sender.leader())) {
      sender.follow(ballot);
      giveUpTimedOut();
      sendAgain(out);
    } else if (hasRetried) {
      askAgain(out);
    }
  }

  /** Handles a refusal from a replica that does not lead. The next tick asks again. */
  void notLeading(Message.NotLeading refusal, Outbox out) {
    if (refusal.promised().compareTo(sender.leader()) >= 0) {
      sender.follow(parts.isMember(out) ? sender.leader() : refusal.promised());
      timer.expire(now());
    }
  }

  /**
   * Guesses the leader once in each epoch, because a former member is not told. If the guess is
   * wrong, {@link #notLeading} corrects it.
   */
  private void guessLeader(Epoch epoch, Outbox out) {
    if (sender.leader().epoch() < epoch.number()) {
      ReplicaId first = epoch.firstLeader(leader());
      leaderChanged(new Ballot(Ballot.roundBefore(epoch.number()), first), out);
    }
  }

  // ---------------------------------------------------------------- retries

  void tick(Outbox out) {
    if (commands.hasSent() && isLinkStalled() && !areOutcomesLate()) {
      giveUpTimedOut();
    }
    if (!parts.isMember(out)) {
      guessLeader(parts.view().epoch(), out);
    }
    if (host.busyReplicas().isInGracePeriod(leader()) || !reads.isAsking()) {
      timer.restartForReads(now());
    }
    if (commands.isEmpty()) {
      timer.restartForCommands(now());
    }
    if (commands.isEmpty() && !reads.isAsking()) {
      timer.resetBackoff();
    } else if (timer.isDue(now())) {
      retry(out);
    }
  }

  private void retry(Outbox out) {
    if (timer.isDueForReads(now()) && sender.hasLeader() && host.hasServedLevel()) {
      // The leader may be reachable although its answers are lost, so confirm the reads by a slot.
      reads.stopAsking();
    }
    timer.backOff();
    if (parts.isMember(out)) {
      askAgain(out);
    } else {
      // A former member would not hear of the slot of a receipt before its short timeout.
      sendAgain(out);
    }
  }

  /** Asks the leader for the unanswered commands, and repeats the reads. */
  private void askAgain(Outbox out) {
    timer.restart(now());
    reads.askAllAgain();
    if (commands.hasSent() && sender.hasLeader()) {
      out.send(leader(), inquiry.ask(commands.lastSent()));
    }
    sender.flush(out);
  }

  private void sendAgainAfterLoss(Outbox out) {
    if (commands.answeredBelow() > refusedUpTo) {
      giveUpTimedOut();
    }
    sendAgain(out);
  }

  private void sendAgain(Outbox out) {
    refusedUpTo = NONE;
    inquiry.end();
    timer.restart(now());
    if (commands.sendAllAgain()) {
      sender.restartWindow();
    }
    reads.askAllAgain();
    sender.flush(out);
  }

  private void giveUpTimedOut() {
    host.givesUpTimedOut();
    if (commands.giveUpIf(PiggybackedReads::hasTimedOut) && isLinkStalled()) {
      host.resetLink(sender.submittedTo());
    }
  }

  private boolean isLinkStalled() {
    return host.links().isStalled(sender.submittedTo());
  }

  private ReplicaId leader() {
    return sender.leader().replica();
  }

  private long now() {
    return parts.deadlines().now();
  }
}
