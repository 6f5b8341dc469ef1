package synod.pekko;

import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.coordination.lease.LeaseException;
import org.apache.pekko.coordination.lease.LeaseSettings;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import synod.lease.LeaseClients;
import synod.lease.LockLease;
import synod.lease.Toolkit;

/** Keeps the clients of an actor system's leases, and closes them when the system ends. */
record PekkoExtension(LeaseClients clients) implements Extension {
  private static final Toolkit TOOLKIT =
      new Toolkit("synod.pekko-lease", LeaseException::new, LeaseTimeoutException::new);

  private static final Id ID = new Id();

  private static final class Id extends AbstractExtensionId<PekkoExtension> {
    @Override
    public PekkoExtension createExtension(ExtendedActorSystem system) {
      LeaseClients clients = new LeaseClients(TOOLKIT, system.log()::info, system.log()::error);
      system.registerOnTermination(() -> clients.close());
      return new PekkoExtension(clients);
    }
  }

  static LockLease lease(
      LockLease.Terms terms, LeaseSettings settings, ExtendedActorSystem system) {
    return ID.get(system)
        .clients()
        .lease(terms, settings.leaseConfig(), settings.timeoutSettings().getOperationTimeout());
  }
}
