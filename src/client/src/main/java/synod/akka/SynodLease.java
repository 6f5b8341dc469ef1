package synod.akka;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import akka.coordination.lease.LeaseSettings;
import akka.coordination.lease.LeaseTimeoutException;
import akka.coordination.lease.javadsl.Lease;
import akka.coordination.lease.javadsl.LeaseProvider;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import synod.lease.LockLease;

/**
 * A lease that is a lock in a Synod cluster. Akka creates it, if {@code synod.lease} is configured
 * as the path of a lease implementation.
 */
public final class SynodLease extends Lease {
  private final LeaseSettings settings;
  private final LockLease lease;

  /** For Akka, which looks for a constructor with exactly these parameters. */
  public SynodLease(LeaseSettings settings, ExtendedActorSystem system) {
    LockLease.Terms terms =
        new LockLease.Terms(
            settings.leaseName(),
            settings.ownerName(),
            settings.timeoutSettings().getHeartbeatTimeout(),
            settings.timeoutSettings().getHeartbeatInterval());
    this.settings = settings;
    this.lease = AkkaExtension.lease(terms, settings, system);
  }

  /**
   * Returns the lease of a cluster singleton, so that the singleton can read its fencing token.
   *
   * @param name the name of the singleton, as in {@code SingletonActor.of}
   */
  public static SynodLease ofSingleton(ActorSystem<?> system, String name) {
    String manager = "akka://" + system.name() + "/system/singletonManager" + name;
    return (SynodLease)
        LeaseProvider.get(system)
            .getLease(
                system.name() + "-singleton-" + manager,
                system.settings().config().getString("akka.cluster.singleton.use-lease"),
                Cluster.get(system).selfMember().address().hostPort());
  }

  @Override
  public LeaseSettings getSettings() {
    return settings;
  }

  @Override
  public CompletionStage<Boolean> acquire() {
    return acquire(reason -> {});
  }

  /**
   * Acquires the lease if it is free.
   *
   * @param onLost called if the lease is lost before it is released, but never before the result is
   *     complete. The call is repeated until this lease is acquired or released, for 41 s at most
   * @return true only if the lease is held at that moment; false if another owner has it, or if it
   *     has been released or lost meanwhile. The result fails with a {@link LeaseTimeoutException}
   *     if the outcome is not known in time; the client then releases the lease as soon as it can
   */
  @Override
  public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> onLost) {
    return lease.acquire(onLost);
  }

  /**
   * Releases the lease. An acquisition in flight is cancelled, and completes with false.
   *
   * @return whether this owner still had the lease
   */
  @Override
  public CompletionStage<Boolean> release() {
    return lease.release();
  }

  /**
   * Whether the lease is certainly held at this moment. Sends nothing and never blocks. The lease's
   * time to live counts from when the client sent the last confirmed renewal.
   */
  @Override
  public boolean checkLease() {
    return lease.isHeld();
  }

  /**
   * The fencing token, if the lease is held. It is greater than the tokens of all earlier owners. A
   * resource that rejects lower tokens is safe from an owner that was paused.
   */
  public OptionalLong token() {
    return lease.token();
  }
}
