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
 * @param time the time of the log in ms, if it counts: see {@link synod.paxos.time.LogTime}
 * @param timeOfDay ms since 1970 by a majority of the wall clocks, or {@link
 *     synod.paxos.time.TimeOfDay#UNKNOWN}
 */
public record Batch(int level, long time, long timeOfDay, Run run, Bytes commands) {
  private static final int LARGE = 2 << 20;
  private static final int BYTES_PER_MS = 30_000;

  public Batch {
    Invariant.check(level >= Level.FIRST, "a batch of level %s", level);
    Invariant.check(level >= Level.RUNS || run.equals(Run.NONE), "a run at level %s", level);
  }

  /** A batch whose time counts wherever it stands, for a program that writes a log alone. */
  public Batch(int level, long time, long timeOfDay, Bytes commands) {
    this(level, time, timeOfDay, level < Level.RUNS ? Run.NONE : Run.ALONE, commands);
  }

  /** A batch of the newest level. */
  public Batch(long time, long timeOfDay, Bytes commands) {
    this(Level.NEWEST, time, timeOfDay, commands);
  }

  /** For a log that began in 1970: both times are the same. */
  public Batch(long time, Bytes commands) {
    this(time, time, commands);
  }

  public static Batch noOp(long time) {
    return new Batch(time, Bytes.EMPTY);
  }

  public boolean noOp() {
    return commands.size() == 0;
  }

  /** Whether it ends its {@link Epoch}: what it holds is the next one. */
  public boolean endsEpoch() {
    return Epoch.isIn(commands);
  }

  /** Bytes that it takes on a disk or a wire, roughly. */
  public int size() {
    return commands.size() + 16;
  }

  /** Whether so many bytes of commands take a noticeable time to reach the replicas. */
  public static boolean isLarge(long bytes) {
    return bytes > LARGE;
  }

  /**
   * The ms that timeouts add for so many bytes of commands: the time to send them to four replicas
   * at 1 Gbit/s. It is 0 unless they are {@linkplain #isLarge large}.
   */
  public static long transferMs(long bytes) {
    return isLarge(bytes) ? bytes / BYTES_PER_MS : 0;
  }
}
