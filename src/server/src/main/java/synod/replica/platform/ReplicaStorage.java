package synod.replica.platform;

import java.util.concurrent.TimeUnit;
import synod.paxos.Journal;
import synod.paxos.time.LogClock;
import synod.store.KvStateMachine;
import synod.transport.Clock;

/**
 * The state that outlives the process: a data directory, or objects in memory.
 *
 * @param incarnation the number of this process, which is higher than that of each earlier process
 *     on this storage
 * @param clock the time of the log, as this process knows it
 * @param joins whether the replica only learns until the log names it as a member
 */
public record ReplicaStorage(
    Journal journal,
    KvStateMachine machine,
    long incarnation,
    LogClock clock,
    Disk disk,
    boolean joins) {
  /** Creates the storage of a replica that is already a member. */
  public ReplicaStorage(
      Journal journal, KvStateMachine machine, long incarnation, LogClock clock, Disk disk) {
    this(journal, machine, incarnation, clock, disk, false);
  }

  /** The log's clock on top of the clocks of a machine. */
  public static LogClock logClock(Clock machine) {
    return new LogClock(new MachineClock(machine));
  }

  /**
   * The elapsed time starts at the wall clock's reading when the process starts, and then follows
   * the monotonic clock. Later changes of the wall clock do not affect it.
   */
  private static final class MachineClock implements LogClock.Source {
    private final Clock clock;
    private final long startedAt;
    private final long startNanos;

    MachineClock(Clock clock) {
      this.clock = clock;
      this.startedAt = clock.timeOfDayMs();
      this.startNanos = clock.now();
    }

    @Override
    public long elapsed() {
      return startedAt + TimeUnit.NANOSECONDS.toMillis(clock.now() - startNanos);
    }

    @Override
    public long timeOfDay() {
      return clock.timeOfDayMs();
    }
  }
}
