package synod.base;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The rules by which a slot is applied at one {@link Level}. The code that applies slots asks for a
 * rule by its name, and compares no levels. A rule is false for the logs that were written before
 * it, so these keep their results, charges and hashes.
 *
 * @param level the level that has these rules
 * @param endsExpiredSessions a saved outcome first ends the expired session with its id, so the
 *     checksum over all sessions is exact
 * @param repeatsIgnoreLimits a session recognises a repeat whatever its limits are
 * @param hidesBitsOfNans scripts do not see the bits of a NaN
 * @param logsArguments no command has a code of its own, and its name may have any case
 * @param chargesForCopies copies, searches, conversions and compilation count as work
 * @param hasFullScriptApi scripts have flags, {@code acl_check_cmd}, the version of Redis, and
 *     enough stack for {@code loadstring}
 * @param boundsPatterns a command is refused if its pattern compares too much
 * @param spreadsRandomKeys {@code RANDOMKEY} also tells keys apart that begin alike
 * @param advancesTimeInSlot each {@code TIME} of a slot gets a later answer
 * @param returnsAllTypes scripts can return all types of RESP3
 * @param hasEvenCosts numbers and added members are charged what they cost
 * @param removalsUseReserve a script or transaction that has removed data may use the reserve
 * @param boundsWorkers an overfull store refuses new consumers and long lists of pending entries
 * @param hasScriptApiOfValkey scripts have {@code server}, {@code os.clock} and {@code INFO}, pass
 *     numbers to commands as Redis 7.2 does, and get its errors
 * @param expiresFields fields of hashes can expire, also in a payload of {@code RESTORE}
 * @param boundsSlots a slot defers commands for which it has no time, and keeps no records for
 *     watched keys or failed commands
 * @param abortsWithoutRoom a transaction fails whole if one of its commands finds no room
 * @param takesLargeCommands the limits of a command are agreed settings, which refusals name
 * @param sharesEdgeCases numbers have the digits that Redis gives them, and rare arguments get its
 *     replies and errors, in its order
 * @param hasDatabases {@code SELECT} accepts other databases than 0
 * @param countsSubscribers {@code PUBLISH} answers how many subscribers all replicas have
 * @param usesRanks commands find elements by rank, and remove ranges whole
 * @param chargesForActualWork scans and operations on sets do only the work that they need, and pay
 *     for all of it
 * @param hasLaterOptions older commands take {@code WITHSCORE}, {@code NOVALUES}, {@code NOSCORES}
 *     and the id {@code +}, and check the options of a range as Redis does
 * @param readsPartsOfStrings a command that needs a part of a string reads and pays for that part
 * @param cursorsHaveBlocks a cursor tells where its scan continues
 * @param handlesExtremeIndexes a range of a list is empty if it ends before its start, even if the
 *     difference overflows
 * @param keepsTimesOfDay an expiry is stored with its time of day, which {@code EXPIRETIME} rounds
 * @param codesRefusals sessions and scripts get a refusal as a code with fields, not as a sentence
 */
public record Rules(
    int level,
    boolean endsExpiredSessions,
    boolean repeatsIgnoreLimits,
    boolean hidesBitsOfNans,
    boolean logsArguments,
    boolean chargesForCopies,
    boolean hasFullScriptApi,
    boolean boundsPatterns,
    boolean spreadsRandomKeys,
    boolean advancesTimeInSlot,
    boolean returnsAllTypes,
    boolean hasEvenCosts,
    boolean removalsUseReserve,
    boolean boundsWorkers,
    boolean hasScriptApiOfValkey,
    boolean expiresFields,
    boolean boundsSlots,
    boolean abortsWithoutRoom,
    boolean takesLargeCommands,
    boolean sharesEdgeCases,
    boolean hasDatabases,
    boolean countsSubscribers,
    boolean usesRanks,
    boolean chargesForActualWork,
    boolean hasLaterOptions,
    boolean readsPartsOfStrings,
    boolean cursorsHaveBlocks,
    boolean handlesExtremeIndexes,
    boolean keepsTimesOfDay,
    boolean codesRefusals) {

  private static final List<Rules> BY_LEVEL =
      IntStream.rangeClosed(Level.FIRST, Level.NEWEST).mapToObj(Rules::new).toList();

  /** The rules of the highest level that this version knows. */
  public static final Rules NEWEST = of(Level.NEWEST);

  private Rules(int level) {
    this(
        level,
        /* endsExpiredSessions= */ level >= Level.SOUND_SESSIONS,
        /* repeatsIgnoreLimits= */ level >= Level.SOUND_SESSIONS,
        /* hidesBitsOfNans= */ level >= Level.PLAIN_NANS,
        /* logsArguments= */ level >= Level.ARGUMENTS,
        /* chargesForCopies= */ level >= Level.ARGUMENTS,
        /* hasFullScriptApi= */ level >= Level.ARGUMENTS,
        /* boundsPatterns= */ level >= Level.ARGUMENTS,
        /* spreadsRandomKeys= */ level >= Level.ARGUMENTS,
        /* advancesTimeInSlot= */ level >= Level.ARGUMENTS,
        /* returnsAllTypes= */ level >= Level.ALL_TYPES,
        /* hasEvenCosts= */ level >= Level.EVEN_COSTS,
        /* removalsUseReserve= */ level >= Level.LISTS,
        /* boundsWorkers= */ level >= Level.BOUNDED_WORKERS,
        /* hasScriptApiOfValkey= */ level >= Level.FUNCTIONS,
        /* expiresFields= */ level >= Level.FIELD_EXPIRY,
        /* boundsSlots= */ level >= Level.APPLIED_LIMITS,
        /* abortsWithoutRoom= */ level >= Level.APPLIED_LIMITS,
        /* takesLargeCommands= */ level >= Level.APPLIED_LIMITS,
        /* sharesEdgeCases= */ level >= Level.EDGE_CASES,
        /* hasDatabases= */ level >= Level.DATABASES,
        /* countsSubscribers= */ level >= Level.SUBSCRIBERS,
        /* usesRanks= */ level >= Level.RANKS,
        /* chargesForActualWork= */ level >= Level.RANKS,
        /* hasLaterOptions= */ level >= Level.DATA_COMMANDS,
        /* readsPartsOfStrings= */ level >= Level.DATA_COMMANDS,
        /* cursorsHaveBlocks= */ level >= Level.RANKS,
        /* handlesExtremeIndexes= */ level >= Level.RANKS,
        /* keepsTimesOfDay= */ level >= Level.TIMES_OF_DAY,
        /* codesRefusals= */ level >= Level.COUNTED_LIMITS);
  }

  /**
   * Returns the one instance for a level. An unknown level gets the rules of the nearest known one,
   * so that tools can inspect such a state. {@link Level#require} keeps a replica from applying it.
   */
  public static Rules of(int level) {
    return BY_LEVEL.get(Math.max(Level.FIRST, Math.min(level, Level.NEWEST)) - Level.FIRST);
  }

  /** Whether the log knows the commands that were added at the given level. */
  public boolean knowsCommandsOf(int firstLevel) {
    return level >= firstLevel;
  }
}
