package synod.replica.platform;

import synod.base.Levels;
import synod.diagnostics.RoleName;
import synod.paxos.Event;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.Outbox;
import synod.paxos.Role;
import synod.paxos.learner.StateMachine;
import synod.store.KvStateMachine;

/** Lets a test watch the roles of a replica, and make them fail. A server uses {@link #NONE}. */
public interface Hooks {
  Hooks NONE = new Hooks() {};

  /** Wraps the network that the roles and the gateway send to. */
  default Network network(Network network) {
    return network;
  }

  /** Wraps an incarnation of a role before its host runs it. */
  default <M extends Message> Role<M> role(RoleName name, Role<M> role) {
    return role;
  }

  /** Wraps the journal, the network and the event listener that a role's outbox uses. */
  default Outbox.Owner outbox(RoleName name, Outbox.Owner owner) {
    return owner;
  }

  /** Wraps the state to which the learner applies the slots. */
  default StateMachine machine(KvStateMachine machine) {
    return machine;
  }

  /** Called after the replica has processed an event. */
  default void happened(Event event) {}

  /** The levels of the log that the process supports. */
  default Levels levels() {
    return Levels.SPOKEN;
  }
}
