package synod.replica.hosting;

import synod.paxos.Message;
import synod.paxos.RoleInput;

/** Takes the inputs of one role, which gets them later and in their order. Thread-safe. */
@FunctionalInterface
public interface Mailbox<M extends Message> {
  void tell(RoleInput<M> input);
}
