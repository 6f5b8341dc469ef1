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
 * tokens are ahead of the clock. A state of an old level has none, and gets one that puts it above
 * 2^53, unless a later state of its store shows that less is enough.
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
  private final Reached ofBackup;

  /** The lead with which the backup is restored if nothing else is known. */
  private final long usual;

  private long present;

  /** It changes the lead in these tables. */
  TokenLead(Tables tables) {
    this.tables = tables;
    this.ofBackup = Reached.by(tables);
    this.usual = VersionCounter.toRestore(tables).lead();
    this.present = usual;
  }

  long usual() {
    return usual;
  }

  Reached ofBackup() {
    return ofBackup;
  }

  /** Sets the lead, but not below that of the backup. */
  StateSummary set(long lead) {
    present = Math.max(lead, ofBackup.lead());
    return StateRepair.setLead(present, tables);
  }

  /** The least lead with which a cluster that begins at this offset exceeds all known versions. */
  long needed(Known known, RestoreOffset offset) {
    Reached later = known.versions();
    long lead = aboveKnown(known, offset);
    if (ofBackup.isCounted() || !later.follows(ofBackup)) {
      lead = Math.max(lead, usual);
    } else if (!later.isCounted() && later.version() < Versions.FIRST_INEXACT) {
      long grown = Math.min(later.version() + later.growthBySlots(offset), Versions.FIRST_INEXACT);
      lead = above(farAbove(grown), lead, offset);
    }
    return VersionCounter.bound(lead, offset) == VersionCounter.bound(usual, offset) ? usual : lead;
  }

  private long aboveKnown(Known known, RestoreOffset offset) {
    Reached all = known.versions().and(ofBackup);
    long lead = all.lead();
    if (all.version() > VersionCounter.bound(lead, offset)) {
      lead = above(farAbove(all.version()), lead, offset);
    }
    OptionalLong token = known.token();
    return token.isPresent() ? above(farAbove(token.getAsLong()), lead, offset) : lead;
  }

  private static long above(long version, long lead, RestoreOffset offset) {
    return Math.max(lead, VersionCounter.leadFor(version, offset.timeOfDay()));
  }

  private static long farAbove(long version) {
    return version + (version < Versions.FIRST_INEXACT ? MARGIN : MARGIN_OF_SLOTS);
  }

  /** Whether this machine knows of higher versions than the present lead allows for. */
  boolean isTooSmall(Known known, RestoreOffset offset) {
    return VersionCounter.bound(aboveKnown(known, offset), offset) >= firstVersion(offset);
  }

  /** The present lead, unless it is the one that the backup alone would get. */
  OptionalLong unusual() {
    return present == usual ? OptionalLong.empty() : OptionalLong.of(present);
  }

  /** Whether a later restore needs to know the present lead, which the backup does not. */
  boolean isRaised() {
    return present > ofBackup.lead();
  }

  /** No version of a cluster that begins at this offset is lower. */
  long firstVersion(RestoreOffset offset) {
    return VersionCounter.bound(present, offset) + 1;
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
