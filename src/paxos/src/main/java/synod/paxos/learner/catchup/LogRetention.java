package synod.paxos.learner.catchup;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeMap;
import synod.paxos.Batch;
import synod.paxos.JournalView;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.Snapshot;
import synod.paxos.learner.Learner;
import synod.paxos.learner.StateMachine;

/**
 * Decides how much of the log stays: enough for peers that were away for a while, and no more.
 *
 * <p>While a snapshot is made for a peer, the log stays as it is. After that, the log stays from
 * the snapshot on, and then from the peer's last fetch on. Otherwise each snapshot would be too old
 * on arrival, as long as clients write.
 *
 * <p>A peer may fall further behind by {@code retain.bytes()}, and by the size of its snapshot.
 * That suffices for a link that is faster than the writes. Beyond it the log is truncated all the
 * same, since disk space is limited.
 *
 * <p>Slots that the backup directory lacks stay, too, while the log grows by a few times {@code
 * retain.bytes()}. The backup writer runs only once a second, and another replica needs some
 * seconds to take its place.
 *
 * <p>Bytes are counted since the start of the role. Older slots count by number only.
 */
final class LogRetention {
  private static final int MARKS = 16;
  private static final int GROWTH_FOR_BACKUP = 3;

  private final JournalView journal;
  private final StateMachine machine;
  private final Learner.Settings.Retain retain;
  private final Deque<Mark> marks = new ArrayDeque<>();
  private final TreeMap<ReplicaId, Hold> holds = new TreeMap<>();
  private long bytes;
  private Mark gone = new Mark(0, 0);

  /** The value of {@link #bytes} when the backup began to delay truncation. */
  private long backupHoldsSince;

  LogRetention(JournalView journal, StateMachine machine, Learner.Settings.Retain retain) {
    this.journal = journal;
    this.machine = machine;
    this.retain = retain;
  }

  /** The total size of all batches that were applied up to this slot. */
  private record Mark(long slot, long bytes) {}

  /**
   * Keeps the slots after {@code slot} from being truncated, because a peer needs them.
   *
   * @param end the hold ends when the total size of the applied batches exceeds this many bytes
   * @param until the hold ends at this time, in ms, unless the peer asks again
   */
  private record Hold(long slot, long end, long until) {}

  /**
   * Retains the log for a peer that waits for a snapshot to be made.
   *
   * @param until the time when the peer is given up, in ms, unless it asks again
   */
  void awaits(ReplicaId peer, long until) {
    long size = machine.snapshots().newest().map(Snapshot::bytes).orElse(0L);
    holds.put(peer, new Hold(journal.truncated(), end(journal.truncated(), size), until));
  }

  /**
   * Retains the slots after this snapshot for the peer that is receiving it.
   *
   * @param until the time when the peer is given up, in ms, unless it asks again
   */
  void takes(ReplicaId peer, Snapshot snapshot, long until) {
    holds.put(peer, new Hold(snapshot.slot(), end(snapshot.slot(), snapshot.bytes()), until));
  }

  /** Returns the byte count at which a hold ends. Holds on the same slot share one limit. */
  private long end(long slot, long size) {
    return holds.values().stream()
        .filter(hold -> hold.slot() == slot)
        .mapToLong(Hold::end)
        .findFirst()
        .orElse(bytes + size + retain.bytes());
  }

  /**
   * Retains the log from this slot on for a peer that has all earlier ones.
   *
   * @param acknowledged the bytes that the peer has applied since its last fetch. The log may grow
   *     by as many, since that leaves the lag as it was
   */
  void fetches(ReplicaId peer, long from, long acknowledged, long until) {
    long allowed = bytes + retain.bytes();
    Hold hold = holds.get(peer);
    long end = hold == null ? allowed : hold.end() + acknowledged;
    holds.put(peer, new Hold(Math.max(from - 1, hold == null ? 0 : hold.slot()), end, until));
  }

  /** Ends the hold of a peer that has caught up. */
  void releases(ReplicaId peer) {
    holds.remove(peer);
  }

  void applied(long slot, Batch batch) {
    bytes += batch.size();
    long marked = marks.isEmpty() ? gone.bytes() : marks.getLast().bytes();
    if (bytes - marked >= retain.bytes() / MARKS) {
      marks.add(new Mark(slot, bytes));
    }
  }

  /** Truncates the log if it is too long. */
  void tick(long now, Outbox out) {
    holds.values().removeIf(hold -> now >= hold.until());
    long slot = Math.min(due(), held());
    if (slot > journal.truncated()) {
      out.truncate(slot);
    }
  }

  /**
   * Returns the last slot that may be truncated. If nothing is due, that is 0 or an already
   * truncated slot.
   */
  private long due() {
    return Math.max(dueBySlots(), withoutBackup(dueByBytes()));
  }

  private long withoutBackup(long due) {
    long backedUp = journal.backedUp();
    if (due <= backedUp || backedUp < journal.truncated()) {
      backupHoldsSince = bytes;
      return due;
    }
    return (bytes - backupHoldsSince) / GROWTH_FOR_BACKUP > retain.bytes() ? due : backedUp;
  }

  private long held() {
    return holds.values().stream()
        .filter(hold -> bytes <= hold.end())
        .mapToLong(Hold::slot)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private long dueBySlots() {
    long held = machine.applied() - journal.truncated();
    return held > retain.slots() + retain.slots() / 4 ? machine.applied() - retain.slots() : 0;
  }

  private long dueByBytes() {
    if (bytes - gone.bytes() > retain.bytes() + retain.bytes() / 4) {
      while (!marks.isEmpty() && bytes - gone.bytes() > retain.bytes()) {
        gone = marks.removeFirst();
      }
    }
    return gone.slot();
  }
}
