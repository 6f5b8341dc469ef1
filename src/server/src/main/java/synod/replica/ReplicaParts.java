package synod.replica;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import synod.config.Settings;
import synod.diagnostics.RoleName;
import synod.gateway.Capacities;
import synod.heap.Accounts;
import synod.heap.HeapPlan;
import synod.paxos.Journal;
import synod.paxos.Message;
import synod.paxos.Network;
import synod.paxos.ReplicaId;
import synod.paxos.Role;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.paxos.lease.ReadLease;
import synod.paxos.time.LogClock;
import synod.storage.Backups;
import synod.storage.OtherMembersException;
import synod.store.KvStateMachine;
import synod.transport.Clock;

/**
 * The parts that a replica is built from. In production the storage is a data directory; tests use
 * memory, and place hooks between the parts.
 *
 * @param clock that of its event loop
 * @param fatal is called with the reason when the replica cannot go on
 */
record ReplicaParts(
    ReplicaId self,
    Membership membership,
    PeerChecks checks,
    ReadLease lease,
    OwnCapacity capacity,
    Accounts accounts,
    Storage storage,
    Hooks hooks,
    Clock clock,
    Consumer<String> fatal) {
  ReplicaParts(
      ReplicaId self,
      Settings settings,
      Storage storage,
      Hooks hooks,
      Clock clock,
      Consumer<String> fatal) {
    this(self, new Membership(self, settings, storage), storage, hooks, clock, fatal);
  }

  private ReplicaParts(
      ReplicaId self,
      Membership membership,
      Storage storage,
      Hooks hooks,
      Clock clock,
      Consumer<String> fatal) {
    this(
        self,
        membership,
        new PeerChecks(self, storage, membership, clock),
        new ReadLease(
            storage.clock().source(), storage.machine()::applied, storage.machine()::begun),
        new OwnCapacity(membership.configured()),
        new Accounts(
            () ->
                new HeapPlan(Runtime.getRuntime().maxMemory(), storage.machine().memory())
                    .clients()),
        storage,
        hooks,
        clock,
        fatal);
  }

  /** The configuration with the present members. */
  Settings settings() {
    return membership.settings();
  }

  /** What this process can hold, and what the members have announced. */
  Capacities capacities() {
    return new Capacities(capacity::get, storage.machine()::capacities, capacity.oldMaxCommand());
  }

  /**
   * The state that outlives the process.
   *
   * @param incarnation counts the processes that have run on this storage
   * @param clock the time of the log, as this process knows it
   * @param joins whether the replica only learns until the log names it as a member
   */
  record Storage(
      Journal journal,
      KvStateMachine machine,
      long incarnation,
      LogClock clock,
      Disk disk,
      boolean joins) {
    /** Of a member. */
    Storage(Journal journal, KvStateMachine machine, long incarnation, LogClock clock, Disk disk) {
      this(journal, machine, incarnation, clock, disk, false);
    }
  }

  /** Runs tasks that may wait for the disk. The default methods suit storage in memory. */
  interface Disk {
    void run(Runnable task);

    /** The id of the cluster that the storage belongs to; 0 if it has none yet. */
    default long clusterId() {
      return 0;
    }

    /** Makes the id durable, in the background. */
    default void storeClusterId(long id) {}

    /** The same for a replica that becomes a newcomer. {@code stored} runs afterwards. */
    default void storeJoined(long id, Runnable stored) {
      stored.run();
    }

    /** What an earlier process has stored by {@link #storeDivergence}. */
    default Optional<Divergence> divergence() {
      return Optional.empty();
    }

    default void storeDivergence(Divergence divergence) {}

    /** Has the next process set the whole store aside. {@code stored} runs when that is durable. */
    default void askForRepair(Runnable stored) {
      stored.run();
    }

    /** The free space for this replica, in bytes. */
    default long free() {
      return Long.MAX_VALUE;
    }

    /** The space that becomes free after the next snapshot, in bytes. */
    default long reclaimable() {
      return 0;
    }

    /** Where the replica stores its data, and which large files of others lie there. */
    default String place() {
      return "";
    }

    /** Releases space if possible. Called again and again while space is short. */
    default void makeRoom() {}

    /** Starts to sync the slots that the replica has only learned. */
    default void syncLearned() {}

    /** How long such a sync has been running; zero if there is none. */
    default Duration waitsForDisk() {
      return Duration.ZERO;
    }

    /** One line for each long task that is under way, such as a snapshot that is being loaded. */
    default List<String> progress() {
      return List.of();
    }

    /** Present if the configuration lists other members than the storage: {@link MissedChange}. */
    default Optional<OtherMembersException> otherMembers() {
      return Optional.empty();
    }

    /** Makes snapshots and backups; empty if nothing is on a disk. */
    default Optional<Backups> backups() {
      return Optional.empty();
    }

    /** Closes the storage. Called last, when the replica does not use it any more. */
    default void close() {}
  }

  /** Lets a test intercept messages and roles. Production uses {@link #none}. */
  interface Hooks {
    /** Wraps the network that the roles send to. */
    default Network network(Network network) {
      return network;
    }

    /** Wraps a role before its actor runs it. */
    default <M extends Message> Role<M> role(RoleName name, Role<M> role) {
      return role;
    }

    static Hooks none() {
      return new Hooks() {};
    }
  }

  /** The log's clock on top of the clocks of a machine. */
  static LogClock logClock(Clock machine) {
    return new LogClock(new MachineClock(machine));
  }

  /**
   * The elapsed time starts at the wall clock's reading when the process starts, and then follows
   * the monotonic clock. Later changes of the wall clock do not affect it.
   */
  private static final class MachineClock implements LogClock.Source {
    private final Clock clock;
    private final long startedAt;
    private final long startNanos;

    MachineClock(Clock clock) {
      this.clock = clock;
      this.startedAt = clock.timeOfDayMs();
      this.startNanos = clock.now();
    }

    @Override
    public long elapsed() {
      return startedAt + TimeUnit.NANOSECONDS.toMillis(clock.now() - startNanos);
    }

    @Override
    public long timeOfDay() {
      return clock.timeOfDayMs();
    }
  }
}
