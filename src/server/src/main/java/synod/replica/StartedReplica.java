package synod.replica;

import java.util.concurrent.CompletableFuture;
import synod.base.Level;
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

  /** The id of its cluster; 0 if it knows none yet. */
  public long clusterId() {
    return parts.checks().clusterId();
  }

  /** Whether its state is not that of the cluster. */
  public boolean isDiverged() {
    return parts.checks().isDiverged();
  }

  /**
   * Applies reloaded settings. The result completes when the log has the new limits, or cannot take
   * them now. The gateway then announces them as soon as it can.
   */
  public CompletableFuture<?> apply(LiveSettings settings) {
    service.flightRecorder().setSlow(settings.latencyThreshold());
    if (!parts.capacity().apply(settings) || service.level() < Level.APPLIED_LIMITS) {
      return CompletableFuture.completedFuture(settings);
    }
    CompletableFuture<Outcome> announced = new CompletableFuture<>();
    service.write(new Command.Announce(parts.self(), parts.capacity().get()), announced::complete);
    return announced;
  }

  /** The first step of a stop. The hosts of the roles end next, and then {@link #close} follows. */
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
