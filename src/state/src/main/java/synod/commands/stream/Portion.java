package synod.commands.stream;

import synod.commands.CommandLimits;
import synod.commands.Database;
import synod.commands.MemoryLimit;

/** Tells when a reply has enough entries of streams. Its client asks again for the rest. */
public final class Portion {
  /** Each entry that a consumer gets changes several records, while other commands wait. */
  public static final int MAX_PER_GROUP = 10_000;

  private static final int BYTES = 4 << 20;

  /** A bound on the work of giving an entry to a consumer. */
  private static final int STEPS_PER_ENTRY = 500;

  /** Each stream of a request gives one entry, also to a full portion. */
  private final MemoryLimit limit;

  private final long entries;
  private final long bytes;

  /** What each field or value takes in memory, beside its bytes. */
  private final int itemBytes;

  private long entriesLeft;
  private long bytesLeft;

  private Portion(long entries, Database database) {
    this(
        entries,
        BYTES * times(database.limits().maxReply(), CommandLimits.DEFAULTS.maxReply()),
        0,
        database);
  }

  private Portion(long entries, long bytes, int itemBytes, Database database) {
    this.itemBytes = itemBytes;
    this.limit = MemoryLimit.ofWork(database);
    this.entries = entries;
    this.bytes = bytes;
    this.entriesLeft = entries;
    this.bytesLeft = bytes;
  }

  public static Portion ofRead(Database database) {
    return new Portion(Long.MAX_VALUE, database);
  }

  public static Portion ofGroup(Database database) {
    return new Portion(
        MAX_PER_GROUP * times(database.limits().maxSteps(), CommandLimits.DEFAULTS.maxSteps()),
        database);
  }

  /**
   * As much as the limits of one command allow. Half of a reply is left for the last entry, and
   * {@linkplain #beginOneOf several streams} may take twice the portion.
   */
  static Portion largest(int streams, Database database) {
    int parts = Math.min(streams, 2);
    long steps = Math.max(database.limits().maxSteps(), CommandLimits.DEFAULTS.maxSteps());
    return new Portion(
        steps / STEPS_PER_ENTRY / parts,
        database.limits().maxReply() / 2 / parts,
        database.prices().heap().replyItem(),
        database);
  }

  /** A portion grows with a limit that is above its default. */
  private static long times(long limit, long byDefault) {
    return Math.max(1, limit / byDefault);
  }

  /**
   * The next of so many streams gets an equal part, whatever those before it have taken. Together
   * they stay below twice the portion.
   */
  public void beginOneOf(int streams) {
    entriesLeft = Math.max(entriesLeft, entries / streams);
    bytesLeft = Math.max(bytesLeft, bytes / streams);
  }

  /** Counts an entry, and returns whether another one may follow. */
  boolean add(StreamEntry entry) {
    long size = entry.replyBytes() + (long) itemBytes * entry.fields().size();
    return add((int) Math.min(size, Integer.MAX_VALUE));
  }

  /** The same for an entry of so many bytes. */
  public boolean add(int bytes) {
    limit.add(bytes);
    entriesLeft--;
    bytesLeft -= bytes;
    return hasRoom();
  }

  boolean hasRoom() {
    return entriesLeft > 0 && bytesLeft > 0;
  }
}
