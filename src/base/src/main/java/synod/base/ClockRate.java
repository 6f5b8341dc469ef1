package synod.base;

/** The one assumption about monotonic clocks. Times to live, locks and leases depend on it. */
public final class ClockRate {
  /**
   * No monotonic clock runs faster than another by more than this share: 10 %. By default, chrony
   * changes the rate of a clock by up to 8.3 % while it corrects the time of day.
   */
  public static final double MAX_DRIFT = 0.1;

  private ClockRate() {}
}
