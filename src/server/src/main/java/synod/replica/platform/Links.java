package synod.replica.platform;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.config.Settings;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;

/**
 * Carries the messages of a replica to its peers, and may lose any of them. What arrives goes to
 * {@code ReplicaAssembly.listener}, and the messages of the ring straight to the elector. The
 * default methods suit a network that finds a replica by its id. Thread-safe.
 */
public interface Links {
  /** Those of a replica that has not started yet, or has no peers. */
  Links NONE =
      new Links() {
        @Override
        public void send(Envelope<?> envelope) {}

        @Override
        public void sendToElector(Envelope<Message.ToElector> envelope) {}
      };

  void send(Envelope<?> envelope);

  /** Sends a message on the path of the ring's token. */
  void sendToElector(Envelope<Message.ToElector> envelope);

  /** Closes the connections on the path of the token. The next messages open new ones. */
  default void reconnectElectors() {}

  /** Sends what waits for these replicas now, although the event loop stays busy. */
  default void flush(List<ReplicaId> replicas) {}

  /** From now on it keeps links to these replicas. */
  default void setMembers(List<Settings.Member> members) {}

  /** See {@link synod.gateway.MemberView#announced}. */
  default List<Epoch.Address> announced(ReplicaId replica) {
    return List.of();
  }

  /** See {@link synod.gateway.MemberView#askAt}. */
  default void askAt(Map<ReplicaId, Epoch.Address> addresses) {}

  /** Whether the machine of the peer has said that its process has ended. */
  default boolean hasEnded(ReplicaId peer) {
    return false;
  }

  /** The replicas whose connections are refused, with the reason. */
  default Map<ReplicaId, String> refusals() {
    return Map.of();
  }

  /** Replicas that are no members and ask this one for the log. */
  default Map<ReplicaId, Epoch.Address> guests() {
    return Map.of();
  }

  /** Empty without TLS. */
  default Optional<Instant> certificateEnds() {
    return Optional.empty();
  }
}
