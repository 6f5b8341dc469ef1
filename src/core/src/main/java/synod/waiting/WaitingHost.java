package synod.waiting;

import java.util.function.Consumer;
import synod.base.Bytes;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.StoreReader;
import synod.store.log.Command;
import synod.store.log.Outcome;

/**
 * What {@link Waiters} needs from its replica. Each callback is a step of the role: it runs once,
 * on the role's thread, and never inside another step.
 */
public interface WaitingHost {
  /** An element was removed for a client that is gone, and cannot be put back. */
  sealed interface Loss {
    /** The key refuses the element, for example because it has another type now. */
    record Refused(Bytes key, Reply.Failure error) implements Loss {}

    /** The store no longer has the answer to this command, which may have removed an element. */
    record Forgotten(long session, long number) implements Loss {}
  }

  ReplicaId self();

  /** The local state. It may be old. */
  StoreReader state();

  /** Sends a command to the log. */
  void write(Command command, Consumer<Outcome> then);

  /** Calls back when the local state has all that was acknowledged before this call. */
  void read(Consumer<Outcome> then);

  /** Calls back when the local state has a slot that was stamped after this call. */
  void readAfterSlot(Consumer<Outcome> then);

  /** The reply that a client gets for this outcome. */
  Reply replyOf(Outcome outcome);

  void lost(Loss loss);
}
