package synod.links;

import java.time.Duration;

/**
 * The quality of a connection between hosts.
 *
 * @param bytesPerSecond the bandwidth in each direction, or 0 for no limit
 * @param loss the share of the packets that are dropped, from 0 to 1
 */
public record LinkQuality(Duration roundTrip, long bytesPerSecond, double loss) {
  public static final LinkQuality LOCAL = new LinkQuality(Duration.ofNanos(500_000), 0, 0);
  public static final LinkQuality CUT = new LinkQuality(Duration.ZERO, 0, 1);

  public static LinkQuality of(Duration roundTrip, int megabitsPerSecond) {
    return new LinkQuality(roundTrip, megabitsPerSecond * 125_000L, 0);
  }

  /** The least time that the bytes need. */
  public double secondsFor(long bytes) {
    return (double) bytes / bytesPerSecond;
  }
}
