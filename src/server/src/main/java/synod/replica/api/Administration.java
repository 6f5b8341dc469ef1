package synod.replica.api;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import synod.diagnostics.RoleName;
import synod.diagnostics.TakeoverOutcome;
import synod.gateway.ChangeOutcome;
import synod.paxos.Epoch;
import synod.paxos.ReplicaId;
import synod.store.tables.StateSummary;

/**
 * The operations that an operator can request. Callers validate a request with the {@link
 * Diagnostics}. Callbacks may run on any thread, unless their method names one.
 */
public interface Administration extends Diagnostics {
  /**
   * Changes the members. {@link Epoch#next} makes {@code wanted} from {@link #members}, without
   * disks. The event loop calls back once.
   *
   * @param needed members that must answer, since their disks are new
   */
  void change(Epoch wanted, Set<ReplicaId> needed, Consumer<ChangeOutcome> then);

  /**
   * Names the expiry of the client port's certificate, for the status and the warnings. After a
   * renewal that only one port has accepted, it differs from that of the links. Call this on the
   * event loop.
   */
  void watchClientCertificate(Supplier<Instant> expiry);

  /** Starts an election. */
  void elect();

  /**
   * Asks the leader to hand over to this replica. No command fails because of it. The callback is
   * called once.
   */
  void lead(Consumer<TakeoverOutcome> then);

  /** Makes a snapshot. The callback is called once, unless the store fails before. */
  void snapshot(Consumer<CopyResult> then);

  /**
   * Makes a snapshot and copies it to a directory on the machine of this replica. The path is
   * absolute, and the directory is empty or does not exist. The callback is called once, unless the
   * store fails before.
   */
  void backup(Path to, Consumer<CopyResult> then);

  /** Returns the source of backups that a client downloads. */
  BackupSource backupSource();

  /** The result of {@link #snapshot} and {@link #backup}. */
  sealed interface CopyResult {
    /** The copy is durable, and holds this state. */
    record Done(StateSummary state) implements CopyResult {}

    /** No snapshot or backup was made, for the given reason. */
    record Refused(String why) implements CopyResult {}
  }

  /**
   * Ends the replica for a repair. Its next start moves the local state aside, and copies the state
   * of a peer. {@code then} runs just before the end.
   */
  void repair(Runnable then);

  /** Makes the role throw an exception at its next message. */
  void crash(RoleName role);

  /** Drops all messages to and from the peer until it is healed or the process ends. */
  void cut(ReplicaId peer);

  /** Ends {@link #cut} for one peer. */
  void heal(ReplicaId peer);

  /** Makes each sync of the log take so much longer, until {@link #healAll} or the process ends. */
  void delaySyncs(Duration delay);

  /** Ends {@link #cut} for all peers, and {@link #delaySyncs}. */
  void healAll();
}
