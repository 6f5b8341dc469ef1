package synod.store.tables;

/**
 * What the command {@code TIME} has answered last in the log. Each answer is greater than the one
 * before, so that a script can use it as the name of its event, and compute the time between two.
 *
 * @param micros the time of day in µs since 1970, 0 at first
 * @param at the time of the log in ms
 */
public record LastTime(long micros, long at) {
  static final LastTime NONE = new LastTime(0, 0);

  /** If the time of day falls by more than this many µs, the answers fall with it. */
  private static final long MAX_AHEAD = 10_000_000;

  /**
   * The next answer. Many commands have the same ms, and the time of day may fall when another
   * leader stamps it. The answers then advance at half speed until the time of day has caught up.
   * They never stand still.
   *
   * @param now the time of the log in ms
   * @param timeOfDay in ms since 1970
   */
  public LastTime next(long now, long timeOfDay) {
    long real = 1000 * timeOfDay;
    long least = micros + 1 + 1000 * Math.max(0, now - at) / 2;
    return new LastTime(micros - real > MAX_AHEAD ? real : Math.max(real, least), now);
  }
}
