package synod.replica.platform;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import synod.paxos.acceptor.admission.StateComparison.Divergence;
import synod.replica.peers.MissedChange;
import synod.storage.Backups;
import synod.storage.OtherMembersException;
import synod.storage.files.Syncs;
import synod.system.LinkKey;

/** Runs tasks that may wait for the disk. The default methods suit storage in memory. */
public interface Disk {
  void run(Runnable task);

  /** Makes each further sync of the log take so much longer. Any thread may call it. */
  default void delaySyncs(Duration delay) {}

  /** The id of the cluster that the storage belongs to; 0 if it has none yet. */
  default long clusterId() {
    return 0;
  }

  /** Whether the storage is new although a cluster has existed: see {@link EarlierCluster}. */
  default boolean awaitsEarlierCluster() {
    return false;
  }

  /** Makes the id durable, in the background. */
  default void storeClusterId(long id) {}

  /**
   * Durably stores the cluster id, and that this replica joins as a newcomer. Then it runs {@code
   * stored}.
   */
  default void storeJoined(long id, Runnable stored) {
    stored.run();
  }

  /**
   * Returns the divergence of this replica's state that an earlier process recorded with {@link
   * #storeDivergence}, or empty if there is none.
   */
  default Optional<Divergence> divergence() {
    return Optional.empty();
  }

  default void storeDivergence(Divergence divergence) {}

  /**
   * Marks the store so that the next process moves it aside. {@code stored} runs when the mark is
   * durable.
   */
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

  /** Describes the data directory, and any large files in it that are not Synod's. */
  default String place() {
    return "";
  }

  /** Releases space if possible. Called again and again while space is short. */
  default void makeRoom() {}

  /** Starts to sync the slots that the replica has learned without accepting them. */
  default void syncLearned() {}

  /** Returns how long the current {@link #syncLearned} has been running; zero if none is. */
  default Duration waitsForDisk() {
    return Duration.ZERO;
  }

  /** Counts the syncs of the log, those in the background too. */
  default Syncs syncs() {
    return Syncs.NONE;
  }

  /** One line for each long task that is in progress, such as a snapshot that is being loaded. */
  default List<String> progress() {
    return List.of();
  }

  /**
   * Returns the error from opening the storage if the configuration lists other members than the
   * storage does, and empty otherwise. {@link MissedChange} decides whether the replica may run.
   */
  default Optional<OtherMembersException> otherMembers() {
    return Optional.empty();
  }

  /** The key by which local peers prove their user; empty if nothing is on a disk. */
  default Optional<LinkKey> linkKey() {
    return Optional.empty();
  }

  /** Makes snapshots and backups; empty if nothing is on a disk. */
  default Optional<Backups> backups() {
    return Optional.empty();
  }

  /** Closes the storage. Called last, when the replica does not use it any more. */
  default void close() {}
}
