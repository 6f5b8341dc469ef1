package synod.store.tables;

import synod.commands.Versions;

/**
 * Numbers the changes of a store. Each command of the log takes one version, and so does each piece
 * of the store's own work that changes keys. From 2^53 on only odd numbers count, and a {@linkplain
 * Versions#gapAfter gap} follows each slot and each grant of a lock. A gap after each command would
 * use up the 63 bits within decades.
 *
 * <p>A restore must continue above versions that its backup does not know. It relies on a bound
 * that grows with the clock, {@link #PER_MS} for each ms since 2026 began, plus the {@code lead}.
 * Above 2^53 it also grows by {@link #GAPS_PER_MS}. Counting does not pass that bound, and a jump
 * that would pass it raises the lead. So the bound is the same for all backups of a store between
 * two such jumps, and most stores never have a lead.
 *
 * @param next the least version that a later change can have
 * @param lead how far the store has been put ahead of the clock
 */
public record VersionCounter(long next, long lead) {
  /** Of a state whose versions follow from its slots: see {@link VersionOffset}. */
  public static final VersionCounter NONE = new VersionCounter(0, 0);

  /** Two million commands a second. At this pace the clock reaches 2^53 after 142 years. */
  public static final long PER_MS = 2_000;

  /** Enough for 59,000 of the widest gaps a second, beside two million commands. */
  private static final long GAPS_PER_MS = 1 << 19;

  /** New stores begin below this version, which leaves nine tenths of those with 14 digits. */
  private static final long FIRST_VERSIONS = 1L << 43;

  /**
   * The inexact versions are 1 more than a multiple of this step. So a client can add 1 to each,
   * and that sum is no {@linkplain Versions#mayBeRounded rounded} number.
   */
  private static final long INEXACT_STEP = 20;

  /**
   * The counter of a store that begins at this time. Stores that begin at different times have
   * different versions, so none of them takes the version of another for its own.
   */
  public static VersionCounter ofNewStore(long timeOfDay) {
    return new VersionCounter(1 + ofClock(timeOfDay) % FIRST_VERSIONS, 0);
  }

  /**
   * The counter with which a state is restored. If its versions follow from its slots, an old
   * release may have restored the store since, and put it above 2^53.
   */
  public static VersionCounter toRestore(Tables state) {
    VersionCounter stored = StateSummary.read(state).versions();
    return stored.isCounting()
        ? stored
        : new VersionCounter(after(highest(state)), Versions.FIRST_INEXACT);
  }

  /** The counter that continues the versions of a state, whatever its level. */
  public static VersionCounter continuing(Tables state, long timeOfDay) {
    VersionCounter stored = StateSummary.read(state).versions();
    return stored.isCounting() ? stored : NONE.raisedAbove(highest(state), timeOfDay);
  }

  /** A version that is at least as high as all that a state has given, and below all later ones. */
  public static long highest(Tables state) {
    StateSummary last = StateSummary.read(state);
    if (last.versions().isCounting()) {
      return last.versions().next() - 1;
    }
    return last.applied() == 0
        ? 0
        : StoredValue.versionBefore(VersionOffset.addTo(last.applied() + 1, state)) - 1;
  }

  /** The part of the bound that follows from a time of day, in ms since 1970. */
  public static long ofClock(long timeOfDay) {
    long ms = Math.max(timeOfDay, RestoreOffset.START_OF_2026) - RestoreOffset.START_OF_2026;
    return PER_MS * Math.min(ms, Versions.FIRST_INEXACT / PER_MS);
  }

  private static long gapsUntil(long timeOfDay) {
    return ofClock(timeOfDay) / PER_MS * GAPS_PER_MS;
  }

  /** The least lead with which the bound at this time of day is at least a token. */
  public static long leadFor(long token, long timeOfDay) {
    long counted = Math.max(token - gapsUntil(timeOfDay), Math.min(token, Versions.FIRST_INEXACT));
    return counted - ofClock(timeOfDay);
  }

  public boolean isCounting() {
    return next > 0;
  }

  /** The counter whose versions are all greater than a token, also as doubles. */
  public VersionCounter spacedAbove(long token, long timeOfDay) {
    long above = token + Versions.gapAfter(token);
    return above < next
        ? this
        : new VersionCounter(spacedAfter(above), Math.max(lead, leadFor(token, timeOfDay)));
  }

  /** As {@link #spacedAbove}, for a level without gaps. */
  public VersionCounter raisedAbove(long token, long timeOfDay) {
    return token < next
        ? this
        : new VersionCounter(after(token), Math.max(lead, token - ofClock(timeOfDay)));
  }

  /**
   * The bound on the versions that a store with this lead can have given until a restore. A store
   * above 2^53 may also have been restored by an old release, to versions that follow from slots.
   */
  public static long bound(long lead, RestoreOffset restore) {
    long counted = lead + ofClock(restore.timeOfDay());
    long ofSlots = StoredValue.versionBefore(restore.lastSkippedSlot() + 1);
    return counted < Versions.FIRST_INEXACT
        ? counted
        : Math.max(counted, ofSlots) + gapsUntil(restore.timeOfDay());
  }

  /** The version that follows another one. */
  public static long spacedAfter(long version) {
    return version + 1 < Versions.FIRST_INEXACT
        ? version + 1
        : Math.ceilDiv(version, INEXACT_STEP) * INEXACT_STEP + 1;
  }

  /** As {@link #spacedAfter}, for a level without gaps. */
  public static long after(long version) {
    return version + 1 < Versions.FIRST_INEXACT ? version + 1 : (version + 1) | 1;
  }
}
