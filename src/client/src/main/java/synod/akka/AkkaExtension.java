package synod.akka;

import akka.actor.AbstractExtensionId;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.coordination.lease.LeaseException;
import akka.coordination.lease.LeaseSettings;
import akka.coordination.lease.LeaseTimeoutException;
import synod.lease.LeaseClients;
import synod.lease.LockLease;
import synod.lease.Toolkit;

/** Keeps the clients of an actor system's leases, and closes them when the system ends. */
record AkkaExtension(LeaseClients clients) implements Extension {
  private static final Toolkit TOOLKIT =
      new Toolkit("synod.lease", LeaseException::new, LeaseTimeoutException::new);

  private static final Id ID = new Id();

  private static final class Id extends AbstractExtensionId<AkkaExtension> {
    @Override
    public AkkaExtension createExtension(ExtendedActorSystem system) {
      LeaseClients clients = new LeaseClients(TOOLKIT, system.log()::info, system.log()::error);
      system.registerOnTermination(() -> clients.close());
      return new AkkaExtension(clients);
    }
  }

  static LockLease lease(
      LockLease.Terms terms, LeaseSettings settings, ExtendedActorSystem system) {
    return ID.get(system)
        .clients()
        .lease(terms, settings.leaseConfig(), settings.timeoutSettings().getOperationTimeout());
  }
}
