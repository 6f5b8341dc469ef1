package synod.ring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;

/**
 * The replicas with which this one exchanges messages. Only answers count: they prove that the link
 * works in both directions.
 */
final class Reachability {
  private final ReplicaId self;
  private final Ring ring;
  private final ElectorSettings.Detection detection;
  private final Map<ReplicaId, Long> answered = new TreeMap<>();
  private List<ReplicaId> told = List.of();
  private long pingAt;

  Reachability(ReplicaId self, Ring ring, ElectorSettings.Detection detection) {
    this.self = self;
    this.ring = ring;
    this.detection = detection;
  }

  void start(long now) {
    pingAt = now;
    told = List.of(self);
  }

  /** Records an answer from a peer. {@code at} is the time at which the request was sent, in ms. */
  void answered(ReplicaId by, long at) {
    answered.merge(by, at, Math::max);
  }

  /** Marks the replica as unreachable until it answers again. */
  void lost(ReplicaId replica) {
    answered.remove(replica);
  }

  /** Returns the reachable replicas in ring order, including this one. */
  List<ReplicaId> at(long now) {
    List<ReplicaId> reach = new ArrayList<>(ring.size());
    for (ReplicaId replica : ring.everybody()) {
      if (reaches(replica, now)) {
        reach.add(replica);
      }
    }
    return Collections.unmodifiableList(reach);
  }

  boolean reaches(ReplicaId replica, long now) {
    Long at = answered.get(replica);
    return replica.equals(self) || (at != null && now - at < detection.suspectMs());
  }

  void tick(long now, Outbox outbox) {
    if (now >= pingAt) {
      outbox.sendAll(ring.others(self), new Message.Ping(now));
      pingAt = now + detection.pingMs();
    }
    List<ReplicaId> reach = at(now);
    if (!reach.equals(told)) {
      told = reach;
      outbox.emit(new Event.ReachChanged(reach));
    }
  }
}
