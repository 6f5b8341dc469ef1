package synod.base;

/**
 * The levels of the log. What the commands of a slot do depends on the level at that slot, so a
 * replica that replays an old log reaches the state that the old version had.
 *
 * <p>Each leader stamps its batches with a level ({@code Batch.level}). The level at a slot is the
 * highest one in the log so far: it never falls, and it is the same on all replicas. The level is
 * part of the replicated state and of its snapshots.
 *
 * <table>
 *   <caption>Levels</caption>
 *   <tr><td>1</td><td>The rules of logs without levels, which commit 9c92186 wrote.</td></tr>
 *   <tr><td>5</td><td>Later versions continue such a log at this level until its upgrade is
 *       finished. The first slot recounts the checksums over all sessions. Every command is in the
 *       log as the arguments of its client. Scripts have all types of RESP3, and pay for copies and
 *       conversions. The log can hold a change of the members.</td></tr>
 *   <tr><td>7</td><td>The rules of version 0.1. The log knows lists, streams, and DUMP and
 *       RESTORE.</td></tr>
 *   <tr><td>8</td><td>The rules of version 0.2. Ranks are searches, ranges are cut out whole, and
 *       writes delete the elements of deleted keys. A cursor tells where its scan goes on.
 *       Members announce what they can hold, and the smallest limit of memory holds where a
 *       command is applied. A slot defers the commands for which it has no time. The log knows
 *       databases, functions, subscribers, fields that expire, and all other commands for data of
 *       Redis 7.4 and Valkey 9.</td></tr>
 *   <tr><td>9</td><td>The rules of version 0.3. Only an unbroken run advances the time. An
 *       expiry keeps its time of day. A refusal is a code with fields. There are caches.</td></tr>
 *   <tr><td>10</td><td>The rules of version 0.4. The elements of a blocking pop stay in the
 *       state until they are delivered. A script earns steps and memory by its data. A cache has
 *       a policy. Each command of a user needs its rights where it is applied. A lock has a
 *       queue.</td></tr>
 *   <tr><td>11</td><td>The rules of version 0.5. Sessions have a quota of memory, and the least
 *       recently used ones are evicted. A full store serves the owner and the waiters of a
 *       lock, and each free lock reaches its waiter. A script carries its budget. Users have
 *       generations. Long strings cost their changed pages, and tags are evicted one by one.</td></tr>
 *   <tr><td>12</td><td>The rules of version 0.6. A script carries its seed, and the steps of its
 *       first attempt. Clean-up keeps pace with the writes of a slot.</td></tr>
 *   <tr><td>13</td><td>The rules of version 0.7. The clean-up of a slot is proportional to the
 *       work of its writes. An approximate trim of a stream removes entries in runs.</td></tr>
 *   <tr><td>14</td><td>The rules of version 0.8. Replicas tell each other of their backlogs of
 *       messages. The report of a poll creates no consumer. A pause refuses the writes of
 *       clients. Sessions have owners. Versions count the commands. Downtime shortens no lock.
 *       {@code XREAD} gives all entries.</td></tr>
 *   <tr><td>15</td><td>The rules of version 0.9. Tokens differ also as doubles, and a new store
 *       has its own range of versions. A name is one lock. A pause postpones the writes of clients.
 *       A listing asks for a key with its own command.</td></tr>
 * </table>
 *
 * <p>No release has written the levels 2, 3, 4 and 6, and this version refuses them. Recorded logs
 * pin the others ({@code RecordedLogsTest}). To change what a slot does, add a rule to {@link
 * Rules} for the level that is not released yet, and keep the old behaviour where that rule is
 * false.
 */
public final class Level {
  /** The level of batches without one. */
  public static final int FIRST = 1;

  /** The log has the arguments of all commands, and sessions and scripts have their later rules. */
  public static final int ARGUMENTS = 5;

  /** The log can change its members. */
  public static final int MEMBERS = 5;

  /** There are lists, and values can come and go in the format of Redis. */
  public static final int LISTS = 7;

  /** There are streams. */
  public static final int STREAMS = 7;

  /** The limits that protect the replicas are decided where a command is applied. */
  public static final int APPLIED_LIMITS = 8;

  /** Fields of hashes can expire. */
  public static final int FIELD_EXPIRY = 8;

  /** There are libraries of functions, and scripts have the API of Valkey. */
  public static final int FUNCTIONS = 8;

  /** Commands find elements by rank, cut ranges out whole, and pay for that work only. */
  public static final int RANKS = 8;

  /** The log knows bitmaps, HyperLogLog, places, sorting, and operations on sorted sets. */
  public static final int DATA_COMMANDS = 8;

  /** Pings carry a checksum of the sender's state. */
  public static final int COMPARED_STATES = 8;

  /** Rare arguments and states get the replies of Redis too. */
  public static final int EDGE_CASES = 8;

  /** There are numbered databases. */
  public static final int DATABASES = 8;

  /** The state counts the subscribers of all replicas, and there are sharded messages. */
  public static final int SUBSCRIBERS = 8;

  /** A user can have selectors, and rules for databases and first arguments. */
  public static final int SELECTORS = 8;

  /** A {@code WATCH} of missing keys is in the log, so a key that comes and goes is noticed. */
  public static final int WATCHED_ABSENCE = 8;

  /** A batch names its run, and only an unbroken run advances the time of the log. */
  public static final int RUNS = 9;

  /** An expiry keeps its time of day. */
  public static final int TIMES_OF_DAY = 9;

  /** Neither the wording of a refusal nor the layout of a slot in memory decides a result. */
  public static final int COUNTED_LIMITS = 9;

  /** The log knows the digests, options and commands for streams that Redis 8 has added. */
  public static final int REDIS_8 = 9;

  /** An import can hold databases, in which nothing expires and no other client writes. */
  public static final int IMPORTS = 9;

  /** A scan ends however the names change, and the state keeps the cursors of the log. */
  public static final int ENDING_SCANS = 9;

  /** A slot copies a long string twice at most, however often it changes parts of it. */
  public static final int DRAFTS = 9;

  /** Scripts have coroutines, and their stacks also serve deep recursions. */
  public static final int COROUTINES = 9;

  /** Keys can be a cache, and are then evicted. A lock is marked as one. */
  public static final int CACHES = 9;

  /** A command that does not fit beside the others of its slot is left to a later one. */
  public static final int CROWDED_SLOTS = 9;

  /** Snapshots have format 3 and data directories format 9, which version 0.3.0 refuses. */
  public static final int THIRD_SNAPSHOT_FORMAT = 10;

  /** The state holds the elements of a blocking pop until it hears of their delivery. */
  public static final int HELD_POPS = 10;

  /** A script earns steps and memory by its data, and pays only for the memory that it keeps. */
  public static final int LONG_SCRIPTS = 10;

  /** A cache has a policy, and the memory of a key includes that of its elements. */
  public static final int COUNTED_MEMORY = 10;

  /** A script that ends with {@code OOM} changes nothing. */
  public static final int REFUSED_SCRIPTS = 10;

  /** Each command of a user is checked against its rights where it is applied. */
  public static final int REVOKED_RIGHTS = 10;

  /** The state holds settings of the whole store. */
  public static final int STORED_SETTINGS = 10;

  /** A read of several streams leaves each of them a part of its reply. */
  public static final int FAIR_STREAM_READS = 10;

  /** A store can continue the versions and fencing tokens of another one. */
  public static final int VERSION_OFFSET = 10;

  /** Owners can wait for a lock in a queue. */
  public static final int LOCK_QUEUES = 10;

  /** The counted memory includes the objects of sessions, and idle sessions are evicted. */
  public static final int SESSION_EVICTION = 11;

  /** Each free lock reaches its first waiter, and {@code SWAPDB} swaps the queues too. */
  public static final int ALL_HAND_OVERS = 11;

  /** Tags that fill a cache give way to new keys one by one. */
  public static final int GRADUAL_TAGS = 11;

  /** A full store accepts a repeated request of the owner of a lock, or of one of its waiters. */
  public static final int LOCK_REPEATS = 11;

  /** A change of a long string is hashed and charged by the part that it changes. */
  public static final int SHARED_PAGES = 11;

  /** Users have generations, and the write of a client that names no user is checked too. */
  public static final int USER_GENERATIONS = 11;

  /** A script has a small budget in the log, until a trial has shown that it ends. */
  public static final int SCRIPT_TRIALS = 11;

  /** A grant has the seed of its scripts, and can give their first attempt more steps. */
  public static final int SEEDED_GRANTS = 12;

  /** A slot removes more expired and flushed keys than its commands add. */
  public static final int PACED_CLEANUP = 12;

  /** A key that an LFU cache does not track has the frequency 0. */
  public static final int ALL_FREQUENCIES = 12;

  /** A large write removes only a limited number of small expired or flushed keys. */
  public static final int BOUNDED_CLEANUP = 13;

  /** A reply with too many groups or consumers has its own refusal, which asks for no count. */
  public static final int CONSUMER_REFUSALS = 13;

  /** A trim with {@code ~} waits until a run of entries is due. */
  public static final int TRIMMED_RUNS = 13;

  /** No wall clock shortens a lock or the place of a waiter, so a sole voter counts downtime. */
  public static final int LOCKS_IN_DOWNTIME = 14;

  /** A replica whose subscribers fall behind slows the publishers at its peers. */
  public static final int MESSAGE_BACKLOGS = 14;

  /** The report of a consumer's poll does nothing if the consumer has been deleted. */
  public static final int POLL_REPORTS = 14;

  /** {@code CLIENT PAUSE} and {@code CLIENT KILL} reach all replicas through the log. */
  public static final int CLIENT_ORDERS = 14;

  /** Versions count the commands, and scripts get those that a double would round as strings. */
  public static final int COUNTED_VERSIONS = 14;

  /** Sessions and saved answers belong to a user, and a transaction is known by all its words. */
  public static final int OWNED_SESSIONS = 14;

  /** {@code XREAD} gives all entries, and {@code XREADGROUP} as many as one command can. */
  public static final int WHOLE_STREAM_READS = 14;

  /** A numbered command can name one of its session that must have an outcome first. */
  public static final int ORDERED_NUMBERS = 14;

  /** The state has a hash of the configured password, which yields to a replica's own setting. */
  public static final int RECORDED_PASSWORD = 14;

  /** {@code KEYS} and the scans visit only the names that begin as their pattern does. */
  public static final int SOUGHT_PREFIXES = 14;

  /** A small collection is one record, and lists and streams keep runs of elements. */
  public static final int PACKED_COLLECTIONS = 14;

  /** Semaphores and read-write locks have queues, and a transaction can have conditions. */
  public static final int COORDINATION = 14;

  /** The state knows the grants of shared locks, so a name is one lock, and all permits count. */
  public static final int LOCK_GRANTS = 15;

  /** A listing shows a key only if the user may read it with that command. */
  public static final int LISTING_RIGHTS = 15;

  /** Tokens differ also as doubles, scripts print them whole, and each store has its own range. */
  public static final int DISTINCT_TOKENS = 15;

  /** While it builds its index, {@code XREADGROUP CLAIM} also searches the other entries. */
  public static final int UNINDEXED_CLAIMS = 15;

  /** A write that reaches the log during {@code CLIENT PAUSE} is postponed, and not refused. */
  public static final int PAUSED_WRITES = 15;

  /** The state knows when each {@code CLIENT KILL} was sent. */
  public static final int DATED_KILLS = 15;

  /**
   * The highest level that this version knows. It stamps its batches with this one.
   *
   * <p>To add a level, raise this number, and set {@link #OLDEST_SPOKEN} to the level of the last
   * release, which {@link Levels#OUTDATED} names. {@code storage.Identity} and {@code
   * store.SnapshotWriter} have their own format numbers: write a new format only once the log has
   * reached the new level.
   */
  public static final int NEWEST = 15;

  /**
   * The level of the last release, and the lowest at which this version serves or speaks with its
   * peers. Lower levels are only replayed: a leader raises them with its first no-op.
   */
  public static final int OLDEST_SPOKEN = 14;

  private Level() {}

  /** Whether this version has the rules of a level. */
  public static boolean isKnown(int level) {
    return level == FIRST || level == MEMBERS || (level >= LISTS && level <= NEWEST);
  }

  /** Whether a log of this level has yet to be raised. An empty log has the level 0. */
  public static boolean awaitsUpgrade(int level) {
    return level > 0 && level < NEWEST;
  }

  /** Ends a replica that lacks the rules of the log: it would reach another state than others. */
  public static void require(int level, long slot) {
    if (level > NEWEST) {
      throw new StoreException(
          "slot "
              + slot
              + " needs level "
              + level
              + " of the log, and this version of Synod knows "
              + NEWEST
              + ": start the version that the other replicas run");
    }
    if (!isKnown(level)) {
      throw new StoreException(
          "slot "
              + slot
              + " has level "
              + level
              + " of the log, which no release wrote: start version 0.2.0, type 'upgrade finish'"
              + " and make a backup, then restore that with this version");
    }
  }
}
