package synod.replica.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import synod.diagnostics.BackupState;
import synod.diagnostics.Bottleneck;
import synod.diagnostics.Contact;
import synod.diagnostics.Entry;
import synod.diagnostics.Fact;
import synod.diagnostics.FlightRecorder;
import synod.diagnostics.LogLine;
import synod.diagnostics.Status;
import synod.diagnostics.Subscription;
import synod.diagnostics.Upkeep;
import synod.paxos.Batch;
import synod.paxos.Epoch;
import synod.paxos.Figures;
import synod.paxos.ReplicaId;
import synod.store.Audit;
import synod.store.KvStateMachine;
import synod.store.StoreReader;
import synod.store.tables.StateSummary;

/**
 * Tells what a replica knows and does. Nothing here changes the data or the cluster. Listeners and
 * callbacks may run on any thread; the meter runs on the event loop.
 */
public interface Diagnostics {
  ReplicaId self();

  /** The {@link synod.base.Level} of the log; 0 before its first slot. */
  int level();

  /** The present members, as the log has them. */
  Epoch members();

  /** Returns the address at which clients are told to connect to the member. */
  Epoch.Announced announced(Epoch.Member member);

  /** Replicas that are not members and ask this one for the log. */
  Map<ReplicaId, Epoch.Address> newcomers();

  /** The leader, if one is known. */
  Optional<ReplicaId> leader();

  /** Calls the listener after each change of {@link #leader}. The listener must be fast. */
  Subscription followLeader(Runnable listener);

  /** Returns whether this replica is cut off from the others. Only the event loop may call it. */
  Contact contact();

  /** Calls the listener on the event loop whenever the {@link Contact} changes. */
  Subscription followCuts(Runnable listener);

  /** Ends each pending command and read as its timeout would. None of them is sent again. */
  void giveUpPending();

  Wakeup wakeup();

  /** Whether this replica cannot expect a quorum soon, so an operator may have to repair it. */
  boolean lacksQuorum();

  Status status();

  /** The latest measurements of the disk, the event loop and the links. */
  Figures figures();

  /** Returns the resource that limits this replica; empty if none does. */
  Optional<Bottleneck> bottleneck();

  /** The time that an operator has added to each sync; see {@link Administration#delaySyncs}. */
  Duration syncDelay();

  /**
   * The lease statistics of this replica. {@link Epoch#leases} tells whether they are on.
   *
   * @param remainingMs for how long it may still read under its lease; 0 without one
   * @param reads how often a lease has spared it a confirmation since its start
   */
  record LeaseUse(long remainingMs, long reads) {}

  LeaseUse leaseUse();

  /**
   * Returns the cluster id, which distinguishes this cluster's log from that of any other. It is 0
   * until the replica knows it.
   */
  long clusterId();

  /**
   * Returns the members with the lowest memory limit, which binds the cluster; empty if all are
   * equal.
   */
  List<ReplicaId> minMemory();

  /** The free disk, and the ages of snapshots, backups and certificates. */
  Upkeep upkeep();

  /** Returns the progress of continuous backups; empty if the replica has no backup directory. */
  Optional<BackupState> backupState();

  /** The recent history of slots, elections and crashes in this process. */
  FlightRecorder flightRecorder();

  /** Passes every event to the listener until the subscription is closed. It must be fast. */
  Subscription follow(Consumer<Fact.Happened> listener);

  /**
   * Passes every message, event and sync to the listener until the subscription is closed. It must
   * be fast, since the roles wait for it.
   */
  Subscription trace(Consumer<Entry> listener);

  /**
   * Sets the meter that measures the commands that this replica applies. It replaces any earlier
   * one.
   */
  void measureWith(KvStateMachine.Meter meter);

  /** At most {@code count} applied slots, beginning with {@code from}. */
  List<LogLine> log(long from, int count);

  /** The batch of an applied slot, if the log still holds it. */
  Optional<Batch> applied(long slot);

  /**
   * Returns at most {@code count} summaries of the state, one for each applied slot from {@code
   * from} on. The replica keeps only the summaries of recent slots.
   */
  List<StateSummary> summaries(long from, int count);

  /** The local state, which may be stale. */
  StoreReader state();

  /**
   * Returns an upper bound on the time, in ms, that has passed since the last slot of {@code state}
   * was timestamped.
   */
  long age(StateSummary state);

  /**
   * Reads the whole store again, and compares it with the replica's summary of it. One audit runs
   * at a time, and answers all requests that arrive meanwhile. If the store fails, the replica ends
   * without a call of the callback.
   */
  void audit(Consumer<Audit> then);
}
