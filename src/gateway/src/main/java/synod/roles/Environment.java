package synod.roles;

import java.util.List;
import java.util.random.RandomGenerator;
import synod.base.Levels;
import synod.paxos.Epoch;
import synod.paxos.JournalView;
import synod.paxos.ReplicaId;
import synod.paxos.learner.StateMachine;
import synod.paxos.lease.ReadLease;
import synod.paxos.proposer.BusyReplicas;
import synod.paxos.time.LogClock;

/** The parts of a replica that outlive its roles. Each new incarnation of a role asks again. */
public interface Environment {
  ReplicaId self();

  /** The present members. The applied log may be ahead of them for a moment. */
  Epoch epoch();

  JournalView journal();

  StateMachine machine();

  LogClock logClock();

  /** The same one as long as the process lives. */
  ReadLease readLease();

  /** Whether the next elector leads without an election. Only one elector gets each yes. */
  boolean takeLead();

  /** A generator that one elector has to itself. */
  RandomGenerator newRandom();

  /** The levels of the log that this version writes. */
  default Levels levels() {
    return Levels.SPOKEN;
  }

  /** Replicas that are no members of this epoch, but may have the log. */
  default List<ReplicaId> contacts(Epoch epoch) {
    return List.of();
  }

  /** The replicas that apply a long slot. */
  default BusyReplicas busyReplicas() {
    return BusyReplicas.NONE;
  }
}
