package synod.replica.peers;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.base.StoreException;
import synod.paxos.ReplicaId;
import synod.storage.OtherMembersException;

/**
 * Decides whether a replica may run whose configuration lists other members than its data
 * directory. Either the file is wrong, or the members changed for the first time while the replica
 * was down. Only the other replicas know which. Meanwhile it runs as a newcomer, without a vote.
 */
public final class MissedChange {
  private static final Logger LOG = LoggerFactory.getLogger(MissedChange.class);

  /** How long to wait for the peers. It allows for replicas that were started at the same time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration POLL = Duration.ofMillis(20);

  private MissedChange() {}

  /**
   * Blocks until a peer reports a later epoch, which shows that the members have changed.
   *
   * @param epochs the epochs of the peers that are connected to this replica
   * @throws StoreException if no peer reports one
   */
  public static void require(
      ReplicaId self, OtherMembersException refusal, Supplier<Map<ReplicaId, Integer>> epochs) {
    LOG.info("the configuration lists other members than the data directory: asks the others");
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      Map<ReplicaId, Integer> heard = epochs.get();
      if (heard.values().stream().anyMatch(epoch -> epoch > 0)) {
        LOG.info("the members changed while this replica was down: it votes when it has caught up");
        return;
      }
      if (refusal.initial().replicas().stream()
          .allMatch(id -> id.equals(self) || heard.containsKey(id))) {
        throw refusal;
      }
      if (System.nanoTime() - end > 0) {
        throw new StoreException(
            refusal.getMessage()
                + ". If the members changed while it was down, start another member first",
            refusal);
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }
}
