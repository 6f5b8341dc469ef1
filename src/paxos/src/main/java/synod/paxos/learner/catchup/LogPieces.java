package synod.paxos.learner.catchup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import synod.paxos.Batch;
import synod.paxos.JournalView;
import synod.paxos.Message;
import synod.paxos.Outbox;
import synod.paxos.ReplicaId;
import synod.paxos.learner.Learner;

/**
 * Sends pieces of the applied log to the peers that fetch them, and decides their size.
 *
 * <p>A peer fetches one piece in each round trip, while the leader has a whole window of slots in
 * flight. A piece must therefore hold more than a window, or the peer would never catch up under
 * load. Three rules size a piece:
 *
 * <ol>
 *   <li>A first or repeated fetch gets one page of {@link #PAGE_BYTES}, or one larger batch.
 *   <li>The size doubles with each further fetch, up to {@link #MAX_BYTES}. It grows only while the
 *       peer needs less than half of {@code fetchMs} for a piece, since heartbeats share the link.
 *   <li>No page is added to a piece that has {@link #WINDOWS} windows of slots. The peer applies a
 *       piece in one step, and small batches can be expensive.
 * </ol>
 *
 * <p>A peer repeats its fetch at each tick, but a full piece can take many ticks. Copies would fill
 * the link. So while a peer fetches full pieces, its repeats are ignored for a few times as long as
 * the last piece took.
 *
 * <p>There are two limits:
 *
 * <ul>
 *   <li>A full window can hold as much as the largest piece. A peer then catches up only when the
 *       writes slow down. This happens with batches of about 1.4 MB or more. With a distant quorum,
 *       it happens with batches over 512 KiB.
 *   <li>On a link so slow that the first piece takes many ticks, copies are still sent. Each
 *       answered repeat restarts the measurement, so the piece seems to have been quick.
 * </ul>
 */
final class LogPieces {
  static final int PAGE_BYTES = 128 << 10;
  static final int MAX_BYTES = 4 << 20;
  static final int WINDOWS = 4;

  /** The next piece may be twice as large as the last one, and times are rounded to ticks. */
  private static final int PATIENCE_FACTOR = 3;

  /** Repeats are ignored for at least {@code fetchMs} divided by this number. */
  private static final int PATIENCES_PER_FETCH = 10;

  private final JournalView journal;
  private final Learner.Settings settings;

  /** The last fetch of each peer that is catching up. */
  private final TreeMap<ReplicaId, Fetch> fetches = new TreeMap<>();

  /**
   * A fetch that was answered.
   *
   * @param applied the last slot that this replica had then
   * @param at the time of the fetch, in ms
   * @param bytes the size that its piece may have
   * @param patienceMs how long repeats are ignored; 0 until a piece was full
   */
  private record Fetch(long first, long applied, long at, long bytes, long patienceMs) {}

  LogPieces(JournalView journal, Learner.Settings settings) {
    this.journal = journal;
    this.settings = settings;
  }

  /** Answers a fetch of the slots from {@code first} on. {@code applied} is the last one here. */
  void send(ReplicaId peer, long first, long applied, long now, Outbox out) {
    fetches.values().removeIf(old -> now - old.at() >= 2 * settings.fetchMs());
    Fetch last = fetches.get(peer);
    Fetch next;
    if (last == null || first < last.first()) {
      next = new Fetch(first, applied, now, PAGE_BYTES, 0);
    } else if (first > last.first()) {
      long ms = now - last.at();
      boolean wasFull = last.patienceMs() > 0 || first <= last.applied();
      next = new Fetch(first, applied, now, sizeAfter(last, ms), wasFull ? patienceAfter(ms) : 0);
    } else if (now - last.at() >= last.patienceMs()) {
      next = new Fetch(first, applied, now, PAGE_BYTES, last.patienceMs());
    } else {
      return;
    }
    fetches.put(peer, next);
    out.sendRead(peer, () -> read(next));
  }

  /** Returns the size of the next piece, if the peer needed {@code ms} for the last one. */
  private long sizeAfter(Fetch last, long ms) {
    long inTime = last.bytes() * settings.fetchMs() / Math.max(1, 2 * ms);
    return Math.max(PAGE_BYTES, Math.min(MAX_BYTES, Math.min(inTime, 2 * last.bytes())));
  }

  private long patienceAfter(long ms) {
    long fetchMs = settings.fetchMs();
    return Math.min(fetchMs, fetchMs / PATIENCES_PER_FETCH + PATIENCE_FACTOR * ms);
  }

  /** Runs on the disk's thread. Returns empty if the log has been truncated meanwhile. */
  private Optional<Message> read(Fetch fetch) {
    long first = fetch.first();
    List<Batch> page = journal.applied(first, PAGE_BYTES);
    if (page.isEmpty()) {
      return Optional.empty();
    }
    List<Batch> piece = new ArrayList<>(page);
    long room = fetch.bytes() - sizeOf(page);
    long enough = Math.min((long) WINDOWS * settings.window(), fetch.applied() - first + 1);
    // A page that does not fit is read in vain, and the next one is often as large as the last.
    while (room >= Math.max(PAGE_BYTES, sizeOf(page)) && piece.size() < enough) {
      page = journal.applied(first + piece.size(), PAGE_BYTES);
      room -= sizeOf(page);
      if (page.isEmpty() || room < 0) {
        break;
      }
      piece.addAll(page);
    }
    return Optional.of(new Message.Learned(first, List.copyOf(piece), fetch.applied()));
  }

  private static long sizeOf(List<Batch> batches) {
    return batches.stream().mapToLong(Batch::size).sum();
  }
}
