package synod.replica.hosting;

import synod.paxos.Message;
import synod.paxos.RoleInput;

/** A role or the gateway, as its host sees it. The host makes one call at a time. */
public interface Hosted<M extends Message> {
  /**
   * Takes the next input of the mailbox.
   *
   * @param self that mailbox
   */
  void handle(RoleInput<M> input, Mailbox<M> self);
}
