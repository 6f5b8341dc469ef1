package synod.base;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The rules by which a slot is applied at one {@link Level}. The store and the interpreter ask for
 * a rule by its name, and compare no levels. A rule is false for the logs that were written before
 * it, so these keep their results, charges and hashes. Commands ask for no rule: their history is
 * in {@code commands.legacy}.
 */
public record Rules(int level, Prices prices) {
  private static final List<Rules> BY_LEVEL =
      IntStream.rangeClosed(Level.FIRST, Level.NEWEST)
          .mapToObj(level -> new Rules(level, Prices.of(level)))
          .toList();

  /** The rules of the highest level that this version knows. */
  public static final Rules NEWEST = of(Level.NEWEST);

  /**
   * Returns the one instance for a level. An unknown level gets the rules of a known one, so that
   * tools can inspect such a state. {@link Level#require} keeps a replica from applying it.
   */
  public static Rules of(int level) {
    return BY_LEVEL.get(Math.max(Level.FIRST, Math.min(level, Level.NEWEST)) - Level.FIRST);
  }

  // ---------------------------------------------------------------- level 5

  /**
   * A saved outcome first ends the expired session with its id, so the checksum over all sessions
   * is exact.
   */
  public boolean endsExpiredSessions() {
    return level >= Level.ARGUMENTS;
  }

  /** A session recognises a repeat whatever its limits and the case of its name are. */
  public boolean repeatsIgnoreLimits() {
    return level >= Level.ARGUMENTS;
  }

  /** Scripts do not see the bits of a NaN. */
  public boolean hidesBitsOfNans() {
    return level >= Level.ARGUMENTS;
  }

  /** No command has a code of its own. */
  public boolean logsArguments() {
    return level >= Level.ARGUMENTS;
  }

  /** Copies, searches, conversions and compilation count as work. */
  public boolean chargesForCopies() {
    return level >= Level.ARGUMENTS;
  }

  /** Scripts have enough stack for {@code loadstring}. */
  public boolean hasFullScriptApi() {
    return level >= Level.ARGUMENTS;
  }

  /** Each {@code TIME} of a slot gets a later answer. */
  public boolean advancesTimeInSlot() {
    return level >= Level.ARGUMENTS;
  }

  // ---------------------------------------------------------------- level 7

  /** A script or transaction that has removed data may use the reserve. */
  public boolean removalsUseReserve() {
    return level >= Level.LISTS;
  }

  // ---------------------------------------------------------------- level 8

  /** Scripts have {@code os.clock}. */
  public boolean hasScriptApiOfValkey() {
    return level >= Level.FUNCTIONS;
  }

  /**
   * A slot defers commands for which it has no time, and keeps no records for watched keys or
   * failed commands.
   */
  public boolean boundsSlots() {
    return level >= Level.APPLIED_LIMITS;
  }

  /** A transaction fails whole if one of its commands finds no room. */
  public boolean abortsWithoutRoom() {
    return level >= Level.APPLIED_LIMITS;
  }

  /** The limits of a command are agreed settings, which refusals name. */
  public boolean takesLargeCommands() {
    return level >= Level.APPLIED_LIMITS;
  }

  /** As in Redis, the score -0 is 0, and {@code EXEC} checks the rights of its commands again. */
  public boolean sharesEdgeCases() {
    return level >= Level.EDGE_CASES;
  }

  /** {@code SELECT} accepts other databases than 0. */
  public boolean hasDatabases() {
    return level >= Level.DATABASES;
  }

  /** Commands find elements by rank, and remove ranges whole. */
  public boolean usesRanks() {
    return level >= Level.RANKS;
  }

  /** Scans of keys do only the work that they need, and pay for all of it. */
  public boolean chargesForActualWork() {
    return level >= Level.RANKS;
  }

  // ---------------------------------------------------------------- level 9

  /** A string that a slot changes again is changed in place, at the cost of the part. */
  public boolean changesStringsInPlace() {
    return level >= Level.DRAFTS;
  }

  /** The state remembers the cursors of scripts and transactions, so their scans end. */
  public boolean scansAlwaysEnd() {
    return level >= Level.ENDING_SCANS;
  }

  /** Scripts have the table {@code coroutine}. */
  public boolean hasCoroutines() {
    return level >= Level.COROUTINES;
  }

  /** A script of {@code EVAL} that is in use does not give way to newer ones. */
  public boolean keepsUsedScripts() {
    return level >= Level.CACHES;
  }

  /** A transaction can be the step of an import. */
  public boolean hasImports() {
    return level >= Level.IMPORTS;
  }

  /** There are caches, and the record of a lock says that it is one. */
  public boolean evicts() {
    return level >= Level.CACHES;
  }

  /** {@code PUBLISH} neither visits nor pays for most patterns that cannot match. */
  public boolean skipsPatterns() {
    return level >= Level.COUNTED_LIMITS;
  }

  /** Deep calls of a script go on with a stack on the heap, where they overflowed before. */
  public boolean callsOnHeap() {
    return level >= Level.COROUTINES;
  }

  /** A slot whose memory is taken defers further commands, and refuses none for that. */
  public boolean defersForMemory() {
    return level >= Level.CROWDED_SLOTS;
  }

  /** The memory of a deletion of all keys is free for the next command of the same slot. */
  public boolean freesFlushedKeysAtOnce() {
    return level >= Level.CACHES;
  }

  /** A script that cannot pay for its global variables gets a refusal, not a fault. */
  public boolean refusesScriptsAtStart() {
    return level >= Level.COUNTED_LIMITS;
  }

  /**
   * No charge differs, not even by a step, between replicas that have compiled a library or not.
   */
  public boolean hidesCaches() {
    return level >= Level.COUNTED_LIMITS;
  }

  /** A scan and {@code RANDOMKEY} depend on no key as it was before the slot. */
  public boolean seesOnlyPresentKeys() {
    return level >= Level.COUNTED_LIMITS;
  }

  /** Changes of elements cost what the undo log keeps of them, and only until the command ends. */
  public boolean chargesForUndoLog() {
    return level >= Level.COUNTED_LIMITS;
  }

  // ---------------------------------------------------------------- level 10

  /** The loops of a script give back the memory of the values that it has dropped. */
  public boolean collectsGarbage() {
    return level >= Level.LONG_SCRIPTS;
  }

  /**
   * A call in a script or a transaction leaves nothing in the slot for a key that it has only read,
   * and no second old record of a key.
   */
  public boolean forgetsAfterCalls() {
    return level >= Level.LONG_SCRIPTS;
  }

  /** A script earns steps and memory beyond the limits of a command. */
  public boolean givesScriptsCredit() {
    return level >= Level.LONG_SCRIPTS && !postponesScripts();
  }

  /** The elements of a blocking pop stay in the state until they are delivered. */
  public boolean holdsPops() {
    return level >= Level.HELD_POPS;
  }

  /**
   * Nothing is added to the counted memory for large values. {@code MEMORY USAGE} tells the share
   * of a key in it, and a script that it leaves no room hears that.
   */
  public boolean trustsCountedMemory() {
    return level >= Level.COUNTED_MEMORY;
  }

  /** A cache can have any policy, and its default weighs uses against idle time. */
  public boolean hasCachePolicies() {
    return level >= Level.COUNTED_MEMORY;
  }

  /** A script that fails because the store is full is undone, as a transaction is. */
  public boolean undoesRefusedScripts() {
    return level >= Level.REFUSED_SCRIPTS;
  }

  /** A command runs only if its user exists, is on, and has the right to it. */
  public boolean checksUsers() {
    return level >= Level.REVOKED_RIGHTS;
  }

  // ---------------------------------------------------------------- level 11

  /** The least recently used sessions end when there are too many, or they exceed their quota. */
  public boolean evictsSessions() {
    return level >= Level.SESSION_EVICTION;
  }

  /** The counted memory includes the objects of the sessions of clients, beside their records. */
  public boolean countsSessionObjects() {
    return level >= Level.SESSION_EVICTION;
  }

  /** A stored long string costs a slot only the pages that it changes, in memory and in steps. */
  public boolean chargesForPages() {
    return level >= Level.SHARED_PAGES;
  }

  /** A command can carry the budget of its scripts, and is postponed if they exceed it. */
  public boolean postponesScripts() {
    return level >= Level.SCRIPT_TRIALS;
  }

  /** A client's write that names no user runs as {@code default}, unless that needs a password. */
  public boolean checksAnonymousWrites() {
    return level >= Level.USER_GENERATIONS;
  }

  /** A slot hands over as many locks as its memory allows, and later slots the rest. */
  public boolean handsOverAllLocks() {
    return level >= Level.ALL_HAND_OVERS;
  }

  /** {@code SWAPDB} moves the queue of a lock with its key. */
  public boolean swapsLockQueues() {
    return level >= Level.ALL_HAND_OVERS;
  }

  /** The surplus tags of a cache go as other keys need their memory, and not all at once. */
  public boolean evictsTagsGradually() {
    return level >= Level.GRADUAL_TAGS;
  }

  // ---------------------------------------------------------------- level 12

  /**
   * After its commands, a slot removes expired waiters and expired or flushed keys for the data
   * that they have added.
   */
  public boolean pacesCleanup() {
    return level >= Level.PACED_CLEANUP;
  }

  /** {@code OBJECT FREQ} answers for each key of an LFU cache, also if it cannot be evicted. */
  public boolean tellsAllFrequencies() {
    return level >= Level.ALL_FREQUENCIES;
  }

  // ---------------------------------------------------------------- level 13

  /** The records and bytes that the commands add bound the removals of {@link #pacesCleanup}. */
  public boolean boundsCleanup() {
    return level >= Level.BOUNDED_CLEANUP;
  }

  // ---------------------------------------------------------------- level 14

  /** The keys of a semaphore or a read-write lock share a queue. */
  public boolean sharesLockQueues() {
    return level >= Level.COORDINATION;
  }

  /** Neither downtime nor an absolute time shortens a lock, and downtime ends no waiter. */
  public boolean shieldsLocksFromWallClocks() {
    return level >= Level.LOCKS_IN_DOWNTIME;
  }

  /** Versions follow from a counter in the state, and not from the number of the slot. */
  public boolean countsVersions() {
    return level >= Level.COUNTED_VERSIONS;
  }

  /** New collections are packed, and a small one of an earlier level when it changes. */
  public boolean packsCollections() {
    return level >= Level.PACKED_COLLECTIONS;
  }

  /** The session of a gateway saves each answer with the user of its command. */
  public boolean ownsAnswers() {
    return level >= Level.OWNED_SESSIONS;
  }

  // ---------------------------------------------------------------- level 15

  /** The grants of shared locks are indexed, and the end of any permit can admit a waiter. */
  public boolean indexesGrants() {
    return level >= Level.LOCK_GRANTS;
  }

  /** A listing asks for the right to a key with its own command, and not with any. */
  public boolean listsByCommand() {
    return level >= Level.LISTING_RIGHTS;
  }

  /** Above 2^53, versions leave a gap after each slot, and after each grant of a lock. */
  public boolean spacesTokens() {
    return level >= Level.DISTINCT_TOKENS;
  }

  /** Lua writes all digits of a version that a command has given to the script. */
  public boolean printsWholeVersions() {
    return level >= Level.DISTINCT_TOKENS;
  }

  /** The first version of a new store follows from the time of its first slot. */
  public boolean variesFirstVersion() {
    return level >= Level.DISTINCT_TOKENS;
  }

  /** The record of a {@code CLIENT KILL} has the time at which it was sent. */
  public boolean datesKills() {
    return level >= Level.DATED_KILLS;
  }

  /** A pause postpones a client's write, and the later writes of its gateway. */
  public boolean postponesPausedWrites() {
    return level >= Level.PAUSED_WRITES;
  }
}
