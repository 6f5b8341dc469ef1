package synod.paxos.proposer;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import synod.paxos.Ballot;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * What a leader still has to tell the other replicas: accepts that it has deferred, and the chosen
 * prefix.
 *
 * <p>A replica outside the quorum ({@link QuorumSelector}) that waits for no slot gets its accepts
 * in batches. A message that comes with others costs a replica a fraction of one that wakes it.
 *
 * <p>The chosen prefix travels with every accept. When no accept is on its way, the replicas that
 * wait for a slot, because they have sent commands or reads, are told at once. All others are told
 * soon ({@link Phase2#tellSoon}), or with the next tick.
 */
final class Followers {
  /** At most so many accepts are deferred for a replica. */
  static final int MOST_DEFERRED = 64;

  private final int mostBytes;
  private final TreeMap<ReplicaId, Deferred> deferred = new TreeMap<>();
  private final TreeMap<ReplicaId, Long> toldChosen = new TreeMap<>();
  private final TreeSet<ReplicaId> waiting = new TreeSet<>();
  private final TreeMap<ReplicaId, Long> listening = new TreeMap<>();

  private static final class Deferred {
    private final List<Window.Open> slots = new ArrayList<>();
    private long bytes;
  }

  /** {@code mostBytes}: at most so many bytes of commands are deferred for a replica. */
  Followers(int mostBytes) {
    this.mostBytes = mostBytes;
  }

  /** A ballot begins. */
  void clear() {
    deferred.clear();
    toldChosen.clear();
    waiting.clear();
    listening.clear();
  }

  // ---------------------------------------------------------------- deferred accepts

  /** Returns whether so much is deferred for the replica now that it has to be sent. */
  boolean defer(ReplicaId replica, Window.Open slot) {
    Deferred accepts = deferred.computeIfAbsent(replica, none -> new Deferred());
    accepts.slots.add(slot);
    accepts.bytes += slot.batch().commands().size();
    return accepts.slots.size() >= MOST_DEFERRED || accepts.bytes >= mostBytes;
  }

  /** The replicas for which accepts are deferred. */
  List<ReplicaId> deferred() {
    return List.copyOf(deferred.keySet());
  }

  /** In the order in which they were proposed. */
  List<Window.Open> takeDeferred(ReplicaId replica) {
    Deferred accepts = deferred.remove(replica);
    return accepts == null ? List.of() : accepts.slots;
  }

  // ---------------------------------------------------------------- the chosen prefix

  /** The replica has sent commands or reads, and waits for their slot. */
  void waits(ReplicaId replica) {
    waiting.add(replica);
  }

  boolean isWaiting(ReplicaId replica) {
    return waiting.contains(replica);
  }

  /** The replica counts as waiting until this time, also after its slot. */
  void listens(ReplicaId replica, long until) {
    listening.put(replica, until);
  }

  void noneWaits(long now) {
    listening.values().removeIf(until -> until <= now);
    waiting.retainAll(listening.keySet());
  }

  /** An accept has told these replicas the chosen prefix. */
  void told(List<ReplicaId> replicas, long chosen) {
    replicas.forEach(replica -> toldChosen.put(replica, chosen));
  }

  void tellWaiting(Ballot ballot, long chosen, Outbox out) {
    waiting.forEach(replica -> tell(replica, ballot, chosen, out));
  }

  void tellAll(List<ReplicaId> replicas, Ballot ballot, long chosen, Outbox out) {
    replicas.forEach(replica -> tell(replica, ballot, chosen, out));
  }

  private void tell(ReplicaId replica, Ballot ballot, long chosen, Outbox out) {
    if (!replica.equals(out.self()) && toldChosen.getOrDefault(replica, 0L) < chosen) {
      toldChosen.put(replica, chosen);
      out.send(replica, new Message.Chosen(ballot, chosen));
    }
  }
}
