package synod.replica.api;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import synod.diagnostics.Subscription;
import synod.gateway.Confirmation;
import synod.gateway.PiggybackedReads;
import synod.gateway.WriteBudget;
import synod.heap.Accounts;
import synod.paxos.Message;
import synod.paxos.ReplicaId;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.events.ChangeHistory;
import synod.store.log.Command;
import synod.store.log.Command.SessionRequest;
import synod.store.log.Outcome;

/**
 * Reads and writes the data through one replica. Commands of clients need nothing else. The server
 * calls it on the event loop, and callbacks and listeners run there.
 */
public interface ReplicatedStore {
  ReplicaId self();

  /** The {@link synod.base.Level} of the log; 0 before its first slot. */
  int level();

  /** The last slot that this replica has applied. */
  long applied();

  /**
   * The members that the first password or user would cut off, since they have not proven that they
   * run as this replica's system user. Empty once the store has one.
   */
  List<ReplicaId> unprovenMembers();

  /** Replicates and applies a command. The callback is called exactly once. */
  default void write(Command command, Consumer<Outcome> then) {
    write(command, PiggybackedReads.NONE, then);
  }

  /** Replicates a command on which earlier reads of its connection are piggybacked. */
  void write(Command command, PiggybackedReads piggybacked, Consumer<Outcome> then);

  /**
   * Confirms that {@link #state} is recent enough for a linearizable read that began before this
   * call. The callback is called exactly once; under a lease, before this method returns. A read of
   * keys needs the time of the {@link Confirmation}. Below {@link synod.base.Level#OLDEST_SPOKEN}
   * the read is refused.
   */
  void read(Consumer<Outcome> then);

  /**
   * Confirms a read by a slot that is timestamped after this call. A read needs that if it has
   * touched a key that is due to expire.
   */
  void readAfterSlot(Consumer<Outcome> then);

  /**
   * Confirms a read, and then also waits for a new slot if the read needs one.
   *
   * @param needsSlot decides that from the time of the confirmation, and must be fast
   */
  default void read(LongPredicate needsSlot, Consumer<Outcome> then) {
    read(outcome -> {
      if (needsSlot.test(Confirmation.timeOf(outcome))) {
        readAfterSlot(then);
      } else {
        then.accept(outcome);
      }
    });
  }

  /**
   * Performs a {@link #read} for the server itself, and not for a client. The server uses it to
   * make sure that the local state has the latest changes to user accounts. It also succeeds at a
   * level that is not served, so an operator can log in there.
   */
  void catchUp(Consumer<Outcome> then);

  /**
   * Returns the session timeout and the maximum number of sessions that apply when a client opens a
   * session at this replica.
   */
  SessionRequest.Limits sessionLimits();

  /** The local state, which may be stale without a {@link #read} before. */
  StoreReader state();

  /** The greatest size of this replica's heap, in bytes. */
  long heap();

  /** The flow control that a connection asks before it starts a write of some size. */
  WriteBudget writeBudget();

  /** The memory that the clients of this replica hold. */
  Accounts accounts();

  /**
   * Returns how short of memory or disk space this replica is. That decides which commands may
   * still add data.
   */
  Command.SpacePressure pressure();

  /** Passes the events of every applied slot to the listener until the subscription is closed. */
  Subscription followStore(KvStateMachine.ApplyListener listener);

  /** Tells the other members how far the subscribers here are. The notice may be lost. */
  void announce(Message.Backlog backlog);

  /** Passes the notices of the other members to the only listener. */
  Subscription followBacklogs(BiConsumer<ReplicaId, Message.Backlog> listener);

  /** Returns the history of recent changes to keys. */
  ChangeHistory changes();
}
