package synod.tools.offline;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import synod.base.StoreException;
import synod.paxos.ReplicaId;
import synod.tools.offline.directories.BackupRestore;

/**
 * The id of a new cluster, which the operator has brought from its first machine. It is good for
 * one beginning. Replicas that began with it a second time would fill the same slots with other
 * commands, give out the same fencing tokens, and mix their backups with the earlier ones.
 *
 * @param first the replica that got the id when it was made
 */
public record SharedId(long id, ReplicaId first) {
  /** An older id is most likely from the history of a shell. */
  private static final Duration VALID = Duration.ofHours(24);

  /**
   * Checks that nothing here tells of an earlier beginning.
   *
   * @param here the replicas that are to get the id
   * @throws StoreException if something does
   */
  public void requireUnused(List<ReplicaId> here, KnownBackups backups, Instant now) {
    if (here.contains(first)) {
      throw used("it was made for replica " + first + ", which does not get it a second time");
    }
    long reached = backups.lastSlot(id);
    if (reached >= BackupRestore.nextSlot(id)) {
      throw used("the backups have its slots up to " + reached);
    }
    Instant made = BackupRestore.madeAt(id);
    if (made.plus(VALID).isBefore(now)) {
      throw used("it was made at " + made + ", over a day before this machine's time " + now);
    }
  }

  /** The refusal for a sign that the cluster has served. */
  public StoreException used(String sign) {
    return new StoreException(
        String.format(
            Locale.ROOT,
            "the cluster id %016x may be in use already: %s. %s. To replace the whole cluster,"
                + " begin again on the first machine, which makes a new id",
            id,
            sign,
            RunningReplicas.FOR_ONE_DISK));
  }
}
