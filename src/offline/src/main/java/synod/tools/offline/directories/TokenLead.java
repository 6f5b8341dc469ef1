package synod.tools.offline.directories;

import java.util.OptionalLong;
import synod.commands.Versions;
import synod.store.StateRepair;
import synod.store.tables.RestoreOffset;
import synod.store.tables.StateSummary;
import synod.store.tables.StoredValue;
import synod.store.tables.Tables;
import synod.store.tables.VersionCounter;
import synod.tools.offline.directories.BackupRestore.Known;

/**
 * The {@linkplain VersionCounter#lead lead} of a restored state: how far its versions and fencing
 * tokens are ahead of the clock. A state of an old level has none, since its versions follow from
 * its slots.
 */
final class TokenLead {
  /**
   * A known version need not be the last one that its store has given. So the new cluster begins
   * this far above it: as many versions as three days have at {@link VersionCounter#PER_MS}.
   */
  private static final long MARGIN = 1L << 39;

  /** The margin above a version that may follow from a slot: see {@link RestoreOffset#farAbove}. */
  private static final long MARGIN_OF_SLOTS = 1L << 52;

  private final Tables tables;
  private final VersionCounter ofBackup;

  /** The counter with the lead that the state has now. */
  private VersionCounter present;

  /** It changes the lead in these tables. */
  TokenLead(Tables tables) {
    this.tables = tables;
    this.ofBackup = StateSummary.read(tables).versions();
    this.present = ofBackup;
  }

  /** Sets the lead of a state that has one, but not below that of the backup. */
  StateSummary set(long lead) {
    StateSummary state = StateRepair.setLead(Math.max(lead, ofBackup.lead()), tables);
    present = state.versions();
    return state;
  }

  /** The least lead with which a cluster that begins at this offset exceeds all known versions. */
  long needed(Known known, RestoreOffset offset) {
    Reached all = known.versions().and(new Reached(ofBackup.next() - 1, ofBackup.lead()));
    long clock = VersionCounter.ofClock(offset.timeOfDay());
    long needed = all.lead() + clock;
    if (all.version() > needed) {
      needed = farAbove(all.version());
    }
    if (known.token().isPresent()) {
      needed = Math.max(needed, farAbove(known.token().getAsLong()));
    }
    return needed <= ofBackup.boundAt(offset) ? ofBackup.lead() : needed - clock;
  }

  private static long farAbove(long version) {
    return version + (version < Versions.FIRST_INEXACT ? MARGIN : MARGIN_OF_SLOTS);
  }

  /** Whether the present lead is less than the {@linkplain #needed needed} one. */
  boolean isTooSmall(Known known, RestoreOffset offset) {
    return ofBackup.isCounting() && needed(known, offset) > present.lead();
  }

  /** The present lead, if it is greater than that of the backup. */
  OptionalLong raised() {
    long lead = present.lead();
    return lead > ofBackup.lead() ? OptionalLong.of(lead) : OptionalLong.empty();
  }

  /** No version of a cluster that begins at this offset is lower. */
  long firstVersion(RestoreOffset offset) {
    return present.boundAt(offset) + 1;
  }

  /** The last slot that a restore can have skipped if its store has then given this token. */
  static long skippedBefore(long token) {
    return token >= Versions.FIRST_INEXACT
        ? StoredValue.slotOf(token)
        : RestoreOffset.of(token / VersionCounter.PER_MS)
            .map(RestoreOffset::lastSkippedSlot)
            .filter(slot -> RestoreOffset.farAbove(slot).isPresent())
            .orElse(0L);
  }
}
