package synod.replica.platform;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import synod.base.Bytes;
import synod.config.Settings;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.paxos.flow.Link;
import synod.transport.Packets;

/**
 * Carries the messages of a replica to its peers, and may lose any of them. What arrives goes to
 * {@code ReplicaAssembly.listener}, and the messages of the ring straight to the elector. The
 * default methods suit a network that finds a replica by its id. Thread-safe.
 */
public interface Links {
  /** Links that drop all messages, for a replica that has not started yet or has no peers. */
  Links NONE =
      new Links() {
        @Override
        public void send(Envelope<?> envelope) {}

        @Override
        public void sendToElector(Envelope<Message.ToElector> envelope) {}
      };

  void send(Envelope<?> envelope);

  /**
   * Sends a message to a peer's elector by the token's route, which in a server is Akka remoting.
   */
  void sendToElector(Envelope<Message.ToElector> envelope);

  /** Whether a message by the token's route may count. Only the event loop may call it. */
  default boolean isGenuine(Envelope<?> envelope, Bytes seal) {
    return true;
  }

  /** Closes the connections on the path of the token. The next messages open new ones. */
  default void reconnectElectors() {}

  /**
   * Sends the messages queued for these replicas now, without waiting for the event loop to become
   * free.
   */
  default void flush(List<ReplicaId> replicas) {}

  /** Returns the link to a peer, while there is a connection. Only the event loop may call it. */
  default Optional<Link> linkTo(ReplicaId peer) {
    return Optional.empty();
  }

  /** Counts the packets of the connection of {@link #linkTo}. Only the event loop may call it. */
  default Packets packetsTo(ReplicaId peer) {
    return Packets.NONE;
  }

  /** Whether the kernel retransmits to a peer in vain. Only the event loop may call it. */
  default boolean isUnanswered(ReplicaId peer) {
    return false;
  }

  /** Calls {@link Link#mark} on all links. Only the event loop may call it. */
  default void mark() {}

  /**
   * Discards the messages for a peer that have not left this machine, but for those of the ring.
   * Only the event loop may call it.
   */
  default void reset(ReplicaId peer) {}

  /** Sets the replicas to which links are maintained. */
  default void setMembers(List<Settings.Member> members) {}

  /** See {@link synod.gateway.MemberView#announced}. */
  default List<Epoch.Address> announced(ReplicaId replica) {
    return List.of();
  }

  /** See {@link synod.gateway.MemberView#askAt}. */
  default void askAt(Map<ReplicaId, Epoch.Address> addresses) {}

  /**
   * Returns whether the peer's process seems to have ended: its connection was closed, the next one
   * was refused, and it has not been heard since.
   */
  default boolean hasEnded(ReplicaId peer) {
    return false;
  }

  /**
   * Whether the links to a peer would end if the store had a password or a user. Only the event
   * loop may call it.
   */
  default boolean wouldRefuseWithPassword(ReplicaId peer) {
    return false;
  }

  /** The replicas whose connections are refused, with the reason. */
  default Map<ReplicaId, String> refusals() {
    return Map.of();
  }

  /** Replicas that are not members and ask this one for the log. */
  default Map<ReplicaId, Epoch.Address> guests() {
    return Map.of();
  }

  /** Returns when this replica's certificate expires; empty without TLS. */
  default Optional<Instant> certificateEnds() {
    return Optional.empty();
  }
}
