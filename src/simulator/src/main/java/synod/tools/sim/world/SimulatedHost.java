package synod.tools.sim.world;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import synod.diagnostics.RoleName;
import synod.paxos.Envelope;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.Role;

/** Runs one role of a replica while its process lives, and starts the role again after a crash. */
public interface SimulatedHost {
  /** Starts the role for the first time. */
  void start();

  void receive(Envelope<?> envelope);

  void tick();

  /** Whether the role has written something that {@link #flush} has to sync. */
  boolean waitsForDisk();

  /** Syncs what the role has written, and sends the messages that waited for that. */
  void flush();

  /** Crashes the role. The next incarnation starts at once. */
  void crash();

  /** Makes hosts. A test can put production's actors in the place of {@link PlainHost}. */
  interface Factory {
    SimulatedHost create(HostedRole<?> role);
  }

  /**
   * A role and its surroundings.
   *
   * @param messages the type of the messages that the role understands
   * @param maker makes an incarnation of the role from what is on disk
   * @param clock a monotonic clock in ms
   * @param post runs a step that another thread has asked for, a little later
   */
  record HostedRole<M extends Message>(
      RoleName name,
      Class<M> messages,
      Supplier<Role<M>> maker,
      Outbox.Owner owner,
      LongSupplier clock,
      Consumer<Runnable> post) {}
}
