package synod.waiting;

import java.util.function.Consumer;
import synod.commands.HeldPops.Orphans;
import synod.commands.Reply;
import synod.paxos.ReplicaId;
import synod.store.StoreReader;
import synod.store.log.Command;
import synod.store.log.Outcome;

/**
 * What {@link Waiters} needs from its replica. Each callback is a step of the role: it runs once,
 * on the role's thread, and never inside another step. It follows the events of all slots that were
 * applied before its outcome: the role knows from these alone that an empty key is still empty.
 */
public interface WaitingHost {
  ReplicaId self();

  /** Returns the policy for popped elements whose delivery this replica never reports. */
  Orphans orphans();

  /** Returns this replica's copy of the state, which may be stale. */
  StoreReader state();

  /** Sends a command to the log. */
  void write(Command command, Consumer<Outcome> then);

  /**
   * Calls back when the local state contains all writes that were acknowledged before this call.
   */
  void read(Consumer<Outcome> then);

  /** Calls back when this replica has applied a slot that got its timestamp after this call. */
  void readAfterSlot(Consumer<Outcome> then);

  /** The reply that a client gets for this outcome. */
  Reply replyOf(Outcome outcome);
}
