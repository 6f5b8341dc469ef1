package synod.commands;

/**
 * When a key or a field ends. Only the time in the log decides that. The time of day is what
 * clients read back. It is stored, because the difference between the two times varies from slot to
 * slot.
 *
 * @param at the last ms of the time in the log at which it exists, or {@link Lifetime#NEVER}
 * @param timeOfDay in ms since 1970; 0 if the level kept none, or if none was known
 */
public record Expiry(long at, long timeOfDay) {
  public static final Expiry NONE = inLog(Lifetime.NEVER);

  /** An expiry without a time of day. */
  public static Expiry inLog(long at) {
    return new Expiry(at, 0);
  }

  public boolean isNever() {
    return at == Lifetime.NEVER;
  }

  /** The remaining ms; 0 if it is overdue, as it may be during an import. */
  public long left(long now) {
    return Math.max(0, at - now);
  }

  /** An overdue expiry can lie before the log, where a record has no room for it. */
  public Expiry withinLog() {
    return at > 0 ? this : new Expiry(1, timeOfDay);
  }

  /**
   * This expiry, so many ms later. It must not be {@link #NONE}. The result has no time of day,
   * because the stored one would be wrong.
   */
  public Expiry plus(long ms) {
    return inLog(at + Math.min(ms, Lifetime.NEVER - 1 - at));
  }

  public boolean hasTimeOfDay() {
    return timeOfDay > 0;
  }

  /** The time of day as it was set, or else the one at which the log will reach this expiry. */
  public long timeOfDay(Database database) {
    if (hasTimeOfDay()) {
      return timeOfDay;
    }
    long today = database.timeOfDay().orElseThrow(CommandError::noTimeOfDay);
    return today + Math.min(at - database.now(), Long.MAX_VALUE - today);
  }

  /** Rounds ms to the nearest unit, as Valkey does. No time is too great for it. */
  public static long rounded(long ms, int unitMs) {
    return ms / unitMs + (2 * (ms % unitMs) >= unitMs ? 1 : 0);
  }
}
