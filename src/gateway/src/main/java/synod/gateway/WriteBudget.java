package synod.gateway;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import synod.paxos.flow.Budget;
import synod.store.log.Outcome;

/**
 * Keeps the writes of a replica's clients within what the log takes in a short time. Beyond that
 * {@link Budget}, writes wait at their connections, where no timeout runs. So the queues towards
 * the log stay short, and a small write does not wait for seconds behind other clients' data.
 *
 * <ol>
 *   <li>Waiting connections get equal shares of the bytes, so smaller writes go first.
 *   <li>Small writes do not ask, and could use the whole budget. So a waiting connection goes on at
 *       the latest when the writes up to the last granted one have ended.
 *   <li>While writes fail for lack of progress, nothing waits here. Each client then gets its error
 *       after one timeout.
 * </ol>
 *
 * <p>Source: Golestani, A Self-Clocked Fair Queueing Scheme for Broadband Applications, 1994.
 */
public final class WriteBudget {
  /** One batch, with the default settings. */
  private static final int MIN_BYTES = 64 << 10;

  private static final int MAX_BYTES = 16 << 20;

  /** A grant covers at least this many bytes, so a pipeline goes on with several writes at once. */
  private static final int QUANTUM = 16 << 10;

  /** The shortest round trip is that of a small write. A larger one also waits at each stage. */
  private static final long QUEUE_MS = 250;

  private final Budget budget = new Budget(MIN_BYTES, MAX_BYTES, QUEUE_MS);
  private final PriorityQueue<Waiting> waiting =
      new PriorityQueue<>(
          Comparator.comparingLong(Waiting::finish).thenComparingLong(Waiting::number));
  private final LongSupplier clock;

  /** The numbers of the last write that has begun, and of the last one that has ended. */
  private long begun;

  private long ended;
  private int inFlight;

  /** The first waiting connection goes on at the latest when this write has ended. */
  private long awaited;

  /** The bytes of the grants that no write has used yet. Each tick forgets them. */
  private long granted;

  private long virtualTime;
  private long arrivals;
  private boolean isStalled;
  private boolean lacksQuorum;

  private record Waiting(Share share, long bytes, long finish, long number) {}

  /** {@code clock} tells the elapsed time in ms. */
  public WriteBudget(LongSupplier clock) {
    this.clock = clock;
  }

  /**
   * Returns the share of a new connection.
   *
   * @param wake runs when its write may start
   * @param hasLeft tells whether the connection has ended, so that it waits no longer
   */
  public Share newShare(Runnable wake, BooleanSupplier hasLeft) {
    return new Share(wake, hasLeft);
  }

  /** The access of one connection to the budget. */
  public final class Share {
    private final Runnable wake;
    private final BooleanSupplier hasLeft;
    private boolean isWaiting;
    private long credit;
    private long reserved;

    private Share(Runnable wake, BooleanSupplier hasLeft) {
      this.wake = wake;
      this.hasLeft = hasLeft;
    }

    /**
     * Returns whether a write of this size may start now. If not, the connection is woken later.
     */
    public boolean admits(long bytes) {
      if (credit >= bytes) {
        credit -= bytes;
        granted = Math.max(0, granted - reserved);
        reserved = 0;
        return true;
      }
      if (waiting.isEmpty() && hasCapacity()) {
        return true;
      }
      if (!isWaiting) {
        isWaiting = true;
        awaited = waiting.isEmpty() ? Math.max(awaited, begun) : awaited;
        long size = Math.max(bytes, QUANTUM);
        waiting.add(new Waiting(this, size, virtualTime + size, arrivals++));
      }
      return false;
    }
  }

  private boolean hasCapacity() {
    return isStalled
        || lacksQuorum
        || (budget.admits(clock.getAsLong()) && budget.inFlight() + granted < budget.bytes());
  }

  /** Counts a write as in flight, and returns its number for {@link #end}. */
  public long begin(long bytes) {
    budget.sent(++begun, bytes, clock.getAsLong());
    inFlight++;
    grant();
    return begun;
  }

  /** Ends a write. The gateway answers in order, except for the writes that it refuses at once. */
  public void end(long number, Outcome outcome) {
    inFlight--;
    boolean hasTimedOut =
        outcome instanceof Outcome.Unknown
            || (outcome instanceof Outcome.NotDone not
                && (not.cause() == Outcome.Cause.BEHIND || not.cause() == Outcome.Cause.NO_LEADER));
    if (hasTimedOut || outcome instanceof Outcome.Done) {
      isStalled = hasTimedOut;
      ended = Math.max(ended, number);
    }
    ended = inFlight == 0 ? begun : ended;
    budget.delivered(ended, clock.getAsLong());
    grant();
  }

  /** Goes on if a grant was not used, because its connection has closed or waits elsewhere. */
  public void tick(boolean hasNoQuorum) {
    lacksQuorum = hasNoQuorum;
    granted = 0;
    waiting.removeIf(next -> next.share().hasLeft.getAsBoolean());
    grant();
  }

  private void grant() {
    while (!waiting.isEmpty() && (hasCapacity() || (granted == 0 && ended >= awaited))) {
      Waiting next = waiting.remove();
      virtualTime = next.finish();
      awaited = begun + 1;
      granted += next.bytes();
      Share share = next.share();
      share.isWaiting = false;
      share.credit = next.bytes();
      share.reserved = next.bytes();
      share.wake.run();
    }
  }
}
