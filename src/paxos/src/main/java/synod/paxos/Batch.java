package synod.paxos;

import synod.base.Bytes;
import synod.base.Invariant;
import synod.base.Level;

/**
 * The content of a slot: the commands that its leader gathered, encoded once by the gateways, and
 * the level and times with which the leader stamped them. The same bytes go on the wire, into the
 * journal and to the learner. A batch without commands is a no-op.
 *
 * @param level the rules by which the batch is applied, unless the log has reached a higher level:
 *     see {@link Level}
 * @param time the time of the log in ms. It is ignored unless the batch belongs to an unbroken
 *     {@link Run}: see {@link synod.paxos.time.LogTime}
 * @param timeOfDay ms since 1970 by a majority of the wall clocks, or {@link
 *     synod.paxos.time.TimeOfDay#UNKNOWN}
 */
public record Batch(int level, long time, long timeOfDay, Run run, Bytes commands) {
  private static final int LARGE = 2 << 20;

  public Batch {
    Invariant.check(level >= Level.FIRST, "a batch of level %s", level);
    Invariant.check(level >= Level.RUNS || run.equals(Run.NONE), "a run at level %s", level);
  }

  /**
   * Creates a batch whose timestamp is valid in any slot, for a tool that writes a log without
   * Paxos.
   */
  public Batch(int level, long time, long timeOfDay, Bytes commands) {
    this(level, time, timeOfDay, level < Level.RUNS ? Run.NONE : Run.ALONE, commands);
  }

  /** A batch of the newest level. */
  public Batch(long time, long timeOfDay, Bytes commands) {
    this(Level.NEWEST, time, timeOfDay, commands);
  }

  /** Creates a batch whose log time is also its time of day, as if the log had begun in 1970. */
  public Batch(long time, Bytes commands) {
    this(time, time, commands);
  }

  public static Batch noOp(long time) {
    return new Batch(time, Bytes.EMPTY);
  }

  public boolean noOp() {
    return commands.size() == 0;
  }

  /** Returns whether the batch is a membership change, which contains the next {@link Epoch}. */
  public boolean endsEpoch() {
    return Epoch.isIn(commands);
  }

  /** Returns the approximate encoded size, in bytes. */
  public int size() {
    return commands.size() + 16;
  }

  /** Whether this many bytes of commands are so large that queues take only one such unit. */
  public static boolean isLarge(long bytes) {
    return bytes > LARGE;
  }
}
