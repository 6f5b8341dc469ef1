package synod.gateway;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import synod.paxos.flow.Budget;
import synod.paxos.flow.FairQueue;
import synod.store.log.Outcome;

/**
 * Keeps the writes of a replica's clients within what the log takes in a short time. Beyond that
 * {@link Budget}, writes wait at their connections, where no timeout runs. So the queues towards
 * the log stay short, and a small write does not wait for seconds behind other clients' data. A
 * {@link WorkWindow} does the same for scripts and other writes that keep the processors busy.
 *
 * <ol>
 *   <li>Waiting connections get equal shares: see {@link FairQueue}.
 *   <li>A write with little work waits only for bytes. Behind the scripts of a thousand clients,
 *       the renewals of locks would come too late.
 *   <li>Small writes do not ask, and could use the whole budget. So a waiting connection goes on at
 *       the latest when the writes up to the last granted one have ended.
 *   <li>While writes fail for lack of progress, nothing waits here. Each client then gets its error
 *       after one timeout.
 *   <li>The write of a client that has left goes on at once. If it waited here, it could land after
 *       a newer one that the client has sent to another replica. Such writes take two further
 *       budgets, and then wait too.
 * </ol>
 */
public final class WriteBudget {
  /** One batch, with the default settings. */
  private static final int MIN_BYTES = 64 << 10;

  private static final int MAX_BYTES = 16 << 20;

  /** A grant covers at least this many bytes, so a pipeline goes on with several writes at once. */
  private static final int QUANTUM = 16 << 10;

  /** The shortest round trip is that of a small write. A larger one also waits at each stage. */
  private static final long QUEUE_MS = 250;

  /**
   * A longer round trip is a queue that other gateways keep up. If each gateway took it for
   * distance, their budgets would grow without end.
   */
  static final long MAX_ROUND_TRIP_MS = 400;

  /** Weighs work against bytes among the connections that wait. */
  private static final int STEPS_PER_BYTE = 16;

  private static final int BUDGETS_OF_OVERDRAFT = 2;

  private final Budget budget = new Budget(MIN_BYTES, MAX_BYTES, QUEUE_MS, MAX_ROUND_TRIP_MS);
  private final WorkWindow window;
  private final FairQueue<Share> waiting = FairQueue.bySize();

  /** Those of the waiting connections whose writes need no part of the {@link WorkWindow}. */
  private final FairQueue<Share> light = FairQueue.bySize();

  private final LongSupplier clock;

  /** The numbers of the last write that has begun, and of the last one that has ended. */
  private long begun;

  private long ended;
  private int inFlight;

  /** The first waiting connection goes on at the latest when this write has ended. */
  private long awaited;

  /** The bytes of the grants that no write has used yet. Each tick forgets them. */
  private long granted;

  private long grantedSteps;

  /** The steps of the admitted writes. The next write that begins carries them. */
  private long admittedSteps;

  /** The budgets that clients which have left have got, since the log was last idle. */
  private double overdraft;

  private long arrivals;
  private long ticks;
  private long losses;
  private boolean isOverloaded;
  private boolean isStalled;
  private boolean lacksQuorum;

  /** {@code clock} tells the elapsed time, and {@code worked} the loop's processor time, in ms. */
  public WriteBudget(LongSupplier clock, LongSupplier worked) {
    this.window = new WorkWindow(worked);
    this.clock = clock;
  }

  /**
   * Returns the share of a new connection.
   *
   * @param wake runs when its write may start
   * @param hasLeft tells whether its client has closed the connection
   */
  public Share newShare(Runnable wake, BooleanSupplier hasLeft) {
    return new Share(wake, hasLeft);
  }

  /** The access of one connection to the budget. */
  public final class Share {
    private final Runnable wake;
    private final BooleanSupplier hasLeft;
    private FairQueue.@Nullable Place<Share> place;
    private FairQueue.@Nullable Place<Share> lightPlace;
    private long credit;
    private long reserved;
    private long wanted;
    private long wantedSteps;
    private long reservedSteps;

    /** Its rank among the connections that have had to wait; 0 if it has caught up since. */
    private long behindSince;

    /** The credit that a grant leaves is valid only until the next tick. */
    private long creditedAt;

    private Share(Runnable wake, BooleanSupplier hasLeft) {
      this.wake = wake;
      this.hasLeft = hasLeft;
    }

    /**
     * Returns whether a write of this size, which probably takes so many steps, may start now. If
     * not, the connection is woken later.
     */
    public boolean admits(long bytes, long steps) {
      if (spends(bytes, steps) || needsNoQueue(steps) || overdraws(bytes, steps)) {
        withdraw();
        admittedSteps += steps;
        return true;
      }
      if (place == null) {
        awaited = waiting.isEmpty() ? Math.max(awaited, begun) : awaited;
        wantedSteps = steps;
        behindSince = behindSince == 0 ? ++arrivals : behindSince;
        wanted = steps > 0 ? bytes : Math.max(bytes, QUANTUM);
        place = waiting.add(this, wanted + steps / STEPS_PER_BYTE, behindSince);
        lightPlace = steps == 0 ? light.add(this, wanted, behindSince) : null;
      }
      return false;
    }

    /**
     * Returns whether a script may go on with the short write before it. That write may have taken
     * a lock, which would expire while the script waits. The answer is no once work piles up.
     */
    public boolean admitsFollower(long steps) {
      boolean may = !isOverloaded && !window.isPiledUp(clock.getAsLong());
      admittedSteps += may ? steps : 0;
      return may;
    }

    /** A grant holds for the write that has asked, and its credit for short writes behind that. */
    private boolean spends(long bytes, long steps) {
      if (reserved == 0 && (steps > 0 || credit < bytes || creditedAt != ticks)) {
        return false;
      }
      credit -= bytes;
      creditedAt = ticks;
      return true;
    }

    private boolean overdraws(long bytes, long steps) {
      boolean may = !isOverloaded && overdraft < BUDGETS_OF_OVERDRAFT && hasLeft.getAsBoolean();
      if (may) {
        overdraft += Math.max((double) bytes / budget.bytes(), (double) steps / window.limit());
      }
      return may;
    }

    /** All requests of the connection have started. */
    public void hasCaughtUp() {
      behindSince = 0;
    }

    /** The connection no longer waits. */
    public void withdraw() {
      leaveQueues();
      granted = Math.max(0, granted - reserved);
      grantedSteps = Math.max(0, grantedSteps - reservedSteps);
      reserved = 0;
      reservedSteps = 0;
    }

    private void leaveQueues() {
      if (place != null) {
        waiting.remove(place);
        place = null;
      }
      if (lightPlace != null) {
        light.remove(lightPlace);
        lightPlace = null;
      }
    }
  }

  /**
   * Under lasting overload, the connections that have fallen behind last go first. The clients of
   * the others will soon give up.
   */
  public void setOverloaded(boolean overloaded) {
    isOverloaded = overloaded;
    waiting.setOverloaded(overloaded);
    light.setOverloaded(overloaded);
  }

  public boolean isOverloaded() {
    return isOverloaded;
  }

  /** The way to the leader has failed, so the writes that wait may run much later. */
  public void countLoss() {
    losses++;
  }

  public long losses() {
    return losses;
  }

  /** Whether writes fail for lack of progress. */
  public boolean isStalled() {
    return isStalled || lacksQuorum;
  }

  private boolean needsNoQueue(long steps) {
    return steps == 0 ? light.isEmpty() && takesBytes() : waiting.isEmpty() && hasCapacity();
  }

  private boolean hasCapacity() {
    return takesBytes() && takesWork();
  }

  private boolean takesBytes() {
    return isStalled
        || lacksQuorum
        || (budget.admits(clock.getAsLong()) && budget.inFlight() + granted < budget.bytes());
  }

  private boolean takesWork() {
    return isStalled || lacksQuorum || window.inFlight() + grantedSteps < window.limit();
  }

  /** Counts a write as in flight, and returns its number for {@link #end}. */
  public long begin(long bytes) {
    long now = clock.getAsLong();
    budget.sent(++begun, bytes, now);
    if (admittedSteps > 0) {
      window.sent(begun, admittedSteps, now);
      admittedSteps = 0;
    }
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
    long now = clock.getAsLong();
    budget.delivered(ended, now);
    window.delivered(ended, now);
    grant();
  }

  /** Goes on if a grant was not used, because its connection has closed or waits elsewhere. */
  public void tick(boolean hasNoQuorum) {
    lacksQuorum = hasNoQuorum;
    granted = 0;
    grantedSteps = 0;
    admittedSteps = 0;
    ticks++;
    overdraft = inFlight == 0 || (waiting.isEmpty() && hasCapacity()) ? 0 : overdraft;
    grant();
  }

  private boolean mayGrant() {
    return (takesBytes() && (takesWork() || !light.isEmpty()))
        || (granted == 0 && ended >= awaited);
  }

  private void grant() {
    while (!waiting.isEmpty() && mayGrant()) {
      Share share = (takesWork() || light.isEmpty() ? waiting : light).take();
      awaited = begun + 1;
      granted += share.wanted;
      grantedSteps += share.wantedSteps;
      share.leaveQueues();
      share.credit = share.wanted;
      share.reserved = share.wanted;
      share.reservedSteps = share.wantedSteps;
      share.wake.run();
    }
  }
}
