package synod.paxos.proposer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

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
 */
final class Followers {
  /** The maximum number of accepts that are deferred for a replica. */
  static final int MAX_DEFERRED = 64;

  private final Ballot ballot;
  private final int maxBytes;

  /** The followers, sorted by id. They include non-members that send requests. */
  private Follower[] all = {};

  /**
   * Creates the followers of a ballot. A replica's deferred accepts are sent once their commands
   * reach {@code maxBytes}.
   */
  Followers(Ballot ballot, int maxBytes) {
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
    private final List<Window.Open> deferred = new ArrayList<>();
    private long deferredBytes;

    /** The last chosen prefix that was sent to it. */
    private long sentChosen;

    private boolean isWaiting;
    private long listensUntil = Long.MIN_VALUE;

    private Follower(ReplicaId id) {
      this.id = id;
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

    void send(Message.Accept accept, Outbox out) {
      out.send(id, accept);
      sentChosen = accept.chosen();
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
