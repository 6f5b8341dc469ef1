package synod.store.tables;

import java.util.ArrayList;
import java.util.List;
import synod.base.Bytes;
import synod.base.Level;
import synod.base.Rules;
import synod.paxos.Ballot;
import synod.paxos.Batch;
import synod.paxos.ReplicaId;
import synod.paxos.time.LogTime;
import synod.store.encoding.ByteReader;
import synod.store.encoding.ByteWriter;
import synod.store.encoding.MalformedException;

/**
 * A summary of the state at one slot. Two replicas have equal summaries at equal slots (invariants
 * I6 and I7).
 *
 * @param applied the last applied slot, 0 at first
 * @param chain a hash over the batches of all slots so far
 * @param keys the number of keys
 * @param digest a hash over all keys with their values and versions
 * @param sessions a hash over the records of all sessions, scripts and users
 * @param level the highest {@link Level} of a batch so far
 * @param lastTime what {@code TIME} has answered; only since {@link Level#ARGUMENTS}
 * @param versions only since {@link Level#COUNTED_VERSIONS}, or since a restore
 */
public record StateSummary(
    long applied,
    long chain,
    long keys,
    long digest,
    LogTime logTime,
    long sessions,
    int level,
    LastTime lastTime,
    VersionCounter versions) {
  public static final StateSummary EMPTY = new StateSummary(0, 0, 0, 0, 0, 0, 0, Level.FIRST);

  public static final Bytes KEY = Bytes.utf8("summary");
  private static final int FORMAT = 7;

  /** Without the counter of versions. */
  private static final int FORMAT_WITH_KEEPER = 6;

  /** Without the keeper of the time, which only logs with runs have. */
  private static final int FORMAT_WITH_LAST_TIME = 5;

  /** Without the last time. */
  private static final int FORMAT_WITH_LEVEL = 4;

  /** Without the level, which is {@link Level#FIRST}. */
  private static final int FORMAT_WITHOUT_LEVEL = 3;

  /** A state in which no command has asked for the time. */
  public StateSummary(
      long applied,
      long chain,
      long keys,
      long digest,
      long time,
      long timeOfDay,
      long sessions,
      int level) {
    this(
        applied,
        chain,
        keys,
        digest,
        new LogTime(time, timeOfDay, Ballot.NONE),
        sessions,
        level,
        LastTime.NONE,
        VersionCounter.NONE);
  }

  /** See {@link LogTime#time}. */
  public long time() {
    return logTime.time();
  }

  /** See {@link LogTime#timeOfDay}. */
  public long timeOfDay() {
    return logTime.timeOfDay();
  }

  /** One hash over keys and sessions. */
  public long wholeDigest() {
    return Hash64.mix(digest, sessions);
  }

  /** One hash over the state and all slots so far. */
  public long checksum() {
    long sum = Hash64.mix(Hash64.mix(chain, keys), wholeDigest());
    return versions.isCounting()
        ? Hash64.mix(Hash64.mix(sum, versions.next()), versions.lead())
        : sum;
  }

  /** The summary after the next slot, which contains this batch. */
  public StateSummary next(Batch batch, long newKeys, long newDigest, long newSessions) {
    return next(batch, newKeys, newDigest, newSessions, versions);
  }

  /** The same for a slot that has taken versions. */
  public StateSummary next(
      Batch batch, long newKeys, long newDigest, long newSessions, VersionCounter counter) {
    long slot = applied + 1;
    long times = Hash64.mix(Hash64.mix(Hash64.mix(chain, slot), batch.time()), batch.timeOfDay());
    // Logs without levels have a chain without levels.
    if (batch.level() > Level.FIRST) {
      times = Hash64.mix(times, batch.level());
    }
    if (batch.level() >= Level.RUNS) {
      times = Hash64.mix(times, batch.run().encode(batch.level()));
    }
    return new StateSummary(
        slot,
        Hash64.mix(times, batch.commands()),
        newKeys,
        newDigest,
        timeWith(batch),
        newSessions,
        levelWith(batch),
        lastTime,
        counter);
  }

  /** The summary of the same keys at a later slot. */
  public StateSummary skipTo(long slot) {
    return new StateSummary(
        slot, Hash64.mix(chain, slot), keys, digest, logTime, sessions, level, lastTime, versions);
  }

  /** The rules of the level that this state has reached. */
  public Rules rules() {
    return Rules.of(level);
  }

  /** The level at the next slot, which contains this batch. */
  public int levelWith(Batch batch) {
    return Math.max(level, batch.level());
  }

  /** The time at the next slot, which contains this batch. */
  public LogTime timeWith(Batch batch) {
    return logTime.after(batch, level);
  }

  public StateSummary withCounts(long newKeys, long newDigest, long newSessions) {
    return new StateSummary(
        applied, chain, newKeys, newDigest, logTime, newSessions, level, lastTime, versions);
  }

  /** The same with another {@link #lastTime}. */
  public StateSummary withLastTime(LastTime last) {
    return last.micros() == lastTime.micros() && last.at() == lastTime.at()
        ? this
        : new StateSummary(applied, chain, keys, digest, logTime, sessions, level, last, versions);
  }

  public StateSummary with(VersionCounter counter) {
    return new StateSummary(
        applied, chain, keys, digest, logTime, sessions, level, lastTime, counter);
  }

  // ---------------------------------------------------------------- the record in the state

  public void stage(Changes changes) {
    changes.setSummary(this);
  }

  Bytes encode() {
    int format = format();
    ByteWriter record = new ByteWriter(size(format)).putByte(format);
    record.putLong(applied).putLong(chain).putLong(keys).putLong(digest).putLong(time());
    record.putLong(timeOfDay()).putLong(sessions);
    if (format >= FORMAT_WITH_LEVEL) {
      record.putByte(level);
    }
    if (format >= FORMAT_WITH_LAST_TIME) {
      record.putLong(lastTime.micros()).putLong(lastTime.at());
    }
    if (format >= FORMAT_WITH_KEEPER) {
      record.putLong(logTime.keeper().round()).putInt(logTime.keeper().replica().number());
    }
    if (format >= FORMAT) {
      record.putLong(versions.next()).putLong(versions.lead());
    }
    return record.done();
  }

  /**
   * The oldest format that can hold this summary, so that the release that introduced its level can
   * read it.
   */
  private int format() {
    if (versions.isCounting()) {
      return FORMAT;
    }
    if (level >= Level.RUNS) {
      return FORMAT_WITH_KEEPER;
    }
    if (level == Level.FIRST) {
      return FORMAT_WITHOUT_LEVEL;
    }
    return lastTime.equals(LastTime.NONE) ? FORMAT_WITH_LEVEL : FORMAT_WITH_LAST_TIME;
  }

  /** Whether the records of both summaries have the same length. */
  boolean hasFormatOf(StateSummary other) {
    return format() == other.format();
  }

  private static int size(int format) {
    return switch (format) {
      case FORMAT_WITHOUT_LEVEL -> 1 + 7 * Long.BYTES;
      case FORMAT_WITH_LEVEL -> 2 + 7 * Long.BYTES;
      case FORMAT_WITH_LAST_TIME -> 2 + 9 * Long.BYTES;
      case FORMAT_WITH_KEEPER -> 2 + 10 * Long.BYTES + Integer.BYTES;
      default -> 2 + 12 * Long.BYTES + Integer.BYTES;
    };
  }

  /**
   * Reads the summary that the tables contain.
   *
   * @throws MalformedException if it has an unknown format
   */
  public static StateSummary read(Tables tables) {
    return tables.summary();
  }

  public static StateSummary decode(Bytes record) {
    ByteReader from = ByteReader.of(record);
    int format = from.readByte();
    if (format < FORMAT_WITHOUT_LEVEL || format > FORMAT) {
      throw new MalformedException(
          "the state has format " + format + "; this version reads format " + FORMAT);
    }
    long applied = from.readLong();
    long chain = from.readLong();
    long keys = from.readLong();
    long digest = from.readLong();
    long time = from.readLong();
    long timeOfDay = from.readLong();
    long sessions = from.readLong();
    int level = format >= FORMAT_WITH_LEVEL ? from.readByte() : Level.FIRST;
    LastTime last =
        format >= FORMAT_WITH_LAST_TIME
            ? new LastTime(from.readLong(), from.readLong())
            : LastTime.NONE;
    Ballot keeper = format >= FORMAT_WITH_KEEPER ? keeper(from) : Ballot.NONE;
    LogTime logTime = new LogTime(time, timeOfDay, keeper);
    VersionCounter versions =
        format >= FORMAT
            ? new VersionCounter(from.readLong(), from.readLong())
            : VersionCounter.NONE;
    from.expectEnd();
    return new StateSummary(applied, chain, keys, digest, logTime, sessions, level, last, versions);
  }

  private static Ballot keeper(ByteReader from) {
    long round = from.readLong();
    int replica = from.readInt();
    if (round < 0 || replica < 0) {
      throw new MalformedException("the keeper of the time is no ballot");
    }
    return new Ballot(round, new ReplicaId(replica));
  }

  // ---------------------------------------------------------------- the last slots

  /**
   * The summaries of the last {@link #LENGTH} slots that this process has applied, about half a
   * MiB. Two replicas are rarely at the same slot at the same time; the history lets a third one
   * compare them at a slot that both have passed. Safe for use by several threads.
   */
  public static final class History {
    static final int LENGTH = 8192;

    private final StateSummary[] ring = new StateSummary[LENGTH];
    private long first;
    private long last = -1;

    public History(StateSummary start) {
      add(start);
    }

    /** Adds a summary. A gap, as after an installed snapshot, clears the history. */
    public synchronized void add(StateSummary next) {
      if (next.applied() != last + 1) {
        first = next.applied();
      }
      last = next.applied();
      first = Math.max(first, last - LENGTH + 1);
      ring[(int) (last % LENGTH)] = next;
    }

    /** Returns up to {@code count} summaries, from that slot or the oldest one after it. */
    public synchronized List<StateSummary> from(long slot, int count) {
      List<StateSummary> found = new ArrayList<>();
      for (long at = Math.max(slot, first); at <= last && found.size() < count; at++) {
        found.add(ring[(int) (at % LENGTH)]);
      }
      return found;
    }
  }
}
