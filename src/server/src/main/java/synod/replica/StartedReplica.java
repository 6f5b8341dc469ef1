package synod.replica;

import java.util.concurrent.CompletableFuture;
import synod.config.LiveSettings;
import synod.replica.api.Replica;
import synod.store.log.Command;
import synod.store.log.Outcome;

/** The handle with which the owner of a running replica reconfigures and stops it. */
public final class StartedReplica implements AutoCloseable {
  private final ReplicaParts parts;
  private final ReplicaService service;
  private final Housekeeping timers;
  private final ReplicaHealth health;

  StartedReplica(
      ReplicaParts parts, ReplicaService service, Housekeeping timers, ReplicaHealth health) {
    this.parts = parts;
    this.service = service;
    this.timers = timers;
    this.health = health;
  }

  /** The interface for the server. */
  public Replica service() {
    return service;
  }

  /** Returns the id of the replica's cluster, or 0 if the replica does not know it yet. */
  public long clusterId() {
    return parts.checks().clusterId();
  }

  /** Returns whether the replica's state has been found to differ from that of the cluster. */
  public boolean isDiverged() {
    return parts.checks().isDiverged();
  }

  /**
   * Applies reloaded settings. The returned future completes when the log has recorded the new size
   * limits, or cannot record them now. In the second case, the gateway announces them as soon as it
   * can.
   */
  public CompletableFuture<?> apply(LiveSettings settings) {
    service.flightRecorder().setSlow(settings.latencyThreshold());
    if (!parts.capacity().apply(settings) || !parts.hasServedLevel()) {
      return CompletableFuture.completedFuture(settings);
    }
    CompletableFuture<Outcome> announced = new CompletableFuture<>();
    service.write(new Command.Announce(parts.self(), parts.capacity().get()), announced::complete);
    return announced;
  }

  /**
   * Stops the ticks, as the first step of a shutdown. The caller then stops the hosts of the roles,
   * and finally calls {@link #close}.
   */
  public void stopTimers() {
    timers.ticker().stop();
  }

  /** Closes the storage. The roles must have stopped. */
  @Override
  public void close() {
    service.close();
    health.endBackups();
    parts.storage().disk().close();
  }
}
