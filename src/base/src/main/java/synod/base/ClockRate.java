package synod.base;

/** The one assumption about monotonic clocks. Times to live, locks and leases depend on it. */
public final class ClockRate {
  /** No monotonic clock runs faster than another by more than this share: 1 %. */
  public static final double MAX_DRIFT = 0.01;

  private ClockRate() {}
}
