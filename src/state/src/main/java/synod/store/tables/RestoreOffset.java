package synod.store.tables;

import java.util.Optional;

/**
 * The point at which a restored store continues. Clients may hold versions, fencing tokens and
 * session ids that the backup does not contain, and every new one must be greater.
 *
 * <p>The point depends on the time of the restore alone. A store that fills at most {@link
 * #SLOTS_PER_MS} slots a ms on average never passes the point of a later restore, whichever backups
 * the two have used. Any addition for the content of a backup would break this: the next restore
 * may use another one.
 *
 * <pre>
 *   a slot      43 bits  2^40, and 16 for each ms since 2026 began, up to September 2040
 *   a session   40 bits  an eighth of the slot
 *   a version   53 bits  2,000 for each ms: see {@code VersionCounter}
 *               63 bits  at old levels: a slot, and 20 bits for the position of the command
 * </pre>
 *
 * <p>Versions 0.1.0 and 0.2.0 counted 4 slots and half a session a ms, and added 2^34 slots and
 * 2^30 sessions for each restore of a restored store. The first slot here is above 64 such restores
 * in a row, and above 21 more for each year since 2026 began.
 *
 * @param ms the time of the restore, in ms since 2026 began; equal on all of its replicas
 */
public record RestoreOffset(long ms) {
  /** The beginning of 2026, in ms since 1970. */
  public static final long START_OF_2026 = 1_767_225_600_000L;

  public static final int SLOTS_PER_MS = 16;
  public static final int SLOTS_PER_SESSION = 8;

  private static final long FIRST_SLOT = 1L << 40;

  /** The last restore leaves 2^38 slots: eight years at 1,000 a second. */
  private static final long LAST_MS = ((1L << 43) - (1L << 38) - FIRST_SLOT) / SLOTS_PER_MS;

  /** For slots that nobody has seen: three days at the full pace. */
  private static final long MARGIN = 1L << 32;

  /** Half of the least that versions 0.1.0 and 0.2.0 skipped. The lost store may have gone on. */
  private static final long OLD_GAP = 1L << 33;

  public RestoreOffset {
    if (!isValid(ms)) {
      throw new IllegalArgumentException("invalid time of a restore, in ms since 2026: " + ms);
    }
  }

  /** The offset for a time in ms since 2026 began. Empty if the slots have no room for it. */
  public static Optional<RestoreOffset> of(long ms) {
    return isValid(ms) ? Optional.of(new RestoreOffset(ms)) : Optional.empty();
  }

  /** The first offset that is far above a slot. Empty if the slots have no room for it. */
  public static Optional<RestoreOffset> farAbove(long slot) {
    return of(Math.max(1, (slot + MARGIN - FIRST_SLOT) / SLOTS_PER_MS));
  }

  private static boolean isValid(long ms) {
    return ms >= 0 && ms <= LAST_MS;
  }

  /** In ms since 1970. */
  public long timeOfDay() {
    return START_OF_2026 + ms;
  }

  public long lastSkippedSlot() {
    return FIRST_SLOT + SLOTS_PER_MS * ms;
  }

  public long lastSkippedSession() {
    return lastSkippedSlot() / SLOTS_PER_SESSION;
  }

  /**
   * Whether a restore can lie between a state at this slot and one at the other. Two restores may
   * be only seconds apart, so a restored store's replica that is far behind looks the same.
   */
  public static boolean liesBetween(long slot, long laterSlot) {
    return laterSlot - slot > (laterSlot < FIRST_SLOT ? OLD_GAP : 1_000 * SLOTS_PER_MS);
  }
}
