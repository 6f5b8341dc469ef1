package synod.tools.offline.directories;

import synod.store.tables.StateSummary;
import synod.store.tables.Tables;
import synod.store.tables.VersionCounter;

/**
 * How far the versions and fencing tokens of some states have got.
 *
 * @param version the highest that any of them has given
 * @param lead the greatest {@linkplain VersionCounter#lead lead}. With the clock, it also bounds
 *     the versions that their stores have given afterwards
 */
public record Reached(long version, long lead) {
  public static final Reached NOTHING = new Reached(0, 0);

  public static Reached by(Tables state) {
    return new Reached(VersionCounter.highest(state), StateSummary.read(state).versions().lead());
  }

  public Reached and(Reached other) {
    return new Reached(Math.max(version, other.version), Math.max(lead, other.lead));
  }

  /** The highest version that the stores can have given until a time of day, as far as is known. */
  public long at(long timeOfDay) {
    return Math.max(version, lead + VersionCounter.ofClock(timeOfDay));
  }
}
