package synod.tools.sim.world;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import synod.base.StoreException;

/**
 * Runs the steps of all threads of one process. None runs while the process is paused, or after it
 * has ended. A failure of the disk in a step ends the process.
 */
final class Scheduler {
  private final World world;
  private final SimulatedReplica replica;
  private final BiConsumer<Supplier<String>, Optional<Throwable>> log = this::logged;

  /** The steps that became due during a pause, in their order. */
  private final List<Runnable> suspended = new ArrayList<>();

  private Optional<InternalFault> fault = Optional.empty();
  private long pausedUntil;
  private boolean hasEnded;

  Scheduler(World world, SimulatedReplica replica) {
    this.world = world;
    this.replica = replica;
  }

  /** In microseconds. */
  long now() {
    return world.timeline().now();
  }

  void in(long micros, Runnable step) {
    world.timeline().in(micros, () -> run(step));
  }

  /** Runs the step now, unless the process cannot. */
  void run(Runnable step) {
    if (hasEnded) {
      return;
    }
    if (now() < pausedUntil || !suspended.isEmpty()) {
      suspended.add(step);
      return;
    }
    try {
      ReplicaLog.divert(log, step);
    } catch (SimulatedJournal.PowerCut cut) {
      replica.kill(String.valueOf(cut.getMessage()));
    } catch (StoreException e) {
      replica.kill("its store has failed");
    }
    if (fault.isPresent()) {
      throw fault.get();
    }
  }

  /** I34: a server that catches a fault of its own goes on, and only its log tells of it. */
  private void logged(Supplier<String> line, Optional<Throwable> cause) {
    world.log(() -> replica.self() + " logs: " + line.get());
    if (cause.isPresent() && fault.isEmpty()) {
      fault = Optional.of(new InternalFault(replica.self() + " logs: " + line.get(), cause.get()));
    }
  }

  /** A replica has logged an exception. */
  static final class InternalFault extends RuntimeException {
    private static final long serialVersionUID = 1;

    InternalFault(String line, Throwable cause) {
      super("I34: " + line + ": " + cause, cause);
    }
  }

  /** 0 ends a pause. */
  void pause(long micros) {
    pausedUntil = now() + micros;
    world.timeline().at(pausedUntil, this::resume);
  }

  private void resume() {
    if (now() >= pausedUntil) {
      List<Runnable> due = List.copyOf(suspended);
      suspended.clear();
      due.forEach(this::run);
    }
  }

  void end() {
    hasEnded = true;
  }

  boolean hasEnded() {
    return hasEnded;
  }
}
