package synod.gateway;

import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * Sends the reads and commands of a gateway to the leader. Commands leave in order, so all later
 * ones wait with the first. Reads wait only for a leader. These are all reasons for a wait:
 *
 * <pre>
 * a command waits while                            until                           see
 * -----------------------------------------------  ------------------------------  ----------------
 * no leader is known                               one is known                    hasLeader
 * the log has a level that is not served           the level is raised             mustPause
 * the process wakes up from a pause                it knows which clients left     mustPause
 * unread answers leave too little memory           half of its timeout, at most    mustPause
 * the session is not open                          the first command is answered   PendingCommands
 * a large command or 4 MiB are in flight           those are answered or given up  PendingCommands
 * the window is full after a loss or Message.Busy  an answer, or the next loss     CongestionWindow
 * </pre>
 *
 * <p>Each applied slot and each tick checks whether the wait has ended. The timeout of a command
 * runs meanwhile. If it was never sent, it is then not done.
 */
final class Sender {
  private final Gateway.Parts parts;
  private final PendingCommands commands;
  private final OwnCommands own;
  private final CongestionWindow window = new CongestionWindow();
  private Ballot leader = Ballot.NONE;
  private ReplicaId submittedTo = leader.replica();
  private boolean wasWakingUp;

  /** Whether the last {@link #flush} has left a command behind. */
  private boolean isWaiting;

  Sender(Gateway.Parts parts, OwnCommands own) {
    this.parts = parts;
    this.commands = parts.commands();
    this.own = own;
  }

  /** Sends all that need not wait. Reads go first, so that they can share the commands' slot. */
  void flush(Outbox out) {
    if (!hasLeader()) {
      return;
    }
    own.announce(out);
    if (parts.reads().hasUnasked()) {
      out.send(leader.replica(), new Message.Read(parts.reads().ask()));
    }
    own.confirmReads();
    followWakeup();
    boolean isPaused = commands.maySend() && mustPause();
    int maxBytes = parts.settings().submitBytes();
    while (!isPaused && commands.maySend() && window.maySend()) {
      out.send(leader.replica(), new Message.Submit(commands.takeUnsent(maxBytes)));
      window.sent(commands.lastSent());
      submittedTo = leader.replica();
    }
    isWaiting = commands.hasUnsent();
  }

  /** The level never falls, so no command enters a slot of a level that is not served. */
  private boolean mustPause() {
    long halfTimeout = parts.settings().timing().timeoutMs() / 2;
    return !parts.host().hasServedLevel()
        || (wasWakingUp && commands.hasAnyOfAConnection())
        || (parts.host().isShortOfMemoryForAnswers()
            && commands.nextEndsAfter(parts.deadlines().ofNewRequest() - halfTimeout));
  }

  /** Gives up the commands of the clients that have left while the process was paused. */
  void followWakeup() {
    boolean before = wasWakingUp;
    wasWakingUp = parts.host().isWakingUp();
    if (before && !wasWakingUp) {
      commands.giveUpIf(PiggybackedReads::isAbandoned);
    }
  }

  void applied(Outbox out) {
    window.answeredBelow(commands.answeredBelow());
    if (isWaiting) {
      flush(out);
    }
  }

  void tick(Outbox out) {
    if (hasLeader() && (own.acknowledge(out) || own.announce(out) || isWaiting)) {
      flush(out);
    }
  }

  /** Closes the window. An immediate retry would only add to the load. */
  void leaderIsBusy() {
    window.closeUntil(commands.lastSent());
    window.answeredBelow(commands.answeredBelow());
  }

  void restartWindow() {
    window.restart();
  }

  void follow(Ballot ballot) {
    leader = ballot;
  }

  Ballot leader() {
    return leader;
  }

  boolean hasLeader() {
    return !leader.equals(Ballot.NONE);
  }

  /** The receiver of the last commands. It stays while no leader is known. */
  ReplicaId submittedTo() {
    return submittedTo;
  }
}
