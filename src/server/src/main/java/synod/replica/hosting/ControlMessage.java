package synod.replica.hosting;

import java.util.Set;
import java.util.function.Consumer;
import synod.gateway.ChangeOutcome;
import synod.gateway.PiggybackedReads;
import synod.paxos.Envelope;
import synod.paxos.Epoch;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.RoleInput;
import synod.store.log.Command;
import synod.store.log.Outcome;

/** A message that only this replica sends to a role or to the gateway. */
public sealed interface ControlMessage<M extends Message> extends RoleInput<M> {

  /** All mailboxes of the replica exist, so the role may start. */
  record Start<M extends Message>() implements ControlMessage<M> {}

  /** The members have changed: the role is built again from what is on disk. */
  record Rebuild<M extends Message>() implements ControlMessage<M> {}

  /** Lets the role check its timeouts. */
  record Tick<M extends Message>() implements ControlMessage<M> {}

  /**
   * Releases the outbox. A role sends this to itself, so that one sync covers all messages already
   * in its mailbox.
   */
  record Flush<M extends Message>() implements ControlMessage<M> {}

  /** Tells the role that this many writes of its outbox are durable. The disk thread sends it. */
  record Synced<M extends Message>(Outbox outbox, long writes) implements ControlMessage<M> {}

  /** Makes the role throw, so that a person or a test can watch its restart. */
  record Crash<M extends Message>(String why) implements ControlMessage<M> {}

  /**
   * Wraps an envelope while tracing is on.
   *
   * @param id links the sending of the message to its receipt
   * @param trace records what happens to the message
   */
  record Traced<M extends Message>(String id, Envelope<M> envelope, TraceRecorder trace)
      implements ControlMessage<M> {}

  /** A request from the server, which always gets an outcome. */
  sealed interface ClientRequest {
    Consumer<Outcome> then();
  }

  /**
   * Makes the gateway end its pending requests, because the replica is cut off and has disconnected
   * its clients.
   */
  record GiveUp() implements ControlMessage<Message.ToGateway> {}

  /** Tells the gateway that client requests are waiting in {@code gathered}. */
  record Requests(GatheredRequests gathered) implements ControlMessage<Message.ToGateway> {}

  record Write(Command command, PiggybackedReads piggybacked, Consumer<Outcome> then)
      implements ClientRequest {
    public Write(Command command, Consumer<Outcome> then) {
      this(command, PiggybackedReads.NONE, then);
    }
  }

  /** Requests a membership change. It is refused if a replica in {@code needed} does not answer. */
  record ChangeMembers(Epoch wanted, Set<ReplicaId> needed, Consumer<ChangeOutcome> then)
      implements ControlMessage<Message.ToGateway> {}

  record Read(Consumer<Outcome> then) implements ClientRequest {}

  record ReadAfterSlot(Consumer<Outcome> then) implements ClientRequest {}
}
