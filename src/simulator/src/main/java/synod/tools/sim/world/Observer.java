package synod.tools.sim.world;

import java.util.List;
import java.util.function.Supplier;
import synod.diagnostics.RoleName;
import synod.paxos.Acceptance;
import synod.paxos.Batch;
import synod.paxos.CommandResult;
import synod.paxos.Envelope;
import synod.paxos.Event;
import synod.store.log.Outcome;

/** Sees what happens in a {@link World}, in the order in which it happens. */
public interface Observer {
  /** The replicas are about to start. */
  default void worldStarts(World world) {}

  /** A process starts on what its disk holds. */
  default void processStarted(SimulatedReplica at) {}

  /** A process has ended, and its unsynced writes are lost or not. */
  default void processEnded(SimulatedReplica at) {}

  /** A role was built again after a crash or for a new epoch, while its process went on. */
  default void roleRebuilt(SimulatedReplica at, RoleName role) {}

  /**
   * A message leaves. The network may lose it.
   *
   * @param number no other message of this world has it
   */
  default void sent(SimulatedReplica from, Envelope<?> envelope, long number) {}

  /** A message comes to a role that lives, more than once if the network has doubled it. */
  default void received(SimulatedReplica at, Envelope<?> envelope, long number) {}

  /** A message was lost on its way, or its receiver is dead. */
  default void lost(Envelope<?> envelope, long number) {}

  /** The message has reached its replica, which gives it to no role. */
  default void refused(Envelope<?> envelope, long number) {
    lost(envelope, number);
  }

  default void happened(SimulatedReplica at, Event event) {}

  /** A client puts a value at the request of the script. */
  default void clientAsks(SimulatedReplica at, String put) {}

  /** That client gets its answer. */
  default void clientIsTold(SimulatedReplica at, String put, Outcome outcome) {}

  /** A disk holds the acceptance, also after a power cut. */
  default void durable(SimulatedReplica at, Acceptance acceptance) {}

  /** The disk is ready for a role, which has waited for so many microseconds. */
  default void synced(SimulatedReplica at, RoleName role, long micros) {}

  default void applied(SimulatedReplica at, long slot, Batch batch, List<CommandResult> results) {}

  /** A snapshot has replaced the state that had applied the slot {@code before}. */
  default void installed(SimulatedReplica at, long before) {}

  /** The replica has found that its state differs from those of the others, and stops. */
  default void diverged(SimulatedReplica at) {}

  /** The disk was replaced by an empty one. */
  default void diskWiped(SimulatedReplica at) {}

  /** The disk has lost some of what it held. */
  default void diskDamaged(SimulatedReplica at) {}

  /** The disk was copied. */
  default void diskBackedUp(SimulatedReplica at) {}

  /** The disk was replaced by its copy. */
  default void diskPutBack(SimulatedReplica at) {}

  /** The event loop of a process has no task left. */
  default void idle(SimulatedProcess process) {}

  /** A script switches recording on or off. */
  default void recordingSwitched(boolean on) {}

  /** A line for the transcript. */
  default void logged(Supplier<String> line) {}

  /** A majority of the wall clocks has stepped by so many ms. */
  default void wallClocksStepped(long ms) {}
}
