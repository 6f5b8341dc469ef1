package synod.paxos.proposer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import synod.paxos.Ballot;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Progress;
import synod.paxos.flow.ProgressTracker;

/**
 * What a leader still has to tell the other replicas: accepts that it has deferred, and the chosen
 * prefix.
 *
 * <p>A replica outside the quorum ({@link QuorumSelector}) that waits for no slot gets its accepts
 * in batches. That is much cheaper than waking it for each message.
 *
 * <p>The chosen prefix travels with every accept. When no accept is in flight, the replicas that
 * wait for a slot, because they have sent commands or reads, are told at once. All others are told
 * soon ({@link Phase2#tellSoon}), or with the next tick.
 *
 * <p>An accept is withheld from a replica that lags, or whose link is full: see {@link Progress}.
 */
final class Followers {
  /** The maximum number of accepts that are deferred for a replica. */
  static final int MAX_DEFERRED = 64;

  private final Ballot ballot;
  private final int maxBytes;
  private final Window window;
  private final ProgressTracker tracker;

  /** The followers, sorted by id. They include non-members that send requests. */
  private Follower[] all = {};

  /**
   * Creates the followers of a ballot. A replica's deferred accepts are sent once their commands
   * reach {@code maxBytes}.
   */
  Followers(Ballot ballot, int maxBytes, Window window, ProgressTracker tracker) {
    this.window = window;
    this.tracker = tracker;
    this.ballot = ballot;
    this.maxBytes = maxBytes;
  }

  /** Returns the record of this replica, and creates it if necessary. */
  Follower of(ReplicaId replica) {
    for (Follower follower : all) {
      if (follower.id.equals(replica)) {
        return follower;
      }
    }
    Follower added = new Follower(replica);
    all = Arrays.copyOf(all, all.length + 1);
    all[all.length - 1] = added;
    Arrays.sort(all, Comparator.comparing(follower -> follower.id));
    return added;
  }

  /** Records which acceptors have formed the quorum of a slot. The others' votes are not needed. */
  void chosenBy(List<ReplicaId> acceptors) {
    for (Follower follower : all) {
      follower.progress.setNeeded(acceptors.contains(follower.id));
    }
  }

  /** Clears the waiting flag of each replica, unless a recent read keeps it waiting. */
  void noneWaits(long now) {
    for (Follower follower : all) {
      follower.isWaiting &= now < follower.listensUntil;
    }
  }

  /** Sends the waiting replicas their deferred accepts, and the chosen prefix. */
  void tellWaiting(long chosen, Outbox out) {
    for (Follower follower : all) {
      if (follower.isWaiting) {
        follower.sendDeferred(chosen, out);
      }
    }
    for (Follower follower : all) {
      if (follower.isWaiting) {
        follower.sendChosen(chosen, out);
      }
    }
  }

  /** Sends all deferred accepts, and the chosen prefix to these members. */
  void tellAll(List<ReplicaId> members, long chosen, Outbox out) {
    for (Follower follower : all) {
      follower.sendDeferred(chosen, out);
    }
    for (ReplicaId member : members) {
      of(member).sendChosen(chosen, out);
    }
  }

  /** The leader's record of one replica. */
  final class Follower {
    private final ReplicaId id;
    private final Progress progress;
    private final List<Window.Open> deferred = new ArrayList<>();
    private long deferredBytes;

    /** The last chosen prefix that was sent to it. */
    private long sentChosen;

    private boolean isWaiting;
    private long listensUntil = Long.MIN_VALUE;

    /** See {@link Message.Question}. */
    private long question;

    /** When the replica has last shown that it works on a large accept, in ms. */
    private long workedAt = Long.MIN_VALUE;

    private Follower(ReplicaId id) {
      this.id = id;
      this.progress = tracker.of(id);
    }

    boolean takesAccepts() {
      return progress.takesAccepts();
    }

    /** Returns whether the replica may hear no accept for a while, although slots are proposed. */
    boolean needsKeepAlive() {
      return !takesAccepts() || tracker.links().isSending(id);
    }

    void works(long now) {
      workedAt = now;
    }

    /**
     * Returns when the replica has last shown that it works on the slot, or {@link Long#MAX_VALUE}
     * if it has accepted it.
     */
    long workedOn(long slot) {
      return progress.hasAccepted(slot) ? Long.MAX_VALUE : workedAt;
    }

    /**
     * Marks the replica as waiting for the slot of its commands or reads, so that it gets accepts
     * at once.
     */
    void waits() {
      isWaiting = true;
    }

    /**
     * Keeps a waiting replica marked as waiting until the time {@code until}, in ms, even if its
     * requests are answered earlier. Meanwhile it gets each accept at once.
     */
    void listens(long until) {
      listensUntil = until;
    }

    /** Sends an accept that requests a vote, after the deferred ones. */
    void requestVote(Message.Accept accept, Outbox out) {
      sendDeferred(accept.chosen(), out);
      send(accept, out);
    }

    /** Requests the votes for all open slots, whose batches the replica should have. */
    void requestVotes(Outbox out) {
      sendDeferred(window.chosen(), out);
      out.send(
          id, new Message.AskVotes(ballot, window.chosen() + 1, window.lastProposed(), question));
    }

    /**
     * Sends the open slots again that the replica lacks, unless that has been done since it was
     * asked.
     */
    void sendMissing(Message.Missing missing, Outbox out) {
      if (missing.question() != question) {
        return;
      }
      question++;
      for (long slot : missing.slots()) {
        window.find(slot).ifPresent(open -> sendAgain(open, out));
      }
    }

    private void sendAgain(Window.Open open, Outbox out) {
      progress.setNeeded(true);
      out.emit(new Event.Retransmitted(ballot, open.slot()));
      send(new Message.Accept(ballot, open.slot(), open.batch(), window.chosen(), true), out);
    }

    private void send(Message.Accept accept, Outbox out) {
      if (takesAccepts() && !tracker.links().isFull(id, window.openBytes())) {
        progress.sentAccept(accept.slot());
        out.send(id, accept);
        sentChosen = accept.chosen();
      } else {
        progress.withheldAccept();
      }
    }

    /** Queues the slot. Sends the queue if it is full, or if the replica waits. */
    void defer(Window.Open slot, long chosen, Outbox out) {
      deferred.add(slot);
      deferredBytes += slot.batch().commands().size();
      if (isWaiting || deferred.size() >= MAX_DEFERRED || deferredBytes >= maxBytes) {
        sendDeferred(chosen, out);
      }
    }

    private void sendDeferred(long chosen, Outbox out) {
      if (deferred.isEmpty()) {
        return;
      }
      for (Window.Open open : deferred) {
        send(new Message.Accept(ballot, open.slot(), open.batch(), chosen, false), out);
      }
      deferred.clear();
      deferredBytes = 0;
    }

    private void sendChosen(long chosen, Outbox out) {
      if (sentChosen < chosen && !id.equals(out.self())) {
        sentChosen = chosen;
        out.send(id, new Message.Chosen(ballot, chosen));
      }
    }
  }
}
