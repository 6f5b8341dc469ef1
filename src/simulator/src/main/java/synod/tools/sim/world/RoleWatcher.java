package synod.tools.sim.world;

import synod.diagnostics.RoleName;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;

/** An observer that also stands between each role and its outbox. */
public interface RoleWatcher extends Observer {
  /** See {@link synod.replica.platform.Hooks#outbox}. */
  Outbox.Owner watch(RoleName name, Outbox.Owner owner);

  /** See {@link synod.replica.platform.Hooks#role}. */
  <M extends Message> Role<M> watch(SimulatedReplica at, Role<M> role);
}
