package synod.tools.offline.directories;

import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Tables;
import synod.store.tables.VersionCounter;

/**
 * How far the versions and fencing tokens of some states have got.
 *
 * @param version the highest that any of them has given
 * @param lead the greatest {@linkplain VersionCounter#lead lead}. With the clock, it also bounds
 *     the versions that their stores have given afterwards
 * @param timeOfDay that of the newest state, in ms since 1970
 * @param isCounted false if the versions of the newest state follow from its slots
 */
public record Reached(long version, long lead, long timeOfDay, boolean isCounted) {
  public static final Reached NOTHING = new Reached(0, 0, 0, false);

  public static Reached by(Tables state) {
    StateSummary last = StateSummary.read(state);
    VersionCounter counter = last.versions();
    return new Reached(
        VersionCounter.highest(state), counter.lead(), last.timeOfDay(), counter.isCounting());
  }

  public Reached and(Reached other) {
    Reached newest = other.isNewerThan(this) ? other : this;
    return new Reached(
        Math.max(version, other.version),
        Math.max(lead, other.lead),
        newest.timeOfDay,
        newest.isCounted);
  }

  private boolean isNewerThan(Reached other) {
    return timeOfDay == other.timeOfDay ? isCounted : timeOfDay > other.timeOfDay;
  }

  /** Whether these states can tell what has become of the store of an earlier one. */
  public boolean follows(Reached earlier) {
    return timeOfDay >= earlier.timeOfDay && version >= earlier.version;
  }

  /** The highest version that the stores can have given until a restore, as far as is known. */
  public long at(RestoreOffset restore) {
    return Math.max(version, VersionCounter.bound(lead, restore));
  }

  /** How much higher the versions can be at a restore, if they have followed from the slots. */
  long growthBySlots(RestoreOffset restore) {
    long ms = restore.timeOfDay() - Math.max(timeOfDay, RestoreOffset.START_OF_2026);
    return isCounted ? 0 : StoredValue.version(RestoreOffset.SLOTS_PER_MS * Math.max(0, ms), 0);
  }
}
