package synod.store.tables;

import synod.commands.Versions;

/**
 * Numbers the changes of a store. Each command of the log takes one version, and so does each piece
 * of the store's own work that changes keys. From 2^53 on only odd numbers count: see {@link
 * Versions}.
 *
 * <p>A restore must continue above versions that its backup does not know. It relies on a bound
 * that grows with the clock, {@link #PER_MS} for each ms since 2026 began, plus the {@code lead}.
 * Counting does not pass that bound, and a jump that would pass it raises the lead. So the bound is
 * the same for all backups of a store between two such jumps, and most stores never have a lead.
 *
 * @param next the least version that a later change can have
 * @param lead how far the store has been put ahead of the clock
 */
public record VersionCounter(long next, long lead) {
  /** Of a state whose versions follow from its slots: see {@link VersionOffset}. */
  public static final VersionCounter NONE = new VersionCounter(0, 0);

  /** Two million commands a second. At this pace the clock reaches 2^53 after 142 years. */
  public static final long PER_MS = 2_000;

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

  public boolean isCounting() {
    return next > 0;
  }

  /** The counter whose versions are all greater than a token. */
  public VersionCounter raisedAbove(long token, long timeOfDay) {
    return token < next
        ? this
        : new VersionCounter(after(token), Math.max(lead, token - ofClock(timeOfDay)));
  }

  /**
   * The bound on the versions that the store can have given until a restore. A store above 2^53 may
   * also have been restored from a backup of an old level, whose versions follow from the slots.
   */
  public long boundAt(RestoreOffset restore) {
    long bound = lead + ofClock(restore.timeOfDay());
    return bound < Versions.FIRST_INEXACT
        ? bound
        : Math.max(bound, StoredValue.versionBefore(restore.lastSkippedSlot() + 1));
  }

  /** The version that follows another one. */
  public static long after(long version) {
    return version + 1 < Versions.FIRST_INEXACT ? version + 1 : (version + 1) | 1;
  }
}
