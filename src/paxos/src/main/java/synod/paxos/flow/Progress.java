package synod.paxos.flow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import synod.paxos.Batch;

/**
 * How far one follower has got the log from this replica. The proposer asks it before each accept,
 * and the learner before each page of the log. So the follower gets each slot once.
 *
 * <pre>{@code
 *   sent, perhaps in flight        owed           sent as accepts       not proposed yet
 * |------------------------|-----------------|--------------------|------------------
 * first                    next              runFirst             runEnd
 * }</pre>
 *
 * <p>The <em>run</em> beyond the cursor {@code next} is usually empty. It has the accepts of a
 * follower whose votes are needed while it catches up, and those that follow the end of a catch-up.
 *
 * <p>Source: {@code Progress} in etcd's Raft library.
 */
public final class Progress {
  /** Two pages. */
  private static final int MIN_BUDGET = 256 << 10;

  /** A follower holds this many bytes of pages while its disk is busy. */
  public static final int MAX_BUDGET = 8 << 20;

  private static final int HELD_OVERHEAD = 128;

  /** The pages that the follower has not applied. A position is the last slot of a page. */
  private final Budget budget = new Budget(MIN_BUDGET, MAX_BUDGET);

  private final Deque<Page> pages = new ArrayDeque<>();

  private State state = State.REPLICATE;
  private long first;
  private long next;
  private long runFirst;
  private long runEnd;

  /** The last slot that the follower has accepted at the ballot of the local leader. */
  private long accepted;

  /** Whether the follower was in the quorum of the last chosen slot, or is asked to be. */
  private boolean isNeeded;

  /** Changes whenever slots are sent again, so that answers to earlier questions are ignored. */
  private long question;

  /** A page of the budget, with its last slot and its size in the log. */
  private record Page(long last, long bytes) {}

  /** What the follower gets. */
  public enum State {
    /** Each new accept. */
    REPLICATE,
    /**
     * The log from its cursor, as fast as it applies that. New accepts only if its vote is needed.
     */
    CATCH_UP,
    /** The pieces of a snapshot that it asks for. New accepts only if its vote is needed. */
    SNAPSHOT
  }

  /** The memory that a follower needs to hold a batch. Pages are counted by it. */
  public static long memoryOf(Batch batch) {
    return (long) batch.size() + HELD_OVERHEAD;
  }

  public State state() {
    return state;
  }

  /** The cursor: the first slot that has not been sent. */
  public long next() {
    return next;
  }

  // ---------------------------------------------------------------- for the proposer

  /** Begins a ballot, whose first accept is for this slot. A fetch tells if the follower lags. */
  void lead(long slot) {
    restart(slot, State.REPLICATE);
    accepted = 0;
    isNeeded = false;
  }

  /** Returns whether the follower should get new accepts, as far as its link takes them. */
  public boolean takesAccepts() {
    return state == State.REPLICATE || isNeeded;
  }

  public void sentAccept(long slot) {
    if (slot == next) {
      advance(slot + 1);
    } else if (slot == runEnd && hasRun()) {
      runEnd++;
    } else if (slot > Math.max(next, runEnd)) {
      runFirst = slot;
      runEnd = slot + 1;
    }
  }

  /** Records that an accept was not sent. The follower gets its slot from the log. */
  public void withheldAccept() {
    state = state == State.REPLICATE ? State.CATCH_UP : state;
  }

  public void setNeeded(boolean needed) {
    isNeeded = needed;
  }

  public boolean hasAccepted(long slot) {
    return accepted >= slot;
  }

  // ---------------------------------------------------------------- for the learner

  public void accepted(long slot) {
    accepted = Math.max(accepted, slot);
  }

  /**
   * Handles a fetch: the follower has applied all slots before {@code from}. If that acknowledges
   * no page, the follower waits for slots. Perhaps no accepts follow, as from a replica that does
   * not lead.
   *
   * @return the bytes that the acknowledged pages take in the log
   */
  public long fetched(long from, long now) {
    budget.delivered(from - 1, now);
    long bytes = 0;
    while (!pages.isEmpty() && pages.element().last() < from) {
      bytes += pages.remove().bytes();
    }
    if (from < first) {
      resumeBeforeFirst(from);
    } else if (from >= next) {
      first = from;
      state = from > next || bytes == 0 ? State.CATCH_UP : state;
      advance(from);
    } else if (state == State.SNAPSHOT) {
      state = State.CATCH_UP;
    }
    return bytes;
  }

  /**
   * The follower lacks slots that were never sent from here. Those that were sent become the run.
   */
  private void resumeBeforeFirst(long from) {
    long sentFirst = hasRun() ? runFirst : first;
    long sentEnd = hasRun() ? runEnd : next;
    restart(from, State.CATCH_UP);
    runFirst = sentFirst;
    runEnd = sentEnd;
  }

  /** The number of the next question to the follower: see {@link synod.paxos.Message.AskGap}. */
  public long question() {
    return question;
  }

  /** Moves the cursor back, because the slots from this one on were lost. */
  public void lost(long from) {
    boolean keepsRun = hasRun() && isNeeded;
    long keptFirst = runFirst;
    long keptEnd = runEnd;
    restart(from, State.CATCH_UP);
    if (keepsRun) {
      runFirst = keptFirst;
      runEnd = keptEnd;
    }
  }

  /** Stops the log, because the follower receives a snapshot. It fetches again afterwards. */
  public void takesSnapshot() {
    if (state != State.SNAPSHOT) {
      state = State.SNAPSHOT;
      forgetPages();
      first = next;
    }
  }

  /**
   * Returns how many slots from the cursor on the follower should get from the log now. When it has
   * been sent all that is applied here, it gets new accepts again.
   */
  public long owed(long applied, long now) {
    if (state == State.CATCH_UP && next > applied) {
      state = State.REPLICATE;
    }
    boolean lags = state == State.CATCH_UP || (state == State.REPLICATE && hasRun());
    long end = Math.min(applied + 1, hasRun() ? runFirst : Long.MAX_VALUE);
    return lags && next < end && budget.admits(now) ? end - next : 0;
  }

  public void sentPage(List<Batch> page, long now) {
    long last = next + page.size() - 1;
    budget.sent(last, page.stream().mapToLong(Progress::memoryOf).sum(), now);
    pages.add(new Page(last, page.stream().mapToLong(Batch::size).sum()));
    advance(last + 1);
  }

  /** Returns whether the follower has applied all pages, and is owed no further one. */
  public boolean hasCaughtUp() {
    return state == State.REPLICATE && !hasRun() && pages.isEmpty();
  }

  private void forgetPages() {
    budget.reset();
    pages.clear();
  }

  /** Moves the cursor forward, and over the run if it reaches that. */
  private void advance(long to) {
    next = to;
    if (next >= runFirst) {
      next = Math.max(next, runEnd);
      runFirst = 0;
      runEnd = 0;
    }
  }

  private boolean hasRun() {
    return runFirst < runEnd;
  }

  private void restart(long slot, State as) {
    state = as;
    first = slot;
    next = slot;
    runFirst = 0;
    runEnd = 0;
    question++;
    forgetPages();
  }
}
